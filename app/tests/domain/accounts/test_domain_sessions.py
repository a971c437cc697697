"""Sessions that end together, and one-time codes that work once."""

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


@pytest.fixture
def scene() -> BarScene:
    return BarScene()


def signing_in(scene: BarScene, name: str, **fields: object) -> OpenSession:
    told = {
        "actor_id": scene.guest_id,
        "verified_password_hash": "$argon2id$",
        "expires_at_ms": scene.at_ms + 1_000_000,
    } | fields
    command: OpenSession = scene.command(OpenSession, token_hash=name * 64, **told)
    return command


def is_live(scene: BarScene, name: str) -> bool:
    return scene.state.rows[Session.at(name * 64)].is_live(scene.at_ms)


def test_a_new_password_ends_all_other_sessions(scene: BarScene) -> None:
    for name in "abc":
        scene.accepted(signing_in(scene, name))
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
    assert scene.refused(signing_in(scene, "d")).code == "invalid_credentials"


def test_all_sessions_end_together(scene: BarScene) -> None:
    for name in "ab":
        scene.accepted(signing_in(scene, name))
    scene.accepted(scene.command(EndSessions, actor_id=scene.guest_id))
    assert not any(is_live(scene, name) for name in "ab")


@pytest.mark.parametrize("command", [EndSessions, ChangePassword])
def test_no_browser_is_remembered_that_leaves_the_list_of_sessions(
    scene: BarScene, command: type[Command]
) -> None:
    scene.accepted(signing_in(scene, "a", expires_at_ms=scene.at_ms + 2_000, user_agent="Old"))
    scene.at_ms += 10_000
    scene.accepted(signing_in(scene, "b", user_agent="New"))
    scene.at_ms += 2_000_000
    fields = {}
    if command is ChangePassword:
        fields = {
            "verified_password_hash": "$argon2id$", "password_hash": "new", "kept_token_hash": "",
        }  # fmt: skip
    scene.accepted(scene.command(command, actor_id=scene.guest_id, **fields))
    assert find_or(scene.state, AccountSessions(scene.guest_id)).token_hashes == ()
    assert [scene.state.rows[Session.at(name * 64)].user_agent for name in "ab"] == ["", ""]


def test_one_session_too_many_ends_the_oldest(scene: BarScene) -> None:
    names = [chr(ord("A") + n) for n in range(SESSIONS_PER_ACCOUNT_MAX + 1)]
    for name in names:
        scene.accepted(signing_in(scene, name))
    assert [is_live(scene, name) for name in names] == [False] + [True] * SESSIONS_PER_ACCOUNT_MAX
    listed = find_or(scene.state, AccountSessions(scene.guest_id)).token_hashes
    assert len(listed) == SESSIONS_PER_ACCOUNT_MAX


def test_a_one_time_code_works_once_and_none_before_it_ever_again(scene: BarScene) -> None:
    scene.accepted(scene.command(OfferSecondFactor, actor_id=scene.guest_id, secret=SECRET))
    scene.accepted(signing_in(scene, "a"))
    activate = scene.command(
        ActivateSecondFactor, actor_id=scene.guest_id, verified_secret=SECRET, step=100,
        recovery_hashes=("r1", "r2"),
    )  # fmt: skip
    scene.accepted(activate)
    assert scene.refused(signing_in(scene, "b")).code == "second_factor_required"
    assert scene.refused(signing_in(scene, "b", factor_step=100)).code == "second_factor_invalid"
    scene.accepted(signing_in(scene, "b", factor_step=102))
    for step in (101, 102):
        replay = signing_in(scene, "c", factor_step=step)
        assert scene.refused(replay).code == "second_factor_invalid"
    scene.accepted(signing_in(scene, "c", recovery_hash="r1"))
    again = signing_in(scene, "d", recovery_hash="r1")
    assert scene.refused(again).code == "second_factor_invalid"
    assert find_or(scene.state, SecondFactor(scene.guest_id, "")).recovery_hashes == ("r2",)


def test_one_time_codes_are_switched_on_by_a_code_and_off_again(scene: BarScene) -> None:
    def activating(secret: str) -> ActivateSecondFactor:
        command: ActivateSecondFactor = scene.command(
            ActivateSecondFactor, actor_id=scene.guest_id, verified_secret=secret, step=1,
            recovery_hashes=(),
        )  # fmt: skip
        return command

    assert scene.refused(activating("")).code == "second_factor_invalid"
    offer = scene.command(OfferSecondFactor, actor_id=scene.guest_id, secret=SECRET)
    scene.accepted(offer)
    assert scene.refused(activating("OTHER")).code == "second_factor_invalid"
    scene.accepted(activating(SECRET))
    again = scene.command(OfferSecondFactor, actor_id=scene.guest_id, secret="NEW")
    assert scene.refused(again).code == "second_factor_active"
    scene.accepted(scene.command(EndSecondFactor, actor_id=scene.guest_id))
    scene.accepted(signing_in(scene, "a"))


def test_a_session_ends_when_nobody_uses_it_and_use_is_written_down_now_and_then(
    scene: BarScene,
) -> None:
    opening = signing_in(scene, "a", expires_at_ms=scene.at_ms * 2)
    opened = scene.accepted(opening).answer
    assert opened is not None

    def noted(after_ms: int) -> Session:
        command = NoteSession(
            id=scene.new_id(), at_ms=opening.at_ms + after_ms, token_hash="a" * 64
        )
        session = scene.accepted(command).answer
        assert session is not None
        return session

    assert noted(SESSION_NOTED_EVERY_MS - 1) == opened
    used = noted(SESSION_NOTED_EVERY_MS)
    ends_at_ms = opening.at_ms + SESSION_NOTED_EVERY_MS + SESSION_IDLE_MS
    assert (used.is_live(ends_at_ms - 1), used.is_live(ends_at_ms)) == (True, False)
    assert noted(ends_at_ms - opening.at_ms) == used, "what is over stays so"
