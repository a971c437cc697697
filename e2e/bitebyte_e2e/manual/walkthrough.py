"""Extracts the commands from a documentation page, so that a test can run them unchanged."""

import re
import shlex
from dataclasses import dataclass
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]

RUN = "sh"
"""Tests run the code blocks of this language. Blocks that must not run are marked `text`."""


@dataclass(frozen=True)
class Command:
    """One line of a shell block."""

    section: str
    """The heading above the block."""
    line: int
    """The line number in the file."""
    text: str

    @property
    def words(self) -> list[str]:
        return shlex.split(self.text)


@dataclass(frozen=True)
class Block:
    section: str
    language: str
    lines: tuple[tuple[int, str], ...]


def blocks(page: Path) -> list[Block]:
    found: list[Block] = []
    section, language = "", None
    inside: list[tuple[int, str]] = []
    for number, line in enumerate(page.read_text().splitlines(), 1):
        if language is None and line.startswith("#"):
            section = line.lstrip("# ")
        elif language is None and line.startswith("```"):
            language, inside = line[3:].strip(), []
        elif language is not None and line.startswith("```"):
            found.append(Block(section, language, tuple(inside)))
            language = None
        elif language is not None:
            inside.append((number, line))
    assert language is None, f"{page.name}: a block is not closed"
    return found


def commands(page: Path) -> list[Command]:
    """Returns each non-empty line of the page's shell blocks, in order."""
    return [
        Command(block.section, number, line)
        for block in blocks(page)
        if block.language == RUN
        for number, line in block.lines
        if line.strip()
    ]


def without_comment(line: str) -> str:
    return re.sub(r"\s+# .*", "", line)
