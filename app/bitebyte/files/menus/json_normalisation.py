"""Recognises BiteByte's JSON menus, and completes one that holds only sections or drinks."""

from typing import Any, Final, cast

from bitebyte.files.text.lenient_json import Object

FORMAT: Final = "bitebyte-menu"
VERSION: Final = 1
SECTION_WITHOUT_A_NAME: Final = "Cocktails"
KEEPS_SECTION: Final = "keeps section"
"""The key that marks a product for which the file names no section."""

_OWN_VALUES: Final = frozenset({"price_minor", "abv_permille", "menu_status"})


def normalise_menu(document: Any) -> Object | None:
    """Returns a whole menu, or None if the input is neither a BiteByte menu nor part of one. A list
    of drinks that needs none of this format's own fields is a table."""
    if isinstance(document, list):
        items = cast("list[Any]", document)
        if items and all(map(_is_section, items)):
            return {"sections": items}
        if any(map(_has_own_field, items)) and all(map(_may_be_product, items)):
            return {"sections": _sections_of(items)}
        return None
    if not isinstance(document, dict):
        return None
    fields = cast("Object", document)
    if is_whole_menu(fields):
        return fields
    if _is_section(fields):
        return {"sections": [fields]}
    if _is_product(fields):
        return {"sections": _sections_of([fields])}
    return None


def is_whole_menu(fields: Object) -> bool:
    """Other programs have `sections` too, with their drinks under another key."""
    sections = fields.get("sections")
    listed = cast("list[Any]", sections) if isinstance(sections, list) else []
    is_foreign = any(isinstance(item, dict) for item in listed) and not any(
        map(_is_section, listed)
    )
    return fields.get("format") == FORMAT or ("sections" in fields and not is_foreign)


def _is_section(item: Any) -> bool:
    return isinstance(item, dict) and "products" in item and "name" in item


def _has_own_field(item: Any) -> bool:
    fields = cast("Object", item) if isinstance(item, dict) else {}
    return not _OWN_VALUES.isdisjoint(fields) or any(
        isinstance(fields.get(name), list)
        for name in ("recipe", "choices", "translations", "hours")
    )


def _may_be_product(item: Any) -> bool:
    return _is_product(item) or (isinstance(item, dict) and "ingredients" not in item)


def _is_product(item: Any) -> bool:
    if not isinstance(item, dict) or "name" not in item:
        return False
    fields = cast("Object", item)
    is_foreign = isinstance(fields.get("ingredients"), list | dict)
    is_own = "price" in fields or isinstance(fields.get("recipe"), list)
    is_plain = fields.keys() <= {"name", "section", "description"}
    return "price_minor" in fields or is_plain or (is_own and not is_foreign)


def _sections_of(products: list[Any]) -> list[Object]:
    sections: dict[str, Object] = {}
    for product in products:
        fields = dict(cast("Object", product))
        if not fields.get("section") and isinstance(fields.get("category"), str):
            fields["section"] = fields.pop("category")
        if not fields.get("section"):
            fields[KEEPS_SECTION] = True
        name = str(fields.pop("section", "") or SECTION_WITHOUT_A_NAME)
        sections.setdefault(name, {"name": name, "products": []})["products"].append(fields)
    return list(sections.values())
