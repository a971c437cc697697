"""Runs `systemd-analyze` on the unit that `bitebyte service install` writes."""

import re
from pathlib import Path

from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY

AT_HOME = REPOSITORY / "docs" / "installing" / "at-home.md"

EXPOSURE_MAX = 25
"""The highest allowed exposure score, out of 100. The unit still needs network access and a
readable home folder."""


def test_systemd_accepts_the_unit_and_rates_its_exposure_as_ok(tmp_path: Path) -> None:
    unit = tmp_path / "bitebyte.service"
    folder = tmp_path / 'a "bar" 100% $mine'
    unit.write_text(
        run_line(f".venv/bin/bitebyte service install --print --user=daemon --data='{folder}'")
    )
    assert run_line(f"systemd-analyze verify {unit}") == ""
    said = run_line(
        f"systemd-analyze security --offline=true --threshold={EXPOSURE_MAX} --no-pager {unit}"
    )
    assert re.search(r"Overall exposure level for bitebyte.service: \d\.\d OK", said)


def test_documented_service_variable_is_a_node_option() -> None:
    [named] = re.findall(r"`BITEBYTE_(\w+)=\d+`", AT_HOME.read_text())
    options = run_line(f".venv/bin/{command_from_page(AT_HOME, 'bitebyte node --help')}")
    assert f"--{named.lower().replace('_', '-')}" in options
