"""Runs a scenario file and compares or rewrites its expected output."""

import os
from collections.abc import Callable
from pathlib import Path

from scenario_text import Case, parse, render


def play(path: Path, run: Callable[[str], list[str]]) -> None:
    """Runs the file's commands in order and compares their output with the expected output.

    With REWRITE_SCENARIOS=1, rewrites the file instead, so review the diff. An exception from a
    command is annotated with its line number.
    """
    text = path.read_text()
    played: list[Case] = []
    for case in parse(text):
        if not case.command:
            played.append(case)
            continue
        try:
            output = run(case.command)
        except Exception as error:
            error.add_note(f"{path.name}, line {case.line}: {case.command}")
            raise
        played.append(Case(case.prose, case.command, output, case.line))
    if os.environ.get("REWRITE_SCENARIOS"):
        path.write_text(render(played))
    else:
        assert render(played) == text
