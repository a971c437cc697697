"""Ingredient barcodes, which let staff find an ingredient by scanning its bottle.

Barcodes are GTINs of 8, 12, 13 or 14 digits, ending in a check digit (GS1 General Specifications,
7.9). Leading zeros are not significant: a UPC-A is an EAN-13 that starts with 0, and scanners
report either form, so codes are normalised. A `NameClaim` keeps each code unique within a bar.
"""

from contextlib import suppress
from typing import ClassVar, Final

from bitebyte.domain.kernel.entity import Entity, Key

BARCODES_MAX: Final = 8
"""The limit per ingredient: enough for three bottle sizes and a few alternative brands."""

_LENGTHS: Final = (8, 12, 13, 14)
_KEPT_LENGTHS: Final = (8, 13, 14)


class BarcodeError(ValueError):
    """The text is not a valid barcode. The message is phrased to follow a field name."""


class IngredientBarcodes(Entity, frozen=True, array_like=True, gc=False):
    """The barcodes of one ingredient. Without this row, the ingredient has none."""

    KIND: ClassVar[str] = "ingredient_barcodes"
    ingredient_id: str
    barcodes: tuple[str, ...] = ()
    """The codes as normalised by `parse_barcode`, in the order in which they were entered."""

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.ingredient_id,))


def barcode_scope(bar_id: str) -> str:
    """Returns the `NameClaim` scope in which a bar's barcodes are unique."""
    return f"barcode:{bar_id}"


def parse_barcode(text: str) -> str:
    """Normalises to 8, 13 or 14 digits, ignoring spaces and hyphens. Raises `BarcodeError`."""
    digits = text.replace(" ", "").replace("-", "")
    if len(digits) not in _LENGTHS or digits.strip("0123456789"):
        raise BarcodeError("must be the 8, 12, 13 or 14 digits of an EAN, UPC or GTIN")
    number = digits.lstrip("0")
    if not number:
        raise BarcodeError("must not be all zeros")
    # The weights alternate 1, 3, 1, ... from the right, starting at the check digit.
    weighed = sum(int(d) * (3 if n % 2 else 1) for n, d in enumerate(reversed(digits)))
    if weighed % 10:
        raise BarcodeError("must end with its check digit: one of the digits is wrong")
    return number.zfill(next(length for length in _KEPT_LENGTHS if len(number) <= length))


def read_barcode(text: str) -> str:
    """Normalises a typed or scanned code like `parse_barcode`, but expands a UPC-E to its UPC-A.
    Commands do not, because old logs must replay unchanged. Raises `BarcodeError`."""
    digits = text.replace(" ", "").replace("-", "")
    # An EAN-8 that starts with 0 is for use within a company, so a bottle has none.
    if len(digits) == 8 and digits[0] == "0":
        with suppress(BarcodeError):
            return parse_barcode(_expanded(digits))
    return parse_barcode(digits)


def stored_forms(code: str) -> list[str]:
    """Returns a normalised code, then any UPC-E of it that was stored as an EAN-8."""
    upc = code[1:]
    shortened = (
        upc[:3] + upc[8:11] + upc[3:4],
        upc[:4] + upc[9:11] + "3",
        upc[:5] + upc[10:11] + "4",
        upc[:6] + upc[10:11],
    )
    short = (one + upc[11:] for one in shortened if len(code) == 13)
    return [code, *(one for one in short if f"0{_expanded(one)}" == code)]


def _expanded(upc_e: str) -> str:
    """Restores the zeros that a UPC-E leaves out. Its seventh digit says where they go."""
    mode, check = upc_e[6], upc_e[7]
    if mode in "012":
        return f"{upc_e[:3]}{mode}0000{upc_e[3:6]}{check}"
    if mode in "34":
        return f"{upc_e[: int(mode) + 1]}00000{upc_e[int(mode) + 1 : 6]}{check}"
    return f"{upc_e[:6]}0000{mode}{check}"


def is_kept_barcode(text: str) -> bool:
    """Checks whether the text is a valid barcode in normalised form."""
    try:
        return parse_barcode(text) == text
    except BarcodeError:
        return False
