"""Programs that were written against a release keep working."""

import functools
from pathlib import Path

import pytest

from bitebyte_releases.corrections import corrections, uncorrected
from bitebyte_releases.programs import breaks, kept, release_folders, release_id, today

current = functools.cache(today)


@pytest.mark.part("product", cases=["newest"], order=3)
@pytest.mark.parametrize("folder", release_folders(), ids=release_id)
def test_current_interfaces_have_no_breaking_change_since_the_release(folder: Path) -> None:
    broken = uncorrected(int(folder.name), breaks(kept(folder), current()))
    assert not broken, (
        "Programs that are in use would fail. Add instead of changing. Where the release was "
        "wrong, write the line and the reason into e2e/releases/corrections.toml:\n"
        + "\n".join(sorted(broken))
    )


def test_every_entry_in_corrections_toml_has_a_reason() -> None:
    assert all(len(correction.reason.split()) > 3 for correction in corrections())
