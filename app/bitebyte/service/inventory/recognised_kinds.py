"""Recognises the kinds of bottles and of recipe lines by their names.

The state machine pours only the bottles whose kind is stored. A home bar stores every recognised
bottle. A venue stores those of a kind from the time that a recipe or the owner first uses it.
"""

import asyncio
from collections.abc import Collection, Iterable
from itertools import chain
from typing import NamedTuple, TypeVar

import msgspec

from bitebyte.classics.brands import KindMatch, is_plain_name, kind_named, kind_of, spirits_named
from bitebyte.classics.library import library
from bitebyte.classics.packs import usual_pack
from bitebyte.classics.shelf import identify_ingredient, is_counted, is_in_stock
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.ingredient import SETTLING_LEVEL, Ingredient, Tracking
from bitebyte.domain.inventory.kind_commands import (
    BOTTLE_CHANGES_MAX,
    BottleChange,
    RecognisedBottle,
    RecognisedField,
    SetKinds,
)
from bitebyte.domain.inventory.kinds import BAR_BOTTLES_MAX, KIND_BOTTLES_MAX, BarKinds
from bitebyte.domain.kernel.names import fold
from bitebyte.service.inventory.ingredient_views import (
    IngredientView,
    kept_ingredients,
    with_details,
)
from bitebyte.service.inventory.kinds import set_kinds
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.dry_run import dry_run
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent

T = TypeVar("T")


class AskedKind(NamedTuple):
    """The kind that a recipe line asks for, and the bottle that it names if the bar has one."""

    name: str
    base_unit: str
    bottle: IngredientView | None


def library_kind(kept: IngredientView) -> KindMatch | None:
    """Matches a bottle to the library. Its stored kind takes precedence over its name."""
    found = identify_ingredient(kept.ingredient, kept.contents)
    if kept.kind is None:
        declared = kept.house_made and kept.house_made.declared
        return None if declared and declared.counts_as == "" else found
    kind = library().kinds.get(kept.kind.name)
    if kind is None or kind.base_unit != kept.kind.base_unit:
        return None
    if found is not None and found.kind is kind:
        return found._replace(is_certain=True)
    abv_permille = kept.contents and kept.contents.abv_permille
    return KindMatch(kind, True, kind.abv_permille if abv_permille is None else abv_permille)


def kind_name_of(kept: IngredientView) -> str:
    """Returns the stored kind, or else the one that is recognised with certainty, or ""."""
    if kept.kind is not None:
        return kept.kind.name
    found = library_kind(kept)
    return found.kind.name if found is not None and found.is_certain else ""


