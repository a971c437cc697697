"""Imports of released names keep working, with a deprecation warning that gives the new name."""

import subprocess
import sys

import pytest


def run(program):
    return subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)


@pytest.mark.parametrize(
    ("old", "current", "warning"),
    [
        (
            "from bitebyte.node import applier as old",
            "import bitebyte.node.apply.applier as current",
            "bitebyte.node.applier is now bitebyte.node.apply.applier",
        ),
        (
            "import bitebyte.domain.people.bar; old = bitebyte.domain.people.bar.Bar",
            "from bitebyte.domain.bars.bar import Bar as current",
            "bitebyte.domain.people.bar is now bitebyte.domain.bars.bar",
        ),
        (
            "from bitebyte.domain.kernel.currencies import parse_price as old",
            "from bitebyte.files.money.prices import parse_price as current",
            "currencies.parse_price is now bitebyte.files.money.prices.parse_price",
        ),
        (
            "from bitebyte.service.cluster import ClusterView as old",
            "from bitebyte.service.cluster.status import ClusterView as current",
            "cluster.ClusterView is now bitebyte.service.cluster.status.ClusterView",
        ),
    ],
    ids=["moved module", "removed package", "moved function", "module that became a package"],
)
def test_an_old_name_gives_the_current_object_and_warns_its_user(old, current, warning):
    ran = run(f"{old}\n{current}\nassert old is current")
    assert ran.returncode == 0, ran.stderr
    assert ran.stderr.startswith("<string>:1: DeprecationWarning: ")
    assert warning in ran.stderr


def test_a_name_that_never_existed_is_an_ordinary_error():
    with pytest.raises(ImportError, match="cannot import name 'Nothing'"):
        from bitebyte.service.cluster import Nothing  # noqa: F401 - only the error matters
    with pytest.raises(ModuleNotFoundError):
        import bitebyte.domain.people.nothing  # noqa: F401 - only the error matters
