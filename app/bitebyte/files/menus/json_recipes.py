"""Finds recipes at any depth in JSON from other programs.

- schema.org `Recipe` (https://schema.org/Recipe) as JSON-LD: alone, in a list, in `@graph`, or as
  one of several types. `ingredients` is the older name of `recipeIngredient`.
- Bar Assistant (https://github.com/karlomikus/bar-assistant): `{"recipe": {...}, "ingredients":
  [...]}` from its schema `cocktail-02.schema.json`, where lines refer to ingredients by `_id`; and
  `data.json` from its data pack, where they have a `name`.
- TheCocktailDB: objects with `strDrink`, `strIngredient1`…`15` and `strMeasure1`…`15`.
- Mealie, Tandoor and Paprika, through their adapters in `apps`.
- Any other object with a `name` and a list of `ingredients` that have a name, an amount and a unit,
  under any of their usual keys.
"""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice
from typing import Any, Final, cast

from msgspec.structs import replace

from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.files.menus.apps.mealie import mealie_recipe
from bitebyte.files.menus.apps.paprika import paprika_recipe
from bitebyte.files.menus.apps.tandoor import tandoor_recipe
from bitebyte.files.menus.draft import DraftPhoto, DraftRecipe
from bitebyte.files.menus.flag_columns import suggests_allergens
from bitebyte.files.menus.remarks import Remark, remarks_in, remarks_in_credit
from bitebyte.files.tables.columns import FLAGS, means_on_sale
from bitebyte.files.tables.headers import allergen_in, hint_in, read_heading
from bitebyte.files.tables.json_records import Form, Record, find_records, has_price
from bitebyte.files.text.json_values import amount_of, items_of, objects_of, text_of
from bitebyte.files.text.lenient_json import Object
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import is_recipe_line, with_remark
from bitebyte.measures.known_measures import MEASURES
from bitebyte.vocabulary import word_list, word_table

COCKTAILDB_LINES: Final = 15
_UNITS: Final = {"topup": "top up"}
_AMOUNTS: Final = tuple(word_list("recipes", "amounts").split())
_UNIT_KEYS: Final = tuple(word_list("recipes", "units").split())
_UNIT_CODES: Final = word_table("recipes", "unit_codes")
_AMOUNTS_IN: Final = ("ml", "cl", "oz", "g")
_SOURCE_KEYS: Final = tuple(word_list("recipes", "sources").split())
_PHOTO_KEYS: Final = tuple(word_list("recipes", "photos").split())
_NOTE_KEYS: Final = tuple(word_list("recipes", "notes").split())
_READ_KEYS: Final = ("price", "currency", "section", "garnish", "abv", *_SOURCE_KEYS, *_PHOTO_KEYS)
_SERVINGS: Final = frozenset(word_list("recipes", "servings").split())
_METHOD_KEYS: Final = tuple(word_list("recipes", "methods").split())
_METADATA: Final = frozenset(word_list("recipes", "metadata").split())


def find_recipes(document: Any) -> Iterator[DraftRecipe]:
    """Yields the recipes that have a name, in document order."""
    return (recipe for recipe in _find(document) if recipe.name)


def recipes_by_record(document: Any) -> list[tuple[Record, DraftRecipe | None]]:
    """Returns every record with its drink, if it is one, or [] if the document has no recipe. An
    object without ingredients is a drink if it has a price, or is listed among recipes."""
    records = find_records(document, lambda fields: _reader_of(fields) is not None)
    found = [(record, _recipe(record.fields)) for record in records]
    holder_ids = {record.holder_id for record, recipe in found if recipe and recipe.name}

    def drink(record: Record, recipe: DraftRecipe | None) -> DraftRecipe | None:
        fields = record.fields
        is_listed = record.holder_id in holder_ids and record.form != Form.OTHER
        if recipe is None and "@type" not in fields and (is_listed or has_price(fields)):
            recipe = _mixed(fields, {})
        if recipe is None or not recipe.name:
            return None
        return recipe if recipe.section else replace(recipe, section=record.heading)

    return [(record, drink(record, recipe)) for record, recipe in found if holder_ids]


def all_recipes(document: Any) -> list[DraftRecipe]:
    """Returns the drinks of `recipes_by_record`, or else the recipes that lack a name."""
    drinks = [recipe for _, recipe in recipes_by_record(document) if recipe is not None]
    if drinks:
        return drinks
    if isinstance(document, dict) and _reader_of(fields := cast("Object", document)) is None:
        named = _recipe(fields | {"name": "?"})
        return [] if named is None else [replace(named, name="")]
    return [recipe for recipe in _find(document) if recipe.lines]


