"""Decides what a typed recipe line means at a bar, for the editor and for every file.

`resolve` takes these steps:

1. Reduce the name to what the shelf can look up: `gin (I use Tanqueray)` to gin, and `lime wedges`
   to wedges of the bar's limes.
2. Choose the ingredient: the one that has this very name, or else the first match in whose unit the
   amount can be read. A slice of lemon does not come out of a bottle of lemon juice. Without
   either, the ingredient is new.
3. Take what the line leaves unsaid from the saved line that it replaces.
4. Convert the amount to the ingredient's unit, or record the question that prevents it.

A new ingredient has no unit until all lines are known, so `settle_new` does step 4 for those.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress

import msgspec
from msgspec.structs import replace

from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.inventory.ingredient_details import IngredientUnits
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import BASE_UNIT_NAMES, Quantity, QuantityError
from bitebyte.domain.menu.menu_import import ImportRecipeLine
from bitebyte.domain.menu.product import Wording
from bitebyte.files.menus.counted_amounts import (
    as_eggs_or_fruit,
    as_fruit_or_juice,
    as_named_cut,
    as_part_of_fruit,
    counts_whole,
    in_cuts,
    is_whole_fruit,
    whole_piece_notes,
    with_cut,
)
from bitebyte.files.menus.recipe_lines import is_ice, read_amount
from bitebyte.files.menus.recipe_yield import per_serving
from bitebyte.files.menus.shelf import AT_THIS_BAR, Match, Shelf, Stock, WordedName
from bitebyte.files.tables.headers import with_brand
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.parser import Reading
from bitebyte.measures.term import MeasureRefused


class Question(msgspec.Struct, frozen=True, gc=False):
    """The reason why a line cannot be poured as it is written."""

    reason: str
    field: str = ""
    """`amount` or `unit`, if that is what must change."""
    unsized: str = ""
    """The measure, such as `part`, whose size must be stated before the amount can be read."""
    stock_unit: str = ""
    """The ingredient's unit, if the amount does not convert to it."""


class ResolvedLine(msgspec.Struct, gc=False):
    """A recipe line with its ingredient and quantity. It can be poured unless `question` is set."""

    draft: DraftLine
    name: str
    """The name that was looked up."""
    ingredient: str
    """The name of the bar's ingredient, or of the one to create."""
    is_optional: bool
    is_garnish: bool
    kind: str = ""
    wording: Wording | None = None
    substitutes: tuple[str, ...] = ()
    quantity: Quantity | None = None
    """The amount for one drink, or None if it cannot be read."""
    notes: tuple[str, ...] = ()
    question: Question | None = None
    allergens: tuple[str, ...] = ()
    """The allergens to declare, if the ingredient is new."""
    replaces: ImportRecipeLine | None = None


def resolve(draft: DraftLine, shelf: Shelf, saved: Sequence[ImportRecipeLine] = ()) -> ResolvedLine:
    """Resolves one line. `saved` has the lines of the drink's recipe that it may replace."""
    plain, wording, allergens = _reduce(draft, shelf, saved)
    name, match = _choose(plain, shelf, saved)
    before = min(
        (line for line in saved if fold(line.ingredient) == fold(name)),
        # Two lines of one ingredient are told apart by kind, by amount, or else by their order.
        key=lambda line: (plain.kind not in {None, line.kind}, line.amount != draft.amount),
        default=None,
    )
    is_garnish = before and before.is_garnish if draft.is_garnish is None else draft.is_garnish
    kind = plain.kind
    if kind is None and before and fold(shelf.own_name(plain.ingredient)) == fold(name):
        kind = before.kind
    line = ResolvedLine(draft, plain.ingredient, name, draft.is_optional, bool(is_garnish))
    line.kind, line.allergens, line.replaces = kind or "", allergens, before
    _measure(line, plain, shelf)
    if kind is None and line.quantity and line.quantity.base_unit == match.base_unit:
        line.kind = match.kind
    line.wording = wording or _stated_wording(line, shelf)
    if plain.substitutes is None:
        line.substitutes = before.substitutes if before else ()
    else:
        line.substitutes = _substitutes(line, plain.substitutes, shelf)
    return line


