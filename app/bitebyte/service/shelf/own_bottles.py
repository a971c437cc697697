"""Bottles that the host names: each keeps its name, and counts as the kind that it is."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.classics.brands import (
    abv_by_name,
    ends_in_plural_flavour,
    identify,
    is_plain_name,
    is_usual_abv,
    recognise,
    suggests_another_strength,
)
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.listed_names import kind_despite_remarks, split_bottles
from bitebyte.classics.packs import BOTTLE, usual_pack
from bitebyte.classics.product_names import counts_fruit, default_abv, is_bare_brand, is_called_soft
from bitebyte.classics.shelf import is_counted
from bitebyte.classics.typed_name import typed_name
from bitebyte.classics.vocabulary import vocabulary
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.menu_import import ImportRowError
from bitebyte.files.entry_ledger import EntryReport
from bitebyte.files.stock.bottle_list import (
    BottleList,
    ListedBottle,
    awaits_number,
    read_bottle_list,
    split_number_word,
)
from bitebyte.files.stock.plausibility import Doubt
from bitebyte.files.stock.stock_table import StockLine
from bitebyte.files.tables.column_mapping import MappingOverrides, TableMapping
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.text.code_pages import usual_code_page
from bitebyte.files.text.printable import printable
from bitebyte.measures.regional_sizes import uses_imperial
from bitebyte.service.bars.bars import Bars
from bitebyte.service.file_io.file_thread import FileThread
from bitebyte.service.file_io.unmapped_table import Unmapped, file_refusal
from bitebyte.service.file_io.workbooks import WorkbookRefused, plain_cells
from bitebyte.service.inventory.resolver import (
    Purchase,
    Resolver,
    read_purchase,
    read_resolver,
)
from bitebyte.service.inventory.suggested_packs import is_beer, is_produce
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import invalid_field
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.shelf.bottle_totals import BottleTotals
from bitebyte.service.shelf.purchased_products import resolve_purchase

_SIZES_BASE: Final = range(1_000, 100_000_001)
"""From a millilitre to a large keg."""
_AGE_MIN: Final = 5
"""From this number on, a spirit is likelier to be that old than a host to have that many."""
_TRAILING_COUNT: Final = re.compile(r"(.+) ([1-9][0-9]?)")
_PLURAL: Final = re.compile(r"(?<!bitter)(?<!pp)(?<![iosu])s$", re.IGNORECASE)
"""Matches the ending of `Syrups`, but not of `Bitters`, `Schnapps` or `Calvados`."""
_TRAILING_NUMBER: Final = re.compile(r".+ [0-9]{1,3}(?:[.,][1-9][0-9]?)?")


class Settled(msgspec.Struct, frozen=True):
    """A bottle's kind and strength. An unknown bottle is a kind of its own."""

    kind: Kind
    abv_permille: int | None
    is_kind_open: bool = False
    """Whether `kind` only gives the unit and the usual size, until the host confirms a kind."""

    @property
    def kind_name(self) -> str:
        return "" if self.is_kind_open else self.kind.name


class Listed(msgspec.Struct, frozen=True):
    """A bottle in a list, and what its name says about it."""

    bottle: ListedBottle
    kind: Kind | None
    abv_permille: int | None
    """This and `kind` are None if the host has to be asked."""
    is_tracked: bool
    """Whether the bar tracks an ingredient of this name or alias."""
    adds_to: Ingredient | None = None
    """The ingredient that an addition to the shelf would add to."""
    is_produce: bool = False
    candidates: tuple[Ingredient, ...] = ()
    """The ingredients that a new one may duplicate."""
    abv_is_estimate: bool = False
    heading_kind: Kind | None = None
    """The kind that its heading suggests, if it has none. Only the host can confirm that."""

    @property
    def usual_abv_permille(self) -> int | None:
        """The estimate for an unknown brand of a certain kind. 0 is never guessed."""
        if self.abv_permille is not None or suggests_another_strength(self.bottle.name):
            return None
        kind = recognise(self.bottle.name).kind or self.kind
        return (kind.abv_permille or None) if kind else None


