"""All machines are lost under load, and the owner restores the backup by following the manual."""

from pathlib import Path

import pytest

from bitebyte_e2e.faults.lost_cluster import (
    LostCluster,
    invariant_violations,
    lose_cluster,
    lost_orders,
    restored_member,
    restored_state,
)
from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY

PAGE = REPOSITORY / "docs" / "operating" / "backup.md"
RESTORE_PAGE = PAGE.with_name("restore.md")
LOSS_S_MAX = 10.0
"""The longest data loss that the manual allows."""
PASSWORD = "four horses in a barn"
CREATE = "bitebyte backup create --data-dir data/demo/node-1"
RESTORE = "bitebyte backup restore --data-dir data/restored"


class Owner:
    """An owner who has only the backup disk, its password and the manual."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.store = folder / "disk" / "bar"
        self.password_file = folder / "password"
        self.password_file.write_text(f"{PASSWORD}\n")

    def type(self, command: str, *more: str, folder: str = "data/restored") -> str:
        """Runs a documented command with extra arguments and `folder` as its data folder."""
        line = command_from_page(RESTORE_PAGE if command == RESTORE else PAGE, command)
        line = line.replace("data/restored", folder).replace("data/demo/node-1", folder)
        return run_line(
            " ".join((f'PATH="{REPOSITORY}/.venv/bin:$PATH"', line, *more)),
            folder=self.folder,
            BITEBYTE_BACKUP_STORE=str(self.store),
            BITEBYTE_BACKUP_PASSWORD_FILE=str(self.password_file),
        )


@pytest.fixture(scope="module")
def owner(tmp_path_factory: pytest.TempPathFactory) -> Owner:
    return Owner(tmp_path_factory.mktemp("owner"))


@pytest.fixture(scope="module")
def lost(owner: Owner, seed: int, tmp_path_factory: pytest.TempPathFactory) -> LostCluster:
    return lose_cluster(
        tmp_path_factory.mktemp("bar"),
        owner.store,
        owner.password_file,
        begin=lambda data_dir: owner.type(CREATE, folder=str(data_dir)),
        seed=seed,
    )


def test_restored_backup_satisfies_all_invariants(owner: Owner, lost: LostCluster) -> None:
    assert "verified by a test restore" in owner.type("bitebyte backup list")
    assert "every restored table matches" in owner.type("bitebyte backup verify")
    told = owner.type(RESTORE, "--json")
    with restored_member(owner.folder / "data" / "restored", told) as url:
        state = restored_state(url, lost.bar)
    assert invariant_violations(lost, state) == []
    assert len(lost_orders(lost, state)) < len(lost.history.confirmed)


@pytest.mark.part("load")
def test_restore_loses_at_most_ten_seconds_of_orders(owner: Owner, lost: LostCluster) -> None:
    """This measurement needs an idle machine, so only the full tier runs it."""
    told = owner.type(RESTORE, "--json", folder="data/measured")
    with restored_member(owner.folder / "data" / "measured", told) as url:
        gone = lost_orders(lost, restored_state(url, lost.bar))
    loss_s = max(((lost.lost.monotonic_ns - one.ended_ns) / 1e9 for one in gone), default=0.0)
    print(f"{len(lost.history.confirmed)} confirmed, {len(gone)} of the last {loss_s:.1f} s lost")
    assert loss_s <= LOSS_S_MAX


def test_point_in_time_recovery_keeps_exactly_the_earlier_orders(
    owner: Owner, lost: LostCluster
) -> None:
    until = f'--until "{lost.remembered.text}"'
    told = owner.type(RESTORE, until, "--json", folder="data/earlier")
    with restored_member(owner.folder / "data" / "earlier", told) as url:
        state = restored_state(url, lost.bar)
    assert invariant_violations(lost, state) == []
    gone = {operation.key for operation in lost_orders(lost, state)}
    moment_ns = lost.remembered.monotonic_ns
    before = {one.key for one in lost.history.confirmed if one.ended_ns < moment_ns}
    after = {one.key for one in lost.history.confirmed if one.invoked_ns > moment_ns}
    assert before, after
    assert not gone & before
    assert after <= gone
