"""Serves the derived views of the bars that are in use, off the event loop.

A bar's drinks and stock are loaded once. After that the node reports every row that it applies, so
a view is as new as the node's state, and needs neither a flush nor a query.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from itertools import chain
from typing import Final
from weakref import WeakValueDictionary

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.book.party_plan import PartyPlan
from bitebyte.domain.inventory.aliases import alias_scope
from bitebyte.domain.inventory.barcodes import IngredientBarcodes
from bitebyte.domain.inventory.batch_recipe import BatchRecipes
from bitebyte.domain.inventory.contents import IngredientContents
from bitebyte.domain.inventory.delivery import PurchasePrice
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.entity import Entity, Key, Tombstone
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.choices import ProductChoices
from bitebyte.domain.menu.menu_pours import MenuPours
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.translations import MenuTranslations
from bitebyte.node.node import Node
from bitebyte.repository.reads.queries import Queries
from bitebyte.service.kernel.bar_cache import BarCache
from bitebyte.service.kernel.bar_state import BarState, Results, Tables
from bitebyte.service.kernel.reads import At

BARS_CACHED_MIN: Final = 4
"""This many bars are kept whatever their size."""

BYTES_CACHED_MAX: Final = 180 * 2**20
"""Further bars are kept while they are in use and their estimated sizes total at most this. They
fit beside the rest of a node in the 512 MiB that the operator gives it by default."""

_ROW_BYTES: Final = 2_500
"""The usual size of a row. Drinks take more, and ingredients less."""

LOADS_AT_ONCE_MAX: Final = 16
"""A load takes several event loop iterations, so a busy node with many bars could not keep up if
they ran one at a time."""

THREADS: Final = 4
THREADS_PER_BAR: Final = 2
"""No bar can occupy all threads, and its guests need not wait for one slow page of its owner. More
threads would make the event loop, and so every order, wait longer for the interpreter lock."""

_SINGLE: Final = (Bar, BarKinds, BarLook, BatchRecipes, MenuPours, MenuTranslations)
_SINGLE_ROWS: Final = (*_SINGLE, PartyPlan, TabSettings)
_OF_INGREDIENTS: Final = (IngredientBarcodes, IngredientContents, IngredientDetails, PurchasePrice)
_LISTS: Final = (Ingredient, *_OF_INGREDIENTS, Product, ProductChoices, NameClaim)
"""The only name claims are the bar's aliases."""
_TYPES: Final = frozenset({*_SINGLE_ROWS, *_LISTS})
_KINDS: Final = frozenset(kind.KIND for kind in _TYPES)

_threads: Final = ThreadPoolExecutor(THREADS, thread_name_prefix="views")


class _Mirror:
    """One bar's rows as this node has applied them, and the results of its views."""

    def __init__(self, bar_id: str, tables: Tables) -> None:
        self._bar_id, self._tables, self._results = bar_id, tables, Results()
        self.changes = dict[Key, Entity]()
        """The rows and tombstones that are not in the tables yet."""
        self.turns = asyncio.Semaphore(THREADS_PER_BAR)

    @property
    def size_bytes(self) -> int:
        """Counts the views too, because staff pages and a search can triple a bar's size."""
        return sum(map(len, self._tables.values())) * _ROW_BYTES + self._results.size_bytes

    def state(self) -> BarState:
        if self.changes:
            self._tables = _with_rows(self._tables, self.changes)
            self.changes = {}
        return BarState(self._bar_id, self._tables, self._results)


def _with_rows(tables: Tables, rows: Mapping[Key, Entity]) -> Tables:
    changed = {kind: dict(tables[kind]) for kind in {key.kind for key in rows}}
    for key, row in rows.items():
        if type(row) is Tombstone:
            changed[key.kind].pop(key.parts[-1], None)
        else:
            changed[key.kind][key.parts[-1]] = row
    return {**tables, **changed}


