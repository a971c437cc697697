"""`make e2e-full` writes a part down only when all of it has passed."""

import subprocess
import sys
from pathlib import Path

from bitebyte_e2e.k8s.parts import HEAD, last_passed, main
from bitebyte_e2e.walkthrough import REPOSITORY

RUN = f"""
import sys, pathlib, pytest
sys.path.insert(0, {str(REPOSITORY / "e2e")!r})
from bitebyte_e2e.k8s.parts import Recorder
parts = {{file.stem: file.resolve() for file in pathlib.Path().glob("test_*.py")}}
pytest.main(["-k", "not left_out"], plugins=[Recorder(parts, pathlib.Path("record.md"))])
"""


def test_what_failed_or_did_not_run_keeps_its_old_date(tmp_path: Path) -> None:
    second = {
        "good": "def test_too(): pass",
        "bad": "def test_too(): assert False",
        "skipped": "def test_too(): pytest.skip()",
        "half": "def test_left_out(): pass",
    }
    for name, test in second.items():
        (tmp_path / f"test_{name}.py").write_text(f"import pytest\ndef test_one(): pass\n{test}")
    record = tmp_path / "record.md"
    record.write_text(f"{HEAD}| `test_bad` | 2001-01-01 00:00 | 1.0 |\n")
    subprocess.run([sys.executable, "-c", RUN], cwd=tmp_path, check=True, capture_output=True)
    known = last_passed(record)
    assert set(known) == {"test_good", "test_bad"}
    assert known["test_bad"].startswith("2001")


def test_a_part_that_is_not_there_is_named_with_those_that_are(capsys) -> None:
    assert main(["drian"]) == 2
    assert {"drian;", "drain"} <= set(capsys.readouterr().err.split())
