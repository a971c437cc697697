"""The compiled core is used beside its own sources, and beside no others."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bitebyte.compiled import LAYERS_KNOWN, MODULES, PACKAGE

APP = Path(__file__).parents[1]

START = """
from bitebyte.__main__ import main
try:
    main()
except SystemExit:
    import sys, bitebyte.main
    from bitebyte.compiled import MODULES, prefer_compiled
    print({sys.modules[name].__file__.rpartition(".")[2] for name in MODULES}, prefer_compiled())
"""


def last_line(app: Path, program: str = START) -> str:
    ended = subprocess.run(
        [sys.executable, "-P", "-c", program, "version"],
        env=os.environ | {"PYTHONPATH": str(app)},
        capture_output=True,
        text=True,
    )
    assert ended.returncode == 0, ended.stderr
    return ended.stdout.splitlines()[-1]


@pytest.fixture
def copy(tmp_path: Path) -> Path:
    shutil.copytree(APP / "bitebyte", tmp_path / "bitebyte")
    return tmp_path


def edit(path: Path) -> None:
    path.write_text(path.read_text() + "# edited\n")


def test_the_program_runs_it_whatever_is_edited_above_the_node(copy: Path) -> None:
    edit(copy / "bitebyte/api/app.py")
    assert last_line(copy) == "{'so'} None", "`make setup` builds it, with Python's headers"


@pytest.mark.parametrize("source", ["raft/log.py", "raft/types.py"])
def test_after_an_edit_that_it_could_depend_on_the_sources_run(copy: Path, source: str) -> None:
    edit(copy / "bitebyte" / source)
    assert last_line(copy) == f"{{'py'}} {PACKAGE} was built from other sources"


@pytest.mark.parametrize("missing", [PACKAGE, f"{PACKAGE}.all__mypyc"])
def test_without_it_or_with_that_of_another_python_the_sources_run(missing: str) -> None:
    told = last_line(APP, f"import sys; sys.modules[{missing!r}] = None{START}")
    assert told.startswith("{'py'} ")
    assert missing in told


def test_it_is_never_mixed_with_sources_that_are_imported_already() -> None:
    told = last_line(APP, f"import bitebyte.telemetry.series{START}")
    assert told == f"{{'py'}} the sources of {PACKAGE} were imported first"


def test_its_digest_covers_all_that_it_imports() -> None:
    layers = "{name.split('.')[1] for name in sys.modules if name.startswith('bitebyte.')}"
    told = last_line(APP, f"import sys, {', '.join(MODULES)}; print(*{layers})")
    assert set(told.split()) <= set(LAYERS_KNOWN)
