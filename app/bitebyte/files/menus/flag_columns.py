"""Finds the columns of a menu table that say what is for sale and which allergens it has."""

from collections.abc import Container
from typing import Final

from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.files.menus.allergen_cells import INCOMPLETE, allergen_terms, meaning_of_negation
from bitebyte.files.tables.cell_kinds import is_amount, is_flag, is_flag_word
from bitebyte.files.tables.column_fit import holds_numbers
from bitebyte.files.tables.column_mapping import (
    IGNORE,
    Column,
    TableMapping,
    answer_for,
    quote_columns,
)
from bitebyte.files.tables.columns import FLAGS, NONE, NONE_WORDS, ON_SALE
from bitebyte.files.tables.headers import allergen_in, phrases, read_heading, words_of
from bitebyte.vocabulary import word_list

_NO_FLAGS: Final = frozenset({"1", "-", "o", "j", "s", "t"})
"""A column of only these is a count, a size or a filler."""
_NEVER_FLAGS: Final = frozenset(word_list("headers", "never_flags").split(", "))
_ALLERGEN_HINTS: Final = phrases(word_list("headers", "allergen_hints"))
_SHELLFISH: Final = "crustaceans; molluscs"
_NEGATIONS: Final = frozenset({"out", "not", "no", "nicht", "hors", "sin"})
_NO_ALLERGEN: Final = NONE_WORDS | {"nil", "free", "n/a", "–", "—"}
_OFFERED_MAX: Final = 4


def choose_flags(mapping: TableMapping) -> None:
    def says_flags(column: Column) -> bool:
        return any(value.casefold() in ON_SALE for value in column.filled)

    for column in mapping.free("archived"):
        if says_flags(column) and (not column.heading.qualifier or column.heading.is_bracketed):
            mapping.assign(column, "archived")
    if mapping.of("available") and mapping.is_export:
        return
    location = [one.heading.label for one in mapping.of("price")]
    flags = [
        one
        for one in mapping.free("available", "hours")
        if says_flags(one) and (not one.heading.qualifier or mapping.is_export)
        if one.heading.is_leading
        and not any(value.isdecimal() and int(value[:9]) > 1 for value in one.filled)
    ]
    here = [one for one in flags if one.heading.label and one.heading.label in location]
    for column in flags:
        if not here or column in here or not column.heading.label:
            mapping.assign(column, "available")
    # In any language, Loyverse's only yes/no column for a store says what is for sale there.
    stores = tuple(f"[{store}]" for store in location if mapping.is_export and not flags)
    for column in mapping.free(""):
        if column.header.endswith(stores) and column.mostly(is_flag_word):
            mapping.assign(column, "available")


def suggests_allergens(header: str) -> bool:
    """Detects a header or JSON key such as `Allergen list` or `may_contain`."""
    meaning = read_heading(header).meaning
    has_hint = any((word,) in _ALLERGEN_HINTS for word in words_of(header))
    return meaning == "allergens" or (has_hint and not meaning)


def choose_allergens(mapping: TableMapping) -> None:
    """Maps each column that marks one allergen. An empty one counts only next to another."""
    asked = {number for question in mapping.questions for number in question.numbers}
    for column in (one for one in mapping.of("") if one.filled and not one.is_stated):
        is_measured = column.mostly(is_amount) and not all(map(is_flag, column.evidence))
        if (
            (allergen := allergen_in(column.header))
            and not is_measured
            and column.number not in asked
        ):
            column.field, column.unit = "allergen", allergen
    for column in mapping.of("") if mapping.of("allergen") else ():
        if not (column.is_stated or column.filled) and (allergen := allergen_in(column.header)):
            column.field, column.unit = "allergen", allergen


def marks_allergen(cell: str) -> bool:
    """Anything but a clear no counts, such as `traces`, `almond` or `?`."""
    return FLAGS.get(cell.casefold(), cell.casefold() not in _NO_ALLERGEN)


def marked_allergens(columns: list[Column], at: int) -> list[str]:
    """Returns a row's allergens. A cell may name more, as `soy` does under `Milk`."""
    marked = (column for column in columns if marks_allergen(column.values[at]))
    return [name for one in marked for name in (one.unit, *_named_allergens(one.values[at]))]


def allergen_scope(columns: list[Column]) -> tuple[str, ...] | None:
    """Returns the allergens that these yes/no columns cover, or None if they cover all."""
    covered = {allergen for column in columns for allergen in allergen_terms(column.unit)}
    return None if covered.issuperset(ALLERGENS) else tuple(sorted(covered))


def _named_allergens(cell: str) -> list[str]:
    return [term for term in allergen_terms(cell) if term in ALLERGENS]


def ask_about_flags(mapping: TableMapping) -> None:
    """Asks about the remaining columns and words that may change what guests get."""
    _ask_about_values(mapping)
    if not mapping.is_export:  # It has dozens of other flags, and its own for this are known.
        _ask_about_ignored(mapping)
    elif mapping.is_open("available"):
        for column in mapping.free("stock")[:1]:
            if not column.heading.qualifier and column.mostly(is_flag_word):
                mapping.ask_whether("available", [column], urgency="needs_confirmation")


