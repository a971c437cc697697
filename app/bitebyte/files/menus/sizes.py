"""Converts a drink's sizes or variations in a table into an option group.

The default size sets the drink's price and recipe. The others become options with a surcharge, and
an amount or recipe changes.
"""

from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

import msgspec
from msgspec.structs import replace

from bitebyte.classics.spirit_line import spirit_line
from bitebyte.domain.kernel.names import TextError, clean_text, fold
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.choices import (
    CHANGES_MAX,
    CHOICE_NAME_LENGTH_MAX,
    OPTIONS_MAX,
    ChoiceGroup,
    Groups,
    Measured,
    Option,
    RecipeChange,
    with_ingredients,
)
from bitebyte.domain.menu.menu_import import UNPRICED, ImportProduct
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.domain.menu.size_measures import complete_sizes, with_completed_sizes
from bitebyte.domain.menu.sizes import amount_fault, as_sizes, size_group
from bitebyte.domain.menu.variants import Recipe, serving_base
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.resolve import ResolvedLine
from bitebyte.files.tables.headers import UNIT_WORDS, phrases, words_of
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.parser import read_measure
from bitebyte.measures.term import MeasureRefused
from bitebyte.vocabulary import word_list

GROUP: Final = "Size"
"""The default name of the option group."""
_PLAIN_SIZES: Final = phrases(word_list("cells", "plain_sizes"))
_NEW: Final = Option("")


class Size(msgspec.Struct):
    """One size of a drink. A drink without sizes has a single, unnamed one."""

    name: str
    row: int
    """0 for an existing size that the file does not list."""
    price_minor: int | None = None
    price: str = ""
    """The price as written in the file."""
    has_stock: bool = False
    pieces: int | None = None
    """The stock on hand, if the file has a valid one."""
    line_rows: list[int] = []
    """The rows whose recipe lines belong to this size."""
    lines: list[ResolvedLine] = []


class DraftSizes(NamedTuple):
    group: str
    on_sale: list[Size]
    named: list[str]
    """The names of all the sizes in the file, including those that are off sale."""


def _key(size: str) -> tuple[str, ...]:
    """Normalises a size name, so that `0,5l` and `0.5 l` are equal."""
    return words_of(size.replace(",", ".")) or (size,)


def _tells_amount(size: str) -> bool:
    return size[:1].isdecimal() or words_of(size) in UNIT_WORDS


def scales_recipe(size: str) -> bool:
    """Detects a Half or a Double. It stays a size even if it is the drink's only one."""
    return words_of(size)[:1] in {("half",), ("double",)} or size.startswith(("1/2", "½"))


