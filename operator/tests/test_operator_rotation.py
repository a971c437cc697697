"""All through a rotation any two members accept each other, however late their files are."""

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
from decide_looks import bar
from msgspec.structs import replace
from small_api_server import SmallApiServer
from test_operator_tls_secrets import NAMING, make_all, play, secret

from bitebyte.transport import PeerTls
from bitebyte_e2e.apiserver.intermediate_ca import intermediate_ca_secret
from bitebyte_operator import tls_secrets
from bitebyte_operator.admin_client import PodAddress
from bitebyte_operator.certificates import Authority, make_authority
from bitebyte_operator.events import EventPoster
from bitebyte_operator.kube import Kube
from bitebyte_operator.model.cluster import CertificatesSpec
from bitebyte_operator.rotation.rotator import ROTATE, ROTATED, Rotator
from bitebyte_operator.rotation.steps import LoadedCertificates, blocking_pods

pytestmark = pytest.mark.part("components", order=2)


PODS = NAMING.pod_names[:3]
MOUNTED = ("peer-tls", "admin-tls")
YEAR = timedelta(days=365)
NAMED = CertificatesSpec(peer_authority_secret_name="peer", admin_authority_secret_name="admin")


def now() -> datetime:
    return datetime.fromtimestamp(time.time(), UTC)


class Killed(Exception):
    """The end of an operator."""


class Pods:
    """Files as kubelets bring them, and what the operator's observer would say of them."""

    def __init__(self, server: SmallApiServer, kube: Kube, folder: Path) -> None:
        self.server, self.kube, self.folder, self.admin = server, kube, folder, self
        self.cluster = bar()
        self.annotate({})
        for pod, purpose in itertools.product(PODS, MOUNTED):
            self.bring(pod, purpose)

    def annotate(self, notes: dict[str, str]) -> None:
        who = {"name": NAMING.name, "namespace": "bars", "uid": self.cluster.uid}
        self.server.put({"kind": "BarCluster", "metadata": who | {"annotations": notes}})

    @property
    def manifest(self) -> Any:
        return self.server.get("BarCluster", "bars", NAMING.name)

    def bring(self, pod: str, purpose: str) -> None:
        for file, text in secret(self.server, purpose)["data"].items():
            (self.folder / f"{pod}{purpose}{file}").write_bytes(base64.b64decode(text))

    def files(self, pod: str, purpose: str) -> PeerTls:
        return PeerTls(
            *(self.folder / f"{pod}{purpose}{one}" for one in ("ca.crt", "tls.crt", "tls.key"))
        )

    def expect_changes(self) -> None:
        """Every pass here compares."""

    async def certificates(self, pod: PodAddress) -> frozenset[str]:
        used = (self.files(pod.dns_name, purpose).told_apart_by for purpose in MOUNTED)
        return frozenset(
            hashlib.sha256(b"".join(map(Path.read_bytes, one))).hexdigest() for one in used
        )

    async def a_pass(self, writes_max: int = -1) -> None:
        """Of a new operator, which dies after so many writes."""
        writes = itertools.count()

        def die() -> None:
            if next(writes) == writes_max:
                raise Killed

        self.kube.before_write = die
        pods = [SimpleNamespace(name=name, identity=name) for name in PODS]
        look: Any = SimpleNamespace(
            observed=SimpleNamespace(pods=pods, stateful_set=True),
            addresses={name: PodAddress("", name) for name in PODS},
        )
        events = EventPoster(self.kube, instance="test", now_s=time.time)
        with contextlib.suppress(Killed):
            await Rotator(self.kube, events, cast("Any", self), now).reconcile(
                self.cluster, self.manifest, look
            )
            await make_all(self.kube, now())


def shake_hands(client: ssl.SSLContext, server: PeerTls) -> None:
    there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
    dialling = client.wrap_bio(back, there, server_hostname=NAMING.pod_dns(PODS[0]))
    accepting = server.server_context().wrap_bio(there, back, server_side=True)
    for side in (dialling, accepting) * 2:
        with contextlib.suppress(ssl.SSLWantReadError):
            side.do_handshake()
    assert accepting.getpeercert()


