"""Extracts the commands from a documentation page, so that a test can run them unchanged."""

import re
import shlex
from dataclasses import dataclass
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]

RUN = "sh"
"""Blocks of this language are run. Whatever is only to be read is `text`."""


@dataclass(frozen=True)
class Command:
    """One line of a block."""

    section: str
    """The heading that it stands under."""
    line: int
    """Its number in the file."""
    text: str

    @property
    def words(self) -> list[str]:
        """As a shell splits them."""
        return shlex.split(self.text)


@dataclass(frozen=True)
class Block:
    """A fenced block of a page."""

    section: str
    language: str
    lines: tuple[tuple[int, str], ...]


def blocks(page: Path) -> list[Block]:
    """The fenced blocks of a Markdown file, in order."""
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
    """Every command that the page tells its reader to run, one a line, in order."""
    return [
        Command(block.section, number, line)
        for block in blocks(page)
        if block.language == RUN
        for number, line in block.lines
        if line.strip()
    ]


def without_comment(line: str) -> str:
    """What a shell would do of it."""
    return re.sub(r"\s+# .*", "", line)
