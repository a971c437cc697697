"""Runs the demo: starts the nodes, loads the bar, and reports their roles until it is stopped."""

import asyncio
import contextlib
import dataclasses
import shutil
import signal
import threading
import time
from collections.abc import Sequence
from functools import partial
from typing import Any, NamedTuple

from bitebyte.demo.api_client import PublicApi, Unreachable, call
from bitebyte.demo.bar_loader import load_bar
from bitebyte.demo.child_process import rotate_log
from bitebyte.demo.data_folder import ClusterFile, mark_bar_loaded, read_or_draw_cluster
from bitebyte.demo.errors import DemoError
from bitebyte.demo.failover import Failover, measure_failover
from bitebyte.demo.history import load_history, opening_time_ms
from bitebyte.demo.history_clock import HistoryClock
from bitebyte.demo.keyboard import Keyboard
from bitebyte.demo.messages import (
    KILL_KEY,
    failover_report,
    how_to_return,
    say,
    welcome,
    where_to_look,
)
from bitebyte.demo.monitoring import run_prometheus
from bitebyte.demo.plan import LOADER_HEADER, DemoOptions, NodePlan, node_command, plan_nodes
from bitebyte.demo.ports import check_ports
from bitebyte.demo.sample_data import load_sample_data, table_path
from bitebyte.demo.site_copy import copy_site_with_logins
from bitebyte.demo.supervisor import NodeSupervisor
from bitebyte.home.folder import FolderError, lock_folder
from bitebyte.service.kernel.clock import SystemClock

READY_DEADLINE_S = 180.0
"""The first start initialises three databases; two busy cores need a fraction of this."""
LOAD_DEADLINE_S = 30.0
"""The deadline for one loader request across all nodes, long enough for several elections."""
LOOK_INTERVAL_S = 1.0
KEY_INTERVAL_S = 0.1
LOOK_TIMEOUT_S = 1.5
"""The timeout for polling one node's status."""
_AS_LOADER = {LOADER_HEADER: "1"}
WAITS = "waiting to be added to the cluster"
OUTSIDE = ("removed from the cluster", WAITS)
"""The `/readyz` reasons that persist until an administrator intervenes."""


class _Poll(NamedTuple):
    """The result of polling one node."""

    why_not_ready: str | None
    why_not_member: str | None = None
    cluster: Any = None
    """The node's response to `GET /api/v1/cluster`, if it gave one."""


def run_demo(options: DemoOptions, keyboard: Keyboard | None = None) -> None:
    """Runs until Ctrl-C or SIGTERM. Raises DemoError, FolderError or OSError. Either way, all
    processes are stopped."""
    options.data_dir.mkdir(parents=True, exist_ok=True)
    with lock_folder(options.data_dir):
        cluster = read_or_draw_cluster(options.data_dir)
        plans = plan_nodes(options, cluster)
        if cluster.is_bar_loaded:
            _require_majority(plans)
        check_ports(options)
        if options.site_dir is not None:
            site_dir = copy_site_with_logins(options.site_dir, options.data_dir)
            options = dataclasses.replace(options, site_dir=site_dir)
        if not cluster.is_bar_loaded:
            # An interrupted load starts over. Only a new cluster can start in the past.
            for plan in plans:
                with contextlib.suppress(FileNotFoundError):
                    shutil.rmtree(plan.data_dir)
            HistoryClock(options.data_dir).set(opening_time_ms(SystemClock().now_ms()))
        asyncio.run(_Demo(options, cluster, plans, keyboard).run())


def _require_majority(plans: Sequence[NodePlan]) -> None:
    """Raises DemoError if too few nodes have their databases to add the others again."""
    lost, folder = [plan.name for plan in plans if not plan.has_database], plans[0].data_dir.parent
    if 2 * len(lost) > len(plans):
        raise DemoError(
            f"missing from {folder}: the database of {' and of '.join(lost)}. The remaining data "
            "may lack confirmed orders, so no node was started. Restore the folder, or delete "
            f"{folder} to start over with an empty cluster."
        )


