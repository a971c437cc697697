from pathlib import Path

import pytest
import typer

from bitebyte.cli.node import config_or_exit
from bitebyte.main import termination_message


def test_invalid_configuration_is_the_termination_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    termination_log = tmp_path / "termination-log"
    termination_log.touch()
    monkeypatch.setattr(termination_message, "TERMINATION_LOG", termination_log)

    with pytest.raises(typer.Exit):
        config_or_exit({"ntfy_server": "of"})

    assert "ntfy_server: 'of'" in termination_log.read_text()
