"""Tests the admin API client over real mutual TLS, with certificates issued by the operator."""

import asyncio
import datetime
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path
from typing import NoReturn

import pytest

from bitebyte_e2e.apiserver.fake_nodes import AdminServer, FakeCluster, FakeNode
from bitebyte_e2e.ports import free_ports
from bitebyte_operator.admin_client import (
    AdminClient,
    AdminNotNow,
    AdminOutcomeUnknown,
    AdminRefused,
    AdminUnreachable,
    PodAddress,
)
from bitebyte_operator.certificates import (
    Credential,
    client_context,
    is_leaf_valid,
    make_authority,
    make_leaf,
)

NOW = datetime.datetime.fromtimestamp(1_800_000_000, datetime.UTC)
DNS = "bar-0.bar-peers.night.svc"
ANY_DNS = "*.bar-peers.night.svc"


def now() -> datetime.datetime:
    """Returns the real time, because TLS checks certificates against it."""
    return datetime.datetime.now(datetime.UTC)  # noqa: TID251  certificates are of today


@pytest.fixture(scope="module")
def authority() -> Credential:
    return make_authority("night/bar admin", now())


@pytest.fixture
def bar() -> FakeCluster:
    played = FakeCluster()
    played.nodes["bar-0"] = FakeNode("bar-0", "42", f"{DNS}:7080", "7", is_up=True)
    return played


@pytest.fixture
def pod(bar: FakeCluster, authority: Credential, tmp_path: Path) -> Iterator[PodAddress]:
    """Runs a fake node with the wildcard certificate that all pods share."""
    leaf = make_leaf(authority, "bar-admin-tls", [ANY_DNS], now())
    (tmp_path / "ca.crt").write_bytes(authority.certificate_pem)
    (tmp_path / "tls.crt").write_bytes(leaf.certificate_pem)
    (tmp_path / "tls.key").write_bytes(leaf.key_pem)
    (port,) = free_ports(1)
    server = AdminServer(bar, "bar-0", ("127.0.0.1", port), tmp_path)
    yield PodAddress("127.0.0.1", DNS, port)
    server.close()


def call[T](authority: Credential, what: Callable[[AdminClient], Awaitable[T]]) -> T:
    leaf = make_leaf(authority, "bar-operator-tls", [], now())
    context = client_context(authority.certificate_pem, leaf)

    async def once() -> T:
        client = AdminClient(context)
        try:
            return await what(client)
        finally:
            await client.close()

    return asyncio.run(once())


def test_identity_returns_the_nodes_name_and_ids(authority: Credential, pod: PodAddress) -> None:
    identity = call(authority, lambda client: client.identity(pod))

    assert (identity.name, identity.member_id, identity.cluster_id) == ("bar-0", "7", "42")
    assert identity.state == "outsider"


def test_member_of_the_first_release_is_not_taken_for_one_that_is_down(
    authority: Credential, pod: PodAddress, bar: FakeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    response = {"cluster_id": "42", "id": "7", "name": "bar-0", "peer_address": f"{DNS}:7080"}
    response |= {"state": "voter", "version": "0.1.0"}
    monkeypatch.setattr(bar, "answer", lambda *_: (200, response))

    assert call(authority, lambda client: client.identity(pod)).member_id == "7"


def test_confirmed_members_succeeds_only_on_the_leader(
    authority: Credential, pod: PodAddress, bar: FakeCluster
) -> None:
    with pytest.raises(AdminNotNow, match="no_leader"):
        call(authority, lambda client: client.confirmed_members(pod))

    call(authority, lambda client: client.bootstrap(pod, cluster_id="42", member_id="7"))
    confirmed = call(authority, lambda client: client.confirmed_members(pod))

    assert confirmed.leader_id == "7"
    assert [(member.id, member.state) for member in confirmed.members] == [("7", "voter")]
    assert (confirmed.level, confirmed.members[0].level) == (19, 19)

    bar.nodes["bar-1"] = FakeNode("bar-1", "42", "bar-1:7080", "8", is_up=True)
    bar.states["8"], bar.leader_id = "voter", "8"
    with pytest.raises(AdminNotNow, match="no longer the leader"):
        call(authority, lambda client: client.confirmed_members(pod))


def test_refusal_carries_the_nodes_error_code(authority: Credential, pod: PodAddress) -> None:
    with pytest.raises(AdminRefused) as refused:
        call(authority, lambda client: client.bootstrap(pod, cluster_id="42", member_id="9"))

    assert refused.value.code == "wrong_member"


def test_server_certificate_for_another_name_is_rejected(
    authority: Credential, pod: PodAddress
) -> None:
    stranger = PodAddress(pod.ip, "bar-0.other-peers.night.svc", pod.port)

    with pytest.raises(AdminUnreachable):
        call(authority, lambda client: client.identity(stranger))


def test_server_certificate_from_another_ca_is_rejected(pod: PodAddress, bar: FakeCluster) -> None:
    with pytest.raises(AdminUnreachable):
        call(make_authority("other", now()), lambda client: client.identity(pod))
    assert not bar.calls


def test_change_without_a_response_has_an_unknown_outcome(
    authority: Credential, pod: PodAddress, bar: FakeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    def die(*_: object) -> NoReturn:
        raise ConnectionAbortedError

    monkeypatch.setattr(bar, "answer", die)

    with pytest.raises(AdminOutcomeUnknown):
        call(authority, lambda client: client.remove_member(pod, "7"))
    with pytest.raises(AdminUnreachable):
        call(authority, lambda client: client.identity(pod))


def test_change_that_cannot_connect_is_reported_as_unreachable(authority: Credential) -> None:
    (port,) = free_ports(1)

    with pytest.raises(AdminUnreachable):
        call(
            authority, lambda client: client.remove_member(PodAddress("127.0.0.1", DNS, port), "7")
        )


def test_leaf_is_invalid_if_expiring_from_another_ca_or_missing_a_name(
    authority: Credential,
) -> None:
    begun = make_authority("a", NOW)
    leaf = make_leaf(begun, "leaf", [ANY_DNS], NOW)

    def is_good(names: list[str], days: int, of: Credential = begun) -> bool:
        later = NOW + datetime.timedelta(days=days)
        return is_leaf_valid(leaf, of.certificate_pem, names, later)

    assert is_good([ANY_DNS], 300)
    assert not is_good([ANY_DNS], 310)
    assert not is_good([ANY_DNS, "bar-9"], 0)
    assert not is_good([ANY_DNS], 0, of=authority)


def test_credential_repr_hides_the_private_key() -> None:
    assert "PRIVATE" not in repr(make_authority("a", NOW))
