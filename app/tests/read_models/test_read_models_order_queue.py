"""What a bar makes next, how long that takes, and how much one customer may have open."""

import random

import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.bars.bar_commands import SetOrdering
from bitebyte.domain.orders.order import Order, OrderHistory, OrderLine
from bitebyte.read_models.order_queue import (
    MINUTE_MS,
    ORDERS_MADE_MIN,
    Place,
    Wait,
    fair_queue,
    forecast_wait,
    pace_of,
    place_in_queue,
)


def order(
    name: str, placed_at_ms: int, *, drinks: int = 1, status: str = "placed", ready_at_ms: int = 0
) -> Order:
    """An order called `ada 2` is Ada's."""
    line = OrderLine("", "Gimlet", drinks, 0, 0, "", 1)
    history = (OrderHistory("placed", placed_at_ms, ""), OrderHistory("ready", ready_at_ms, ""))
    return Order(
        name, 1, "", "", name.split()[0], "", status, (line,), 0, "EUR", placed_at_ms, placed_at_ms,
        (), "active", history[: 2 if ready_at_ms else 1],
    )  # fmt: skip


def names(orders: list[Order]) -> list[str]:
    return [one.id for one in orders]


def test_nobodys_second_order_comes_before_somebodys_first() -> None:
    ada = [order(f"ada {n}", n) for n in range(3)]
    others = [order("bob 1", 10), order("eve 1", 11), order("bob 2", 12)]
    assert names(fair_queue([*others, *ada])) == [
        "ada 0", "bob 1", "eve 1", "ada 1", "bob 2", "ada 2",
    ]  # fmt: skip


def test_what_staff_take_at_the_counter_is_for_somebody_each_time() -> None:
    counter = [order(f"barkeeper {n}", n) for n in range(3)]
    queue = [*counter, order("ada 1", 3), order("ada 2", 4)]
    assert names(fair_queue(queue, {"barkeeper"})) == [
        "barkeeper 0", "barkeeper 1", "barkeeper 2", "ada 1", "ada 2",
    ]  # fmt: skip
    place = place_in_queue("barkeeper 2", queue, None, {"barkeeper"}, now_ms=5)
    assert place is not None
    assert place.position == 3


def test_an_order_is_next_once_the_one_before_it_is_made() -> None:
    """However many others come: so nobody waits for ever."""
    late = [order(f"new{n} 1", 100 + n) for n in range(50)]
    making = order("ada 1", 1, status="preparing")
    assert names(fair_queue([*late, making, order("ada 2", 2)]))[-1] == "ada 2"
    assert names(fair_queue([*late, order("ada 2", 2)]))[0] == "ada 2"


