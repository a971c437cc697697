import asyncio
import base64
import datetime

import pytest
from cryptography import x509
from decide_builders import barcluster
from fake_api_server import FakeApiServer, kube_of

from bitebyte_operator.kube import Kube
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.tls_secrets import SecretConflict, find_missing, make_secret, secret_names

NAMING = Naming(barcluster())
NAMES = secret_names(NAMING)
NOW = datetime.datetime.fromtimestamp(1_800_000_000, datetime.UTC)
SLACK_MIN = datetime.timedelta(days=30)
"""The operator can be down for this long without a certificate expiring."""


async def ensure_secrets(kube: Kube, now: datetime.datetime = NOW) -> None:
    for name in await find_missing(kube, NAMING, now):
        await make_secret(kube, NAMING, name, now)


def secret(server: FakeApiServer, purpose: str) -> Manifest:
    found = server.get("Secret", "bars", f"night-owl-{purpose}")
    assert found is not None
    return found


async def test_missing_secrets_are_created_once(server: FakeApiServer, kube: Kube) -> None:
    assert await find_missing(kube, NAMING, NOW) == NAMES
    await ensure_secrets(kube)
    assert await find_missing(kube, NAMING, NOW) == ()
    writes = len(server.writes)
    for name in NAMES:
        await make_secret(kube, NAMING, name, NOW)
    assert len(server.writes) == writes


async def test_two_racing_operators_create_one_ca(server: FakeApiServer, kube: Kube) -> None:
    async with kube_of(server) as other:
        await asyncio.gather(ensure_secrets(kube), ensure_secrets(other))
    # The slower operator signed its leaf with the same CA.
    assert await find_missing(kube, NAMING, NOW) == ()
    assert (
        secret(server, "peer-tls")["data"]["ca.crt"] == secret(server, "peer-ca")["data"]["ca.crt"]
    )


async def test_leaf_secrets_do_not_contain_the_ca_key(server: FakeApiServer, kube: Kube) -> None:
    await ensure_secrets(kube)
    for purpose in ("peer-tls", "admin-tls", "operator-tls"):
        assert set(secret(server, purpose)["data"]) == {"ca.crt", "tls.crt", "tls.key"}


async def test_leaves_are_renewed_before_expiry_and_the_ca_is_kept(
    server: FakeApiServer, kube: Kube
) -> None:
    await ensure_secrets(kube)
    authority = secret(server, "peer-ca")["data"]
    later = NOW
    while not (missing := await find_missing(kube, NAMING, later)):
        later += datetime.timedelta(days=10)
    assert set(missing) == {f"night-owl-{one}" for one in ("peer-tls", "admin-tls", "operator-tls")}
    leaf = x509.load_pem_x509_certificate(
        base64.b64decode(secret(server, "peer-tls")["data"]["tls.crt"])
    )
    assert later < leaf.not_valid_after_utc - SLACK_MIN
    await ensure_secrets(kube, later)
    assert await find_missing(kube, NAMING, later) == ()
    assert secret(server, "peer-ca")["data"] == authority


async def test_corrupted_leaf_is_reissued(server: FakeApiServer, kube: Kube) -> None:
    await ensure_secrets(kube)
    secret(server, "admin-tls")["data"]["tls.key"] = base64.b64encode(b"no key").decode()
    assert await find_missing(kube, NAMING, NOW) == ("night-owl-admin-tls",)
    await ensure_secrets(kube)
    assert await find_missing(kube, NAMING, NOW) == ()


@pytest.mark.parametrize(
    ("purpose", "owner"),
    [
        ("peer-ca", "another-uid"),
        ("admin-tls", "another-uid"),
        ("admin-tls", None),
        ("operator-tls", None),
    ],
)
async def test_secret_with_another_owner_is_reported_and_not_modified(
    server: FakeApiServer, kube: Kube, purpose: str, owner: str | None
) -> None:
    """The owner may be another program, or an earlier BarCluster of the same name that is still
    being deleted. The Secret is a conflict even if its content is usable."""

    await ensure_secrets(kube)
    found = secret(server, purpose)
    (reference,) = found["metadata"].pop("ownerReferences")
    if owner is not None:
        found["metadata"]["ownerReferences"] = [reference | {"uid": owner}]
    writes = len(server.writes)
    reported = rf"Secret night-owl-{purpose} already exists and is not owned by this BarCluster"
    with pytest.raises(SecretConflict, match=reported):
        await find_missing(kube, NAMING, NOW)
    with pytest.raises(SecretConflict, match=reported):
        await make_secret(kube, NAMING, f"night-owl-{purpose}", NOW)
    assert len(server.writes) == writes


async def test_manually_restored_ca_is_adopted_unchanged(server: FakeApiServer, kube: Kube) -> None:
    """The error message for a broken CA advises restoring a copy without its owner reference."""

    await ensure_secrets(kube)
    data = {purpose: secret(server, purpose)["data"] for purpose in ("peer-ca", "peer-tls")}
    found = secret(server, "peer-ca")
    del found["metadata"]["ownerReferences"], found["metadata"]["labels"]
    assert await find_missing(kube, NAMING, NOW) == ("night-owl-peer-ca",)
    await ensure_secrets(kube)
    assert await find_missing(kube, NAMING, NOW) == ()
    assert NAMING.owns(secret(server, "peer-ca")), "the BarCluster must own the Secret"
    assert {purpose: secret(server, purpose)["data"] for purpose in data} == data


async def test_ownerless_secret_is_not_adopted_if_it_has_no_ca_or_is_being_deleted(
    server: FakeApiServer, kube: Kube
) -> None:
    await ensure_secrets(kube)
    found = secret(server, "peer-ca")
    del found["metadata"]["ownerReferences"]
    data, found["data"] = found["data"], {}
    with pytest.raises(SecretConflict, match="is not owned"):
        await find_missing(kube, NAMING, NOW)
    found["data"] = data
    found["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    with pytest.raises(SecretConflict, match="still being deleted"):
        await find_missing(kube, NAMING, NOW)


@pytest.mark.parametrize("data", [{}, {"ca.crt": "!"}, {"ca.crt": "bm8=", "ca.key": "bm8="}])
async def test_unreadable_ca_is_reported_and_not_replaced(
    server: FakeApiServer, kube: Kube, data: dict[str, str]
) -> None:
    """It has signed all the cluster's certificates, so a new CA would cut the members off."""

    await ensure_secrets(kube)
    found = secret(server, "peer-ca")
    found["data"] = data
    with pytest.raises(SecretConflict, match=r"Secret night-owl-peer-ca .* Restore the Secret"):
        await find_missing(kube, NAMING, NOW)
    with pytest.raises(SecretConflict):
        await make_secret(kube, NAMING, "night-owl-peer-tls", NOW)
    assert secret(server, "peer-ca")["data"] == data
