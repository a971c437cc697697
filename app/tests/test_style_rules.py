"""Repository-wide style rules that the linters do not check."""

import ast
import functools
import re
from collections.abc import Iterator
from pathlib import Path

from bitebyte_e2e.project_files import project_files

ROOT = Path(__file__).resolve().parents[2]

BANNED_MODULE_NAMES = {"utils", "util", "helpers", "helper", "common", "misc", "base"}

MARKERS = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b")
MAY_CATCH_EVERYTHING = re.compile(r"except[\s(*]*(:|Exception|BaseException)")


@functools.cache
def all_files() -> tuple[Path, ...]:
    return tuple(project_files(ROOT))


def tracked(*suffixes: str) -> Iterator[Path]:
    for path in all_files():
        if path.suffix in suffixes and ".gen." not in path.name:
            yield ROOT / path


def name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


def test_no_module_has_a_catch_all_name_such_as_utils() -> None:
    drawers = [name_of(path) for path in tracked(".py", ".ts") if path.stem in BANNED_MODULE_NAMES]
    assert not drawers


def test_top_level_folders_are_not_python_packages() -> None:
    """A package named `operator` would hide the standard library's."""
    packages = [f for f in ("app", "operator", "e2e") if (ROOT / f / "__init__.py").exists()]
    assert not packages


def test_test_file_names_are_unique() -> None:
    """pytest imports test files by base name."""
    seen: dict[str, Path] = {}
    twice: list[str] = []
    for path in tracked(".py"):
        if {"tests", "suites"} & set(path.parts) and path.name != "conftest.py":
            if path.name in seen:
                twice.append(f"{name_of(path)} and {name_of(seen[path.name])}")
            seen[path.name] = path
    assert not twice


def test_source_files_have_no_todo_markers() -> None:
    marked = [
        f"{name_of(path)}:{number}"
        for path in tracked(".py", ".ts", ".tsx", ".sql", ".css")
        if path != Path(__file__).resolve()
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if MARKERS.search(line)
    ]
    assert not marked


def test_no_blanket_except_without_a_reason() -> None:
    """Only an outermost loop may catch every exception, and a comment on that line must say why."""
    bare: list[str] = []
    for path in tracked(".py"):
        text = path.read_text()
        if not MAY_CATCH_EVERYTHING.search(text):
            continue  # Parsing every file takes seconds.
        lines = text.splitlines()
        for node in ast.walk(ast.parse(text)):
            if not isinstance(node, ast.ExceptHandler):
                continue
            caught = node.type.id if isinstance(node.type, ast.Name) else None
            is_blanket = node.type is None or caught in {"Exception", "BaseException"}
            reraises = any(isinstance(child, ast.Raise) for child in ast.walk(node))
            says_why = re.search(r"# (?:noqa: BLE001  )?(?!noqa)\w", lines[node.lineno - 1])
            if is_blanket and not reraises and not says_why:
                bare.append(f"{name_of(path)}:{node.lineno}")
    assert not bare


def test_no_file_contains_a_local_path_or_a_registry_host() -> None:
    """A clone must work on any machine and with any package mirror."""
    pattern = re.compile(r"/(?<![^\s\"'(=]/)(?:home|work|root)/\w|pythonhosted|registry\.npmjs")
    named = [
        f"{name_of(path)}:{number}"
        for path in tracked(".py", ".toml", ".json", ".md", ".ts", ".tsx", ".lock", ".sql", "")
        if path != Path(__file__).resolve()
        for number, line in enumerate(path.read_text(errors="replace").splitlines(), 1)
        if pattern.search(line)
    ]
    assert not named