def test_what_is_being_made_has_no_place_and_takes_its_time() -> None:
    made = [order("x 1", n, ready_at_ms=(n + 1) * MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    pace = pace_of(made)
    queue = [order("ada 1", 1, drinks=3, status="preparing"), order("bob 1", 2)]
    assert place_in_queue("ada 1", queue, pace, now_ms=0) is None
    place = place_in_queue("bob 1", queue, pace, now_ms=0)
    assert place is not None
    assert place.wait is not None
    assert (place.position, place.wait.minutes_min, place.wait.minutes_max) == (1, 4, 4)


def test_nothing_is_said_of_the_wait_before_there_is_something_to_go_by() -> None:
    made = [order("x 1", n, ready_at_ms=n + 1) for n in range(ORDERS_MADE_MIN - 1)]
    place = place_in_queue("bob 1", [order("bob 1", 2)], pace_of(made), now_ms=3)
    assert place == Place(1, None)


def test_nothing_is_said_of_the_wait_once_the_bar_has_stalled() -> None:
    """Else the last order of the evening would be two minutes away all night."""
    made = [order("x 1", n, ready_at_ms=(n + 1) * 2 * MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    placed_at_ms = 60 * MINUTE_MS
    queue = [order("bob 1", placed_at_ms), order("eve 1", placed_at_ms + 1)]
    places = [
        place_in_queue("eve 1", queue, pace_of(made), now_ms=placed_at_ms + minutes * MINUTE_MS)
        for minutes in (0, 4, 5)
    ]
    assert [place is not None and place.wait for place in places] == [Wait(4, 4), Wait(4, 4), None]


def test_orders_that_are_said_to_be_ready_all_at_once_promise_no_miracle() -> None:
    made = [order("x 1", n, ready_at_ms=MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    pace = pace_of(made)
    assert pace is not None
    assert forecast_wait(pace, 60).minutes_max == 10


def test_a_quiet_hour_between_two_orders_is_nobodys_work() -> None:
    hour_ms = 60 * MINUTE_MS
    made = [
        order("x 1", n * hour_ms, drinks=2, ready_at_ms=n * hour_ms + 4 * MINUTE_MS)
        for n in range(ORDERS_MADE_MIN)
    ]
    pace = pace_of(made)
    assert pace is not None
    assert (pace.drink_ms, pace.variance_ms2) == (2 * MINUTE_MS, 0)


def test_how_long_the_oldest_order_had_waited_does_not_count() -> None:
    """It waited for orders that are not among these: a busy bar would seem slow all evening."""
    made = [order("x 1", (n - 20) * MINUTE_MS, ready_at_ms=n * MINUTE_MS) for n in range(100, 130)]
    pace = pace_of(made)
    assert pace is not None
    assert (pace.drink_ms, pace.variance_ms2) == (MINUTE_MS, 0)


def ready_at_ms(made: Order) -> int:
    return made.history[-1].at_ms


def evening(chance: random.Random, open_orders: int) -> list[Order]:
    """Drinks that take from half a minute to four. Orders come by chance; or, if so many are always
    open, each when one is ready."""
    free_at_ms, orders = 0, list[Order]()
    by_chance = sorted(chance.randrange(4 * 60 * MINUTE_MS) for _ in range(80))
    for n, placed_at_ms in enumerate(by_chance):
        if open_orders:
            placed_at_ms = ready_at_ms(orders[n - open_orders]) if n >= open_orders else 0
        drinks = chance.randint(1, 4)
        took_ms = sum(chance.randint(30_000, 240_000) for _ in range(drinks))
        free_at_ms = max(free_at_ms, placed_at_ms) + took_ms
        orders.append(order("x 1", placed_at_ms, drinks=drinks, ready_at_ms=free_at_ms))
    return orders


@pytest.mark.parametrize("open_orders", [0, 10])
def test_about_four_of_five_waits_end_in_the_range_that_was_told(open_orders: int) -> None:
    """Replays 60 nights."""
    chance = random.Random(7)
    are_inside: list[bool] = []
    for _ in range(60):
        orders = evening(chance, open_orders)
        for n, one in enumerate(orders):
            made = [past for past in orders[:n] if ready_at_ms(past) <= one.placed_at_ms]
            pace = pace_of(made[-30:])
            if pace is not None:
                drinks = sum(other.lines[0].quantity for other in orders[len(made) : n + 1])
                wait = forecast_wait(pace, drinks)
                minutes = (ready_at_ms(one) - one.placed_at_ms) / MINUTE_MS
                are_inside.append(wait.minutes_min <= minutes <= wait.minutes_max)
    assert 0.75 <= sum(are_inside) / len(are_inside) <= 0.85


class Limited:
    """A bar where everybody may have two orders open."""

    def __init__(self) -> None:
        self.scene = BarScene()
        gin = self.scene.ingredient("Gin", "1000")
        self.neat = self.scene.product(takes(gin, "50"))
        self.limit(2)

    def limit(self, orders: int) -> None:
        command = self.scene.command(SetOrdering, bar_id=self.scene.bar_id, open_orders_max=orders)
        self.scene.accepted(command)


@pytest.mark.parametrize("end", [("rejected",), ("cancelled",), ("accepted", "preparing", "ready")])
def test_a_customer_has_so_many_orders_open_and_no_more(end: tuple[str, ...]) -> None:
    bar = Limited()
    scene = bar.scene
    first, _ = scene.order((bar.neat, 1)), scene.order((bar.neat, 1))
    refused = scene.refused(scene.place_command((bar.neat, 1)))
    assert refused.code == "open_orders_limit_reached"
    assert "2 orders open" in refused.detail
    scene.order((bar.neat, 1), actor_id=scene.other_guest_id)
    scene.move(first.id, *end)
    scene.order((bar.neat, 1))
    assert scene.refused(scene.place_command((bar.neat, 1))).code == "open_orders_limit_reached"


def test_who_works_at_the_bar_orders_for_others_and_has_no_limit() -> None:
    bar = Limited()
    for _ in range(3):
        bar.scene.order((bar.neat, 1), actor_id=bar.scene.merchant_id)


def test_orders_from_before_there_was_a_limit_do_not_count() -> None:
    bar = Limited()
    scene = bar.scene
    bar.limit(0)
    old = [scene.order((bar.neat, 1)) for _ in range(3)]
    bar.limit(1)
    scene.order((bar.neat, 1))
    scene.move(old[0].id, "rejected")
    assert scene.refused(scene.place_command((bar.neat, 1))).code == "open_orders_limit_reached"


def test_a_limit_is_a_number_that_limits_somebody() -> None:
    scene = BarScene()
    for wrong in (-1, 1_001):
        command = scene.command(SetOrdering, bar_id=scene.bar_id, open_orders_max=wrong)
        assert scene.refused(command).errors[0].pointer == "/open_orders_max"
