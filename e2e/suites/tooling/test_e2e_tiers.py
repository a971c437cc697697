"""A tier passes only if everything that it declares has run, and no test is outside the tiers."""

import re
import subprocess
import sys

import pytest

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_tiers.junit import cost_lines

DECLARATION = """
[[part]]
name = "unit"
tier = "quick"
folders = ["tests"]

[[part]]
name = "lint"
tier = "quick"
command = "echo lint >> ran.log"

[[part]]
name = "slow"
tier = "full"
"""
# The two parts open a named pipe, so each blocks unless the other runs at the same time.
BESIDE = f"""
[[part]]
name = "build"
tier = "integration"
beside = "waiting"
needs = ["image"]
is_build = true

[[part]]
name = "waiting"
tier = "integration"
needs = ["pipe"]
command = "timeout {DEADLINE_S} cat pipe >> ran.log"

[[part]]
name = "smoke"
tier = "integration"
needs = ["image"]
command = "echo smoke >> ran.log"
"""
MAKEFILE = f"""
pipe: ; mkfifo pipe
image: ; timeout {DEADLINE_S} sh -c 'echo image-at-$$(nice) > pipe'
"""
# Spelled out below, the markers would be mistaken for this file's own.
PART = "pytest.mark.part"
TESTS = f"""
import pytest

@{PART}("slow", cases=["a/large"])
@pytest.mark.parametrize("size", ["small", "a/large"])
def test_size(size):
    with open("ran.log", "a") as log:
        print(size, file=log)
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")

    def run(*arguments, files=None):
        project = {
            ".gitignore": "build/",
            "pytest.ini": "",
            "ran.log": "",
            "e2e/tiers.toml": DECLARATION,
            "tests/test_one.py": TESTS,
        }
        for name, text in (project | (files or {})).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        subprocess.run("git init -q && git add pytest.ini", shell=True, cwd=tmp_path, check=True)
        command = [sys.executable, "-m", "bitebyte_tiers", *arguments]
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
        return (
            done.returncode,
            (tmp_path / "ran.log").read_text().split(),
            done.stdout + done.stderr,
        )

    return run


def test_a_test_runs_in_the_part_of_its_marker_or_else_of_its_folder(run):
    assert run("quick")[:2] == (0, ["small", "lint"])
    assert run("full")[:2] == (0, ["a/large"])
    assert run("quick", "lint")[:2] == (0, ["lint"])


def test_the_most_specific_marker_decides_the_part_and_the_order(run):
    source = f"""
import pytest
pytestmark = {PART}("slow", order=1)

def log(name): open("ran.log", "a").write(name + " ")

def test_file(): log("file")

@{PART}("unit", order=1)
def test_function(): log("function")
"""
    files = {"tests/test_two.py": source}
    assert run("quick", "unit", files=files)[:2] == (0, ["function", "small"])
    assert run("full", files=files)[:2] == (0, ["file", "a/large"])


def test_a_part_does_not_import_the_files_of_other_parts(run):
    source = f'import pytest\npytestmark = [{PART}("slow")]\nraise ImportError'
    assert run("quick", "unit", files={"tests/test_two.py": source})[:2] == (0, ["small"])


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("def test_it(): assert False", "1 failed"),
        ("def test_it(): pytest.skip()", "A skipped test fails"),
        ("def test_it(): pytest.xfail()", "A skipped test fails"),
        ("pytest.importorskip('not_installed')", "A skipped test fails"),
        ("def test_it(): open('pytest.ini', 'w').write('#')", "these changed: pytest.ini"),
    ],
)
def test_failure_skip_or_modified_file_fails_the_tier_but_later_parts_run(run, source, message):
    code, ran, output = run("quick", files={"tests/test_two.py": f"import pytest\n{source}"})
    assert (code, ran[-1]) == (1, "lint")
    assert message in output


@pytest.mark.parametrize(
    ("files", "message"),
    [
        ({"tests_more/test_new.py": "def test_it(): pass"}, "tests_more/test_new.py is in no tier"),
        ({"tests_more/test_new.py": TESTS}, "test_size[small] would run in no part"),
        ({"tests/test_one.py": "def test_it(): pass"}, "slow selects no test"),
        ({"tests/test_one.py": TESTS.replace("a/large", "huge", 1)}, "[huge] selects no test"),
        ({"tests/test_one.py": TESTS.replace("slow", "lint")}, "has no pytest part lint"),
        (
            {"tests/test_one.py": TESTS + f'@{PART}("slow")\n@{PART}("unit")\ndef test_it(): pass'},
            "test_it is in both unit and slow",
        ),
        ({"e2e/tiers.toml": DECLARATION + 'folders = ["gone"]'}, "gone selects no test"),
        ({"pytest.ini": "[pytest]\naddopts = -k small"}, "runs whole"),
        ({"e2e/tiers.toml": DECLARATION + 'folders = ["tests"]'}, "in both unit and slow"),
        ({"e2e/tiers.toml": DECLARATION + 'beside = "lint"'}, "a part of the same tier"),
        ({"e2e/tiers.toml": DECLARATION + 'beside = "slow"'}, "no `beside` itself"),
        ({"e2e/tiers.toml": DECLARATION.replace('"full"', '"weekly"')}, "part[2].tier"),
    ],
)
def test_a_declaration_that_does_not_match_the_tests_is_refused(run, files, message):
    code, ran, output = run("full", files=files)
    assert code != 0
    assert ran == []
    assert message in output


def test_a_build_runs_beside_another_part_at_low_priority_and_is_not_repeated(run):
    files = {"e2e/tiers.toml": DECLARATION + BESIDE, "Makefile": MAKEFILE}
    code, ran, output = run("integration", files=files)
    assert (code, ran) == (0, ["image-at-19", "smoke"])
    assert "build (beside waiting)" in output


def test_a_failure_in_the_background_fails_the_tier_with_its_output(run):
    failing = 'beside = "unit"\ncommand = "echo wrong type >&2; exit 1"'
    files = {"e2e/tiers.toml": DECLARATION.replace('command = "echo lint >> ran.log"', failing)}
    code, ran, output = run("quick", files=files)
    assert (code, ran) == (1, ["small"])
    assert "== quick: lint, run beside unit\nwrong type\n" in output
    assert re.search(r"^FAILED .* lint \(beside unit\)$", output, re.MULTILINE)
    code, ran, output = run("quick", "lint", files=files)
    assert (code, ran) == (1, [])
    assert "wrong type" in output


def test_an_unknown_part_is_refused_with_the_known_ones(run):
    message = "PARTS: the quick tier has no part lnit; choose from: unit lint\n"
    assert run("quick", "lnit") == (2, [], message)


def test_the_summary_names_each_failure_of_this_run_once(run):
    source = """