class SizedDrink:
    """The current product's sizes: those in its draft, and the saved ones that it leaves out."""

    def __init__(
        self, reader: MenuBuilder, title: str, draft: DraftSizes, lines: list[ResolvedLine]
    ) -> None:
        self._reader, self._title, self._group = reader, title, draft.group
        self._today, self._sizes = reader.today(title), draft.on_sale
        size_of = {row: size for size in self._sizes for row in size.line_rows}
        for line in lines:
            size_of[line.draft.row].lines.append(line)
        self._before = before = reader.choices_read() or reader.choices_today(title)
        first, *others = (size.name for size in self._sizes)
        is_sized = bool(others) or words_of(first) not in {(), *_PLAIN_SIZES}
        is_sized |= any(option.name == first for group in before for option in group.options)
        if self._today and is_sized and not reader.choices_read():
            self._add_unlisted(self._today.price_minor, draft.named)
        saved = size_group(before)
        chosen = {_key(x.name) for x in (saved.options if saved else ()) if x.is_default}
        self.default = min(
            self._sizes, key=lambda x: (_key(x.name) not in chosen, x.price_minor or 0)
        )
        """The size that is the drink's default today, or else the cheapest."""

    def _saved_group(self) -> ChoiceGroup | None:
        """Finds the drink's group with the draft's name, or else one that has any of its sizes."""
        keys, groups = {_key(size.name) for size in self._sizes}, self._before
        named = (group for group in groups if fold(group.name) == fold(self._group))
        alike = (
            g for g in groups if g.chosen_max == 1 and keys & {_key(o.name) for o in g.options}
        )
        return next(named, None) or next(alike, None)

    def _add_unlisted(self, price_minor: int, withdrawn: list[str]) -> None:
        """Adds the existing sizes that the file neither lists nor withdraws, keeping their order.
        `price_minor` is the drink's current price."""
        group, sizes = self._saved_group(), self._sizes
        if group is None or (group.chosen_min, group.chosen_max) != (1, 1):
            return
        listed, gone = {_key(size.name): size for size in sizes}, set(map(_key, withdrawn))
        is_unpriced = UNPRICED in {price_minor, sizes[0].price_minor}
        saved = {
            _key(x.name): Size(x.name, 0, UNPRICED if is_unpriced else price_minor + x.price_minor)
            for x in group.options
            if _key(x.name) in listed or _key(x.name) not in gone
        }
        if not (saved.keys() <= listed.keys() or price_minor == UNPRICED != sizes[0].price_minor):
            self._sizes = list((saved | listed).values())

    def description(self, text: str, *, is_saved: bool) -> str:
        """A drink's only size is not an option, so it is appended if it tells guests how much they
        get, as `0.5 l` and `bottle` do and `small` does not."""
        text = self._without_described_size(text) if is_saved else text
        size = self._sizes[0].name if len(self._sizes) == 1 else ""
        is_news = _tells_amount(size) and size not in text and size not in self._title
        return f"{text}\n{size}".strip() if is_news else text

    def _without_described_size(self, description: str) -> str:
        """Removes the last line if it is only a size, as the import of a single size leaves it, and
        these sizes replace it. It would otherwise stand beside another size's price."""
        sizes, (text, _, last) = self._sizes, description.rpartition("\n")
        unit = tuple(word for word in words_of(last) if not word[0].isdecimal())
        is_listed = _tells_amount(last) and any(_key(size.name) == _key(last) for size in sizes)
        has_prices = len({size.price_minor for size in sizes}) > 1
        is_replaced = has_prices or any(_tells_amount(size.name) for size in sizes)
        return text if is_replaced and (is_listed or unit in UNIT_WORDS) else description

    def recipe(self, *, is_left_out: bool) -> list[ResolvedLine]:
        """Returns the recipe, and stores the sizes as options that differ from it. The saved one
        applies if no size has lines and they may be `is_left_out`."""
        reader, today, sizes, default = self._reader, self._today, self._sizes, self.default
        if any(size.has_stock for size in sizes):
            self._track_stock()
        # Sizes missing from the file are defined relative to the current recipe, so keep it.
        base = reader.lines_of(today) if today and not all(size.row for size in sizes) else []
        lines = base or default.lines or next((size.lines for size in sizes if size.lines), [])
        if today and is_left_out and not lines:
            lines = reader.lines_of(today)
        if len(sizes) > 1 or scales_recipe(default.name):
            self._offer(base, lines)
        elif default.name and not reader.choices_read():
            after = _without_sizes(self._before, default)
            if after != self._before:
                reader.put_choices(after)
        return lines

    def _track_stock(self) -> None:
        """Tracks a drink that is sold as bought, as one piece of an ingredient of the same name."""
        reader, title, sizes = self._reader, self._title, self._sizes
        own = {fold(title), *(fold(f"{title} {size.name}") for size in sizes)}
        saved = self._today.lines if self._today else ()
        is_as_bought = all(fold(x.ingredient) in own and x.base_unit == "mpc" for x in saved)
        if any(size.lines for size in sizes) or not is_as_bought:
            reader.remark("stock levels were ignored for drinks with a recipe")
            return
        for size in (one for one in sizes if one.row):
            if size.pieces is None:
                wanted = "must be a whole number of bottles, cans or pieces"
                reader.fault("stock", wanted, row=size.row)
                continue
            name = title if len(sizes) == 1 else f"{title} {size.name}"
            size.lines = [reader.recipe_line(DraftLine(name, "1", "piece", row=size.row))]
            reader.stock(name, size.pieces)

    def _offer(self, base: list[ResolvedLine], recipe: list[ResolvedLine]) -> None:
        reader, sizes, row = self._reader, self._sizes, None
        if len(sizes) > OPTIONS_MAX:
            reader.fault("size", f"must be at most {OPTIONS_MAX} for one drink")
            return
        try:
            for size in sizes:
                row = size.row or None
                size.name = clean_text(size.name, length_max=CHOICE_NAME_LENGTH_MAX)
            self._group = clean_text(self._group or GROUP, length_max=CHOICE_NAME_LENGTH_MAX)
        except TextError as error:
            reader.fault("size", str(error), row=row)
            return
        if not base and sum(bool(size.lines) for size in sizes) not in {0, 1, len(sizes)}:
            reader.fault(
                "ingredient", "must be given for every size of the drink, or for one", row=row
            )
            return
        groups = self._groups(base, _recipe_of(recipe))
        options = [option for one in groups for option in one.options]
        names = {size.name for size in sizes}
        stored = size_group(groups)
        offered = stored.options if stored else [one for one in options if one.name in names]
        if any(len(option.changes) > CHANGES_MAX for option in options):
            reader.fault("size", f"can differ in at most {CHANGES_MAX} recipe lines", row=row)
            return
        if recipe and not any(one.changes or one.amount for one in offered):
            reader.remark("all sizes use the same amounts until you edit the choices of")
        elif len({one.amount is None for one in offered if not one.changes}) > 1:
            reader.remark("some sizes pour the recipe until you enter their amounts in")
        reader.put_choices(groups)

    def _groups(self, base: list[ResolvedLine], recipe: Recipe) -> Groups:
        """Returns the drink's groups with the size group replaced. An existing option keeps its
        amount and recipe changes unless the file has a recipe for it. `base` is the drink's recipe,
        if that differs from the default size's. The group is marked as the drink's sizes, unless
        another is. New sizes that share the recipe take their amounts from their names."""
        sizes, default, before = self._sizes, self.default, self._saved_group()
        kept = {} if before is None else {_key(one.name): one for one in before.options}
        has_recipes = sum(bool(size.lines) for size in sizes) > 1

        def option_of(size: Size) -> Option:
            old = kept.get(_key(size.name), _NEW)
            # Price rules and carts refer to a size by name, so another spelling must not rename it.
            known_as = old.name if before and before.is_size and old.name else size.name
            extra_minor = (size.price_minor or 0) - (default.price_minor or 0)
            if default.price_minor == UNPRICED:
                extra_minor = old.price_minor
            if size.lines if base else has_recipes:
                changes = _changes(base or default.lines, size.lines)
                return Option(known_as, extra_minor, size is default, changes)
            return Option(known_as, extra_minor, size is default, old.changes, old.amount)

        name = self._group if before is None else before.name
        group = ChoiceGroup(name, 1, 1, tuple(map(option_of, sizes)))
        others = tuple(one for one in self._before if one is not before)
        if size_group(others) is None:
            group = _as_sizes(recipe, others, group)
            if not has_recipes:
                group = _with_new_amounts(recipe, group, kept, self._reader.options.shelf.sizes)
        at = 0 if before is None else self._before.index(before)
        return (*others[:at], group, *others[at:])


