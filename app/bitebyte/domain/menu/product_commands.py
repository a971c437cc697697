"""Commands that create and update one product. See `import_commands.py` for whole menus."""

from typing import Annotated, Any, Final

import msgspec

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, is_member, refuse_unless_owner
from bitebyte.domain.bars.menu_version import publish_menu
from bitebyte.domain.bars.permissions import BARTENDER_PRODUCT_FIELDS, refuse_unless_permitted
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import move_name
from bitebyte.domain.inventory.kinds import KINDS_LEVEL, LINKS_LEVEL, BarKinds
from bitebyte.domain.kernel.changeset import Changeset, accept, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.limits import (
    NAME_LENGTH_MAX,
    PRICE_MINOR_MAX,
    QUANTITY_BASE_MAX,
    RECIPE_LINES_MAX,
)
from bitebyte.domain.kernel.names import NameClaim, fold, name_holder_id
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.pinned_unicode import quoted
from bitebyte.domain.kernel.preconditions import Unchanged
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.roster import cluster_level, has_level
from bitebyte.domain.kernel.view import View, find, find_or, require
from bitebyte.domain.menu.choices import (
    MEASURES_LEVEL,
    SIZES_LEVEL,
    Groups,
    Measured,
    ProductChoices,
)
from bitebyte.domain.menu.kind_lines import enrol_named, without_bottles
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.domain.menu.missing_prices import with_stated_price, without_price
from bitebyte.domain.menu.prices import PriceRules
from bitebyte.domain.menu.product import (
    ALTERNATIVES_MAX,
    Product,
    ProductStatus,
    RecipeLine,
    RecipeRevision,
    Wording,
    written_texts,
)
from bitebyte.domain.menu.product_details import (
    DESCRIPTIONS_LEVEL,
    NO_DETAILS,
    NO_PRICE_LEVEL,
    DetailsChange,
    ProductDetails,
    Translation,
    change_details,
    details_error,
    stocks_of,
    with_ingredient_ids,
)
from bitebyte.domain.menu.size_measures import with_completed_sizes
from bitebyte.domain.menu.sizes import Sizes, price_with, recipe_fault, with_sizes


class RecipeLineInput(msgspec.Struct, frozen=True, gc=False, kw_only=True):
    """A recipe line whose amount the service has converted; the domain checks the base unit."""

    ingredient_id: str
    amount: str
    unit: str
    base_unit: str
    quantity_base: int
    is_optional: bool = False
    is_garnish: bool = False
    substitute_ids: tuple[str, ...] = ()
    kind: Annotated[str, Since(KINDS_LEVEL)] = ""
    wording: Annotated[Wording | None, Since(LINKS_LEVEL)] = None


class CreateProduct(Command[Product], frozen=True, gc=False, tag="create_product", kw_only=True):
    """Creates a product at the end of its section. Refusals: bar_not_found, name_taken,
    ingredient_not_found, unit_mismatch."""

    bar_id: str
    name: str
    section: str
    description: str
    price_minor: int
    """The price, or from `NO_PRICE_LEVEL` also `UNPRICED`."""
    recipe: tuple[RecipeLineInput, ...]
    details: DetailsChange | None = None
    sizes: Annotated[Sizes | None, Since(SIZES_LEVEL)] = None
    spirit: Annotated[Measured | None, Since(MEASURES_LEVEL)] = None
    """The line that new sizes most likely measure."""


class UpdateProduct(Command[Product], frozen=True, gc=False, tag="update_product", kw_only=True):
    """Updates a product. Fields that are None stay unchanged. Refusals: product_not_found,
    name_taken, stale_version, ingredient_not_found, unit_mismatch."""

    product_id: str
    expected_version: int | None = None
    name: str | None = None
    section: str | None = None
    description: str | None = None
    price_minor: int | None = None
    status: str | None = None
    recipe: tuple[RecipeLineInput, ...] | None = None
    is_eighty_sixed: bool | None = None
    details: DetailsChange | None = None
    unchanged: Unchanged = ()
    sizes: Annotated[Sizes | None, Since(SIZES_LEVEL)] = None
    spirit: Annotated[Measured | None, Since(MEASURES_LEVEL)] = None
    """The line that new sizes most likely measure."""


