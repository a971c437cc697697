"""Runs `make soak` long enough to check memory and every other trend except timings."""

import re
import subprocess

import pytest

from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY

PAGE = REPOSITORY / "docs" / "internals" / "soak.md"
MAKE_FAILED = 2

pytestmark = [pytest.mark.part("soak"), pytest.mark.timeout(3600)]


def test_only_the_expected_series_grow_during_a_soak_run() -> None:
    done = subprocess.run(
        command_from_page(PAGE, "make soak HOURS=30 SPEED=600 CACHE=500 TIMING=off").split(),
        cwd=REPOSITORY,
        env=child_environment(),
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert "9,000 orders, each once in every database" in done.stdout
    assert re.search(r"^grows +rows:orders +0 +9,000 +1.00 +7,200$", done.stdout, re.MULTILINE)
    assert len(re.findall(r"^flat +memory_bytes:", done.stdout, re.MULTILINE)) == 3, done.stdout


def test_make_soak_passes_on_the_options_of_the_documented_long_runs() -> None:
    command = command_from_page(PAGE, "make soak HOURS=72 SPEED=120")
    assert "--hours 72 --speed 120" in run_line(f"{command} --dry-run")
    command = command_from_page(PAGE, "make soak HOURS=96 SPEED=120 CACHE=500")
    assert "--cache 500" in run_line(f"{command} --dry-run")


def test_speed_of_zero_is_refused() -> None:
    said = run_line(
        f"{command_from_page(PAGE, 'make soak HOURS=24')} SPEED=0", exit_code=MAKE_FAILED
    )
    assert "--speed: '0' is not a whole number from 1" in said
