"""Responses for a menu import: the parsed lines, the errors and the changes that it would make."""

from collections import Counter
from typing import Literal, TypedDict

from bitebyte.api.schemas.column_mappings import MappingAnswer, mapping_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.file_entries import FileEntriesAnswer, entries_answer
from bitebyte.api.schemas.file_errors import ImportErrorAnswer, error_answers
from bitebyte.api.schemas.inventory.name_matches import NameMatchAnswer, match_answers
from bitebyte.api.schemas.menu.previewed_menu import PreviewedMenuAnswer, previewed_menu_answer
from bitebyte.api.schemas.quantities import QuantityAnswer, time_answer
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.menu_import import ImportRowError, MenuImport
from bitebyte.files.menus.import_preview import ProductChange
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import LineReading
from bitebyte.measures.parser import describe_quantity, suggested_size
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.reads import At
from bitebyte.service.menu.menu_imports import ImportOutcome, Upload


class ImportSummaryAnswer(TypedDict):
    """A summary of the changes that the commit would make."""

    sections: list[str]
    products: int
    products_created: int
    products_updated: int
    ingredients_created: int
    errors: int
    lines_read: int
    lines_refused: int


class ImportLineAnswer(TypedDict):
    """A parsed recipe line. If it was rejected, `quantity` is null and `reason` says why.

    `row`, `typed` (the amount and unit as written) and `notes` are populated only in the upload
    response.
    """

    row: int | None
    product: str
    ingredient: str
    typed: str | None
    quantity: QuantityAnswer | None
    reading: str | None
    """A description for display: `1 1/2 oz → 1.5 oz = 45 ml (45,000 µl)`."""
    optional: bool
    notes: list[str]
    reason: str | None


class SuggestedSizeAnswer(TypedDict):
    """A commonly used size."""

    amount: str
    unit: str


class UnsizedMeasureAnswer(TypedDict):
    """A measure that has no size until the bar states one: upload again with
    `?sizes={measure}:{amount} {unit}`."""

    measure: str
    lines: int
    suggestion: SuggestedSizeAnswer | None


class FieldChangeAnswer(TypedDict):
    """A field that the commit would change, formatted for display."""

    field: str
    before: str
    after: str


class ProductChangeAnswer(TypedDict):
    """The change that the commit would make to a product. `not_in_file` products are unchanged."""

    product: str
    section: str
    change: Literal["new", "changed", "unchanged", "not_in_file"]
    fields: list[FieldChangeAnswer]


class NamesakeAnswer(TypedDict):
    """A recipe in a collection that is named like a different one of the bar's. It is skipped
    unless the upload has `replace={product}`."""

    product: str
    replaced: bool


class IncompleteRecipeAnswer(TypedDict):
    """A drink whose recipe could only be partly parsed. It is skipped unless the upload has
    `confirm={product}`."""

    product: str
    reasons: list[str]
    confirmed: bool


class UnfinishedRecipeAnswer(TypedDict):
    """A drink that is imported with these recipe lines kept as text, to be finished later."""

    product: str
    lines: list[str]


class OpeningStockAnswer(TypedDict):
    """Pieces on hand, from a column mapped to `stock`. The commit creates the ingredient; record
    the count afterwards."""

    ingredient: str
    pieces: int


class SoldOutAnswer(TypedDict):
    """A drink that would be sold out once it is published, and the ingredients that it lacks."""

    product: str
    missing: list[str]


class ArchivePhotoAnswer(TypedDict):
    """The archive's `entry` that is the photo of a drink which has none yet. Upload it after the
    commit, with this value of `compact`."""

    product: str
    entry: str
    compact: bool


class ImportAnswer(TypedDict):
    """An uploaded menu.

    `errors` lists everything that blocks a commit, including errors without a row. Only the upload
    response has `left_out` and `products_left_out` (skipped by `faulty=leave_out`), `unsized`
    (measures that need a size), `notes` (how the file was parsed), `mapping` (of a table),
    `menu`, `entries`, `incomplete`, `namesakes`, `stock`, `photos`, `matches` (names that the bar
    may stock under another) and `maybe_alcohol_free` (drinks under an alcohol-free heading that
    have no recipe and no ABV).
    """

    id: str
    bar_id: str
    state: Literal["previewed", "committed"]
    summary: ImportSummaryAnswer
    errors: list[ImportErrorAnswer]
    lines: list[ImportLineAnswer]
    unsized: list[UnsizedMeasureAnswer]
    changes: list[ProductChangeAnswer]
    new_ingredients: list[str]
    without_price: list[str]
    """Drinks that stay off the menu until they are priced. Other programs' recipes have no
    prices."""
    left_out: list[ImportErrorAnswer]
    products_left_out: list[str]
    notes: list[str]
    mapping: MappingAnswer | None
    incomplete: list[IncompleteRecipeAnswer]
    namesakes: list[NamesakeAnswer]
    unfinished: list[UnfinishedRecipeAnswer]
    stock: list[OpeningStockAnswer]
    matches: list[NameMatchAnswer]
    maybe_alcohol_free: list[str]
    sold_out: list[SoldOutAnswer]
    menu: PreviewedMenuAnswer | None
    entries: FileEntriesAnswer | None
    photos: list[ArchivePhotoAnswer]
    created_at: str


