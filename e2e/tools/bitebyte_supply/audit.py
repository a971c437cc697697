"""Finds known vulnerabilities offline, with osv-scanner and a copy of the OSV database.

The scanner reports nothing if the database is empty, outdated or for another ecosystem, so this
module treats those cases as errors.
"""

import json
import os
import subprocess
import tempfile
import zipfile
from datetime import date
from pathlib import Path
from typing import Final, NamedTuple

from bitebyte_supply.model import Package, SupplyError

SCAN_S_MAX: Final = 1800
EXIT_CODES_WITH_A_VERDICT: Final = (0, 1)


class Finding(NamedTuple):
    package: Package
    advisory: str
    summary: str


def require_advisories(folder: Path, ecosystem: str, since: date) -> date:
    """Returns the date of the newest advisory for an ecosystem, or a release like `Debian:13`.

    Raises SupplyError if there is no advisory from `since` or later.
    """
    file = folder / ecosystem.partition(":")[0] / "all.zip"
    try:
        with zipfile.ZipFile(file) as archive:
            names = (name for name in archive.namelist() if name.endswith(".json"))
            days = [
                date.fromisoformat(one["modified"][:10])
                for one in (json.loads(archive.read(name)) for name in names)
                for affected in one.get("affected") or ()
                if affected.get("package", {}).get("ecosystem") == ecosystem
            ]
    except (OSError, zipfile.BadZipFile, ValueError, KeyError) as error:
        raise SupplyError(f"{file} is needed, with advisories as OSV has them: {error}") from None
    if not days:
        raise SupplyError(f"{file} has no advisory for {ecosystem}")
    if max(days) < since:
        raise SupplyError(f"{file} ends on {max(days)}, before {since}: get a newer copy")
    return max(days)


def ecosystem_of(package: Package) -> str:
    return f"{package.ecosystem}:{package.release}" if package.release else package.ecosystem


def scan(scanner: Path, folder: Path, packages: set[Package]) -> list[Finding]:
    """Returns the packages' vulnerabilities. Raises SupplyError if the scanner skips a package."""
    asked = {(ecosystem_of(one), one.name, one.version): one for one in packages}
    listed = [{"package": {"ecosystem": e, "name": n, "version": v}} for e, n, v in asked]
    with tempfile.TemporaryDirectory() as temporary:
        Path(temporary, "osv-scanner").symlink_to(folder.resolve())
        question = Path(temporary, "packages.json")
        question.write_text(json.dumps({"results": [{"packages": listed}]}))
        options = ("--offline", "--all-packages", "--all-vulns", "--format=json")
        done = subprocess.run(
            [scanner, "scan", "source", *options, f"--lockfile=osv-scanner:{question}"],
            env=os.environ | {"OSV_SCANNER_LOCAL_DB_CACHE_DIRECTORY": temporary},
            capture_output=True,
            text=True,
            check=False,
            timeout=SCAN_S_MAX,
        )
    if done.returncode not in EXIT_CODES_WITH_A_VERDICT:
        raise SupplyError(f"osv-scanner ended with {done.returncode}: {done.stderr[-2000:]}")
    answers = {
        tuple(one["package"][key] for key in ("ecosystem", "name", "version")): one
        for result in json.loads(done.stdout)["results"]
        for one in result["packages"]
    }
    if left_out := sorted(asked.keys() - answers.keys()):
        raise SupplyError(f"osv-scanner left out {len(left_out)} packages, such as {left_out[0]}")
    return sorted(
        Finding(package, advisory["id"], advisory.get("summary", ""))
        for key, package in asked.items()
        for advisory in answers[key].get("vulnerabilities", ())
    )
