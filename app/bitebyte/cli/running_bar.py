"""Finds the node that is running in a local data folder, for the commands that connect to it."""

import os
import shlex
import shutil
import sys
from pathlib import Path
from typing import Final

from bitebyte.cli.admin_client import AdminClient, Refused, Unknown
from bitebyte.cli.home_node import identity_at
from bitebyte.cli.roster_view import Roster, best_roster
from bitebyte.home.folder import FolderError, Identity, Running, read_identity, read_running

CHANGE_S: Final = 15.0


class RunningBar:
    """Access to the local node's admin API. Create it with `running_bar`."""

    def __init__(self, identity: Identity, running: Running) -> None:
        self.identity = identity
        self.running = running

    @property
    def own_id(self) -> str:
        return str(self.identity.member_id)

    def client(self, timeout_s: float = CHANGE_S) -> AdminClient:
        return AdminClient([self.running.admin_url], tls=None, timeout_s=timeout_s)

    def roster(self) -> Roster:
        """Fetches the bar's members. Raises Refused."""
        return best_roster(self.client())


def running_bar(folder: Path) -> RunningBar:
    """Finds the folder's running node. Raises FolderError if there is none."""
    running, identity = read_running(folder), read_identity(folder)
    if identity is None or identity.member_id is None:
        raise FolderError(f"no bar found in {folder}; choose another folder with --data")
    own = {"cluster_id": str(identity.cluster_id), "id": str(identity.member_id)}
    if identity_at(running.admin_url, own, CHANGE_S) is None:
        raise FolderError("the bar is not running on this machine: run `bitebyte serve` first")
    return RunningBar(identity, running)


def in_plain_words(problem: Refused | Unknown) -> str:
    """Rephrases an admin API error for a home user who does not know Raft's terms."""
    if isinstance(problem, Refused) and problem.code in _REFUSALS:
        return f"nothing was changed: {_REFUSALS[problem.code]}"
    if isinstance(problem, Refused) and problem.code not in ("no_answer", "not_a_node"):
        return f"nothing was changed: {problem}"
    return (
        "no quorum: more than half of the bar's machines must be running and connected. Check "
        f"them with `bitebyte machine list` ({problem}). If the others are permanently lost, stop "
        "this one and run `bitebyte machine alone`"
    )


_REFUSALS: Final = {
    "quorum_at_risk": (
        "too few of the remaining machines are running to take orders. Start them first"
    ),
    "last_voter": "this is the bar's only machine",
    "member_not_found": (
        "the bar has no machine of that name. Run `bitebyte machine list` to see the names"
    ),
}


def own_command() -> str:
    """Returns the shell command that runs this program on an identically installed machine."""
    program = Path(sys.argv[0])
    if shutil.which(program.name) == str(program) or not program.is_absolute():
        return program.name
    home = Path(os.path.expanduser("~"))
    if program.is_relative_to(home):
        return f"~/{shlex.quote(str(program.relative_to(home)))}"
    return shlex.quote(str(program))