class BarViews:
    """It authorises nothing, so no view may depend on who asks. It is a `RowListener`."""

    def __init__(self, node: Node, queries: Queries, now_s: Callable[[], float]) -> None:
        self._node, self._queries, self._now_s = node, queries, now_s
        self._loading = WeakValueDictionary[str, asyncio.Lock]()
        self._loads = asyncio.Semaphore(LOADS_AT_ONCE_MAX)
        self._backlogs = dict[str, dict[Key, Entity]]()
        """For each bar that is loading, the changes that its queries may miss."""
        self.note_reset()

    async def read[*Args, T](
        self, bar_id: str, view: Callable[[BarState, *Args], T], *arguments: *Args
    ) -> At[T]:
        """Returns the view as of the node's applied index. Raises DatabaseUnavailable."""
        mirror = await self._mirror(bar_id)
        if result := mirror.state().current(view, arguments):
            return At(result.value, self._node.applied_index)
        async with mirror.turns:
            state, index = (await self._mirror(bar_id)).state(), self._node.applied_index
            loop = asyncio.get_running_loop()
            value = await loop.run_in_executor(_threads, lambda: state.view(view, *arguments))
        if self._owners.get(bar_id) is mirror:
            self._cache.put(bar_id, mirror, size=mirror.size_bytes)
        return At(value, index)

    def note_reset(self) -> None:
        self._cache = BarCache[_Mirror](
            self._now_s, count_min=BARS_CACHED_MIN, size_max=BYTES_CACHED_MAX
        )
        self._owners = WeakValueDictionary[str, _Mirror]()
        """The cached bars, by the first key part of each of their rows."""

    def note_changes(self, changes: Iterable[Entity]) -> None:
        unplaced = list[tuple[Key, Entity]]()
        for row in changes:
            if type(row) in _TYPES or (type(row) is Tombstone and row.target.kind in _KINDS):
                key = row.key
                for backlog in self._backlogs.values():
                    backlog[key] = row
                if not self._place(key, row):
                    unplaced.append((key, row))
        for key, row in unplaced:  # A new ingredient's details may come before it.
            self._place(key, row)

    def _place(self, key: Key, row: Entity) -> bool:
        if (mirror := self._owners.get(key.parts[0])) is None:
            if (mirror := self._owners.get(getattr(row, "bar_id", ""))) is None:
                return False
            self._owners[key.parts[0]] = mirror
        mirror.changes[key] = row
        return True

    async def _mirror(self, bar_id: str) -> _Mirror:
        while (mirror := self._owners.get(bar_id)) is None:
            async with self._loading.setdefault(bar_id, asyncio.Lock()), self._loads:
                if bar_id not in self._owners:
                    await self._load(bar_id)
        self._cache.put(bar_id, mirror, size=mirror.size_bytes)
        return mirror

    async def _load(self, bar_id: str) -> None:
        """Loads nothing if the node's state is replaced meanwhile. The queries may see different
        flushes, but the backlog has the latest version of every row in which those differ."""
        owners, unflushed = self._owners, self._node.listen_to_rows(self)
        backlog = self._backlogs[bar_id] = {x.key: x for x in unflushed if x.key.kind in _KINDS}
        try:
            single = await self._node.rows([kind.at(bar_id) for kind in _SINGLE_ROWS])
            listed = await self._queries.bar_rows.of_kinds(bar_id, _LISTS)
            rows = chain(single.values(), listed)
            tables = await asyncio.get_running_loop().run_in_executor(_threads, _tables_of, rows)
        finally:
            del self._backlogs[bar_id]
        if owners is self._owners:
            mirror = _Mirror(bar_id, tables)
            ids = (bar_id, alias_scope(bar_id), *tables[Ingredient.KIND], *tables[Product.KIND])
            owners.update(dict.fromkeys(ids, mirror))
            self._cache.put(bar_id, mirror, size=mirror.size_bytes)
            self.note_changes(backlog.values())


def _tables_of(rows: Iterable[Entity]) -> Tables:
    tables = defaultdict[str, dict[str, Entity]](dict)
    for row in rows:
        tables[row.KIND][row.key.parts[-1]] = row
    return {kind: tables[kind] for kind in _KINDS}
