"""The operator's handling of pagination, expired lists and watches, and 429 responses.

Every response comes from the real API server. A relay only controls timing and records requests.
"""

import asyncio
import contextlib
import itertools
import socket
import time
from collections.abc import AsyncGenerator, Callable, Generator, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple, cast

import aiohttp
import pytest
import yaml
from aiohttp import web

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.operator_process import OperatorProcess
from bitebyte_e2e.waiting import DEADLINE_S, wait_until
from bitebyte_operator import kube as kube_module
from bitebyte_operator import watches
from bitebyte_operator.connection.info import Connection
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import Controller
from bitebyte_operator.kube import Kube, KubeUnavailable
from bitebyte_operator.metrics.recording import Metrics

FLOW = "flowcontrol.apiserver.k8s.io/v1"
RBAC = "rbac.authorization.k8s.io/v1"
OURS = {"app.kubernetes.io/name": "bitebyte", "app.kubernetes.io/managed-by": "bitebyte-operator"}
NAMES = ["b", "c", "d", "e", "f"]
PAGE = 2
NUMBERS = itertools.count()

Query = Mapping[str, str]

POLL_S = 0.05
"""The pause between two checks of a condition."""


class RecordedResponse(NamedTuple):
    asked_s: float
    status: int
    retry_after_s: int


class Scene:
    """A namespace with five ConfigMaps, and a user of the same name."""

    def __init__(self, api_server: ApiServer) -> None:
        self.api_server = api_server
        self.name = f"busy-{next(NUMBERS)}"
        self.path = f"/api/v1/namespaces/{self.name}/configmaps"
        self.answers: list[RecordedResponse] = []
        self.woken: set[str] = set()
        self.expires_at = ""
        """Before the first request with this query parameter, the relay adds the ConfigMaps `a`
        and `z` and compacts the history."""
        self.is_garbled = False
        """Whether the relay corrupts ConfigMap watch requests so that the API server refuses
        them."""
        api_server.call("POST", "/api/v1/namespaces", {"metadata": {"name": self.name}})
        self.make(
            f"{RBAC}/namespaces/{self.name}/rolebindings",
            roleRef={"kind": "ClusterRole", "name": "cluster-admin"},
            subjects=[{"kind": "User", "name": self.name}],
        )
        for name in NAMES:
            self.add(name)
        wait_until(lambda: self.status() == 200, what="the user may read")

    def make(self, where: str, **fields: Any) -> None:
        self.api_server.call("POST", f"/apis/{where}", {"metadata": {"name": self.name}, **fields})

    def add(self, name: str) -> str:
        metadata = {"name": name, "labels": OURS | {"app.kubernetes.io/instance": name}}
        made = self.api_server.call("POST", self.path, {"metadata": metadata})
        return made["metadata"]["resourceVersion"]

    def status(self) -> int:
        return self.api_server.client(self.name, ()).get(self.path).status_code

    def before(self, query: Query) -> None:
        if self.expires_at in query:
            self.expires_at = ""
            self.add("a")
            self.api_server.forget_before(self.add("z"))

    def wake(self, namespace: str, name: str, **_: object) -> None:
        """Stands in for the controller and records which clusters were woken."""
        self.woken.add(name)


@pytest.fixture
def scene(api_server: ApiServer, monkeypatch: pytest.MonkeyPatch) -> Scene:
    monkeypatch.setattr(kube_module, "LIST_PAGE_MAX", PAGE)
    monkeypatch.setattr(watches, "LIST_PAGE_MAX", PAGE)
    return Scene(api_server)


@contextlib.asynccontextmanager
async def session_to(found: Connection) -> AsyncGenerator[aiohttp.ClientSession]:
    """Yields a session and waits on exit until its sockets are closed. aiohttp does not wait for
    the sockets of cancelled requests."""
    sockets: list[socket.socket] = []

    def new_socket(address: Any) -> socket.socket:
        sockets.append(socket.socket(*address[:3]))
        return sockets[-1]

    connector = aiohttp.TCPConnector(ssl=found.as_ssl_context(), socket_factory=new_socket)
    async with aiohttp.ClientSession(found.server, connector=connector) as session:
        yield session
    await asyncio.to_thread(
        wait_until,
        lambda: all(one.fileno() < 0 for one in sockets),
        what="the relay's connections are closed",
        timeout_s=DEADLINE_S,
    )


@contextlib.asynccontextmanager
async def serving(answer: Callable[[web.BaseRequest], Any]) -> AsyncGenerator[str]:
    runner = web.ServerRunner(web.Server(answer, handler_cancellation=True))
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    try:
        yield f"http://127.0.0.1:{runner.addresses[0][1]}"
    finally:
        await runner.cleanup()


@contextlib.asynccontextmanager
async def relayed(scene: Scene) -> AsyncGenerator[Login]:
    found = await ConnectionLoader(
        {"KUBECONFIG": str(scene.api_server.kubeconfig(scene.name))}
    ).find()

    async def pass_on(request: web.BaseRequest) -> web.StreamResponse:
        asked_s, is_noted = time.monotonic(), request.path == scene.path
        if is_noted:
            scene.before(request.query)
        headers, body = {"Content-Type": "application/json"}, await request.read()
        url = request.rel_url
        if is_noted and scene.is_garbled and "watch" in request.query:
            url = url.update_query(labelSelector="(")
        async with session.request(request.method, url, headers=headers, data=body) as real:
            kept = {
                key: real.headers[key]
                for key in ("Content-Type", "Retry-After")
                if key in real.headers
            }
            if is_noted:
                wait_s = int(kept.get("Retry-After", 0))
                scene.answers.append(RecordedResponse(asked_s, real.status, wait_s))
            answer = web.StreamResponse(status=real.status, headers=kept)
            await answer.prepare(request)
            async for data in real.content.iter_any():
                await answer.write(data)
            return answer

    async with session_to(found) as session, serving(pass_on) as url:
        yield Login.always(Connection(server=url))