class _Demo:
    """One run of the demo. It uses a single event loop, and makes HTTP calls in threads."""

    def __init__(
        self,
        options: DemoOptions,
        cluster: ClusterFile,
        plans: Sequence[NodePlan],
        keyboard: Keyboard | None,
    ) -> None:
        self._options = options
        self._cluster = cluster
        self._plans = plans
        self._keyboard = keyboard
        self._nodes = {plan.name: NodeSupervisor(plan) for plan in plans}
        self._shown = dict[str, str]()
        """The last status that was printed for each node."""
        self._stopping = threading.Event()

    async def run(self) -> None:
        serving = asyncio.create_task(self._serve())
        for number in (signal.SIGINT, signal.SIGTERM):
            asyncio.get_running_loop().add_signal_handler(number, self._stop, serving)
        say(f"Starting three nodes, each with its own PostgreSQL under {self._options.data_dir}.")
        try:
            with contextlib.suppress(asyncio.CancelledError):
                await serving
        except* (DemoError, FolderError, OSError) as group:
            raise group.exceptions[0] from None
        finally:
            self._stopping.set()
            if self._keyboard is not None:
                self._keyboard.restore()
        say("All nodes have stopped.")

    def _stop(self, serving: asyncio.Task[None]) -> None:
        if self._stopping.is_set():
            for node in self._nodes.values():
                node.kill()
            return
        say("Stopping the nodes (Ctrl-C again to kill them).")
        self._stopping.set()
        serving.cancel()

    async def _serve(self) -> None:
        options, keyboard = self._options, self._keyboard
        prometheus = None if options.rules_path is None else shutil.which("prometheus")
        async with asyncio.TaskGroup() as tasks:
            for node in self._nodes.values():
                tasks.create_task(node.run(partial(self._command, node)))
            if prometheus is not None:
                tasks.create_task(run_prometheus(prometheus, options, self._plans))
            members = await self._until_ready()
            table = await asyncio.to_thread(self._load_bar, members)
            if keyboard is not None:
                keyboard.read()  # Discards the keys that were pressed during start-up.
                tasks.create_task(self._follow_keys(keyboard))
            say(welcome(options, members, table, has_keyboard=keyboard is not None))
            if options.rules_path is not None:
                say(where_to_look(options, has_prometheus=prometheus is not None))
            while True:
                await self._look()
                for plan in self._plans:
                    await asyncio.to_thread(rotate_log, plan.log_path)
                await asyncio.sleep(LOOK_INTERVAL_S)

    def _command(self, node: NodeSupervisor) -> Sequence[str]:
        """Only a node that has never run may bootstrap. Any other may have voted and confirmed
        orders, so without its database it must wait to be added again."""
        is_first_run = not self._cluster.is_bar_loaded
        if is_first_run and node.served_pid is None:
            entry = "--bootstrap"
        elif node.plan.has_database:
            entry = None
        else:
            _require_majority(self._plans)
            entry = "--join"
        return node_command(
            node.plan,
            self._plans,
            cluster_id=self._cluster.cluster_id,
            site_dir=self._options.site_dir,
            entry=entry,
            follows_history_clock=is_first_run,
        )

    async def _follow_keys(self, keyboard: Keyboard) -> None:
        while True:
            # A pasted text that merely contains the key does not count.
            if set(keyboard.read().lower().strip()) == {KILL_KEY}:
                try:
                    report = failover_report(await self._fail_over())
                except DemoError as error:
                    report = f"No failover was measured: {error}"
                keyboard.read()  # An impatient second press must not kill the next leader.
                say(report)
            await asyncio.sleep(KEY_INTERVAL_S)

    async def _fail_over(self) -> Failover:
        """Kills the leader as soon as the other two nodes can form a quorum. Raises DemoError."""
        say("Counting the orders, as soon as all three nodes are ready.")
        if len(await self._until_ready()) < len(self._plans):
            raise DemoError("all three nodes must be members of the cluster")
        kill = partial(asyncio.get_running_loop().call_soon_threadsafe, self._kill_leader)
        return await asyncio.to_thread(measure_failover, self._plans, kill, self._stopping)

    def _kill_leader(self, name: str) -> None:
        if not self._stopping.is_set():
            say(f"Killing the leader, {name}.")
            self._nodes[name].kill()

    async def _until_ready(self) -> list[NodePlan]:
        """Waits until every member is ready, and returns the members. Nodes that report that they
        are not members are skipped."""
        give_up_at = time.monotonic() + READY_DEADLINE_S
        while True:
            polls = await self._look()
            members = [plan for plan, poll in polls.items() if not poll.why_not_member]
            problems = [
                f"{plan.name}: {polls[plan].why_not_ready} (see {plan.log_path})"
                for plan in members
                if polls[plan].why_not_ready
            ]
            if not problems:
                return members
            if time.monotonic() > give_up_at:
                raise DemoError(f"not ready after {READY_DEADLINE_S:.0f} s: {'; '.join(problems)}")
            await asyncio.sleep(0.25)

    def _load_bar(self, members: Sequence[NodePlan]) -> str | None:
        """Loads the bar if necessary, and returns the path of a table's ordering link."""
        urls = [plan.url for plan in members]
        api = PublicApi(
            urls, deadline_s=LOAD_DEADLINE_S, stopping=self._stopping, headers=_AS_LOADER
        )
        if not self._cluster.is_bar_loaded:
            say("Loading the bar through the API: menu, stock, two weeks of sales, open orders.")
            load_bar(api)
            clock = HistoryClock(self._options.data_dir)
            load_history(api, clock, now_ms=SystemClock().now_ms())
            load_sample_data(api, clock, now_ms=SystemClock().now_ms())
            self._cluster = mark_bar_loaded(self._options.data_dir)
        return table_path(api)

    async def _look(self) -> dict[NodePlan, _Poll]:
        """Polls every node, and prints the status of those that have changed."""
        asked = await asyncio.gather(*(asyncio.to_thread(_poll, plan) for plan in self._plans))
        polls = dict(zip(self._plans, asked, strict=True))
        ready = next((plan for plan in self._plans if not polls[plan].why_not_ready), None)
        for plan, poll in polls.items():
            node = self._nodes[plan.name]
            if node.pid is None:
                continue  # Its supervisor has reported the exit.
            if poll.cluster is not None:
                node.served_pid = node.pid
            status = f"{plan.name}  {plan.url}  {_state(node, poll)}  pid {node.pid}"
            if poll.why_not_member == WAITS and ready is not None:
                is_listed = plan.name in (row["name"] for row in polls[ready].cluster["members"])
                status += "\n" + how_to_return(plan, ready, is_listed=is_listed)
            if status != self._shown.get(plan.name):
                self._shown[plan.name] = status
                say(status)
        return polls


def _state(node: NodeSupervisor, poll: _Poll) -> str:
    if poll.why_not_member:
        return poll.why_not_member
    if poll.cluster is not None:
        return f"{poll.cluster['node']['role']:<10} term {poll.cluster['term']}"
    return "does not answer" if node.served_pid == node.pid else "starting"


def _poll(plan: NodePlan) -> _Poll:
    get = partial(call, plan.url, "GET", timeout_s=LOOK_TIMEOUT_S, headers=_AS_LOADER)
    try:
        readiness, cluster = get("/readyz"), get("/api/v1/cluster")
    except Unreachable as error:
        return _Poll(str(error))
    reasons: Any = readiness.field("reasons") or ()
    why_not_member = next((reason for reason in OUTSIDE if reason in reasons), None)
    if cluster.status != 200:
        return _Poll(cluster.text, why_not_member)
    return _Poll(None if readiness.status == 200 else readiness.text, why_not_member, cluster.body)
