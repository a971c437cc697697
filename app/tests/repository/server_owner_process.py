"""Starts an embedded server, prints its pid, and lives until it is killed."""

import asyncio
import sys
from pathlib import Path

from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.repository.postgres.launch import Launch


async def hold_server(data_dir: Path) -> None:
    server = await EmbeddedPostgres.start(data_dir)
    print(server.pid, flush=True)
    await asyncio.Event().wait()


if "--without-parent-death-signal" in sys.argv:
    Launch.command_bound_to_parent = Launch.command
asyncio.run(hold_server(Path(sys.argv[1])))
