"""A state digest depends on the content of every row, but not on the rows' physical order."""

from collections.abc import Mapping

import msgspec
import pytest
from repository_examples import ONE_OF_EACH, build_idempotency_record, build_order, numbered_id
from snapshot_scene import SNAPSHOT_INDEX, export, fill, many_rows, stage

from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.idempotency import encode_answer
from bitebyte.domain.kernel.limits import IDEMPOTENCY_DELETE_AFTER_MS
from bitebyte.domain.kernel.results import Refused
from bitebyte.raft.types import HardState
from bitebyte.repository.database import Database
from bitebyte.repository.tables import TABLES
from bitebyte.repository.types import AppliedEntry, FlushBatch

pytestmark = [pytest.mark.part("components"), pytest.mark.anyio]


async def digests_of(database: Database) -> Mapping[str, bytes]:
    digest = await database.state.begin_digest()
    digests = await digest.digests()
    await digest.close()
    return digests


async def test_every_entity_kind_has_its_own_digest(database: Database) -> None:
    await fill(database, ONE_OF_EACH)

    digests = await digests_of(database)

    assert list(digests) == list(TABLES)
    assert {len(digest) for digest in digests.values()} == {32}
    assert len(set(digests.values())) == len(TABLES)


async def test_digests_do_not_depend_on_the_order_of_writes(
    database: Database, joiner: Database
) -> None:
    rows = many_rows()
    await fill(database, rows)
    await fill(joiner, [row for row in reversed(rows) if row.KIND != "stock_movement"])
    await flush(joiner, [row for row in reversed(rows) if row.KIND == "stock_movement"])

    assert await digests_of(joiner) == await digests_of(database)


async def test_installed_snapshot_has_the_same_digests_as_its_sender(
    database: Database, joiner: Database
) -> None:
    await fill(database, many_rows())
    meta, pieces = await export(database)
    await stage(joiner, meta, pieces)
    await joiner.snapshots.install(meta, HardState(5, 12, SNAPSHOT_INDEX))

    assert await digests_of(joiner) == await digests_of(database)


async def test_a_missing_row_changes_the_digest_of_its_kind_alone(database: Database) -> None:
    await fill(database, ONE_OF_EACH)
    after = await digests_of(database)
    for row in ONE_OF_EACH:
        await database.log_writer.execute(f"DELETE FROM {TABLES[row.KIND].name}")

        before, after = after, await digests_of(database)

        assert {kind for kind in TABLES if after[kind] != before[kind]} == {row.KIND}


@pytest.mark.parametrize(
    "changed",
    [
        build_order(status="served"),
        msgspec.structs.replace(build_order(), reservation=()),
        msgspec.structs.replace(build_order(), version=2),
    ],
)
async def test_a_row_that_differs_in_one_field_changes_the_digest(
    database: Database, changed: Entity
) -> None:
    await fill(database, ONE_OF_EACH)
    before = await digests_of(database)
    await flush(database, [changed])

    assert (await digests_of(database))["order"] != before["order"]


async def test_two_rows_that_swap_a_field_change_the_digest(
    database: Database, joiner: Database
) -> None:
    a, b = numbered_id(91), numbered_id(92)
    await fill(database, [build_order(a, number=1), build_order(b, number=2)])
    await fill(joiner, [build_order(a, number=2), build_order(b, number=1)])

    assert (await digests_of(database))["order"] != (await digests_of(joiner))["order"]


async def test_digest_does_not_include_flushes_after_it_began(database: Database) -> None:
    await fill(database, ONE_OF_EACH)
    before = await digests_of(database)
    digest = await database.state.begin_digest()

    await flush(database, [build_order(numbered_id(91))])

    assert digest.applied_index == SNAPSHOT_INDEX
    assert await digest.digests() == before
    await digest.close()
    await digest.close()


async def test_digest_ignores_expired_idempotency_records(
    database: Database, joiner: Database
) -> None:
    """Members delete expired records at different times."""
    log_time_ms = 1_700_000_000_000
    expired = build_idempotency_record(
        "old", created_at_ms=log_time_ms - IDEMPOTENCY_DELETE_AFTER_MS - 1
    )
    for member, rows in ((database, [expired]), (joiner, [])):
        await fill(member, rows)
        await flush(member, [], log_time_ms=log_time_ms)

    assert await digests_of(database) == await digests_of(joiner)


async def flush(
    database: Database, rows: list[Entity], *, log_time_ms: int = 1_700_000_000_000
) -> None:
    """Flushes `rows` as the result of one more applied entry."""
    index = database.state.applied_index + 1
    applied = (AppliedEntry(index, bytes(32), ()),)
    await database.state.flush(FlushBatch(tuple(rows), applied, index, bytes(32), log_time_ms))


@pytest.mark.parametrize(("code", "is_equal"), [("bar_paused", True), ("bar_closed", False)])
async def test_digest_of_a_stored_refusal_covers_its_code_but_not_its_message(
    database: Database, joiner: Database, code: str, is_equal: bool
) -> None:
    refusals = (Refused("bar_paused", "No."), Refused(code, "Not now.", was="No."))
    for member, refusal in zip((database, joiner), refusals, strict=True):
        answer = encode_answer(refusal)
        await fill(member, [msgspec.structs.replace(build_idempotency_record(), answer=answer)])
    assert (await digests_of(database) == await digests_of(joiner)) == is_equal
