"""Lets an owner set a drink's choices, and declare the contents of its ingredients."""

from collections.abc import Iterable, Iterator
from typing import Annotated, Final, get_args

import msgspec

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, is_member, refuse_unless_owner
from bitebyte.domain.bars.menu_version import publish_menu
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import ingredient_scope
from bitebyte.domain.kernel.changeset import Changeset, accept, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.kernel.names import NameClaim, fold, holder_ids, name_holder_id
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, find, find_or, require
from bitebyte.domain.menu.choices import (
    CHANGES_MAX,
    GROUPS_MAX,
    MEASURES_LEVEL,
    OPTIONS_MAX,
    PERCENT_MAX,
    PERCENT_MIN,
    ChangeKind,
    ChoiceGroup,
    Groups,
    Measured,
    NamedContents,
    Option,
    ProductChoices,
    RecipeChange,
    ingredients_in,
    with_ingredients,
)
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import refuse_stale_product
from bitebyte.domain.menu.product_details import ProductDetails, details_error
from bitebyte.domain.menu.size_measures import measures_of, with_completed_sizes
from bitebyte.domain.menu.sizes import size_faults, with_stored_sizes
from bitebyte.domain.menu.variants import defaults_of, lacking, options_of, recipe_with

_UNKNOWN: Final = "must be an ingredient of the bar"


class SetChoices(Command[Product], frozen=True, gc=False, tag="set_choices", kw_only=True):
    """Replaces all of a product's choices. Ingredients are identified by name. Refusals:
    product_not_found, owner_required, stale_version, invalid_choices."""

    product_id: str
    groups: tuple[ChoiceGroup, ...]
    contents: tuple[NamedContents, ...] = ()
    """Declarations, which apply to all the bar's drinks. Unlisted ingredients keep theirs."""
    expected_version: int | None = None
    spirit: Annotated[Measured | None, Since(MEASURES_LEVEL)] = None
    """The line that new sizes most likely measure."""


def set_choices(view: View, command: SetChoices) -> Applied[Product]:
    """Replaces the product's choices. Existing orders are not affected."""
    before = find(view, Product, command.product_id)
    if before is None or not is_member(view, before.bar_id, command.actor_id):
        return refuse("product_not_found", "This product does not exist.")
    denied = refuse_unless_owner(view, before.bar_id, command.actor_id)
    refusal = denied or refuse_stale_product(before, command.expected_version)
    if refusal is not None:
        return refusal
    changes = Changeset(view, command.id)
    fault = put_choices(changes, before, command.groups, command.spirit) or put_contents(
        changes, before.bar_id, command.contents
    )
    if fault is not None:
        return refuse("invalid_choices", "These choices cannot be used.", errors=(fault,))
    if not changes.close(before).changes:
        return accept(before)
    after = msgspec.structs.replace(before, version=before.version + 1)
    changes.put(after)
    publish_menu(changes, require(view, Bar, before.bar_id), positions=0)
    return changes.close(after)


def put_choices(
    changes: Changeset, product: Product, named: Groups, spirit: Measured | None = None
) -> FieldError | None:
    """Stores the choice groups if they changed, or returns the first validation error."""
    scope = ingredient_scope(product.bar_id)
    ids = {name: name_holder_id(changes, scope, fold(name)) for name in ingredients_in(named)}
    kept = {name: require(changes, Ingredient, one) for name, one in ids.items() if one}
    before = find_or(changes, ProductChoices(product.id, product.bar_id))
    named = with_stored_sizes(named, before.groups)
    # An import's preview has no command level, and must not show a measured line as changed.
    if has_level(changes, MEASURES_LEVEL) or any(map(measures_of, before.groups)):
        named = with_completed_sizes(product.recipe, named, before.groups, spirit)
    after = ProductChoices(product.id, product.bar_id, with_ingredients(named, ids.__getitem__))
    if len(kept) == len(ids) and after == before:
        return None
    fault = next(_faults(named, kept), None) or next(_misfits(product, after.groups), None)
    if fault is None:
        changes.put(after)
    return fault


