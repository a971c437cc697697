"""What systemd itself says of the unit that `bitebyte service install` writes."""

import re
from pathlib import Path

from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY

AT_HOME = REPOSITORY / "docs" / "installing" / "at-home.md"

EXPOSURE_MAX = 25
"""In tenths, of 100: what is left is a network, and a home that can be read."""


def test_systemd_accepts_the_unit_and_calls_it_safe(tmp_path: Path) -> None:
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


def test_settings_that_the_page_names_are_those_of_a_node() -> None:
    [named] = re.findall(r"`BITEBYTE_(\w+)=\d+`", AT_HOME.read_text())
    options = run_line(f".venv/bin/{command_from_page(AT_HOME, 'bitebyte node --help')}")
    assert f"--{named.lower().replace('_', '-')}" in options
