"""The compiled code of `app/native`, where that is installed (decision 0045)."""

import importlib
from types import ModuleType
from typing import Final

NATIVE_MODULE: Final = "bitebyte_native"

INTERFACE: Final = 3
"""Of what passes between Python and it. One that was built for another is not used."""


def import_native() -> ModuleType:
    """Raises ImportError where it is not installed, or is of another version."""
    native = importlib.import_module(NATIVE_MODULE)
    if native.INTERFACE != INTERFACE:
        raise ImportError(f"{NATIVE_MODULE} is of another version")
    return native