_OWNER_ONLY_LEVELS: Final = range(11, 16)
"""Release 5 refused every `UpdateProduct` of a bartender, and its entries must replay that way."""

STATUSES: Final = frozenset({ProductStatus.ACTIVE, ProductStatus.HIDDEN, ProductStatus.ARCHIVED})
"""The statuses that a request can set."""


def product_scope(bar_id: str) -> str:
    """Returns the `NameClaim` scope in which a bar's product names are unique."""
    return f"product:{bar_id}"


def create_product(view: View, command: CreateProduct) -> Applied[Product]:
    refusal = refuse_unless_owner(view, command.bar_id, command.actor_id)
    if refusal is not None:
        return refusal
    is_unpriced = command.price_minor == UNPRICED and has_level(view, NO_PRICE_LEVEL)
    if not (is_unpriced or 0 <= command.price_minor <= PRICE_MINOR_MAX):
        return _invalid_product("/price_minor", f"must be 0 to {PRICE_MINOR_MAX}")
    if name_holder_id(view, product_scope(command.bar_id), fold(command.name)):
        return _name_taken(command.name)
    own = _quotable(view, command.name, command.description)
    details = change_details(NO_DETAILS, command.details, written_texts(command.recipe), own)
    refusal = _refuse_recipe(view, command.bar_id, command.recipe) or _refuse_details(details)
    refusal = refusal or _refuse_unfinished(view, command.bar_id, command.details)
    if refusal is not None:
        return refusal
    changes = Changeset(view, command.id)
    bar = publish_menu(changes, require(view, Bar, command.bar_id), positions=1)
    product = Product(
        id=command.id,
        bar_id=bar.id,
        name=command.name,
        section=command.section,
        position=bar.menu_position_last,
        description=command.description,
        price_minor=0 if is_unpriced else command.price_minor,
        recipe=recipe_of(command.recipe),
        recipe_version=1,
        status=ProductStatus.ACTIVE.value,
        created_at_ms=command.at_ms,
        details=details,
    )
    product = without_price(view, product) if is_unpriced else with_stated_price(view, product)
    if command.sizes is not None:
        groups = with_sizes(
            product,
            product,
            (),
            command.sizes,
            command.spirit,
            completes=has_level(view, MEASURES_LEVEL),
        )
        if isinstance(groups, FieldError):
            return _invalid_product(groups.pointer, groups.message)
        changes.put(ProductChoices(product.id, bar.id, groups))
    changes.put(product)
    changes.put(NameClaim(product_scope(bar.id), fold(command.name), product.id))
    keep_recipe(changes, product, command.actor_id, command.at_ms)
    return enrol_named(changes, product) or changes.close(product)


def refuse_stale_product(product: Product, expected_version: int | None) -> Applied[Any] | None:
    """Returns a refusal if the product has changed since `expected_version`."""
    if expected_version in {None, product.version}:
        return None
    return refuse(
        "stale_version",
        "The product has changed since you read it.",
        current_version=product.version,
    )


