"""`make audit` reports vulnerable dependencies, and fails if its advisories are outdated.

The tests run the real scanner on made-up advisories.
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
    """Writes a database with one advisory that affects all versions before `fixed`."""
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
    """Advisory databases whose vulnerabilities were all fixed long ago."""
    for ecosystem, (name, _) in OURS.items():
        publish(tmp_path, ecosystem, name, fixed="0.0.1")
    return tmp_path


def audit(folder: Path, exit_code: int) -> str:
    command = command_from_page(PAGE, 'make audit ADVISORIES="$OSV"')
    return run_line(
        f'{command} ECOSYSTEMS="{" ".join(OURS)}"', exit_code=exit_code, OSV=str(folder)
    )


def test_audit_passes_fixed_vulnerabilities_and_lists_skipped_ecosystems(advisories):
    assert "\n0 known vulnerabilities; NOT LOOKED AT: Debian" in audit(advisories, 0)


def test_audit_fails_on_a_vulnerability_and_names_the_package_and_its_location(advisories):
    for ecosystem, (name, _) in OURS.items():
        publish(advisories, ecosystem, name, fixed="999.0.0")
    said = audit(advisories, MAKE_FAILED)
    for ecosystem, (name, where) in OURS.items():
        assert re.search(rf"^TEST-{ecosystem} {name} \S+ \({where}\)", said, re.MULTILINE)


def test_audit_fails_if_the_advisories_are_outdated(advisories):
    publish(advisories, "npm", "react", fixed="0.0.1", age_days=15)
    said = audit(advisories, MAKE_FAILED)
    assert "get a newer copy" in said
    assert "known vulnerabilities" not in said


def test_missing_damaged_or_mismatched_advisories_are_refused(advisories):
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


def test_debian_package_is_matched_by_its_release_and_revision(tmp_path):
    run_line(f"make {SCANNER.relative_to(REPOSITORY)}")
    publish(tmp_path, "Debian:13", "glibc", fixed="2.41-12+deb13u1")
    open_hole, *others = (
        Package("Debian", "glibc", version, release=release)
        for version, release in (("2.41-12", "13"), ("2.41-12+deb13u1", "13"), ("2.36-9", "12"))
    )
    assert [one.package for one in scan(SCANNER, tmp_path, {open_hole, *others})] == [open_hole]
