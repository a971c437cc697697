"""Turns what a host has bought into the lines of `AddToShelf`. Nothing here depends on a level."""

from collections.abc import Callable, Sequence
from fractions import Fraction
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.classics.brands import abv_by_name, identify, kind_named
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.menu_file import VolumeUnit
from bitebyte.classics.packs import BOTTLE, CAN, JUICES, Pack, usual_can, usual_pack
from bitebyte.classics.shelf import is_counted
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_details import IngredientDetails, parse_conversion
from bitebyte.domain.inventory.level_commands import TrackingDefaults
from bitebyte.domain.inventory.stock import in_unit
from bitebyte.domain.kernel.languages import Language
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import MILLIONTHS, UNITS, format_amount
from bitebyte.domain.menu.shelf_additions import LineDisplay, NewItem, ShelfLine
from bitebyte.files.measures.known_measures import WHOLE
from bitebyte.files.stock.bottle_list import ListUnit
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.recognised_kinds import kind_name_of
from bitebyte.service.inventory.stock_defaults import own_pack
from bitebyte.service.inventory.stock_levels import tracking_defaults
from bitebyte.service.inventory.suggested_packs import cuts_of, is_produce, suggested_pack
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.menu.allergen_check import allergen_check
from bitebyte.service.menu.own_bottles import OwnBottle, Settled, settle_bottle
from bitebyte.service.menu.shelf_matches import (
    ShelfMatcher,
    is_bottled,
    is_counted_whole,
    kind_of_pieces,
    names_whole_ones,
    plain_kind,
)

_FIXED: Final = frozenset({"ml", "g"})
_AFTER_ALL_MS: Final = 2**62
"""Makes new bottles sort after the stored ones, in the order of the list."""


class ShelfItem(msgspec.Struct, frozen=True, kw_only=True):
    """One purchase. `ShelfItemRequest` explains the fields."""

    ingredient_id: str | None = None
    name: str | None = None
    kind: str | None = None
    group: Group | None = None
    abv_permille: int | None = None
    allergens: tuple[str, ...] | None = None
    amount_millionths: int | None = None
    unit: ListUnit | None = None
    size_base: int | None = None

    @property
    def is_liquid(self) -> bool:
        return self.size_base is not None or self.unit in {BOTTLE, CAN, "ml"}

    @property
    def is_bottled(self) -> bool:
        return is_bottled(self.name or "", self.unit, self.size_base)

    @property
    def counts_whole_ones(self) -> bool:
        return not self.is_liquid and names_whole_ones(self.name or "")


