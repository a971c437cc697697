"""An entry in `corrections.toml` excuses only what it lists, and some test checks each entry."""

import re
from pathlib import Path

import msgspec
import pytest

from bitebyte_releases.corrections import assert_only_corrections, compared_folders, corrections
from bitebyte_releases.exchanges import changed
from bitebyte_releases.programs import REPOSITORY

pytestmark = pytest.mark.part("product", order=4)

REASON = '[[correction]]\nreason = "The total left out a drink."\n'
LINE = "total was 1, and is 2"


def test_every_named_test_exists() -> None:
    for name in (name for correction in corrections() for name in correction.tests):
        file, function = name.split("::")
        source = (REPOSITORY / file).read_text("utf-8")
        defined = re.findall(r"^(?:async )?def (test_\w+)", source, re.MULTILINE)
        assert function in defined, f"corrections.toml names {name}, which does not exist"


def test_every_difference_is_listed_for_releases_that_its_comparison_covers() -> None:
    for correction in corrections():
        for comparison, lines in correction.differences.items():
            listed = {str(release) for releases in lines.values() for release in releases}
            assert listed <= {folder.name for folder in compared_folders(comparison)}, correction


@pytest.mark.parametrize(
    "evidence", ["", "differences.data = {}", "differences.data.x = []", "differences.date.x = [5]"]
)
def test_an_entry_without_a_difference_or_a_test_is_refused(evidence: str, tmp_path: Path) -> None:
    (path := tmp_path / "corrections.toml").write_text(REASON + evidence)
    with pytest.raises(msgspec.ValidationError):
        corrections(path)


@pytest.mark.parametrize(
    ("release", "found", "message"),
    [
        ("5", [LINE, f"{LINE}0"], rf'"{LINE}0" = \[5\]'),
        ("level-7", [LINE], rf'"{LINE}" = \["level-7"\]'),
        ("5", [], "do not occur"),
    ],
)
def test_a_comparison_must_find_exactly_the_listed_differences(
    release: str, found: list[str], message: str, tmp_path: Path
) -> None:
    (path := tmp_path / "corrections.toml").write_text(f'{REASON}differences.data."{LINE}" = [5]')
    assert_only_corrections("data", "5", {LINE}, path)
    with pytest.raises(AssertionError, match=message):
        assert_only_corrections("data", release, set(found), path)


def test_an_added_item_does_not_hide_a_change_in_another() -> None:
    old = [{"name": "Gin", "ml": 1}, {"name": "Rum", "ml": 2}]
    new = [{"name": "Ale", "ml": 5}, old[0] | {"note": ""}, old[1] | {"ml": 3}]
    assert changed("waste", old, new) == {
        "waste 0 is new: ('Ale', 5)",
        "waste 1 is gone: ('Rum', 2)",
        "waste 2 is new: ('Rum', 3)",
    }
