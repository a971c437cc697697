"""Supervises a node's process: starts it, restarts it when it exits, and stops it with the demo."""

import asyncio
import time
from collections.abc import Callable, Sequence

from bitebyte.demo.child_process import STOP_DEADLINE_S, last_lines, running
from bitebyte.demo.errors import DemoError
from bitebyte.demo.messages import ending, say
from bitebyte.demo.plan import NodePlan
lazy from bitebyte.repository.errors import RepositoryError
lazy from bitebyte.repository.postgres.embedded import stop_orphaned_server

RESTART_DELAYS_S = (3, 6, 12, 24, 30)
"""The pause lets the user watch the cluster serve without the node. The backoff keeps a crash loop
cheap."""
STEADY_AFTER_S = 60.0
"""The uptime after which a node's restart backoff is reset."""
FIRST_STARTS_MAX = 3
"""The demo gives up on a node that exits this many times without ever responding."""
REFUSALS = (2, 3)
"""Exit codes that a restart will not fix: invalid configuration, and an unusable database."""


class NodeSupervisor:
    """Supervises one node's process. Call `run` once, and use it from a single event loop."""

    def __init__(self, plan: NodePlan) -> None:
        self.plan = plan
        self.served_pid: int | None = None
        """The last process that responded. Until one has, a failed start ends the demo."""
        self._process: asyncio.subprocess.Process | None = None
        self._failures = 0

    @property
    def pid(self) -> int | None:
        """The node's process id, or None if it is not running."""
        if self._process is None or self._process.returncode is not None:
            return None
        return self._process.pid

    def kill(self) -> None:
        """Kills the node without waiting for a graceful shutdown. This resets its backoff."""
        if self._process is not None and self._process.returncode is None:
            self._failures = 0
            self._process.kill()

    async def run(self, command: Callable[[], Sequence[str]]) -> None:
        """Keeps the node running until cancelled, and then stops it and its database. Raises
        DemoError if the node cannot start."""
        try:
            while True:
                started_at = time.monotonic()
                async with running(command(), self.plan.log_path) as self._process:
                    return_code = await self._process.wait()
                if time.monotonic() - started_at > STEADY_AFTER_S:
                    self._failures = 0
                await self._back_off(return_code)
        finally:
            await self._stop_database()

    async def _back_off(self, return_code: int) -> None:
        ended, log_path = f"{self.plan.name} {ending(return_code)}", self.plan.log_path
        delay_s = RESTART_DELAYS_S[min(self._failures, len(RESTART_DELAYS_S) - 1)]
        self._failures += 1
        is_hopeless = return_code in REFUSALS or self._failures >= FIRST_STARTS_MAX
        if is_hopeless and self.served_pid is None:
            raise DemoError(f"{ended}. The end of {log_path}:\n{last_lines(log_path)}")
        say(f"{ended}; restarting in {delay_s:.0f} s.")
        await asyncio.sleep(delay_s)

    async def _stop_database(self) -> None:
        """Without a parent-death signal, a killed node leaves its database running."""
        try:
            if self.plan.has_database:
                await stop_orphaned_server(self.plan.data_dir, STOP_DEADLINE_S)
        except (RepositoryError, OSError) as error:
            say(f"The database of {self.plan.name} was not stopped: {error}.")
