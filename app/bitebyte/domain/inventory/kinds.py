"""The bar's bottles by kind, such as gin, and the order in which it pours them."""

from itertools import filterfalse
from typing import ClassVar, Final

import msgspec

from bitebyte.domain.kernel.entity import Entity, Key

KINDS_LEVEL: Final = 16

KIND_BOTTLES_MAX: Final = 20
"""The limit on the poured bottles of one kind, all of which an order reads."""
BAR_BOTTLES_MAX: Final = 1_000
"""The limit on a bar's bottles that have a kind. They are stored in one row."""


class KindBottles(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The bottles of one kind that are measured alike."""

    name: str
    base_unit: str
    bottle_ids: tuple[str, ...] = ()
    """In order of preference."""
    kept_ids: tuple[str, ...] = ()
    """Those that are kept for the drinks that name them."""
    replaced_ids: tuple[str, ...] = ()
    """The empty ones that another bottle has replaced (`bottle_replacement.py`), oldest first."""
    stands_in_for: str = ""
    """A close relative, for which these bottles are poured after its own."""

    @property
    def shared_ids(self) -> tuple[str, ...]:
        """The bottles that are not kept, in order of preference."""
        return without(self.bottle_ids, self.kept_ids)

    @property
    def poured_ids(self) -> tuple[str, ...]:
        """The bottles that are neither kept nor replaced, in order of preference."""
        return without(self.bottle_ids, self.kept_ids + self.replaced_ids)


class BarKinds(Entity, frozen=True, array_like=True, gc=False):
    """All kinds of a bar. An ingredient is in at most one, and a removed one in none."""

    KIND: ClassVar[str] = "bar_kinds"
    bar_id: str
    kinds: tuple[KindBottles, ...] = ()

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.bar_id,))

    def kind_of(self, ingredient_id: str) -> KindBottles | None:
        return next((kind for kind in self.kinds if ingredient_id in kind.bottle_ids), None)

    def by_bottle(self) -> dict[str, KindBottles]:
        """Returns `kind_of` for every bottle."""
        return {bottle_id: kind for kind in self.kinds for bottle_id in kind.bottle_ids}

    @property
    def kept_ids(self) -> set[str]:
        return {bottle_id for kind in self.kinds for bottle_id in kind.kept_ids}

    @property
    def replaced_ids(self) -> set[str]:
        return {bottle_id for kind in self.kinds for bottle_id in kind.replaced_ids}

    def poured_ids(self, name: str, base_unit: str) -> tuple[str, ...]:
        """Returns the bottles for a recipe line that asks for the kind, in order of preference."""
        ids: tuple[str, ...] = ()
        for kind in self.kinds if name else ():
            if kind.name == name and kind.base_unit == base_unit:
                ids = kind.poured_ids + ids
            elif kind.stands_in_for == name and kind.base_unit == base_unit:
                ids += kind.poured_ids
        return ids[:KIND_BOTTLES_MAX]


def without(ids: tuple[str, ...], dropped_ids: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(filterfalse(set(dropped_ids).__contains__, ids)) if dropped_ids else ids
