"""An entry that cannot be applied or flushed halts the members until it is voided."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import pytest
from member_waiting import until
from msgspec.structs import replace
from node_client import Client
from node_cluster import Cluster, run_cluster
from test_node_order_costs import open_bar

from bitebyte.domain.apply import apply
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import CreateIngredient
from bitebyte.domain.inventory.movement_commands import RecordStockMovement
from bitebyte.domain.kernel.results import Accepted, Applied, Refused
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.apply import applier
from bitebyte.node.node import Node
from bitebyte.node.types import Halted, MembershipRefused
from bitebyte.service.kernel.ids import Uuid7Source
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components", order=2)


POISON = "poison"

NewOrder = Callable[[], PlaceOrder]


def plant_in_apply(monkeypatch: pytest.MonkeyPatch, *only: Node) -> None:
    """Makes orders whose idempotency key contains POISON raise, on the given nodes or on all."""

    def buggy(view: Any, command: AnyCommand, index: int, **options: bool) -> Applied[Any]:
        is_hit = not only or any(node._loop.applier.rows is view for node in only)
        applied = apply(view, command, index, **options)
        if is_hit and applied.changes and POISON in getattr(command, "idempotency_key", ""):
            raise ZeroDivisionError("planted")
        return applied

    monkeypatch.setattr(applier, "apply", buggy)


async def plant_in_flush(cluster: Cluster, table: str, column: str) -> None:
    for member in cluster.members.values():
        await member.database.state._readers.execute(
            f"ALTER TABLE {table} ADD CONSTRAINT planted CHECK ({column} <> '{POISON}')"
        )


async def halted_at(*nodes: Node) -> int:
    """Waits until the nodes have halted, flushed and told each other. Returns the failed index."""

    def is_known(node: Node) -> bool:
        heard = sum(one.is_reachable and one.halt is not None for one in node.halting.others())
        is_flushed = node.progress.flushed_index == node.applied_index
        return node.halting.own is not None and is_flushed and heard >= len(nodes) - 1

    await until(lambda: all(map(is_known, nodes)), "the halt to be known")
    (index,) = {node.applied_index + 1 for node in nodes}
    return index


async def void(node: Node, index: int, **risks: bool) -> tuple[str, ...]:
    risks = {"ignores_unreachable": False, "discards_orders": False} | risks
    return (await node.halting.void(index, timeout_s=DEADLINE_S, **risks)).affected


async def refusal_of(voiding: Awaitable[object]) -> MembershipRefused:
    with pytest.raises(MembershipRefused) as caught:
        await voiding
    return caught.value


async def take_an_order_and_agree(cluster: Cluster, new_order: NewOrder) -> Order:
    await until(lambda: all(n.halting.own is None for n in cluster.nodes), "all to go on")
    done = await cluster.nodes[0].propose(new_order(), timeout_s=DEADLINE_S)
    for node in cluster.nodes:
        await node.progress.wait_flushed(done.index, timeout_s=DEADLINE_S)
    assert len({node.progress.hash_at(done.index) for node in cluster.nodes}) == 1
    assert isinstance(done.result, Accepted)
    return done.result.answer


def sibling_command(order: PlaceOrder, kind: Any, /, **fields: Any) -> Any:
    """Returns a command of type `kind` with the same actor and bar as `order`."""
    new_id = Uuid7Source().new_id(order.at_ms)
    return kind(
        id=new_id, at_ms=order.at_ms, actor_id=order.actor_id, bar_id=order.bar_id, **fields
    )


async def count(cluster: Cluster, rows: str) -> set[int]:
    readers = [member.database.state._readers for member in cluster.members.values()]
    return {await one.fetchval(f"SELECT count(*) FROM {rows}") for one in readers}


def test_entry_that_fails_on_all_members_is_voided_and_stays_void_after_the_fix(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(cluster: Cluster) -> None:
        client = Client(cluster)
        new_order = await open_bar(client)
        plant_in_apply(monkeypatch)
        poisoned = replace(new_order(), idempotency_key=POISON)
        orders = [new_order(), poisoned, new_order()]
        placing = asyncio.create_task(cluster.leader.propose_orders(orders, timeout_s=DEADLINE_S))
        index = await halted_at(*cluster.nodes)
        assert await count(cluster, "orders") == {1}
        with pytest.raises(Halted):
            await cluster.leader.propose(new_order(), timeout_s=DEADLINE_S)
        menu = await client.send(0, "GET", "/bars/owl/menu?consistency=linearizable")
        assert menu.status_code == 200
        assert all(node.is_caught_up for node in cluster.nodes), "they are ready for reads"
        seen = (await client.send(0, "GET", "/cluster")).json()
        assert [one["halted_at"] for one in seen["members"]] == [index] * 3
        assert (seen["upkeep"]["takes_orders"], seen["upkeep"]["outage"]) == (False, "halted")
        assert (await refusal_of(void(cluster.leader, index + 1))).code == "not_halted"

        away, here = cluster.numbers_of_followers()
        await cluster.stop(away)
        node = cluster.members[here].node
        await until(lambda: len(node.healthy_ids()) == 2, "one to be missed")
        assert (await refusal_of(void(node, index))).code == "member_unreachable"
        assert await void(node, index, ignores_unreachable=True) == ()
        before, voided, after = [one.result for one in await placing]
        assert (before.answer.number, voided.code, after.answer.number) == (1, "entry_voided", 2)
        retried = await node.propose(poisoned, timeout_s=DEADLINE_S)
        assert retried.result == replace(voided, is_replay=True)
        await cluster.start(away)
        assert (await take_an_order_and_agree(cluster, new_order)).number == 3

        # This member logs the next void, but stops before applying it.
        again = replace(new_order(), idempotency_key=f"{POISON}-2")
        placing = asyncio.create_task(cluster.leader.propose(again, timeout_s=DEADLINE_S))
        index = await halted_at(*cluster.nodes)
        late = cluster.members[away].node._loop
        monkeypatch.setattr(late.applier, "look_for_void", lambda: None)
        await void(node, index)
        assert isinstance((await placing).result, Refused)
        await until(lambda: late.raw.last_durable[1] > index, "the void to be logged")
        await cluster.stop(away)
        monkeypatch.undo()
        await cluster.start(away)
        await take_an_order_and_agree(cluster, new_order)

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)


def test_failed_flush_halts_at_the_faulty_entry_and_voiding_keeps_confirmed_orders(
    tmp_path: Path,
) -> None:
    async def scenario(cluster: Cluster) -> None:
        client = Client(cluster)
        new_order = await open_bar(client)
        await plant_in_flush(cluster, "ingredients", "name")
        await plant_in_flush(cluster, "stock_movements", "reason")

        async def confirm(*commands: AnyCommand) -> list[Any]:
            proposing = (cluster.leader.propose(one, timeout_s=DEADLINE_S) for one in commands)
            done = await asyncio.gather(*proposing)
            assert all(isinstance(one.result, Accepted) for one in done)
            return done

        fields = {"name": POISON, "unit": "ml", "base_unit": "ul", "tracking": "exact"}
        first, bad, second = await confirm(
            new_order(), sibling_command(new_order(), CreateIngredient, **fields), new_order()
        )
        assert await halted_at(*cluster.nodes) == bad.index
        assert await count(cluster, "orders") == {1}
        assert await count(cluster, f"name_claims WHERE name = '{POISON}'") == {0}
        seen = {"BiteByte-Min-Index": str(second.index)}
        assert (await client.send(0, "GET", "/bars/owl/menu", **seen)).status_code == 200
        number = cluster.numbers_of_followers()[0]
        await cluster.stop(number)
        await cluster.start(number)
        assert await halted_at(*cluster.nodes) == bad.index
        assert await void(cluster.leader, bad.index) == ()
        await take_an_order_and_agree(cluster, new_order)
        for order in (first.result.answer, second.result.answer):
            assert await cluster.leader.rows([order.key]) == {order.key: order}

        # An order that depends on the voided entry is discarded only with explicit consent.
        gin = await cluster.members[number].database.state._readers.fetchval(
            "SELECT id::text FROM ingredients"
        )
        (row,) = (await cluster.leader.rows([Ingredient.at(gin)])).values()

        def moving(kind: str, quantity_base: int, reason: str) -> AnyCommand:
            told = {"amount": "1", "unit": "l", "reason": reason, "request_hash": ""}
            return sibling_command(
                new_order(),
                RecordStockMovement,
                ingredient_id=gin,
                kind=kind,
                quantity_base=quantity_base,
                idempotency_key=kind,
                **told,
            )

        await confirm(moving("count", row.reserved, "sold out"))
        bad, _ = await confirm(moving("receive", 10**6, POISON), new_order())
        assert await halted_at(*cluster.nodes) == bad.index
        refusal = await refusal_of(void(cluster.leader, bad.index))
        assert refusal.code == "orders_affected"
        assert f"order #4 (entry {bad.index + 1})" in str(refusal)
        assert len(await void(cluster.leader, bad.index, discards_orders=True)) == 1
        await until(lambda: all(n.applied_index > bad.index + 1 for n in cluster.nodes), "all")
        assert await count(cluster, "orders") == {3}
        assert not any(node.failed.done() for node in cluster.nodes)

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)


def test_entry_that_fails_on_only_one_member_cannot_be_voided(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scenario(cluster: Cluster) -> None:
        new_order = await open_bar(Client(cluster))
        number, alone = cluster.number_of_leader(), cluster.leader
        other = cluster.members[cluster.numbers_of_followers()[0]].node
        plant_in_apply(monkeypatch, alone)
        done = await other.propose(
            replace(new_order(), idempotency_key=POISON), timeout_s=DEADLINE_S
        )
        assert isinstance(done.result, Accepted)
        # An election can depose the leader before it has halted or heard from the others.
        await until(lambda: alone.halting.is_left_behind, "it to learn that the others went on")
        await until(lambda: alone.role == "follower" and alone.has_leader, "the hand-over")
        assert not alone.is_caught_up
        await until(lambda: any(one.halt for one in other.halting.others()), "the halt's report")
        for node in (alone, other):
            voiding = void(node, done.index, ignores_unreachable=True, discards_orders=True)
            assert (await refusal_of(voiding)).code == "entry_applied_elsewhere"
        await other.propose(new_order(), timeout_s=DEADLINE_S)
        assert alone.applied_index == done.index - 1
        await cluster.stop(number)
        await cluster.start(number)
        assert (await take_an_order_and_agree(cluster, new_order)).number == 3

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)
