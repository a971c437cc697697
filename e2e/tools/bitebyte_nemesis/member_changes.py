"""Faults in which an administrator changes the cluster with `bitebyte member` commands.

Each command runs during other faults and is retried until it succeeds, as its help advises.
These faults end last in their episode, since most changes need a majority.
"""

import contextlib
import random
import threading
import time
from collections.abc import Generator, Iterator
from typing import Final

from bitebyte_e2e.nodes import member_commands
from bitebyte_e2e.nodes.node_process import NodeProcess
from bitebyte_e2e.waiting import WaitExpired, pause
from bitebyte_nemesis.supervised_cluster import SupervisedCluster

MEMBERS_MIN: Final = 3
MEMBERS_MAX: Final = 5
_COMMAND_S_MAX: Final = 20
_AGAIN_S: Final = 1.0
_AGEING_S: Final = 3.0
"""How long orders continue after a volume is copied, so that the copy is out of date."""


def hand_over(stage: SupervisedCluster, names: list[str], _: random.Random) -> Iterator[str]:
    with _member_command(stage, "transfer", stage.member_ids[names[0]]):
        yield ""


def resize(stage: SupervisedCluster, names: list[str], chance: random.Random) -> Iterator[str]:
    """Adds or removes one member."""
    count = len(stage.cluster.nodes)
    if count <= MEMBERS_MIN or (count < MEMBERS_MAX and chance.random() < 0.5):
        joiner = _start_joiner(stage)
        with _member_command(stage, "add", joiner.spec.admin_url):
            yield f"stays, and {joiner.spec.name} joins"
        return
    with _leaving(stage, names[0]) as member_id, _member_command(stage, "remove", member_id):
        yield "leaves"


def replace(stage: SupervisedCluster, names: list[str], _: random.Random) -> Iterator[str]:
    with _leaving(stage, names[0]) as member_id, _replacing(stage, member_id) as text:
        yield text


def lost_volume(stage: SupervisedCluster, names: list[str], _: random.Random) -> Iterator[str]:
    with _leaving(stage, names[0]) as member_id, stage.held_down(names):
        stage.machines[names[0]].switch_off()
        with _replacing(stage, member_id) as text:
            yield text


def old_volume(stage: SupervisedCluster, names: list[str], _: random.Random) -> Iterator[str]:
    """Restarts a member on a copy of its disk from a few seconds ago, then replaces the member
    as docs/operating/damaged-disks.md instructs."""
    [name] = names
    machine = stage.machines[name]
    stage.may_be_damaged.add(name)
    with _leaving(stage, name) as member_id:
        with stage.held_down(names):
            machine.switch_off()
            machine.volume.keep_copy()
        stage.wait_all_ready()
        stage.run_until(time.monotonic() + _AGEING_S)
        with stage.held_down(names):
            machine.switch_off()
            machine.volume.put_copy_back()
        stage.wait_until(lambda: stage.cluster.view(name), what=f"{name} runs on its old volume")
        yield ""
        with _replacing(stage, member_id):
            pass


def _start_joiner(stage: SupervisedCluster) -> NodeProcess:
    """Starts a joining node, which receives requests and faults even before it is a member."""
    joiner = stage.cluster.create_joiner(f"node-{len(stage.machines) + 1}")
    stage.machines[joiner.spec.name].volume.sync()
    joiner.program = stage.program
    joiner.start()
    stage.cluster.track(joiner)
    return joiner


@contextlib.contextmanager
def _leaving(stage: SupervisedCluster, name: str) -> Generator[str]:
    """Yields the id of a member that is being removed, and retires its machine afterwards."""
    stage.may_end.add(name)
    yield stage.member_ids[name]
    stage.retire(name)


@contextlib.contextmanager
def _replacing(stage: SupervisedCluster, member_id: str) -> Generator[str]:
    joiner = _start_joiner(stage)
    with _member_command(stage, "replace", member_id, joiner.spec.admin_url):
        yield f"{joiner.spec.name} takes its place"


@contextlib.contextmanager
def _member_command(stage: SupervisedCluster, *words: str) -> Generator[None]:
    """Retries a `bitebyte member` command in the background, and waits for success on exit."""
    admins = [part for url in stage.cluster.admin_urls.values() for part in ("--admin", url)]
    options = (*admins, "--timeout", str(_COMMAND_S_MAX))
    is_done, is_over = threading.Event(), threading.Event()
    failure = ""

    def retry_until_done() -> None:
        nonlocal failure
        while not is_over.is_set():
            try:
                done = member_commands.bitebyte("member", *words, *options)
            except member_commands.CommandFailed as problem:
                failure = str(problem)
                pause(_AGAIN_S)
            else:
                stage.member_ids |= {one["name"]: one["id"] for one in done["members"]}
                is_done.set()
                return

    threading.Thread(target=retry_until_done, daemon=True).start()
    try:
        yield
        stage.wait_until(is_done.is_set, what=f"`bitebyte member {' '.join(words)}` succeeds")
    except WaitExpired as problem:
        raise WaitExpired(f"{problem}\n{failure}") from None
    finally:
        is_over.set()