async def shown_import(found: At[ImportOutcome]) -> At[ImportAnswer]:
    """Returns `import_answer`, computed off the event loop if the file is long."""
    stored, upload = found.value.menu_import, found.value.upload
    lines = len(upload.parsed.lines) if upload else sum(len(x.lines) for x in stored.products)
    lines += len(stored.errors) + len(found.value.preview.products)
    return await computed(lambda: found.to(import_answer), lines=lines)


def import_answer(outcome: ImportOutcome) -> ImportAnswer:
    menu_import, preview = outcome.menu_import, outcome.preview
    upload = outcome.upload or Upload(ParsedMenu((), (), (), 0, _stored_lines(menu_import)))
    parsed, changes = upload.parsed, Counter(change.kind for change in preview.products)
    errors = menu_import.errors
    if preview.refusal and not menu_import.error_count:
        errors = (ImportRowError(1, "", preview.refusal),)
    counted = {fold(name) for name, pieces in parsed.stock if pieces}
    restocked = {
        one.product for one in preview.sold_out if counted.issuperset(map(fold, one.missing))
    }
    refused = sum(line.quantity is None for line in parsed.lines)
    table = parsed.mapping, parsed.rows.values(), parsed.lines
    return {
        "id": menu_import.id,
        "bar_id": menu_import.bar_id,
        "state": "committed" if menu_import.state == "committed" else "previewed",
        "summary": {
            "sections": list(dict.fromkeys(drink.section for drink in menu_import.products)),
            "products": len(menu_import.products),
            "products_created": changes["new"],
            "products_updated": changes["changed"] + changes["unchanged"],
            "ingredients_created": len(preview.new_ingredients),
            "errors": max(menu_import.error_count, len(errors)),
            "lines_read": len(parsed.lines) - refused,
            "lines_refused": refused,
        },
        "errors": error_answers(errors, *table),
        "lines": [_line_answer(line) for line in parsed.lines],
        "unsized": [_unsized_answer(name, lines) for name, lines in parsed.unsized],
        "changes": [_change_answer(change) for change in preview.products],
        "new_ingredients": list(preview.new_ingredients),
        "without_price": list(preview.unpriced),
        "left_out": error_answers(parsed.left_out, *table),
        "products_left_out": list(parsed.products_left_out),
        "notes": [*preview.label_warnings, *parsed.notes] if outcome.upload else [],
        "mapping": None if parsed.mapping is None else mapping_answer(parsed.mapping),
        "incomplete": [
            {"product": one.product, "reasons": list(one.reasons), "confirmed": one.is_confirmed}
            for one in parsed.incomplete
        ],
        "namesakes": [
            {"product": name, "replaced": is_replaced}
            for name, is_replaced in upload.namesakes.items()
        ],
        "unfinished": [
            {"product": drink.name, "lines": [line.text for line in drink.unfinished_lines]}
            for drink in menu_import.products
            if drink.unfinished_lines
        ],
        "stock": [{"ingredient": name, "pieces": pieces} for name, pieces in parsed.stock],
        "matches": match_answers(upload.matches),
        "maybe_alcohol_free": list(upload.maybe_alcohol_free),
        "sold_out": [
            {"product": one.product, "missing": list(one.missing)}
            for one in preview.sold_out
            if one.product not in restocked
        ],
        "menu": outcome.menu and previewed_menu_answer(outcome.menu, parsed.rows, restocked),
        "entries": entries_answer(parsed.entries) if outcome.upload else None,
        "photos": [
            {"product": photo.product, "entry": photo.entry, "compact": upload.has_compact_photos}
            for photo in parsed.photos
        ],
        "created_at": time_answer(menu_import.created_at_ms),
    }


def _stored_lines(menu_import: MenuImport) -> tuple[LineReading, ...]:
    """A stored import has neither the lines' rows and original text, nor the rejected lines."""
    return tuple(
        LineReading(0, drink.name, line.ingredient, "", quantity, line.is_optional)
        for drink in menu_import.products
        for line in drink.lines
        for quantity in [Quantity(line.amount, line.unit, line.quantity_base, line.base_unit)]
    )


def _line_answer(line: LineReading) -> ImportLineAnswer:
    quantity = line.quantity
    read = None if quantity is None else describe_quantity(quantity)
    return {
        "row": line.row or None,
        "product": line.product,
        "ingredient": line.ingredient,
        "typed": line.typed if line.row else None,
        "quantity": None if quantity is None else copy_fields(QuantityAnswer, quantity),
        "reading": f"{line.typed} → {read}" if read and line.typed else read,
        "optional": line.is_optional,
        "notes": list(line.notes),
        "reason": line.reason or None,
    }


def _unsized_answer(name: str, lines: int) -> UnsizedMeasureAnswer:
    suggested = suggested_size(name)
    return {
        "measure": name,
        "lines": lines,
        "suggestion": None if suggested is None else {"amount": suggested[0], "unit": suggested[1]},
    }


def _change_answer(change: ProductChange) -> ProductChangeAnswer:
    return {
        "product": change.product,
        "section": change.section,
        "change": change.kind,
        "fields": [copy_fields(FieldChangeAnswer, field) for field in change.fields],
    }
