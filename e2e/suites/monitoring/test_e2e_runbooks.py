"""The commands of the runbooks, typed as they stand, on a bar that was open for a while."""

from collections.abc import Iterator

import pytest

from bitebyte_e2e.evening import Evening, running_evening
from bitebyte_e2e.reader import RUNBOOKS, Reader
from bitebyte_e2e.walkthrough import commands

ONLY_WHEN_TOLD = ("bitebyte member replace", "bitebyte recover")
"""Change who belongs to the bar: typed by `e2e/suites/monitoring/test_e2e_told_to_type.py`."""
PAGES = sorted(RUNBOOKS.glob("*.md"))
COMMANDS = dict.fromkeys(
    command.text
    for page in PAGES
    for command in commands(page)
    if not command.text.startswith(ONLY_WHEN_TOLD)
)

pytestmark = pytest.mark.timeout(600)
"""The first test waits for the bar to open."""


@pytest.fixture(scope="module")
def evening(seed: int, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Evening]:
    with running_evening(tmp_path_factory.mktemp("evening"), seed=seed) as evening:
        with evening.opened(seed=seed):
            pass  # a few guests were there
        yield evening


@pytest.mark.parametrize("command", COMMANDS, ids=lambda command: command[:60])
def test_the_commands_of_the_runbooks_work(command: str, evening: Evening) -> None:
    Reader(evening.cluster, "node-2").type(command)
