import os
from pathlib import Path

_BYTECODE_DIR = Path(__file__).resolve().parents[2] / "build" / "bytecode"
_OF_MAKE = ("MAKEFLAGS", "MAKELEVEL", "MFLAGS")


def child_environment() -> dict[str, str]:
    """Returns this process's environment, with bytecode caching enabled and make's variables
    removed.

    Without the cache, each start recompiles 1,700 modules, which takes 1.7 s of CPU. Under load,
    a killed node then needs 8 s instead of 2.3 s to return. Without make's variables, a nested
    `make` behaves as it does for a user.
    """
    environment = {name: value for name, value in os.environ.items() if name not in _OF_MAKE}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    environment["PYTHONPYCACHEPREFIX"] = str(_BYTECODE_DIR)
    return environment
