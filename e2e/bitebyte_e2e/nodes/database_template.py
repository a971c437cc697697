"""Creates data directories by copying a PostgreSQL template.

initdb takes a second of CPU and always gives the same result, and tests start dozens of databases.
So it runs once per test process.
"""

import asyncio
import atexit
import functools
import shutil
import tempfile
import threading
from pathlib import Path

from bitebyte.repository.database import Database
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte_e2e.waiting import DEADLINE_S

CLUSTER_NAME = "postgres"
"""The name of the subfolder that initdb creates in a node's data directory."""


def make_data_dir(data_dir: Path, *, migrated: bool = False) -> None:
    """Creates a new data directory with an initialised database. `migrated` adds the current
    schema, which an earlier release cannot use."""
    data_dir.mkdir(parents=True)
    shutil.copytree(_original(migrated) / CLUSTER_NAME, data_dir / CLUSTER_NAME)


@functools.cache
def _original(migrated: bool) -> Path:
    folder = Path(tempfile.mkdtemp(prefix="bitebyte-made-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    # This runs in a thread, because the caller may be inside a running event loop.
    maker = threading.Thread(target=lambda: asyncio.run(_make(folder, migrated)))
    maker.start()
    maker.join(DEADLINE_S)
    assert (folder / CLUSTER_NAME / "PG_VERSION").exists(), "initdb has failed: see above"
    assert not maker.is_alive()
    return folder


async def _make(folder: Path, migrated: bool) -> None:
    """Starts and stops the server once, so that copies come from a clean shutdown."""
    server = await EmbeddedPostgres.start(folder)
    try:
        if migrated:
            await (await Database.open(server.dsn)).close()
    finally:
        await server.stop()