@pytest.mark.parametrize("cause", ["order", "age", "given"])
def test_all_accept_each_other_throughout_though_operators_die(cause: str, tmp_path: Path) -> None:
    async def scene(server: SmallApiServer, kube: Kube) -> None:
        await make_all(kube, now() - (9.5 if cause == "age" else 1) * YEAR)
        await make_all(kube, now())
        pods, chance = Pods(server, kube, tmp_path), random.Random(cause)
        thief = pods.files(PODS[0], "peer-tls").client_context()
        thief.check_hostname, thief.verify_mode = False, ssl.CERT_NONE
        if cause == "order":
            pods.annotate({ROTATE: "1"})
        if cause == "given":
            for name in ("peer", "admin"):
                server.put(intermediate_ca_secret(name, "bars"))
            pods.cluster = replace(bar(), spec=replace(bar().spec, certificates=NAMED))
        for turn in range(30):
            await pods.a_pass(chance.randint(1, 3))
            for purpose in MOUNTED:
                pods.bring(PODS[2] if turn % 6 == 5 else PODS[turn % 2], purpose)
            operator = tls_secrets.operator_context(secret(server, "operator-tls"))
            for one, other in itertools.combinations(PODS, 2):
                shake_hands(
                    pods.files(one, "peer-tls").client_context(), pods.files(other, "peer-tls")
                )
                shake_hands(operator, pods.files(other, "admin-tls"))
        with pytest.raises(ssl.SSLCertVerificationError):
            shake_hands(thief, pods.files(PODS[2], "peer-tls"))
        notes, writes = pods.manifest["metadata"]["annotations"], len(server.writes)
        assert notes.get(ROTATED) == notes.get(ROTATE)
        await pods.a_pass()
        assert len(server.writes) == writes

    play(scene)


def test_what_is_no_authority_is_named_and_changes_nothing(tmp_path: Path) -> None:
    async def scene(server: SmallApiServer, kube: Kube) -> None:
        await make_all(kube, now())
        pods, writes = Pods(server, kube, tmp_path), len(server.writes)
        server.put(intermediate_ca_secret("peer", "bars", is_ca=False))
        pods.cluster = replace(bar(), spec=replace(bar().spec, certificates=NAMED))
        await pods.a_pass()
        peer, admin = (one["note"] for one in server.objects.values() if one["kind"] == "Event")
        assert (
            "Secret peer in spec.certificates cannot be used: certificates that it signs fail"
            in peer
        )
        assert "it does not exist" in admin
        assert len(server.writes) == writes + 2

    play(scene)


def test_a_renewed_ca_is_noticed_within_a_minute(tmp_path: Path) -> None:
    async def scene(server: SmallApiServer, kube: Kube) -> None:
        await make_all(kube, now())
        pods, ahead = Pods(server, kube, tmp_path), timedelta()
        cluster = replace(bar(), spec=replace(bar().spec, certificates=NAMED))
        for name in ("peer", "admin"):
            own = secret(server, f"{name}-ca")["data"]
            in_use = {"tls.crt": own["ca.crt"], "tls.key": own["ca.key"]}
            server.put(intermediate_ca_secret(name, "bars") | {"data": in_use})
        events = EventPoster(kube, instance="test", now_s=time.time)
        rotator = Rotator(kube, events, cast("Any", pods), lambda: now() + ahead)
        look: Any = SimpleNamespace(observed=SimpleNamespace(pods=[], stateful_set=True))
        await rotator.reconcile(cluster, pods.manifest, look)
        assert "next.crt" not in secret(server, "peer-ca")["data"]

        server.put(intermediate_ca_secret("peer", "bars"))
        ahead = timedelta(minutes=1)
        await rotator.reconcile(cluster, pods.manifest, look)
        assert "next.crt" in secret(server, "peer-ca")["data"]

    play(scene)


def test_an_authority_that_has_ended_is_replaced_at_once(tmp_path: Path) -> None:
    async def scene(server: SmallApiServer, kube: Kube) -> None:
        await make_all(kube, now() - 11 * YEAR)
        await make_all(kube, now())
        files = Pods(server, kube, tmp_path).files(PODS[0], "admin-tls")
        shake_hands(tls_secrets.operator_context(secret(server, "operator-tls")), files)
        assert await tls_secrets.find_missing(kube, NAMING, now()) == ()

    play(scene)


def test_who_is_away_is_waited_for_a_while_and_who_is_late_for_ever() -> None:
    own = Authority(make_authority("own", now()))
    sights: dict[str, LoadedCertificates] = {
        "a": frozenset({"old"}),
        "b": "too_old",
        "c": "silent",
        "d": "stopped",
    }
    late = [
        "".join(blocking_pods(own, "new", sights, timedelta(minutes=one))) for one in (2, 3, 15)
    ]
    assert late == ["abcd", "abc", "a"]
    given = tls_secrets.supplied_authority(
        intermediate_ca_secret("peer", "bars"), NAMING, "peer-ca", now()
    )
    assert blocking_pods(replace(own, successor=given), "new", sights, YEAR) == ["a", "b"]