def _with_new_amounts(
    recipe: Recipe,
    group: ChoiceGroup,
    known: Collection[tuple[str, ...]],
    measures: Mapping[str, Quantity],
) -> ChoiceGroup:
    """Gives each size that is not `known` the amount in its name, provided that the recipe or one
    of its lines has one of those amounts, and fills in a Half or Double."""
    pint = (Option("Pint"),) if len(group.options) == 1 else ()  # A lone Half is half of that.
    options = (*group.options, *pint)
    has_pint = any(fold(option.name) == "pint" for option in options)

    def with_amount(option: Option) -> Option:
        sized = replace(option, amount=_amount_in(option.name, measures, has_pint=has_pint))
        return option if amount_fault(recipe, sized) else sized

    named = tuple(map(with_amount, options))
    amounts = (option.amount for option in named if option.amount)
    parts = (recipe, *((line,) for line in recipe))
    fits = any(x.base == serving_base(part, x.base_unit) for x in amounts for part in parts)
    group_to_complete = replace(group, options=named if fits else options)
    completed = complete_sizes(recipe, group_to_complete, spirit=_spirit_in(recipe))
    merged = (
        old if _key(old.name) in known or old.changes or not new.amount else new
        for old, new in zip(group.options, completed.options, strict=False)
    )
    return replace(group, options=tuple(merged))


def _spirit_in(recipe: Recipe) -> Measured | None:
    """In a file's recipe, each line's `ingredient_id` is still a name."""
    return spirit_line(recipe, [line.ingredient_id for line in recipe])


def with_measured_line(groups: Groups, saved: Groups, lines: list[ResolvedLine]) -> Groups:
    """Completes the sizes of a file that has them as choices, while the lines' names are known."""
    recipe = _recipe_of(lines)
    return with_completed_sizes(recipe, groups, saved, _spirit_in(recipe))


