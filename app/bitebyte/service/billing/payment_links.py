"""Creates checkout pages at a payment provider, and polls the provider for the result.

Polling works without a public address for the bar, and never trusts what a browser reports.
"""

import asyncio
from collections.abc import Callable, Mapping
from typing import Final

import structlog

from bitebyte.domain.admin.stored_secrets import provider_place
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.billing.payment_links import (
    PENDING,
    AddPaymentLink,
    EndPaymentLink,
    PaymentLink,
    check_link,
)
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.billing.tab import Tab
from bitebyte.domain.billing.till_requests import TillKey
from bitebyte.domain.kernel.results import Refusal
from bitebyte.service.bars.bars import Bars
from bitebyte.service.billing.payment_provider import Charge, PaymentProvider, ProviderError
from bitebyte.service.billing.poll_schedule import PollSchedule
from bitebyte.service.billing.stripe import Stripe
from bitebyte.service.billing.tabs import BarRequestContext, Seen, Tabs
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.keyring import KeyMissing
from bitebyte.service.kernel.leader_tasks import poll_while_leader
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tab_reads import load_tab
from bitebyte.service.outbound.call_limit import OutboundCallLimiter
from bitebyte.service.outbound.public_client import PublicClient

log = structlog.get_logger()

PROVIDERS: Final[Mapping[str, Callable[[PublicClient, str, str], PaymentProvider]]] = {
    "stripe": Stripe
}
"""Provider factories by name. Each takes a client, the API's URL and the secret key."""

LINK_LIFETIME_MS: Final = 35 * 60 * 1000
"""Stripe requires at least 30 minutes, by its own clock."""
ASKED_FOR_MS: Final = 7 * 24 * 3600 * 1000
"""If the provider is still failing at this age, polling stops. A user can still check the link."""
LOOK_EVERY_S: Final = 5.0
LINKS_AT_ONCE_MAX: Final = 20
"""Stays below Stripe's rate limit per second. Remaining links are handled in later polls."""

_BEFORE_ALL_IDS: Final = "00000000-0000-0000-0000-000000000000"


class PaymentLinks:
    """Open to anyone who may see the tab. The leader polls in case the guest closed the page."""

    def __init__(self, backend: Backend, client: PublicClient) -> None:
        self._backend = backend
        self._bars = Bars(backend)
        self._tabs = Tabs(backend, self._bars)
        self._client = client
        self._calls_out = OutboundCallLimiter()
        self._after_id = _BEFORE_ALL_IDS
        self._schedule = PollSchedule()

    async def create(
        self, asking: BarRequestContext, command: AddPaymentLink, key: str, site_url: str
    ) -> At[PaymentLink]:
        """Raises Busy, Denied `provider_failed`, or any refusal of `AddPaymentLink`."""
        found = await self._tabs.tab(asking, command.tab_id)
        tab, bar, caller = found.value.it, found.value.bar, asking.caller
        key = await self._scoped_key(found.value, key)
        if await self._backend.row(TillKey, (bar.id, key), ReadIntent()) is not None:
            return await self._tabs.propose(caller, bar, command, key)
        charge = Charge(
            command.amount_minor + command.tip_minor,
            tab.currency,
            f"{bar.name}, tab {tab.number}",
            f"{site_url}/bars/{bar.slug}/tab",
            self._backend.now_ms() + LINK_LIFETIME_MS,
        )
        try:
            check_link(await load_tab(self._backend, tab.id) or tab, command)
            with self._calls_out.of(caller):
                made = await (await self._provider(bar)).create(charge)
        except Refusal as refusal:
            raise Denied.from_refused(refusal.refused, found.index) from None
        except ProviderError as error:
            raise Denied("provider_failed", str(error)) from None
        return await self._tabs.propose(
            caller, bar, command, key, reference=made.reference, url=made.url
        )

    async def _scoped_key(self, seen: Seen[Tab], key: str) -> str:
        """Staff share idempotency keys. Client keys have no spaces, so guests cannot collide."""
        own = f"{seen.viewer_id} {key}"
        if not seen.is_staff:
            return own
        is_from_before = await self._backend.rows([TillKey.at(seen.bar.id, own)])
        return own if is_from_before else f"staff {key}"

    async def check(self, asking: BarRequestContext, link_id: str) -> At[PaymentLink]:
        """Polls the provider now and books a payment. Raises Busy, or Denied `provider_failed`."""
        found = await self._tabs.of_tab(asking, PaymentLink, link_id)
        link = found.value.it
        try:
            with self._calls_out.of(asking.caller):
                ended = None if link.receipt_id else await self._ask(found.value.bar, link)
        except ProviderError as error:
            raise Denied("provider_failed", str(error)) from None
        return ended or At(link, found.index)

    async def run(self) -> None:
        """Polls pending links while this node is the leader. Runs until cancelled."""
        await poll_while_leader(self._backend, self.look, every_s=LOOK_EVERY_S, work="payments")

    async def look(self) -> None:
        """Polls the next batch of pending links. Raises NodeError or RepositoryError."""
        if self._after_id == _BEFORE_ALL_IDS:
            self._schedule.end_round()
        links = await self._backend.queries.tabs.pending_links(self._after_id, LINKS_AT_ONCE_MAX)
        self._after_id = links[-1].id if len(links) == LINKS_AT_ONCE_MAX else _BEFORE_ALL_IDS
        await asyncio.gather(*map(self._follow, links))

    async def _follow(self, link: PaymentLink) -> None:
        must_cancel = await self._exceeds_balance(link)
        if not self._schedule.take_turn(
            link.id, link.created_at_ms, self._backend.now_ms(), must_cancel=must_cancel
        ):
            return
        bar = (await self._bars.find(link.bar_id, ReadIntent(), even_suspended=True)).value
        try:
            await self._ask(bar, link)
        except KeyMissing:
            return  # The link may be paid, so keep polling until the key is back.
        except ProviderError as error:
            if self._backend.now_ms() - link.created_at_ms > ASKED_FOR_MS:
                log.warning("payment_link.given_up", link_id=link.id, reason=str(error))
                await self._tabs.propose(None, bar, EndPaymentLink(link_id=link.id, is_paid=False))

    async def _ask(self, bar: Bar, link: PaymentLink) -> At[PaymentLink] | None:
        provider = await self._provider(bar)
        found = await provider.look_up(link.reference)
        if found.status == PENDING and await self._exceeds_balance(link):
            try:
                found = await provider.cancel(link.reference)
            except ProviderError:  # The guest or another node came first, or the next poll retries.
                found = await provider.look_up(link.reference)
        if found.status in {PENDING, link.status}:
            return None
        command = EndPaymentLink(
            link_id=link.id, is_paid=found.status == "paid", reference=found.payment_reference
        )
        return await self._tabs.propose(None, bar, command)

    async def _exceeds_balance(self, link: PaymentLink) -> bool:
        """Returns whether the tab's balance has dropped, so that the link would overcharge."""
        tab = await load_tab(self._backend, link.tab_id)
        return tab is not None and link.amount_minor > tab.balance_minor

    async def _provider(self, bar: Bar) -> PaymentProvider:
        settings = await self._backend.row_or(TabSettings(bar.id))
        if settings.provider not in PROVIDERS:
            raise ProviderError("This bar has no payment provider.")
        url = settings.provider_url
        secret = self._backend.keyring.open(settings.provider_secret, provider_place(bar.id, url))
        return PROVIDERS[settings.provider](self._client, url, secret)