class RecognisedKinds:
    """A bar's bottles by kind, as they will be poured once their kinds are stored."""

    def __init__(self, bar: Bar, ingredients: Collection[IngredientView]) -> None:
        self._is_home, self._timezone = bar.kind == "home", bar.timezone
        self.bottles = dict[str, list[IngredientView]]()
        """By kind, in order of preference."""
        for kept in sorted(ingredients, key=_preference):
            if name := kind_name_of(kept):
                self.bottles.setdefault(name, []).append(kept)
        for bottles in self.bottles.values() if self._is_home else ():
            if any(is_counted(kept.ingredient) for kept in bottles):
                # A placeholder joins tracked bottles only once the host tracks it. A declared
                # plain Gin is from the shelf, because a recipe would have asked for the kind.
                bottles[:] = [
                    kept
                    for kept in bottles
                    if kept.kind
                    or not self._is_placeholder(kept)
                    or (kept.contents is not None and _is_unbranded(kept))
                ]

    def _is_placeholder(self, kept: IngredientView) -> bool:
        """Returns whether the bottle may be only a name from a recipe. At home a label does not
        show that it exists, because the host confirms all labels with one tap."""
        if kept.contents is None:
            return not is_counted(kept.ingredient)
        if not self._is_home or kept.house_made or kept.ingredient.tracking != Tracking.AMPLE:
            return False
        found = library_kind(kept)
        return found is not None and usual_pack(found.kind, self._timezone) is not None

    def is_used(self, kind: str) -> bool:
        """Returns whether the bar stores the bottles of this kind."""
        return self._is_home or any(bottle.kind for bottle in self.bottles.get(kind, ()))

    def poured(self, kind: str) -> list[IngredientView]:
        """Returns the bottles of the kind that are not kept. Unless its owner has chosen, a
        venue pours only a bottle with no brand, or else the first one."""
        bottles = self.bottles.get(kind, [])
        shared = [
            bottle
            for bottle in bottles
            if (
                self._is_home or _is_unbranded(bottle) or bottle is bottles[0]
                if bottle.kind is None
                else bottle.ingredient.id not in bottle.kind.kept_ids
            )
        ]
        return shared[: KIND_BOTTLES_MAX + sum(bottle.is_replaced for bottle in shared)]

    def stated(self, text: str) -> AskedKind | None:
        """Looks up one of the bar's kinds, or one of the library's in any language."""
        name = next((name for name in self.bottles if fold(name) == fold(text)), None)
        if name is None:
            kind = kind_named(text)
            if kind is None or kind.name not in self.bottles:
                relative = kind and next(iter(self.on_label(kind.name)), None)
                return kind and AskedKind(kind.name, kind.base_unit, relative)
            name = kind.name
        bottle = min(self.poured(name) or self.bottles[name], key=lambda kept: kept.is_replaced)
        return AskedKind(name, bottle.ingredient.base_unit, bottle)

    def on_label(self, kind: str) -> list[IngredientView]:
        """Like `poured`, but with the close relative's bottles and without replaced ones."""
        relatives = (
            name
            for name, bottles in self.bottles.items()
            if kind and any(kept.kind and kept.kind.stands_in_for == kind for kept in bottles)
        )
        bottles = chain(*map(self.poured, (kind, *relatives)))
        return [kept for kept in bottles if not kept.is_replaced]

    def _of_family(self, name: str) -> AskedKind | None:
        """Reads `whiskey` as the most usual whiskey that the bar has, preferably in stock."""
        owned = [kind for kind in spirits_named(name) if self.poured(kind)]
        owned.sort(
            key=lambda kind: not any(is_in_stock(kept.ingredient) for kept in self.poured(kind))
        )
        return self.stated(owned[0]) if owned else None

    def asked_by(self, name: str, own: IngredientView | None) -> AskedKind | None:
        """Returns the kind that a line asks for by calling its ingredient `name`. `own` is the
        bar's ingredient of that name. At a venue it stays one bottle until it is a house pour."""
        asked = self.stated(name)
        if self._is_home and own is None and not (asked and asked.bottle):
            asked = self._of_family(name) or asked
        if asked is None:
            return None
        if own is None:
            return asked if asked.bottle or (self._is_home and kind_of(name)) else None
        is_poured = own in self.poured(asked.name) and (self._is_home or own.kind is not None)
        return AskedKind(asked.name, own.ingredient.base_unit, own) if is_poured else None

    def to_store(self) -> list[BottleChange]:
        """Returns the kinds that are not stored yet, within the limits of a command and a bar."""
        changes = list[BottleChange]()
        for kind, bottles in self.bottles.items():
            if self.is_used(kind):
                poured = self.poured(kind)
                changes += (
                    # The default, None, cannot undo what the owner has chosen in the meantime.
                    BottleChange(
                        bottle.ingredient.id,
                        kind,
                        None if (bottle in poured) == self._is_home else bottle not in poured,
                    )
                    for bottle in bottles
                    if bottle.kind is None
                )
                if any(bottle.kind is None and is_counted(bottle.ingredient) for bottle in poured):
                    # A placeholder never runs out, so the new bottle would never be poured.
                    changes += (
                        BottleChange(bottle.ingredient.id, is_kept=True)
                        for bottle in poured
                        if bottle.kind is not None and self._is_placeholder(bottle)
                    )
        stored = sum(bottle.kind is not None for bottle in chain(*self.bottles.values()))
        return changes[: min(BOTTLE_CHANGES_MAX, BAR_BOTTLES_MAX - stored)]


async def read_kinds(backend: Backend, bar: Bar) -> RecognisedKinds:
    await backend.settle_flushed(ReadIntent(min_index=backend.node.applied_index))
    kept = await with_details(backend, await backend.queries.ingredients_all(bar.id))
    # In a thread, because matching a large bar for the first time would delay orders.
    return await asyncio.to_thread(RecognisedKinds, bar, kept)


async def recognise_after(
    backend: Backend, caller: Caller, bar_id: str, command: AnyCommand
) -> RecognisedField:
    """Returns the kinds that the bar would lack after the command, for the command to store."""
    if backend.node.cluster.cluster_version < SETTLING_LEVEL:
        return ()
    applied = ReadIntent(min_index=backend.node.applied_index)
    bar = await backend.row(Bar, (bar_id,), applied)
    rows = await dry_run(backend, caller, command)
    stored = await backend.row_or(BarKinds(bar_id))
    kinds = next((row for row in rows if isinstance(row, BarKinds)), stored).by_bottle()
    if bar is None or (bar.kind != "home" and not kinds):
        return ()
    await backend.settle_flushed(applied)
    before = await with_details(backend, await backend.queries.ingredients_all(bar_id))
    views = {kept.ingredient.id: kept for kept in before}
    changed = {row.id: row for row in rows if isinstance(row, Ingredient)}
    declared = {row.ingredient_id: row for row in rows if isinstance(row, IngredientContents)}
    new = {key: IngredientView(row, None) for key, row in changed.items() if key not in views}
    after = [
        msgspec.structs.replace(
            kept,
            ingredient=changed.get(key, kept.ingredient),
            contents=kept.contents if kept.house_made else declared.get(key, kept.contents),
            kind=kinds.get(key),
        )
        for key, kept in (views | new).items()
    ]
    new_names = {key: fold(changed[key].name) for key in new}
    return await asyncio.to_thread(recognise_all, bar, after, new_names)