class ShelfPlanner:
    """Plans one addition. Items that mean the same ingredient add up to one line."""

    def __init__(
        self,
        bar: Bar,
        matcher: ShelfMatcher,
        language: Language,
        volume_unit: VolumeUnit,
        new_id: Callable[[], str],
    ) -> None:
        self._bar, self._matcher, self._new_id = bar, matcher, new_id
        self._language: Language = language
        self._volume_unit = volume_unit
        self._new = dict[str, NewItem]()
        self._lines = dict[str, ShelfLine]()

    def plan(self, items: Sequence[ShelfItem]) -> tuple[ShelfLine, ...]:
        """Raises Denied `validation_failed` or `invalid_movement`."""
        for number, item in enumerate(items):
            target = self._target(item, f"/items/{number}")
            self._add(item, target)
            row = target.ingredient
            if (self._lines[row.id].quantity_base or 0) > QUANTITY_BASE_MAX:
                raise _too_large(f"/items/{number}/amount", row)
        for line in list(self._lines.values()):
            if line.quantity_base != 0:
                self._add_byproducts(line)
        return tuple(self._lines.values())

    def shelf_afterwards(self) -> list[IngredientView]:
        """Returns all ingredients, with the tracking and ABV that they will have."""
        return [
            _after_line(kept, self._lines[key]) if key in self._lines else kept
            for key, kept in self._matcher.by_id.items()
        ]

    def bought(self) -> list[IngredientView]:
        """Returns the ingredients that the items put in stock, as they are before that."""
        return [
            self._matcher.by_id[key]
            for key, line in self._lines.items()
            if line.quantity_base != 0 and not line.display.is_byproduct
        ]

    def _target(self, item: ShelfItem, pointer: str) -> IngredientView:
        if item.ingredient_id is not None:
            if kept := self._matcher.by_id.get(item.ingredient_id):
                return kept
            raise _invalid(f"{pointer}/ingredient_id", "must be one of the bar's ingredients")
        if item.name is None:
            if (kind := library().kinds.get(item.kind or "")) is None:
                allowed = "must be the `id` of a kind, such as Gin, unless there is a `name`"
                raise _invalid(f"{pointer}/kind", allowed)
            return next(iter(self._matcher.of_kind(kind.name)), None) or self._plain(item, kind)
        found = self._matcher.find(item.name, is_bottled=item.is_bottled)
        if found and _agrees(item, found):
            return found
        if found and found is self._matcher.named(item.name):
            # A brand's stored ABV may only be the typical one, but `Gin` can be any gin.
            abv, declared = item.abv_permille or 0, found.contents and found.contents.abv_permille
            if kind_named(item.name) is None or abv <= (declared or 0):
                return found
            return self._target(replace(item, name=f"{item.name} {abv / 10:g}%"), pointer)
        bottle = OwnBottle(
            name=item.name,
            kind=item.kind,
            group=item.group,
            abv_permille=item.abv_permille,
            allows_unknown=True,
        )
        settled = settle_bottle(bottle, pointer)
        is_plain = plain_kind(item.name, is_bottled=item.is_bottled) is settled.kind
        if is_plain and settled.abv_permille == settled.kind.abv_permille:
            return self._plain(item, settled.kind)
        is_described = settled.kind.name or item.group or item.abv_permille or item.is_liquid
        if not is_described and (is_produce(item.name) or item.unit == "g"):
            kind = Kind("", "kitchen", "g" if item.unit == "g" else "piece", 0)
            settled = replace(settled, kind=kind)
        return self._create(item, settled)

    def _plain(self, item: ShelfItem, kind: Kind) -> IngredientView:
        """Uses the library's name, so that `limes` and `Limetten` cannot both be created."""
        name = library().name_in(self._language, kind.name)
        if item.name and item.counts_whole_ones and self._matcher.named(name):
            name = item.name  # Bottled juice has the library's name.
        bottle = OwnBottle(name=name)
        return self._create(item, Settled(bottle, kind, kind.abv_permille))

    def _create(self, item: ShelfItem, settled: Settled) -> IngredientView:
        kind, name, abv = settled.kind, settled.bottle.name, settled.abv_permille
        unit = self._volume_unit if kind.unit == "ml" else kind.unit
        if self._matcher.named(name):  # That one is measured in another way, or is another product.
            name = f"{name[: NAME_LENGTH_MAX - len(unit) - 3]} ({unit})"
            if (earlier := self._matcher.named(name)) is not None:
                return earlier
        by_name = identify(name, abv)
        is_implied = (by_name.kind.name if by_name else "") == settled.kind_name
        counts_as = None if is_implied else settled.kind_name
        row = _unsaved_ingredient(self._new_id(), self._bar.id, name, unit)
        row = replace(row, created_at_ms=_AFTER_ALL_MS + len(self._new))
        contents = IngredientContents(row.id, row.bar_id, abv, item.allergens, counts_as)
        kept = IngredientView(row, None, contents=contents)
        details = _details_of(row, self._first_pack(item, kept, kind))
        kept = replace(kept, details=details)
        if is_implied and not (check := allergen_check(kept, abv)).has_label:
            allergens = item.allergens or check.typical_allergens
            contents = replace(contents, abv_permille=check.abv_permille, allergens=allergens)
        self._new[row.id] = NewItem(
            name=name,
            unit=unit,
            conversions=details.conversions,
            pack_unit=details.pack_unit,
            abv_permille=contents.abv_permille,
            allergens=contents.allergens,
            counts_as=counts_as,
        )
        self._matcher.add(kept := replace(kept, contents=contents))
        return kept

    def _first_pack(self, item: ShelfItem, kept: IngredientView, kind: Kind | None) -> Pack | None:
        """Returns the pack for an ingredient that has none of its own."""
        timezone, is_liquid = self._bar.timezone, kept.ingredient.base_unit == "ul"
        if is_liquid and (item.size_base or item.unit == CAN):
            return Pack(CAN if item.unit == CAN else BOTTLE, item.size_base or usual_can(timezone))
        if kind is None or not kind.name:
            is_unknown = item.unit in {"pack", "unknown"}
            group = item.group or "spirits"
            return None if is_unknown else suggested_pack(kept, timezone, group=group)
        if is_liquid and item.is_bottled and is_counted_whole(kind):
            return usual_pack(Kind("", "syrups", "ml", 0), timezone)  # Such bottles are as small.
        return usual_pack(kind, timezone)

    def _add(self, item: ShelfItem, kept: IngredientView) -> None:
        row, timezone = kept.ingredient, self._bar.timezone
        new, own = self._new.get(row.id), kept.details and own_pack(kept.details)
        pack = None if own else self._first_pack(item, kept, _kind_of(kept))
        if own or (pack is None and item.ingredient_id and item.amount_millionths is not None):
            pack = suggested_pack(kept, timezone)
        quantity, assumed = _measure(item, kept, pack, timezone)
        if pack and pack.unit not in UNITS and item.unit not in _FIXED and not item.size_base:
            assumed = assumed or (None if own and not new else pack)
        display = LineDisplay()
        if pack is not None:
            display = LineDisplay(
                pack_unit=pack.unit, pack_base=pack.size_base, packs_bought=pack.bought
            )
        if assumed and quantity:
            display = replace(display, assumed_unit=assumed.unit, assumed_base=assumed.size_base)
        if (earlier := self._lines.get(row.id)) and earlier.quantity_base is not None:
            quantity = earlier.quantity_base + (quantity or 0)
            display = display if display.assumed_unit else earlier.display
        strengths = () if new else (_missing_abv(item, kept), earlier and earlier.abv_permille)
        self._lines[row.id] = ShelfLine(
            ingredient_id=row.id,
            quantity_base=quantity,
            new=new,
            defaults=self._defaults(kept, pack, quantity)
            if pack and quantity is not None
            else None,
            display=display,
            stops_tracking=self._may_stop_tracking(kept),
            produce_allergens=None if quantity == 0 else _produce_allergens(item, kept, pack),
            abv_permille=max((abv for abv in strengths if abv is not None), default=None),
        )

    def _may_stop_tracking(self, kept: IngredientView) -> bool:
        """An import tracks all that it creates, even mint, of which no purchase has an amount."""
        has_pack = kept.details and own_pack(kept.details)
        return self._bar.kind == "home" and not has_pack and kept.house_made is None

    def _defaults(self, kept: IngredientView, pack: Pack, quantity: int) -> TrackingDefaults:
        """A food outside the library has no usual purchase, so this one sets its alert level."""
        defaults, row = tracking_defaults(kept, pack, self._bar), kept.ingredient
        if row.base_unit == "ul" or _kind_of(kept) or not quantity:
            return defaults
        base = quantity // 4
        amount = format_amount(base, row.unit)
        return replace(
            defaults, threshold_base=base, threshold_amount=amount, threshold_unit=row.unit
        )

    def _awaits_purchase(self, kept: IngredientView) -> bool:
        """Returns whether this is a plain kind as an import leaves it: empty and never stocked.
        The command checks that again, also for an ingredient that has no `was_stocked`."""
        row = kept.ingredient
        is_empty = is_counted(row) and not (row.on_hand or row.was_stocked)
        is_plain = plain_kind(row.name, is_bottled=False) is not None
        return is_empty and is_plain and self._may_stop_tracking(kept)

    def _add_byproducts(self, line: ShelfLine) -> None:
        """Puts what is made from a purchase in stock too, such as syrup from sugar."""
        source = self._matcher.by_id[line.ingredient_id]
        kind = _kind_of(source)
        if kind is None or line.display.pack_unit in {BOTTLE, CAN}:
            return
        for name in kind.gives:
            is_squeezed = JUICES.get(kind.name) == name
            if is_squeezed and (line.defaults or is_counted(source.ingredient)):
                continue  # Its juice comes out of the counted fruit.
            made = self._matcher.of_kind(name)
            if made and all(map(self._awaits_purchase, made)):
                for kept in made:
                    self._add_byproduct(kept)
                continue
            if any(is_counted(kept.ingredient) or kept.house_made for kept in made):
                continue
            self._add_byproduct((made or [self._plain(ShelfItem(), library().kinds[name])])[0])

    def _add_byproduct(self, kept: IngredientView) -> None:
        key = kept.ingredient.id
        line = ShelfLine(
            ingredient_id=key,
            quantity_base=None,
            new=self._new.get(key),
            display=LineDisplay(is_byproduct=True),
            stops_tracking=self._awaits_purchase(kept),
            produce_allergens=_produce_allergens(ShelfItem(), kept, None),
        )
        self._lines.setdefault(key, line)


