"""Released Python names of the operator and the plugin keep working, with a warning."""

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from bitebyte import moved as original
from bitebyte_operator import moved as copy
from bitebyte_operator.metrics import definitions
from bitebyte_operator.tracing import ReconcileTrace


def test_the_copy_of_the_import_hook_equals_the_nodes() -> None:
    assert Path(copy.__file__).read_text() == Path(original.__file__).read_text()


@pytest.mark.parametrize(
    ("old", "current"),
    [
        (
            "bitebyte_operator.pacing import Pacer",
            "bitebyte_operator.scheduling.ReconcileScheduler",
        ),
        (
            "bitebyte_operator.model import NoMembersAnswer",
            "bitebyte_operator.model.MembershipUnknown",
        ),
        ("bitebyte_kubectl.answers import Answer", "bitebyte_kubectl.advice.Advice"),
    ],
    ids=["operator", "re-exported name", "plugin"],
)
def test_an_old_name_gives_the_current_class_and_a_warning(old: str, current: str) -> None:
    program = f"from {old} as old; import {current.rpartition('.')[0]}; assert old is {current}"
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr
    assert "DeprecationWarning" in ran.stderr
    assert f" is now {current}" in ran.stderr


def test_an_old_attribute_name_reads_and_writes_the_current_attribute() -> None:
    trace: Any = ReconcileTrace(1, 2, 3)
    with pytest.warns(DeprecationWarning, match=r"is now \S+ReconcileTrace.should_export"):
        trace.is_worth_telling = True
    assert trace.should_export
    with pytest.warns(DeprecationWarning, match="is_worth_telling is now"):
        assert trace.is_worth_telling


def test_an_old_argument_name_is_accepted_with_a_warning() -> None:
    gauge: Any = definitions.gauge
    with pytest.warns(DeprecationWarning, match=r"is now \S+gauge\(help_text\)"):
        assert gauge("members", about="Members.") == gauge("members", "Members.")
    with pytest.raises(TypeError):
        gauge("members", about="Members.", help_text="Voters.")
