"""`make audit` finds what advisories say of our packages, and has no verdict without fresh ones.

The scanner is the real one; the advisories are written here.
"""

import json
import re
import zipfile
from datetime import date, timedelta
from pathlib import Path

import pytest

from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_supply.audit import require_advisories, scan
from bitebyte_supply.model import Package, SupplyError

pytestmark = pytest.mark.part("audit")


PAGE = REPOSITORY / "docs" / "internals" / "supply-chain.md"
SCANNER = REPOSITORY / ".venv" / "bin" / "osv-scanner"
MAKE_FAILED = 2
OURS = {
    "PyPI": ("h11", "app, requirements.lock"),
    "npm": ("@lingui/core", "site, web/package-lock.json"),
    "crates.io": ("rustls", "app"),
    "Go": ("github.com/anishathalye/porcupine", "e2e/tools/porcupine/go.mod"),
}


def publish(folder: Path, ecosystem: str, name: str, *, fixed: str, age_days: int = 0) -> None:
    """A database of one advisory, on all versions before that."""
    versions = {"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": fixed}]}
    advisory = {
        "id": f"TEST-{ecosystem}",
        "modified": f"{date.today() - timedelta(days=age_days)}T00:00:00Z",
        "affected": [{"package": {"ecosystem": ecosystem, "name": name}, "ranges": [versions]}],
    }
    file = folder / ecosystem.partition(":")[0] / "all.zip"
    file.parent.mkdir(exist_ok=True)
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("TEST.json", json.dumps(advisory))


@pytest.fixture
def advisories(tmp_path):
    """On holes that were closed long ago."""
    for ecosystem, (name, _) in OURS.items():
        publish(tmp_path, ecosystem, name, fixed="0.0.1")
    return tmp_path


def audit(folder: Path, exit_code: int) -> str:
    command = command_from_page(PAGE, 'make audit ADVISORIES="$OSV"')
    return run_line(
        f'{command} ECOSYSTEMS="{" ".join(OURS)}"', exit_code=exit_code, OSV=str(folder)
    )


def test_holes_that_are_closed_pass_and_what_was_left_out_is_said(advisories):
    assert "\n0 known vulnerabilities; NOT LOOKED AT: Debian" in audit(advisories, 0)


def test_an_open_hole_fails_with_its_package_and_where_that_is(advisories):
    for ecosystem, (name, _) in OURS.items():
        publish(advisories, ecosystem, name, fixed="999.0.0")
    said = audit(advisories, MAKE_FAILED)
    for ecosystem, (name, where) in OURS.items():
        assert re.search(rf"^TEST-{ecosystem} {name} \S+ \({where}\)", said, re.MULTILINE)


def test_old_advisories_give_no_verdict(advisories):
    publish(advisories, "npm", "react", fixed="0.0.1", age_days=15)
    said = audit(advisories, MAKE_FAILED)
    assert "get a newer copy" in said
    assert "known vulnerabilities" not in said


def test_missing_damaged_or_foreign_advisories_give_no_verdict(advisories):
    publish(advisories, "Debian:12", "glibc", fixed="1")
    (advisories / "npm" / "all.zip").write_text("<html>")
    (advisories / "Go" / "all.zip").replace(advisories / "PyPI" / "all.zip")
    for ecosystem, reason in {
        "Go": "is needed",
        "npm": "is needed",
        "PyPI": "no advisory for PyPI",
        "Debian:13": "no advisory for Debian:13",
    }.items():
        with pytest.raises(SupplyError, match=reason):
            require_advisories(advisories, ecosystem, date.min)


def test_a_package_of_debian_is_judged_by_its_release_and_revision(tmp_path):
    run_line(f"make {SCANNER.relative_to(REPOSITORY)}")
    publish(tmp_path, "Debian:13", "glibc", fixed="2.41-12+deb13u1")
    open_hole, *others = (
        Package("Debian", "glibc", version, release=release)
        for version, release in (("2.41-12", "13"), ("2.41-12+deb13u1", "13"), ("2.36-9", "12"))
    )
    assert [one.package for one in scan(SCANNER, tmp_path, {open_hole, *others})] == [open_hole]
