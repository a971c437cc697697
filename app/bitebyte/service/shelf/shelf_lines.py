"""Turns what a host has bought into the lines of `AddToShelf`."""

from collections.abc import Callable, Iterable, Sequence
from fractions import Fraction
from typing import Annotated, Final

import msgspec
from msgspec.structs import replace

from bitebyte.classics.brands import abv_by_name, identify, kind_named, states_abv
from bitebyte.classics.drafts import VolumeUnit
from bitebyte.classics.garnishes import ingredient_name
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.packs import BOTTLE, CAN, JUICES, Pack, usual_can, usual_pack
from bitebyte.classics.product_names import counts_fruit, is_bottle_of, is_called_soft, read_product
from bitebyte.classics.shelf import is_counted
from bitebyte.classics.typed_name import TypedName, typed_name
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.contents import ESTIMATES_LEVEL, IngredientContents
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_details import IngredientDetails, parse_conversion
from bitebyte.domain.inventory.kind_commands import BOTTLE_CHANGES_MAX, RecognisedField
from bitebyte.domain.inventory.kind_links import FAMILIES
from bitebyte.domain.inventory.level_commands import TrackingDefaults
from bitebyte.domain.inventory.stock import in_unit
from bitebyte.domain.kernel.languages import Language
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.kernel.optional_fields import Since
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import MILLIONTHS, UNITS, format_amount
from bitebyte.domain.shelf.shelf_additions import LineDisplay, NewItem, ShelfLine
from bitebyte.files.stock.bottle_list import ListUnit
from bitebyte.measures.known_measures import WHOLE
from bitebyte.service.inventory.bottle_kinds import (
    is_bought_whole,
    is_counted_whole,
    kind_name_of,
    plain_kind,
)
from bitebyte.service.inventory.ingredient_views import IngredientView, unsaved_ingredient
from bitebyte.service.inventory.kind_storage import recognise_all
from bitebyte.service.inventory.older_placeholders import recognise_stocked
from bitebyte.service.inventory.resolver import Purchase, Resolver, read_purchase
from bitebyte.service.inventory.stock_levels import tracking_defaults
from bitebyte.service.inventory.suggested_packs import cuts_of, is_produce, suggested_pack
from bitebyte.service.inventory.usual_conversions import is_pantry
from bitebyte.service.kernel.errors import Denied, invalid_field
from bitebyte.service.shelf.allergen_check import allergen_check, garnish_check
from bitebyte.service.shelf.own_bottles import Settled, settle_bottle
from bitebyte.service.shelf.purchased_products import is_estimate, resolve_purchase

_FIXED: Final = frozenset({"ml", "g"})
_LOOSE: Final = frozenset({"leaf", "sprig", "pinch"})
"""The units in which nothing is sold. How many a bunch has is unknown."""
_BOTTLED: Final = {
    "en": "bottle",
    "de": "Flasche",
    "es": "botella",
    "fr": "bouteille",
    "zh-CN": "瓶装",
}
"""Tells a liquid from another ingredient of its name, such as the juice of the bar's lemons."""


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
    abv_is_estimate: Annotated[bool | None, Since(ESTIMATES_LEVEL)] = None
    """Optional, so that stored request hashes still match."""

    @property
    def typed(self) -> TypedName:
        return typed_name(self.name or "")

    @property
    def own_abv_permille(self) -> int | None:
        """The strength that the host, the list or the name has given for this very bottle."""
        name, abv = self.name or self.kind or "", self.abv_permille
        if abv is None:
            return read_product(name).abv_permille
        return None if is_estimate(name, abv, said=self.abv_is_estimate) else abv

    @property
    def is_liquid(self) -> bool:
        return self.size_base is not None or self.unit in {BOTTLE, CAN, "ml"}

    @property
    def purchase(self) -> Purchase:
        return read_purchase(self.name or "", self.unit, self.size_base)

    @property
    def is_bottled(self) -> bool:
        return self.purchase.form == "bottled"

    @property
    def counts_whole_ones(self) -> bool:
        return not self.is_liquid and self.typed.product.plain_kind in JUICES


