"""The recipe book's fields in JSON menus: sources, ratings and notes."""

from collections.abc import Mapping
from typing import Annotated, Final

import msgspec

from bitebyte.domain.kernel.names import TextError, clean_text
from bitebyte.domain.menu.host_notes import NOTE_LENGTH_MAX, RATING_MAX
from bitebyte.domain.menu.product_details import PHOTO_CREDIT_LENGTH_MAX, SOURCE_LENGTH_MAX
from bitebyte.files.menus.json_fields import DetailsError, read_value
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.text.lenient_json import Object

Rating = Annotated[int, msgspec.Meta(ge=0, le=RATING_MAX)]

_LENGTHS_MAX: Final = {
    "source": SOURCE_LENGTH_MAX,
    "photo_credit": PHOTO_CREDIT_LENGTH_MAX,
    "private_note": NOTE_LENGTH_MAX,
    "tasting_note": NOTE_LENGTH_MAX,
}


class ExportedBook(msgspec.Struct, frozen=True):
    """The parts of an export that are not in the products' and ingredients' rows."""

    notes: Mapping[str, tuple[int, str]] = {}
    """The rating and the note, by the id of a product or an ingredient."""
    classics: Mapping[str, tuple[int, str]] = {}
    """The same by name, for the classics that are not among the products."""
    photos: Mapping[str, str] = {}
    """The archive's entry for each photo, by product id."""


NO_BOOK: Final = ExportedBook()


def with_usable_book_fields(reader: MenuBuilder, fields: Object) -> Object:
    """Other programs use these keys for other things, such as a rating out of 100. An unusable
    value is therefore left out with a note, and does not stop the import."""
    usable = dict(fields)
    for key in (key for key in (*_LENGTHS_MAX, "rating") if fields.get(key) is not None):
        try:
            if key == "rating":
                usable[key] = read_value(fields[key], Rating)
            else:
                usable[key] = clean_text(
                    read_value(fields[key], str),
                    length_max=_LENGTHS_MAX[key],
                    is_empty_allowed=True,
                    allows_newlines=key.endswith("_note"),
                )
        except (DetailsError, TextError) as error:
            del usable[key]
            reader.remark(f"`{key}` is left out, as it {error}", str(fields.get("name", "")))
    return usable
