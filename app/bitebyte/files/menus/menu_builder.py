"""Builds a `ParsedMenu` for all menu parsers, collecting every error instead of only the first."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Generator, Sequence
from contextlib import contextmanager
from typing import Final, get_args

import msgspec
from msgspec.structs import replace

from bitebyte.domain.inventory.ingredient_details import IngredientUnits, UnitConversion
from bitebyte.domain.kernel.limits import (
    DESCRIPTION_LENGTH_MAX,
    MENU_FILE_BYTES_MAX,
    MENU_FILE_ERRORS_MAX,
    NAME_LENGTH_MAX,
    RECIPE_LINES_MAX,
    SECTION_LENGTH_MAX,
)
from bitebyte.domain.kernel.names import TextError, clean_text, fold
from bitebyte.domain.kernel.units import (
    BASE_UNIT_NAMES,
    QuantityError,
)
from bitebyte.domain.menu.choices import Groups, NamedContents, with_ingredients
from bitebyte.domain.menu.menu_import import (
    UNPRICED,
    ClassicNote,
    ImportIngredient,
    ImportProduct,
    ImportRowError,
    KeptField,
    NamedChoices,
)
from bitebyte.domain.menu.product_details import LineStock
from bitebyte.files.entry_ledger import EntryLedger, EntryReport
from bitebyte.files.menus.choices_text import read_choices, read_contents
from bitebyte.files.menus.implied_ingredients import implied_by
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.files.menus.line_details import import_line, line_report, unfit_substitute
from bitebyte.files.menus.parsed_menu import Incomplete, ParsedMenu, names_note
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.recipe_yield import SERVINGS_MAX, read_servings
from bitebyte.files.menus.resolve import Question, ResolvedLine, resolve, settle_new
from bitebyte.files.menus.shelf import Stock
from bitebyte.files.menus.unfinished_lines import (
    as_written,
    is_lost,
    listed_names,
    no_longer_measured,
    unkeepable,
    with_names,
)
from bitebyte.files.money.prices import PriceError
from bitebyte.files.tables.column_mapping import TableMapping
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.printable import printable
from bitebyte.measures.draft_line import DraftLine

MIB: Final = 1024 * 1024
_FAULT_LENGTH_MAX: Final = 300
_OVERLOOKED_MAX: Final = 10
"""The most unknown fields to list in a note."""
_LINE_BREAKS: Final = re.compile(r"(?<!\s)\s*?[\t-\r\u2028\u2029]\s*")
"""Line breaks in a name only wrap it in its cell, so they are replaced with spaces."""


class _Drink(msgspec.Struct, eq=False):
    """The state of a product that was begun, whether or not it can be imported."""

    rows: Sequence[int] = ()
    """Its entries in the ledger."""
    written_title: str = ""
    naming: tuple[int, str, str] | None = None
    """The row, column and text of its name, if that is valid."""
    product: ImportProduct | None = None
    """Its lines are filled in by `finish`, from `recipe`."""
    recipe: list[ResolvedLine] = []
    lines: list[ResolvedLine] = []
    """All its lines, including those of its other sizes."""
    bottles: dict[str, str] = {}
    """The ingredient that each other folded name has been resolved to."""
    choices: Groups | None = None
    merged_into: str = ""
    """The digest of the saved option groups, if `choices` builds on them."""
    kept: set[KeptField] = set()
    stock: list[tuple[str, int]] = []
    losses: list[str] = []
    is_priced: bool = False
    has_faults: bool = False
    is_left_out: bool = False

    @property
    def title(self) -> str:
        return printable(self.written_title.strip()[:NAME_LENGTH_MAX])

    def bottle_of(self, name: str) -> str:
        """In a product's options and stock, `gin` means the same bottle as in its recipe."""
        return self.bottles.get(fold(name), name)


