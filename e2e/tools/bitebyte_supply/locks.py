import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from bitebyte_supply.licences import find_licence
from bitebyte_supply.model import Package


class Locked(NamedTuple):
    package: Package
    is_pinned: bool
    """Whether the package is pinned to one version and a content hash."""


def read_locks(repository: Path) -> dict[str, list[Locked]]:
    """Returns the locked packages, keyed by the lock file's path."""
    readers = {
        repository / "requirements.lock": _python,
        repository / "web" / "package-lock.json": _npm,
        **dict.fromkeys(sorted(repository.glob("e2e/tools/*/package-lock.json")), _npm),
        **dict.fromkeys(sorted((repository / "e2e").rglob("go.mod")), _go),
        **dict.fromkeys(sorted(repository.glob("images/conda/*.json")), _conda),
    }
    return {str(file.relative_to(repository)): list(read(file)) for file, read in readers.items()}


def npm_name(folder: str) -> str:
    return folder.rpartition("node_modules/")[2]


def conda_package(entry: dict[str, Any]) -> Package:
    """Converts an entry of a conda lock file or of `conda-meta` to a `Package`."""
    name, version = entry["name"], entry["version"]
    licence = find_licence(name, version, entry["license"])
    return Package("conda", name, version, licence, build=f"{entry['subdir']}/{entry['build']}")


def _conda(file: Path) -> Iterator[Locked]:
    for entry in json.loads(file.read_text()):
        has_hash = re.fullmatch(r"[0-9a-f]{64}", entry.get("sha256", "")) is not None
        yield Locked(conda_package(entry), has_hash)


def _python(file: Path) -> Iterator[Locked]:
    for line in file.read_text().replace("\\\n", "").splitlines():
        if words := line.partition("#")[0].split():
            name, _, version = words[0].partition("==")
            has_hash = any(re.fullmatch(r"--hash=sha256:[0-9a-f]{64}", word) for word in words)
            yield Locked(Package("PyPI", name, version), has_hash and bool(version))


def _npm(file: Path) -> Iterator[Locked]:
    for folder, entry in json.loads(file.read_text())["packages"].items():
        if folder:  # The entry with an empty folder is the project itself.
            package = Package("npm", entry.get("name", npm_name(folder)), entry.get("version", ""))
            yield Locked(package, entry.get("integrity", "").startswith("sha512-"))


def _go(file: Path) -> Iterator[Locked]:
    text, sums = file.read_text(), file.with_name("go.sum").read_text()
    hashed = set(re.findall(r"^(\S+ v[^\s/]+) h1:\S{44}$", sums, re.MULTILINE))
    replaced = dict(re.findall(r"(\S+)(?: v\S+)? => (\S+(?: v\S+)?)", text))
    for name, version in re.findall(r"^(?:require |\t)(\S+) (v\S+)(?: //.*)?$", text, re.MULTILINE):
        module = replaced.get(name, f"{name} {version}")
        name, _, version = module.partition(" ")
        yield Locked(Package("Go", name, version), module in hashed)
