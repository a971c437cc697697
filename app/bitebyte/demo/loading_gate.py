"""Keeps clients away from a demo node until the bar is loaded. They would find half a bar, and get
a session from the past that is about to expire."""

from pathlib import Path

from starlette.types import ASGIApp, Receive, Scope, Send

from bitebyte.api.health import health_without_member
from bitebyte.demo.data_folder import read_or_draw_cluster
from bitebyte.demo.plan import LOADER_HEADER


class LoadingGate:
    """ASGI middleware that responds 503 to all but the loader, while `cluster.json` in `data_dir`
    says that the bar is not loaded."""

    def __init__(self, data_dir: Path, app: ASGIApp) -> None:
        self._data_dir = data_dir
        self._app = app
        self._closed = health_without_member("the demo bar is being loaded")
        self._is_open = not (data_dir / "cluster.json").exists()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await (self._app if self._admits(scope) else self._closed)(scope, receive, send)

    def _admits(self, scope: Scope) -> bool:
        if self._is_open or LOADER_HEADER.encode() in dict(scope["headers"]):
            return True
        self._is_open = read_or_draw_cluster(self._data_dir).is_bar_loaded
        return self._is_open