class ListPreview(msgspec.Struct, frozen=True):
    bottles: tuple[Listed, ...]
    errors: tuple[ImportRowError, ...]
    notes: tuple[str, ...]
    mapping: TableMapping | None = None
    doubts: tuple[tuple[StockLine, Doubt], ...] = ()
    entries: EntryReport = EntryReport()


@dataclass(frozen=True)
class OwnBottles:
    _backend: Backend
    _bars: Bars
    _thread: FileThread

    async def read_list(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        content: bytes,
        stated: MappingOverrides | None = None,
        confirmed_rows: Collection[int] = (),
    ) -> At[ListPreview]:
        """Parses a list and changes nothing. Raises Denied `bar_not_found`, `owner_required` or
        `validation_failed`, or Busy."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        index = await self._backend.settle_flushed(intent)
        resolver = await read_resolver(self._backend, bar)

        def read() -> ListPreview:
            try:
                usual = usual_code_page(bar.currency, bar.timezone)
                listed = read_bottle_list(
                    plain_cells(content),
                    usual=usual,
                    stated=stated,
                    is_imperial=uses_imperial(bar.timezone),
                )
                return _preview(listed, resolver, bar, confirmed_rows)
            except (SheetError, WorkbookRefused) as error:
                detail = f"This is not a list of bottles: {error}."
                raise file_refusal(error, detail, str(error)) from None

        return At(await self._thread.run(caller, bar.id, read), index)


def kind_of_own_name(text: str) -> Kind | None:
    """Returns the kind of a search text that is worth keeping as a bottle's name: `Tanqueray`, but
    not `tonic` or `lemons`, which only say what the kind is. A maker gets its first kind."""
    found = identify(text)
    if found is None and is_bare_brand(text):
        return next(iter(recognise(text).candidates), None)
    pack = None if found is None else usual_pack(found.kind, "")
    if found is None or pack is None or pack.unit != BOTTLE:
        return None
    is_plain = any(fold(text.strip()) in fold(one) for one in library().spellings(found.kind.name))
    return None if is_plain or is_plain_name(text, found.kind) else found.kind


def settle_bottle(
    name: str, kind_id: str | None, group: Group | None, abv: int | None, pointer: str
) -> Settled:
    """Without `kind_id` and `group`, the name decides. `group` is for a bottle of no kind in the
    library, and only gives the usual size. Raises Denied."""
    if abv is None and is_called_soft(name, kind_id, group):
        abv = 0
    if group is not None:
        if kind_id is not None:
            raise invalid_field(f"{pointer}/group", "must be left out if there is a `kind`")
        return Settled(Kind("", group, "ml", abv or 0), abv)
    named = _named_kind(name, abv)
    if kind_id is None and named is None:
        return Settled(Kind("", "spirits", "ml", abv or 0), abv, is_kind_open=True)
    kind = named if kind_id is None else library().kinds.get(kind_id)
    if kind is None:
        raise invalid_field(
            f"{pointer}/kind", "must be the `id` of a kind on the shelf page, such as Gin"
        )
    if abv is None and kind is named:
        abv = abv_by_name(name)
    return _settle_with_kind(kind, abv, pointer)


def _settle_with_kind(kind: Kind, abv: int | None, pointer: str) -> Settled:
    """Checks that the ABV suits the kind, or may stay unknown. Raises Denied."""
    if abv is None:
        if kind.abv_permille:
            return Settled(kind, None)
        # It may be a hard lemonade, which an alcohol-free classic must not use.
        return Settled(msgspec.structs.replace(kind, gives=()), None, is_kind_open=True)
    if identify(kind.name, abv) is None:
        typical = f"{kind.abv_permille / 10:g}%"
        raise invalid_field(
            f"{pointer}/abv_permille", f"does not suit {kind.name}, which usually has {typical}"
        )
    return Settled(kind, abv)


def _named_kind(name: str, abv_permille: int | None) -> Kind | None:
    """Returns the kind if at most the strength is in doubt. An ABV settles no doubt about the
    product: `Disaronno Velvet` is a cream liqueur, whatever its strength."""
    found = identify(name, abv_permille)
    if found is None:
        return None
    is_named = recognise(name).named_kind is found.kind
    return found.kind if is_named or recognise(name, found.abv_permille).is_exact else None


def _listed_kind(name: str, abv_permille: int | None) -> Kind | None:
    kind = _named_kind(name, abv_permille) or kind_despite_remarks(name)
    return kind if kind and identify(kind.name, abv_permille) else None


def _preview(
    listed: BottleList, resolver: Resolver, bar: Bar, confirmed_rows: Collection[int]
) -> ListPreview:
    mapping = listed.mapping
    if mapping and (asked := [one.message for one in mapping.questions if one.blocks]):
        detail = f"The list cannot be read as it is: {asked[0]}"
        raise Unmapped(detail, tuple(FieldError("", message) for message in asked), mapping)
    totals, errors = BottleTotals(bar.timezone, confirmed_rows), list(listed.errors)
    notes, rows = list(listed.notes), defaultdict[str, list[int]](list)
    for row in listed.bottles if mapping else _without_pairs(listed.bottles, resolver):
        bottle = _without_number_word(row)
        bottle = (_without_count if mapping is None else _with_whole_name)(bottle, resolver)
        bottle = _without_doubtful_abv(_without_trailing_count(bottle))
        bottle = _with_category(bottle, resolver, is_heading=mapping is None)
        found = identify(bottle.name, bottle.abv_permille)
        kind = None if found is None else found.kind
        bottle = _without_unknown_amount(bottle, kind, bar)
        if _counts_unknown_pieces(bottle, resolver):
            bottle = msgspec.structs.replace(bottle, count=None, amount_unknown=True)
        if fault := _fault_of(bottle):
            reason = f"{bottle.name}: {fault}"
        else:
            reason = totals.add_row(_in_usual_packs(bottle, kind, bar), kind)
        if reason:
            errors.append(ImportRowError(bottle.row, "", reason))
            listed.ledger.leave_out_part(bottle.row, "error", bottle.name)
        else:
            rows[fold(bottle.name)].append(bottle.row)
    bottles = list[Listed]()
    resolver.expect(bottle.name for bottle in totals.bottles.values())
    for bottle in totals.bottles.values():
        named = _listed_kind(bottle.name, bottle.abv_permille)
        abv = default_abv(bottle.name) if bottle.abv_permille is None else bottle.abv_permille
        is_usual = bottle.abv_permille is None and is_usual_abv(bottle.name, abv)
        # Adding a bottle under an alias, such as a merged one's name, would count its stock twice.
        own = resolver.with_name(bottle.name) or resolver.stocked_as(bottle.name)
        is_tracked = own is not None and is_counted(own.ingredient)
        purchase = read_purchase(bottle.name, bottle.stated and bottle.stated[1], bottle.size_base)
        _, (match, _, likely) = resolve_purchase(resolver, purchase, named and named.name, abv)
        candidates = tuple(view.ingredient for view in likely)
        is_fresh_food = purchase.form == "loose" and not abv and is_produce(bottle.name)
        bottles.append(
            Listed(
                bottle,
                named,
                abv,
                is_tracked,
                match and match.ingredient,
                is_fresh_food,
                candidates,
                is_usual,
                None if named or match else _heading_kind(bottle),
            )
        )
    untracked = (row.bottle for row in bottles if not row.is_tracked)
    if names := ", ".join(bottle.name for bottle in untracked if bottle.amount_unknown):
        notes.append(f"the list gives no size or count for: {names}")
    uncounted = (bottle.name for bottle in totals.bottles.values() if bottle.count is None)
    if names := ", ".join(filter(_TRAILING_NUMBER.fullmatch, uncounted)):
        notes.append(f"the number was read as part of the name (write a count like `x2`): {names}")
    errors.sort(key=lambda error: error.row)
    doubts, entries = tuple(totals.doubts), listed.ledger.close(rows.values())
    return ListPreview(tuple(bottles), tuple(errors), tuple(notes), mapping, doubts, entries)


def _without_pairs(bottles: Iterable[ListedBottle], resolver: Resolver) -> Iterator[ListedBottle]:
    for bottle in bottles:
        is_one = bottle.count is not None or resolver.stocked_as(bottle.name)
        names = (bottle.name,) if is_one else split_bottles(bottle.name)
        yield from (msgspec.structs.replace(bottle, name=name) for name in names)


def _without_count(bottle: ListedBottle, resolver: Resolver) -> ListedBottle:
    """Takes the number in `6 limes` or `Campari (2)` for a count, but leaves the one in `4 Pillars`
    or `Glenfiddich (12)` in the name."""
    if not bottle.count_may_be_name:
        return bottle
    rest = bottle.name_without_count()
    found = identify(rest, bottle.abv_permille)
    may_be_age = not bottle.name.endswith(rest) and (bottle.count or 0) >= _AGE_MIN
    if found is None:
        is_count = (
            is_produce(rest)
            or counts_fruit(rest)
            or is_beer(rest)
            or resolver.for_stock(Purchase(rest)).ingredient
        )
    else:
        is_count = not (may_be_age and found.kind.group == "spirits")
    if not is_count or resolver.named(bottle.name):
        return msgspec.structs.replace(bottle, count=None)
    return msgspec.structs.replace(bottle, name=rest)


def _without_number_word(bottle: ListedBottle) -> ListedBottle:
    """Takes `two limes` and `a dozen eggs` for counts, but not `Four Roses` or `Three Olives`."""
    has_amount = bottle.amount_unknown or not (bottle.count is None or bottle.count_may_be_name)
    if has_amount or (split := split_number_word(bottle.name)) is None:
        return bottle
    count, rest = split
    if not (is_produce(rest) or counts_fruit(rest)):
        return bottle
    return msgspec.structs.replace(bottle, name=rest, count=count, count_may_be_name=False)


def _with_whole_name(bottle: ListedBottle, resolver: Resolver) -> ListedBottle:
    """Keeps the number in a table's name cell, such as `3 Piers Gin`, unless the rest is exactly a
    known product, as in `6 limes`."""
    if not bottle.count_may_be_name or recognise(bottle.name_without_count()).is_exact:
        return _without_count(bottle, resolver)
    return msgspec.structs.replace(bottle, count=None)


def _without_trailing_count(bottle: ListedBottle) -> ListedBottle:
    """Takes the number in `Lemons 12` or `Gin 2` for a count, but not one that may be an age or a
    strength, as in `Havana Club 3` or `Gin 40`."""
    numbered = _TRAILING_COUNT.fullmatch(bottle.name)
    if numbered is None or bottle.count is not None or awaits_number(numbered[1]):
        return bottle
    name, count = numbered[1], Fraction(numbered[2])
    found = recognise(name)
    if found.kind is None or not found.is_exact:
        return bottle
    is_branded_spirit = found.kind.group == "spirits" and not is_plain_name(name, found.kind)
    if is_branded_spirit or (found.kind.abv_permille and count >= _AGE_MIN):
        return bottle
    return msgspec.structs.replace(bottle, name=name, count=count)


def _with_category(bottle: ListedBottle, resolver: Resolver, *, is_heading: bool) -> ListedBottle:
    """Completes the name with its type, category or heading, if they give another kind together
    than the name alone: `Captain Morgan's` and `Spiced Rum`, or `Bulleit` and `Rye`."""
    found = identify(bottle.name, bottle.abv_permille)
    own = found.kind if found else kind_despite_remarks(bottle.name)
    # The bar's oranges say nothing about an `Orange` under Bitters.
    is_stocked = resolver.stocked_as(bottle.name) and (own is None or own.abv_permille)
    for name, kind in () if is_stocked else _completions(bottle):
        if kind is not own and (not is_heading or _is_under(bottle.name, own, name)):
            return msgspec.structs.replace(bottle, name=printable(name))
    return bottle


def _completions(bottle: ListedBottle) -> Iterator[tuple[str, Kind]]:
    """Yields the name with each category that gives it a kind, and that kind."""
    head, bracket, remark = bottle.name.partition(" (")
    for category in filter(None, bottle.categories):
        noun = _PLURAL.sub("", category.partition(" (")[0].replace("kies", "ky"))
        name = f"{head} {noun}{bracket}{remark}"
        kind = _listed_kind(name, bottle.abv_permille) if len(name) <= NAME_LENGTH_MAX else None
        if kind and not kind.is_heading:
            yield name, kind


def _heading_kind(bottle: ListedBottle) -> Kind | None:
    kinds = (kind for _, kind in _completions(bottle))
    return None if ends_in_plural_flavour(bottle.name) else next(kinds, None)


def _is_under(name: str, own: Kind | None, completed: str) -> bool:
    """A list may go on with other things below a heading. So a known name takes only another style
    from it (`Bulleit` under Rye), or becomes its flavour (`Orange` under Bitters). Fruit under a
    spirit, or in the plural, stays fruit. An unknown name is completed only to one that the
    catalogue knows word for word (`Dolin` under Dry vermouth)."""
    product = typed_name(completed).product
    if own and own.abv_permille:
        family = vocabulary().families.get(own.name)
        return family is not None and product.kind in family.kinds
    kind = library().kinds.get(product.plain_kind)
    is_flavour = kind is not None and (kind.group != "spirits" or kind.name.endswith("bitters"))
    is_known = kind is not None or recognise(completed).is_exact
    return not ends_in_plural_flavour(name) and (is_flavour if own else is_known)


def _without_doubtful_abv(bottle: ListedBottle) -> ListedBottle:
    """Leaves the percentage of an alcohol-free kind in the name, so that the host is asked for the
    ABV: it is fat in `Cream 30%`, but alcohol in `Ginger beer 4%`."""
    if not bottle.abv_permille or not bottle.abv_is_unlabelled:
        return bottle
    found = recognise(bottle.name)
    kinds = found.candidates if found.match is None else (found.match.kind,)
    if not kinds or any(kind.abv_permille for kind in kinds):
        return bottle
    name = f"{bottle.name} {bottle.abv_permille / 10:g}%"
    return msgspec.structs.replace(bottle, name=name, abv_permille=None)


def _in_usual_packs(bottle: ListedBottle, kind: Kind | None, bar: Bar) -> ListedBottle:
    """Turns a volume on hand into packs: 1.4 l of gin is two bottles, not one large one."""
    pack = None if kind is None else usual_pack(kind, bar.timezone)
    if not bottle.size_is_total or bottle.size_base is None or pack is None:
        return bottle
    count = (bottle.count or 1) - 1 + Fraction(bottle.size_base, pack.size_base)
    return msgspec.structs.replace(bottle, count=count, size_base=None)


def _without_unknown_amount(bottle: ListedBottle, kind: Kind | None, bar: Bar) -> ListedBottle:
    """Drops an amount that the kind's usual pack cannot measure, instead of guessing a level."""
    is_liquid = kind is None or kind.base_unit == "ul"
    if _is_measurable(bottle, kind, bar) and (is_liquid or bottle.size_base is None):
        return bottle
    size = bottle.size_base if is_liquid and not bottle.size_is_total else None
    if bottle.count == 0:
        return msgspec.structs.replace(bottle, size_base=size)
    return msgspec.structs.replace(bottle, count=None, size_base=size, amount_unknown=True)