def choose_more_allergens(mapping: TableMapping) -> None:
    """Asks about columns such as `May contain`, which add to the column of allergens."""
    if mapping.is_asked("allergens"):
        return
    is_added_to = any(one.heading.meaning != "allergens" for one in mapping.of("allergens"))
    for column in mapping.free("", "allergens"):
        words = {word for cell in column.evidence for word in words_of(cell)}
        if column.heading.meaning and not column.heading.qualifier:
            if is_added_to:
                mapping.assign(column, "allergens")
        elif all(map(is_flag, column.evidence)):
            continue
        elif (words and words <= set(ALLERGENS)) or suggests_allergens(column.header):
            mapping.ask_whether("allergens", [column])


def _ask_about_values(mapping: TableMapping) -> None:
    """Asks what each unknown word in a column such as `Status` or `Allergens` means."""
    named = [] if mapping.is_export else mapping.free("available", "archived")
    for column in (*mapping.of("available"), *mapping.of("archived"), *named):
        if not column.field and (column.heading.qualifier or holds_numbers(column)):
            continue
        unknown = (cell for cell in column.filled if cell.casefold() not in ON_SALE)
        field = column.field or column.heading.meaning
        mapping.ask_meanings(column, field, unknown, "available", "hidden")
    for column in (*mapping.of("optional"), *mapping.of("garnish"), *mapping.of("allergen")):
        words = (cell for cell in column.filled if cell.casefold() not in FLAGS)
        # An answer replaces the cell, which would lose the allergens that it names.
        unknown = (cell for cell in words if not (column.unit and _named_allergens(cell)))
        mapping.ask_meanings(column, column.field, unknown, "yes", "no")
    for column in mapping.of("allergen"):
        _ask_about_terms(mapping, column, set(filter(_named_allergens, set(column.filled))), FLAGS)
    for column in mapping.of("allergens"):
        _ask_about_terms(mapping, column, set(column.filled), (INCOMPLETE, NONE))
    for column in mapping.of("contents_allergens"):
        lists = {cell for cell in column.filled if cell.casefold() not in NONE_WORDS}
        _ask_about_terms(mapping, column, lists, ())


def _ask_about_terms(
    mapping: TableMapping, column: Column, cells: set[str], known: Container[str]
) -> None:
    """Rewrites these cells as lists of their terms, with the user's answers, and asks about each
    term that is neither an allergen nor `known`. An answer about a whole item, such as `g m`, has
    been applied to the rows already."""
    answers = {
        term: meaning
        for (number, term), answer in mapping.item_answers.items()
        if number == column.number and term not in ALLERGENS
        if set(meaning := allergen_terms(answer)) <= set(ALLERGENS)
    }
    lists = {
        cell: dict.fromkeys(
            meant for term in allergen_terms(cell) for meant in answers.get(term, [term])
        )
        for cell in cells
    }
    terms = dict.fromkeys(term for cell in column.values for term in lists.get(cell, ()))
    column.values = ["; ".join(lists.get(cell, [cell])) for cell in column.values]
    mapping.ask_meanings(
        column,
        "allergens",
        (term for term in terms if term not in ALLERGENS and term not in known),
        *ALLERGENS,
        _SHELLFISH,
        "",
        scope="~",
        likely=_likely_allergen,
    )


def _likely_allergen(word: str) -> str | None:
    if not marks_allergen(word):
        return ""
    return _SHELLFISH if word == "shellfish" else meaning_of_negation(word)


def _ask_about_ignored(mapping: TableMapping) -> None:
    unknown: list[Column] = []
    for column in mapping.spare():
        meaning, values = column.heading.meaning, {one.casefold() for one in column.filled}
        are_flags = values <= ON_SALE.keys() and not values <= _NO_FLAGS
        if values <= ON_SALE.keys() and (
            suggests_allergens(column.header) or (mapping.of("allergen") and not meaning)
        ):
            unknown.append(column)
        elif meaning in {"allergens", "brand"} or (meaning == "optional" and mapping.of("amount")):
            mapping.ask_whether(meaning, [column])
        elif (
            meaning in {"available", "archived"} and (are_flags or not holds_numbers(column))
        ) or (are_flags and (meaning == "stock" or column.hint == "in_stock")):
            is_negative = meaning == "archived" or not _NEGATIONS.isdisjoint(
                words_of(column.header)
            )
            first, other = ("archived", "available") if is_negative else ("available", "archived")
            if meaning == "stock":
                mapping.ask_whether(first, [column], urgency="needs_confirmation")
            else:
                mapping.ask_whether(first, [column], other)
        elif are_flags and meaning not in _NEVER_FLAGS:
            unknown.append(column)
    if unknown:
        answers = [answer_for(IGNORE, unknown)]
        answers += [answer_for("available", [column]) for column in unknown[:_OFFERED_MAX]]
        message = (
            f"can {quote_columns(unknown)} be ignored? Map any column that marks an allergen or"
            " says what is for sale"
        )
        mapping.ask("unsure", "available", unknown, message, answers, "blocks")
