"""The declared tiers and their parts, and which part a test belongs to."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, Literal

import msgspec

DECLARATION: Final = Path("e2e/tiers.toml")

Tier = Literal["quick", "integration", "full"]


class TierError(Exception):
    """The declaration, or a request for parts of it, is invalid."""


class Part(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One run of pytest, one shell command or one build. The declaration describes the fields."""

    name: str
    tier: Tier
    about: str = ""
    tests: tuple[str, ...] = ()
    command: str = ""
    workers: int = 0
    dist: str = "loadfile"
    needs: tuple[str, ...] = ()
    environment: dict[str, str] = {}
    beside: str = ""
    rerun: str = ""

    def __post_init__(self) -> None:
        if self.tests and self.command:
            raise ValueError(f"part {self.name} has both `tests` and `command`")
        if self.is_build and not self.needs:
            raise ValueError(f"part {self.name} has none of `tests`, `command` and `needs`")

    @property
    def is_build(self) -> bool:
        """Whether the part only builds its `needs`, which later parts then do not build again."""
        return not self.tests and not self.command


class _Document(msgspec.Struct, forbid_unknown_fields=True):
    part: list[Part]


class Tiers:
    """Each test belongs to the part with the most specific selector for it."""

    def __init__(self, parts: Sequence[Part]) -> None:
        self.parts: dict[str, Part] = {}
        self._by_selector: dict[str, Part] = {}
        for part in parts:
            if self.parts.setdefault(part.name, part) is not part:
                raise TierError(f"{DECLARATION}: two parts are named {part.name}")
            for selector in part.tests:
                if (other := self._by_selector.setdefault(selector, part)) is not part:
                    raise TierError(
                        f"{DECLARATION}: {selector} is in both {other.name} and {part.name}"
                    )
        for part in parts:
            other = self.parts.get(part.beside)
            if part.beside and (other is None or other.beside or other.tier != part.tier):
                raise TierError(
                    f"{DECLARATION}: `beside` of {part.name} must name a part of the same tier"
                    " that has no `beside` itself"
                )

    def selector_of(self, node_id: str) -> str | None:
        """The most specific declared selector that covers a pytest node id."""
        return next((one for one in enclosing(node_id) if one in self._by_selector), None)

    def part_of(self, node_id: str) -> Part | None:
        """None if no tier would run it."""
        return self._by_selector.get(self.selector_of(node_id) or "")

    def select(self, tier: Tier, names: Sequence[str] = ()) -> list[Part]:
        """The named parts of a tier; all of them if none is named."""
        known = [name for name, part in self.parts.items() if part.tier == tier]
        for name in names:
            if name not in known:
                raise TierError(
                    f"PARTS: the {tier} tier has no part {name}; choose from: {' '.join(known)}"
                )
        return [self.parts[name] for name in names or known]


def enclosing(node_id: str) -> Iterator[str]:
    """The id itself, then its function, its file and each folder above."""
    yield node_id
    function = node_id.partition("[")[0]
    for boundary in reversed(list(re.finditer(r"/|::|$", function))):
        yield function[: boundary.start()]


def load(root: Path) -> Tiers:
    """The declaration of the checkout at `root`."""
    try:
        return Tiers(msgspec.toml.decode((root / DECLARATION).read_bytes(), type=_Document).part)
    except (OSError, msgspec.DecodeError) as error:
        raise TierError(f"{DECLARATION}: {error}") from error
