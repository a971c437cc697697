"""The draft of a drink that every reader produces, and the rules for what a draft leaves out."""

from collections.abc import Sequence
from typing import Final, get_args

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.menu_import import UNPRICED, ImportProduct, KeptField
from bitebyte.domain.menu.product_details import DetailsChange
from bitebyte.domain.menu.sizes import size_group
from bitebyte.files.menus.catalogue import read_status
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.remarks import Remark, line_remark, with_remarks
from bitebyte.files.menus.resolve import ResolvedLine
from bitebyte.files.menus.sizes import DraftSizes, SizedDrink, misplaced_price, with_measured_line
from bitebyte.files.menus.unfinished_lines import with_names
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.draft_line import DraftLine

_NAMES_NOTE: Final = "ingredients without amounts were added to the description, and use no stock"


class DraftDrink(msgspec.Struct, frozen=True, kw_only=True):
    """A drink as its file states it, in any format. Nothing in it comes from the bar."""

    name: str
    section: str | None
    """None here or in `price_minor` means that the reader has recorded an error for it."""
    price_minor: int | None = UNPRICED
    description: str
    lines: Sequence[DraftLine]
    left_out: frozenset[KeptField] = frozenset()
    """The fields that a drink on the menu keeps. The draft's values are then only for a new one."""
    lacks_recipe: bool = False
    """Whether it should have had lines, so that their absence is no wish to clear a recipe."""
    names: Sequence[str] = ()
    """Ingredients without amounts. They and the `garnish` text are added to the description."""
    garnish: str = ""
    details: DetailsChange | None = None
    remarks: Sequence[Remark] = ()
    """The text that no field takes. The method gets the sentences that the label needs."""
    choices: object = None
    """The option groups, as JSON."""
    sizes: DraftSizes | None = None
    """If there are any, the default one sets the price and the recipe."""
    status: str = ""
    rating: int | None = None
    note: str | None = None


def left_out(**fields: bool) -> frozenset[KeptField]:
    return frozenset(field for field in get_args(KeptField) if fields.get(field))


def take_draft(reader: MenuBuilder, draft: DraftDrink, currency: str) -> None:
    """Makes the draft the reader's current product, with the saved drink's values for what it
    leaves out."""
    today = reader.today(draft.name)
    kept = draft.left_out if today else frozenset[KeptField]()
    draft = replace(draft, **{field: getattr(today, field) for field in kept - {"lines"}})
    section = draft.section and reader.section("section", draft.section)
    name = reader.product_name("product" if draft.sizes else "name", draft.name)
    if draft.choices is not None:
        reader.choices(draft.choices, currency)
    recipe = lines = list(map(reader.recipe_line, draft.lines))
    text, price_minor = draft.description, draft.price_minor
    if draft.sizes:
        sized = SizedDrink(reader, draft.name, draft.sizes, lines)
        text = sized.description(text, is_saved="description" in kept)
        recipe, price_minor = sized.recipe(is_left_out="lines" in kept), sized.default.price_minor
    elif today and "lines" in kept:
        recipe = reader.lines_of(today)
    _settle_sizes(reader, draft, recipe, price_minor)
    if draft.lacks_recipe and today and today.lines:
        reader.loss("it lists no ingredients, but the drink on the menu has a recipe")
    description = _description(reader, draft, text)
    if section and name and description is not None and price_minor is not None:
        details = _with_remarks(reader, draft, lines, recipe)
        product = ImportProduct(section, name, description, price_minor, (), details)
        with reader.reporting():
            product = replace(product, status=read_status(draft.status))
        reader.product(replace(product, rating=draft.rating, note=draft.note), recipe, kept)


def _settle_sizes(
    reader: MenuBuilder, draft: DraftDrink, recipe: list[ResolvedLine], price_minor: int | None
) -> None:
    """Handles the sizes of a draft that has them as choices, or does not mention them."""
    today, saved = reader.today(draft.name), reader.options.menu.choices.get(fold(draft.name), ())
    if draft.choices is not None:
        if size_group(reader.choices_read()):
            reader.put_choices(with_measured_line(reader.choices_read(), saved, recipe))
        return
    if draft.sizes and any(size.name for size in draft.sizes.on_sale):
        return
    if today and price_minor and (fault := misplaced_price(price_minor, today, saved)):
        reader.fault("price", fault)


def _description(reader: MenuBuilder, draft: DraftDrink, text: str) -> str | None:
    if (description := reader.description("description", text)) is None:
        return None
    if draft.names:
        if _NAMES_NOTE not in reader.notes:
            reader.notes.append(_NAMES_NOTE)
        description = with_names(description, [plain_text(x, NAME_LENGTH_MAX) for x in draft.names])
    return with_names(description, [f"Garnish: {draft.garnish}"]) if draft.garnish else description


def _with_remarks(
    reader: MenuBuilder, draft: DraftDrink, lines: list[ResolvedLine], recipe: list[ResolvedLine]
) -> DetailsChange | None:
    """Adds the remarks that the label needs to the draft's method, or else to the saved one. A
    line's own remark is needed only if the recipe does not keep it as a wording."""
    menu, details = reader.options.menu, draft.details or DetailsChange()
    worded = {fold(line.wording.text) for line in recipe if line.wording}
    # Another program's substitutes are appended to a wording, which still has the remark.
    worded |= {fold(x.draft.full_name) for x in recipe if x.wording and x.draft.is_spare}
    of_lines = (
        line_remark(plain_text(x.draft.full_name, DESCRIPTION_LENGTH_MAX), x.draft.ingredient)
        for x in lines
        if x.draft.full_name and fold(x.draft.full_name) not in worded
    )
    names = (name for line in recipe for name in (line.draft.bare_name, line.ingredient))
    before = menu.methods.get(fold(draft.name), "") if details.method is None else details.method
    method = with_remarks(before, (*draft.remarks, *of_lines), names, menu.unlisted_foods)
    return draft.details if method == before else replace(details, method=method)
