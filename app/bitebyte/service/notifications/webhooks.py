"""Lets owners manage and test their bar's webhooks."""

from typing import Final

import msgspec

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.admin.stored_secrets import webhook_place
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.kernel.creation_keys import CreationKey
from bitebyte.domain.kernel.preconditions import FieldRead
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.notifications.webhook import Webhook, Webhooks
from bitebyte.domain.notifications.webhook_commands import AddWebhook, ChangeWebhook, RemoveWebhook
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.clock import time_text
from bitebyte.service.kernel.creation_retries import create_once
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.preconditions import until_unchanged, watch
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource
from bitebyte.service.notifications.webhook_signature import make_secret, signed_headers
from bitebyte.service.outbound.call_limit import OutboundCallLimiter
from bitebyte.service.outbound.public_client import AddressForbidden, AttemptResult, PublicClient

WEBHOOKS_OF_OWNER_MAX: Final = 50
"""The limit across all of an account's bars: the leader keeps a queue per webhook, and anyone may
be able to open bars."""


class WebhookEndpoints:
    """All methods raise Denied `bar_not_found` or `owner_required` for non-owners."""

    def __init__(
        self, backend: Backend, bars: Bars, new_token: TokenSource, client: PublicClient
    ) -> None:
        self._backend = backend
        self._bars = bars
        self._new_token = new_token
        self._client = client.for_alerts()
        self._calls_out = OutboundCallLimiter()

    async def of_bar(
        self, caller: Caller, bar_ref: str, intent: ReadIntent
    ) -> At[tuple[Webhook, ...]]:
        """Lists the bar's webhooks, oldest first."""
        bar = await self._bars.find_as_owner(caller, bar_ref, intent)
        return At(await self._all(bar.value.id), bar.index)

    async def _all(self, bar_id: str) -> tuple[Webhook, ...]:
        return (await self._backend.row_or(Webhooks(bar_id))).webhooks

    async def add(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        url: str,
        events: tuple[str, ...],
        idempotency_key: str = "",
    ) -> At[Webhook]:
        """Adds a webhook for future events. Its secret is returned only here, also to a retry.
        Raises Denied `invalid_webhook` or `webhook_limit_reached`, or Busy."""
        bar = await self._bars.find_as_owner(caller, bar_ref, intent)

        async def find(webhook_id: str) -> Webhook | None:
            for webhook in await self._all(bar.value.id):
                if webhook.id == webhook_id:
                    place = webhook_place(bar.value.id, webhook.url)
                    secret = self._backend.keyring.open(webhook.secret, place)
                    return msgspec.structs.replace(webhook, secret=secret)
            return None

        return await create_once(
            self._backend,
            caller,
            idempotency_key,
            typed=("webhook", bar.value.id, url, events),
            create=lambda once: self._add(caller, bar, intent, url, events, once),
            find=find,
        )

    async def _add(
        self,
        caller: Caller,
        bar: At[Bar],
        intent: ReadIntent,
        url: str,
        events: tuple[str, ...],
        once: CreationKey | None,
    ) -> At[Webhook]:
        await self._require_room(caller.account_id)  # before the costly check of the address
        try:
            with self._calls_out.of(caller):
                await self._client.check(url)
        except AddressForbidden as error:
            raise Denied(
                "invalid_webhook",
                f"Invalid webhook URL: the address {error}.",
                errors=(FieldError("/url", str(error)),),
            ) from None
        secret = make_secret(self._new_token())
        command = AddWebhook(
            bar_id=bar.value.id,
            url=url,
            events=events,
            secret=self._backend.keyring.seal(secret, webhook_place(bar.value.id, url)),
            after_index=bar.index,
            once=once,
        )

        async def attempt() -> At[Webhooks]:
            unchanged = await self._require_room(caller.account_id)
            return await self._backend.propose(
                caller, msgspec.structs.replace(command, unchanged=unchanged)
            )

        added = await until_unchanged(self._backend, attempt)
        return At(msgspec.structs.replace(added.value.webhooks[-1], secret=secret), added.index)

    async def _require_room(self, account_id: str) -> tuple[FieldRead, ...]:
        """Checks the owner's limit, and returns the precondition under which the count holds."""
        backend = self._backend
        unchanged = await watch(backend, (Account.at(account_id), "version"))
        await backend.settle_flushed(ReadIntent())
        bar_ids = await backend.queries.access.workplace_ids(account_id)
        unchanged += await watch(backend, *((Webhooks.at(one), "") for one in bar_ids))
        await backend.settle_flushed(ReadIntent())
        if await backend.queries.webhook_count(account_id) >= WEBHOOKS_OF_OWNER_MAX:
            raise Denied(
                "webhook_limit_reached",
                f"Your bars have reached the limit of {WEBHOOKS_OF_OWNER_MAX} webhooks in total. "
                "Remove one first.",
            )
        return unchanged

    async def change(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        webhook_id: str,
        *,
        events: tuple[str, ...] | None,
        is_on: bool | None,
    ) -> At[Webhook]:
        """None leaves a field unchanged. Raises Denied `webhook_not_found` or `invalid_webhook`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        command = ChangeWebhook(
            bar_id=bar.value.id, webhook_id=webhook_id, events=events, is_on=is_on
        )
        changed = await self._backend.propose(caller, command)
        return At(_find(changed.value, webhook_id), changed.index)

    async def remove(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, webhook_id: str
    ) -> int:
        """Removes a webhook and returns the log index."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        command = RemoveWebhook(bar_id=bar.value.id, webhook_id=webhook_id)
        return (await self._backend.propose(caller, command)).index

    async def test(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, webhook_id: str
    ) -> At[AttemptResult]:
        """Sends one `test` event from this node, and returns the receiver's response. Raises Denied
        `webhook_not_found`, or Busy."""
        bar = await self._bars.find_as_owner(caller, bar_ref, intent)
        webhooks = await self._all(bar.value.id)
        webhook = next((one for one in webhooks if one.id == webhook_id), None)
        if webhook is None:
            raise Denied("webhook_not_found", "This webhook does not exist.")
        secret = self._backend.keyring.open(
            webhook.secret, webhook_place(bar.value.id, webhook.url)
        )
        now_ms = self._backend.now_ms()
        event_id = f"test_{self._backend.ids.new_id(now_ms)}"
        body = msgspec.json.encode(
            {"id": event_id, "type": "test", "timestamp": time_text(now_ms), "data": {}}
        )
        with self._calls_out.of(caller):
            headers = signed_headers(secret, event_id, body, at_s=now_ms // 1000)
            answer = await self._client.post(webhook.url, body, headers)
        return At(answer, bar.index)


def _find(row: Webhooks, webhook_id: str) -> Webhook:
    return next(webhook for webhook in row.webhooks if webhook.id == webhook_id)
