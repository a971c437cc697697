"""Declares the JSON menu format: ingredients, then products by section.

A product also has the fields of `details_text`. `choices_text` has its `choices`, and an
ingredient's `contents`. Amounts are decimal strings; recipes accept anything that `measures`
parses. A list of `Any` is read item by item, so that each item has its own errors.
"""

from typing import Annotated, Any, Literal

from msgspec import Meta, field

from bitebyte.domain.inventory.ingredient_details import CONVERSIONS_MAX
from bitebyte.domain.inventory.kinds import BAR_BOTTLES_MAX, BAR_LINKS_MAX, LinkType
from bitebyte.domain.kernel.limits import (
    MENU_FILE_LINES_MAX,
    MENU_FILE_ROWS_MAX,
    PRICE_MINOR_MAX,
    SUBSTITUTES_MAX,
)
from bitebyte.domain.menu.product import ALTERNATIVES_MAX
from bitebyte.files.menus.book_fields import Rating
from bitebyte.files.menus.json_fields import ExactFields, Fields
from bitebyte.files.menus.json_normalisation import FORMAT, KEEPS_SECTION, VERSION

_Price = Annotated[int, Meta(ge=0, le=PRICE_MINOR_MAX)]
_Place = Annotated[int, Meta(ge=0, le=BAR_LINKS_MAX)]


class Amount(Fields, frozen=True):
    amount: str
    unit: str


class Conversion(Amount, frozen=True):
    equals: Amount


class Pack(Fields, frozen=True):
    unit: str
    price_minor: _Price | None = None


class Link(ExactFields, frozen=True):
    kind: str
    type: LinkType = "chosen"
    whole_kind: bool = False
    rank: _Place = 0
    order: _Place = 0


class IngredientFields(Fields, frozen=True):
    name: str
    unit: str
    tracking: Literal["exact", "ample", "binary"] = "exact"
    low_stock_threshold: Amount | None = None
    automatic_threshold: str = ""
    """Repeats an automatic threshold as text, so that an edit to it can be told."""
    conversions: Annotated[tuple[Conversion, ...], Meta(max_length=CONVERSIONS_MAX)] | None = None
    """Without this or `pack`, the bar's values are kept."""
    pack: Pack | None = None
    contents: Any = None
    tasting_note: str | None = None
    kind: str | None = None
    is_kept: bool | None = None
    preference: Annotated[int, Meta(ge=1, le=BAR_BOTTLES_MAX)] | None = None
    assumed: bool = False
    owned: bool = False
    is_out: bool = False
    is_replaced: bool = False
    recognised_as: str | None = None
    counts_as: Annotated[tuple[Link, ...], Meta(max_length=BAR_LINKS_MAX)] = ()


class Needs(ExactFields, frozen=True):
    """The stock that an unfinished line needs."""

    ingredient: str = ""
    kinds: Annotated[tuple[str, ...], Meta(max_length=1 + ALTERNATIVES_MAX)] = ()


class LineFields(Fields, frozen=True):
    ingredient: str
    amount: str = ""
    unit: str = ""
    optional: bool = False
    garnish: bool = False
    substitutes: Annotated[tuple[str, ...], Meta(max_length=SUBSTITUTES_MAX)] = ()
    kind: str | None = None
    written: str | None = None
    needs: Needs | None = None


class NoteFields(Fields, frozen=True):
    """The host's opinion of a product or a classic."""

    name: str
    rating: Rating | None = None
    private_note: str | None = None


class ProductFields(NoteFields, frozen=True):
    description: str | None = None
    price_minor: _Price | None = None
    price: str | None = None
    currency: str = ""
    abv: str = ""
    recipe: tuple[Any, ...] | None = None
    choices: Any = None
    menu_status: str = ""
    keeps_section: bool = field(default=False, name=KEEPS_SECTION)


class SectionFields(Fields, frozen=True):
    name: str
    products: tuple[Any, ...]
    currency: str = ""


class MenuFields(Fields, frozen=True):
    sections: tuple[Any, ...]
    format: Literal["bitebyte-menu"] = FORMAT
    version: Annotated[int, Meta(ge=VERSION, le=VERSION)] = VERSION
    currency: str = ""
    ingredients: Annotated[tuple[Any, ...], Meta(max_length=MENU_FILE_LINES_MAX)] = ()
    classic_notes: Annotated[tuple[Any, ...], Meta(max_length=MENU_FILE_ROWS_MAX)] = ()
