"""Runs a tier, or some of its parts, in the current checkout."""

import argparse
import hashlib
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Set
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final, NamedTuple, TextIO, get_args

from bitebyte_tiers.declaration import Part, Tier, TierError, load
from bitebyte_tiers.junit import cost_lines, failed_tests, failure_lines

_MAKE_TARGETS: Final = {"quick": "test", "integration": "test-integration", "full": "test-full"}


class _Result(NamedTuple):
    part: Part
    passed: bool
    duration_s: float


def _report(part: Part) -> Path:
    return Path(f"build/tests/{part.name}.xml")


def _pass_marker(part: Part) -> Path:
    """Returns the file that exists if the part passed in the last run that selected it."""
    return _report(part).with_suffix(".passed")


def _build_commands(part: Part, built: Set[str]) -> list[list[str]]:
    targets = [target for target in part.needs if target not in built]
    return [["make", "--no-print-directory", *targets]] if targets else []


def _test_commands(part: Part, *, fails_fast: bool = False) -> list[list[str]]:
    if part.is_build:
        return []
    if part.command:
        return [["bash", "-euo", "pipefail", "-c", part.command]]
    pytest = [sys.executable, "-m", "pytest", "-p", "bitebyte_tiers.plugin", f"--part={part.name}"]
    # This also hides xdist's "bringing up nodes...", which could be mistaken for BiteByte nodes.
    pytest += ["--quiet", "--no-header", "--tb=short", f"--junitxml={_report(part)}"]
    if part.workers:
        pytest += [f"--numprocesses={part.workers}", f"--dist={part.dist}"]
        pytest += ["--no-loadscope-reorder"]
    return [[*pytest, "--exitfirst"] if fails_fast else pytest]


def _rerun_commands(part: Part) -> list[str]:
    """Returns a command for each failed test, or one for the whole part if its report names
    none."""
    variables = "".join(f"{name}={shlex.quote(value)} " for name, value in part.environment.items())
    runner = part.rerun or f"{variables}.venv/bin/pytest {{}}"
    commands = [runner.format(shlex.quote(test)) for test in failed_tests(_report(part))]
    return commands or [f"make {_MAKE_TARGETS[part.tier]} PARTS={part.name}"]


def _environment(part: Part) -> dict[str, str]:
    environment = os.environ | part.environment
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{environment['PATH']}"
    # Tests start hundreds of interpreters, and each would compile every module again.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    # The selection is for this run, not for a `make` that a test calls.
    for name in ("PARTS", "MAKEFLAGS"):
        environment.pop(name, None)
    return environment


def _digests(root: Path) -> set[tuple[str, bytes]]:
    """Hashes the tracked files. Untracked files are skipped, since one may be this run's log."""
    if not (root / ".git").exists() or not shutil.which("git"):
        return set()
    listed = subprocess.check_output(
        ["git", "--git-dir=.git", "ls-files", "-z"], cwd=root, text=True
    )
    names = [name for name in listed.split("\0") if (root / name).is_file()]
    return {(name, hashlib.sha256((root / name).read_bytes()).digest()) for name in names}


def _passes(part: Part, commands: list[list[str]], root: Path, log: TextIO | None = None) -> bool:
    """Runs commands until one fails. Their output goes to `log`, or else to standard output."""
    if not commands:
        return True
    before = _digests(root)
    environment = _environment(part)
    passed = all(
        subprocess.call(command, env=environment, stdout=log, stderr=log) == 0
        for command in commands
    )
    if changed := sorted({name for name, _ in before ^ _digests(root)}):
        print(
            f"Tests must not write tracked files, but these changed: {' '.join(changed)}", file=log
        )
    return passed and not changed


def _run_in_background(part: Part, built: Set[str], root: Path) -> tuple[_Result, str]:
    """Runs a part at the lowest CPU priority, and also returns its output."""
    started_s = time.monotonic()
    commands = [*_build_commands(part, built), *_test_commands(part)]
    with tempfile.TemporaryFile("w+", errors="replace") as log:
        passed = _passes(part, [["nice", "-n", "19", *one] for one in commands], root, log)
        log.seek(0)
        return _Result(part, passed, time.monotonic() - started_s), log.read()


