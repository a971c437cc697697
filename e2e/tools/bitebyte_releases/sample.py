"""What a release has stored, and what it said of it: made by the release, read by all later ones.

store.sql.xz      the database of a member, with the end of its log not yet in its tables
snapshot.xz       the state, as this member sends it to one that joins
sample.json       see `Sample`
"""

import json
import lzma
import re
import tempfile
from pathlib import Path
from typing import Any, Final, get_args
from unittest import mock

import asyncpg
import msgspec

from bitebyte.domain.cluster.roster import LEVEL_NEWEST
from bitebyte.domain.commands import HANDLINGS
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.webhooks.webhook import WebhookEvent
from bitebyte.main import OpenMember
from bitebyte.node import applier
from bitebyte.repository.applied_entries import kept_in
from bitebyte.repository.embedded import EmbeddedPostgres
from bitebyte.repository.log_rows import entries_in
from bitebyte.repository.tables import TABLES
from bitebyte.repository.types import SnapshotMeta
from bitebyte_e2e.webhook_receiver import receiving
from bitebyte_releases.evening import Evening, look
from bitebyte_releases.exchanges import Caller, Exchange
from bitebyte_releases.programs import REPOSITORY
from bitebyte_releases.store import clock_at, dump, opened, restore, state_hashes

BEGIN_MS: Final = 1_797_613_200_000
"""Friday, 2026-12-18, 18:00 in Berlin."""
FLUSH_INTERVAL_S: Final = 20.0
"""So that the last orders are in the log and not yet in the tables when the database is written."""
_COMMAND_TAG: Final = re.compile(rb"\xa1c[\xa0-\xbf]([a-z_]+)")
"""In msgpack: the key `c`, and a short text."""


class Kinds(msgspec.Struct, frozen=True):
    """By their names in the store."""

    entities: frozenset[str]
    commands: frozenset[str]
    events: frozenset[str]


class Snapshot(msgspec.Struct, frozen=True):
    """A snapshot as it is sent."""

    meta: SnapshotMeta
    pieces: tuple[bytes, ...]


class Sample(msgspec.Struct, frozen=True):
    """The evening, as programs saw it."""

    known: Kinds
    """All kinds that the release knows."""
    begin_ms: int
    end_ms: int
    """By the clock of the evening."""
    exchanges: tuple[Exchange, ...]
    webhooks: dict[str, Any]
    """A body for each kind of event."""
    state_hashes: dict[int, str]
    """By index."""
    answers: dict[str, Any]
    """What `evening.look` was told afterwards."""
    level: int = 2
    """Up to which its members read commands. The first release did not write it down."""


def known_kinds() -> Kinds:
    """Of the checked-out program."""
    domain = REPOSITORY / "app" / "bitebyte" / "domain"
    source = "".join(path.read_text("utf-8") for path in domain.rglob("*.py"))
    emitted = re.findall(r"changes\.emit\(\s*\"([a-z._]+)\"", source)
    return Kinds(
        entities=frozenset(arg.KIND for arg in get_args(Entity)),
        commands=frozenset(str(one.__struct_config__.tag) for one in HANDLINGS),
        events=frozenset({*emitted, *(one.value for one in WebhookEvent)}),
    )


async def stored_kinds(dsn: str) -> Kinds:
    """Of what lies in a database."""
    connection = await asyncpg.connect(dsn)
    try:
        commands = await stored_commands(connection)
        applied = await connection.fetch("SELECT * FROM applied_entry")
        tables = await connection.fetch("SELECT tablename FROM pg_tables")
        there = {name for (name,) in tables}  # others come with the migrations of later programs
        filled = {
            kind
            for kind, table in TABLES.items()
            if table.name in there
            and await connection.fetchval(f"SELECT EXISTS (SELECT FROM {table.name})")
        }
    finally:
        await connection.close()
    events = [
        entry.events
        for row in applied  # the tables of release 1 have no runs
        for entry in kept_in(row["index"], row["state_hash"], row["events"], row.get("run"))
        if entry.events
    ]
    return Kinds(
        entities=frozenset(filled),
        commands=frozenset(commands.values()),
        events=frozenset(one["kind"] for told in events for one in msgspec.json.decode(told)),
    )


async def stored_commands(connection: asyncpg.Connection) -> dict[int, str]:
    """The names of the commands in the log, by index."""
    entries = entries_in(await connection.fetch("SELECT * FROM raft_log"))
    found = ((entry.index, _COMMAND_TAG.search(entry.data)) for entry in entries)
    return {index: tag[1].decode() for index, tag in found if tag is not None}


async def keep_sample(folder: Path) -> None:
    """Plays the evening with the checked-out program and writes the files."""
    with tempfile.TemporaryDirectory() as scratch, receiving(unanswered=0) as receiver:
        server = await EmbeddedPostgres.start(Path(scratch) / "database")
        try:
            with clock_at(BEGIN_MS) as clock:
                dsn = await restore(server, "evening", "")
                with mock.patch.object(applier, "FLUSH_INTERVAL_S", FLUSH_INTERVAL_S):
                    async with opened(dsn, Path(scratch), is_new=True) as (_, client):
                        caller = Caller(client, clock.pass_time)
                        caller.know("receiver", receiver.url)
                        await Evening(caller, receiver.url).play()
                        text, end_ms = dump(dsn), clock.at_ms
            dsn = await restore(server, "afterwards", text)
            known, stored = known_kinds(), await stored_kinds(dsn)
            missing = [
                *(known.entities - stored.entities),
                *(known.commands - stored.commands),
                *(known.events - stored.events),
            ]
            assert not missing, f"the evening lacks {sorted(missing)}"
            with clock_at(end_ms):
                async with opened(dsn, Path(scratch)) as (member, client):
                    hashes = await state_hashes(member)
                    snapshot = await _snapshot(member)
                    answers = await look(client)
        finally:
            await server.stop()
    sample = Sample(
        known=known,
        begin_ms=BEGIN_MS,
        end_ms=end_ms,
        exchanges=tuple(caller.exchanges),
        webhooks={event["type"]: event for event in receiver.events},
        state_hashes=hashes,
        answers=answers,
        level=LEVEL_NEWEST,
    )
    (folder / "store.sql.xz").write_bytes(lzma.compress(text.encode()))
    (folder / "snapshot.xz").write_bytes(lzma.compress(msgspec.msgpack.encode(snapshot)))
    plain = msgspec.to_builtins(sample, str_keys=True, order="deterministic")
    text = json.dumps(plain, indent=1, ensure_ascii=False)
    (folder / "sample.json").write_text(f"{text}\n", "utf-8")


def read_sample(folder: Path) -> Sample:
    """What the release was asked and said."""
    return msgspec.json.decode((folder / "sample.json").read_bytes(), type=Sample)


def read_store(folder: Path) -> str:
    """The database as SQL."""
    return lzma.decompress((folder / "store.sql.xz").read_bytes()).decode()


def read_snapshot(folder: Path) -> Snapshot:
    """The state as it is sent."""
    return msgspec.msgpack.decode(
        lzma.decompress((folder / "snapshot.xz").read_bytes()), type=Snapshot
    )


async def _snapshot(member: OpenMember) -> Snapshot:
    reader = await member.database.snapshots.open_snapshot()
    pieces = [piece async for piece in reader.chunks()]
    await reader.close()
    return Snapshot(reader.meta, tuple(pieces))
