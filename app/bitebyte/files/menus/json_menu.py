"""Parses and exports JSON menus, whose fields `json_format` declares."""

import json
import re
from collections.abc import Callable, Collection, Generator, Iterable, Sequence
from contextlib import contextmanager, suppress
from typing import Any, Final, cast

from msgspec import to_builtins
from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_details import (
    IngredientDetails,
    IngredientUnits,
    UnitConversion,
    convert_to_base_unit,
    convert_typed,
    in_fixed_unit,
    parse_own_conversion,
    spelled_unit,
)
from bitebyte.domain.inventory.kind_links import with_stored_links
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.limits import (
    MENU_FILE_LINES_MAX,
    RECIPE_LINES_MAX,
)
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import KNOWN_UNITS, Unit, find_unit, format_amount
from bitebyte.domain.menu.choices import NO_CHOICES, BarChoices, Groups, with_ingredients
from bitebyte.domain.menu.menu_import import (
    UNPRICED,
    ClassicNote,
    ImportIngredient,
    ImportKind,
    ImportLink,
    ImportShelf,
)
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.menu.product_details import LineStock, UnfinishedLine
from bitebyte.domain.menu.variants import written_volume
from bitebyte.files.menus.book_fields import NO_BOOK, ExportedBook, with_usable_book_fields
from bitebyte.files.menus.catalogue import STATUS, ExportScope, exported_sections, write_status
from bitebyte.files.menus.choices_text import write_choices, write_contents
from bitebyte.files.menus.counted_amounts import with_yields
from bitebyte.files.menus.details_text import (
    DETAIL_FIELDS,
    abv_percentages,
    read_abv,
    read_details,
    write_details,
)
from bitebyte.files.menus.draft_drink import DraftDrink, left_out, take_draft
from bitebyte.files.menus.external_recipes import (
    free_text_line,
    report_unread_allergens,
    take_recipes,
)
from bitebyte.files.menus.json_fields import Fields, read_fields
from bitebyte.files.menus.json_format import (
    Amount,
    Conversion,
    IngredientFields,
    LineFields,
    Link,
    MenuFields,
    NoteFields,
    ProductFields,
    SectionFields,
)
from bitebyte.files.menus.json_normalisation import (
    FORMAT,
    VERSION,
    is_whole_menu,
    normalise_menu,
)
from bitebyte.files.menus.json_recipes import (
    allergen_keys_in,
    find_recipes,
    has_nameless_recipe,
    recipes_by_record,
    sale_flags_in,
    servings_in,
)
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import NO_OPTIONS, ReadOptions
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.money.prices import check_currency, parse_price
from bitebyte.files.tables.headers import stored_unit
from bitebyte.files.tables.json_records import flat_cells
from bitebyte.files.text.file_kinds import HEAD_BYTES_MAX
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.json_values import amount_of, items_of, text_of
from bitebyte.files.text.lenient_json import TOO_DEEP, Object, Unreadable, load_json
from bitebyte.files.text.yaml_values import load_yaml
from bitebyte.measures.characters import plain_characters
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import split_ingredient

_NO_NOTE: Final = (0, "")
_YAML_INGREDIENTS: Final = re.compile(rb"^[ -]{0,20}ingredients:", re.MULTILINE)
_CLOSING_RULE: Final = re.compile(rb"\n---\Z")
"""Matches the end of a Markdown recipe that is all front matter."""


def is_yaml_recipe(data: bytes) -> bool:
    """Detects a recipe with lines of free text, which looks like a note but is valid YAML."""
    if not _YAML_INGREDIENTS.search(data[:HEAD_BYTES_MAX]) or _CLOSING_RULE.search(data.rstrip()):
        return False
    with suppress(Unreadable, RecursionError):
        document = load_yaml(data.decode(errors="replace"))
        return all(any(find_recipes(item)) for item in items_of(document) or [None])
    return False