def _run_together(
    part: Part, beside: list[Part], built: Set[str], root: Path, *, fails_fast: bool
) -> list[_Result]:
    """Builds the part's `needs`, then runs it with the parts `beside` it and waits for all."""
    print(f"\n== {part.tier}: {part.name}", flush=True)
    if part.about:
        print(part.about, flush=True)
    started_s = time.monotonic()
    is_prepared = _passes(part, _build_commands(part, built), root)
    with ThreadPoolExecutor() as pool:
        background = [pool.submit(_run_in_background, other, built, root) for other in beside]
        passed = is_prepared and _passes(part, _test_commands(part, fails_fast=fails_fast), root)
        results = [_Result(part, passed, time.monotonic() - started_s)]
        for other, future in zip(beside, background, strict=True):
            print(f"\n== {other.tier}: {other.name}, run beside {part.name}", flush=True)
            result, output = future.result()
            print(output, end="", flush=True)
            results.append(result)
    return results


def _row(passed: bool, duration_s: float, total_s: float, name: str) -> str:
    minutes, seconds = divmod(round(duration_s), 60)
    outcome = "ok" if passed else "FAILED"
    return f"{outcome:<6} {minutes:>3}:{seconds:02} {duration_s / total_s:4.0%}  {name}"


def _run(parts: list[Part], root: Path, *, fails_fast: bool) -> list[_Result]:
    names = {part.name for part in parts}
    results: list[_Result] = []
    built: set[str] = set()
    for part in parts:
        _report(part).unlink(missing_ok=True)
        _pass_marker(part).unlink(missing_ok=True)
        _pass_marker(part).parent.mkdir(parents=True, exist_ok=True)
    for part in parts:
        if part.beside not in names:
            beside = [other for other in parts if other.beside == part.name]
            results += _run_together(part, beside, built, root, fails_fast=fails_fast)
            passed = [result.part for result in results if result.passed]
            for finished in passed:
                _pass_marker(finished).touch()
            if fails_fast and len(passed) < len(results):
                break
            built = {target for build in passed if build.is_build for target in build.needs}
    return results


def _print_summary(parts: list[Part], results: list[_Result], total_s: float) -> None:
    names = {part.name for part in parts}
    print("\n== slowest files: test time, and share of the part")
    for part in parts:
        if lines := cost_lines(_report(part)):
            print(part.name, *lines, sep="\n    ")
    # The summary comes last, because a CI service may keep only the end of the log.
    print("\n== summary: duration, and share of the run")
    for part, passed, duration_s in results:
        name = f"{part.name} (beside {part.beside})" if part.beside in names else part.name
        row = _row(passed, duration_s, total_s, name)
        print(row, *failure_lines(_report(part)), sep="\n    ")
    if left := names - {result.part.name for result in results}:
        print("not run:", *sorted(left))
    all_passed = all(passed for _, passed, _ in results)
    print(_row(all_passed, total_s, total_s, "total"))
    if not all_passed:
        print("\n== to rerun what failed")
        for part, passed, _ in results:
            if not passed:
                print(*_rerun_commands(part), sep="\n")


def main() -> int:
    """Returns the exit code: 1 if a part failed, or 2 if nothing could run."""
    parser = argparse.ArgumentParser(prog="python -m bitebyte_tiers", description=__doc__)
    parser.add_argument("tier", choices=get_args(Tier))
    parser.add_argument("parts", nargs="*", help="default: all parts of the tier")
    parser.add_argument("--list", action="store_true", help="print the part names as JSON")
    parser.add_argument("--fail-fast", action="store_true", help="stop at the first failure")
    parser.add_argument("--failed", action="store_true", help="omit parts that passed last time")
    options, root = parser.parse_args(), Path.cwd()
    try:
        tiers = load(root)
        tiers.test_files()  # Fails early if a test file belongs to no part.
        parts = tiers.select(options.tier, options.parts)
    except TierError as error:
        print(error, file=sys.stderr)
        return 2
    if options.list:
        print(json.dumps([part.name for part in parts]))
        return 0
    if options.failed and (passed := [part for part in parts if _pass_marker(part).exists()]):
        print("Passed last time, and not run again:", *(part.name for part in passed))
        parts = [part for part in parts if part not in passed]
        if not parts:
            return 0
    started_s = time.monotonic()
    results = _run(parts, root, fails_fast=options.fail_fast)
    _print_summary(parts, results, time.monotonic() - started_s)
    return 0 if all(result.passed for result in results) else 1


if __name__ == "__main__":
    sys.exit(main())