def update_product(view: View, command: UpdateProduct) -> Applied[Product]:
    """Updates the product. Existing orders are not affected."""
    before = find(view, Product, command.product_id)
    if before is None or not is_member(view, before.bar_id, command.actor_id):
        return refuse("product_not_found", "This product does not exist.")
    if cluster_level(view) in _OWNER_ONLY_LEVELS:
        refusal = refuse_unless_owner(view, before.bar_id, command.actor_id)
    else:
        refusal = refuse_unless_permitted(view, before.bar_id, command, BARTENDER_PRODUCT_FIELDS)
    if refusal is not None:
        return refusal
    states_price = _states_price(command, before)
    if command.sizes is not None and command.price_minor is None:
        stored = find_or(view, ProductChoices(before.id, before.bar_id)).groups
        price_minor = price_with(before, stored, command.sizes)
        command = msgspec.structs.replace(command, price_minor=price_minor)
    stale = refuse_stale_product(before, command.expected_version)
    refusal = stale or _refuse_update(view, command, before)
    if refusal is not None:
        return refusal
    changes = Changeset(view, command.id)
    if command.name is not None and not move_name(
        changes, product_scope(before.bar_id), before.name, command.name, before.id
    ):
        return _name_taken(command.name)
    after = revise(
        view,
        before,
        name=command.name,
        section=command.section,
        description=command.description,
        price_minor=command.price_minor,
        status=status_after(before, command.status, is_priced=command.price_minor is not None),
        recipe=None if command.recipe is None else recipe_of(command.recipe),
        is_eighty_sixed=command.is_eighty_sixed,
        details=command.details,
    )
    after = with_stated_price(view, after) if states_price else after
    if command.sizes is not None or command.recipe is not None:
        choices = find_or(view, ProductChoices(before.id, before.bar_id))
        groups = _groups_after(view, before, after, choices.groups, command)
        if isinstance(groups, FieldError):
            return _invalid_product(groups.pointer, groups.message)
        has_new_sizes = groups != choices.groups
        if has_new_sizes:
            changes.put(msgspec.structs.replace(choices, groups=groups))
    else:
        has_new_sizes = False
    if after == before and not has_new_sizes:
        return accept(before)
    bar = require(view, Bar, before.bar_id)
    moves = after.section != before.section
    bar = publish_menu(changes, bar, positions=1 if moves else 0)
    after = msgspec.structs.replace(
        after,
        position=bar.menu_position_last if moves else before.position,
        version=before.version + 1,
    )
    changes.put(after)
    if after.recipe_version != before.recipe_version:
        keep_recipe(changes, after, command.actor_id, command.at_ms)
        refusal = enrol_named(changes, after)
    return refusal or changes.close(after)


def _states_price(command: UpdateProduct, before: Product) -> bool:
    """Each size must have a price, so in party mode sizes that all cost 0 state none."""
    prices = [size.price_minor for size in command.sizes.options] if command.sizes else []
    return command.price_minor is not None or any(prices) or (bool(prices) and before.needs_price)


def _groups_after(
    view: View, before: Product, after: Product, groups: Groups, command: UpdateProduct
) -> Groups | FieldError:
    completes = has_level(view, MEASURES_LEVEL)
    if command.sizes is not None:
        return with_sizes(before, after, groups, command.sizes, command.spirit, completes=completes)
    # Sizes that had no recipe poured nothing, so there is no pour to keep.
    poured = () if completes and not before.recipe else groups
    fault = recipe_fault(after.recipe, groups)
    return fault or with_completed_sizes(after.recipe, groups, poured, command.spirit)


def keep_recipe(changes: Changeset, product: Product, actor_id: str, at_ms: int) -> None:
    """Stores the current recipe version, since orders refer to it permanently."""
    changes.put(
        RecipeRevision(
            changes.next_id(), product.id, product.recipe_version, product.recipe, actor_id, at_ms
        )
    )


def _quotable(view: View, name: str, description: str) -> Translation | None:
    return Translation("", name, description) if has_level(view, DESCRIPTIONS_LEVEL) else None


def revise(
    view: View,
    before: Product,
    *,
    name: str | None,
    section: str | None,
    description: str | None,
    price_minor: int | None,
    status: str | None,
    recipe: tuple[RecipeLine, ...] | None,
    is_eighty_sixed: bool | None = None,
    details: DetailsChange | None = None,
) -> Product:
    """Returns a copy with these fields, where None leaves a field unchanged. `version` stays the
    same, but `recipe_version` is incremented if the recipe changes."""
    has_new_recipe = recipe is not None and without_bottles(recipe) != without_bottles(
        before.recipe
    )
    texts = written_texts(before.recipe if recipe is None else recipe)
    name = before.name if name is None else name
    description = before.description if description is None else description
    revised = change_details(before.details, details, texts, _quotable(view, name, description))
    stored_lines = with_ingredient_ids(before.details.unfinished_lines, str)
    if with_ingredient_ids(revised.unfinished_lines, str) == stored_lines:
        revised = msgspec.structs.replace(revised, unfinished_lines=before.details.unfinished_lines)
    has_new_version = has_new_recipe or revised.unfinished_lines != before.details.unfinished_lines
    if has_new_version and before.details.unfinished_lines:
        revised = msgspec.structs.replace(revised, unfinished_version_last=before.recipe_version)
    return msgspec.structs.replace(
        before,
        name=name,
        section=before.section if section is None else section,
        description=description,
        price_minor=before.price_minor if price_minor is None else price_minor,
        status=before.status if status is None else status,
        recipe=before.recipe if recipe is None or not has_new_recipe else recipe,
        recipe_version=before.recipe_version + has_new_version,
        is_eighty_sixed=before.is_eighty_sixed if is_eighty_sixed is None else is_eighty_sixed,
        details=revised,
    )


