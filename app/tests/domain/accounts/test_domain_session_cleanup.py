"""Tests that members agree when one has deleted an expired session and another still holds it."""

from bar_scene import BarScene

from bitebyte.domain.accounts.session_cleanup import ForgetSessions
from bitebyte.domain.accounts.sessions import (
    EndSession,
    EndSessions,
    NoteSession,
    OpenSession,
    Session,
)
from bitebyte.domain.bars.tables import CreateTable, code_at
from bitebyte.domain.legacy.commands import BlockGuest, DeleteAccount, SeatGuest
from bitebyte.domain.notifications.push_subscriptions import AddPushSubscription

OWN, SEATED, LIVE = "a" * 64, "b" * 64, "c" * 64
HOUR_MS = 3600 * 1000


def test_only_expired_sessions_are_forgotten_and_deleting_them_keeps_the_state_hash() -> None:
    scene = BarScene()
    own = {"actor_id": scene.guest_id}
    proof = own | {"verified_password_hash": "$argon2id$"}
    ends = {"expires_at_ms": scene.at_ms + HOUR_MS}
    plan = scene.accept(CreateTable, name="T", code_key="k")
    (table,) = plan.answer.tables
    seat = {"bar_id": scene.bar_id, "table_id": table.id, "code": code_at(table, scene.at_ms)}
    guest = scene.accept(SeatGuest, display_name="Ada", token_hash=SEATED, **seat, **ends).answer
    scene.accept(OpenSession, token_hash=OWN, **proof, **ends)
    scene.at_ms += HOUR_MS // 2
    scene.accept(OpenSession, token_hash=LIVE, expires_at_ms=2**50, **proof)
    scene.at_ms += HOUR_MS
    scene.accept(ForgetSessions, token_hashes=(OWN, SEATED, LIVE))
    sessions = [row for row in scene.state.rows.values() if isinstance(row, Session)]
    assert {row.token_hash for row in sessions if row.is_forgotten} == {OWN, SEATED}
    browser = dict.fromkeys(("endpoint_url", "p256dh", "auth_secret", "site_url"), "x")
    for command in (
        scene.command(BlockGuest, guest_id=guest.id, code_key="new"),
        scene.command(EndSession, token_hash=OWN),
        scene.command(NoteSession, token_hash=OWN),
        scene.command(EndSessions, **own),
        scene.command(OpenSession, token_hash="d" * 64, expires_at_ms=2**50, **proof),
        scene.command(AddPushSubscription, token_hash=OWN, **own, **browser),
        scene.command(DeleteAccount, **proof),
        scene.command(ForgetSessions, token_hashes=(OWN, SEATED)),
    ):
        remembers, has_deleted = scene.state.fork(), scene.state.fork()
        for token_hash in (OWN, SEATED):
            del has_deleted.rows[Session.at(token_hash)]
        for member in (remembers, has_deleted):
            member.execute(command)
        assert remembers.state_hash == has_deleted.state_hash, command
