"""An ingredient's declared allergens and ABV, from which drink labels are derived."""

from typing import Annotated, ClassVar, Final

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.optional_fields import Since

ESTIMATES_LEVEL: Final = 19
"""The command level from which a declaration records that its ABV is only an estimate."""


class IngredientContents(Entity, frozen=True, array_like=True, gc=False):
    """The bar's declaration. None or a missing row means undeclared, never "contains none"."""

    KIND: ClassVar[str] = "ingredient_contents"
    ingredient_id: str
    bar_id: str
    abv_permille: int | None = None
    allergens: tuple[str, ...] | None = None
    counts_as: Annotated[str | None, Since(11)] = None
    """The kind that the host chose, or "" for none of the library's. None leaves it to the name."""
    abv_is_estimate: Annotated[bool, Since(ESTIMATES_LEVEL)] = False
    """Whether the ABV is only the usual one of the kind, and not the bottle's own. 0 never is."""

    @property
    def own_abv_permille(self) -> int | None:
        return None if self.abv_is_estimate else self.abv_permille

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.ingredient_id,))