def parse_json(
    data: bytes,
    *,
    currency: str,
    options: ReadOptions = NO_OPTIONS,
    load: Callable[[str], Any] = load_json,
) -> ParsedMenu:
    """Parses a file for a bar that sells in `currency`. `load` may read another notation of the
    same values, such as YAML.

    Invalid content never raises; it is reported in `errors`. There, `row` is the 1-based number of
    the product or ingredient (the line, for a syntax error), and `column` is a JSON pointer.
    JSON that is neither in this format nor has recipes is read as a table.
    """
    reader = MenuBuilder(options)
    text = reader.decode(data)
    if text is None:
        return reader.finish()
    try:
        document = load(text)
        menu = normalise_menu(document)
        drinks = recipes_by_record(document) if menu is None else []
    except Unreadable as error:
        reader.fault("", str(error), row=error.line)
        return reader.finish()
    except RecursionError:
        reader.fault("", TOO_DEEP)
        return reader.finish()
    if menu is not None:
        read_menus(reader, [menu], currency)
    elif drinks:
        for number, (record, _) in enumerate(drinks, start=1):
            reader.ledger.enter(number, tuple(flat_cells(record.fields).values()))
        recipes = (
            replace(recipe, rows=(number,))
            for number, (_, recipe) in enumerate(drinks, start=1)
            if recipe is not None
        )
        take_recipes(reader, recipes, currency)
    elif has_nameless_recipe(document):
        reader.path = "/"
        reader.fault("", "it is a recipe without a `name`: write one into the file")
    elif document and isinstance(document, list | dict):
        if load is not load_json:  # Tables are read from JSON.
            data = json.dumps(document, ensure_ascii=False).encode("utf-8-sig")
        return parse_csv(data, currency=currency, options=options)
    elif document is not None:
        reader.path = "/"
        reader.fault("", "must be an object, as the JSON export has it, or a list of drinks")
    return reader.finish()


def is_menu_document(data: bytes) -> bool:
    """Returns whether JSON is a menu export or has recipes, and so lists no stock."""
    try:
        document = load_json(decode(data, encoding=None, usual="cp1252").text)
        is_export = isinstance(document, dict) and is_whole_menu(cast("Object", document))
        return is_export or any(find_recipes(document))
    except NotText, Unreadable:
        return False


def read_menus(reader: MenuBuilder, documents: Iterable[Object], currency: str) -> int:
    """Reads normalised menus as one, in which an ingredient has its first file's definition.
    Returns the number of products."""
    sections, defined = list[Any](), set[str]()
    ingredients = list[Any]()
    for document in documents:
        reader.path, reader.row = "/", 1
        if (menu := _fields(reader, document, MenuFields)) is None:
            continue
        _check_currency(reader, menu.currency, document, currency)
        for index, item in enumerate(menu.classic_notes):
            with _inside(reader, f"classic_notes/{index}/"):
                note = _fields(reader, item, NoteFields)
                if note and (name := reader.name("name", note.name)):
                    reader.classic_notes[name] = ClassicNote(name, note.rating, note.private_note)
        sections += menu.sections
        ingredients += (item for item in menu.ingredients if fold(text_of(item)) not in defined)
        defined.update(fold(text_of(item)) for item in menu.ingredients)
    for index, item in enumerate(ingredients):
        reader.row, reader.path = index + 1, f"/ingredients/{index}/"
        if fields := _fields(reader, item, IngredientFields):
            with reader.reporting():
                _read_ingredient(reader, fields)
    reader.row = 1
    return _read_sections(reader, sections, currency)