@contextlib.asynccontextmanager
async def calling(scene: Scene) -> AsyncGenerator[Kube]:
    async with relayed(scene) as login:
        kube = Kube(login)
        try:
            yield kube
        finally:
            await kube.close()


async def listed(scene: Scene) -> list[str]:
    async with calling(scene) as kube:
        found = await kube.list("ConfigMap", scene.name, selector=watches.OWNED_SELECTOR)
    return [one["metadata"]["name"] for one in found]


async def written(scene: Scene) -> None:
    metadata = {"namespace": scene.name, "name": "new"}
    async with calling(scene) as kube:
        await kube.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})


async def watched(scene: Scene, *more: str) -> None:
    """Runs the watches until they have reported the five initial ConfigMaps and `more`."""
    stop, controller = asyncio.Event(), cast("Controller", scene)
    async with relayed(scene) as login, asyncio.timeout(DEADLINE_S):
        task = asyncio.create_task(watches.watch(login, controller, Metrics(), (scene.name,), stop))
        while scene.woken != {*NAMES, *more} and not task.done():
            await asyncio.wait([task], timeout=POLL_S)
        stop.set()
        await task
    assert scene.woken == {*NAMES, *more}


def test_a_list_is_read_to_its_last_page(scene: Scene) -> None:
    assert asyncio.run(listed(scene)) == NAMES
    assert len(scene.answers) == 3


def test_a_list_of_too_many_pages_is_an_error(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(kube_module, "LIST_PAGES_MAX", 2)
    with pytest.raises(KubeUnavailable, match="still incomplete after 2 pages"):
        asyncio.run(listed(scene))


def test_list_restarts_when_it_expires_between_two_pages(scene: Scene) -> None:
    scene.expires_at = "continue"
    assert asyncio.run(listed(scene)) == ["a", *NAMES, "z"]
    assert scene.answers[1].status == 410


@pytest.mark.parametrize(("moment", "before"), [("continue", 2), ("watch", 4)])
def test_expired_watch_lists_again_and_misses_no_object(
    scene: Scene, moment: str, before: int
) -> None:
    scene.expires_at = moment
    asyncio.run(watched(scene, "a", "z"))
    assert len(scene.answers) >= before + 4, "seven objects are four pages"


def test_operator_exits_when_a_watch_fails_permanently(scene: Scene, tmp_path: Path) -> None:
    scene.is_garbled = True
    kubeconfig, log = tmp_path / "kubeconfig", tmp_path / "operator.log"
    content = yaml.safe_load(scene.api_server.kubeconfig(scene.name).read_text())

    async def exit_code() -> int:
        async with relayed(scene) as login:
            content["clusters"][0]["cluster"] = {"server": (await login.current()).server}
            kubeconfig.write_text(yaml.safe_dump(content))
            own = {"namespace": scene.name, "watch_namespaces": scene.name}
            operator = OperatorProcess(kubeconfig, log, **own)
            try:
                return await asyncio.to_thread(operator.process.wait, DEADLINE_S)
            finally:
                operator.kill()

    assert asyncio.run(exit_code()) == 1
    assert "operator.watches_failed" in log.read_text()


@contextlib.contextmanager
def throttled(scene: Scene) -> Generator[None]:
    """Limits the user to one concurrent ConfigMap request through API Priority and Fairness. A
    slow upload occupies that seat until the relay has seen a request."""
    limited = {
        "nominalConcurrencyShares": 0,
        "borrowingLimitPercent": 0,
        "limitResponse": {"type": "Reject"},
    }
    scene.make(f"{FLOW}/prioritylevelconfigurations", spec={"type": "Limited", "limited": limited})
    what = {"verbs": ["*"], "apiGroups": [""], "resources": ["configmaps"], "namespaces": ["*"]}
    rule = {"subjects": [{"kind": "User", "user": {"name": scene.name}}], "resourceRules": [what]}
    scene.make(
        f"{FLOW}/flowschemas",
        spec={"priorityLevelConfiguration": {"name": scene.name}, "rules": [rule]},
    )
    uid = scene.api_server.call("GET", f"/apis/{FLOW}/flowschemas/{scene.name}")["metadata"]["uid"]
    client = scene.api_server.client(scene.name, ())
    wait_until(
        lambda: client.get(scene.path).headers["X-Kubernetes-PF-FlowSchema-UID"] == uid,
        what="the limit holds",
    )

    def slowly() -> Iterator[bytes]:
        yield b"{"
        wait_until(lambda: scene.answers, what="a request has come")

    def is_seated() -> bool:
        levels = scene.api_server.client().get(
            "/debug/api_priority_and_fairness/dump_priority_levels"
        )
        head, *rows = (line.replace(" ", "").split(",") for line in levels.text.splitlines())
        return any(
            row[0] == scene.name and row[head.index("ExecutingRequests")] == "1" for row in rows
        )

    with ThreadPoolExecutor() as pool:
        wait_until(lambda: not is_seated(), what="the seat is free")
        pool.submit(client.post, scene.path, content=slowly())
        wait_until(is_seated, what="the seat is taken")
        yield


@pytest.mark.parametrize("work", [written, watched])
def test_request_refused_with_429_is_retried_after_retry_after(
    scene: Scene, work: Callable[[Scene], Any]
) -> None:
    with throttled(scene):
        asyncio.run(work(scene))
    first, second, *_ = scene.answers
    assert first.status == 429
    assert second.asked_s - first.asked_s >= first.retry_after_s >= 1