def put_contents(
    changes: Changeset, bar_id: str, contents: Iterable[NamedContents]
) -> FieldError | None:
    """Stores the declarations that changed, or returns the first validation error."""
    for number, said in enumerate(contents):
        ingredient_id = name_holder_id(changes, ingredient_scope(bar_id), fold(said.ingredient))
        if not ingredient_id:
            return FieldError(f"/contents/{number}/ingredient", _UNKNOWN)
        before = find_or(changes, IngredientContents(ingredient_id, bar_id))
        abv, is_estimate = said.abv_permille, said.abv_is_estimate
        if is_estimate and before.own_abv_permille:
            abv, is_estimate = before.own_abv_permille, False  # An older export knows less.
        elif is_estimate is None:
            is_estimate = is_still_estimate(before, abv)
        fault = put_contents_of(
            changes,
            IngredientContents(ingredient_id, bar_id, abv, said.allergens, None, is_estimate),
        )
        if fault is not None:
            return FieldError(f"/contents/{number}/{fault[0]}", fault[1])
    return None


def is_still_estimate(before: IngredientContents, abv_permille: int | None) -> bool:
    """Decides for a declaration that does not say whether its ABV is an estimate. A new figure is
    the bottle's own, but repeating an estimate does not confirm it."""
    return before.abv_is_estimate and abv_permille == before.abv_permille


def put_contents_of(changes: Changeset, said: IngredientContents) -> tuple[str, str] | None:
    """Stores one declaration if it changed, or returns an error as (field, message)."""
    fault = details_error(
        ProductDetails(abv_permille=said.abv_permille, allergens=said.allergens or ())
    )
    if fault is None:
        allergens = said.allergens and tuple(sorted(set(said.allergens)))
        before = find_or(changes, IngredientContents(said.ingredient_id, said.bar_id))
        counts_as = before.counts_as if said.counts_as is None else said.counts_as
        after = msgspec.structs.replace(
            said,
            allergens=allergens,
            counts_as=counts_as,
            abv_is_estimate=said.abv_is_estimate and bool(said.abv_permille),
        )
        if after != before:
            changes.put(after)
    return fault


def _faults(groups: Groups, kept: dict[str, Ingredient]) -> Iterator[FieldError]:
    if len(groups) > GROUPS_MAX:
        yield FieldError("/choices", f"must be at most {GROUPS_MAX}")
    yield from _named_twice("/choices", groups)
    for at, group in enumerate(groups):
        pointer, count = f"/choices/{at}", len(group.options)
        if not 1 <= count <= OPTIONS_MAX:
            yield FieldError(f"{pointer}/options", f"must be 1 to {OPTIONS_MAX}")
        if not 1 <= group.chosen_max <= count:
            yield FieldError(f"{pointer}/max", f"must be 1 to {count}")
        if not 0 <= group.chosen_min <= group.chosen_max:
            yield FieldError(f"{pointer}/min", f"must be 0 to {group.chosen_max}")
        if sum(option.is_default for option in group.options) > group.chosen_max:
            yield FieldError(f"{pointer}/max", "must not be fewer than the defaults")
        yield from _named_twice(f"{pointer}/options", group.options)
        for n, option in enumerate(group.options):
            for field, allowed in _faults_of_option(option, kept):
                yield FieldError(f"{pointer}/options/{n}/{field}", allowed)


def _named_twice(pointer: str, named: Iterable[ChoiceGroup | Option]) -> Iterator[FieldError]:
    first = dict[str, int]()
    for number, one in enumerate(named):
        if first.setdefault(fold(one.name), number) != number:
            yield FieldError(f"{pointer}/{number}/name", "is taken")


