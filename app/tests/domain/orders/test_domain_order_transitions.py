import itertools

import pytest
from bar_scene import BarScene, kinds, takes

from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.ledger import MovementKind, StockMovement
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.status import OrderStatus
from bitebyte.domain.orders.transitions import TransitionOrder

TABLE = (
    ("placed", "accepted"),
    ("placed", "rejected"),
    ("placed", "cancelled"),
    ("accepted", "preparing"),
    ("accepted", "cancelled"),
    ("preparing", "ready"),
    ("preparing", "cancelled"),
    ("ready", "completed"),
    ("ready", "abandoned"),
)
PATHS: dict[str, tuple[str, ...]] = {"placed": ()}
"""Maps each reachable status to the transitions that lead to it."""
for _source, _target in TABLE:
    PATHS.setdefault(_target, (*PATHS[_source], _target))


class PlacedOrder:
    """A placed order for two Negronis and a gin. It reserves 120 ml of gin and 60 ml of Campari."""

    def __init__(self) -> None:
        self.scene = BarScene()
        self.gin = self.scene.ingredient("Gin", "700")
        self.campari = self.scene.ingredient("Campari", "700")
        negroni = self.scene.product(takes(self.gin, "30"), takes(self.campari, "30"))
        neat = self.scene.product(takes(self.gin, "60"))
        self.order_id = self.scene.order((negroni, 2), (neat, 1)).id

    @property
    def order(self) -> Order:
        return self.scene.get_order(self.order_id)

    def stock(self) -> tuple[tuple[int, int], tuple[int, int]]:
        return self.scene.stock(self.gin), self.scene.stock(self.campari)

    def movements(self, kind: MovementKind) -> dict[str, int]:
        """Returns the signed amount in ml of each ingredient's movement of this kind."""
        return {
            row.ingredient_id: row.delta_base // 1000
            for row in self.scene.state.rows.values()
            if isinstance(row, StockMovement) and row.kind == kind
        }


@pytest.fixture
def round_() -> PlacedOrder:
    return PlacedOrder()


@pytest.mark.parametrize(
    ("source", "target"), list(itertools.product(PATHS, [status.value for status in OrderStatus]))
)
def test_staff_can_make_exactly_the_listed_transitions(source: str, target: str) -> None:
    round_ = PlacedOrder()
    scene = round_.scene
    scene.move(round_.order_id, *PATHS[source])
    before = round_.order
    command = scene.transition_command(round_.order_id, target, disposition=("release",))
    if (source, target) in TABLE:
        moved = scene.accepted(command).answer
        assert moved is not None
        assert moved.status == target
        assert moved.version == before.version + 1
        assert moved.history[:-1] == before.history
        assert moved.history[-1].actor_id == scene.merchant_id
    else:
        refused = scene.refused(command)
        assert refused.code == "invalid_transition"
        assert round_.order == before


@pytest.mark.parametrize("source", PATHS)
def test_customer_can_cancel_until_preparation_starts(source: str) -> None:
    round_ = PlacedOrder()
    scene = round_.scene
    scene.move(round_.order_id, *PATHS[source])
    command = scene.transition_command(round_.order_id, "cancelled", actor_id=scene.guest_id)
    if source in {"placed", "accepted"}:
        applied = scene.do(command)
        assert round_.order.status == "cancelled"
        assert round_.stock() == ((700, 0), (700, 0))
        assert kinds(applied) == ["order.cancelled", "notification.created", "stock.changed"]
    else:
        assert scene.refused(command).code == "invalid_transition"


@pytest.mark.parametrize("target", sorted({status.value for status in OrderStatus} - {"cancelled"}))
def test_customer_can_make_no_transition_except_cancelling(
    round_: PlacedOrder, target: str
) -> None:
    scene = round_.scene
    command = scene.transition_command(round_.order_id, target, actor_id=scene.guest_id)
    assert scene.refused(command).code == "forbidden"


def test_unrelated_account_gets_order_not_found(round_: PlacedOrder) -> None:
    scene = round_.scene
    for actor_id in (scene.other_guest_id, scene.register("m@example.org", role="merchant")):
        command = scene.transition_command(round_.order_id, "cancelled", actor_id=actor_id)
        assert scene.refused(command).code == "order_not_found"
    unknown = scene.transition_command(round_.order_id, "cancelled", version=1)
    unknown = TransitionOrder(
        id=unknown.id, at_ms=unknown.at_ms, actor_id=scene.merchant_id,
        order_id=scene.new_id(), to="accepted", expected_version=1,
    )  # fmt: skip
    assert scene.refused(unknown).code == "order_not_found"


