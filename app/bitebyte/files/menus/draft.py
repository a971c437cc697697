"""A recipe as it was written, before anything in it is looked up at a bar."""

import msgspec

from bitebyte.files.menus.remarks import Remark
from bitebyte.measures.draft_line import DraftLine


class DraftPhoto(msgspec.Struct, frozen=True, gc=False):
    """A link to a recipe's picture. It is only followed within an archive."""

    address: str
    credit: str = ""


class DraftRecipe(msgspec.Struct, frozen=True, gc=False, kw_only=True):
    """A recipe as its source has it. Fields that the source does not give are empty."""

    name: str
    lines: tuple[DraftLine | str, ...]
    """Free-text lines are split later, and only if they are within the line limit."""
    section: str = ""
    description: str = ""
    garnish: str = ""
    glass: str = ""
    method: str = ""
    tags: tuple[str, ...] = ()
    abv: str = ""
    """The ABV in percent."""
    servings: tuple[str, ...] = ()
    """All the texts that state the recipe's yield."""
    price: str = ""
    currency: str = ""
    is_on_sale: bool = True
    is_written_out: bool = False
    """Whether the lines are a recipe's even without amounts, and not a printed menu's names."""
    allergens: tuple[str, ...] = ()
    """The drink's additional allergens, as written."""
    allergen_keys: tuple[str, ...] = ()
    unread_keys: tuple[str, ...] = ()
    """The keys of fields that were not read and may be part of the recipe."""
    ignored_keys: tuple[str, ...] = ()
    """The keys of the other fields that were not read."""
    source: str = ""
    remarks: tuple[Remark, ...] = ()
    """The recipe's text that is in none of the fields that a label reads."""
    photos: tuple[DraftPhoto, ...] = ()
    photo_credit: str = ""
    """The credit of the photo that is imported with the drink."""
    rows: tuple[int, ...] = ()
    """Its entries in the ledger. Without them, it is one entry, numbered by its position."""