def settle_new(lines: Iterable[ResolvedLine], shelf: Shelf) -> dict[str, Stock]:
    """Gives each new ingredient the dimension of most of its lines, or of the first if they tie,
    and converts the lines to it. Returns the new ingredients by folded name."""
    uses = defaultdict[str, list[tuple[ResolvedLine, Quantity]]](list)
    for line in lines:
        if line.quantity and fold(line.ingredient) not in shelf.stock:
            uses[fold(line.ingredient)].append((line, line.quantity))
    new = dict[str, Stock]()
    for folded, used in uses.items():
        ((base_unit, _),) = Counter(quantity.base_unit for _, quantity in used).most_common(1)
        first, quantity = next(use for use in used if use[1].base_unit == base_unit)
        unit = "piece" if base_unit == "mpc" and is_whole_fruit(folded) else quantity.unit
        where = f"in row {first.draft.row}" if first.draft.row else AT_THIS_BAR
        new[folded] = Stock(first.ingredient, unit, where=where)
        for line, _ in used:
            _convert(line, new[folded], shelf)
    return new


def _reduce(
    draft: DraftLine, shelf: Shelf, saved: Sequence[ImportRecipeLine]
) -> tuple[DraftLine, Wording | None, tuple[str, ...]]:
    """Returns the line with the name to look up, its wording, and the allergens of its produce."""
    if draft.is_exact:
        return draft, None, ()
    line = _with_alternatives(draft, shelf) if draft.is_spare else draft
    worded = _worded(line, shelf, saved)
    wording = worded and worded.wording
    names = (with_cut(line.ingredient, line.text), *([worded.name] if worded else ()))
    for name in () if line.kind or line.substitutes or line.substitute_ids else names:
        fresh = len(name) <= NAME_LENGTH_MAX and shelf.fresh(
            name, line.typed, bool(line.is_garnish)
        )
        if fresh and shelf.defined.isdisjoint((fold(name), fold(fresh.ingredient))):
            kind = (fresh.kind or None) if line.kind is None else line.kind
            line = replace(line, ingredient=fresh.ingredient, amount=fresh.amount, unit="")
            return replace(line, kind=kind), wording, fresh.allergens
    if worded and _is_measured_as(worded, line, shelf):
        return replace(line, ingredient=worded.name, kind=worded.new_kind or None), wording, ()
    if worded:
        return line, Wording(worded.wording.text), ()
    if line.bare_name not in {"", line.ingredient} and shelf.is_example(
        line.ingredient, line.bare_name
    ):
        line = replace(line, ingredient=line.bare_name)
    return line, None, ()


def _with_alternatives(line: DraftLine, shelf: Shelf) -> DraftLine:
    """Moves another program's substitutes into the line's name: `Vodka (or Gin)`.

    An alternative accepts any bottle of its kind, whenever it is bought. A substitute is one
    ingredient, so `Gin` would stay empty beside the host's gin.
    """
    if not line.substitutes:
        return line
    name, moved, others = line.full_name or line.ingredient, list[str](), list[str]()
    count = len(worded.wording.alternatives) if (worded := shelf.worded(name)) else 0
    for substitute in line.substitutes:
        text = f"{name} (or {' or '.join((*moved, substitute))})"
        worded = shelf.worded(text) if len(text) <= NAME_LENGTH_MAX else None
        # Only a line that asks for a kind stores alternatives.
        has_kind = worded and (worded.new_kind or shelf.match(worded.name).kind)
        if worded and has_kind and len(worded.wording.alternatives) > count:
            line, count = replace(line, full_name=text), len(worded.wording.alternatives)
            moved.append(substitute)
        else:
            others.append(substitute)
    return replace(line, substitutes=tuple(others))


