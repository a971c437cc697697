"""The vocabulary of table headers, shared by all kinds of file.

Matching ignores case, accents and punctuation. Besides everyday words, the lists cover the item
exports of Square, Loyverse, SumUp, Zettle, Shopify and WooCommerce.
"""

from typing import Final

from bitebyte.files.vocabulary import word_list, word_table

MEANINGS: Final = word_table("headers", "meanings")
GENERIC: Final = frozenset(
    {"product", "recipe", "ingredient", "stock", "unit", "quantity", "amount"}
)
"""Meanings that lose to any other in the same header: `Item price`, `Quantity ordered`."""

WITH_TAX: Final = word_list("headers", "with_tax")
FILLERS: Final = word_list("headers", "fillers") + f", {WITH_TAX}"
RATES: Final = word_list("headers", "rates")
BEFORE_TAX: Final = word_list("headers", "before_tax")
MONEY_SCALES: Final = word_table("headers", "money_scales")
SIZE_WORDS: Final = word_list("headers", "size_words")
CONTAINERS: Final = word_table("headers", "containers")
ALLERGEN_NAMES: Final = word_table("headers", "allergens")
ALLERGEN_HINTS: Final = word_list("headers", "allergen_hints")
ALLERGEN_FILLERS: Final = word_list("headers", "allergen_fillers") + f", {ALLERGEN_HINTS}"
HINTS: Final = word_table("headers", "hints")
SHEETS: Final = word_table("headers", "sheets")