def _after_line(kept: IngredientView, line: ShelfLine) -> IngredientView:
    row = kept.ingredient
    if line.abv_permille is not None:
        label = kept.contents or IngredientContents(row.id, row.bar_id)
        kept = replace(kept, contents=replace(label, abv_permille=line.abv_permille))
    if line.defaults:
        kept = replace(kept, ingredient=replace(row, tracking=Tracking.EXACT.value))
    return kept


def _missing_abv(item: ShelfItem, kept: IngredientView) -> int | None:
    """Returns the ABV to declare for a bottle that has none, as when a recipe has created it."""
    if kept.house_made or (kept.contents and kept.contents.abv_permille is not None):
        return None
    # A list's preview fills in the ABV of the listed name, which may only be the bottle's kind.
    if item.abv_permille not in {None, abv_by_name(item.name or "")}:
        kind = _kind_of(kept)
        # Drinks that ask for gin must not become alcohol-free, because real gin adds to this too.
        return None if kind and kind.abv_permille and not item.abv_permille else item.abv_permille
    return abv_by_name(kept.ingredient.name) if _kind_of(kept) else None


def _produce_allergens(
    item: ShelfItem, kept: IngredientView, pack: Pack | None
) -> tuple[str, ...] | None:
    """Returns the allergens to declare for food without a label that a recipe has created."""
    label = kept.contents
    if label and (label.allergens is not None or label.abv_permille):
        return None
    may_be_liqueur = kept.ingredient.base_unit == "ul" and not _kind_of(kept)  # `15 ml blackberry`
    if kept.house_made or item.abv_permille or item.is_bottled or may_be_liqueur:
        return None
    names_fruit = cuts_of(item.name or "")  # `lemon juice` may be bottled, with sulphites.
    details = _details_of(kept.ingredient, pack) if names_fruit else kept.details
    check = allergen_check(replace(kept, details=details), 0)
    return None if check.has_label else item.allergens or check.typical_allergens


