"""Runs a round as PID 1 of new pid, mount, network and IPC namespaces. However the round ends,
the kernel kills every member and removes the mounts, loop devices and network devices. No fault
can affect the host."""

import os
import subprocess
import sys
import traceback
from pathlib import Path
from typing import Final

import msgspec

from bitebyte_cluster.commands import ClusterError, run
from bitebyte_e2e.environment import child_environment
from bitebyte_nemesis.fault_round import Plan, Result, play

UNSHARE: Final = (
    *("setpriv", "--pdeathsig", "KILL"),
    *("unshare", "--pid", "--mount", "--net", "--ipc", "--mount-proc", "--fork", "--kill-child"),
)
"""The command prefix that runs a program in a sandbox."""
_ROUND_S_MAX: Final = 3600.0
"""The timeout for a hung round: ten times the duration of the longest round (fifty power cuts)."""
_SWITCH_INTERVAL_S: Final = 0.0005
"""A short GIL switch interval, so that the client threads do not delay packet forwarding."""
_SCRATCH: Final = Path("/run")
"""The scratch folder, over which the sandbox mounts a tmpfs."""


def play_in_sandbox(plan: Plan) -> Result:
    """Runs a round in a sandbox. Raises ClusterError if it ends without a verdict."""
    environment = child_environment()
    command = [*UNSHARE, sys.executable, "-m", "bitebyte_nemesis.sandbox"]
    try:
        subprocess.run(
            command,
            input=msgspec.json.encode(plan),
            env=environment,
            check=True,
            timeout=_ROUND_S_MAX,
        )
    except subprocess.SubprocessError as problem:
        raise ClusterError(f"round {plan.seed} came to no verdict: {problem}") from None
    return msgspec.json.decode(_result_file(plan).read_bytes(), type=Result)


def _result_file(plan: Plan) -> Path:
    return Path(plan.folder) / "result.json"


def mount_scratch() -> Path:
    """Gives the sandbox its own temporary folders, in memory, and returns one of them."""
    assert os.getpid() == 1, "outside a sandbox, this would hide the host's folders"
    for folder in (_SCRATCH, "/dev/shm"):
        run("mount", "--no-mtab", "-t", "tmpfs", "tmpfs", folder)
    os.environ["TMPDIR"] = str(_SCRATCH)
    return _SCRATCH


def _inside() -> None:
    plan = msgspec.json.decode(sys.stdin.buffer.read(), type=Plan)
    sys.setswitchinterval(_SWITCH_INTERVAL_S)
    _result_file(plan).write_bytes(msgspec.json.encode(play(plan, mount_scratch())))


if __name__ == "__main__":
    try:
        _inside()
    except Exception:  # noqa: BLE001  exit at once, without waiting for threads
        traceback.print_exc()
        os._exit(1)