def status_after(before: Product, status: str | None, *, is_priced: bool = False) -> str | None:
    """Returns the new status, if any. A product keeps an unpriced status until it gets a price."""
    if not before.needs_price:
        return status
    if is_priced:
        is_away = before.status == ProductStatus.UNPRICED_ARCHIVED.value
        return status or (ProductStatus.ARCHIVED if is_away else ProductStatus.ACTIVE).value
    if status is None:
        return None
    is_away = status == ProductStatus.ARCHIVED.value
    return (ProductStatus.UNPRICED_ARCHIVED if is_away else ProductStatus.UNPRICED).value


def _refuse_update(view: View, command: UpdateProduct, before: Product) -> Applied[Any] | None:
    if command.price_minor is not None and not 0 <= command.price_minor <= PRICE_MINOR_MAX:
        return _invalid_product("/price_minor", f"must be 0 to {PRICE_MINOR_MAX}")
    if command.status is not None and command.status not in STATUSES:
        return _invalid_product("/status", "must be `active`, `hidden` or `archived`")
    if (
        before.needs_price
        and command.status == ProductStatus.ACTIVE.value
        and command.price_minor is None
    ):
        return _invalid_product("/price_minor", "must be said before the drink can be sold")
    texts = written_texts(before.recipe if command.recipe is None else command.recipe)
    refusal = _refuse_details(change_details(before.details, command.details, texts))
    refusal = refusal or _refuse_unfinished(view, before.bar_id, command.details)
    if refusal is None and command.recipe is not None:
        return _refuse_recipe(view, before.bar_id, command.recipe)
    return refusal


def _refuse_details(details: ProductDetails) -> Applied[Any] | None:
    fault = details_error(details)
    return None if fault is None else _invalid_product(f"/{fault[0]}", fault[1])


def _refuse_unfinished(
    view: View, bar_id: str, change: DetailsChange | None
) -> Applied[Any] | None:
    for key in _unfinished_keys(change):
        ingredient = view.get(key)
        if not isinstance(ingredient, Ingredient) or ingredient.bar_id != bar_id:
            return _invalid_product("/unfinished_lines", "must name this bar's ingredients")
    return None


def _unfinished_keys(change: DetailsChange | None) -> list[Key]:
    lines = (change and change.unfinished_lines) or ()
    return [Ingredient.at(stock.ingredient_id) for stock in stocks_of(lines)]


