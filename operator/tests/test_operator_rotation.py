"""Throughout a CA rotation, any two members trust each other, however late their files arrive."""

import base64
import contextlib
import hashlib
import itertools
import random
import ssl
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from decide_builders import barcluster
from fake_api_server import FakeApiServer
from msgspec.structs import replace
from test_operator_tls_secrets import NAMING, ensure_secrets, secret

from bitebyte.transport import PeerTls
from bitebyte_e2e.apiserver.intermediate_ca import intermediate_ca_secret
from bitebyte_operator import tls_secrets
from bitebyte_operator.admin_client import PodAddress
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.cluster import CertificatesSpec
from bitebyte_operator.rotation.rotator import ROTATE, ROTATED, Rotator
from bitebyte_operator.rotation.steps import LoadedCertificates, blocking_pods

pytestmark = pytest.mark.part("components", order=2)


PODS = tuple(map(barcluster().pod_name, range(3)))
MOUNTED = ("peer-tls", "admin-tls")
YEAR = timedelta(days=365)
NAMED = CertificatesSpec(peer_authority_secret_name="peer", admin_authority_secret_name="admin")


def now() -> datetime:
    return datetime.fromtimestamp(time.time(), UTC)


class Killed(Exception):
    """Simulates a crash of the operator."""


class Pods:
    """Fakes the pods' mounted certificate files, and the observer that reports them."""

    def __init__(self, server: FakeApiServer, kube: Kube, folder: Path) -> None:
        self.server, self.kube, self.folder, self.admin = server, kube, folder, self
        self.cluster = barcluster()
        self.annotate({})
        for pod, purpose in itertools.product(PODS, MOUNTED):
            self.sync_files(pod, purpose)

    def annotate(self, notes: dict[str, str]) -> None:
        who = {"name": NAMING.name, "namespace": "bars", "uid": self.cluster.uid}
        self.server.put({"kind": "BarCluster", "metadata": who | {"annotations": notes}})

    @property
    def manifest(self) -> Any:
        return self.server.get("BarCluster", "bars", NAMING.name)

    def sync_files(self, pod: str, purpose: str) -> None:
        for file, text in secret(self.server, purpose)["data"].items():
            (self.folder / f"{pod}{purpose}{file}").write_bytes(base64.b64decode(text))

    def files(self, pod: str, purpose: str) -> PeerTls:
        return PeerTls(
            *(self.folder / f"{pod}{purpose}{one}" for one in ("ca.crt", "tls.crt", "tls.key"))
        )

    def expect_changes(self) -> None:
        """Does nothing, because every reconciliation here checks the Secrets."""

    async def certificates(self, pod: PodAddress) -> frozenset[str]:
        used = (self.files(pod.dns_name, purpose).told_apart_by for purpose in MOUNTED)
        return frozenset(
            hashlib.sha256(b"".join(map(Path.read_bytes, one))).hexdigest() for one in used
        )

    async def reconcile_once(self, writes_max: int = -1) -> None:
        """Reconciles with a new operator, which crashes after `writes_max` writes."""
        writes = itertools.count()

        def die() -> None:
            if next(writes) == writes_max:
                raise Killed

        self.kube.before_write = die
        pods = [SimpleNamespace(name=name, identity=name) for name in PODS]
        observation: Any = SimpleNamespace(
            observed=SimpleNamespace(pods=pods, stateful_set=True),
            addresses={name: PodAddress("", name) for name in PODS},
        )
        events = EventPoster(self.kube, instance="test", now_s=time.time)
        with contextlib.suppress(Killed):
            await Rotator(self.kube, events, cast("Any", self), now).reconcile(
                self.cluster, self.manifest, observation
            )
            await ensure_secrets(self.kube, now())


def handshake(client: ssl.SSLContext, server: PeerTls) -> None:
    there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
    dialling = client.wrap_bio(back, there, server_hostname=NAMING.pod_dns(PODS[0]))
    accepting = server.server_context().wrap_bio(there, back, server_side=True)
    for side in (dialling, accepting) * 2:
        with contextlib.suppress(ssl.SSLWantReadError):
            side.do_handshake()
    assert accepting.getpeercert()