class ShelfPlanner:
    """Plans one addition. Items that mean the same ingredient add up to one line."""

    def __init__(
        self,
        bar: Bar,
        matcher: Resolver,
        language: Language,
        volume_unit: VolumeUnit,
        new_id: Callable[[], str],
    ) -> None:
        self._bar, self._resolver, self._new_id = bar, matcher, new_id
        self._language: Language = language
        self._volume_unit = volume_unit
        self._new = dict[str, NewItem]()
        self._renamed = dict[str, NewItem]()
        """The bare brands that take the name of their first bottle, by id."""
        self._lines = dict[str, ShelfLine]()

    def plan(self, items: Sequence[ShelfItem]) -> tuple[ShelfLine, ...]:
        """Raises Denied `validation_failed` or `invalid_movement`."""
        self._resolver.expect(item.name for item in items if item.name)
        for number, item in enumerate(items):
            target = self._as_bought(item, self._target(item, f"/items/{number}"))
            self._add(item, target)
            row = target.ingredient
            if (self._lines[row.id].quantity_base or 0) > QUANTITY_BASE_MAX:
                raise _too_large(f"/items/{number}/amount", row)
        for line in list(self._lines.values()):
            if line.quantity_base != 0:
                self._add_byproducts(line)
        return tuple(self._lines.values())

    def plan_to_buy(self, items: Sequence[ShelfItem]) -> tuple[ShelfLine, ...]:
        """Returns the lines that put the items on the shopping list. Raises Denied like `plan`."""
        rows = (self._target(item, f"/items/{at}").ingredient for at, item in enumerate(items))
        return tuple(
            ShelfLine(ingredient_id=key, quantity_base=None, new=self._new.get(key), is_to_buy=True)
            for key in dict.fromkeys(row.id for row in rows)
        )

    def plan_garnishes(self, items: Sequence[ShelfItem]) -> tuple[ShelfLine, ...]:
        """Returns the lines that store the allergens of garnishes that are no ingredients yet.

        A label needs an ingredient to belong to, but reading a label is not owning the bottle. The
        new ingredient is therefore assumed and to buy, so that it puts no drink on sale."""
        new = {
            item.name: NewItem(
                name=ingredient_name(item.name or ""),
                unit=garnish_check(item.name or "").unit,
                abv_permille=item.abv_permille,
                allergens=item.allergens,
                abv_is_estimate=bool(item.abv_permille) and item.own_abv_permille is None,
            )
            for item in items
        }
        return tuple(
            ShelfLine(ingredient_id=self._new_id(), quantity_base=None, new=item, is_to_buy=True)
            for item in new.values()
        )

    def recognised(self, stored: Iterable[IngredientView]) -> RecognisedField:
        """Returns the kinds for the addition to store. `stored` is the shelf as it was read."""
        before = self._resolver.by_id | {view.ingredient.id: view for view in stored}
        bought = [
            before[key]
            for key, line in self._lines.items()
            if line.quantity_base != 0 and not line.display.is_byproduct
        ]
        after = {
            key: _after_line(self._with_new_name(view), self._lines[key])
            if key in self._lines
            else view
            for key, view in before.items()
        }
        # A recipe's `rum` is any rum, but a bottle of that name is the usual one. Its `Bulleit` is
        # bourbon, but the first bottle may be the rye.
        loose = {
            view.ingredient.id: view.kind.name
            for view in bought
            if view.is_assumed and view.kind
            if view.kind.name in FAMILIES or view.ingredient.id in self._renamed
        }
        after |= {key: replace(after[key], kind=None) for key in loose}
        marks = self._resolver.kinds.to_mark()
        kinds = recognise_all(self._bar, after.values(), {}, loose)
        changes = (
            *recognise_stocked(self._bar, bought),
            *(x for x in kinds if x.is_assumed is None),
        )
        return (*changes, *marks)[:BOTTLE_CHANGES_MAX]

    def _target(self, item: ShelfItem, pointer: str) -> IngredientView:
        if item.ingredient_id is not None:
            if view := self._resolver.by_id.get(item.ingredient_id):
                return self._first_bottle_of(item.name or "", view)
            raise invalid_field(f"{pointer}/ingredient_id", "must be one of the bar's ingredients")
        if item.name is None:
            if (kind := library().kinds.get(item.kind or "")) is None:
                allowed = "must be the `id` of a kind, such as Gin, unless there is a `name`"
                raise invalid_field(f"{pointer}/kind", allowed)
            own = next(iter(self._resolver.of_kind(kind.name)), None)
            if (own is None or own.is_assumed) and is_counted_whole(kind) and not item.is_liquid:
                fruit = self._resolver.kinds.fruit_for(kind.name)
                own = fruit[0][0] if fruit and self._resolver.kinds.is_home else own
            return own or self._plain(item, kind)
        name, found = resolve_purchase(self._resolver, item.purchase, item.kind, item.abv_permille)
        if view := found.ingredient:
            return self._first_bottle_of(name, view)
        item = replace(item, name=name)
        settled = settle_bottle(name, item.kind, item.group, item.abv_permille, pointer)
        is_plain = plain_kind(name, is_bottled=item.is_bottled) is settled.kind
        if is_plain and settled.abv_permille == settled.kind.abv_permille:
            return self._plain(item, settled.kind)
        is_described = settled.kind.name or item.group or item.abv_permille or item.is_liquid
        if not is_described and (is_produce(name) or counts_fruit(name) or item.unit == "g"):
            kind = Kind("", "kitchen", "g" if item.unit == "g" else "piece", 0)
            settled = replace(settled, kind=kind)
        return self._create(item, name, settled)

    def _first_bottle_of(self, name: str, view: IngredientView) -> IngredientView:
        """Notes the name that a bare brand takes from its first bottle."""
        if name and view.is_assumed and is_bottle_of(name, view.ingredient.name):
            fuller = NewItem(name=name, unit=view.ingredient.unit)
            self._renamed.setdefault(view.ingredient.id, fuller)
        return self._with_new_name(view)

    def _with_new_name(self, view: IngredientView) -> IngredientView:
        new = self._renamed.get(view.ingredient.id)
        return replace(view, ingredient=replace(view.ingredient, name=new.name)) if new else view

    def _as_bought(self, item: ShelfItem, view: IngredientView) -> IngredientView:
        """A recipe's yolks come in eggs."""
        kind = view.kind.name if view.kind and view.is_assumed else ""
        if (egg := FRUIT_OF_KIND.get(kind)) and kind in egg.parts and item.name is None:
            return self._resolver.fruit_stock(egg) or self._plain(item, library().kinds[egg.juice])
        return view

    def _plain(self, item: ShelfItem, kind: Kind) -> IngredientView:
        """Uses the library's name, so that `limes` and `Limetten` cannot both be created."""
        name = library().name_in(self._language, kind.name)
        if item.name and item.counts_whole_ones and self._resolver.named(name):
            name = item.name  # Bottled juice has the library's name.
        return self._create(item, name, Settled(kind, kind.abv_permille))

    def _create(self, item: ShelfItem, name: str, settled: Settled) -> IngredientView:
        kind, abv = settled.kind, settled.abv_permille
        unit = self._volume_unit if kind.unit == "ml" else kind.unit
        if self._resolver.stocked_as(name):  # It is measured in another way, or another product.
            marked = name
            # Earlier releases marked a liquid with its unit too.
            for mark in (unit, _BOTTLED[self._language] if kind.unit == "ml" else unit):
                marked = f"{name[: NAME_LENGTH_MAX - len(mark) - 3]} ({mark})"
                if (earlier := self._resolver.stocked_as(marked)) is not None:
                    return earlier
            name = marked
        by_name = identify(name, abv)
        is_implied = (by_name.kind.name if by_name else "") == settled.kind_name
        counts_as = None if is_implied else settled.kind_name
        row = unsaved_ingredient(self._new_id(), self._bar.id, name, unit, len(self._new))
        contents = IngredientContents(row.id, row.bar_id, abv, item.allergens, counts_as)
        view = IngredientView(row, None, contents=contents)
        details = _details_of(row, self._first_pack(item, view, kind))
        view = replace(view, details=details)
        if is_implied and not (check := allergen_check(view, abv)).has_label:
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
            abv_is_estimate=self._is_estimate(contents.abv_permille, item, name),
        )
        self._resolver.add(view := replace(view, contents=contents))
        return view

    def _is_estimate(self, abv: int | None, item: ShelfItem, name: str) -> bool:
        """Returns whether neither the item nor the ingredient's name has given this strength."""
        is_own = abv == item.own_abv_permille or states_abv(name, abv)
        return bool(abv) and not is_own

    def _strength(self, item: ShelfItem, view: IngredientView) -> tuple[int | None, bool]:
        """Returns the ABV for the line of an existing ingredient, and whether it is an estimate.
        If it is listed twice, the bottle's own comes first, and then the higher."""
        row, abv = view.ingredient, _missing_abv(item, view)
        if view.contents and view.contents.abv_is_estimate and not view.house_made:
            # The strength of a plain `gin` says nothing about the Tanqueray that it adds to.
            is_named = item.ingredient_id or self._resolver.stocked_as(item.name or "") is view
            is_same = is_named or item.typed.product.own_words
            own, kind = item.own_abv_permille, _kind_of(view)
            abv = own if own and is_same and (kind is None or identify(kind.name, own)) else None
        found = [(abv, self._is_estimate(abv, item, row.name))]
        if earlier := self._lines.get(row.id):
            found.append((earlier.abv_permille, earlier.abv_is_estimate))
        return max(found, key=lambda x: (bool(x[0]), x[0] is not None, not x[1], x[0] or 0))

    def _first_pack(self, item: ShelfItem, view: IngredientView, kind: Kind | None) -> Pack | None:
        """Returns the pack for an ingredient that has none of its own."""
        timezone, is_liquid = self._bar.timezone, view.ingredient.base_unit == "ul"
        if is_liquid and (item.size_base or item.unit == CAN):
            return Pack(CAN if item.unit == CAN else BOTTLE, item.size_base or usual_can(timezone))
        if kind is None or not kind.name:
            is_unknown = item.unit in {"pack", "unknown"}
            group = item.group or "spirits"
            return None if is_unknown else suggested_pack(view, timezone, group=group)
        if is_liquid and item.is_bottled and is_counted_whole(kind):
            return usual_pack(Kind("", "syrups", "ml", 0), timezone)  # Such bottles are as small.
        return usual_pack(kind, timezone)

    def _add(self, item: ShelfItem, view: IngredientView) -> None:
        row, timezone = view.ingredient, self._bar.timezone
        new, own = self._new.get(row.id), view.own_pack
        pack = None if own else self._first_pack(item, view, _kind_of(view))
        if own or (pack is None and item.ingredient_id and item.amount_millionths is not None):
            pack = suggested_pack(view, timezone)
        quantity, assumed = _measure(item, view, pack, timezone)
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
        abv, is_usual = (None, False) if new else self._strength(item, view)
        self._lines[row.id] = ShelfLine(
            ingredient_id=row.id,
            quantity_base=quantity,
            new=new or self._renamed.get(row.id),
            defaults=self._defaults(view, pack, quantity)
            if pack and quantity is not None
            else None,
            display=display,
            stops_tracking=self._may_stop_tracking(view),
            produce_allergens=None if quantity == 0 else _produce_allergens(item, view, pack),
            abv_permille=abv,
            abv_is_estimate=is_usual,
        )

    def _may_stop_tracking(self, view: IngredientView) -> bool:
        """An import tracks all that it creates, even mint, of which no purchase has an amount."""
        has_pack = view.own_pack is not None and view.own_pack.unit not in _LOOSE
        return self._bar.kind == "home" and not has_pack and view.house_made is None

    def _defaults(self, view: IngredientView, pack: Pack, quantity: int) -> TrackingDefaults:
        """A food outside the library has no usual purchase, so this one sets its alert level."""
        defaults, row = tracking_defaults(view, pack, self._bar), view.ingredient
        if row.base_unit == "ul" or _kind_of(view) or not quantity:
            return defaults
        base = quantity // 4
        amount = format_amount(base, row.unit)
        return replace(
            defaults, threshold_base=base, threshold_amount=amount, threshold_unit=row.unit
        )

    def _add_byproducts(self, line: ShelfLine) -> None:
        """Puts what is made from a purchase in stock too: syrup from sugar, and the spoonfuls of
        it that recipes have named."""
        source, kinds = self._resolver.by_id[line.ingredient_id], self._resolver.kinds
        is_tracked = line.quantity_base is not None and (
            line.defaults or is_counted(source.ingredient)
        )
        kind, name = _kind_of(source), source.ingredient.name
        for view in () if is_tracked else self._resolver.same_product(name):
            if view.is_assumed and view.ingredient.base_unit != source.ingredient.base_unit:
                self._add_byproduct(view)
        if kind is None or line.display.pack_unit in {BOTTLE, CAN}:
            return
        # The classics cannot use sugar that a recipe has created in spoonfuls.
        is_misfit = (
            bool(kind.gives)
            and kind.base_unit != source.ingredient.base_unit
            and not self._resolver.named(kind.name)
        )
        made_kinds = (kind.name, *kind.gives) if is_misfit else kind.gives
        for made_kind in made_kinds:
            is_squeezed = JUICES.get(kind.name) == made_kind
            if is_squeezed and (is_tracked or kinds.is_home or is_counted(source.ingredient)):
                continue  # Its juice comes out of the fruit.
            made = [
                view
                for view in self._resolver.of_kind(made_kind)
                if not view.is_assumed or read_product(view.ingredient.name).plain_kind
            ]
            if any(
                x.house_made or (is_counted(x.ingredient) and not self._is_only_named(x))
                for x in made
            ):
                continue
            self._add_byproduct((made or [self._plain(ShelfItem(), library().kinds[made_kind])])[0])

    def _is_only_named(self, view: IngredientView) -> bool:
        row = view.ingredient
        is_unstocked = row.was_stocked is False and bool(view.name.product.plain_kind)
        return (view.is_assumed or is_unstocked) and self._may_stop_tracking(view)

    def _add_byproduct(self, view: IngredientView) -> None:
        key = view.ingredient.id
        line = ShelfLine(
            ingredient_id=key,
            quantity_base=None,
            new=self._new.get(key),
            display=LineDisplay(is_byproduct=True),
            stops_tracking=is_counted(view.ingredient) and self._is_only_named(view),
            produce_allergens=_produce_allergens(ShelfItem(), view, None),
        )
        self._lines.setdefault(key, line)


