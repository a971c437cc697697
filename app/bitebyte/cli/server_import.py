"""The whole server hangs on one import. Commands that run no node must not wait seconds for it."""

import gc
from collections.abc import Callable

from bitebyte.config import NodeConfig


def import_server() -> Callable[[NodeConfig], int]:
    """`bitebyte.main.run`."""
    # What imports make stays, and the collector would spend a fifth of their time on finding that.
    gc.disable()
    from bitebyte.main import run

    gc.freeze()
    gc.enable()
    return run
