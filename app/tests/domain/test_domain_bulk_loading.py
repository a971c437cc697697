"""Tests which commands are applied in a thread, and that they load their rows in batches."""

import pytest
from bar_scene import DAY, LOAD_ROUNDS_MAX, takes
from msgspec.structs import replace
from tab_scene import TabScene

from bitebyte.domain.apply import needs
from bitebyte.domain.billing.tab_commands import ChangeTab
from bitebyte.domain.billing.tab_storage import summarize
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.orders.transitions import TransitionOrder
from bitebyte.domain.sales.counter_sales import RingUp
from bitebyte.node.apply.bulk_commands import (
    ORDER_LINES_ON_LOOP_MAX,
    ROWS_AND_TAB_LINES_ON_LOOP_MAX,
    apply_in_thread,
    reads_large_rows,
)
from bitebyte.node.apply.idempotency_filter import SeenKeys
from bitebyte.node.apply.identity_map import IdentityMap


async def test_a_new_idempotency_key_does_not_make_a_sale_load_row_by_row() -> None:
    bar, rows = TabScene(), IdentityMap(seen_keys=SeenKeys())
    drink = bar.product(*(takes(bar.ingredient(f"Rum {n}", "100"), "5") for n in range(10)))
    request = TillRequest(bar.bar_id, DAY, "new", "hash")
    sale = bar.command(RingUp, request=request, lines=(OrderLineInput(drink, 1),))
    for _ in range(LOAD_ROUNDS_MAX):
        outcome = await apply_in_thread(rows, sale, 1, bar.state.state_hash)
        try:
            assert isinstance(outcome().applied.result, Accepted)
        except NotLoaded as missing:
            keys = frozenset(key for key in missing.keys if not rows.is_loaded(key))
            rows.end_load(rows.begin_load(keys), bar.state.rows)
        else:
            return
    pytest.fail("the sale still asks for rows")


def is_large_once_loaded(bar: TabScene, command: AnyCommand) -> bool:
    rows = IdentityMap()
    assert not reads_large_rows(rows, command)
    while keys := needs(rows, command):
        rows.end_load(rows.begin_load(keys), bar.state.rows)
    return reads_large_rows(rows, command)


@pytest.mark.parametrize("extra", [0, 1])
def test_transition_of_a_long_order_is_applied_off_the_event_loop(extra: int) -> None:
    bar = TabScene()
    order = bar.order(*[(bar.product(), 1)] * (ORDER_LINES_ON_LOOP_MAX + extra))
    step = bar.command(TransitionOrder, order_id=order.id, to="accepted", expected_version=1)
    assert is_large_once_loaded(bar, step) == bool(extra)


@pytest.mark.parametrize(
    ("lines", "is_large"), [(100, False), (ROWS_AND_TAB_LINES_ON_LOOP_MAX, True)]
)
def test_commands_on_a_long_tab_are_applied_in_a_thread(lines: int, *, is_large: bool) -> None:
    bar = TabScene()
    order = bar.drink(500)
    tab = replace(bar.tabs[0], lines=bar.tabs[0].lines * lines)
    bar.state.store([tab, summarize(tab)])
    request = TillRequest(bar.bar_id, DAY, "", "")
    rename = bar.command(ChangeTab, request=request, tab_id=tab.id, display_name="Ada")
    reject = bar.command(TransitionOrder, order_id=order.id, to="rejected", expected_version=1)
    assert is_large_once_loaded(bar, rename) == is_large
    assert is_large_once_loaded(bar, reject) == is_large
