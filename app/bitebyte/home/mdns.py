"""The multicast DNS responder for the bar's `.local` name (RFC 6762)."""

from typing import Final

lazy import zeroconf  # It takes 0.1 s.

ADDRESS_TTL_S: Final = 10
"""How long a phone keeps the old address if it misses the new leader's announcement."""

_SERVICE: Final = "_http._tcp.local."


class Responder:
    """Resolves `name` to `address`, on that network only. It holds no socket while stopped."""

    def __init__(self, name: str, address: str, port: int) -> None:
        self._name = name
        self._address = address
        self._port = port
        self._zeroconf: zeroconf.Zeroconf | None = None

    def start(self) -> None:
        """Announces the address, replacing any other in caches. Idempotent. Raises OSError."""
        if self._zeroconf is not None:
            return
        service = zeroconf.ServiceInfo(
            _SERVICE,
            f"{self._name.removesuffix('.local')}.{_SERVICE}",
            port=self._port,
            server=f"{self._name}.",
            parsed_addresses=[self._address],
            host_ttl=ADDRESS_TTL_S,
        )
        self._zeroconf = zeroconf.Zeroconf(interfaces=[self._address], use_asyncio=False)
        try:
            # Skip conflict probing, because the former leader may not have released the name yet.
            self._zeroconf.register_service(service, cooperating_responders=True)
        except zeroconf.Error as error:
            self.stop()
            raise OSError(f"{type(error).__name__} in the mDNS responder") from error

    def stop(self) -> None:
        if self._zeroconf is not None:
            self._zeroconf.close()
            self._zeroconf = None