def recognise_all(
    bar: Bar, bottles: Collection[IngredientView], new_names: dict[str, str]
) -> RecognisedField:
    return tuple(
        RecognisedBottle(
            "" if change.ingredient_id in new_names else change.ingredient_id,
            change.kind,
            change.is_kept,
            new_name=new_names.get(change.ingredient_id, ""),
        )
        for change in RecognisedKinds(bar, bottles).to_store()
    )


def recognise_stocked(bar: Bar, bottles: Iterable[IngredientView]) -> RecognisedField:
    """Pours kept placeholders again, for the command that buys or starts tracking these bottles.
    A brand stays kept, because that may be the host's choice."""
    return tuple(
        RecognisedBottle(kept.ingredient.id, is_kept=False)
        for kept in bottles
        if bar.kind == "home" and kept.kind and kept.ingredient.id in kept.kind.kept_ids
        if not is_counted(kept.ingredient) and kept.house_made is None and _is_unbranded(kept)
    )


async def recognise_tracked(backend: Backend, bar: Bar, new: IngredientView) -> RecognisedField:
    """Returns the kind for the command that starts tracking the bottle."""
    if new.kind is not None and backend.node.cluster.cluster_version >= SETTLING_LEVEL:
        return await asyncio.to_thread(recognise_stocked, bar, [new])
    tracked = msgspec.structs.replace(new.ingredient, tracking=Tracking.EXACT.value)
    return await recognise_bottle(backend, bar, msgspec.structs.replace(new, ingredient=tracked))


async def recognise_bottle(backend: Backend, bar: Bar, new: IngredientView) -> RecognisedField:
    """Returns the kind for the command that leaves the bottle as `new`. It reads only the bottles
    of that kind, because a list adds hundreds at once."""
    if new.kind is not None or backend.node.cluster.cluster_version < SETTLING_LEVEL:
        return ()
    kinds = (await backend.row_or(BarKinds(bar.id))).kinds
    if bar.kind != "home" and not kinds:
        return ()
    name = await asyncio.to_thread(kind_name_of, new)  # It may load the library.
    ids = [key for kind in kinds if kind.name == name for key in kind.bottle_ids]
    stored = [kept for kept in (await kept_ingredients(backend, ids)).values() if kept.kind]
    return await asyncio.to_thread(recognise_all, bar, [*stored, new], {})


async def store_kinds_during_upgrade(
    backend: Backend, caller: Caller, bar_id: str, done: At[T]
) -> At[T]:
    """Calls `store_kinds` while commands cannot carry their `recognised` kinds yet."""
    if backend.node.cluster.cluster_version >= SETTLING_LEVEL:
        return done
    return await store_kinds(backend, caller, bar_id, done)


async def store_kinds(backend: Backend, caller: Caller, bar_id: str, done: At[T]) -> At[T]:
    """Stores the kinds that are still missing after the write `done`, and returns that with the
    later index. A bar may have bottles from before it used kinds."""
    bar = await backend.row(Bar, (bar_id,), ReadIntent(min_index=done.index))
    if bar is None or not backend.supports(SetKinds):
        return done
    if bar.kind != "home" and not (await backend.row_or(BarKinds(bar_id))).kinds:
        return done
    if not (changes := (await read_kinds(backend, bar)).to_store()):
        return done
    try:
        stored = await set_kinds(backend, caller, bar_id, changes)
    except Denied as denied:
        if denied.code != "owner_required":
            raise
        return done
    return msgspec.structs.replace(done, index=stored.index)


def _is_unbranded(kept: IngredientView) -> bool:
    found = library_kind(kept)
    return found is not None and is_plain_name(kept.ingredient.name, found.kind)


def _preference(kept: IngredientView) -> tuple[int, bool, bool, int, str]:
    bottle = kept.ingredient
    place = BAR_BOTTLES_MAX if kept.kind is None else kept.kind.bottle_ids.index(bottle.id)
    return place, not _is_unbranded(kept), not is_in_stock(bottle), bottle.created_at_ms, bottle.id