def test_stale_transition_is_refused_with_the_current_version(round_: PlacedOrder) -> None:
    scene = round_.scene
    scene.move(round_.order_id, "accepted")
    refused = scene.refused(scene.transition_command(round_.order_id, "rejected", version=1))
    assert (refused.code, refused.current_version) == ("stale_version", 2)


@pytest.mark.parametrize("steps", [("accepted",), ("accepted", "preparing")])
def test_accepting_and_preparing_leave_the_stock_reserved(
    round_: PlacedOrder, steps: tuple[str, ...]
) -> None:
    round_.scene.move(round_.order_id, *steps)
    assert round_.stock() == ((700, 120), (700, 60))
    assert round_.order.reservation_state == "active"


def test_ready_consumes_what_was_reserved_with_one_movement_for_each_ingredient(
    round_: PlacedOrder,
) -> None:
    round_.scene.move(round_.order_id, "accepted", "preparing", "ready")
    assert round_.stock() == ((580, 0), (640, 0))
    assert round_.order.reservation_state == "consumed"
    assert round_.movements(MovementKind.CONSUME) == {round_.gin: -120, round_.campari: -60}


@pytest.mark.parametrize("end", ["completed", "abandoned"])
def test_finishing_a_ready_order_moves_no_stock(round_: PlacedOrder, end: str) -> None:
    round_.scene.move(round_.order_id, "accepted", "preparing", "ready", end)
    assert round_.stock() == ((580, 0), (640, 0))


def test_rejecting_an_order_releases_its_stock(round_: PlacedOrder) -> None:
    scene = round_.scene
    scene.accepted(scene.transition_command(round_.order_id, "rejected", reason="closing"))
    assert round_.stock() == ((700, 0), (700, 0))
    assert round_.order.reservation_state == "released"
    assert round_.order.history[-1].reason == "closing"


@pytest.mark.parametrize(
    "disposition", [(), ("release", "waste", "waste"), ("burn",), ("release", "burn")]
)
def test_cancelling_during_preparation_requires_a_valid_disposition(
    round_: PlacedOrder, disposition: tuple[str, ...]
) -> None:
    scene = round_.scene
    scene.move(round_.order_id, "accepted", "preparing")
    command = scene.transition_command(round_.order_id, "cancelled", disposition=disposition)
    assert scene.refused(command).code == "disposition_required"
    assert round_.order.status == "preparing"


def test_cancelling_as_waste_deducts_all_reserved_stock(round_: PlacedOrder) -> None:
    scene = round_.scene
    scene.move(round_.order_id, "accepted", "preparing")
    scene.accepted(scene.transition_command(round_.order_id, "cancelled", disposition=("waste",)))
    assert round_.stock() == ((580, 0), (640, 0))
    assert round_.order.reservation_state == "wasted"
    assert round_.movements(MovementKind.WASTE) == {round_.gin: -120, round_.campari: -60}


def test_each_line_may_be_wasted_or_released_on_its_own(round_: PlacedOrder) -> None:
    scene = round_.scene
    scene.move(round_.order_id, "accepted", "preparing")
    scene.accepted(
        scene.transition_command(round_.order_id, "cancelled", disposition=("release", "waste"))
    )
    assert round_.stock() == ((640, 0), (700, 0))
    assert round_.order.reservation_state == "wasted"
    assert round_.movements(MovementKind.WASTE) == {round_.gin: -60}


def test_every_transition_sends_the_customer_a_private_event(round_: PlacedOrder) -> None:
    scene = round_.scene
    for to in ("accepted", "preparing", "ready", "completed"):
        applied = scene.do(scene.transition_command(round_.order_id, to))
        event = applied.events[0]
        assert (event.kind, event.account_id, event.is_public) == (
            f"order.{to}",
            scene.guest_id,
            False,
        )
        assert event.payload["version"] == round_.order.version
        assert "notification.created" not in kinds(applied)


def test_releasing_reserved_stock_resolves_the_low_stock_alert(round_: PlacedOrder) -> None:
    scene = round_.scene
    rum = scene.ingredient("Rum", "100", threshold="50")
    order = scene.order((scene.product(takes(rum, "60")), 1))
    assert scene.get_alert(rum) is not None
    applied = scene.do(scene.transition_command(order.id, "rejected"))
    assert scene.get_alert(rum) is None
    assert "stock.recovered" in kinds(applied)


def test_reserved_stock_is_consumed_even_after_tracking_is_turned_off(round_: PlacedOrder) -> None:
    scene = round_.scene
    scene.accept(UpdateIngredient, ingredient_id=round_.gin, tracking="ample")
    scene.move(round_.order_id, "accepted", "preparing", "ready")
    assert scene.stock(round_.gin) == (580, 0)
