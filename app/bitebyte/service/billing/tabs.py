"""Authorises reads of tabs, receipts and daily reports, and proposes all commands on them."""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

import msgspec

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.admin.stored_secrets import provider_place
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.bars.tables import FloorPlan, find_table
from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.next_tab import NextTab, next_tab
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.billing.settings_commands import SetPaymentProvider
from bitebyte.domain.billing.tab import SERVINGS_LEVEL, OrderTabs, Tab, TabHolder
from bitebyte.domain.billing.tab_access import as_seen_by, reader_ids
from bitebyte.domain.billing.tab_commands import RequestBill
from bitebyte.domain.billing.till import Receipt, Till, TillReport
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.view import View, find_or
from bitebyte.repository.types import Page
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.business_days import business_day
from bitebyte.service.bars.former_staff import past_tenure_ms, was_served
from bitebyte.service.kernel.backend import Backend, Done
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.request_hashes import command_hash
from bitebyte.service.kernel.tab_reads import compute_on_rows, load_tab


class BarRequestContext(msgspec.Struct, frozen=True):
    """The context of a request: its caller, the bar and the required read consistency."""

    caller: Caller
    bar_ref: str
    intent: ReadIntent


class Seen[T](msgspec.Struct, frozen=True):
    """A value with the context needed to show it to the caller. Only staff get `names`."""

    it: T
    bar: Bar
    viewer_id: str
    is_staff: bool
    names: Mapping[str, str]
    own_tab_id: str
    """The tab that takes the viewer's next order, if that tab is open."""