def _read_ingredient(reader: MenuBuilder, fields: IngredientFields) -> None:
    """Raises QuantityError for its unit."""
    name, unit = reader.name("name", fields.name), find_unit(fields.unit)
    conversions = None
    if fields.conversions is not None:
        conversions = _read_conversions(reader, fields.conversions, unit)
    kept = reader.conversions_of(name or "") if conversions is None else conversions
    threshold = _read_threshold(reader, fields.low_stock_threshold, unit, kept)
    if pack := fields.pack:
        with _inside(reader, "pack/"):
            convert_to_base_unit(
                "1", pack.unit, base_unit=unit.base_unit, conversions=conversions or ()
            )
    kind = None
    if (fields.kind, fields.is_kept, fields.preference) != (None, None, None):
        kind = ImportKind(
            reader.name("kind", fields.kind or "") or "", fields.is_kept, fields.preference
        )
    links = tuple(
        ImportLink(asked, link.type, link.whole_kind, link.rank, link.order)
        for link in fields.counts_as
        if (asked := reader.kind("counts_as", link.kind))
    )
    reading = fields.recognised_as and reader.kind("recognised_as", fields.recognised_as)
    shelf = ImportShelf(fields.owned, fields.is_out, fields.is_replaced, reading, links)
    if name is None:
        return
    if fields.contents is not None:
        reader.contents(name, fields.contents)
    reader.ingredient(
        ImportIngredient(
            name,
            unit.code,
            unit.base_unit,
            fields.tracking,
            *threshold,
            conversions,
            pack_unit=pack and pack.unit,
            pack_price_minor=pack and pack.price_minor,
            kind=kind,
            is_assumed=fields.assumed,
            is_automatic_threshold=fields.automatic_threshold == _threshold_text(*threshold[1:]),
            tasting_note=fields.tasting_note,
            shelf=None if shelf == ImportShelf() else shelf,
        )
    )


def _read_conversions(
    reader: MenuBuilder, items: Sequence[Conversion], unit: Unit
) -> tuple[UnitConversion, ...]:
    conversions = dict[str, UnitConversion]()
    for index, item in enumerate(items):
        with _inside(reader, f"conversions/{index}/"):
            conversion = parse_own_conversion(
                item.amount, item.unit, item.equals.amount, item.equals.unit,
                base_unit=unit.base_unit, others=conversions.values(),
            )  # fmt: skip
            if conversions.setdefault(conversion.unit, conversion) is not conversion:
                reader.fault("unit", f"{conversion.unit} is there more than once")
    return tuple(conversions.values())


def _read_threshold(
    reader: MenuBuilder, item: Amount | None, unit: Unit, conversions: tuple[UnitConversion, ...]
) -> tuple[int | None, str | None, str | None]:
    with _inside(reader, "low_stock_threshold/"):
        if item is not None:
            base_unit = unit.base_unit
            typed = item.amount, stored_unit(item.unit, base_unit, conversions)
            found = convert_typed(
                *typed, base_unit=base_unit, conversions=conversions, allows_zero=True
            )
            found = in_fixed_unit(found, unit.code)
            return found.base, found.amount, found.unit
    return None, None, None


def _threshold_text(amount: str | None, unit: str | None) -> str:
    return "none" if amount is None else f"{amount} {unit}"


@contextmanager
def _inside(reader: MenuBuilder, member: str) -> Generator[None]:
    """Reports errors under `member` of the current object, including any QuantityError raised."""
    path = reader.path
    reader.path += member
    with reader.reporting():
        yield
    reader.path = path


def _read_sections(reader: MenuBuilder, sections: list[Any], currency: str) -> int:
    product_count = 0
    line_count = 0
    for section_index, item in enumerate(sections):
        reader.path = f"/sections/{section_index}/"
        if (fields := _fields(reader, item, SectionFields)) is None:
            continue
        _check_currency(reader, fields.currency, item, currency)
        section = reader.section("name", fields.name)
        for index, product in enumerate(fields.products):
            product_count += 1
            reader.row = product_count
            reader.begin_product()
            reader.ledger.enter(product_count, ())
            reader.path = f"/sections/{section_index}/products/{index}/"
            line_count += _read_product(reader, section, product, currency)
            if max(line_count, product_count) > MENU_FILE_LINES_MAX:
                reader.fault_of_file(f"there are more than {MENU_FILE_LINES_MAX} recipe lines")
                return product_count
        reader.end_products()
    return product_count


