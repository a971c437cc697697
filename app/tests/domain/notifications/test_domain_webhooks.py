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


def add(scene: BarScene, **fields: Any) -> AddWebhook:
    given = {
        "url": "https://example.org/?token=private",
        "events": ("order.placed",),
        "secret": "whsec_private",
        "after_index": 5,
    }
    return scene.command(AddWebhook, **given | fields)


def record(scene: BarScene, webhook_id: str, **fields: Any) -> RecordDeliveries:
    given = {
        "delivered_index": 9,
        "failing_since_ms": 0,
        "is_given_up": False,
        "deliveries": (),
    }
    progress = WebhookProgress(bar_id=scene.bar_id, webhook_id=webhook_id, **given | fields)
    return scene.command(RecordDeliveries, progress=(progress,))


def only_webhook(scene: BarScene) -> Webhook:
    (webhook,) = find_or(scene.state, Webhooks(scene.bar_id)).webhooks
    return webhook


def test_non_staff_cannot_add_change_or_remove_webhooks(scene: BarScene) -> None:
    command = add(scene)
    scene.accepted(command)
    for asked in (
        add(scene, actor_id=scene.guest_id),
        scene.command(ChangeWebhook, webhook_id=command.id, is_on=False, actor_id=scene.guest_id),
        scene.command(RemoveWebhook, webhook_id=command.id, actor_id=scene.guest_id),
    ):  # fmt: skip
        assert scene.refused(asked).code == "bar_not_found"


def test_audit_log_contains_neither_the_webhook_url_nor_its_secret(scene: BarScene) -> None:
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
def test_webhook_with_an_invalid_url_or_events_is_refused(scene: BarScene, fields: Any) -> None:
    assert scene.refused(add(scene, **fields)).code == "invalid_webhook"


def test_delivery_progress_never_regresses_and_its_history_is_bounded(scene: BarScene) -> None:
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
    webhook = only_webhook(scene)
    assert webhook.delivered_index == 9
    assert webhook.deliveries == (*notes[5:-1], accepted)


def test_one_command_records_the_progress_of_two_webhooks(scene: BarScene) -> None:
    added = [add(scene), add(scene)]
    for command in added:
        scene.accepted(command)
    progress = [record(scene, command.id, delivered_index=9 + n) for n, command in enumerate(added)]
    both = tuple(one for command in progress for one in command.progress)
    scene.accept(RecordDeliveries, progress=both)
    told = [
        webhook.delivered_index for webhook in find_or(scene.state, Webhooks(scene.bar_id)).webhooks
    ]
    assert told == [9, 10]


def test_webhook_disabled_after_failures_stays_off_until_it_is_enabled(scene: BarScene) -> None:
    command = add(scene)
    scene.accepted(command)
    given_up = scene.do(record(scene, command.id, failing_since_ms=7, is_given_up=True))
    assert [event.kind for event in given_up.events] == ["notification.created"]
    scene.accepted(record(scene, command.id, delivered_index=50))
    assert only_webhook(scene).is_given_up
    assert only_webhook(scene).delivered_index == 9
    scene.accept(ChangeWebhook, webhook_id=command.id, is_on=True)
    webhook = only_webhook(scene)
    assert (webhook.off_since_ms, webhook.is_given_up, webhook.failing_since_ms) == (0, False, 0)
    assert webhook.delivered_index == 9, "delivery must resume where it stopped"