@pytest.mark.parametrize("cause", ["order", "age", "given"])
async def test_members_trust_each_other_throughout_a_rotation_despite_operator_crashes(
    server: FakeApiServer, kube: Kube, cause: str, tmp_path: Path
) -> None:
    await ensure_secrets(kube, now() - (9.5 if cause == "age" else 1) * YEAR)
    await ensure_secrets(kube, now())
    pods, rng = Pods(server, kube, tmp_path), random.Random(cause)
    old_client = pods.files(PODS[0], "peer-tls").client_context()
    old_client.check_hostname, old_client.verify_mode = False, ssl.CERT_NONE
    if cause == "order":
        pods.annotate({ROTATE: "1"})
    if cause == "given":
        for name in ("peer", "admin"):
            server.put(intermediate_ca_secret(name, "bars"))
        pods.cluster = replace(barcluster(), spec=replace(barcluster().spec, certificates=NAMED))
    for turn in range(30):
        await pods.reconcile_once(rng.randint(1, 3))
        for purpose in MOUNTED:
            pods.sync_files(PODS[2] if turn % 6 == 5 else PODS[turn % 2], purpose)
        operator = tls_secrets.operator_context(secret(server, "operator-tls"))
        for one, other in itertools.combinations(PODS, 2):
            handshake(pods.files(one, "peer-tls").client_context(), pods.files(other, "peer-tls"))
            handshake(operator, pods.files(other, "admin-tls"))
    with pytest.raises(ssl.SSLCertVerificationError):
        handshake(old_client, pods.files(PODS[2], "peer-tls"))
    notes, writes = pods.manifest["metadata"]["annotations"], len(server.writes)
    assert notes.get(ROTATED) == notes.get(ROTATE)
    await pods.reconcile_once()
    assert len(server.writes) == writes


async def test_unusable_supplied_ca_is_reported_and_changes_nothing(
    server: FakeApiServer, kube: Kube, tmp_path: Path
) -> None:
    await ensure_secrets(kube, now())
    pods, writes = Pods(server, kube, tmp_path), len(server.writes)
    server.put(intermediate_ca_secret("peer", "bars", is_ca=False))
    pods.cluster = replace(barcluster(), spec=replace(barcluster().spec, certificates=NAMED))
    await pods.reconcile_once()
    peer, admin = (one["note"] for one in server.objects.values() if one["kind"] == "Event")
    assert (
        "Secret peer in spec.certificates cannot be used: certificates that it signs fail" in peer
    )
    assert "it does not exist" in admin
    assert len(server.writes) == writes + 2


async def test_a_renewed_ca_is_noticed_within_a_minute(
    server: FakeApiServer, kube: Kube, tmp_path: Path
) -> None:
    await ensure_secrets(kube, now())
    pods, ahead = Pods(server, kube, tmp_path), timedelta()
    cluster = replace(barcluster(), spec=replace(barcluster().spec, certificates=NAMED))
    for name in ("peer", "admin"):
        own = secret(server, f"{name}-ca")["data"]
        in_use = {"tls.crt": own["ca.crt"], "tls.key": own["ca.key"]}
        server.put(intermediate_ca_secret(name, "bars") | {"data": in_use})
    events = EventPoster(kube, instance="test", now_s=time.time)
    rotator = Rotator(kube, events, cast("Any", pods), lambda: now() + ahead)
    observation: Any = SimpleNamespace(observed=SimpleNamespace(pods=[], stateful_set=True))
    await rotator.reconcile(cluster, pods.manifest, observation)
    assert "next.crt" not in secret(server, "peer-ca")["data"]

    server.put(intermediate_ca_secret("peer", "bars"))
    ahead = timedelta(minutes=1)
    await rotator.reconcile(cluster, pods.manifest, observation)
    assert "next.crt" in secret(server, "peer-ca")["data"]


async def test_expired_ca_is_replaced_at_once(
    server: FakeApiServer, kube: Kube, tmp_path: Path
) -> None:
    await ensure_secrets(kube, now() - 11 * YEAR)
    await ensure_secrets(kube, now())
    files = Pods(server, kube, tmp_path).files(PODS[0], "admin-tls")
    handshake(tls_secrets.operator_context(secret(server, "operator-tls")), files)
    assert await tls_secrets.find_missing(kube, NAMING, now()) == ()


def test_rotation_waits_briefly_for_absent_pods_and_indefinitely_for_outdated_ones() -> None:
    loaded: dict[str, LoadedCertificates] = {
        "a": frozenset({"old"}),
        "b": "too_old",
        "c": "silent",
        "d": "stopped",
    }
    late = ["".join(blocking_pods("new", loaded, timedelta(minutes=one))) for one in (2, 3, 15)]
    assert late == ["abcd", "abc", "ab"]
