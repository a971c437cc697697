"""The database password is never logged, even if it makes the DSN unparsable."""

import asyncio
from pathlib import Path

import pytest
from node_processes import joining
from structlog.testing import capture_logs

from bitebyte.config import load_node_config
from bitebyte.main import termination_message
from bitebyte.main.process import EXIT_DATABASE_REFUSES, serve
from bitebyte.telemetry.logs import LogLines


@pytest.mark.parametrize("special", "/#?[")
def test_dsn_with_an_unencoded_password_is_rejected_without_logging_the_password(
    tmp_path: Path, special: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    dsn = f"postgresql://bitebyte:Krill{special}Plankton@127.0.0.1:1/bitebyte"
    config = load_node_config(**joining(tmp_path, "node-1", dsn))
    termination_log = tmp_path / "termination-log"
    termination_log.touch()
    monkeypatch.setattr(termination_message, "TERMINATION_LOG", termination_log)

    with capture_logs() as lines:
        exit_code = asyncio.run(serve(config, LogLines("node-1"), None))

    assert exit_code == EXIT_DATABASE_REFUSES
    assert "percent-encode special characters in the password" in lines[-1]["reason"]
    assert termination_log.read_text() == lines[-1]["reason"]
    assert "Krill" not in str(lines)
    assert "Plankton" not in str(lines)
