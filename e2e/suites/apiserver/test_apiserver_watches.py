"""The real operator behind a proxy that loses, delays and repeats the events of its watches.
All other calls reach the real API server as they are."""

import asyncio
import collections
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import aiohttp
import pytest
import yaml
from aiohttp import web
from test_apiserver_busy import serving, session_to
from test_apiserver_operator import change, create, delete, status_of, wait_until_ready

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import OperatorProcess, running_operator
from bitebyte_e2e.waiting import DEADLINE_S, wait_until
from bitebyte_operator.connection.loader import ConnectionLoader

NAME = "blind"
OF_BAR = f'resource_name="{NAME}",resource_namespace="default"'

Backlog = asyncio.Queue[tuple[float, bytes]]
"""The queued events of one watch, each with its delivery time. An empty event ends the watch."""


class Proxy:
    """A proxy for the API server that runs in its own thread."""

    def __init__(self) -> None:
        self.url: Future[str] = Future()
        self.end: Future[None] = Future()
        self.is_losing = False
        self.delay_s = 0.0
        self.writes: list[tuple[str, str]] = []
        """The method and path of each successful write to the cluster's objects."""
        self.writes_in_flight = 0
        """The API server shows a write before its response gets here."""
        self.cached_reads: list[str] = []
        self._history: dict[str, list[bytes]] = collections.defaultdict(list)
        self._backlogs: dict[str, Backlog] = {}

    async def serve(self, kubeconfig: Path) -> None:
        self._loop = asyncio.get_running_loop()
        found = await ConnectionLoader({"KUBECONFIG": str(kubeconfig)}).find()
        async with session_to(found) as self._session, serving(self._count_and_pass_on) as url:
            self.url.set_result(url)
            await asyncio.wrap_future(self.end)

    def replay_events_in_reverse(self) -> int:
        """Replays all events newest first, so each watch ends on its oldest. Returns their
        count."""
        past = [(path, one) for path, told in self._history.items() for one in reversed(told)]
        for path, event in past:
            self._loop.call_soon_threadsafe(self._backlogs[path].put_nowait, (0.0, event))
        return len(past)

    async def _count_and_pass_on(self, request: web.BaseRequest) -> web.StreamResponse:
        is_write = request.method != "GET" and NAME in request.path
        self.writes_in_flight += is_write
        try:
            return await self._pass_on(request)
        finally:
            self.writes_in_flight -= is_write

    async def _pass_on(self, request: web.BaseRequest) -> web.StreamResponse:
        body = await request.read()
        headers = {"Content-Type": request.content_type if body else "application/json"}
        async with self._session.request(
            request.method,
            request.rel_url,
            headers=headers,
            data=body,
            timeout=aiohttp.ClientTimeout(),
        ) as real:
            if "watch" in request.query:
                return await self._stream(request, real)
            if "resourceVersion" in request.query:
                self.cached_reads.append(request.path_qs)
            if request.method != "GET" and real.ok and NAME in request.path:
                self.writes.append((request.method, request.path))
            body = await real.read()
            return web.Response(status=real.status, body=body, content_type=real.content_type)

    async def _stream(
        self, request: web.BaseRequest, real: aiohttp.ClientResponse
    ) -> web.StreamResponse:
        backlog = self._backlogs[request.path] = Backlog()

        async def listen() -> None:
            async for event in real.content:
                if NAME.encode() in event:
                    self._history[request.path].append(event)
                if not self.is_losing:
                    backlog.put_nowait((time.monotonic() + self.delay_s, event))
            backlog.put_nowait((0.0, b""))

        answer = web.StreamResponse(status=real.status)
        await answer.prepare(request)
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(listen())
            while True:
                due_s, event = await backlog.get()
                if not event:
                    return answer
                await asyncio.sleep(due_s - time.monotonic())
                await answer.write(event)


