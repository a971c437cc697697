"""Saves what an owner says about bottles, such as what they count as, with Undo."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.idempotency import kept_row, live_record, record_keys
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.menu.product import Product
from bitebyte.domain.shelf.kind_changes import ChangeKinds, KindsChange
from bitebyte.service.bars.bars import Bars
from bitebyte.service.inventory.resolver import Resolver, read_resolver
from bitebyte.service.inventory.usual_links import links_for_change
from bitebyte.service.kernel.backend import Backend, Done
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.catalogue import all_products
from bitebyte.service.kernel.errors import Denied, ingredient_not_found
from bitebyte.service.kernel.preconditions import until_unchanged, watch
from bitebyte.service.kernel.reads import Consistency, ReadIntent
from bitebyte.service.kernel.request_hashes import request_hash
from bitebyte.service.kernel.staff_idempotency import StaffRequest, already_done, staff_request
from bitebyte.service.shelf.bottle_answers import BottleAnswer, plan_answers
from bitebyte.service.shelf.counts_as_plan import CountsAsMode, plan_counts_as
from bitebyte.service.shelf.kind_review import plan_review

_LATEST: Final = ReadIntent(Consistency.LINEARIZABLE)

Plan = Callable[[Resolver, Sequence[Product]], KindsChange]
"""Decides a change from the bar's ingredients and all its drinks. It runs in a thread."""


@dataclass(frozen=True)
class KindChanges:
    """For owners. A change returns its log index, and raises Denied as
    `ChangeKinds` is refused."""

    _backend: Backend
    _bars: Bars

    async def counts_as(
        self,
        caller: Caller,
        bar_ref: str,
        ingredient_id: str,
        name: str,
        mode: CountsAsMode,
        *,
        idempotency_key: str,
    ) -> int:
        """Also raises Denied `ingredient_not_found` or `validation_failed`."""

        def plan(resolver: Resolver, products: Sequence[Product]) -> KindsChange:
            if (bottle := resolver.by_id.get(ingredient_id)) is None:
                raise ingredient_not_found("/ingredient_id")
            return plan_counts_as(resolver, products, bottle, name, mode)

        typed = ("counts_as", ingredient_id, name, mode)
        return await self._apply(caller, bar_ref, plan, typed, idempotency_key=idempotency_key)

    async def accept_review(self, caller: Caller, bar_ref: str, *, idempotency_key: str) -> int:
        def plan(resolver: Resolver, products: Sequence[Product]) -> KindsChange:
            return plan_review(resolver.kinds, products)

        return await self._apply(caller, bar_ref, plan, "review", idempotency_key=idempotency_key)

    async def answer(
        self, caller: Caller, bar_ref: str, answers: Sequence[BottleAnswer], *, idempotency_key: str
    ) -> int:
        """Saves all of these answers to To check, or none. Also raises as `plan_answers` does."""
        plan, typed = partial(plan_answers, answers=answers), ("answers", tuple(answers))
        return await self._apply(caller, bar_ref, plan, typed, idempotency_key=idempotency_key)

    async def _apply(
        self, caller: Caller, bar_ref: str, plan: Plan, typed: object, *, idempotency_key: str
    ) -> int:
        """Proposes the planned change, and plans again if the kinds or the menu have changed
        meanwhile. `typed` is the request, which a retry with the same key must repeat."""
        backend = self._backend
        bar = (await self._bars.find_as_owner(caller, bar_ref, _LATEST)).value
        request = self._request(caller, bar, idempotency_key, typed)

        async def attempt() -> Done[KindsChange]:
            if done := await already_done(backend, request, KindsChange):
                return done
            read = ((BarKinds.at(bar.id), ""), (Bar.at(bar.id), "menu_version"))
            unchanged = await watch(backend, *read)
            resolver = await read_resolver(backend, bar)
            products = (await backend.views.read(bar.id, all_products)).value
            change = await asyncio.to_thread(plan, resolver, products)
            command = ChangeKinds(
                bar_id=bar.id,
                change=change,
                idempotency_key=request.idempotency_key,
                request_hash=request.request_hash,
                usual_links=links_for_change(change),
                unchanged=unchanged,
            )
            return await backend.propose(caller, command)

        return (await until_unchanged(backend, attempt, has_callers_version=True)).index

    async def undo(self, caller: Caller, bar_ref: str, idempotency_key: str) -> int:
        """Undoes the change that was sent with this key. Also raises Denied `not_reversible`."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, _LATEST)).value
        first = self._request(caller, bar, idempotency_key, None)
        records, key = Rows(), record_keys(first)[0]
        records.store((await self._backend.rows([key])).values())
        record = live_record(records, key.parts[0], key.parts[1], first.at_ms)
        if (change := record and kept_row(record.answer, KindsChange)) is None:
            raise Denied("not_reversible", "Only a change of the last 24 hours can be undone.")
        # Clients cannot send a key with a space, so this one is the Undo's alone.
        request = self._request(caller, bar, f"undo kinds {idempotency_key}", "undo")
        command = ChangeKinds(
            bar_id=bar.id,
            change=change,
            idempotency_key=request.idempotency_key,
            request_hash=request.request_hash,
        )
        return (await self._backend.propose(caller, command)).index

    def _request(self, caller: Caller, bar: Bar, key: str, typed: object) -> StaffRequest:
        hash_for = partial(request_hash, target_id=bar.id, typed=typed)
        return staff_request(self._backend, bar.id, caller.account_id, key, hash_for)