def misplaced_price(price_minor: int, today: ImportProduct, groups: Groups) -> str:
    """Returns an error if a drink's only price is nearer to another size's than to the default's,
    which it would replace: a list of pints must not set the price of a Half."""
    if (group := size_group(groups)) is None or UNPRICED in {price_minor, today.price_minor}:
        return ""
    change = price_minor - today.price_minor
    nearest = min(group.options, key=lambda x: (abs(change - x.price_minor), not x.is_default))
    default = next((option for option in group.options if option.is_default), nearest)
    if not change or nearest.price_minor == default.price_minor:
        return ""
    return f"may be for the size {nearest.name} or {default.name}: name the size that it is for"


def _amount_in(name: str, measures: Mapping[str, Quantity], *, has_pint: bool) -> Quantity | None:
    """Returns the volume or weight that the name states. Beside a pint, `Half` is half a pint."""
    quantity = _read("1 pint" if fold(name) == "pint" else name, measures)
    if quantity is None:
        return None
    if quantity.base_unit == "mpc":
        # A decimal such as `0.33` usually means litres.
        is_fraction = float(quantity.amount) < 1 and not name.startswith(("0", ".", ","))
        return _read(f"{name} pint", measures) if has_pint and is_fraction else None
    # In a recipe `top` is 100 ml, but a lager top is not.
    is_stated = "pint" in fold(name) or any(character.isdigit() for character in name)
    return quantity if is_stated else None


def _read(text: str, measures: Mapping[str, Quantity]) -> Quantity | None:
    try:
        return read_measure(text, sizes=measures).quantity
    except MeasureRefused:
        return None


def _as_sizes(recipe: Recipe, others: Groups, group: ChoiceGroup) -> ChoiceGroup:
    """Converts a group whose ingredients are still names, which may differ in case."""
    folded = with_ingredients((group, *others), fold)
    converted = as_sizes(recipe, folded, folded[0])
    has_changes = any(option.changes for option in converted.options)
    return replace(group, is_size=True) if has_changes else converted


def _without_sizes(today: Groups, only: Size) -> Groups:
    """Returns the groups for a drink that has only one size left. The size group is removed unless
    that size has an amount or changes to keep; its price becomes the drink's."""
    groups: list[ChoiceGroup] = []
    for group in today:
        left = [one for one in group.options if _key(one.name) == _key(only.name)]
        if not left or (group.chosen_min, group.chosen_max) != (1, 1):
            groups.append(group)
        elif (left[0].changes or left[0].amount) and not only.lines:
            name = left[0].name if group.is_size else only.name
            option = Option(name, 0, True, left[0].changes, left[0].amount)
            groups.append(replace(group, options=(option,)))
    return tuple(groups)


def _recipe_of(lines: list[ResolvedLine]) -> Recipe:
    return tuple(
        RecipeLine(
            fold(line.ingredient),
            quantity.amount,
            quantity.unit,
            quantity.base,
            base_unit=quantity.base_unit,
            is_garnish=line.is_garnish,
        )
        for line in lines
        if (quantity := line.quantity) is not None
    )


def _changes(base: list[ResolvedLine], lines: list[ResolvedLine]) -> tuple[RecipeChange, ...]:
    if not lines:
        return ()
    before, after = _amounts(base), _amounts(lines)
    percents = {
        divmod(100 * after[name][1].base, before[name][1].base) for name in before if name in after
    }
    if before.keys() == after.keys() and len(percents) == 1:
        percent, rest = percents.pop()
        if not rest:
            return () if percent == 100 else (RecipeChange("scale", "", percent=percent),)
    changes = [RecipeChange("remove", before[name][0]) for name in before if name not in after]
    for folded, (name, quantity) in after.items():
        amount = (0, quantity.amount, quantity.unit, quantity.base_unit, quantity.base)
        if folded not in before:
            changes.append(RecipeChange("add", name, "", *amount))
        elif before[folded][1].base != quantity.base:
            changes.append(RecipeChange("replace", name, name, *amount))
    return tuple(changes)


def _amounts(lines: list[ResolvedLine]) -> dict[str, tuple[str, Quantity]]:
    return {
        fold(line.ingredient): (line.ingredient, line.quantity)
        for line in lines
        if line.quantity is not None
    }
