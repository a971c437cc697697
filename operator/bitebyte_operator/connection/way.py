"""Where the API server is, and who asks."""

import dataclasses
import ssl

import aiohttp
import kopf


class NoConnection(Exception):
    """Nobody has said where the API server is, or what was said cannot be used. The text holds no
    credential."""


@dataclasses.dataclass(frozen=True, kw_only=True)
class Connection(kopf.ConnectionInfo):
    """An address and one credential for it, good until `expiration` if there is one."""

    server_name: str | None = None
    """What the server's certificate must say, if that is not its address."""
    source: str = "the operator"
    """Whose credential it is, for people."""
    is_of_plugin: bool = False

    def __repr__(self) -> str:
        return f"Connection to {self.server} of {self.source}"

    def as_ssl_context(self) -> ssl.SSLContext:
        """Python 3.13 asks for extensions that the certificates of many clusters do not have."""
        context = super().as_ssl_context()
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context

    def for_watches(self) -> kopf.AiohttpSession:
        """The same way for kopf, which closes it. No two are equal: kopf ends when it is given a
        credential again that was refused once, and an API server may refuse one by mistake."""
        session = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, ssl=self.as_ssl_context()),  # one a watch
            headers=self.as_http_headers(),
            proxy=self.proxy_url,
            middlewares=(self._send_for_watches,),
        )
        return kopf.AiohttpSession(server=self.server, aiohttp_session=session)

    async def _send_for_watches(
        self, request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
    ) -> aiohttp.ClientResponse:
        request.server_hostname = self.server_name
        answer = await send(request)
        if answer.status == 410 and "continue" in request.url.query:
            # kopf would give that watch up. After an answer that breaks off it lists anew.
            answer.close()
            raise aiohttp.ClientPayloadError("the list has expired")
        return answer
