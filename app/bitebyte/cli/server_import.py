"""Imports the server lazily. That takes seconds, and most commands do not need it."""

import gc
from collections.abc import Callable
from concurrent.futures import Future
from typing import Protocol

from starlette.types import ASGIApp

from bitebyte.config import NodeConfig
from bitebyte.service.kernel.clock import Clock


class RunNode(Protocol):
    """The signature of `bitebyte.main.run`."""

    def __call__(
        self,
        config: NodeConfig,
        notify: Callable[[str], None] = ...,
        clock: Clock | None = ...,
        stop_request: Future[None] | None = ...,
        *,
        middleware: Callable[[ASGIApp], ASGIApp] | None = ...,
    ) -> int: ...


def import_server() -> RunNode:
    """Imports and returns `bitebyte.main.run`."""
    # Imported objects are permanent, so garbage collection would waste a fifth of the import time.
    gc.disable()
    from bitebyte.main import run

    gc.freeze()
    gc.enable()
    return run
