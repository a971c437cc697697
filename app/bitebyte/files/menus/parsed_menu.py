"""The result of parsing a menu file, in any format."""

from collections.abc import Sequence
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import (
    NAME_LENGTH_MAX,
)
from bitebyte.domain.menu.choices import NamedContents
from bitebyte.domain.menu.menu_import import (
    ClassicNote,
    ImportIngredient,
    ImportProduct,
    ImportRowError,
    NamedChoices,
)
from bitebyte.files.entry_ledger import EntryReport
from bitebyte.files.menus.recipe_lines import (
    LineReading,
)
from bitebyte.files.tables.column_mapping import TableMapping
from bitebyte.files.text.printable import printable

_NAMED_MAX: Final = 20
"""The most drinks to list in a note."""


class Incomplete(msgspec.Struct, frozen=True, gc=False):
    """A drink whose recipe was only partly parsed. It is skipped until the user confirms it."""

    product: str
    reasons: tuple[str, ...]
    is_confirmed: bool


class ArchivePhoto(msgspec.Struct, frozen=True, gc=False):
    """The entry of an archive that is a drink's photo. The client uploads it after the commit."""

    product: str
    entry: str


class ParsedMenu(msgspec.Struct, frozen=True, gc=False):
    """The result of parsing a menu file. It can be imported only if it has no errors."""

    products: tuple[ImportProduct, ...]
    ingredients: tuple[ImportIngredient, ...]
    """The ingredients that the file defines. Recipes may refer to others."""
    errors: tuple[ImportRowError, ...]
    """The first `MENU_FILE_ERRORS_MAX` errors, sorted by row."""
    error_count: int
    """The total, including errors beyond that limit."""
    lines: tuple[LineReading, ...] = ()
    """Every recipe line, parsed or rejected, in file order."""
    unsized: tuple[tuple[str, int], ...] = ()
    """Each measure that lacks a size and its number of lines, most frequent first."""
    left_out: tuple[ImportRowError, ...] = ()
    """The errors of the products that were skipped."""
    products_left_out: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    """Notes for the user on how the file was interpreted."""
    header_row: int = 1
    """For a table, the header's row number. Errors below it belong to individual rows."""
    choices: tuple[NamedChoices, ...] = ()
    """The option groups of the products for which the file defines them."""
    contents: tuple[NamedContents, ...] = ()
    mapping: TableMapping | None = None
    incomplete: tuple[Incomplete, ...] = ()
    stock: tuple[tuple[str, int], ...] = ()
    """Pieces on hand by ingredient name, if the table has a stock column."""
    names: tuple[tuple[str, str], ...] = ()
    """Each ingredient's spelling in the file, with the base unit that its recipes use."""
    rows: dict[str, list[int]] = {}
    """For a table, the row numbers of each drink by its folded name."""
    entries: EntryReport = EntryReport()
    photos: tuple[ArchivePhoto, ...] = ()
    classic_notes: tuple[ClassicNote, ...] = ()


def names_note(note: str, names: Sequence[str]) -> tuple[str, ...]:
    """Returns a note that lists these names, or no note if there are none."""
    if not names:
        return ()
    more = f" and {len(names) - _NAMED_MAX} more" if len(names) > _NAMED_MAX else ""
    listed = ", ".join(name[:NAME_LENGTH_MAX] for name in names[:_NAMED_MAX])
    return (printable(f"{note}: {listed}{more}"),)