def _after_line(view: IngredientView, line: ShelfLine) -> IngredientView:
    row = view.ingredient
    if line.abv_permille is not None:
        label = view.contents or IngredientContents(row.id, row.bar_id)
        view = replace(view, contents=replace(label, abv_permille=line.abv_permille))
    tracking = Tracking.EXACT.value if line.defaults else row.tracking
    return replace(view, ingredient=replace(row, tracking=tracking, is_assumed=False))


def _missing_abv(item: ShelfItem, view: IngredientView) -> int | None:
    """Returns the ABV to declare for a bottle that has none, as when a recipe has created it."""
    if view.house_made or view.abv_permille is not None:
        return None
    # A list's preview fills in the ABV of the listed name, which may only be the bottle's kind.
    if item.abv_permille not in {None, abv_by_name(item.name or "")}:
        kind = _kind_of(view)
        # Drinks that ask for gin must not become alcohol-free, because real gin adds to this too.
        return None if kind and kind.abv_permille and not item.abv_permille else item.abv_permille
    if is_called_soft(view.ingredient.name, item.kind, item.group):
        return 0
    return abv_by_name(view.ingredient.name) if _kind_of(view) else None


def _produce_allergens(
    item: ShelfItem, view: IngredientView, pack: Pack | None
) -> tuple[str, ...] | None:
    """Returns the allergens to declare for food without a label that a recipe has created."""
    if view.allergens is not None or view.abv_permille:
        return None
    may_be_liqueur = view.ingredient.base_unit == "ul" and not _kind_of(view)  # `15 ml blackberry`
    if view.house_made or item.abv_permille or item.is_bottled or may_be_liqueur:
        return None
    names_fruit = cuts_of(item.name or "")  # `lemon juice` may be bottled, with sulphites.
    details = _details_of(view.ingredient, pack) if names_fruit else view.details
    check = allergen_check(replace(view, details=details), 0)
    return None if check.has_label else item.allergens or check.typical_allergens


