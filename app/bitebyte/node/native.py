"""The compiled code of `app/native`, where that is installed (decision 0045)."""

import importlib
from types import ModuleType
from typing import Final

NATIVE_MODULE: Final = "bitebyte_native"

INTERFACE: Final = 6
"""Of what passes between Python and it. One that was built for another is not used."""


class OtherVersion(ImportError):
    """It is installed, but was built for another interface."""


def import_native() -> ModuleType:
    """Raises ImportError where it is not installed, or OtherVersion."""
    native = importlib.import_module(NATIVE_MODULE)
    if native.INTERFACE != INTERFACE:
        raise OtherVersion(f"{NATIVE_MODULE} is of another version")
    return native