def _read_product(reader: MenuBuilder, section: str | None, item: Any, currency: str) -> int:
    """Parses a product and returns its number of recipe lines."""
    given = cast("Object", item) if isinstance(item, dict) else {}
    said, flags = servings_in(given), sale_flags_in(given)
    names = _bare_names(given.get("ingredients"))
    others = (*DETAIL_FIELDS, *said, *flags, *(["ingredients"] if names else ()))
    given = with_usable_book_fields(reader, given)
    if (fields := _fields(reader, given or item, ProductFields, others)) is None:
        return 0
    reader.title(fields.name)
    if False in flags.values():
        reader.off_sale(fields.name.strip())
        return 0
    for field in (field for field, flag in flags.items() if flag is None):
        reader.fault(field, "must be true or false")
    _check_currency(reader, fields.currency, given, currency)
    price_minor, details = fields.price_minor, None
    with reader.reporting("price"):
        if given.get("price_minor") in (None, ""):
            price_minor = UNPRICED if fields.price is None else parse_price(fields.price, currency)
    with reader.reporting():
        (percent,) = abv_percentages([fields.abv])
        is_stated = given.get("abv_permille") not in (None, "")
        details = read_details(given if is_stated else given | {"abv_permille": read_abv(percent)})
    *_, servings = 1, *(reader.servings(field, text) for field, text in said.items())
    if given.get("ingredients") is not None and not names:
        reader.loss("`ingredients` is not read; the format has a list `recipe`")
    report_unread_allergens(reader, (key for key in allergen_keys_in(given) if key != "allergens"))
    recipe = fields.recipe or ()
    lines = _read_recipe(reader, recipe, servings)
    if not (has_recipe := fields.recipe is not None or fields.choices is not None):
        lines = [free_text_line(reader, text) for text in names if text.strip()]
    drink = DraftDrink(
        name=fields.name,
        section=section,
        description=fields.description or "",
        price_minor=price_minor,
        lines=lines,
        left_out=left_out(
            section=fields.keeps_section,
            description=fields.description is None and not names,
            lines=not (has_recipe or names),
        ),
        names=names,
        details=details,
        choices=fields.choices,
        status=fields.menu_status,
        rating=fields.rating,
        note=fields.private_note,
    )
    take_draft(reader, drink, currency)
    return len(recipe) + len(names)


def _read_recipe(reader: MenuBuilder, recipe: Sequence[Any], servings: int) -> list[DraftLine]:
    lines = list[DraftLine]()
    for index, item in enumerate(recipe):
        with _inside(reader, f"recipe/{index}/"):
            if type(item) is str:  # A `Number` is no line.
                lines.append(replace(free_text_line(reader, item, servings), path=reader.path))
            elif fields := _fields(reader, item, LineFields):
                lines.append(_draft_line(reader, fields, servings))
    return lines


def _draft_line(reader: MenuBuilder, fields: LineFields, servings: int) -> DraftLine:
    needs = None
    if fields.needs is not None:
        kinds = (reader.kind("needs", kind) for kind in fields.needs.kinds)
        needs = LineStock(fields.needs.ingredient, kinds=tuple(filter(None, kinds)))
    return DraftLine(
        fields.ingredient,
        fields.amount,
        fields.unit,
        is_optional=fields.optional,
        is_garnish=fields.garnish,
        substitutes=fields.substitutes,
        servings=servings,
        kind=fields.kind and reader.kind("kind", fields.kind),
        written=fields.written,
        needs=needs,
        path=reader.path,
    )


def _bare_names(value: Any) -> list[str]:
    """Returns the items of a list such as `["Gin", "Campari"]`, or [] if any has an amount."""
    items = cast("list[Any]", value) if isinstance(value, list) else []
    are_names = all(type(item) is str and not split_ingredient(item).amount for item in items)
    return items if are_names and len(items) <= RECIPE_LINES_MAX else []