@dataclass(frozen=True)
class Tabs:
    """Methods raise Denied `owner_required`, or `*_not_found` for what the caller may not see."""

    _backend: Backend
    _bars: Bars

    async def book[E: Entity](
        self, asking: BarRequestContext, command: Command[E], key: str = "", **found_out: object
    ) -> At[Seen[E]]:
        """Proposes a staff command. With an idempotency key, retries take effect only once."""
        bar = await self._as_staff(asking)
        done = await self.propose(asking.caller, bar, command, key, **found_out)
        seen = await self._seen(asking, bar, done.value, [done.value])
        return done.to(lambda _: seen)

    async def correct(
        self, asking: BarRequestContext, command: CorrectTab, key: str, *, is_poured: bool
    ) -> At[Seen[Tab]]:
        """Books a correction. During a rolling upgrade, a made drink stays used anyway, so the void
        goes ahead without `is_poured`."""
        is_supported = self._backend.node.cluster.cluster_version >= SERVINGS_LEVEL
        return await self.book(asking, command, key, is_poured=is_poured and is_supported)

    async def request_bill(self, asking: BarRequestContext, tab_id: str) -> At[Seen[Tab]]:
        """Asks for the bill of a tab that the caller may see. Raises Denied `tab_settled`."""
        seen = (await self.tab(asking, tab_id)).value
        done = await self.propose(asking.caller, seen.bar, RequestBill(tab_id=tab_id))
        seen = await self._seen(asking, seen.bar, done.value, [done.value])
        return done.to(lambda _: seen)

    async def set_provider(
        self, asking: BarRequestContext, *, provider: str, url: str, secret: str
    ) -> At[Seen[TabSettings]]:
        """Sets the provider for new payment links, and encrypts its secret."""
        place = provider_place((await self._as_staff(asking)).id, url)
        stored = self._backend.keyring.seal(secret, place)
        return await self.book(
            asking, SetPaymentProvider(provider=provider, url=url, secret=stored)
        )

    async def propose[E: Entity](
        self,
        by: Caller | None,
        bar: Bar,
        command: Command[E],
        key: str = "",
        **found_out: object,
    ) -> Done[E]:
        """Fills in the command's `request` and proposes it. The fields in `found_out` are left out
        of the request hash, so they may differ in a retry."""
        at_ms = self._backend.now_ms()
        day = business_day(at_ms, bar.timezone, await self._bars.business_days(bar.id))
        digest = command_hash(command) if key else ""
        request = TillRequest(bar.id, day.isoformat(), key, digest)
        complete = msgspec.structs.replace(command, at_ms=at_ms, request=request, **found_out)
        return await self._backend.propose(by, complete)

    async def public_settings(self, bar_ref: str, intent: ReadIntent) -> At[TabSettings]:
        """Returns the settings without authorisation. Expose only their public fields."""
        bar = await self._bars.find(bar_ref, intent)
        return At(await self._backend.row_or(TabSettings(bar.value.id)), bar.index)

    async def settings(self, asking: BarRequestContext) -> At[TabSettings]:
        return await self.public_settings((await self._as_staff(asking)).id, asking.intent)

    async def tab(self, asking: BarRequestContext, tab_id: str) -> At[Seen[Tab]]:
        """Returns a tab, for staff and for customers who may read and pay all of it."""
        return await self.of_tab(asking, Tab, tab_id)

    async def readable_tab(self, asking: BarRequestContext, tab_id: str) -> At[Seen[Tab]]:
        """Returns as much of a tab as the caller may read."""
        found = await self._of_tab(asking, Tab, tab_id, lambda tab: tab.customer_ids)
        if found.value.is_staff:
            return found
        return found.to(
            lambda seen: msgspec.structs.replace(seen, it=as_seen_by(seen.it, seen.viewer_id))
        )

    async def of_order(self, order_id: str) -> list[Tab]:
        """Returns every tab that the order has been on, without authorisation."""
        ids = (await self._backend.row_or(OrderTabs(order_id))).tab_ids
        return [tab for one in ids if (tab := await load_tab(self._backend, one)) is not None]

    async def of_tab[E: Entity](
        self, asking: BarRequestContext, kind: type[E], row_id: str
    ) -> At[Seen[E]]:
        """Returns a tab, or a row with a `tab_id`, if the caller may read that whole tab."""
        return await self._of_tab(asking, kind, row_id, reader_ids)

    async def _of_tab[E: Entity](
        self,
        asking: BarRequestContext,
        kind: type[E],
        row_id: str,
        customers_of: Callable[[Tab], Container[str]],
    ) -> At[Seen[E]]:
        caller, intent = asking.caller, asking.intent
        try:
            bar = await self._bars.find(asking.bar_ref, intent)
        except Denied:
            raise _not_found(kind) from None
        for is_second_look in (False, True):
            if is_second_look and not intent.denies_at_once:
                await self._backend.catch_up()
            row = await self._backend.row(kind, (row_id,), intent)
            tab = row and await load_tab(self._backend, getattr(row, "tab_id", row_id))
            if row is None or tab is None or tab.bar_id != bar.value.id:
                break
            row = tab if isinstance(tab, kind) else row
            seen = await self._seen(asking, bar.value, row, [row])
            if seen.is_staff or (
                caller.account_id in customers_of(tab)
                and await self._own_among(bar.value, caller.account_id, (tab,))
            ):
                return At(seen, bar.index)
        raise _not_found(kind)

    async def page(
        self,
        asking: BarRequestContext,
        status: str,
        limit: int,
        cursor: str | None,
        number: int | None = None,
    ) -> At[Seen[Page[Tab]]]:
        bar = await self._as_staff(asking)
        index = await self._backend.settle_flushed(asking.intent)
        page = await self._backend.queries.tabs.tabs(bar.id, status, limit, cursor, number)
        return At(await self._seen(asking, bar, page, page.items), index)

    async def own(
        self, asking: BarRequestContext, limit: int, cursor: str | None
    ) -> At[Seen[Page[Tab]]]:
        """Lists the tabs that have the caller's drinks, as far as the caller may read them."""
        bar = (await self._bars.find(asking.bar_ref, asking.intent)).value
        index = await self._backend.settle_flushed(asking.intent)
        own_id = asking.caller.account_id
        page = await self._backend.queries.tabs.tabs_of_customer(bar.id, own_id, limit, cursor)
        tabs = await self._own_among(bar, own_id, page.items)
        seen = await self._seen(asking, bar, page, tabs)
        if not seen.is_staff:
            tabs = tuple(as_seen_by(tab, own_id) for tab in tabs)
        return At(msgspec.structs.replace(seen, it=Page(tabs, page.next_cursor)), index)

    async def next_tab(
        self, caller: Caller | None, bar_ref: str, intent: ReadIntent, table_id: str | None
    ) -> At[tuple[NextTab, TabSettings]]:
        """Predicts the tab of the caller's next order, or of a newcomer's at the table. Expose
        only the public fields of the settings."""
        bar_id, now_ms = (await self._bars.find(bar_ref, intent)).value.id, self._backend.now_ms()
        index = await self._backend.settle(intent)
        actor_id = caller.account_id if caller else ""
        asking = Command[None](id=self._backend.ids.new_id(now_ms), at_ms=now_ms, actor_id=actor_id)

        def predict(view: View) -> tuple[NextTab, TabSettings]:
            table = find_table(find_or(view, FloorPlan(bar_id)), table_id) if table_id else None
            if table_id and table is None:
                raise Denied("table_not_found", "This table does not exist.")
            return next_tab(view, bar_id, asking, table), find_or(view, TabSettings(bar_id))

        return At(await compute_on_rows(self._backend, predict), index)

    async def receipts(
        self, asking: BarRequestContext, limit: int, cursor: str | None, number: int | None = None
    ) -> At[Seen[Page[Receipt]]]:
        bar = await self._as_staff(asking)
        index = await self._backend.settle_flushed(asking.intent)
        page = await self._backend.queries.tabs.receipts(bar.id, limit, cursor, number)
        return At(await self._seen(asking, bar, page, page.items), index)

    async def till(self, asking: BarRequestContext) -> At[Seen[Till]]:
        bar = await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)
        till = await self._backend.row_or(Till(bar.value.id))
        return At(await self._seen(asking, bar.value, till, [till]), bar.index)

    async def reports(
        self, asking: BarRequestContext, limit: int, cursor: str | None
    ) -> At[Seen[Page[TillReport]]]:
        bar = await self._bars.find_as_owner(asking.caller, asking.bar_ref, asking.intent)
        index = await self._backend.settle_flushed(asking.intent)
        page = await self._backend.queries.tabs.reports(bar.value.id, limit, cursor)
        return At(await self._seen(asking, bar.value, page, page.items), index)

    async def report(self, asking: BarRequestContext, report_id: str) -> At[Seen[TillReport]]:
        bar = await self._bars.find_as_owner(asking.caller, asking.bar_ref, asking.intent)
        report = await self._backend.row(TillReport, (report_id,), asking.intent)
        if report is None or report.bar_id != bar.value.id:
            raise _not_found(TillReport)
        return At(await self._seen(asking, bar.value, report, [report]), bar.index)

    async def _own_among(self, bar: Bar, account_id: str, tabs: Sequence[Tab]) -> tuple[Tab, ...]:
        tenure_ms = await past_tenure_ms(self._backend, bar.id, account_id)
        return tuple(
            tab
            for tab in tabs
            if account_id in tab.customer_ids and not was_served(tab, account_id, tenure_ms)
        )

    async def _as_staff(self, asking: BarRequestContext) -> Bar:
        return (await self._bars.find_as_staff(asking.caller, asking.bar_ref, asking.intent)).value

    async def _seen[T](
        self, asking: BarRequestContext, bar: Bar, it: T, rows: Sequence[Entity]
    ) -> Seen[T]:
        viewer_id = asking.caller.account_id
        is_staff = bool((await self._backend.row_or(BarMember(bar.id, viewer_id, ""))).role)
        people = {Account.at(one) for one in _people_in(rows) if one and is_staff}
        accounts = (await self._backend.rows(people)).values()
        names = {one.id: one.display_name for one in accounts if isinstance(one, Account)}
        holder = await self._backend.row_or(TabHolder(bar.id, viewer_id))
        return Seen(it, bar, viewer_id, is_staff, names, holder.tab_id)


def _not_found(kind: type[Entity]) -> Denied:
    return Denied(f"{kind.KIND}_not_found", f"This {kind.KIND.replace('_', ' ')} does not exist.")


def _people_in(rows: Iterable[Entity]) -> Iterator[str]:
    for row in rows:
        if isinstance(row, Tab):
            yield from {line.actor_id for line in row.lines}
        if isinstance(row, Receipt):
            yield row.actor_id
        if isinstance(row, TillReport):
            yield row.closed_by
        if isinstance(row, Till | TillReport):
            yield row.shift.opened_by
            yield from (movement.actor_id for movement in row.shift.movements)
