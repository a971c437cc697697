"""Tests how sessions end, and that one-time codes cannot be reused."""

import pytest
from bar_scene import BarScene

from bitebyte.domain.accounts.second_factor import (
    ActivateSecondFactor,
    EndSecondFactor,
    OfferSecondFactor,
    SecondFactor,
)
from bitebyte.domain.accounts.sessions import (
    AccountSessions,
    ChangePassword,
    EndSessions,
    NoteSession,
    OpenSession,
    Session,
)
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.limits import (
    SESSION_IDLE_MS,
    SESSION_NOTED_EVERY_MS,
    SESSIONS_PER_ACCOUNT_MAX,
)
from bitebyte.domain.kernel.view import find_or

SECRET = "JBSWY3DPEHPK3PXP"


def sign_in_command(scene: BarScene, name: str, **fields: object) -> OpenSession:
    told = {
        "actor_id": scene.guest_id,
        "verified_password_hash": "$argon2id$",
        "expires_at_ms": scene.at_ms + 1_000_000,
    } | fields
    return scene.command(OpenSession, token_hash=name * 64, **told)


def is_live(scene: BarScene, name: str) -> bool:
    return scene.state.rows[Session.at(name * 64)].is_live(scene.at_ms)


def test_a_new_password_ends_all_other_sessions(scene: BarScene) -> None:
    for name in "abc":
        scene.accepted(sign_in_command(scene, name))
    fields = {"password_hash": "new", "kept_token_hash": "b" * 64}
    wrong = scene.command(
        ChangePassword, actor_id=scene.guest_id, verified_password_hash="old", **fields
    )
    assert scene.refused(wrong).code == "password_wrong"
    right = scene.command(
        ChangePassword, actor_id=scene.guest_id, verified_password_hash="$argon2id$", **fields
    )
    scene.accepted(right)
    assert [is_live(scene, name) for name in "abc"] == [False, True, False]
    assert scene.refused(sign_in_command(scene, "d")).code == "invalid_credentials"


def test_end_sessions_signs_out_every_session_of_the_account(scene: BarScene) -> None:
    for name in "ab":
        scene.accepted(sign_in_command(scene, name))
    scene.accept(EndSessions, actor_id=scene.guest_id)
    assert not any(is_live(scene, name) for name in "ab")


@pytest.mark.parametrize("command", [EndSessions, ChangePassword])
def test_user_agent_is_erased_when_a_session_leaves_the_accounts_session_list(
    scene: BarScene, command: type[Command]
) -> None:
    scene.accepted(sign_in_command(scene, "a", expires_at_ms=scene.at_ms + 2_000, user_agent="Old"))
    scene.at_ms += 10_000
    scene.accepted(sign_in_command(scene, "b", user_agent="New"))
    scene.at_ms += 2_000_000
    fields = {}
    if command is ChangePassword:
        fields = {
            "verified_password_hash": "$argon2id$", "password_hash": "new", "kept_token_hash": "",
        }  # fmt: skip
    scene.accept(command, actor_id=scene.guest_id, **fields)
    assert find_or(scene.state, AccountSessions(scene.guest_id)).token_hashes == ()
    assert [scene.state.rows[Session.at(name * 64)].user_agent for name in "ab"] == ["", ""]


def test_exceeding_the_session_limit_ends_the_oldest_session(scene: BarScene) -> None:
    names = [chr(ord("A") + n) for n in range(SESSIONS_PER_ACCOUNT_MAX + 1)]
    for name in names:
        scene.accepted(sign_in_command(scene, name))
    assert [is_live(scene, name) for name in names] == [False] + [True] * SESSIONS_PER_ACCOUNT_MAX
    listed = find_or(scene.state, AccountSessions(scene.guest_id)).token_hashes
    assert len(listed) == SESSIONS_PER_ACCOUNT_MAX


def test_used_or_older_one_time_codes_and_used_recovery_codes_are_refused(scene: BarScene) -> None:
    scene.accept(OfferSecondFactor, actor_id=scene.guest_id, secret=SECRET)
    scene.accepted(sign_in_command(scene, "a"))
    activate = scene.command(
        ActivateSecondFactor, actor_id=scene.guest_id, verified_secret=SECRET, step=100,
        recovery_hashes=("r1", "r2"),
    )  # fmt: skip
    scene.accepted(activate)
    assert scene.refused(sign_in_command(scene, "b")).code == "second_factor_required"
    assert (
        scene.refused(sign_in_command(scene, "b", factor_step=100)).code == "second_factor_invalid"
    )
    scene.accepted(sign_in_command(scene, "b", factor_step=102))
    for step in (101, 102):
        replay = sign_in_command(scene, "c", factor_step=step)
        assert scene.refused(replay).code == "second_factor_invalid"
    scene.accepted(sign_in_command(scene, "c", recovery_hash="r1"))
    again = sign_in_command(scene, "d", recovery_hash="r1")
    assert scene.refused(again).code == "second_factor_invalid"
    assert find_or(scene.state, SecondFactor(scene.guest_id, "")).recovery_hashes == ("r2",)


def test_second_factor_needs_the_offered_secret_and_can_be_turned_off(scene: BarScene) -> None:
    def activate_command(secret: str) -> ActivateSecondFactor:
        command: ActivateSecondFactor = scene.command(
            ActivateSecondFactor, actor_id=scene.guest_id, verified_secret=secret, step=1,
            recovery_hashes=(),
        )  # fmt: skip
        return command

    assert scene.refused(activate_command("")).code == "second_factor_invalid"
    offer = scene.command(OfferSecondFactor, actor_id=scene.guest_id, secret=SECRET)
    scene.accepted(offer)
    assert scene.refused(activate_command("OTHER")).code == "second_factor_invalid"
    scene.accepted(activate_command(SECRET))
    again = scene.command(OfferSecondFactor, actor_id=scene.guest_id, secret="NEW")
    assert scene.refused(again).code == "second_factor_active"
    scene.accept(EndSecondFactor, actor_id=scene.guest_id)
    scene.accepted(sign_in_command(scene, "a"))


def test_idle_session_expires_and_activity_writes_are_rate_limited(scene: BarScene) -> None:
    opening = sign_in_command(scene, "a", expires_at_ms=scene.at_ms * 2)
    opened = scene.accepted(opening).answer
    assert opened is not None

    def record_activity(after_ms: int) -> Session:
        command = NoteSession(
            id=scene.new_id(), at_ms=opening.at_ms + after_ms, token_hash="a" * 64
        )
        session = scene.accepted(command).answer
        assert session is not None
        return session

    assert record_activity(SESSION_NOTED_EVERY_MS - 1) == opened
    used = record_activity(SESSION_NOTED_EVERY_MS)
    ends_at_ms = opening.at_ms + SESSION_NOTED_EVERY_MS + SESSION_IDLE_MS
    assert (used.is_live(ends_at_ms - 1), used.is_live(ends_at_ms)) == (True, False)
    assert record_activity(ends_at_ms - opening.at_ms) == used, "an expired session stays expired"