def has_nameless_recipe(document: Any) -> bool:
    return any(recipe.lines and not recipe.name for recipe in _find(document))


def _find(document: Any) -> Iterator[DraftRecipe]:
    stack = [document]
    while stack:
        item = stack.pop()
        if isinstance(item, list):
            stack.extend(reversed(cast("list[Any]", item)))
        elif isinstance(item, dict):
            fields = cast("Object", item)
            recipe = _recipe(fields)
            if recipe is None:
                stack.extend(reversed(fields.values()))
            else:
                yield recipe


def _recipe(fields: Object) -> DraftRecipe | None:
    read = _reader_of(fields)
    return None if read is None else read()


def _reader_of(fields: Object) -> Callable[[], DraftRecipe] | None:
    if any(
        text_of(kind).rpartition("/")[2].rpartition(":")[2].casefold() == "recipe"
        for kind in items_of(fields.get("@type"))
    ):
        return partial(_schema_org, fields)
    if "strDrink" in fields:
        return partial(_cocktaildb, fields)
    if adapted := mealie_recipe(fields) or tandoor_recipe(fields) or paprika_recipe(fields):
        return partial(_mixed, adapted, {})
    nested, ingredients = fields.get("recipe"), fields.get("ingredients")
    if isinstance(nested, dict) and isinstance(ingredients, list):
        names = {
            text_of(one.get("_id")): text_of(one.get("name")) for one in objects_of(ingredients)
        }
        return partial(_mixed, cast("Object", nested), names)
    ingredients = ingredients or fields.get("recipeIngredient")
    if isinstance(ingredients, list | dict) and ingredients and _title(fields):
        return partial(_mixed, fields, {})
    return None


def servings_in(fields: Object) -> dict[str, str]:
    """Returns the recipe's yield fields as text, by key. A yield of 0 counts as unset."""
    return {
        key: text
        for key, value in fields.items()
        if key.replace("_", "").casefold() in _SERVINGS
        and (text := ", ".join(_yields(value))).strip("0.")
    }


def sale_flags_in(fields: Object) -> dict[str, bool | None]:
    """Returns whether each field such as `is_active` or `status` says that the drink is on sale, by
    key. An unknown value gives None."""
    return {
        key: means_on_sale(heading.meaning, str(value))
        for key, value in fields.items()
        if isinstance(value, str | int) and value != ""
        if (heading := read_heading(key)).meaning in {"available", "archived"}
        if not heading.qualifier
    }


def allergen_keys_in(fields: Object) -> tuple[str, ...]:
    """Returns the keys of the filled fields that may hold allergens."""
    return tuple(key for key, value in fields.items() if value and _is_of_allergens(key, value))


def _is_of_allergens(key: str, value: Any) -> bool:
    is_marked = bool(allergen_in(key)) and FLAGS.get(str(value).casefold()) is not False
    return is_marked or suggests_allergens(key)


def _other_keys(fields: Object) -> list[str]:
    """Returns the keys of the filled fields, except the lines, the yield and a program's own."""
    read = {_lines_key(fields), *servings_in(fields)}
    return [
        key
        for key, value in fields.items()
        if value and key not in read
        if key.casefold().removeprefix("recipe").strip("_") not in _METADATA
    ]


def _is_ignored(key: str) -> bool:
    """Returns whether a field is not read, and is neither an id nor a time stamp."""
    is_technical = read_heading(key).meaning == "code" or hint_in(key) == "none"
    return not (key in _READ_KEYS or key in _METHOD_KEYS or is_technical or key.endswith("_at"))


def _changes_recipe(fields: Object, key: str) -> bool:
    """Returns whether a field holds recipe lines, or a unit for amounts that have none."""
    value = fields[key]
    if key in _UNIT_KEYS:
        return text_of(value).casefold() in MEASURES and any(
            isinstance(line, DraftLine) and line.amount[-1:].isnumeric()
            for line in _lines(fields.get(_lines_key(fields)), {})
        )
    if key in {"garnish", "garnishes", "optional"} and isinstance(value, list):
        return True
    return isinstance(value, list | dict) and any(
        is_recipe_line(line if isinstance(line, str) else f"{line.amount} {line.ingredient}")
        for line in islice(_lines(value, {}), RECIPE_LINES_MAX)
    )


def _lines_key(fields: Object) -> str:
    return "ingredients" if fields.get("ingredients") else "recipeIngredient"