def _counts_unknown_pieces(bottle: ListedBottle, resolver: Resolver) -> bool:
    """Detects `5 pieces` of something that nothing shows to be a drink or a known food."""
    if not (bottle.says_pieces and bottle.count) or bottle.size_base or bottle.abv_permille:
        return False
    name, found = bottle.name, recognise(bottle.name)
    is_known = found.match or found.candidates or is_beer(name) or is_produce(name)
    return not (is_known or resolver.for_stock(Purchase(name)).ingredient)


def _is_measurable(bottle: ListedBottle, kind: Kind | None, bar: Bar) -> bool:
    pack = None if kind is None else usual_pack(kind, bar.timezone)
    is_sum = bottle.size_is_total and bottle.count != 1
    if bottle.amount_unknown or bottle.is_weighed or (is_sum and pack is None):
        return False
    if bottle.says_carton:  # A carton of juice is one pack, but a carton of beer is a case.
        return kind is not None and not kind.abv_permille
    if pack is None or (bottle.size_base is not None and not is_sum):
        return True
    if bottle.says_can and pack.bought == 1:
        return False  # The usual pack is a large bottle.
    return not bottle.says_bottle or pack.unit == BOTTLE


def _fault_of(bottle: ListedBottle) -> str:
    if bottle.size_base is not None and bottle.size_base not in _SIZES_BASE:
        return "the size must be that of a bottle, from 1 ml to 100 l"
    return "the ABV must be at most 100%" if (bottle.abv_permille or 0) > 1_000 else ""