def _worded(line: DraftLine, shelf: Shelf, saved: Sequence[ImportRecipeLine]) -> WordedName | None:
    """Takes the name apart, unless the line, its file or the saved recipe says what it means."""
    if line.kind is not None or line.written:
        return None
    name, (brand, unbranded) = line.full_name or line.ingredient, line.brand
    if brand and not line.full_name and with_brand(brand, unbranded) != unbranded:
        branded = shelf.worded(f"{unbranded} ({brand})")
        name = branded.wording.text if branded and branded.wording.preferred else name
    is_saved = any(fold(before.ingredient) == fold(name) for before in saved)
    return None if is_saved or fold(name) in shelf.defined else shelf.worded(name)


def _is_measured_as(worded: WordedName, line: DraftLine, shelf: Shelf) -> bool:
    """A spoon of `sugar (fine)` cannot come out of the sugar that is weighed."""
    stock = shelf.stock.get(fold(worded.name))
    base_unit = _base_unit(line, worded.name, shelf.units_of(worded.name), shelf)
    return bool(base_unit) and (stock.base_unit if stock else worded.base_unit) in {"", base_unit}


def _base_unit(line: DraftLine, name: str, units: IngredientUnits | None, shelf: Shelf) -> str:
    """Returns the base unit of the line's amount, or "" if it cannot be read."""
    with suppress(MeasureRefused):
        return read_amount(line.amount, line.unit, name, shelf.sizes, units).quantity.base_unit
    return ""


def _choose(line: DraftLine, shelf: Shelf, saved: Sequence[ImportRecipeLine]) -> tuple[str, Match]:
    """Returns the name of the line's ingredient, and what the line's name means."""
    name = line.ingredient
    if line.is_exact or len(name) > NAME_LENGTH_MAX:
        return name, Match()
    match = shelf.match(name) if name else Match()
    if fold(name) in shelf.stock:
        return name, match
    kind = match.kind if line.kind is None else line.kind
    if kind and (not name or fold(name).startswith("any ")):
        match = shelf.kind_called(kind)
        # The kind's own bottle applies even if the amount does not fit, which is then an error.
        own = (x for x in match.bottles if shelf.stock[fold(x)].base_unit == match.base_unit)
        name = next(own, kind)
    bottles = match.bottles
    if bottles and match.kind and shelf.own_name(line.ingredient) == line.ingredient:
        # The bottle that the drink already names stays, because its options refer to it.
        bottles = (*(before.ingredient for before in saved if before.kind == match.kind), *bottles)
    return next((bottle for bottle in bottles if _fits(line, bottle, match, shelf)), name), match


def _fits(line: DraftLine, bottle: str, match: Match, shelf: Shelf) -> bool:
    """Returns whether the line's amount can come out of this ingredient."""
    stock = shelf.stock.get(fold(bottle))
    base_unit = stock.base_unit if stock else match.base_unit
    if line.substitutes or line.substitute_ids:
        # Substitutes are used in the same amount, so it must stay in the unit that was typed.
        return _base_unit(line, bottle, None, shelf) == base_unit
    trial = ResolvedLine(line, line.ingredient, bottle, is_optional=False, is_garnish=False)
    _measure(trial, line, shelf)
    return trial.quantity is not None and trial.quantity.base_unit == base_unit


def _substitutes(line: ResolvedLine, names: Sequence[str], shelf: Shelf) -> tuple[str, ...]:
    """Resolves each name like an ingredient's. A match that the line has already is left out."""
    taken, found = {fold(name) for name in (line.ingredient, *names)}, list[str]()
    for name in names:
        is_own = fold(name) in shelf.stock or len(name) > NAME_LENGTH_MAX
        match = Match() if is_own else shelf.match(name)
        if not (match.bottles and line.quantity and line.quantity.base_unit == match.base_unit):
            found.append(name)
        elif fold(bottle := match.bottles[0]) not in taken:
            taken.add(fold(bottle))
            found.append(bottle)
    return tuple(found)


def _stated_wording(line: ResolvedLine, shelf: Shelf) -> Wording | None:
    """Returns the wording of a line whose name was not taken apart: from the words that are stated
    beside it, or from the saved line if this one only repeats its ingredient or kind."""
    draft, before = line.draft, line.replaces
    wording = before.wording if before and before.kind == line.kind else None
    if wording and wording.text == (draft.ingredient if draft.written is None else draft.written):
        return wording
    if draft.written is None:
        return wording if draft.is_exact or draft.kind is not None else None
    return shelf.wording(draft.written, line.kind)


