"""Groups a bar's ingredients by kind, which is how the shelf page and the classics see them."""

from collections.abc import Collection, Sequence

from bitebyte.classics.library import library
from bitebyte.classics.shelf import classic_named, is_counted
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.menu.product import ProductStatus
from bitebyte.service.inventory.bottle_kinds import is_counted_whole, library_kind
from bitebyte.service.inventory.ingredient_views import IngredientView, ingredient_views, views_for
from bitebyte.service.inventory.kind_storage import recognised_kinds
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.inventory.stock_levels import juice_per_piece
from bitebyte.service.kernel.bar_state import BarState
from bitebyte.service.kernel.catalogue import bar_settings
from bitebyte.service.menu.products import SoldProduct, sold_products


class Stocked:
    """A bar's ingredients and drinks at one log index. `sold` includes archived products, whose
    names are still taken."""

    def __init__(
        self,
        bar: Bar,
        views: Collection[IngredientView],
        recognised: RecognisedKinds,
        sold: Sequence[SoldProduct] = (),
    ) -> None:
        self.bar, self.views, self.recognised, self.sold = bar, views, recognised, sold
        self.drinks = [drink for drink in sold if drink.product.status == ProductStatus.ACTIVE]
        self.listed = {
            classic.name: drink
            for drink in (*sold, *self.drinks)
            if (classic := classic_named(drink.product.name)) is not None
        }
        """The products that are named like a classic, by the classic's name."""
        self.kinds = dict[str, list[IngredientView]]()
        """Ingredients by the name of their kind, whether in stock or not."""
        for view in views:
            if (found := library_kind(view)) and found.is_certain:
                self.kinds.setdefault(found.kind.name, []).append(view)
        known = library().kinds
        self.squeezed = {
            name: view
            for name in FRUIT_OF_KIND
            if name in known and name not in self.kinds and is_counted_whole(known[name])
            for view, whole in recognised.fruit_for(name)
            if recognised.kind_of(view) != name and is_counted(view.ingredient)
            if recognised.is_home or (whole.base_unit == "mpc" and juice_per_piece(view))
        }
        """The counted fruit that is squeezed for a juice, by its kind. It is in `kinds` twice."""
        self.kinds |= {name: [view] for name, view in self.squeezed.items()}


def stocked_bottles(state: BarState) -> Stocked:
    """Returns the shelf without its drinks."""
    bar, views = state.view(bar_settings), views_for(state, *ProductStatus)
    if views == state.view(ingredient_views):
        recognised = state.view(recognised_kinds)
    else:  # An archived drink names a removed ingredient.
        recognised = RecognisedKinds(bar, views)
    return Stocked(bar, views, recognised)


def stocked_shelf(state: BarState) -> Stocked:
    shelf = state.view(stocked_bottles)
    return Stocked(shelf.bar, shelf.views, shelf.recognised, state.view(sold_products))
