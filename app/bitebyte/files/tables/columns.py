"""The columns of an exported menu, and the words that tables use for yes, no and total."""

from typing import Final

from bitebyte.vocabulary import word_list

COLUMNS: Final[tuple[str, ...]] = (
    "section",
    "product",
    "description",
    "price",
    "ingredient",
    "amount",
    "unit",
    "optional",
)
CONTENTS_COLUMNS: Final = ("contents_of", "contents_abv", "contents_allergens")
NONE: Final = "none"
"""Clears the allergens or the ABV of a drink or an ingredient. A blank changes nothing."""
NONE_WORDS: Final = frozenset(word_list("cells", "none").split(", "))
"""`NONE` in every language."""
MORE_COLUMNS: Final[tuple[str, ...]] = (
    "glass", "method", "abv", "tags", "allergens", "hours", "garnish", "substitutes", "choices",
    "garnish_text", "menu_status", "ingredient_kind", "ingredient_as_written", *CONTENTS_COLUMNS,
)  # fmt: skip
"""Exported only if the menu uses them. Importing a file without one leaves that field unchanged."""

TOTALS: Final = frozenset(word_list("cells", "totals").split(", "))
"""The folded labels that mark a totals row."""

FLAGS: Final = {
    "": False,
    **dict.fromkeys(word_list("cells", "no").split(", "), False),
    **dict.fromkeys(word_list("cells", "yes").split(", "), True),
}

ON_SALE: Final = {
    **FLAGS,
    **dict.fromkeys(word_list("cells", "off_sale").split(", "), False),
    **dict.fromkeys(word_list("cells", "on_sale").split(", "), True),
    "o": True,
    "j": True,
    "s": True,
}
"""The accepted values of a column such as `Status` or `Available for sale`."""


def means_in_stock(cell: str) -> bool | None:
    """Reads a shelf list's mark, such as `yes`, `in_stock` or `out`. None for an unknown one."""
    mark = cell.casefold().replace("_", " ")
    return False if mark == "out" else ON_SALE.get(mark)


def means_on_sale(field: str, value: str) -> bool | None:
    """Reads a value of the field `available` or `archived`. Returns None for an unknown one."""
    said = ON_SALE.get(value.casefold())
    is_negated = field == "archived" and (value.casefold() in FLAGS or len(value) == 1)
    return None if said is None else said != is_negated