def _yields(value: Any) -> list[str]:
    """Returns yields as text. A schema.org `QuantitativeValue` gives its number and unit."""
    return [
        " ".join(text_of(cast("Object", item).get(key)) for key in _OF_A_YIELD).strip()
        if isinstance(item, dict)
        else text_of(item)
        for item in items_of(value)
    ]


_OF_A_YIELD: Final = ("value", "minValue", "maxValue", "amount", "quantity", "unitText", "unit")


def _servings(fields: Object) -> tuple[str, ...]:
    return tuple(text for key in servings_in(fields) for text in _yields(fields[key]) if text)


def _title(fields: Object) -> str:
    return text_of(fields.get("name")) or text_of(fields.get("title"))


def _lines(value: Any, names: dict[str, str]) -> Iterator[DraftLine | str]:
    """Yields lines from strings, objects, groups, `["Gin", "50 ml"]` or `{"Gin": "50 ml"}`."""
    if isinstance(value, dict) and not {"name", "itemListElement"} & value.keys():
        pairs = cast("Object", value).items()
        yield from (DraftLine(name, text_of(amount)) for name, amount in pairs)
        return
    stack = items_of(value)[::-1]
    while stack:
        item = stack.pop()
        if isinstance(item, dict):
            fields = cast("Object", item)
            group = fields.get("itemListElement") or fields.get("ingredients")
            if isinstance(group, list):
                stack += reversed(cast("list[Any]", group))
            else:
                yield _mixed_line(fields, names)
        elif isinstance(item, list):
            parts = [text_of(part) for part in cast("list[Any]", item)]
            is_name_first = bool(parts) and not parts[0][:1].isdecimal()
            yield " ".join(parts[1:] + parts[:1] if is_name_first else parts)
        else:
            yield from filter(str.strip, text_of(item).splitlines())


def _schema_org(fields: Object) -> DraftRecipe:
    keys = ("recipeIngredient", "ingredients", "recipeIngredients", "supply")
    lines = _lines(next(filter(None, map(fields.get, keys)), None), {})
    return DraftRecipe(
        name=text_of(fields.get("name")) or text_of(fields.get("headline")),
        lines=tuple(lines),
        section=_first(fields.get("recipeCategory")),
        description=text_of(fields.get("description")),
        method=_method(fields),
        tags=_words(fields.get("keywords")),
        allergen_keys=allergen_keys_in(fields),
        servings=_servings(fields),
        source=_source(fields),
        remarks=_remarks(fields, ()),
        photos=_photos(fields),
    )


def _source(fields: Object) -> str:
    """Returns the author, the book and the address, as far as they are given."""
    texts = (
        text_of(item)
        or (text_of(cast("Object", item).get("url")) if isinstance(item, dict) else "")
        for key in _SOURCE_KEYS
        for item in items_of(fields.get(key))
    )
    return ", ".join(dict.fromkeys(filter(None, texts)))


def _remarks(fields: Object, ignored_keys: tuple[str, ...]) -> tuple[Remark, ...]:
    """Returns the sentences of the source, the notes and the fields that are not read."""
    values = (item for key in (*_NOTE_KEYS, *ignored_keys) for item in items_of(fields.get(key)))
    texts = (
        _any_of(cast("Object", item), ("text", "name")) if isinstance(item, dict) else text_of(item)
        for item in values
    )
    return (*remarks_in("\n".join(texts)), *remarks_in_credit(_source(fields)))


def _photos(fields: Object) -> tuple[DraftPhoto, ...]:
    """Returns the links to the recipe's pictures, with the main one first."""
    images = [
        cast("Object", item) if isinstance(item, dict) else {"url": item}
        for key in _PHOTO_KEYS
        for item in items_of(fields.get(key))
    ]
    images.sort(key=lambda image: place if isinstance(place := image.get("sort"), int) else 0)
    return tuple(
        DraftPhoto(address, _any_of(image, ("copyright", "creditText", "credit", "author")))
        for image in images
        if (address := _any_of(image, ("uri", "url", "contentUrl", "source", "file", "path")))
    )


def _cocktaildb(fields: Object) -> DraftRecipe:
    pairs = [
        (text_of(fields.get(f"strIngredient{n}")), text_of(fields.get(f"strMeasure{n}")))
        for n in range(1, COCKTAILDB_LINES + 1)
    ]
    return DraftRecipe(
        name=text_of(fields.get("strDrink")),
        lines=tuple(DraftLine(*pair) for pair in pairs if any(pair)),
        section=text_of(fields.get("strCategory")),
        glass=text_of(fields.get("strGlass")),
        method=_method(fields),
        tags=_words(fields.get("strTags")),
    )


