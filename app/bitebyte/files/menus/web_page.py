"""Extracts recipes (https://schema.org/Recipe) from a web page's JSON-LD or microdata."""

import json
import re
from collections import deque
from html.parser import HTMLParser
from typing import Any, Final

import msgspec

from bitebyte.files.menus.draft import DraftPhoto, DraftRecipe
from bitebyte.files.menus.external_recipes import take_recipes
from bitebyte.files.menus.json_recipes import find_recipes
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.text.plain_text import without_endless_references
from bitebyte.measures.tokens import words

_LINES: Final = "recipeIngredient"
_LISTS: Final = {_LINES, "recipeInstructions", "itemListElement"}
_VOID: Final = words("area base br col embed hr img input link meta source track wbr")
_VALUES: Final = {"meta": "content", "link": "href", "img": "src", "data": "value"}
_SEPARATORS: Final = {"br": "\n", "li": "\n", "p": " ", "div": " ", "td": " "}
_DEPTH_MAX: Final = 256
"""Open elements beyond this many are forgotten, which bounds the work for an end tag."""
_TEXT_HOLDERS_MAX: Final = 4
"""Text is copied to only this many properties around it, which bounds the copies."""
_SPACE: Final = re.compile(r"\s+")
CHARSET_WITHIN_BYTES: Final = 1_024
"""A page must declare its encoding within this many bytes (HTML, 4.2.5.4)."""
_CHARSET: Final = re.compile(rb"""charset\s*=\s*["']?([\w-]{1,40})""", re.IGNORECASE)

_Item = dict[str, Any]


class _Element(msgspec.Struct, frozen=True):
    """An open element inside a microdata recipe."""

    item: _Item
    """The item that the properties inside it belong to."""
    texts: tuple[list[str], ...] = ()
    """The text so far of each property around it, and last of its own."""
    properties: dict[str, int] = {}
    """The properties of `owner` that it gives, and how many entries each list had before it."""
    owner: _Item = {}


class _Page(HTMLParser):
    """Collects a page's JSON-LD blocks, microdata recipes and Open Graph image."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.documents: list[str] = []
        self.items: list[_Item] = []
        self.image = ""
        self._is_json = False
        self._tags = deque[str](maxlen=_DEPTH_MAX)
        self._open = deque[_Element](maxlen=_DEPTH_MAX)

    def parse_marked_section(self, i: int, report: int = 1) -> int:
        """Treats `<![…>` as a comment, as browsers do. Some Python versions fail on it."""
        return self.parse_bogus_comment(i)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        said = {name: value or "" for name, value in attrs}
        media_type = said.get("type", "").partition(";")[0].strip().lower()
        self._is_json = tag == "script" and media_type == "application/ld+json"
        if self._is_json:
            self.documents.append("")
        if said.get("property") == "og:image":
            self.image = self.image or said.get("content", "")
        if tag in {"li", "p"} and self._tags and self._tags[-1] == tag:
            self._close()  # Their end tags are optional.
        self._add_text(_SEPARATORS.get(tag, ""))
        item_type = said.get("itemtype", "").rstrip("/")
        if "itemscope" in said and item_type.endswith("schema.org/Recipe"):
            self.items.append({"@type": "Recipe"})
            self._open.append(_Element(self.items[-1]))
        elif self._open:
            self._open.append(_inside(self._open[-1], tag, said))
        else:
            return
        self._tags.append(tag)
        if tag in _VOID:
            self._close()

    def handle_endtag(self, tag: str) -> None:
        self._is_json = False
        if tag in self._tags:
            while self._close() != tag:
                pass

    def handle_data(self, data: str) -> None:
        if self._is_json:
            self.documents[-1] += data
        elif self._open and self._tags[-1] not in {"script", "style"}:
            self._add_text(_SPACE.sub(" ", data))

    def _add_text(self, text: str) -> None:
        for parts in self._open[-1].texts if self._open else ():
            parts.append(text)

    def _close(self) -> str:
        """Stores the innermost element's properties, and returns its tag."""
        element = self._open.pop()
        if element.properties:
            _put(element, "".join(element.texts[-1]).strip())
        return self._tags.pop()


def _inside(parent: _Element, tag: str, said: dict[str, str]) -> _Element:
    item: _Item = {} if "itemscope" in said else parent.item
    names = [_LINES if name == "ingredients" else name for name in said.get("itemprop", "").split()]
    if not names:
        return _Element(item, parent.texts)
    own = [said.get(_VALUES[tag], "")] if tag in _VALUES else []
    properties = {name: len(parent.item.get(name, ())) for name in names}
    return _Element(item, (*parent.texts, own)[-_TEXT_HOLDERS_MAX:], properties, parent.item)


def _put(element: _Element, text: str) -> None:
    """Adds a line or a step, unless the element only wraps others. Of any other property, the first
    value counts."""
    owner = element.owner
    value = text if element.item is owner else {"text": text} | element.item
    for name, count_before in element.properties.items():
        if name not in _LISTS:
            owner.setdefault(name, value)
        elif len(entries := owner.setdefault(name, [])) == count_before:
            entries.append(text if name == _LINES else value)


def declared_charset(data: bytes) -> str:
    declared = _CHARSET.search(data[:CHARSET_WITHIN_BYTES])
    return declared[1].decode() if declared else ""


def recipes_in(text: str) -> list[DraftRecipe]:
    """Returns a page's recipes, preferring JSON-LD. One without a photo gets the page's."""
    page = _Page()
    page.feed(without_endless_references(text))
    documents = [document for one in page.documents if (document := _load(one)) is not None]
    in_json, in_microdata = list(find_recipes(documents)), list(find_recipes(page.items))
    has_lines = any(recipe.lines for recipe in in_json)
    photos = (DraftPhoto(page.image),) if page.image else ()
    return [
        msgspec.structs.replace(recipe, photos=recipe.photos or photos)
        for recipe in (in_json if has_lines else in_microdata or in_json)
    ]


def parse_page(data: bytes, *, currency: str, options: ReadOptions) -> ParsedMenu:
    """Parses the recipes in a saved page. Prices are not extracted."""
    reader = MenuBuilder(options)
    text = reader.decode(data, declared=declared_charset(data))
    if text is None:
        return reader.finish()
    if recipes := recipes_in(text):
        take_recipes(reader, recipes, currency)
    else:
        reader.fault(
            "",
            "it is a web page without a machine-readable recipe. Save the page of a single "
            "recipe, or type the drink in",
        )
    return reader.finish()


def _load(text: str) -> Any:
    """Parses a JSON-LD block, or returns None, so that one invalid block does not lose the rest."""
    try:
        return json.loads(
            text.strip().removeprefix("<!--").removesuffix("-->"), strict=False, parse_float=str
        )
    except ValueError, RecursionError:
        return None
