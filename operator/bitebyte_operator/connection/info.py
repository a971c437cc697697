"""The API server's address and a credential, in the form that requests and watches use."""

import dataclasses
import ssl

import aiohttp
import kopf


class NoConnection(Exception):
    """The API server configuration is missing or unusable. The message contains no secrets."""


@dataclasses.dataclass(frozen=True, kw_only=True)
class Connection(kopf.ConnectionInfo):
    """An address and a credential, which is valid until `expiration` if that is set."""

    server_name: str | None = None
    """The name to verify in the server's certificate, if it differs from the address."""
    source: str = "the operator"
    """A description of the credential's origin, for messages."""
    is_of_plugin: bool = False

    def __repr__(self) -> str:
        return f"Connection to {self.server} of {self.source}"

    def as_ssl_context(self) -> ssl.SSLContext:
        """Disables Python 3.13's strict mode, which many clusters' certificates would fail."""
        context = super().as_ssl_context()
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context

    def for_watches(self) -> kopf.AiohttpSession:
        """Returns a new session, which kopf will close. Sessions never compare equal: kopf exits if
        it is given a rejected credential again, even if the rejection was a mistake."""
        session = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, ssl=self.as_ssl_context()),  # One per watch.
            headers=self.as_http_headers(),
            proxy=self.proxy_url,
            middlewares=(self._send_for_watches,),
        )
        return kopf.AiohttpSession(server=self.server, aiohttp_session=session)

    async def _send_for_watches(
        self, request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
    ) -> aiohttp.ClientResponse:
        request.server_hostname = self.server_name
        response = await send(request)
        if response.status == 410 and "continue" in request.url.query:
            # kopf abandons the watch after this 410, but lists again after a truncated response.
            response.close()
            raise aiohttp.ClientPayloadError("the list has expired")
        return response
