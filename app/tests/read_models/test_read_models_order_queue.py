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
    """Builds an order. The first word of `name` is the customer, so `ada 2` is Ada's."""
    line = OrderLine("", "Gimlet", drinks, 0, 0, "", 1)
    history = (OrderHistory("placed", placed_at_ms, ""), OrderHistory("ready", ready_at_ms, ""))
    return Order(
        name, 1, "", "", name.split()[0], "", status, (line,), 0, "EUR", placed_at_ms, placed_at_ms,
        (), "active", history[: 2 if ready_at_ms else 1],
    )  # fmt: skip


def names(orders: list[Order]) -> list[str]:
    return [one.id for one in orders]


def test_every_customers_first_order_comes_before_any_second_order() -> None:
    ada = [order(f"ada {n}", n) for n in range(3)]
    others = [order("bob 1", 10), order("eve 1", 11), order("bob 2", 12)]
    assert names(fair_queue([*others, *ada])) == [
        "ada 0", "bob 1", "eve 1", "ada 1", "bob 2", "ada 2",
    ]  # fmt: skip


def test_staff_orders_are_queued_as_separate_customers() -> None:
    counter = [order(f"barkeeper {n}", n) for n in range(3)]
    queue = [*counter, order("ada 1", 3), order("ada 2", 4)]
    assert names(fair_queue(queue, {"barkeeper"})) == [
        "barkeeper 0", "barkeeper 1", "barkeeper 2", "ada 1", "ada 2",
    ]  # fmt: skip
    place = place_in_queue("barkeeper 2", queue, None, {"barkeeper"}, now_ms=5)
    assert place is not None
    assert place.position == 3


def test_second_order_is_next_once_the_customers_first_order_is_made() -> None:
    """This holds however many new orders arrive, so no order starves."""
    late = [order(f"new{n} 1", 100 + n) for n in range(50)]
    making = order("ada 1", 1, status="preparing")
    assert names(fair_queue([*late, making, order("ada 2", 2)]))[-1] == "ada 2"
    assert names(fair_queue([*late, order("ada 2", 2)]))[0] == "ada 2"


def test_order_in_preparation_has_no_position_but_adds_to_the_wait() -> None:
    made = [order("x 1", n, ready_at_ms=(n + 1) * MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    pace = pace_of(made)
    queue = [order("ada 1", 1, drinks=3, status="preparing"), order("bob 1", 2)]
    assert place_in_queue("ada 1", queue, pace, now_ms=0) is None
    place = place_in_queue("bob 1", queue, pace, now_ms=0)
    assert place is not None
    assert place.wait is not None
    assert (place.position, place.wait.minutes_min, place.wait.minutes_max) == (1, 4, 4)


def test_no_wait_is_estimated_before_enough_orders_are_made() -> None:
    made = [order("x 1", n, ready_at_ms=n + 1) for n in range(ORDERS_MADE_MIN - 1)]
    place = place_in_queue("bob 1", [order("bob 1", 2)], pace_of(made), now_ms=3)
    assert place == Place(1, None)


def test_no_wait_is_estimated_once_the_bar_has_stalled() -> None:
    """Otherwise the last order of the evening would show a two-minute wait all night."""
    made = [order("x 1", n, ready_at_ms=(n + 1) * 2 * MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    placed_at_ms = 60 * MINUTE_MS
    queue = [order("bob 1", placed_at_ms), order("eve 1", placed_at_ms + 1)]
    places = [
        place_in_queue("eve 1", queue, pace_of(made), now_ms=placed_at_ms + minutes * MINUTE_MS)
        for minutes in (0, 4, 5)
    ]
    assert [place is not None and place.wait for place in places] == [Wait(4, 4), Wait(4, 4), None]


def test_orders_marked_ready_all_at_once_do_not_give_a_near_zero_wait() -> None:
    made = [order("x 1", n, ready_at_ms=MINUTE_MS) for n in range(ORDERS_MADE_MIN)]
    pace = pace_of(made)
    assert pace is not None
    assert forecast_wait(pace, 60).minutes_max == 10


def test_idle_time_between_orders_does_not_count_as_preparation_time() -> None:
    hour_ms = 60 * MINUTE_MS
    made = [
        order("x 1", n * hour_ms, drinks=2, ready_at_ms=n * hour_ms + 4 * MINUTE_MS)
        for n in range(ORDERS_MADE_MIN)
    ]
    pace = pace_of(made)
    assert pace is not None
    assert (pace.drink_ms, pace.variance_ms2) == (2 * MINUTE_MS, 0)


def test_queue_time_of_the_oldest_sampled_order_is_ignored() -> None:
    """It waited behind orders outside the sample. Counting that would make a busy bar look slow."""
    made = [order("x 1", (n - 20) * MINUTE_MS, ready_at_ms=n * MINUTE_MS) for n in range(100, 130)]
    pace = pace_of(made)
    assert pace is not None
    assert (pace.drink_ms, pace.variance_ms2) == (MINUTE_MS, 0)


def ready_at_ms(made: Order) -> int:
    return made.history[-1].at_ms


def simulate_evening(chance: random.Random, open_orders: int) -> list[Order]:
    """Simulates orders whose drinks take 30 s to 4 min each. Orders arrive at random or, if
    `open_orders` is set, so that this many are always open."""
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
def test_about_80_percent_of_waits_fall_within_the_estimated_range(open_orders: int) -> None:
    """Simulates 60 evenings."""
    chance = random.Random(7)
    are_inside: list[bool] = []
    for _ in range(60):
        orders = simulate_evening(chance, open_orders)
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
    """A bar that allows each customer two open orders."""

    def __init__(self) -> None:
        self.scene = BarScene()
        gin = self.scene.ingredient("Gin", "1000")
        self.neat = self.scene.product(takes(gin, "50"))
        self.limit(2)

    def limit(self, orders: int) -> None:
        command = self.scene.command(SetOrdering, open_orders_max=orders)
        self.scene.accepted(command)


@pytest.mark.parametrize("end", [("rejected",), ("cancelled",), ("accepted", "preparing", "ready")])
def test_customer_cannot_exceed_the_open_order_limit(end: tuple[str, ...]) -> None:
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


def test_staff_are_exempt_from_the_open_order_limit() -> None:
    bar = Limited()
    for _ in range(3):
        bar.scene.order((bar.neat, 1), actor_id=bar.scene.merchant_id)


def test_orders_placed_before_the_limit_was_set_do_not_count() -> None:
    bar = Limited()
    scene = bar.scene
    bar.limit(0)
    old = [scene.order((bar.neat, 1)) for _ in range(3)]
    bar.limit(1)
    scene.order((bar.neat, 1))
    scene.move(old[0].id, "rejected")
    assert scene.refused(scene.place_command((bar.neat, 1))).code == "open_orders_limit_reached"


def test_open_order_limit_out_of_range_is_refused() -> None:
    scene = BarScene()
    for wrong in (-1, 1_001):
        command = scene.command(SetOrdering, open_orders_max=wrong)
        assert scene.refused(command).errors[0].pointer == "/open_orders_max"