def _measure(
    item: ShelfItem, kept: IngredientView, pack: Pack | None, timezone: str
) -> tuple[int | None, Pack | None]:
    """Returns the quantity, or None if it is unknown, and any container of an assumed size."""
    row = kept.ingredient
    count = Fraction(MILLIONTHS if item.amount_millionths is None else item.amount_millionths)
    count /= MILLIONTHS
    if item.unit == "unknown" or kept.house_made is not None:  # Only a batch adds to that.
        return None, None
    if count == 0:
        return 0, None
    if item.unit in _FIXED:
        unit = UNITS[item.unit]
        return round(count * unit.base_units) if unit.base_unit == row.base_unit else None, None
    if item.is_liquid and row.base_unit != "ul":
        return None, None
    if item.size_base and item.unit != "pack":
        return round(count * item.size_base), None
    if pack is None or (item.unit == "pack" and not is_counted(row)):
        return None, None
    assumed, kind = None, _kind_of(kept)
    usual = kind and usual_pack(kind, timezone)
    if item.unit == "pack":
        assumed = Pack("pack", (item.size_base or pack.size_base) * pack.bought)
    elif item.unit == CAN and pack.unit != CAN:
        assumed = Pack(CAN, min(usual_can(timezone), pack.size_base))
    elif item.amount_millionths is None:
        if row.base_unit == "ul" or kind:
            count *= pack.bought
        elif not is_counted(row) or (item.name and _is_bought_loose(kept, pack)):
            return None, None  # Nothing says how many `strawberries` are.
    elif item.name and (pack.unit not in {BOTTLE, CAN, WHOLE} or item.counts_whole_ones):
        # `10 limes` are ten fruits, even if the bar buys them by the crate.
        if row.base_unit == "mg":
            return None, None
        assumed = usual if usual and usual.unit != pack.unit else None
    return round(count * (assumed or pack).size_base), assumed


