"""Opens and finds bars, and checks a caller's role at a bar."""

from collections.abc import Awaitable, Callable, Iterable
from functools import partial
from typing import Final

from bitebyte.domain.accounts.moderation_status import BAR_SUSPENDED, BarStanding
from bitebyte.domain.bars.bar import Bar, BarKind
from bitebyte.domain.bars.bar_commands import OpenBar, SetOrdering
from bitebyte.domain.bars.business_day_commands import SetDayBegin
from bitebyte.domain.bars.business_days import NEW_BARS_BEGIN_AT, BusinessDays
from bitebyte.domain.bars.membership import BarMember, StaffRole
from bitebyte.domain.kernel.creation_keys import CreationKey
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.kernel.preconditions import FieldRead
from bitebyte.repository.types import Page
from bitebyte.service.bars.business_days import first_day_to_change
from bitebyte.service.bars.quotas import Quotas
from bitebyte.service.bars.slugs import SlugFinder
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.creation_retries import create_once
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.preconditions import until_unchanged, watch
from bitebyte.service.kernel.reads import At, ReadIntent

ADDRESS_TRIES_MAX: Final = 5
"""Attempts to claim a generated slug when bars of the same name are opened concurrently."""


class Bars:
    """Wherever a method takes `bar_ref`, that is a bar's id or slug."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self.addresses = SlugFinder(backend)
        self.quotas = Quotas(backend)

    @property
    def backend(self) -> Backend:
        return self._backend

    async def open(
        self,
        caller: Caller,
        *,
        name: str,
        slug: str | None,
        currency: str,
        timezone: str,
        day_begins_at: str | None,
        kind: BarKind = "venue",
        idempotency_key: str = "",
    ) -> At[Bar]:
        """Opens a bar owned by the caller. Without a slug, a free one is derived from the name.

        Business days start at `day_begins_at` (HH:MM). The default is `NEW_BARS_BEGIN_AT`. Raises
        Denied `slug_taken` or `merchant_required`.
        """

        async def create(free_slug: str, *, once: CreationKey | None) -> At[Bar]:
            async with self.quotas.opening_bar(caller.account_id) as unchanged:
                command = OpenBar(
                    name=name,
                    slug=free_slug,
                    currency=currency,
                    timezone=timezone,
                    day_begins_at=day_begins_at or NEW_BARS_BEGIN_AT,
                    kind=kind,
                    once=once,
                    unchanged=unchanged,
                )
                return await self._backend.propose(caller, command)

        async def find(bar_id: str) -> Bar:
            return (await self.find_as_owner(caller, bar_id, ReadIntent())).value

        return await create_once(
            self._backend,
            caller,
            idempotency_key,
            typed=("bar", name, slug, currency, timezone, day_begins_at, kind),
            create=lambda once: self._at_free_slug(partial(create, once=once), name, slug),
            find=find,
        )

    async def _at_free_slug(
        self, create: Callable[[str], Awaitable[At[Bar]]], name: str, slug: str | None
    ) -> At[Bar]:
        seen = ReadIntent()
        for tries_left in reversed(range(ADDRESS_TRIES_MAX)):
            free = slug or (await self.addresses.propose(name, seen)).value
            try:
                return await until_unchanged(self._backend, partial(create, free))
            except Denied as denied:
                if slug is not None or denied.code != "slug_taken" or not tries_left:
                    raise
                seen = ReadIntent(min_index=denied.index or 0)
        raise AssertionError("the last try returns or raises")

    async def business_days(self, bar_id: str) -> BusinessDays:
        """Returns the bar's current setting for the start of its business days."""
        return await self._backend.row_or(BusinessDays(bar_id))

    async def business_days_of(self, bar_ids: Iterable[str]) -> dict[str, BusinessDays]:
        keys = {bar_id: BusinessDays.at(bar_id) for bar_id in bar_ids}
        rows = await self._backend.rows(keys.values())
        return {bar_id: _days_in(rows.get(key), bar_id) for bar_id, key in keys.items()}

    async def set_day_begin(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, begins_at: str
    ) -> At[BusinessDays]:
        """Starts business days at `begins_at` (HH:MM), from the first day that can still change.
        Raises Denied `bar_not_found` or `owner_required`."""
        bar = (await self.find_as_owner(caller, bar_ref, intent)).value

        async def attempt() -> At[BusinessDays]:
            from_day, unchanged = await self.day_to_change(bar, begins_at=begins_at)
            command = SetDayBegin(
                bar_id=bar.id, day_begins_at=begins_at, from_day=from_day, unchanged=unchanged
            )
            return await self._backend.propose(caller, command)

        return await until_unchanged(self._backend, attempt)

    async def day_to_change(
        self, bar: Bar, *, begins_at: str | None = None, timezone: str | None = None
    ) -> tuple[str, tuple[FieldRead, ...]]:
        """Returns the first business day that can get a new start time or time zone, and the
        precondition of the command that gives it one."""
        unchanged = await watch(self._backend, (bar.key, "timezone"), (BusinessDays.at(bar.id), ""))
        zone, days = (await self._backend.row_or(bar)).timezone, await self.business_days(bar.id)
        day = first_day_to_change(
            self._backend.now_ms(), zone, days, begins_at or days.begins_at, new_timezone=timezone
        )
        return day.isoformat(), unchanged

    async def set_ordering(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        is_paused: bool | None,
        accepts_at_once: bool | None,
        accept_within_s: int | None,
        open_orders_max: int | None,
    ) -> At[Bar]:
        """Changes how the bar takes orders. None leaves a field unchanged. Raises Denied
        `bar_not_found`, `owner_required` or `invalid_bar`."""
        found = await self.find_as_staff(caller, bar_ref, intent)
        return await self._backend.propose(
            caller,
            SetOrdering(
                bar_id=found.value.id,
                is_paused=is_paused,
                accepts_at_once=accepts_at_once,
                accept_within_s=accept_within_s,
                open_orders_max=open_orders_max,
            ),
        )

    async def page(self, intent: ReadIntent, *, limit: int, cursor: str | None) -> At[Page[Bar]]:
        """Returns the listed bars, sorted by name. Raises InvalidCursor."""
        index = await self._backend.settle_flushed(intent)
        return At(await self._backend.queries.bars(limit, cursor), index)

    async def find(
        self, bar_ref: str, intent: ReadIntent, *, even_suspended: bool = False
    ) -> At[Bar]:
        """Finds a bar by id or slug. Raises Denied `bar_not_found` or `bar_suspended`."""
        index = await self._backend.settle(intent)
        bar = await self._look(bar_ref)
        if bar is None and not intent.denies_at_once:
            await self._backend.catch_up()
            index = await self._backend.settle(intent)
            bar = await self._look(bar_ref)
        if bar is None:
            raise bar_not_found()
        if bar.is_paused:
            standing = await self._backend.row_or(BarStanding(bar.id))
            if standing.deleted_at_ms is not None:
                raise bar_not_found()
            if standing.is_suspended and not even_suspended:
                raise Denied("bar_suspended", BAR_SUSPENDED)
        return At(bar, index)

    def id_at_once(self, bar_ref: str) -> str | None:
        """Returns the id that `bar_ref` stands for, or None if it is a slug that is not cached."""
        if is_id(bar_ref):
            return bar_ref
        claim = self._backend.node.row_in_memory(_slug_key(bar_ref))
        return claim.holder_id if isinstance(claim, NameClaim) else None

    def find_at_once(self, bar_ref: str) -> Bar | None:
        """The non-blocking fast path of `find`. None means unknown, not missing."""
        bar_id = self.id_at_once(bar_ref)
        if not bar_id:
            return None
        bar = self._backend.node.row_in_memory(Key(Bar.KIND, (bar_id,)))
        # A paused bar may be suspended, which only `find` checks.
        return bar if isinstance(bar, Bar) and not bar.is_paused else None

    async def find_as_staff(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[Bar]:
        """Returns the bar if the caller works there. Otherwise raises Denied `bar_not_found`."""
        found = await self.find(bar_ref, intent)
        if not await self.is_staff(caller, found.value.id, intent):
            raise bar_not_found()
        return found

    async def find_as_owner(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[Bar]:
        """Returns the bar if the caller owns it. Raises Denied `owner_required` for other staff,
        and `bar_not_found` for everyone else."""
        found = await self.find_as_staff(caller, bar_ref, intent)
        member = await self._backend.row(BarMember, (found.value.id, caller.account_id), intent)
        if member is None or member.role != StaffRole.OWNER:
            raise Denied("owner_required", "Only an owner of the bar can do this.")
        return found

    async def is_staff(self, caller: Caller, bar_id: str, intent: ReadIntent) -> bool:
        member = await self._backend.row(BarMember, (bar_id, caller.account_id), intent)
        return member is not None and bool(member.role)

    async def _look(self, bar_ref: str) -> Bar | None:
        found = self.find_at_once(bar_ref)
        if found is not None:
            return found
        bar_id = bar_ref
        if not is_id(bar_ref):
            bar_id = (await self._backend.row_or(NameClaim("slug", bar_ref, ""))).holder_id
        if not bar_id:
            return None
        return await self._backend.row(Bar, (bar_id,), ReadIntent(denies_at_once=True))


def bar_not_found() -> Denied:
    """Returns the error for a bar that does not exist or is hidden from the caller."""
    return Denied("bar_not_found", "This bar does not exist.")


def _days_in(row: Entity | None, bar_id: str) -> BusinessDays:
    return row if isinstance(row, BusinessDays) else BusinessDays(bar_id)


def _slug_key(slug: str) -> Key:
    return Key(NameClaim.KIND, ("slug", slug))