def _check_currency(reader: MenuBuilder, written: str, item: Any, currency: str) -> None:
    if written and _has_price(item):
        with reader.reporting("currency"):
            check_currency(plain_characters(written), currency)


def _has_price(value: Any, field: str = "") -> bool:
    """Looks for a price other than 0, which is the same in every currency, at any depth."""
    if isinstance(value, dict):
        return any(_has_price(inner, name) for name, inner in cast("Object", value).items())
    if isinstance(value, list):
        return any(map(_has_price, cast("list[Any]", value)))
    return field in {"price", "price_minor"} and bool(amount_of(value))


def _fields[T: Fields](
    reader: MenuBuilder, item: Any, kind: type[T], others: Collection[str] = ()
) -> T | None:
    """Reads an object, and records its errors."""
    if isinstance(item, dict):
        item = with_usable_book_fields(reader, cast("Object", item))
    fields, errors = read_fields(item, kind, reader.overlook, others)
    for error in errors:
        reader.fault(error.field, str(error))
    return fields


def to_json(
    bar: Bar,
    products: Iterable[Product],
    ingredients: Iterable[Ingredient],
    details: Iterable[IngredientDetails] = (),
    choices: BarChoices = NO_CHOICES,
    scope: ExportScope = "menu",
    kinds: BarKinds | None = None,
    book: ExportedBook = NO_BOOK,
) -> str:
    """Exports the products in `scope` and all `ingredients`, without stock levels."""
    kept, kinds = list(ingredients), kinds or BarKinds(bar.id)
    names = {ingredient.id: ingredient.name for ingredient in kept}
    said = {detail.ingredient_id: detail for detail in details}
    own = {key: detail.conversions for key, detail in said.items()}
    units = {
        x.id: IngredientUnits(x.base_unit, with_yields(x.name, x.unit, own.get(x.id, ())))
        for x in kept
    }
    classic_notes = [{"name": x} | _note_document(*note) for x, note in book.classics.items()]
    document = {
        "format": FORMAT,
        "version": VERSION,
        "currency": bar.currency,
        "ingredients": [
            _ingredient_document(ingredient, said.get(ingredient.id))
            | write_contents(choices.contents.get(ingredient.id))
            | _filled(tasting_note=book.notes.get(ingredient.id, _NO_NOTE)[1])
            | _shelf_document(ingredient, choices.declared.get(ingredient.id), kinds)
            for ingredient in kept
        ],
        "sections": [
            {
                "name": section,
                "products": [
                    _product_document(
                        product, names, units, choices.of(product.id), bool(kinds.kinds)
                    )
                    | _filled(image=book.photos.get(product.id))
                    | _note_document(*book.notes.get(product.id, _NO_NOTE))
                    | ({STATUS: write_status(product)} if scope == "catalogue" else {})
                    for product in listed
                ],
            }
            for section, listed in exported_sections(products, scope)
        ],
        **_filled(classic_notes=classic_notes),
    }
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


def _ingredient_document(ingredient: Ingredient, details: IngredientDetails | None) -> Object:
    threshold = (
        None
        if ingredient.threshold_base is None
        else {"amount": ingredient.threshold_amount, "unit": ingredient.threshold_unit}
    )
    document: Object = {
        "name": ingredient.name,
        "unit": ingredient.unit,
        "tracking": ingredient.tracking,
        "low_stock_threshold": threshold,
    }
    if ingredient.threshold_source == "automatic":
        shown = ingredient.threshold_amount, ingredient.threshold_unit
        document["automatic_threshold"] = _threshold_text(*shown)
    if details is not None and details.conversions:
        document["conversions"] = [
            {
                "amount": conversion.amount,
                "unit": spelled_unit(conversion.unit),
                "equals": {"amount": conversion.equals_amount, "unit": conversion.equals_unit},
            }
            for conversion in details.conversions
        ]
    if details is not None and details.pack_unit is not None:
        document["pack"] = {
            "unit": spelled_unit(details.pack_unit),
            "price_minor": details.pack_price_minor,
        }
    return document


