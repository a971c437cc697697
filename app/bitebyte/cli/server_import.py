"""Imports the server. That takes seconds, and most commands do not need it."""

import gc
import importlib


def import_server() -> None:
    """Call this before the first use of a lazy import from `bitebyte.main`."""
    # Imported objects are permanent, so garbage collection would waste a fifth of the import time.
    gc.disable()
    importlib.import_module("bitebyte.main")
    gc.freeze()
    gc.enable()
