"""A member serves while it loads its idempotency keys, and never treats a used key as new."""

import asyncio
from collections.abc import AsyncGenerator
from pathlib import Path

import pytest
from member_waiting import until
from msgspec.structs import replace
from node_client import Client
from node_cluster import Cluster, run_cluster
from node_commands import register
from structlog.testing import capture_logs
from test_node_order_costs import open_bar

from bitebyte.domain.billing.tab import TabHolder
from bitebyte.domain.kernel.entity import Key
from bitebyte.node.apply import idempotency_filter_loader
from bitebyte.node.apply.idempotency_filter import CUSTOMER_KINDS
from bitebyte.node.apply.idempotency_filter_loader import read_stored_keys
from bitebyte.node.types import NodeOptions
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.repository.state.store import StateStore
from bitebyte_e2e.waiting import DEADLINE_S

OLD, LATE, MEANWHILE, NEW = (("ada", key) for key in ("old", "late", "meanwhile", "new"))


async def pages_of(late: asyncio.Future) -> AsyncGenerator[list]:
    yield [OLD]
    yield await late


@pytest.mark.anyio
async def test_filter_reports_no_key_as_new_until_all_stored_keys_are_loaded() -> None:
    late = asyncio.Future()
    seen_keys = await read_stored_keys(pages_of(late))
    assert seen_keys.may_hold(NEW)
    assert seen_keys.may_hold(MEANWHILE)
    seen_keys.add(MEANWHILE)
    late.set_result([LATE])
    await until(lambda: not seen_keys.may_hold(NEW), "all keys to be read")
    assert all(map(seen_keys.may_hold, (OLD, LATE, MEANWHILE)))


@pytest.mark.anyio
async def test_no_customer_counts_as_new_until_their_stored_keys_are_loaded(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(idempotency_filter_loader, "WAIT_S_MAX", 0.01)
    done, late = asyncio.Future(), asyncio.Future()
    done.set_result([])
    customers = (await read_stored_keys(pages_of(done), lambda _: pages_of(late))).customers
    assert customers.may_hold(TabHolder.at(*NEW))
    late.set_result([LATE])
    await until(lambda: not customers.may_hold(TabHolder.at(*NEW)), "all keys to be read")
    assert all(customers.may_hold(Key(kind, key)) for kind in CUSTOMER_KINDS for key in (OLD, LATE))


@pytest.mark.anyio
async def test_key_load_failure_aborts_startup_if_early_and_disables_the_filter_if_late() -> None:
    early, late = asyncio.Future(), asyncio.Future()
    early.set_exception(DatabaseUnavailable("gone"))
    with pytest.raises(DatabaseUnavailable):
        await read_stored_keys(pages_of(early))
    seen_keys = await read_stored_keys(pages_of(late))
    with capture_logs() as lines:
        late.set_exception(DatabaseUnavailable("gone"))
        await until(lambda: bool(lines), "a warning")
    assert [line["event"] for line in lines] == ["node.keys_not_read"]
    assert seen_keys.may_hold(NEW)


@pytest.mark.part("components")
def test_member_still_loading_keys_detects_retries_installs_snapshots_and_stops(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    read, reading = StateStore.idempotency_keys, set()

    async def never_ending(store: StateStore) -> AsyncGenerator[list]:
        """Hangs after the first page with its transaction open, as on a slow disk."""
        pages = read(store)
        reading.add(pages)
        try:
            await anext(pages)
            yield await asyncio.Future()
        finally:
            await pages.aclose()
            reading.remove(pages)

    async def scenario(cluster: Cluster) -> None:
        order = (await open_bar(Client(cluster)))()
        first = await cluster.leader.propose(order, timeout_s=DEADLINE_S)
        slow = cluster.numbers_of_followers()[0]
        await cluster.members[slow].node.progress.wait_flushed(first.index, timeout_s=DEADLINE_S)
        await cluster.stop(slow)
        monkeypatch.setattr(StateStore, "idempotency_keys", never_ending)
        monkeypatch.setattr(idempotency_filter_loader, "WAIT_S_MAX", 0.01)
        again = await (await cluster.start(slow, insecure_cookie=True)).propose(
            order, timeout_s=DEADLINE_S
        )
        assert (again.result.is_replay, again.result.answer) == (True, first.result.answer)
        await cluster.stop(slow)
        assert not reading

        for number in range(150):
            same_day = replace(register(f"{number}@example.org"), at_ms=order.at_ms)
            await cluster.leader.propose(same_day, timeout_s=DEADLINE_S)
        await until(lambda: cluster.leader.status().first_index > 100, "the log to be compacted")
        back = await cluster.start(slow, insecure_cookie=True)
        await until(lambda: back.applied_index > 100, "the snapshot")
        assert (await back.propose(order, timeout_s=DEADLINE_S)).result.is_replay
        assert len(reading) == 1

    run_cluster(tmp_path, 3, scenario, NodeOptions(kept_entries_max=20), insecure_cookie=True)
