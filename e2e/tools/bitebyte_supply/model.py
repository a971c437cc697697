"""A package of any ecosystem."""

from dataclasses import dataclass
from typing import Final, Literal

from packageurl import PackageURL

Ecosystem = Literal["PyPI", "npm", "crates.io", "Go", "Debian"]
"""As the OSV database calls them."""

PURL_TYPES: Final[dict[Ecosystem, str]] = {
    "PyPI": "pypi",
    "npm": "npm",
    "crates.io": "cargo",
    "Go": "golang",
    "Debian": "deb",
}


class SupplyError(Exception):
    """No verdict is possible; the text says what is missing."""


@dataclass(frozen=True, order=True)
class Package:
    """Of Debian a source package, since those are what its advisories name."""

    ecosystem: Ecosystem
    name: str
    version: str
    licence: str = ""
    """An SPDX expression; empty if it is not known."""
    release: str = ""
    """Of Debian: its number."""

    @property
    def purl(self) -> str:
        namespace, _, name = self.name.rpartition("/")
        qualifiers: dict[str, str] = {}
        if self.ecosystem == "Debian":
            namespace, qualifiers = "debian", {"arch": "source", "distro": f"debian-{self.release}"}
        kind = PURL_TYPES[self.ecosystem]
        return PackageURL(kind, namespace, name, self.version, qualifiers).to_string()