def _faults_of_option(option: Option, kept: dict[str, Ingredient]) -> Iterator[tuple[str, str]]:
    if abs(option.price_minor) > PRICE_MINOR_MAX:
        yield "price_minor", f"must be {-PRICE_MINOR_MAX} to {PRICE_MINOR_MAX}"
    if len(option.changes) > CHANGES_MAX:
        yield "changes", f"must be at most {CHANGES_MAX}"
    for number, change in enumerate(option.changes):
        fault = _fault_of_shape(change) or _fault_of_measure(change, kept)
        if fault is not None:
            yield f"changes/{number}/{fault[0]}", fault[1]


def _fault_of_shape(change: RecipeChange) -> tuple[str, str] | None:
    kind = change.kind
    if kind not in get_args(ChangeKind):
        return "kind", f"must be one of {', '.join(get_args(ChangeKind))}"
    for field, value, is_needed, is_allowed in (
        ("ingredient", change.ingredient, kind != "scale", True),
        ("replacement", change.replacement, kind == "replace", kind == "replace"),
        ("percent", change.percent, False, kind == "scale"),
        ("amount", change.quantity_base, kind == "add", kind in {"add", "replace"}),
    ):
        if is_needed and not value:
            return field, "is missing"
        if value and not is_allowed:
            return field, f"must not be there for `{kind}`"
    if kind == "scale" and not PERCENT_MIN <= change.percent <= PERCENT_MAX:
        return "percent", f"must be {PERCENT_MIN} to {PERCENT_MAX}"
    return None if 0 <= change.quantity_base <= QUANTITY_BASE_MAX else ("amount", "is out of range")


def _fault_of_measure(change: RecipeChange, kept: dict[str, Ingredient]) -> tuple[str, str] | None:
    for field, name in (("ingredient", change.ingredient), ("replacement", change.replacement)):
        if name and name not in kept:
            return field, _UNKNOWN
    if change.kind in {"add", "replace"}:
        poured = kept[change.replacement or change.ingredient]
        base_unit = change.base_unit if change.quantity_base else kept[change.ingredient].base_unit
        if base_unit != poured.base_unit:
            return "amount", f"must convert to {poured.unit}"
    return None


def _misfits(product: Product, groups: Groups) -> Iterator[FieldError]:
    """Yields an error for each choice that could never be ordered with the current recipe."""
    yield from size_faults(product.recipe, groups)
    own = {line.ingredient_id for line in product.recipe}
    changes = [
        (f"/choices/{at}/options/{n}/changes/{number}/ingredient", change)
        for at, group in enumerate(groups)
        for n, option in enumerate(group.options)
        for number, change in enumerate(option.changes)
    ]
    poured = {"", *(c.ingredient if c.kind == "add" else c.replacement for _, c in changes)}
    for pointer, change in changes:
        is_poured = change.kind in {"add", "scale"} and change.ingredient in poured
        if not is_poured and change.ingredient not in own:
            yield FieldError(pointer, "must be in the recipe")
    defaults = defaults_of(groups)
    if (
        not lacking(groups, defaults)
        and recipe_with(product.recipe, options_of(groups, defaults)) is None
    ):
        yield FieldError("/choices", "must have defaults that go together")


def reads_set_choices(view: View, command: SetChoices) -> ReadSet:
    yield [Product.at(command.product_id), ProductChoices.at(command.product_id)]
    product = find(view, Product, command.product_id)
    if product is None:
        return
    names = (*ingredients_in(command.groups), *(said.ingredient for said in command.contents))
    claims = [(ingredient_scope(product.bar_id), fold(name)) for name in names]
    yield [
        Bar.at(product.bar_id),
        BarMember.at(product.bar_id, command.actor_id),
        *(NameClaim.at(*claim) for claim in claims),
    ]
    ids = holder_ids(view, claims)
    yield [*map(Ingredient.at, ids), *map(IngredientContents.at, ids)]


HANDLERS: Final = (
    handles(SetChoices, set_choices, reads=reads_set_choices, area="menu", audit=Product, level=5),
)
