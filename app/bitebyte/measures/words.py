"""The lower-case words that the grammar recognises around a number: English and German, plus the
most common Spanish, French and Chinese ones."""

from typing import Final

from bitebyte.measures.tokens import words
from bitebyte.vocabulary import word_list

APPROXIMATE: Final = words(word_list("grammar", "approximate"))
SILENT: Final = words(word_list("grammar", "silent"))
"""Filler words, which are ignored without a note."""

DESCRIPTIONS: Final = words(word_list("grammar", "descriptions"))
PREPARATION: Final = words(word_list("grammar", "preparation"))
"""Further words with which a remark describes an ingredient without making it another one."""
NO_AMOUNT: Final = words("% $ € £ ¥ #")
PLACEHOLDERS: Final = words(word_list("grammar", "placeholders"))
"""Words that stand for a missing amount."""
LENGTHS: Final = words(word_list("grammar", "lengths"))
JUICE: Final = words(word_list("grammar", "juice"))
SUMS: Final = words(word_list("grammar", "sums"))
SAME: Final = words(word_list("grammar", "same"))
LEAST: Final = words(word_list("grammar", "least"))
AFTER_A_NAME: Final = words(word_list("grammar", "after_a_name"))
NOT_COUNTED: Final = words(word_list("grammar", "not_counted"))
"""Uncountable ingredients (poured, spooned or ground), for which a bare number is meaningless."""

NOT_COUNTED_ENDINGS: Final = tuple(word_list("grammar", "not_counted_endings").split())
"""The endings of uncountable ingredients in Chinese, where a name ends in its category."""

DUSTED: Final = words(word_list("grammar", "dusted"))
GROUND: Final = words(word_list("grammar", "ground"))
SPICES: Final = words(word_list("grammar", "spices"))
TOPPINGS: Final = words(word_list("grammar", "toppings"))
"""Ingredients that go on top of a drink in a small amount, and do not fill the glass."""

PREPOSITIONS: Final = words(word_list("grammar", "prepositions"))

EXAMPLES: Final = "`45 ml`, `1 1/2 oz`, `2 dashes` or `1 piece`"
"""The examples that error messages suggest."""