def _shelf_document(
    bottle: Ingredient, label: IngredientContents | None, kinds: BarKinds
) -> Object:
    """The links of a whole kind are written on its first bottle."""
    document, sources = dict[str, Any](), {("", bottle.id)}
    if kind := kinds.kind_of(bottle.id):
        place = kind.bottle_ids.index(bottle.id) + 1
        document = {"kind": kind.name, "is_kept": bottle.id in kind.kept_ids, "preference": place}
        if place == 1:
            sources.add((kind.name, ""))
    if label and label.counts_as is not None:
        document["recognised_as"] = label.counts_as
    is_tracked = bottle.tracking == Tracking.EXACT
    return document | _filled(
        assumed=bottle.is_assumed and not is_tracked,
        owned=is_tracked and bottle.is_assumed is False,
        is_out=bottle.is_out,
        is_replaced=kind and bottle.id in kind.replaced_ids,
        counts_as=[
            to_builtins(Link(link.asked, link.type, bool(link.source_kind), link.rank, order))
            for order, link in enumerate(with_stored_links(kinds).links or ())
            if (link.source_kind, link.bottle_id) in sources
        ],
    )


def _note_document(rating: int, text: str) -> Object:
    return _filled(rating=rating, private_note=text)


def _filled(**fields: Any) -> Object:
    return {name: value for name, value in fields.items() if value}


def _product_document(
    product: Product,
    names: dict[str, str],
    units: dict[str, IngredientUnits],
    groups: Groups,
    uses_kinds: bool,
) -> Object:
    lines = (_with_todays_amount(line, units[line.ingredient_id]) for line in product.recipe)
    return {
        "name": product.name,
        "description": product.description,
        "price_minor": product.price_minor if product.has_price else None,
        **write_details(product.details),
        "recipe": [
            *(_line_document(line, names, uses_kinds) for line in lines),
            *(_unfinished_document(line, names) for line in product.details.unfinished_lines),
        ],
        **_filled(choices=write_choices(with_ingredients(groups, names.__getitem__))),
    }


def _unfinished_document(line: UnfinishedLine, names: dict[str, str]) -> Object:
    document: Object = {
        "ingredient": line.ingredient,
        "amount": line.amount,
        "unit": "",
        "optional": line.is_optional,
        "garnish": line.is_garnish,
    }
    if stock := line.stock:
        document["needs"] = {"ingredient": names.get(stock.ingredient_id, ""), "kinds": stock.kinds}
    return document


def _with_todays_amount(line: RecipeLine, units: IngredientUnits) -> RecipeLine:
    """Restates an amount whose conversion has changed since it was written, or was never stored."""
    quantity = units.convert(line.amount, line.unit)
    is_juice = written_volume(line) and line.kind in FRUIT_OF_KIND
    if is_juice or (quantity and quantity.base == line.quantity_base):
        return line
    unit = KNOWN_UNITS[units.base_unit]
    return replace(line, amount=format_amount(line.quantity_base, unit), unit=unit)


def _line_document(line: RecipeLine, names: dict[str, str], uses_kinds: bool) -> Object:
    document: Object = {
        "ingredient": names[line.ingredient_id],
        "amount": line.amount,
        "unit": spelled_unit(line.unit),
        "optional": line.is_optional,
    }
    if line.kind or uses_kinds:  # An empty kind ties the line to its bottle.
        document["kind"] = line.kind
    return document | _filled(
        written=line.wording and line.wording.text,
        garnish=line.is_garnish,
        substitutes=[names[substitute_id] for substitute_id in line.substitute_ids],
    )
