"""Where the events of a bar go: only owners say it, and what the leader notes stays bounded."""

from typing import Any

import pytest
from bar_scene import BarScene

from bitebyte.domain.kernel.limits import WEBHOOK_DELIVERIES_KEPT, WEBHOOK_URL_LENGTH_MAX
from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.notifications.webhook import Webhook, WebhookDelivery, Webhooks
from bitebyte.domain.notifications.webhook_commands import (
    AddWebhook,
    ChangeWebhook,
    RecordDeliveries,
    RemoveWebhook,
    WebhookProgress,
)


@pytest.fixture
def scene() -> BarScene:
    return BarScene()


def add(scene: BarScene, **fields: Any) -> AddWebhook:
    given = {
        "url": "https://example.org/?token=private",
        "events": ("order.placed",),
        "secret": "whsec_private",
        "after_index": 5,
    }
    command: AddWebhook = scene.command(AddWebhook, bar_id=scene.bar_id, **given | fields)
    return command


def record(scene: BarScene, webhook_id: str, **fields: Any) -> RecordDeliveries:
    given = {
        "delivered_index": 9,
        "failing_since_ms": 0,
        "is_given_up": False,
        "deliveries": (),
    }
    progress = WebhookProgress(bar_id=scene.bar_id, webhook_id=webhook_id, **given | fields)
    command: RecordDeliveries = scene.command(RecordDeliveries, progress=(progress,))
    return command


def the_webhook(scene: BarScene) -> Webhook:
    (webhook,) = find_or(scene.state, Webhooks(scene.bar_id)).webhooks
    return webhook


def test_only_owners_say_where_events_go(scene: BarScene) -> None:
    command = add(scene)
    scene.accepted(command)
    for asked in (
        add(scene, actor_id=scene.guest_id),
        scene.command(
            ChangeWebhook, bar_id=scene.bar_id, webhook_id=command.id, is_on=False,
            actor_id=scene.guest_id,
        ),
        scene.command(
            RemoveWebhook, bar_id=scene.bar_id, webhook_id=command.id, actor_id=scene.guest_id
        ),
    ):  # fmt: skip
        assert scene.refused(asked).code == "bar_not_found"


def test_the_audit_log_tells_neither_address_nor_secret(scene: BarScene) -> None:
    applied = scene.do(add(scene))
    event = applied.changes[-1]
    assert event.KIND == "audit_event"
    assert "private" not in str(event)
    assert applied.events == ()


@pytest.mark.parametrize(
    "fields",
    [
        {"url": ""},
        {"url": "h" * (WEBHOOK_URL_LENGTH_MAX + 1)},
        {"events": ()},
        {"events": ("stock.changed",)},
        {"events": ("order.placed", "order.placed")},
    ],
)
def test_a_webhook_that_makes_no_sense_is_refused(scene: BarScene, fields: Any) -> None:
    assert scene.refused(add(scene, **fields)).code == "invalid_webhook"


def test_progress_never_goes_back_and_its_notes_are_bounded(scene: BarScene) -> None:
    command = add(scene)
    scene.accepted(command)
    webhook_id = command.id
    notes = tuple(
        WebhookDelivery(f"evt_{n}", "order.placed", n, "refused", 500, 1)
        for n in range(WEBHOOK_DELIVERIES_KEPT + 5)
    )
    scene.accepted(record(scene, webhook_id, deliveries=notes))
    accepted = WebhookDelivery(notes[-1].event_id, "order.placed", 99, "accepted", 200, 2)
    scene.accepted(record(scene, webhook_id, delivered_index=3, deliveries=(accepted,)))
    webhook = the_webhook(scene)
    assert webhook.delivered_index == 9
    assert webhook.deliveries == (*notes[5:-1], accepted)


def test_two_webhooks_of_a_bar_come_on_with_one_command(scene: BarScene) -> None:
    added = [add(scene), add(scene)]
    for command in added:
        scene.accepted(command)
    progress = [record(scene, command.id, delivered_index=9 + n) for n, command in enumerate(added)]
    both = tuple(one for command in progress for one in command.progress)
    scene.accepted(scene.command(RecordDeliveries, progress=both))
    told = [
        webhook.delivered_index for webhook in find_or(scene.state, Webhooks(scene.bar_id)).webhooks
    ]
    assert told == [9, 10]


def test_one_that_is_given_up_stays_off_until_an_owner_switches_it_on(scene: BarScene) -> None:
    command = add(scene)
    scene.accepted(command)
    given_up = scene.do(record(scene, command.id, failing_since_ms=7, is_given_up=True))
    assert [event.kind for event in given_up.events] == ["notification.created"]
    scene.accepted(record(scene, command.id, delivered_index=50))
    assert the_webhook(scene).is_given_up
    assert the_webhook(scene).delivered_index == 9
    scene.accepted(
        scene.command(ChangeWebhook, bar_id=scene.bar_id, webhook_id=command.id, is_on=True)
    )
    webhook = the_webhook(scene)
    assert (webhook.off_since_ms, webhook.is_given_up, webhook.failing_since_ms) == (0, False, 0)
    assert webhook.delivered_index == 9, "it goes on where it stopped"