import pytest

@pytest.fixture
def broken(): raise OSError("no database")

def test_wrong(): raise ValueError("two orders")

@pytest.mark.parametrize("number", range(3))
def test_unprepared(broken, number): pass
"""
    summary = run("quick", files={"tests/test_two.py": source})[2].partition("== summary")[2]
    assert "test_two.py::test_wrong: ValueError: two orders" in summary
    assert "test_two.py::test_unprepared[0] and 2 more" in summary
    assert summary.count("no database") == 1
    code, _, output = run("quick", files={"pytest.ini": "[pytest]\naddopts = --unknown"})
    assert code == 1
    assert "two orders" not in output


def test_a_failed_run_ends_with_commands_that_rerun_only_what_failed(run, tmp_path):
    source = """
import pytest

class TestSizes:
    @pytest.mark.parametrize("size", ["small", "1.5 l/bottle"])
    def test_size(self, size): assert size == "small"
"""
    site = """<testsuite><testcase classname="src/cart.test.tsx" name="adds up">
        <failure message="wrong total"/></testcase></testsuite>"""
    failing = """
[[part]]
name = "site"
tier = "quick"
command = "cp site.xml build/tests; false"
rerun = "make test-site FILES={}"

[[part]]
name = "style"
tier = "quick"
command = "false"
"""
    files = {"tests/test_two.py": source, "site.xml": site, "e2e/tiers.toml": DECLARATION + failing}
    output = run("quick", files=files)[2]
    test, *others = output.partition("== to rerun what failed\n")[2].splitlines()
    assert others == ["make test-site FILES=src/cart.test.tsx", "make test PARTS=style"]
    command = test.replace(".venv/bin/pytest", f"{sys.executable} -m pytest")
    rerun = subprocess.run(command, shell=True, cwd=tmp_path, capture_output=True, text=True)
    assert re.search(r"= 1 failed in ", rerun.stdout)


def test_a_run_stops_at_the_first_failure_and_resumes_with_what_has_not_passed(run):
    failing = {"tests/test_first.py": "def test_it(): assert False"}
    assert run("quick", files=failing)[:2] == (1, ["small", "lint"])
    assert run("quick", "--failed")[:2] == (1, ["small"])
    code, ran, output = run("quick", "--fail-fast")
    assert (code, ran) == (1, [])
    assert "not run: lint" in output
    fixed = {"tests/test_first.py": "def test_it(): pass"}
    assert run("quick", "--failed", files=fixed)[:2] == (0, ["small", "lint"])
    assert run("quick", "--failed")[:2] == (0, [])


def test_the_summary_gives_each_part_its_share_and_its_slowest_files(run):
    files = {"tests/test_two.py": "def test_sum(): assert sum(range(10**6))"}
    slowest, _, summary = run("quick", files=files)[2].partition("== summary")
    assert re.search(r"^unit\n(.*\n)? +\d+ s +\d+%  test_two\.py$", slowest, re.MULTILINE)
    shares = {name: int(share) for share, name in re.findall(r"(\d+)%  (\w+)", summary)}
    assert shares.pop("total") == 100
    assert list(shares) == ["unit", "lint"]
    assert sum(shares.values()) == pytest.approx(100, abs=1)


def test_cost_of_a_file_is_the_sum_of_its_test_times(tmp_path):
    times = [("a", 30), ("b", 20), ("b", 40), *((name, 2.5) for name in "cdef")]
    cases = "".join(f'<testcase classname="tests.test_{name}" time="{s}"/>' for name, s in times)
    (tmp_path / "report.xml").write_text(f"<testsuite>{cases}</testsuite>")
    lines = cost_lines(tmp_path / "report.xml")
    assert lines[:2] == ["  60 s  60%  test_b.py", "  30 s  30%  test_a.py"]
    assert len(lines) == 5
