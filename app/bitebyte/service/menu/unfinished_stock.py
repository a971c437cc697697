"""Finds the ingredient that each unfinished recipe line names, so that it must be in stock."""

from collections.abc import Iterable

from msgspec.structs import replace

from bitebyte.classics.library import library
from bitebyte.classics.typed_name import typed_name
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_details import LineStock, UnfinishedLine
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.shelf import Shelf
from bitebyte.measures.ingredient_text import split_ingredient

Lines = tuple[UnfinishedLine, ...]


def with_named_stock(shelf: Shelf, lines: Lines, *, has_recipe: bool) -> Lines:
    """Returns the lines with their `stock`, which has the ingredient's name in place of its id.
    `has_recipe` says whether the drink has measured lines too. The first rule that applies decides:

    1. An optional line, a garnish, ice and water need no stock.
    2. A line that names one of the bar's ingredients, or a kind that it pours, needs that.
    3. A venue's drink without any amount is from a printed menu, whose names are no stock list.
    4. A line that has an amount, or that the catalogue knows, needs a new ingredient.
    5. Any other line, such as `Lemon twist` or `Stir`, needs no stock.
    """
    adds = shelf.is_home or has_recipe or any(line.amount for line in lines)
    return tuple(replace(line, stock=_stock_of(shelf, line, adds=adds)) for line in lines)


def _stock_of(shelf: Shelf, line: UnfinishedLine, *, adds: bool) -> LineStock:
    text = split_ingredient(line.text)
    bare = (text.bare_name if line.ingredient.endswith(text.full_name) else "") or line.ingredient
    if line.is_optional or line.is_garnish or is_never_stocked(bare):
        return LineStock()
    worded = shelf.worded(line.ingredient)
    alternatives = worded.wording.alternatives if worded else ()
    # An unknown measure stays in the name: `2 glugs of rum`.
    names = (worded.name if worded else line.ingredient, bare, bare.partition(" of ")[2] or bare)
    for name in names:
        match = shelf.match(name)
        kinds = (match.kind, *alternatives) if match.kind else ()
        if match.bottles and fold(match.bottles[0]) in shelf.stock:
            return LineStock(match.bottles[0], match.base_unit, kinds)
        if kinds:
            return LineStock(_capitalised(name), match.base_unit, kinds) if adds else LineStock()
    for name in names if adds else ():
        if kind := library().kinds.get(typed_name(name).product.kind):
            return LineStock(_capitalised(name), kind.base_unit)
    if not (adds and line.amount):
        # Unreadable words may stand before one of the bar's ingredients: `fat oz butter syrup`.
        endings = (" ".join(bare.split()[at:]) for at in range(1, len(bare.split())))
        known = (shelf.stock.get(fold(x)) for x in endings if adds and not is_never_stocked(x))
        return next((LineStock(x.name, x.base_unit) for x in known if x), LineStock())
    return LineStock(_capitalised(bare), "mpc" if line.amount.isdigit() else "ul")


def _capitalised(name: str) -> str:
    return name[:1].title() + name[1:]


def with_imported_stock(
    shelf: Shelf, products: Iterable[ImportProduct]
) -> tuple[ImportProduct, ...]:
    def named(product: ImportProduct) -> ImportProduct:
        lines = with_named_stock(shelf, product.unfinished_lines, has_recipe=bool(product.lines))
        # The stock that an export states takes precedence over the bar's own reading.
        pairs = zip(product.unfinished_lines, lines, strict=True)
        lines = tuple(stated if stated.stock else found for stated, found in pairs)
        return replace(product, unfinished_lines=lines)

    return tuple(named(product) if product.unfinished_lines else product for product in products)