def _mixed(fields: Object, names: dict[str, str]) -> DraftRecipe:
    """Parses a generic recipe, whose ingredients are objects or free text."""
    others, flags, allergen_keys = (
        _other_keys(fields),
        sale_flags_in(fields),
        allergen_keys_in(fields),
    )
    ignored = tuple(key for key in others if key not in flags and _is_ignored(key))
    return DraftRecipe(
        name=_title(fields),
        lines=tuple(_lines(fields.get(_lines_key(fields)), names)),
        servings=_servings(fields),
        price=text_of(fields.get("price")),
        currency=text_of(fields.get("currency")),
        section=_first(fields.get("category")) or _first(fields.get("section")),
        description=text_of(fields.get("description")),
        garnish=text_of(fields.get("garnish")),
        glass=text_of(fields.get("glass")),
        method=_method(fields),
        tags=_words(fields.get("tags")),
        abv=text_of(fields.get("abv")),
        allergen_keys=allergen_keys,
        unread_keys=tuple(
            x for x in others if x not in allergen_keys and _changes_recipe(fields, x)
        ),
        ignored_keys=ignored,
        is_on_sale=False not in flags.values(),
        source=_source(fields),
        remarks=_remarks(fields, ignored),
        photos=_photos(fields),
    )


def _mixed_line(fields: Object, names: dict[str, str]) -> DraftLine | str:
    special = text_of(fields.get("special"))
    if special:
        return special
    amount, most = _any_of(fields, _AMOUNTS), text_of(fields.get("amount_max"))
    code = text_of(fields.get("unitCode"))
    unit = _any_of(fields, _UNIT_KEYS) or _UNIT_CODES.get(code, code)
    if not unit and (measure := text_of(fields.get("measure"))).casefold() in MEASURES:
        amount, unit = _any_of(fields | {"measure": ""}, _AMOUNTS), measure
    for key in _AMOUNTS_IN:
        if not amount and (amount := _any_of(fields, (key, f"amount_{key}", f"quantity_{key}"))):
            unit = key
    name = _name(fields, names)
    if not name and (text := _any_of(fields, ("text", "display", "note", "original"))):
        return text
    if not name:
        pairs = [DraftLine(key, text_of(value)) for key, value in fields.items()]
        is_pair = len(pairs) == 1 and pairs[0].amount and not (amount or unit)  # `- Gin: 50 ml`
        return pairs[0] if is_pair else DraftLine("", "?")
    note = _any_of(fields, ("note", "notes", "comment"))
    bare_name, name = name, with_remark(name, note)
    if not amount and not unit and name[0].isdecimal():
        return name
    if most not in {"", "0", amount}:
        amount = f"{amount}-{most}"
    unit = _UNITS.get(unit.casefold(), unit)
    return DraftLine(
        name,
        f"{amount_of(amount)} {unit}".strip(),
        is_optional=fields.get("optional") is True,
        substitutes=tuple(
            _name(item, names) if isinstance(item, dict) else text_of(item)
            for item in items_of(fields.get("substitutes"))
        ),
        bare_name=bare_name,
        full_name=f"{bare_name} ({note})" if note else "",
    )


def _name(fields: Object, names: dict[str, str]) -> str:
    return (
        _any_of(fields, ("name", "ingredient", "food", "item", "ingredient_name", "ingredientName"))
        or names.get(text_of(fields.get("_id")), "")
        or text_of(fields.get("_id")).replace("-", " ").capitalize()
    )


def _any_of(fields: Object, keys: tuple[str, ...]) -> str:
    return next(filter(None, (text_of(fields.get(key)) for key in keys)), "")


def _first(value: Any) -> str:
    return next(filter(None, map(text_of, items_of(value))), "")


def _words(value: Any) -> tuple[str, ...]:
    return tuple(
        word.strip()
        for item in items_of(value)
        for word in text_of(item).split(",")
        if word.strip()
    )


def _method(fields: Object) -> str:
    """Returns the technique and all steps, one per line. A drink's label depends on them."""
    steps = list[str]()
    stack = [fields.get(key) for key in reversed(_METHOD_KEYS)]
    while stack:
        item = stack.pop()
        if isinstance(item, list):
            stack += reversed(cast("list[Any]", item))
        elif isinstance(item, dict):
            parts = map(cast("Object", item).get, _OF_A_STEP)
            stack.append(next(filter(None, parts), None))
        elif isinstance(item, str):
            steps.append(item.strip())
    return "\n".join(filter(None, steps))


_OF_A_STEP: Final = ("itemListElement", "steps", "text", "instruction", "description", "name")
