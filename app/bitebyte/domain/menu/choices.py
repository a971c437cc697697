"""Drink choices: groups of options that change a drink's price and recipe.

Orders and menu files both identify groups and options by name (docs/internals/domain.md).
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Annotated, ClassVar, Final, Literal

import msgspec

from bitebyte.domain.inventory.batch_contents import Contents
from bitebyte.domain.inventory.contents import ESTIMATES_LEVEL, IngredientContents
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.product import Product

SIZES_LEVEL: Final = 19
MEASURES_LEVEL: Final = 20
"""The command level from which sizes can measure one line (`size_measures.py`)."""

GROUPS_MAX: Final = 6
OPTIONS_MAX: Final = 12
"""The limit per group. More options would not fit on a phone screen."""
CHANGES_MAX: Final = 6
"""The most recipe changes per option. With more, it would be a different drink."""
CHOICE_NAME_LENGTH_MAX: Final = 40
"""Names are short because several must fit on one line of a ticket."""
PERCENT_MIN: Final = 10
PERCENT_MAX: Final = 1_000
"""The range for scaling a recipe, from a taster to a pitcher."""

ChangeKind = Literal["add", "remove", "scale", "replace"]


class RecipeChange(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A change that an option makes to the recipe. See `variants.recipe_with` for the rules.
    Ingredients are ids in `ProductChoices`, but names in commands, responses and files."""

    kind: str
    """A `ChangeKind`."""
    ingredient: str
    """For `scale`, an empty value means the whole recipe."""
    replacement: str = ""
    percent: int = 0
    amount: str = ""
    unit: str = ""
    base_unit: str = ""
    quantity_base: int = 0
    """For `replace`, 0 keeps the recipe's quantity."""


class Measured(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The recipe line that sizes measure. It is found by its ingredient, so that its amount can
    change, or else by its amount, so that its ingredient can."""

    amount: Quantity | None
    """None stands for the whole drink."""
    ingredient_id: str = ""
    rank: int = 0
    """The number of earlier lines that have the same amount."""


WHOLE_DRINK: Final = Measured(None)


class Option(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """An option in a group. One without changes is just an instruction, such as "stirred"."""

    name: str
    price_minor: int = 0
    """The amount added to the drink's price. A negative value lowers the price."""
    is_default: bool = False
    changes: tuple[RecipeChange, ...] = ()
    amount: Annotated[Quantity | None, Since(SIZES_LEVEL)] = None
    """For a size: the amount to which it scales what it `measures`."""
    measures: Annotated[Measured | None, Since(MEASURES_LEVEL)] = None
    """Shared by all sizes with an amount. If unset, they measure the whole drink."""


class ChoiceGroup(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A group of options, from which a guest picks between `chosen_min` and `chosen_max`."""

    name: str
    chosen_min: int
    chosen_max: int
    options: tuple[Option, ...]
    is_size: Annotated[bool | None, Since(SIZES_LEVEL)] = None
    """Whether the options are the drink's sizes. In a command, None keeps what is stored (see
    `sizes.with_stored_sizes`). A row has None for False."""


Groups = tuple[ChoiceGroup, ...]


class ProductChoices(Entity, frozen=True, array_like=True, gc=False):
    """The choice groups of one product. Without this row, the product has none."""

    KIND: ClassVar[str] = "product_choices"
    product_id: str
    bar_id: str
    groups: tuple[ChoiceGroup, ...] = ()

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.product_id,))


class BarChoices(msgspec.Struct, frozen=True):
    """All of a bar's choices and ingredient contents, for code that reads a whole menu."""

    groups: Mapping[str, Groups]
    """The choice groups, by product id."""
    contents: Contents
    """The contents of each ingredient, either declared or derived from a batch recipe."""
    declared: Mapping[str, IngredientContents] = {}
    """Only the contents that the bar has declared, by ingredient id."""

    def of(self, product_id: str) -> Groups:
        """Returns the product's choice groups, which may be empty."""
        return self.groups.get(product_id, ())


NO_CHOICES: Final = BarChoices({}, {})


class Choice(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The options that a customer picks in one group. Omitted groups get their defaults."""

    group: str
    options: tuple[str, ...]


BLANKS_LEVEL: Final = 20
"""The command level from which an import keeps the ABV and allergens that its file leaves blank."""


class NamedContents(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """An `IngredientContents` that identifies its ingredient by name."""

    ingredient: str
    abv_permille: int | None
    allergens: tuple[str, ...] | None
    abv_is_estimate: Annotated[bool | None, Since(ESTIMATES_LEVEL)] = None
    """None leaves it to `is_still_estimate`."""
    clears_abv: Annotated[bool, Since(BLANKS_LEVEL)] = False
    """Applies only to an import, in which an ABV of None changes nothing."""


def ingredients_in(groups: Iterable[ChoiceGroup]) -> list[str]:
    """Returns the ingredients that the options refer to, without duplicates."""
    named = (
        ingredient
        for group in groups
        for option in group.options
        for change in option.changes
        for ingredient in (change.ingredient, change.replacement)
    )
    return list(dict.fromkeys(filter(None, named)))


def ingredients_of(product: Product, groups: Groups) -> set[str]:
    """Returns every ingredient that the drink can contain, including options and substitutes."""
    own = {one for line in product.recipe for one in line.ingredient_ids}
    own.update(key for x in product.unmeasured for key in (x.ingredient_id, *x.bottle_ids))
    return own.union(ingredients_in(groups))


def with_ingredients(groups: Groups, call: Callable[[str], str]) -> Groups:
    """Returns the groups with `call` applied to each ingredient, to map names to ids or back."""
    replace = msgspec.structs.replace

    def called(option: Option) -> Option:
        changes = (
            replace(
                change,
                ingredient=change.ingredient and call(change.ingredient),
                replacement=change.replacement and call(change.replacement),
            )
            for change in option.changes
        )
        return replace(option, changes=tuple(changes))

    return tuple(replace(group, options=tuple(map(called, group.options))) for group in groups)