def _measure(
    item: ShelfItem, view: IngredientView, pack: Pack | None, timezone: str
) -> tuple[int | None, Pack | None]:
    """Returns the quantity, or None if it is unknown, and any container of an assumed size."""
    row = view.ingredient
    count = Fraction(MILLIONTHS if item.amount_millionths is None else item.amount_millionths)
    count /= MILLIONTHS
    if item.unit == "unknown" or view.house_made is not None:  # Only a batch adds to that.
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
    return _measure_in_packs(item, view, pack, count, timezone)


def _measure_in_packs(
    item: ShelfItem, view: IngredientView, pack: Pack, count: Fraction, timezone: str
) -> tuple[int | None, Pack | None]:
    """Like `_measure`, for `count` containers whose size has to come from the ingredient's pack."""
    row = view.ingredient
    if pack.unit in _LOOSE and (item.unit == "pack" or item.amount_millionths is None):
        return None, None
    assumed, kind = None, _kind_of(view)
    usual = kind and usual_pack(kind, timezone)
    if item.unit == "pack":
        assumed = Pack("pack", (item.size_base or pack.size_base) * pack.bought)
    elif item.unit == CAN and pack.unit != CAN:
        assumed = Pack(CAN, min(usual_can(timezone), pack.size_base))
    elif item.amount_millionths is None:
        if row.base_unit == "ul" or kind:
            count *= pack.bought
        elif not is_counted(row) or (
            (item.name or view.is_assumed) and _is_bought_loose(view, pack)
        ):
            return None, None  # Nothing says how many `strawberries` are.
    elif item.name and (pack.unit not in {BOTTLE, CAN, WHOLE} or item.counts_whole_ones):
        # `10 limes` are ten fruits, even if the bar buys them by the crate.
        if row.base_unit == "mg":
            return None, None
        assumed = usual if usual and usual.unit != pack.unit else None
    return round(count * (assumed or pack).size_base), assumed


