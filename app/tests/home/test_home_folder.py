"""A home bar's data folder: its identity, its lock, and the checks that prevent data loss."""

from pathlib import Path

import msgspec
import pytest

from bitebyte.home.folder import (
    FolderError,
    HasLeft,
    Identity,
    check_room,
    database_dir,
    lock_folder,
    move_in,
    read_or_create_identity,
    write_identity,
)

NEWCOMER = Identity(cluster_id=7, member_id=None, name="kitchen")


def test_empty_folder_gets_a_unique_identity_and_keeps_it(tmp_path: Path) -> None:
    with lock_folder(tmp_path / "new"):
        drawn = read_or_create_identity(tmp_path / "new")
        assert read_or_create_identity(tmp_path / "new") == drawn
        other = read_or_create_identity(tmp_path)
    assert len({drawn.cluster_id, drawn.member_id, other.cluster_id, other.member_id}) == 4


def test_folder_can_be_locked_by_only_one_process_at_a_time(tmp_path: Path) -> None:
    with (
        lock_folder(tmp_path),
        pytest.raises(FolderError, match="is already running on"),
        lock_folder(tmp_path),
    ):
        pass
    with lock_folder(tmp_path):
        pass


def test_bar_that_has_served_refuses_to_start_without_its_database(tmp_path: Path) -> None:
    identity = read_or_create_identity(tmp_path)
    assert read_or_create_identity(tmp_path) == identity, "nothing was confirmed yet"
    served = msgspec.structs.replace(identity, has_served=True)
    write_identity(tmp_path, served)
    with pytest.raises(FolderError, match="this bar's database is missing"):
        read_or_create_identity(tmp_path)
    (database_dir(tmp_path) / "postgres").mkdir(parents=True)
    assert read_or_create_identity(tmp_path) == served


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ("{}", "cannot be read"),
        ("not json", "cannot be read"),
        ('{"format_version": 3, "cluster_id": 1, "member_id": 2}', "version 3, and this program"),
    ],
)
def test_invalid_or_newer_identity_file_is_rejected(
    tmp_path: Path, content: str, problem: str
) -> None:
    (tmp_path / "identity.json").write_text(content)
    with pytest.raises(FolderError, match=problem):
        read_or_create_identity(tmp_path)


def test_database_without_an_identity_file_is_refused(tmp_path: Path) -> None:
    (database_dir(tmp_path) / "postgres").mkdir(parents=True)
    with pytest.raises(FolderError, match=r"identity\.json is missing"):
        read_or_create_identity(tmp_path)
    assert not (tmp_path / "identity.json").exists()


def test_error_for_a_folder_that_cannot_be_created_names_the_data_option(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(FolderError, match="--data"), lock_folder(tmp_path / "file" / "bar"):
        pass


def test_identity_file_in_the_first_format_is_still_read(tmp_path: Path) -> None:
    (tmp_path / "identity.json").write_text('{"cluster_id": 1, "member_id": 2}')
    former = read_or_create_identity(tmp_path, "counter")
    assert former == Identity(cluster_id=1, member_id=2, name="node-1")


def test_machine_that_has_a_bar_refuses_to_join_another_by_default(tmp_path: Path) -> None:
    write_identity(tmp_path, Identity(cluster_id=1, member_id=2, has_served=True))
    with pytest.raises(FolderError, match="already has a bar"):
        check_room(tmp_path)


def test_a_machine_that_was_removed_says_so_and_can_join_again(tmp_path: Path) -> None:
    write_identity(tmp_path, Identity(cluster_id=1, member_id=2, has_served=True, has_left=True))
    with pytest.raises(HasLeft, match="was removed from its bar"):
        read_or_create_identity(tmp_path)
    check_room(tmp_path)


def test_joining_moves_the_previous_bar_aside_instead_of_deleting_it(tmp_path: Path) -> None:
    owners = [Identity(cluster_id=number, member_id=1, has_served=True) for number in (1, 2)]
    for owner in owners:
        write_identity(tmp_path, owner)
        (database_dir(tmp_path) / "postgres").mkdir(parents=True)
        move_in(tmp_path, NEWCOMER)
        assert read_or_create_identity(tmp_path) == NEWCOMER
        assert not database_dir(tmp_path).exists()
    former = [read_or_create_identity(tmp_path / "former" / number) for number in ("1", "2")]
    assert former == owners
