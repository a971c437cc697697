"""A browser is one account's, ends with its sign-in, and the leader's notes are the newest."""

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
    """The guest is signed in with `aa...`, the other one with `bb...`."""
    scene = BarScene()
    for account_id, name in ((scene.guest_id, "a"), (scene.other_guest_id, "b")):
        scene.accepted(
            scene.command(
                OpenSession, actor_id=account_id, token_hash=name * 64,
                verified_password_hash=HASH, expires_at_ms=scene.at_ms + 3_600_000,
            )
        )  # fmt: skip
    return scene


def subscribing(scene: BarScene, endpoint: str = "1", **fields: Any) -> AddPushSubscription:
    given = {
        "actor_id": scene.guest_id,
        "endpoint_url": f"https://push.example/{endpoint}",
        "p256dh": "BCVx",
        "auth_secret": "BTBZ",
        "site_url": "https://owl.example",
        "token_hash": "a" * 64,
    }
    command: AddPushSubscription = scene.command(AddPushSubscription, **given | fields)
    return command


def browsers(scene: BarScene, account_id: str) -> tuple[PushSubscription, ...]:
    return subscriptions_of(scene.state, account_id, scene.at_ms).subscriptions


def test_a_browser_keeps_its_id_and_belongs_to_who_told_it_last(scene: BarScene) -> None:
    first = scene.accepted(subscribing(scene)).answer
    assert is_id(first.id)
    again = scene.accepted(subscribing(scene, p256dh="BNew")).answer
    assert (again.id, browsers(scene, scene.guest_id)) == (first.id, (again,))
    other = {"actor_id": scene.other_guest_id, "token_hash": "b" * 64}
    taken = scene.accepted(subscribing(scene, **other)).answer
    assert taken.id == first.id
    assert browsers(scene, scene.guest_id) == ()
    assert browsers(scene, scene.other_guest_id) == (taken,)


def test_an_account_has_a_few_browsers_and_the_oldest_goes(scene: BarScene) -> None:
    added = [
        scene.accepted(subscribing(scene, str(number))).answer
        for number in range(PUSH_SUBSCRIPTIONS_MAX + 1)
    ]
    assert browsers(scene, scene.guest_id) == tuple(added[1:])
    removing = {"account_id": scene.guest_id, "subscription_ids": (added[1].id, added[2].id)}
    for _ in range(2):
        scene.accepted(scene.command(RemovePushSubscriptions, **removing))
    assert browsers(scene, scene.guest_id) == tuple(added[3:])


def test_what_members_may_have_deleted_by_now_makes_no_difference(scene: BarScene) -> None:
    scene.accepted(subscribing(scene))
    scene.at_ms += 2 * PUSH_SUBSCRIPTION_WINDOW_MS
    assert browsers(scene, scene.guest_id) == ()
    ends = scene.at_ms + 3_600_000
    signing_in = {"token_hash": "c" * 64, "verified_password_hash": HASH, "expires_at_ms": ends}
    scene.accepted(scene.command(OpenSession, actor_id=scene.other_guest_id, **signing_in))
    other = {"actor_id": scene.other_guest_id, "token_hash": "c" * 64}
    applied = scene.do(subscribing(scene, **other))
    assert {row.key.parts[0] for row in applied.changes} == {
        applied.result.answer.id,  # pyright: ignore - accepted
        scene.other_guest_id,
    }, "nothing of the guest's is written"


def test_nobody_subscribes_with_a_sign_in_that_is_over_or_somebody_elses(scene: BarScene) -> None:
    assert scene.refused(subscribing(scene, token_hash="b" * 64)).code == "not_authenticated"
    scene.accepted(scene.command(EndSession, token_hash="a" * 64))
    assert scene.refused(subscribing(scene)).code == "not_authenticated"


@pytest.mark.parametrize("field", ["endpoint_url", "p256dh", "auth_secret"])
def test_what_is_kept_of_a_browser_is_bounded(scene: BarScene, field: str) -> None:
    for text in ("", "x" * 2_000):
        refused = scene.refused(subscribing(scene, **{field: text}))
        assert refused.code == "invalid_push_subscription"


def test_a_deleted_account_has_no_browsers(scene: BarScene) -> None:
    scene.accepted(subscribing(scene))
    scene.accepted(
        scene.command(DeleteAccount, actor_id=scene.guest_id, verified_password_hash=HASH)
    )
    assert browsers(scene, scene.guest_id) == ()


def test_there_is_one_key_and_late_notes_of_a_former_leader_are_not_believed(
    scene: BarScene,
) -> None:
    scene.accepted(scene.command(RecordPushes, sent_index=3, waiting=()))
    assert find(scene.state, PushSender, PUSH_SENDER_ID) is None
    for name in ("first", "second"):
        making = scene.command(MakePushSender, public_key=name, secret_key=name, after_index=5)
        assert scene.accepted(making).answer.public_key == "first"
    many = tuple(WaitingPush(n, numbered_id(n)) for n in range(PUSHES_RECORDED_MAX + 1))
    scene.accepted(scene.command(RecordPushes, sent_index=9, waiting=many))
    scene.accepted(scene.command(RecordPushes, sent_index=8, waiting=()))
    sender = find(scene.state, PushSender, PUSH_SENDER_ID)
    assert sender is not None
    assert (sender.sent_index, sender.waiting) == (9, many[1:])
