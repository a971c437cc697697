"""Tests that commands on a partly purged bar are refused or applied, and never halt a member."""

import random

import pytest
from bar_scene import ColdView, takes
from msgspec.structs import replace
from tab_scene import TabScene

from bitebyte.domain.accounts.installation import Installation
from bitebyte.domain.admin.bar_deletion import PURGED_LAST, DeleteBar, PurgeBar
from bitebyte.domain.admin.moderation import ModerateAccount, ModerateBar
from bitebyte.domain.apply import apply
from bitebyte.domain.bars.bar_commands import SetOrdering
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.results import Accepted, Applied
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.domain.legacy.commands import ExpireOrder
from bitebyte.domain.memory import MemoryState
from bitebyte.domain.orders.transitions import ExpireUnclaimedOrder, TransitionOrder

OF_THE_SITE = {"account", "cluster", "installation", *(kind.KIND for kind in PURGED_LAST)}


def apply_loading(state: MemoryState, command: AnyCommand) -> Applied:
    """Applies the command like a member with an empty cache, loading rows on demand."""
    view = ColdView(state)
    while True:
        try:
            return apply(view, command, state.applied_index + 1)
        except NotLoaded as missing:
            view.load(missing.keys)


def test_late_commands_never_crash_on_a_partly_purged_bar() -> None:
    scene, chance = TabScene(), random.Random(1)
    gin = scene.ingredient("Gin", "1000", threshold="950")
    line = (scene.product(takes(gin, "50")), 1)
    order, _ = scene.order(line), scene.order(line)
    cancel = scene.command(
        TransitionOrder,
        actor_id=order.customer_id,
        order_id=order.id,
        to="cancelled",
        expected_version=1,
    )
    expiries = (
        scene.command(kind, order_id=order.id) for kind in (ExpireOrder, ExpireUnclaimedOrder)
    )
    late = [
        replace(one, at_ms=one.at_ms + 10**7)
        for one in (cancel, scene.place_command(line), *expiries)
    ]
    broken = scene.state.fork()
    broken.rows = {key: row for key, row in broken.rows.items() if key.kind != "ingredient"}
    with pytest.raises(AssertionError, match="is missing"):
        broken.execute(cancel)  # Without a purge, a missing row is still a bug.

    scene.accepted(
        replace(scene.command(ModerateBar, bar_id=order.bar_id, is_suspended=True), actor_id="")
    )
    deletion = replace(scene.command(DeleteBar, bar_id=order.bar_id), actor_id="")
    assert isinstance(scene.state.execute(deletion).result, Accepted)
    keys = [key for key in scene.state.rows if key.kind not in OF_THE_SITE]
    outcomes = set[str]()
    for _ in range(200):
        state = scene.state.fork()
        gone = tuple(chance.sample(keys, chance.randint(1, len(keys) // 2)))
        state.execute(scene.command(PurgeBar, bar_id=order.bar_id, keys=gone))
        for command in late:
            applied = apply_loading(state, command)
            assert applied == state.fork().execute(command)
            outcomes.add(getattr(applied.result, "code", "accepted"))
    assert {"accepted", "bar_not_found", "bar_paused"} <= outcomes


@pytest.mark.parametrize("level", [16, 17])
def test_a_purge_hides_a_missing_row_of_another_bar_only_in_released_logs(level: int) -> None:
    scene = TabScene(level=level)
    order = scene.order((scene.product(takes(scene.ingredient("Gin", "1000"), "50")), 1))
    rejection = scene.command(
        TransitionOrder, order_id=order.id, to="rejected", reason="Closed", expected_version=1
    )
    state = scene.state.fork()
    state.rows = {key: row for key, row in state.rows.items() if key.kind != "ingredient"}
    state.store([Installation(purging_bar_ids=("another-bar",))])
    if level == 16:
        assert apply_loading(state, rejection).result.code == "bar_not_found"
    else:
        with pytest.raises(AssertionError, match="is missing"):
            apply_loading(state, rejection)


def test_state_machine_refuses_administrator_commands_from_a_bar_owner() -> None:
    scene = TabScene()
    order = scene.drink(100)
    bar = {"bar_id": order.bar_id}
    scene.accepted(replace(scene.command(ModerateBar, is_suspended=True, **bar), actor_id=""))
    for command, code in (
        (scene.command(SetOrdering, is_paused=False, **bar), "bar_suspended"),
        (scene.command(ModerateBar, is_suspended=False, **bar), "administrator_required"),
        (scene.command(DeleteBar, **bar), "administrator_required"),
        (scene.command(ModerateAccount, account_id=order.customer_id), "administrator_required"),
        (scene.command(PurgeBar, keys=(order.key,), **bar), "bar_not_found"),
    ):
        assert scene.refused(command).code == code
