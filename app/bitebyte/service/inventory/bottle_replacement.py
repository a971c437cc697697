"""Proposes `ReplaceBottles` after a command that has emptied or restocked a home bar's bottle.

It is a command of its own because a handler cannot list the recipes that name a bottle. If it is
lost, `ReplacementSweep` repeats it. Until then, labels and orders still agree, because both go by
the stored kinds.
"""

import asyncio
from functools import cache
from typing import Final

from bitebyte.classics.library import library
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.bottle_replacement import ReplaceBottles, with_replacements
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.service.inventory.ingredient_views import with_details
from bitebyte.service.inventory.shopping import named_ids
from bitebyte.service.kernel.backend import Backend, run_hooks
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.leader_tasks import poll_while_leader
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.kernel.renames import watch_menu

ATTEMPTS_MAX: Final = 3
"""A request waits for these. If the menu keeps changing, the sweep does the work later."""

LOOK_EVERY_S: Final = 10.0
"""On a home install, this bounds how long a restocked bottle can stay off the menu."""

BARS_AT_ONCE_MAX: Final = 20
"""Each bar with kinds may load all its bottles. A sweep of 400 bars takes 200 seconds."""


class ReplacementSweep:
    """The leader runs the `after_stock` hooks for every bar in turn. This finds the moves and
    replacements that a failure or crash has lost, and those after a command without a hook, such
    as a register sale."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self._cursor: str | None = None

    async def run(self) -> None:
        """Runs until cancelled, and acts only while this node is the leader."""
        await poll_while_leader(self._backend, self.look, every_s=LOOK_EVERY_S, work="bottles")

    async def look(self) -> None:
        """Checks the next page of bars. Raises RepositoryError."""
        page = await self._backend.queries.search_bars("", BARS_AT_ONCE_MAX, self._cursor)
        self._cursor = page.next_cursor
        for bar in page.items:
            await run_hooks(self._backend.after_stock, bar.id)


async def replace_empty_bottles(backend: Backend, bar_id: str) -> int:
    """Returns the log index of the change, or 0."""
    # This can run inside `until_unchanged`, whose calls must not nest.
    for attempt in range(1, ATTEMPTS_MAX + 1):
        try:
            command = await _command_if_due(backend, bar_id)
            return (await backend.propose(None, command)).index if command else 0
        except Denied as error:
            if error.code != "stale_version" or attempt == ATTEMPTS_MAX:
                raise
    return 0


async def _command_if_due(backend: Backend, bar_id: str) -> ReplaceBottles | None:
    kinds = await backend.row_or(BarKinds(bar_id))
    if not kinds.kinds or (bar := await backend.row(Bar, (bar_id,), ReadIntent())) is None:
        return None
    stock, relatives = dict[str, Ingredient](), dict[str, str]()
    if bar.kind == "home":
        rows = await backend.rows([Ingredient.at(key) for key in kinds.by_bottle()])
        stock = {row.id: row for row in rows.values() if isinstance(row, Ingredient)}
        relatives = await asyncio.to_thread(_relatives)  # It may load the library.
    if with_replacements(bar, kinds, stock, relatives) == kinds:
        return None
    unchanged = await watch_menu(backend, bar_id)
    await backend.settle_flushed(ReadIntent())
    products, choices, ingredients = await backend.queries.menu_rows(bar_id)
    drinks = [(product, choices.of(product.id)) for product in products]
    views = await with_details(backend, ingredients)
    # Not `stock`, which was read before the menu version and may lack a new bottle.
    named = named_ids(drinks, views) & {kept.ingredient.id for kept in views if kept.kind}
    return ReplaceBottles(
        bar_id=bar_id,
        relatives=tuple(relatives.items()),
        named_ids=tuple(sorted(named)),
        unchanged=unchanged,
    )


@cache
def _relatives() -> dict[str, str]:
    """Returns the kinds that stand in for each other, such as bourbon and rye."""
    kinds = library().kinds
    return {
        kind.name: other
        for kind in kinds.values()
        for other in kind.stand_ins
        if kind.name in kinds[other].stand_ins
    }
