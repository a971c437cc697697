"""The modules that every order passes through, as mypyc has compiled them
(docs/internals/performance.md).

The wheel `bitebyte-compiled` holds them. It is used only beside the very sources that it was built
from, so it can never run yesterday's code; without it the sources run, more slowly.
"""

import hashlib
import importlib
import sys
from collections.abc import Sequence
from importlib.machinery import EXTENSION_SUFFIXES, ModuleSpec
from importlib.util import spec_from_file_location
from pathlib import Path
from types import ModuleType
from typing import Final

PACKAGE: Final = "bitebyte_compiled"
"""Has each module below its own name, and `SOURCE_DIGEST`."""

LIBRARY: Final = f"{PACKAGE}.all"
"""Where their code is; mypyc adds `__mypyc` to this name."""

MODULES: Final = frozenset(
    f"bitebyte.{layer}.{name}"
    for layer, names in {
        "raft": "candidate commitment core dispatch follower leader log lost_log membership"
        " progress quorum rawnode read_index replication snapshots states transfer",
        "node": "apply_queue barrier callers gathering hash_history loop membership_changes meter"
        " pace peer_clocks proposals",
        "telemetry": "series",
    }.items()
    for name in names.split()
)

LAYERS_KNOWN: Final = ("node", "repository", "transport", "domain", "raft", "telemetry")
"""All that these may import. The compiler builds in their types and constants."""


class _Finder:
    def __init__(self, files: dict[str, Path]) -> None:
        self._files = files

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None, /
    ) -> ModuleSpec | None:
        file = self._files.get(name)
        return None if file is None else spec_from_file_location(name, file)


def source_digest() -> str:
    """Names all sources that the compiled modules depend on."""
    root, digest = Path(__file__).parent, hashlib.sha256(Path(__file__).read_bytes())
    for layer in LAYERS_KNOWN:
        for source in sorted(root.joinpath(layer).rglob("*.py")):
            digest.update(source.read_bytes())
    return digest.hexdigest()


def prefer_compiled() -> str | None:
    """From now on all MODULES are imported compiled; or none is, and it returns why. Asking again
    tells how it went."""
    if any(isinstance(finder, _Finder) for finder in sys.meta_path):
        return None
    try:
        package = importlib.import_module(PACKAGE)
        if source_digest() != package.SOURCE_DIGEST:
            return f"{PACKAGE} was built from other sources"
        importlib.import_module(f"{LIBRARY}__mypyc")
    except ImportError as error:
        return str(error)
    # Compiled modules call each other directly, and know nothing of one that runs from its source.
    if not MODULES.isdisjoint(sys.modules):
        return f"the sources of {PACKAGE} were imported first"
    root = Path(package.__path__[0])
    files = {name: root / (name.replace(".", "/") + EXTENSION_SUFFIXES[0]) for name in MODULES}
    sys.meta_path.insert(0, _Finder(files))
    return None
