"""Supervises a node's process: starts it, restarts it when it exits, and stops it with the demo."""

import asyncio
import os
import shutil
import sys
from collections.abc import Callable, Sequence

from bitebyte.demo.data_folder import last_lines, rotate_log
from bitebyte.demo.errors import DataFolderBroken, NodeRefused
from bitebyte.demo.messages import ProcessState, ending
from bitebyte.demo.plan import NodePlan, node_environment, restart_delay_s

STOP_DEADLINE_S = 20.0
"""The grace period before SIGKILL. A node hands over and stops its PostgreSQL in far less time."""
STEADY_AFTER_S = 60.0
"""The uptime after which a node's restart backoff is reset."""
FIRST_STARTS_MAX = 3
"""The demo gives up on a node that exits this many times without ever responding."""
REFUSALS = (2, 3)
"""Exit codes that a restart will not fix: invalid configuration, and an unusable database."""


class NodeSupervisor:
    """Supervises one node's process. Call `run` once, and use it from a single event loop."""

    def __init__(
        self,
        plan: NodePlan,
        *,
        command: Callable[[NodePlan], Sequence[str]],
        say: Callable[[str], None],
        stopping: asyncio.Event,
        delay_s: Callable[[int], float] = restart_delay_s,
    ) -> None:
        self.plan = plan
        self.state = ProcessState.STARTING
        self.has_served = False
        """Set once the node has responded to a poll. Until then, a failed start ends the demo."""
        self._command = command
        self._say = say
        self._stopping = stopping
        self._delay_s = delay_s
        self._process: asyncio.subprocess.Process | None = None
        self._was_killed = False

    @property
    def pid(self) -> int | None:
        """The node's process id, or None if it is not running."""
        if self._process is None or self._process.returncode is not None:
            return None
        return self._process.pid

    def kill(self) -> None:
        """Kills the node without waiting for a graceful shutdown. This resets its backoff."""
        if self._process is not None and self._process.returncode is None:
            self._was_killed = True
            self._process.kill()

    async def run(self) -> None:
        """Keeps the node running, and returns once the demo has stopped and the node and its
        database have exited.

        Raises NodeRefused if the node cannot start, or DatabaseVanished from the `command`
        callback.
        """
        try:
            await self._keep_running()
        finally:
            await self._stop_database()

    async def _stop_database(self) -> None:
        """Without a parent-death signal, a killed node leaves its database running."""
        if not self.plan.database_marker_path.exists():
            return
        # Imported lazily, because the command line starts without the database driver.
        from bitebyte.repository.errors import RepositoryError
        from bitebyte.repository.postgres.embedded import stop_orphaned_server

        try:
            await stop_orphaned_server(self.plan.data_dir, STOP_DEADLINE_S)
        except (RepositoryError, OSError) as error:
            self._say(f"The database of {self.plan.name} was not stopped: {error}.")

    async def _keep_running(self) -> None:
        failures = 0
        loop = asyncio.get_running_loop()
        while not self._stopping.is_set():
            started_at = loop.time()
            process = await self._start()
            self._process = process
            if failures:
                self._say(f"{self.plan.name} was restarted, pid {process.pid}.")
            try:
                await self._until_exit_or_stop(process)
            finally:
                self.state = ProcessState.STOPPED
                await end_process(process)
            if self._stopping.is_set():
                return
            was_steady = self._was_killed or loop.time() - started_at > STEADY_AFTER_S
            failures = 1 if was_steady else failures + 1
            self._check_hope(process.returncode or 0, failures)
            delay_s = self._delay_s(failures)
            self.state = ProcessState.WAITING
            self._say(
                f"{self.plan.name} {ending(process.returncode or 0)}; restarting in {delay_s:.0f} "
                "s."
            )
            await _wait(self._stopping, delay_s)
        self.state = ProcessState.STOPPED

    def _check_hope(self, return_code: int, failures: int) -> None:
        if self.has_served:
            return
        if return_code in REFUSALS or failures >= FIRST_STARTS_MAX:
            raise NodeRefused(
                f"{self.plan.name} {ending(return_code)}. The end of {self.plan.log_path}:\n"
                f"{last_lines(self.plan.log_path)}"
            )

    async def _start(self) -> asyncio.subprocess.Process:
        command = self._command(self.plan)
        self.state = ProcessState.STARTING
        self._was_killed = False
        try:
            self.plan.data_dir.mkdir(parents=True, exist_ok=True)
            rotate_log(self.plan.log_path)
            log = self.plan.log_path.open("ab")
        except OSError as error:
            raise DataFolderBroken(
                f"{self.plan.data_dir} cannot be written: {error.strerror}"
            ) from error
        with log:
            return await asyncio.create_subprocess_exec(
                *with_parent_death_signal(command),
                stdin=asyncio.subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=node_environment(os.environ),
                # Keep Ctrl-C from reaching the node, so that the demo can stop it cleanly.
                start_new_session=True,
            )

    async def _until_exit_or_stop(self, process: asyncio.subprocess.Process) -> None:
        exiting = asyncio.create_task(process.wait())
        stopping = asyncio.create_task(self._stopping.wait())
        try:
            await asyncio.wait((exiting, stopping), return_when=asyncio.FIRST_COMPLETED)
        finally:
            exiting.cancel()
            stopping.cancel()


def with_parent_death_signal(command: Sequence[str]) -> tuple[str, ...]:
    """Wraps the command so that the kernel terminates it when the demo dies, where supported.

    Otherwise `kill -9` on the demo would orphan its nodes, which would keep holding their ports.
    """
    setpriv = shutil.which("setpriv") if sys.platform == "linux" else None
    if setpriv is None:
        return tuple(command)
    return (setpriv, "--pdeathsig", "TERM", "--", *command)


async def end_process(process: asyncio.subprocess.Process) -> None:
    """Sends SIGTERM, then SIGKILL after `STOP_DEADLINE_S`, and waits for the process to exit."""
    if process.returncode is not None:
        return
    process.terminate()
    try:
        await asyncio.wait_for(process.wait(), STOP_DEADLINE_S)
    except TimeoutError:
        process.kill()
        await process.wait()


async def _wait(event: asyncio.Event, timeout_s: float) -> None:
    try:
        await asyncio.wait_for(event.wait(), timeout_s)
    except TimeoutError:
        return