def _is_bought_loose(view: IngredientView, pack: Pack) -> bool:
    """Returns whether `pack` is only a berry or a pinch, which nobody buys singly."""
    row = view.ingredient
    if pack.unit != row.unit or view.own_pack:
        return False
    return row.base_unit == "mpc" and (row.unit != "piece" or is_produce(row.name))


def _kind_of(view: IngredientView) -> Kind | None:
    """Returns the kind whose sizes apply: limes that are stocked in millilitres are lime juice."""
    row, kinds = view.ingredient, library().kinds
    name, plain = kind_name_of(view), view.name.product.plain_kind
    if row.unit == "piece" and name not in kinds and is_bought_whole(view):
        fruit = FRUIT_OF_KIND[name or plain]
        return (
            replace(kinds[fruit.juice], unit="piece")
            if fruit.bought and fruit.kind not in kinds
            else None
        )
    if not name and is_pantry(row) and (view.is_assumed or not is_counted(row)):
        return kinds[plain]  # A spoonful of sugar does not come in a bottle.
    if name in FAMILIES:
        return kind_named(row.name)
    found = filter(None, map(kinds.get, (name, JUICES.get(name, ""))))
    return next((kind for kind in found if kind.base_unit == row.base_unit), None)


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


def _too_large(pointer: str, row: Ingredient) -> Denied:
    error = FieldError(pointer, f"must add up to at most {in_unit(row, QUANTITY_BASE_MAX)}")
    return Denied("invalid_movement", f"The amount of {row.name} is too large.", errors=(error,))