def _measure(line: ResolvedLine, plain: DraftLine, shelf: Shelf) -> None:
    """Gives the line its quantity for one drink, or a question. `plain` has the amount to read."""
    draft, units = line.draft, shelf.units_of(line.ingredient)
    # A remark does not decide whether a thing is countable: `2 cherries (in brandy)`.
    counted = (line.ingredient == draft.ingredient and draft.bare_name) or line.ingredient
    try:
        try:
            reading = read_amount(plain.amount, plain.unit, counted, shelf.sizes, units)
        except MeasureRefused:  # The recipe's name may be countable where the bottle's is not.
            if line.name == line.ingredient:
                raise
            reading = read_amount(plain.amount, plain.unit, line.name, shelf.sizes, units)
    except MeasureRefused as refused:
        line.question = Question(str(refused), refused.column, refused.unsized)
        return
    # A wedge comes from a `lemon`, also where the bar calls it `Lemon juice`.
    reading = (units and as_eggs_or_fruit(reading, line.name, units)) or reading
    reading = as_named_cut(reading, draft.words, line.ingredient, units, is_garnish=line.is_garnish)
    line.quantity, line.notes = reading.quantity, reading.notes
    line.is_optional |= reading.is_optional
    if "(optional)" in draft.ingredient.casefold() and not draft.is_exact:
        line.is_optional = True
        line.notes += ("optional, as its name says",)
    if draft.servings > 1:
        line.quantity = per_serving(line.quantity, draft.servings)
        line.notes += (f"divided by the recipe's {draft.servings} servings",)
    if stock := shelf.stock.get(fold(line.ingredient)):
        _convert(line, stock, shelf)
    elif draft.text and shelf.is_home and is_ice(line.ingredient):
        line.quantity = None
        line.question = Question("ice is assumed, and does not count towards the drink's volume")


def _convert(line: ResolvedLine, stock: Stock, shelf: Shelf) -> None:
    """Converts the line's quantity to the stock's dimension, or gives the line a question."""
    draft, name, quantity = line.draft, line.ingredient, line.quantity
    if quantity is None:
        return
    is_whole = counts_whole(quantity, draft.words, is_garnish=line.is_garnish)
    if stock.base_unit == "mg" and "fl" not in draft.typed.casefold():
        quantity = IngredientUnits("mg", ()).convert(quantity.amount, quantity.unit) or quantity
    is_mixed = {stock.base_unit, quantity.base_unit} == {"ul", "mpc"}
    fruit = FRUIT_OF_KIND.get(line.kind) if is_mixed else None
    if fruit and "piece" in (stock.unit, quantity.unit):
        with suppress(MeasureRefused, QuantityError):  # A table holds no conversions.
            quantity = as_fruit_or_juice(quantity, fruit.kind)
            line.notes += ("converted by the fruit's usual amount of juice",)
    if is_whole:
        reading = Reading(quantity, line.notes)
        cut = in_cuts(reading, stock.unit, shelf.units_of(name), shelf.cuts_of(name))
        quantity, line.notes = cut.quantity, cut.notes
    elif shelf.is_home and not draft.is_exact:
        part = as_part_of_fruit(quantity, stock.unit, shelf.cuts_of(name))
        if part is None and draft.text:
            line.question = Question(
                f"{name!r} is counted whole {stock.where}, and a {quantity.unit} of it has no known"
                " size. Write a part, such as 0.125",
                "unit",
            )
            return
        quantity = part or quantity
    line.quantity = quantity
    if quantity.base_unit == stock.base_unit:
        line.notes += whole_piece_notes(quantity, name, stock.unit, stock.where)
        return
    typed, kept = BASE_UNIT_NAMES[quantity.base_unit], BASE_UNIT_NAMES[stock.base_unit]
    line.question = Question(
        f"{name!r} is measured in {quantity.unit} ({typed}) here, but in {stock.unit} ({kept})"
        f" {stock.where}. Write a {kept}, or give this a name of its own",
        "unit",
        stock_unit=stock.unit,
    )
