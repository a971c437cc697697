"""Python programs that were written against release 3 or a later one keep working."""

import pytest

from bitebyte_releases.programs import release_folders, release_id
from bitebyte_releases.python_names import lost_names, released_sources

FOLDERS = [folder for folder in release_folders() if int(folder.name) >= 3]
pytestmark = [
    pytest.mark.filterwarnings(r"ignore:bitebyte\S* is now :DeprecationWarning"),
    pytest.mark.parametrize("folder", FOLDERS, ids=release_id),
]


def test_released_python_names_of_the_node_still_exist(folder):
    sources = released_sources(folder)
    assert len(sources) > 600
    lost = [line for name, source in sources.items() for line in lost_names(name, source)]
    assert not lost, "Enter what has moved in app/bitebyte/moved.toml:\n" + "\n".join(lost)


def test_released_python_names_of_the_operator_and_plugin_still_exist(folder):
    sources = released_sources(folder, "operator.tar.xz")
    assert {"bitebyte_operator.decide.rules", "bitebyte_kubectl.main"} <= sources.keys()
    lost = [line for name, source in sources.items() for line in lost_names(name, source)]
    assert not lost, "Enter these in operator/bitebyte_operator/moved.toml:\n" + "\n".join(lost)
