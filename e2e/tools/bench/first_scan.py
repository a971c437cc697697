"""Compares a guest's first scan with the last release: `python -m bench.first_scan`.

Lighthouse opens a table's link in the demo, with its mobile defaults and an empty cache. The two
versions take turns. The first run installs Lighthouse from npm into `build/`.
Exit codes: 0 measured, 1 a run was invalid, 2 wrong usage.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from bench.load import LoadFailed
from bench.page_loads import running_demo
from bitebyte.demo.bar_loader import BAR_SLUG
from bitebyte_e2e.browser.chromium import chromium_path
from bitebyte_e2e.nodes.demo_process import DemoProcess
from bitebyte_e2e.nodes.released_program import (
    NODE_WHEEL,
    NPM,
    PREVIOUS_RELEASE,
    REPOSITORY,
    build_released_site,
    unpack_release,
)

LIGHTHOUSE: Final = "12.8.2"
PUBLISHED_BEFORE: Final = "2025-12-01"
"""Pins Lighthouse's dependencies too, to the versions that npm had on this day."""
AUDITS: Final = {
    "largest-contentful-paint": ("largest paint, ms", ",.0f"),
    "interactive": ("interactive, ms", ",.0f"),
    "total-blocking-time": ("blocking time, ms", ",.0f"),
    "cumulative-layout-shift": ("layout shift", ".3f"),
}
"""The label and number format of each audit."""
REPORTS: Final = REPOSITORY / "build" / "bench" / "first-scan"

_TIMEOUT_S: Final = 300

Visit = Mapping[str, float]


def _run_node(script: Path, *arguments: str | Path) -> None:
    command = [NODE_WHEEL / "bin" / "node", script, *arguments]
    environment = {**os.environ, "CHROME_PATH": chromium_path(is_full=False)}
    done = subprocess.run(
        command, env=environment, capture_output=True, text=True, check=False, timeout=_TIMEOUT_S
    )
    if done.returncode:
        raise LoadFailed(f"{script.name}: {done.stderr}")


def install_lighthouse() -> Path:
    """Installs Lighthouse once, and returns its program. Raises LoadFailed."""
    folder = REPOSITORY / "build" / f"lighthouse-{LIGHTHOUSE}"
    program = folder / "node_modules" / ".bin" / "lighthouse"
    if not program.exists():
        options = ["--ignore-scripts", "--no-audit", f"--before={PUBLISHED_BEFORE}"]
        _run_node(NPM, "install", "--prefix", folder, *options, f"lighthouse@{LIGHTHOUSE}")
    return program


def table_link(demo: DemoProcess) -> str:
    with demo.client("merchant", demo.urls[0]) as owner:
        scan = {"name": "Scan", "code_kind": "daily"}
        table = owner.expect(201, "POST", f"/bars/{BAR_SLUG}/tables", json=scan)
    return f"{demo.urls[0]}/bars/{BAR_SLUG}/tables/{table['id']}#{table['code']}"


def visit(lighthouse: Path, link: str, report: Path) -> Visit:
    """Returns each audit's value for one cold visit, and saves the report. Raises LoadFailed."""
    # Chromium's sandbox does not run as root.
    flags = "--headless --disable-gpu" + (" --no-sandbox" if os.geteuid() == 0 else "")
    options = ["--only-categories=performance", "--no-enable-error-reporting", "--quiet"]
    output = ["--output=json", f"--output-path={report}"]
    _run_node(lighthouse, link, *options, *output, f"--chrome-flags={flags}")
    audits = json.loads(report.read_text())["audits"]
    return {name: audits[name]["numericValue"] for name in AUDITS}


def measure(visits: int) -> tuple[list[Visit], list[Visit]]:
    """Returns the visits to the checkout and to the release. Raises LoadFailed."""
    lighthouse, released_site = install_lighthouse(), build_released_site(PREVIOUS_RELEASE)
    REPORTS.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="bitebyte-bench-") as name:
        folder = Path(name)
        folder.chmod(0o755)
        with (
            running_demo(REPOSITORY, REPOSITORY / "web" / "dist", folder / "checkout") as checkout,
            running_demo(
                unpack_release(PREVIOUS_RELEASE), released_site, folder / "release"
            ) as release,
        ):
            checkout.wait_open()
            release.wait_open()
            links = {"checkout": table_link(checkout), "release": table_link(release)}
            taken = {version: list[Visit]() for version in links}
            for turn in range(visits):
                # The order alternates, so that a drift in the machine's speed favours neither.
                for version in sorted(links, reverse=turn % 2 == 1):
                    report = REPORTS / f"{version}-{turn + 1}.json"
                    taken[version].append(visit(lighthouse, links[version], report))
    return taken["checkout"], taken["release"]


def table(checkout: Sequence[Visit], release: Sequence[Visit]) -> str:
    """Formats each audit's median and range, and the ratio of the medians."""
    rows = [
        f"| First scan | This commit | Release {PREVIOUS_RELEASE} | Ratio |",
        "|---|---:|---:|---:|",
    ]
    for audit, (label, form) in AUDITS.items():
        values = [[taken[audit] for taken in visits] for visits in (checkout, release)]
        now, released = map(statistics.median, values)
        cells = [
            f"{statistics.median(taken):{form}} ({min(taken):{form}}–{max(taken):{form}})"
            for taken in values
        ]
        ratio = f"{now / released:.2f}" if released else ""
        rows.append(f"| {' | '.join([label, *cells, ratio])} |")
    return "\n".join(rows)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.first_scan", description=__doc__)
    parser.add_argument("--visits", type=int, default=5, help="to each version, for the median")
    visits: int = parser.parse_args().visits
    if visits < 1:
        parser.error("--visits must be 1 or more")
    try:
        print(table(*measure(visits)))
    except LoadFailed as problem:
        print(f"bench: {problem}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