class MenuBuilder:
    """Collects products, ingredients and errors as a parser works through a file.

    `row` is the current 1-based position: a table row, or a JSON product or ingredient. `path`, the
    JSON pointer of the current object, is prefixed to each error's column. Methods that validate a
    value record an error and return None if it is invalid.
    """

    def __init__(self, options: ReadOptions) -> None:
        self.row = 1
        self.path = ""
        self.notes: list[str] = []
        self.header_row = 1
        self.mapping: TableMapping | None = None
        self.ledger = EntryLedger()
        self.classic_notes: dict[str, ClassicNote] = {}
        self.options = options
        self._file = self._drink = _Drink()
        """`_file` takes the errors of the file as a whole, and `_drink` is the current one."""
        self._drinks: list[_Drink] = []
        self._hidden: dict[str, tuple[ImportProduct, Sequence[int]]] = {}
        """The menu's drinks that the file takes off sale, with their entries in the ledger."""
        self._remarks = defaultdict[str, list[str]](list)
        self._ingredients: list[ImportIngredient] = []
        self._contents_rows: dict[int, str] = {}
        self._faults: list[tuple[ImportRowError, _Drink]] = []
        self._fault_count = 0
        self._sections: dict[str, str] = {}
        self._product_rows: dict[str, int] = {}
        self._overlooked: dict[str, None] = {}
        self._shelf = options.shelf.for_file()
        self._defined_rows: dict[str, int] = {}
        self._contents: list[NamedContents] = []
        self._spellings: dict[str, str] = {}
        """The bar's name for each name in the file that is an ingredient's own, an alias or new."""

    def begin_product(self, title: str = "", rows: Sequence[int] = ()) -> None:
        """Starts a new product. Its title is not validated yet. `rows` are its entries in the
        `ledger`, by default the current row. They are listed as left out unless it is imported."""
        self._drink = _Drink(rows or (self.row,), title)
        self._drinks.append(self._drink)

    def title(self, title: str) -> None:
        """Sets the current product's name as written in the file."""
        self._drink.written_title = title

    def end_products(self) -> None:
        """Attributes subsequent errors to the file as a whole."""
        self._drink = self._file

    def overlook(self, field: str) -> None:
        """Records an unknown field, to be listed in a note."""
        if len(self._overlooked) < _OVERLOOKED_MAX:
            self._overlooked[printable(field[:NAME_LENGTH_MAX])] = None

    def remark(self, note: str, name: str = "") -> None:
        """Adds `name`, or else the current product, to the list that follows this note."""
        self._remarks[note].append(name or self._drink.title)

    def fault(self, column: str, message: str, *, row: int | None = None) -> None:
        """Records an error in the current row, or in `row`."""
        self._fault_at(self.row if row is None else row, self.path + column, message, self._drink)

    @contextmanager
    def reporting(self, column: str = "") -> Generator[None]:
        """Ends the block at an invalid value, and records the error in `column` or its own."""
        try:
            yield
        except (DetailsError, QuantityError) as error:
            self.fault(column or error.field, str(error))
        except (PriceError, TextError) as error:
            self.fault(column, str(error))

    def loss(self, reason: str) -> None:
        """Marks the current recipe as incomplete, for a reason other than a rejected line."""
        self._drink.losses.append(printable(reason))

    def stock(self, ingredient: str, pieces: int) -> None:
        """Records the stock on hand of one of the current product's ingredients."""
        self._drink.stock.append((self._own_name(self._drink.bottle_of(ingredient)), pieces))

    def fault_of_file(self, message: str) -> None:
        """Records an error that prevents reading the rest of the file."""
        self._fault_at(self.row, "", message, self._file)

    def _fault_at(self, row: int, column: str, message: str, drink: _Drink) -> None:
        drink.has_faults = True
        if drink is not self._file and self.options.leaves_out_faulty:
            drink.is_left_out = True
        else:
            self._fault_count += 1
        if len(self._faults) < MENU_FILE_ERRORS_MAX:
            error = ImportRowError(
                row, printable(column[:_FAULT_LENGTH_MAX]), printable(message[:_FAULT_LENGTH_MAX])
            )
            self._faults.append((error, drink))

    def decode(self, data: bytes, *, declared: str = "") -> str | None:
        """Checks the file's size and decodes it. `declared` is the file's own charset label."""
        if len(data) > MENU_FILE_BYTES_MAX:
            self.fault("", f"the file is larger than {MENU_FILE_BYTES_MAX // MIB} MiB")
            return None
        try:
            reading = decode(
                data,
                encoding=self.options.encoding,
                usual=self.options.code_page,
                declared=declared,
            )
        except NotText as error:
            self.fault("", str(error), row=error.line)
            return None
        self.notes.extend(reading.notes)
        return reading.text

    def product_name(self, column: str, value: str) -> str | None:
        """Validates a product's name. Duplicates are reported by `finish`."""
        name = self.name(column, value)
        if name is not None:
            self._drink.naming = self.row, self.path + column, name
        return name

    def name(self, column: str, value: str) -> str | None:
        return self._text(column, value, length_max=NAME_LENGTH_MAX)

    def section(self, column: str, value: str) -> str | None:
        """Validates a section name and returns its first spelling in the file."""
        name = self._text(column, value, length_max=SECTION_LENGTH_MAX)
        return None if name is None else self._sections.setdefault(fold(name), name)

    def description(self, column: str, value: str) -> str | None:
        """Validates a description, which may be empty or have several lines."""
        return self._text(column, value, length_max=DESCRIPTION_LENGTH_MAX, is_empty_allowed=True)

    def _text(
        self, column: str, value: str, *, length_max: int, is_empty_allowed: bool = False
    ) -> str | None:
        if not is_empty_allowed:
            value = _LINE_BREAKS.sub(" ", value)
        with self.reporting(column):
            return clean_text(
                value,
                length_max=length_max,
                is_empty_allowed=is_empty_allowed,
                allows_newlines=is_empty_allowed,
            )
        return None

    def servings(self, column: str, value: str) -> int:
        """Returns the number of drinks that a recipe makes, or 1 if it is missing or invalid."""
        if (servings := read_servings(value)) is None:
            self.fault(column, f"must be one number of drinks, from 1 to {SERVINGS_MAX}")
        return servings or 1

    def recipe_line(self, draft: DraftLine) -> ResolvedLine:
        """Resolves a line of the current product. One that has a question is kept as unfinished.
        Errors are recorded at the line's own row and path, if it has them."""
        place = self.row, self.path
        self.row, self.path = draft.row or self.row, draft.path or self.path
        name, shelf = _LINE_BREAKS.sub(" ", draft.ingredient).strip(), self._shelf
        if draft.text and len(name) > NAME_LENGTH_MAX:
            name = f"{name[: NAME_LENGTH_MAX - 1]}…"
        substitutes = draft.substitutes and tuple(
            filter(None, (self.name("substitutes", other) for other in draft.substitutes))
        )
        draft = replace(
            draft,
            ingredient=name,
            substitutes=substitutes,
            kind=self._stated_kind(name, draft.kind),
            needs=draft.needs and self._needed(draft.needs),
            row=self.row,
            path=self.path,
        )
        today = self.today(self._drink.title)
        line = resolve(draft, shelf, today.lines if today else ())
        self._drink.lines.append(line)
        if valid := self.name("ingredient", line.ingredient):
            line.ingredient = valid
            self._remember(line)
        else:
            line.ingredient, line.quantity = printable(line.ingredient[:NAME_LENGTH_MAX]), None
            line.question = line.question or Question("the name of the ingredient cannot be used")
        self.row, self.path = place
        return line

    def _stated_kind(self, name: str, kind: str | None) -> str | None:
        """An empty kind ties a line to the bottle that it names, but `gin` and `gin or vodka` name
        none. A table's cell is often empty just because nobody filled it in."""
        if kind != "" or len(name) > NAME_LENGTH_MAX:
            return kind and self._spelled(kind)
        match, worded = self._shelf.match(name), self._shelf.worded(name)
        is_own = fold(self._shelf.own_name(name)) in self._shelf.stock
        is_open = (match.kind and match.bottles) or (worded and worded.wording.alternatives)
        return None if is_open and not is_own else ""

    def _remember(self, line: ResolvedLine) -> None:
        """Records what the line's names stand for, since options and the preview use them too."""
        ingredients = {fold(name) for name in (line.ingredient, *line.substitutes)}
        for name in (line.name, *(line.draft.substitutes or ())):
            if fold(self._shelf.own_name(name)) in ingredients:
                self._own_name(name)
        for name in {fold(line.name), fold(line.draft.ingredient)} - {fold(line.ingredient)}:
            self._drink.bottles[name] = line.ingredient
        label = NamedContents(line.ingredient, 0, line.allergens)
        if line.allergens and label not in self._contents:
            self._contents.append(label)

    def _own_name(self, name: str) -> str:
        return self._spellings.setdefault(name, self._shelf.own_name(name))

    def kind(self, column: str, value: str) -> str:
        """Validates a stated kind, which may be empty."""
        return value.strip() and (self.name(column, value) or "")

    def _spelled(self, kind: str) -> str:
        return kind and (self._shelf.kind_called(kind).kind or kind)

    def _needed(self, needs: LineStock) -> LineStock | None:
        """An ingredient that the file does not define is left for the bar to find by the line's
        words."""
        name, kinds = needs.ingredient_id, tuple(map(self._spelled, needs.kinds))
        if fold(name) in self._shelf.defined:
            return LineStock(name, self._shelf.stock[fold(name)].base_unit, kinds)
        return None if name else LineStock(kinds=kinds)

    def lines_of(self, today: ImportProduct) -> list[ResolvedLine]:
        """Copies the current recipe, so that importing a price list leaves it unchanged."""
        self._drink.kept.add("lines")
        copies = (
            DraftLine(x.ingredient, x.amount, x.unit, x.is_optional, None, None, is_exact=True)
            for x in today.lines
        )
        return list(map(self.recipe_line, copies))

    def conversions_of(self, ingredient: str) -> tuple[UnitConversion, ...]:
        stock = self._shelf.stock.get(fold(ingredient))
        return stock.conversions if stock else ()

    def today(self, name: str) -> ImportProduct | None:
        """Returns the product of that name on the current menu, if any."""
        return self.options.menu.products.get(fold(name))

    def product(
        self, product: ImportProduct, recipe: list[ResolvedLine], left_out: Collection[KeptField]
    ) -> None:
        """Completes the current product. The commit leaves a field that is `left_out` as it is by
        then, unless something was added to it, such as a size to the description."""
        drink, today = self._drink, self.today(product.name)
        if len(recipe) > RECIPE_LINES_MAX:
            self.fault("recipe", f"must have at most {RECIPE_LINES_MAX} lines")
        if names := listed_names(recipe):  # Guests do not see unfinished lines.
            product = replace(product, description=with_names(product.description, names))
            if today and today.lines and not any(line.draft.typed for line in recipe):
                drink.lines.clear()  # A list without any amount never replaces a recipe.
                recipe = self.lines_of(today)
        for field in left_out if today else ():
            if field != "lines" and getattr(product, field) == getattr(today, field):
                drink.kept.add(field)
        kept = tuple(field for field in get_args(KeptField) if field in drink.kept)
        if product.price_minor != UNPRICED:
            drink.is_priced = "price_minor" not in kept
        elif self.options.menu.is_party and (today or product).price_minor == UNPRICED:
            # As a kept field, it does not replace a price that is set before the commit.
            product, kept = replace(product, price_minor=0), (*kept, "price_minor")
        drink.product, drink.recipe = replace(product, kept=tuple(dict.fromkeys(kept))), recipe

    def off_sale(self, title: str, rows: Sequence[int] = ()) -> None:
        """Handles a drink that the file marks as not for sale: one that is on the menu is hidden,
        and any other is skipped. `rows` are as for `begin_product`."""
        today, rows = self.today(title), rows or (self.row,)
        if today is None or fold(title) in self._hidden:
            self.ledger.leave_out(rows, "off_sale", title)
        else:
            hidden = replace(today, lines=(), kept=get_args(KeptField), hides=True)
            self._hidden[fold(title)] = hidden, rows

    def ingredient(self, ingredient: ImportIngredient) -> None:
        """Adds an ingredient definition. One under an alias is ignored; the bar's settings stay."""
        name, folded = ingredient.name, fold(ingredient.name)
        if self._own_name(name) != name:
            return
        first_row = self._defined_rows.setdefault(folded, self.row)
        if first_row != self.row:
            self.fault("name", f"{name!r} is already ingredient {first_row}")
            return
        self._shelf.defined.add(folded)
        new = Stock(name, ingredient.unit, where="where the file describes it")
        stock = self._shelf.stock.setdefault(folded, new)
        if stock.base_unit != new.base_unit:
            unit = f"{stock.unit} ({BASE_UNIT_NAMES[stock.base_unit]})"
            self.fault("unit", f"must convert to {unit}, in which the bar keeps {name!r}")
            return
        if stock.pack is not None and ingredient.pack_unit is None:
            ingredient = replace(
                ingredient, pack_unit=stock.pack[0], pack_price_minor=stock.pack[1]
            )
        if kind := ingredient.kind:
            ingredient = replace(ingredient, kind=replace(kind, name=self._spelled(kind.name)))
        if shelf := ingredient.shelf:
            links = tuple(replace(link, asked=self._spelled(link.asked)) for link in shelf.links)
            reading = shelf.reading and self._spelled(shelf.reading)
            ingredient = replace(ingredient, shelf=replace(shelf, reading=reading, links=links))
        self._ingredients.append(ingredient)
        if (conversions := ingredient.conversions) is not None:
            self._shelf.stock[folded] = replace(stock, conversions=conversions)

    def choices(self, written: object, currency: str) -> None:
        """Parses the current product's option groups, and records any error."""

        def units_of(name: str) -> IngredientUnits | None:
            return self._shelf.units_of(self._drink.bottle_of(name))

        with self.reporting():
            groups = read_choices(written, currency, units_of, sizes=self._shelf.sizes)
            self.put_choices(with_ingredients(groups, self._own_name))

    def choices_read(self) -> Groups:
        """Returns the option groups parsed so far for the current product."""
        return self._drink.choices or ()

    def choices_today(self, name: str) -> Groups:
        """Returns the option groups that the product has now, and notes that the file builds on
        them."""
        self._drink.merged_into = self.options.menu.choice_digests.get(fold(name), "")
        return self.options.menu.choices.get(fold(name), ())

    def put_choices(self, groups: Groups) -> None:
        self._drink.choices = groups

    def contents(self, ingredient: str, written: object) -> None:
        """Parses an ingredient's ABV and allergens, and records any error."""
        with self.reporting():
            if self._own_name(ingredient) == ingredient:
                self._contents.append(read_contents(ingredient, written))
                if self.mapping is not None:
                    self._contents_rows[self.row] = fold(ingredient)

    def finish(self) -> ParsedMenu:
        """Runs the checks that need the whole file, and returns the result."""
        self._settle_namesakes()
        self._settle_units()
        self._keep_unfinished()
        incomplete = self._hold_back_incomplete()
        taken = [(drink, product) for drink, product in self._parsed() if not drink.is_left_out]
        left_out = [drink for drink in self._drinks if drink.is_left_out]
        products = [
            replace(product, lines=tuple(import_line(x) for x in drink.recipe if not x.question))
            for drink, product in taken
        ]
        # An old item that is archived may share its name with one that is on sale.
        products += (x for name, (x, _) in self._hidden.items() if name not in self._product_rows)
        self.end_products()
        self.path = ""
        for note, titles in self._remarks.items():
            self.notes += names_note(note, titles)
        if self._overlooked:
            names = ", ".join(f"`{name}`" for name in self._overlooked)
            self.notes.append(f"unknown fields were ignored: {names}")
        if not products and not self._fault_count:
            self.fault(
                "",
                "every recipe is incomplete: correct the file, or confirm the drinks"
                if incomplete
                else "no product of the file can be read"
                if left_out
                else "the file has no products",
                row=1 if left_out else None,
            )
        ordered = sorted(self._faults, key=lambda fault: fault[0].row)
        choices = tuple(
            NamedChoices(x.name, with_ingredients(own.choices, own.bottle_of), own.merged_into)
            for own, x in taken
            if own.choices is not None
        )
        base_units = {one.ingredient: one.base_unit for drink in products for one in drink.lines}
        implied, known = implied_by(products, choices, self._shelf)
        entries = self._close_ledger(known)
        lines = [(line, drink.title) for drink in self._drinks for line in drink.lines]
        unsized = Counter(line.question.unsized for line, _ in lines if line.question)
        del unsized[""]
        return ParsedMenu(
            tuple(products),
            (*self._ingredients, *implied),
            tuple(error for error, drink in ordered if not drink.is_left_out),
            self._fault_count,
            tuple(line_report(line, title) for line, title in lines),
            tuple(unsized.most_common()),
            tuple(error for error, drink in ordered if drink.is_left_out),
            tuple(x.product.name if x.product else x.title if x.lines else "" for x in left_out),
            (*self.notes, *entries.notes()),
            self.header_row,
            choices,
            tuple(one for one in self._contents if fold(one.ingredient) in known),
            self.mapping,
            incomplete,
            tuple(
                count for drink in self._drinks if not drink.is_left_out for count in drink.stock
            ),
            tuple((name, base_units.get(own, "")) for name, own in self._spellings.items()),
            entries=entries,
            classic_notes=tuple(self.classic_notes.values()),
        )

    def _parsed(self) -> list[tuple[_Drink, ImportProduct]]:
        return [(drink, drink.product) for drink in self._drinks if drink.product]

    def _close_ledger(self, ingredients: set[str]) -> EntryReport:
        imported: list[Sequence[int]] = []
        for drink in self._drinks:
            if drink.has_faults or drink.is_left_out:
                reason = "error" if drink.has_faults else "incomplete"
                self.ledger.leave_out(drink.rows, reason, drink.written_title)
            elif drink.product:
                imported.append(drink.rows)
        for name, (product, rows) in self._hidden.items():
            if name in self._product_rows:
                self.ledger.leave_out(rows, "off_sale", product.name)
            else:
                imported.append(rows)
        declared = (row for row, name in self._contents_rows.items() if name in ingredients)
        return self.ledger.close(imported, declared)

    def _hold_back_incomplete(self) -> tuple[Incomplete, ...]:
        """Skips drinks that would be sold with an ingredient missing, unless they are confirmed."""
        found: list[Incomplete] = []
        for drink, product in self._parsed():
            name, reasons = product.name, tuple(drink.losses)
            if not reasons or drink.is_left_out:
                continue
            is_confirmed = not self.options.confirmed.isdisjoint(("*", fold(name)))
            found.append(Incomplete(name, reasons, is_confirmed))
            if not is_confirmed:
                drink.is_left_out = True
                message = f"the recipe of {name} is incomplete until confirmed. {reasons[0]}"
                row = self._product_rows[fold(name)]
                error = ImportRowError(row, "recipe", message[:_FAULT_LENGTH_MAX])
                self._faults.append((error, drink))
        return tuple(found)

    def _settle_units(self) -> None:
        """Chooses the units of new ingredients, and checks that each substitute's fits its line."""
        lines = [(drink, line) for drink in self._drinks for line in drink.lines]
        stock = settle_new((line for _, line in lines), self._shelf) | self._shelf.stock
        for drink, line in lines:
            if not (unfit := unfit_substitute(line, stock)):
                continue
            if line.draft.is_spare:
                line.substitutes, line.notes = (), (*line.notes, unfit)
            else:
                line.question = Question(unfit)
                self._fault_at(line.draft.row, f"{line.draft.path}unit", unfit, drink)

    def _keep_unfinished(self) -> None:
        """Gives each product its unfinished lines, and reports those that cannot be kept."""
        for drink, product in self._parsed():
            lost = [line for line in drink.lines if is_lost(line)]
            if lost and "lines" not in product.kept:
                kept = filter(None, (as_written(line) for line in drink.recipe if is_lost(line)))
                drink.product = replace(product, unfinished_lines=tuple(kept))
                lost = unkeepable(drink.recipe, drink.lines)
                if names := no_longer_measured(self.today(product.name), drink.recipe):
                    reason = f"it has lines to finish, and would stop using {', '.join(names)}"
                    drink.losses.append(reason)
            for line in lost:
                draft, question = line.draft, line.question
                assert question is not None, "only a line with a question is lost"
                if draft.is_spare:
                    drink.losses.append(f"{line.ingredient}: {question.reason}")
                elif question.field:  # Any other error has been recorded already.
                    self._fault_at(draft.row, draft.path + question.field, question.reason, drink)

    def _settle_namesakes(self) -> None:
        """Skips an entry without a price or amounts, such as a promotion, that repeats the name of
        a priced drink. Any other repeated name is an error."""
        priced = {fold(product.name) for drink, product in self._parsed() if drink.is_priced}
        for drink, product in self._parsed():
            has_amounts = "lines" not in product.kept and any(x.draft.typed for x in drink.recipe)
            if fold(product.name) in priced and not (drink.is_priced or has_amounts):
                self.ledger.leave_out(drink.rows, "duplicate", product.name)
                drink.product, drink.naming, drink.lines = None, None, []
        for drink in self._drinks:
            if drink.naming:
                row, column, name = drink.naming
                if (first_row := self._product_rows.setdefault(fold(name), row)) != row:
                    self._fault_at(row, column, f"{name!r} is already in row {first_row}", drink)
