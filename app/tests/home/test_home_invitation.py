"""An invitation admits one machine that has the join code. All connections use loopback."""

import socket
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor

import msgspec
import pytest

from bitebyte.home.invitation import (
    TRIES_MAX,
    Added,
    Asks,
    Invitation,
    InvitationError,
    Ready,
    Refusal,
    Welcome,
    accepting,
    inviting,
)
from bitebyte_e2e.waiting import DEADLINE_S

WELCOME = Welcome(cluster_id=7, name="kitchen", certificate=b"ca", key=b"key")


@pytest.fixture
def invitation() -> Iterator[Invitation]:
    with inviting("127.0.0.1", 0) as made:
        yield made


@pytest.fixture
def in_background() -> Iterator[Callable[..., Future[object]]]:
    with ThreadPoolExecutor(1) as pool:
        yield pool.submit


def host(invitation: Invitation, patience_s: float = DEADLINE_S) -> int:
    """Admits the first joining machine and returns its member id."""
    until_s = time.monotonic() + patience_s
    with invitation.newcomer(until_s=until_s) as (newcomer, asks):
        assert asks.host_name == "kitchen.lan"
        newcomer.say(WELCOME)
        ready = newcomer.hear(Ready, timeout_s=DEADLINE_S)
        newcomer.say(Added())
        return ready.member_id


def ask(secret: bytes) -> Asks:
    return Asks(secret, "kitchen.lan", 1)


def test_join_code_admits_exactly_one_machine(
    invitation: Invitation, in_background: Callable[..., Future[object]]
) -> None:
    hosting = in_background(host, invitation)
    with accepting(invitation.code, ask) as (bar, welcome):
        assert welcome == WELCOME
        with (
            pytest.raises(InvitationError, match="no open invitation"),
            accepting(invitation.code, ask),
        ):
            pass
        bar.say(Ready(11, "127.0.0.1:7080"))
        bar.hear(Added, timeout_s=DEADLINE_S)
    assert hosting.result() == 11


def test_invitation_closes_after_too_many_wrong_secrets(
    invitation: Invitation, in_background: Callable[..., Future[object]]
) -> None:
    hosting = in_background(host, invitation)
    wrong = msgspec.structs.replace(invitation.code, secret=b"none")
    for _ in range(TRIES_MAX):
        with (
            pytest.raises(InvitationError, match="does not match the current"),
            accepting(wrong, ask),
        ):
            pass
    with pytest.raises(InvitationError, match="5 wrong codes"):
        hosting.result()


def test_secret_is_not_sent_to_a_host_with_the_wrong_certificate(
    invitation: Invitation, in_background: Callable[..., Future[object]]
) -> None:
    hosting = in_background(host, invitation, 1.0)
    other = msgspec.structs.replace(invitation.code, fingerprint=b"01234567")
    with pytest.raises(InvitationError, match="out of date"), accepting(other, pytest.fail):
        pass
    with pytest.raises(InvitationError, match="the invitation expired"):
        hosting.result()


def test_unrelated_connection_does_not_block_the_invited_machine(
    invitation: Invitation, in_background: Callable[..., Future[object]]
) -> None:
    hosting = in_background(host, invitation)
    with socket.create_connection((invitation.code.address, invitation.code.port)) as stranger:
        stranger.sendall(b"GET / HTTP/1.1\r\n\r\n")
    with accepting(invitation.code, ask) as (bar, _):
        bar.say(Ready(11, "127.0.0.1:7080"))
        bar.hear(Added, timeout_s=DEADLINE_S)
    assert hosting.result() == 11


def test_joining_machine_gets_the_reason_for_a_refusal(
    invitation: Invitation, in_background: Callable[..., Future[object]]
) -> None:
    def refuse() -> None:
        with invitation.newcomer(until_s=time.monotonic() + DEADLINE_S) as (newcomer, _):
            newcomer.say(Refusal("an older program"))

    refusing = in_background(refuse)
    with pytest.raises(InvitationError, match="an older program"), accepting(invitation.code, ask):
        pass
    refusing.result()