def _refuse_recipe(  # noqa: C901  not split yet
    view: View, bar_id: str, recipe: tuple[RecipeLineInput, ...]
) -> Applied[Any] | None:
    """Returns a refusal listing every line with an unknown ingredient or an incompatible unit."""
    if len(recipe) > RECIPE_LINES_MAX:
        return _invalid_product("/recipe", f"must have at most {RECIPE_LINES_MAX} lines")
    unknown: list[FieldError] = []
    mismatched: list[FieldError] = []
    for index, line in enumerate(recipe):
        ingredient = find(view, Ingredient, line.ingredient_id)
        if ingredient is None or ingredient.bar_id != bar_id:
            unknown.append(FieldError(f"/recipe/{index}/ingredient_id", "is unknown"))
        elif ingredient.base_unit != line.base_unit:
            mismatched.append(
                FieldError(
                    f"/recipe/{index}/unit",
                    f"must convert to {ingredient.unit}, in which {ingredient.name} is kept",
                )
            )
        elif not 1 <= line.quantity_base <= QUANTITY_BASE_MAX:
            return _invalid_product(f"/recipe/{index}/amount", "is out of range")
        if len(line.kind) > NAME_LENGTH_MAX:
            return _invalid_product(
                f"/recipe/{index}/kind", f"must have at most {NAME_LENGTH_MAX} characters"
            )
        if line.wording is not None and (fault := wording_error(line.wording)):
            return _invalid_product(f"/recipe/{index}/ingredient", fault)
        for number, substitute_id in enumerate(line.substitute_ids):
            substitute = find(view, Ingredient, substitute_id)
            pointer = f"/recipe/{index}/substitutes/{number}"
            if substitute is None or substitute.bar_id != bar_id:
                unknown.append(FieldError(pointer, "is unknown"))
            elif substitute.base_unit != line.base_unit:
                mismatched.append(
                    FieldError(pointer, f"must be kept in what converts to {line.unit}")
                )
    if unknown:
        return refuse(
            "ingredient_not_found",
            "The recipe names ingredients that this bar does not have.",
            errors=tuple(unknown),
        )
    if mismatched:
        return refuse(
            "unit_mismatch",
            "The recipe measures ingredients in units that do not convert.",
            errors=tuple(mismatched),
        )
    return None


def wording_error(wording: Wording) -> str:
    """Returns what is wrong with a line's wording, or ""."""
    if len(wording.alternatives) > ALTERNATIVES_MAX:
        return f"must have at most {ALTERNATIVES_MAX} alternatives"
    if max(map(len, (wording.text, wording.preferred, *wording.alternatives))) > NAME_LENGTH_MAX:
        return f"must have at most {NAME_LENGTH_MAX} characters"
    return ""


def recipe_of(lines: tuple[RecipeLineInput, ...]) -> tuple[RecipeLine, ...]:
    return tuple(
        RecipeLine(
            line.ingredient_id,
            line.amount,
            line.unit,
            line.quantity_base,
            line.is_optional,
            line.base_unit,
            line.is_garnish,
            line.substitute_ids,
            line.kind,
            wording=line.wording,
        )
        for line in lines
    )


def _invalid_product(pointer: str, message: str) -> Applied[Any]:
    return refuse(
        "invalid_product", "The product is not valid.", errors=(FieldError(pointer, message),)
    )


def _name_taken(name: str) -> Applied[Any]:
    return refuse(
        "name_taken",
        f"This bar has a product named {quoted(name)}, perhaps hidden or archived.",
        errors=(FieldError("/name", "is taken"),),
    )


def reads_create_product(view: View, command: CreateProduct) -> ReadSet:
    yield [
        Bar.at(command.bar_id),
        BarKinds.at(command.bar_id),
        BarMember.at(command.bar_id, command.actor_id),
        NameClaim.at(product_scope(command.bar_id), fold(command.name)),
        PriceRules.at(command.bar_id),
        *_recipe_keys(command.recipe),
        *_unfinished_keys(command.details),
    ]


def reads_update_product(view: View, command: UpdateProduct) -> ReadSet:
    yield [Product.at(command.product_id), *_recipe_keys(command.recipe or ())]
    product = find(view, Product, command.product_id)
    if product is None:
        return
    keys = [
        Bar.at(product.bar_id),
        BarKinds.at(product.bar_id),
        BarMember.at(product.bar_id, command.actor_id),
        *_unfinished_keys(command.details),
    ]
    if command.sizes is not None or command.recipe is not None:
        keys.append(ProductChoices.at(product.id))
    if command.name is not None:
        keys.append(NameClaim.at(product_scope(product.bar_id), fold(command.name)))
    yield keys


def _recipe_keys(recipe: tuple[RecipeLineInput, ...]) -> list[Key]:
    return [
        Ingredient.at(ingredient_id)
        for line in recipe
        for ingredient_id in (line.ingredient_id, *line.substitute_ids)
    ]


HANDLERS: Final = (
    handles(CreateProduct, create_product, reads=reads_create_product, area="menu", audit=Product),
    handles(UpdateProduct, update_product, reads=reads_update_product, area="menu", audit=Product),
)
