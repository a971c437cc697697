"""Decides which bottles an order's label covers, and so which may be poured for it.

Commands run this code, so it is separate from the labels in `read_models`, whose rules may change.
It never covers more than they show. A house-made ingredient's label is derived on read, so it
covers nothing else, and is covered only if it was on the label.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from bitebyte.domain.inventory.batch_recipe import BatchRecipes
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.view import View, find, find_or
from bitebyte.domain.menu.line_sources import first_choice_missed, with_sources
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.variants import Recipe
from bitebyte.domain.orders.order import LabelCover, LineTerms, Order, OrderLine


def cover_of(view: View, product: Product, *, is_varied: bool) -> LabelCover:
    """Returns the drink's cover now. The product's own allergens count only unless it `is_varied`,
    which is stricter than the label, but is how released logs replay."""
    house_made = find_or(view, BatchRecipes(product.bar_id)).by_id()
    allergens, is_incomplete = set(() if is_varied else product.details.allergens), False
    strongest = dict[str, int]()
    for line in product.recipe:
        strengths = list[int | None]()
        for bottle_id in line.poured_ids:
            if bottle_id not in house_made:
                declared = find(view, IngredientContents, bottle_id)
                strengths.append(declared and declared.abv_permille)
                if declared is None or declared.allergens is None:
                    is_incomplete = True
                else:
                    allergens.update(declared.allergens)
        if line.kind and (None not in strengths or product.details.abv_permille == 0):
            strongest[line.kinds_key] = max(filter(None, strengths), default=0)
    return LabelCover(tuple(sorted(allergens)), is_incomplete, tuple(strongest.items()))


def covered_recipe(view: View, bar_id: str, terms: LineTerms) -> Recipe:
    """Returns a sold recipe with the bottles that the bar pours now and that its label covers."""
    cover, recipe = terms.cover, terms.recipe or ()
    if cover is None:
        return recipe
    kinds = find_or(view, BarKinds(bar_id))
    house_made = find_or(view, BatchRecipes(bar_id)).by_id()

    def is_covered(line: RecipeLine, bottle_id: str) -> bool:
        was_shown = bottle_id in line.poured_ids
        if bottle_id in house_made:
            return was_shown
        declared = find_or(view, IngredientContents(bottle_id, bar_id))
        abv, abv_max = declared.abv_permille, dict(cover.strongest).get(line.kinds_key)
        if abv_max is not None and not (was_shown if abv is None else abv <= abv_max):
            return False
        if declared.allergens is None:
            return cover.is_incomplete
        return set(declared.allergens).issubset(cover.allergens)

    def narrowed(line: RecipeLine) -> RecipeLine:
        now = with_sources(line, kinds)
        return replace(now, bottle_ids=tuple(x for x in now.poured_ids if is_covered(line, x)))

    return tuple(narrowed(line) if line.kind else line for line in recipe)


def accepted_ids(
    view: View, bar_id: str, line: OrderLine, wanted: RecipeLine, reserved_id: str
) -> tuple[str, ...]:
    """Returns the bottles of `wanted` that the guest accepts in place of the reserved one. A guest
    who wants no substitutes gets another brand, but no other alternative or stand-in."""
    if not line.no_substitutes:
        return wanted.poured_ids
    kinds = find_or(view, BarKinds(bar_id))
    brand_ids = own.bottle_ids if (own := kinds.kind_of(reserved_id)) else ()
    return tuple(
        key
        for key in wanted.poured_ids
        if key in brand_ids or first_choice_missed(wanted, key, kinds) != wanted.kind
    )


def kind_keys(bar_id: str) -> list[Key]:
    """Returns the keys of the bar's rows that this module reads."""
    return [BarKinds.at(bar_id), BatchRecipes.at(bar_id)]


def current_bottle_ids(view: View, order: Order) -> list[str]:
    """Returns the bottles that the bar now pours for the order's kinds. Load `kind_keys` first."""
    wanted = dict.fromkeys(
        part
        for line in order.lines
        if (terms := line.kind_terms)
        for part in terms.recipe or ()
        if part.kind
    )
    lines = (with_sources(part, find_or(view, BarKinds(order.bar_id))) for part in wanted)
    return list(dict.fromkeys(key for line in lines for key in line.poured_ids))


def bottle_keys(bottle_ids: Iterable[str]) -> list[Key]:
    return [row.at(one) for one in bottle_ids for row in (Ingredient, IngredientContents)]
