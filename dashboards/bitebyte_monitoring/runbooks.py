"""Reads an alert's first diagnostic step from its runbook, so that alerts and panels repeat it."""

import re
from pathlib import Path
from typing import Final

from bitebyte_monitoring.links import RUNBOOKS_URL

_REPOSITORY: Final = Path(__file__).resolve().parents[2]


def runbook_path(alert_name: str) -> str:
    return f"{RUNBOOKS_URL}/{alert_name}.md"


def first_command(alert_name: str) -> str:
    """Returns the first kubectl command, which may use $NAMESPACE, $CLUSTER and $POD."""
    return _search(alert_name, r"```sh\n([^\n]+)")


def first_sentence(alert_name: str) -> str:
    """Returns the first sentence as plain text, for readers who do not use kubectl."""
    return " ".join(_search(alert_name, r"\A\s*(.+?\.)\s").replace("*", "").split())


def _search(alert_name: str, pattern: str) -> str:
    path = runbook_path(alert_name)
    diagnosis = (_REPOSITORY / path).read_text().partition("## Diagnosis")[2].partition("\n## ")[0]
    found = re.search(pattern, diagnosis, re.DOTALL)
    assert found is not None, f"{path} needs a sentence and an `sh` block under Diagnosis"
    return found[1]
