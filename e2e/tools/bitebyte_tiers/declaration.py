import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final, Literal

import msgspec

from bitebyte_e2e.project_files import project_files

DECLARATION: Final = Path("e2e/tiers.toml")

_MARKER: Final = re.compile(r'pytest\.mark\.part\(\s*"([^"]+)"')
_FILE_MARKER: Final = re.compile(rf"^pytestmark = \[?\s*{_MARKER.pattern}", re.MULTILINE)

Tier = Literal["quick", "integration", "full"]


class TierError(Exception):
    """`e2e/tiers.toml` is invalid, or a requested part does not exist."""


class Part(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One pytest run, shell command or build. `e2e/tiers.toml` documents the fields."""

    name: str
    tier: Tier
    about: str = ""
    folders: tuple[str, ...] = ()
    command: str = ""
    workers: int = 0
    dist: str = "loadfile"
    needs: tuple[str, ...] = ()
    environment: dict[str, str] = {}
    beside: str = ""
    rerun: str = ""
    is_build: bool = False

    def __post_init__(self) -> None:
        if sum(map(bool, (self.folders, self.command, self.is_build))) > 1:
            raise ValueError(
                f"part {self.name} may have only one of `folders`, `command` and `is_build`"
            )
        if self.is_build and not self.needs:
            raise ValueError(f"part {self.name} has `is_build` but no `needs`")


class _Document(msgspec.Struct, forbid_unknown_fields=True):
    part: list[Part]


class Tiers:
    """The parts of a checkout. A test's marker decides its part, or else its nearest folder."""

    def __init__(self, parts: Sequence[Part], root: Path) -> None:
        self.parts: dict[str, Part] = {}
        self.part_by_folder: dict[str, str] = {}
        self._root = root
        for part in parts:
            if self.parts.setdefault(part.name, part) is not part:
                raise TierError(f"{DECLARATION}: two parts are named {part.name}")
            for folder in part.folders:
                if (other := self.part_by_folder.setdefault(folder, part.name)) != part.name:
                    raise TierError(f"{DECLARATION}: {folder} is in both {other} and {part.name}")
        for part in parts:
            other = self.parts.get(part.beside)
            if part.beside and (other is None or other.beside or other.tier != part.tier):
                raise TierError(
                    f"{DECLARATION}: `beside` of {part.name} must name a part of the same tier"
                    " that has no `beside` itself"
                )

    def folder_of(self, file: Path) -> str:
        """Returns the nearest declared folder above a relative path, or an empty string."""
        folders = (parent.as_posix() for parent in file.parents)
        return next((folder for folder in folders if folder in self.part_by_folder), "")

    def parts_of(self, file: Path) -> set[str]:
        """The names of the parts that run a file's tests. The markers are read from its text,
        because importing the files of all parts would slow every pytest worker's start."""
        source = (self._root / file).read_text("utf-8")
        names = set(_MARKER.findall(source))
        if (folder := self.folder_of(file)) and not _FILE_MARKER.search(source):
            names.add(self.part_by_folder[folder])
        return names

    def test_files(self) -> dict[Path, set[str]]:
        """Every test file with its parts. Raises TierError if a file is in no part, a marker
        names no pytest part, or a part or folder has no test."""
        paths = [file for file in project_files(self._root) if file.match("test_*.py")]
        files = {file: self.parts_of(file) for file in paths}
        known = {name for name, part in self.parts.items() if not (part.command or part.is_build)}
        for file, names in files.items():
            if not names:
                raise TierError(
                    f"{file} is in no tier: mark it, or add its folder to {DECLARATION}"
                )
            if unknown := sorted(names - known):
                raise TierError(f"{file}: {DECLARATION} has no pytest part {unknown[0]}")
        empty_parts = known.difference(*files.values())
        empty_folders = self.part_by_folder.keys() - map(self.folder_of, files)
        if empty := sorted(empty_parts | empty_folders):
            raise TierError(f"{DECLARATION}: {empty[0]} selects no test")
        return files

    def select(self, tier: Tier, names: Sequence[str] = ()) -> list[Part]:
        """Returns the named parts of a tier, or all its parts if `names` is empty."""
        known = [name for name, part in self.parts.items() if part.tier == tier]
        for name in names:
            if name not in known:
                raise TierError(
                    f"PARTS: the {tier} tier has no part {name}; choose from: {' '.join(known)}"
                )
        return [self.parts[name] for name in names or known]


def load(root: Path) -> Tiers:
    """Loads `e2e/tiers.toml` from the checkout at `root`."""
    try:
        document = msgspec.toml.decode((root / DECLARATION).read_bytes(), type=_Document)
    except (OSError, msgspec.DecodeError) as error:
        raise TierError(f"{DECLARATION}: {error}") from error
    return Tiers(document.part, root)