class Scene(NamedTuple):
    api_server: ApiServer
    proxy: Proxy
    machines: FakeKubelets
    operator: OperatorProcess

    def apply_and_wait(self, **spec: object) -> None:
        change(self.api_server, NAME, replicas=3, **spec)
        wait_until_ready(self.api_server, self.machines, NAME, voters=3)

    def metric(self, name: str, labels: str) -> float:
        series = f"bitebyte_operator_{name}{{{labels}}}"
        (value,) = wait_until(
            lambda: None if (found := self.operator.metric(series)) is None else (found,),
            what=f"the operator tells {series}",
        )
        return value


@pytest.fixture(scope="module")
def proxy(operator_kubeconfig: Path) -> Iterator[Proxy]:
    made = Proxy()
    with ThreadPoolExecutor() as pool:
        served = pool.submit(asyncio.run, made.serve(operator_kubeconfig))
        yield made
        made.end.set_result(None)
        served.result()


@pytest.fixture(scope="module")
def scene(
    api_server: ApiServer,
    operator_kubeconfig: Path,
    proxy: Proxy,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[Scene]:
    folder = tmp_path_factory.mktemp("watches")
    content = yaml.safe_load(operator_kubeconfig.read_text())
    content["clusters"][0]["cluster"] = {"server": proxy.url.result(DEADLINE_S)}
    (folder / "kubeconfig").write_text(yaml.safe_dump(content))
    with (
        FakeKubelets(api_server, "default", NAME, network=70).running() as machines,
        running_operator(folder / "kubeconfig", folder / "operator.log") as operator,
    ):
        operator.wait_until_leading()
        create(api_server, NAME, replicas=1)
        wait_until_ready(api_server, machines, NAME, voters=1)
        yield Scene(api_server, proxy, machines, operator)
        delete(api_server, NAME)


def test_change_is_applied_and_watch_lag_reported_when_events_are_lost(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scene.proxy, "is_losing", True)
    scene.apply_and_wait(progressDeadlineSeconds=601)
    wait_until(
        lambda: scene.metric("watch_lag_seconds", OF_BAR),
        what="the watch is known to lag",
    )
    assert len(scene.machines.bar.bootstraps) == 1


def test_with_late_events_an_upgrade_restarts_each_member_once(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    scene.apply_and_wait()
    monkeypatch.setattr(scene.proxy, "delay_s", 2.5)  # Longer than one upgrade step.
    scene.proxy.writes.clear()
    scene.apply_and_wait(image="example.com/bitebyte-app:2")
    deleted = [path.rpartition("/")[2] for method, path in scene.proxy.writes if method == "DELETE"]
    restarted = [name for name in deleted if not name.startswith(f"{NAME}-check-")]
    assert sorted(restarted) == [f"{NAME}-{ordinal}" for ordinal in range(3)]
    assert not scene.machines.bar.removed


def test_replayed_stale_events_cause_no_writes(scene: Scene) -> None:
    def events_received() -> float:
        return sum(
            scene.metric("watch_events_total", f'kind="{one}"') for one in ("barcluster", "owned")
        )

    def reconciliations() -> float:
        return scene.metric("reconciles_total", f'outcome="success",{OF_BAR}')

    def is_settled() -> bool:
        """The cluster is Ready before its last pod is, and before the StatefulSet says so."""
        status = status_of(scene.api_server, NAME)
        return (
            status["readyReplicas"] == 3
            and status["currentRevision"] == status["updateRevision"]
            and all(member["ready"] and member["healthy"] for member in status["members"])
            and "operation" not in status
            and not scene.proxy.writes_in_flight
        )

    scene.apply_and_wait(progressDeadlineSeconds=602)
    wait_until(is_settled, what="the status has caught up with the last rollout")
    before = (list(scene.proxy.writes), list(scene.machines.bar.calls))
    for _ in range(3):  # A reconciliation that was already running does not count.
        events, passed = events_received(), reconciliations()
        events += scene.proxy.replay_events_in_reverse()
        wait_until(
            lambda events=events, passed=passed: (
                events_received() >= events and reconciliations() > passed
            ),
            what="the operator has heard it all, and looked",
        )
    assert (scene.proxy.writes, scene.machines.bar.calls) == before
    assert not scene.proxy.cached_reads
