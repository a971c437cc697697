"""The ecosystem-independent model of a package, and the error type of this tool."""

from dataclasses import dataclass
from typing import Final, Literal

from packageurl import PackageURL

Ecosystem = Literal["PyPI", "npm", "crates.io", "Go", "Debian", "conda"]
"""The ecosystems, named as in the OSV database. OSV has no advisories for conda."""

PURL_TYPES: Final[dict[Ecosystem, str]] = {
    "PyPI": "pypi",
    "npm": "npm",
    "crates.io": "cargo",
    "Go": "golang",
    "Debian": "deb",
    "conda": "conda",
}
AUDITABLE: Final = tuple(one for one in PURL_TYPES if one != "conda")


class SupplyError(Exception):
    """A check cannot reach a verdict. The message says what is missing."""


@dataclass(frozen=True, order=True)
class Package:
    """One version of a package. For Debian this is the source package, which advisories name."""

    ecosystem: Ecosystem
    name: str
    version: str
    licence: str = ""
    """An SPDX expression; empty if it is not known."""
    release: str = ""
    """The Debian release number, for Debian packages only."""
    build: str = ""
    """The platform and build string of a conda package, such as `linux-64/hcb5e64f_3`."""

    @property
    def purl(self) -> str:
        namespace, _, name = self.name.rpartition("/")
        qualifiers: dict[str, str] = {}
        if self.ecosystem == "Debian":
            namespace, qualifiers = "debian", {"arch": "source", "distro": f"debian-{self.release}"}
        elif self.ecosystem == "conda":
            subdir, _, build = self.build.partition("/")
            qualifiers = {"channel": "conda-forge", "subdir": subdir, "build": build}
        kind = PURL_TYPES[self.ecosystem]
        return PackageURL(kind, namespace, name, self.version, qualifiers).to_string()
