"""A node may start before its database, as two containers of a pod do after a power cut."""

import asyncio
import tempfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import parse_qs, quote, urlsplit

import pytest
from member_waiting import until
from node_processes import joining, serving
from structlog.testing import capture_logs

from bitebyte.config import load_node_config
from bitebyte.main import process
from bitebyte.repository.errors import DatabaseUnavailable


class LateServer:
    """A DSN whose socket folder does not exist until `open` is called."""

    def __init__(self, dsn: str, folder: Path) -> None:
        url = urlsplit(dsn)
        self._sockets = Path(parse_qs(url.query)["host"][0])
        self._way = folder / "way"
        self.dsn = url._replace(query=f"host={quote(str(self._way))}").geturl()

    def open(self) -> None:
        self._way.symlink_to(self._sockets)


@pytest.fixture
def late(postgres_dsn: str) -> Iterator[LateServer]:
    with tempfile.TemporaryDirectory() as folder:  # A socket's path must be short.
        yield LateServer(postgres_dsn, Path(folder))


async def until_it_waits(lines: list[dict[str, object]]) -> None:
    await until(lambda: any(line["event"] == "node.waits_for_database" for line in lines))


async def test_node_waits_for_its_database_and_then_starts(
    late: LateServer, tmp_path: Path
) -> None:
    with capture_logs() as lines:
        async with serving(**joining(tmp_path, "node-1", late.dsn)) as node:
            await until_it_waits(lines)
            late.open()
            assert (await node.identity())["state"] == "outsider"


async def test_node_stops_cleanly_while_waiting_for_its_database(
    late: LateServer, tmp_path: Path
) -> None:
    with capture_logs() as lines:
        async with serving(ends_with=0, **joining(tmp_path, "node-1", late.dsn)):
            await until_it_waits(lines)


async def test_node_gives_up_waiting_for_its_database_after_the_timeout(
    late: LateServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(process, "DATABASE_WAIT_S_MAX", 0.3)
    config = load_node_config(**joining(tmp_path, "node-1", late.dsn))
    with pytest.raises(DatabaseUnavailable, match="the database is not available"):
        await process.NodeProcess(config, asyncio.Event()).run()
