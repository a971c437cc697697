"""The fuzzing command in docs/internals/testing.md works as written."""

import os
import re
import subprocess

import pytest

from bitebyte_e2e.manual.walkthrough import REPOSITORY

pytestmark = pytest.mark.part("search", order=6)


def test_documented_fuzzing_command_runs_the_additional_seeds() -> None:
    (command,) = re.findall(
        r"`(BITEBYTE_FUZZ_SEEDS=[^`]+)`",
        (REPOSITORY / "docs/internals/testing.md").read_text("utf-8"),
    )
    ran = subprocess.run(
        f"{command} -q -p no:cacheprovider -k 99-price",
        shell=True,
        cwd=REPOSITORY,
        env={name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")},
        capture_output=True,
        text=True,
        check=False,
    )
    assert "2 passed" in ran.stdout, ran.stdout + ran.stderr