def _is_bought_loose(kept: IngredientView, pack: Pack) -> bool:
    """Returns whether `pack` is only a berry or a pinch, which nobody buys singly."""
    row = kept.ingredient
    if pack.unit != row.unit or (kept.details and own_pack(kept.details)):
        return False
    return row.base_unit == "mpc" and (row.unit != "piece" or is_produce(row.name))


def _agrees(item: ShelfItem, kept: IngredientView) -> bool:
    """Returns False if the host has described another product, such as `Gin, 57%`."""
    declared = kept.contents and kept.contents.abv_permille
    has_abv = declared is None or item.abv_permille in {
        None,
        declared,
        abv_by_name(item.name or ""),
    }
    kinds = {item.kind, kind_name_of(kept) or kind_of_pieces(kept)}
    return has_abv and (
        item.kind is None or len(kinds) == 1 or any(map(kinds.issuperset, JUICES.items()))
    )


def _kind_of(kept: IngredientView) -> Kind | None:
    """Returns the kind whose sizes apply: limes that are kept in millilitres are lime juice."""
    name = kind_name_of(kept)
    kinds = filter(None, map(library().kinds.get, (name, JUICES.get(name, ""))))
    return next((kind for kind in kinds if kind.base_unit == kept.ingredient.base_unit), None)


def _details_of(row: Ingredient, pack: Pack | None) -> IngredientDetails:
    """Returns a new ingredient's units. Without its cuts, a slice would use up a whole fruit."""
    sizes = [(str(count), cut, "1", "piece") for cut, count in cuts_of(row.name).items()]
    sizes = sizes if row.unit == "piece" else []
    if pack is not None and row.base_unit == "ul":
        sizes.append(("1", pack.unit, format_amount(pack.size_base, "ml"), "ml"))
    conversions = tuple(parse_conversion(*size, base_unit=row.base_unit) for size in sizes)
    if pack is None:
        return IngredientDetails(row.id, conversions)
    return IngredientDetails(row.id, conversions, pack.unit, pack.size_base)


def _unsaved_ingredient(ingredient_id: str, bar_id: str, name: str, unit: str) -> Ingredient:
    return Ingredient(
        id=ingredient_id,
        bar_id=bar_id,
        name=name,
        unit=unit,
        base_unit=UNITS[unit].base_unit,
        tracking=Tracking.AMPLE.value,
        on_hand=0,
        reserved=0,
        threshold_base=None,
        threshold_amount=None,
        threshold_unit=None,
        is_out=False,
        open_alert_id=None,
        created_at_ms=0,
    )


def _too_large(pointer: str, row: Ingredient) -> Denied:
    error = FieldError(pointer, f"must add up to at most {in_unit(row, QUANTITY_BASE_MAX)}")
    return Denied("invalid_movement", f"The amount of {row.name} is too large.", errors=(error,))


def _invalid(pointer: str, allowed: str) -> Denied:
    return Denied(
        "validation_failed", f"`{pointer}` {allowed}.", errors=(FieldError(pointer, allowed),)
    )
