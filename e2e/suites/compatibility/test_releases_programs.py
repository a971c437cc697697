"""Programs that were written against a release keep working."""

import functools
from pathlib import Path

import pytest

from bitebyte_releases.corrections import assert_only_corrections
from bitebyte_releases.programs import breaks, kept, release_folders, release_id, today

current = functools.cache(today)


@pytest.mark.part("product", cases=["newest"], order=3)
@pytest.mark.parametrize("folder", release_folders(), ids=release_id)
def test_current_interfaces_have_no_breaking_change_since_the_release(folder: Path) -> None:
    assert_only_corrections("interfaces", folder.name, breaks(kept(folder), current()))
