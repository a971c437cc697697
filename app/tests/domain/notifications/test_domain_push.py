from typing import Any

import pytest
from bar_scene import BarScene, numbered_id

from bitebyte.domain.accounts.sessions import EndSession, OpenSession
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.limits import (
    PUSH_SUBSCRIPTION_WINDOW_MS,
    PUSH_SUBSCRIPTIONS_MAX,
    PUSHES_RECORDED_MAX,
)
from bitebyte.domain.kernel.view import find
from bitebyte.domain.legacy.commands import DeleteAccount
from bitebyte.domain.notifications.push_sender import (
    PUSH_SENDER_ID,
    MakePushSender,
    PushSender,
    RecordPushes,
    WaitingPush,
)
from bitebyte.domain.notifications.push_subscriptions import (
    AddPushSubscription,
    PushSubscription,
    RemovePushSubscriptions,
    subscriptions_of,
)

HASH = "$argon2id$"


@pytest.fixture
def scene() -> BarScene:
    """Signs in the two customers with the token hashes `aa...` and `bb...`."""
    scene = BarScene()
    for account_id, name in ((scene.guest_id, "a"), (scene.other_guest_id, "b")):
        scene.accept(
            OpenSession,
            actor_id=account_id,
            token_hash=name * 64,
            verified_password_hash=HASH,
            expires_at_ms=scene.at_ms + 3_600_000,
        )
    return scene


def subscribe_command(scene: BarScene, endpoint: str = "1", **fields: Any) -> AddPushSubscription:
    given = {
        "actor_id": scene.guest_id,
        "endpoint_url": f"https://push.example/{endpoint}",
        "p256dh": "BCVx",
        "auth_secret": "BTBZ",
        "site_url": "https://owl.example",
        "token_hash": "a" * 64,
    }
    return scene.command(AddPushSubscription, **given | fields)


def browsers(scene: BarScene, account_id: str) -> tuple[PushSubscription, ...]:
    return subscriptions_of(scene.state, account_id, scene.at_ms).subscriptions


def test_subscription_keeps_its_id_and_moves_to_its_latest_account(scene: BarScene) -> None:
    first = scene.accepted(subscribe_command(scene)).answer
    assert is_id(first.id)
    again = scene.accepted(subscribe_command(scene, p256dh="BNew")).answer
    assert (again.id, browsers(scene, scene.guest_id)) == (first.id, (again,))
    other = {"actor_id": scene.other_guest_id, "token_hash": "b" * 64}
    taken = scene.accepted(subscribe_command(scene, **other)).answer
    assert taken.id == first.id
    assert browsers(scene, scene.guest_id) == ()
    assert browsers(scene, scene.other_guest_id) == (taken,)


def test_oldest_subscription_is_evicted_and_removal_is_idempotent(scene: BarScene) -> None:
    added = [
        scene.accepted(subscribe_command(scene, str(number))).answer
        for number in range(PUSH_SUBSCRIPTIONS_MAX + 1)
    ]
    assert browsers(scene, scene.guest_id) == tuple(added[1:])
    removing = {"account_id": scene.guest_id, "subscription_ids": (added[1].id, added[2].id)}
    for _ in range(2):
        scene.accept(RemovePushSubscriptions, **removing)
    assert browsers(scene, scene.guest_id) == tuple(added[3:])


def test_reusing_an_expired_subscription_writes_no_row_of_its_old_owner(scene: BarScene) -> None:
    scene.accepted(subscribe_command(scene))
    scene.at_ms += 2 * PUSH_SUBSCRIPTION_WINDOW_MS
    assert browsers(scene, scene.guest_id) == ()
    ends = scene.at_ms + 3_600_000
    signing_in = {"token_hash": "c" * 64, "verified_password_hash": HASH, "expires_at_ms": ends}
    scene.accept(OpenSession, actor_id=scene.other_guest_id, **signing_in)
    other = {"actor_id": scene.other_guest_id, "token_hash": "c" * 64}
    applied = scene.do(subscribe_command(scene, **other))
    assert {row.key.parts[0] for row in applied.changes} == {
        applied.result.answer.id,  # pyright: ignore - accepted
        scene.other_guest_id,
    }, "no row of the guest may change"


def test_subscribing_with_an_ended_or_foreign_session_is_refused(scene: BarScene) -> None:
    assert scene.refused(subscribe_command(scene, token_hash="b" * 64)).code == "not_authenticated"
    scene.accept(EndSession, token_hash="a" * 64)
    assert scene.refused(subscribe_command(scene)).code == "not_authenticated"


@pytest.mark.parametrize("field", ["endpoint_url", "p256dh", "auth_secret"])
def test_empty_or_oversized_subscription_fields_are_refused(scene: BarScene, field: str) -> None:
    for text in ("", "x" * 2_000):
        refused = scene.refused(subscribe_command(scene, **{field: text}))
        assert refused.code == "invalid_push_subscription"


def test_account_deletion_removes_push_subscriptions(scene: BarScene) -> None:
    scene.accepted(subscribe_command(scene))
    scene.accept(DeleteAccount, actor_id=scene.guest_id, verified_password_hash=HASH)
    assert browsers(scene, scene.guest_id) == ()


def test_push_key_is_created_once_and_stale_progress_is_ignored(scene: BarScene) -> None:
    scene.accept(RecordPushes, sent_index=3, waiting=())
    assert find(scene.state, PushSender, PUSH_SENDER_ID) is None
    for name in ("first", "second"):
        making = scene.command(MakePushSender, public_key=name, secret_key=name, after_index=5)
        assert scene.accepted(making).answer.public_key == "first"
    many = tuple(WaitingPush(n, numbered_id(n)) for n in range(PUSHES_RECORDED_MAX + 1))
    scene.accept(RecordPushes, sent_index=9, waiting=many)
    scene.accept(RecordPushes, sent_index=8, waiting=())
    sender = find(scene.state, PushSender, PUSH_SENDER_ID)
    assert sender is not None
    assert (sender.sent_index, sender.waiting) == (9, many[1:])
