"""An ingredient's declared allergens and ABV, from which drink labels are derived."""

from typing import Annotated, ClassVar

from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.optional_fields import Since


class IngredientContents(Entity, frozen=True, array_like=True, gc=False):
    """The bar's declaration. None or a missing row means undeclared, never "contains none"."""

    KIND: ClassVar[str] = "ingredient_contents"
    ingredient_id: str
    bar_id: str
    abv_permille: int | None = None
    allergens: tuple[str, ...] | None = None
    counts_as: Annotated[str | None, Since(11)] = None
    """The kind that the host chose, or "" for none of the library's. None leaves it to the name."""

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.ingredient_id,))
