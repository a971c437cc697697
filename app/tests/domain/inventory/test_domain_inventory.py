import pytest
from bar_scene import BarScene, base, kinds, takes

from bitebyte.domain.inventory.alert_acknowledgement import AcknowledgeAlert
from bitebyte.domain.inventory.ingredient_commands import CreateIngredient, UpdateIngredient
from bitebyte.domain.inventory.ledger import Alert, AlertState
from bitebyte.domain.inventory.movement_commands import RecordStockMovement
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.legacy.commands import CreateBar

# Stock movements


@pytest.mark.parametrize(
    ("kind", "amount", "on_hand", "delta"),
    [
        ("receive", "50", 150, 50),
        ("waste", "30", 70, -30),
        ("adjust", "-100", 0, -100),
        ("adjust", "1", 101, 1),
        ("count", "0", 0, -100),
        ("count", "100", 100, 0),
        ("count", "700", 700, 600),
    ],
)
def test_stock_movement_changes_the_amount_on_hand(
    scene: BarScene, kind: str, amount: str, on_hand: int, delta: int
) -> None:
    gin = scene.ingredient("Gin", "100")
    movement = scene.accepted(scene.movement(gin, kind, amount, reason="inventory")).answer
    assert movement is not None
    assert (movement.delta_base, movement.amount, movement.unit) == (delta * 1000, amount, "ml")
    assert (movement.actor_id, movement.reason) == (scene.merchant_id, "inventory")
    assert scene.stock(gin) == (on_hand, 0)


@pytest.mark.parametrize(
    ("kind", "amount", "code"),
    [
        ("waste", "41", "insufficient_stock"),
        ("adjust", "-41", "stock_below_reserved"),
        ("count", "59", "stock_below_reserved"),
        ("receive", "0", "invalid_movement"),
        ("receive", "-1", "invalid_movement"),
        ("waste", "-1", "invalid_movement"),
        ("count", "-1", "invalid_movement"),
        ("adjust", "0", "invalid_movement"),
        ("consume", "1", "invalid_movement"),
        ("steal", "1", "invalid_movement"),
    ],
)
def test_movement_that_is_invalid_or_takes_reserved_stock_is_refused(
    scene: BarScene, kind: str, amount: str, code: str
) -> None:
    gin = scene.ingredient("Gin", "100")
    scene.order((scene.product(takes(gin, "60")), 1))
    applied = scene.do(scene.movement(gin, kind, amount))
    assert getattr(applied.result, "code", None) == code
    assert applied.changes == ()
    assert scene.stock(gin) == (100, 60)


def test_count_equal_to_the_reserved_amount_is_accepted(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "100")
    scene.order((scene.product(takes(gin, "60")), 1))
    scene.accepted(scene.movement(gin, "count", "60"))
    assert scene.stock(gin) == (60, 60)


def test_refused_movement_reports_the_reserved_and_available_amounts(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "100")
    scene.order((scene.product(takes(gin, "60")), 1))
    assert "60 ml of Gin" in scene.refused(scene.movement(gin, "count", "10")).detail
    wasted = scene.refused(scene.movement(gin, "waste", "50"))
    assert (wasted.shortages[0].needed, wasted.shortages[0].available) == (50_000, 40_000)


def test_movement_of_an_untracked_ingredient_is_refused(scene: BarScene) -> None:
    ice = scene.ingredient("Ice", unit="cube", tracking="ample")
    assert scene.refused(scene.movement(ice, "receive", "5", unit="cube")).code == "not_tracked"


def test_delivery_beyond_the_maximum_stock_is_refused(scene: BarScene) -> None:
    water = scene.ingredient("Water")
    for _ in range(1000):
        scene.state.execute(scene.movement(water, "receive", "1000000", unit="l"))
    assert scene.get_ingredient(water).on_hand == 10**15
    assert scene.refused(scene.movement(water, "receive", "1")).code == "stock_limit_exceeded"


def test_only_the_bars_staff_can_record_stock_movements(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "100")
    command = scene.movement(gin, "receive", "1")
    for actor_id in (scene.guest_id, scene.register("m@example.org", role="merchant"), ""):
        stranger = RecordStockMovement(
            id=scene.new_id(), at_ms=scene.at_ms, actor_id=actor_id, bar_id=scene.bar_id,
            ingredient_id=gin, kind="receive", quantity_base=1, amount="1", unit="ml",
        )  # fmt: skip
        assert scene.refused(stranger).code == "bar_not_found"
    other = scene.command(CreateBar, name="Other", slug="other", currency="EUR", timezone="UTC")
    scene.accepted(other)
    elsewhere = scene.movement(gin, "receive", "1", bar_id=other.id)
    assert scene.refused(elsewhere).code == "ingredient_not_found"
    scene.accepted(command)


def test_movement_with_an_idempotency_key_is_applied_once(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    keyed = {"idempotency_key": "k", "request_hash": "a"}
    first = scene.accepted(scene.movement(gin, "receive", "50", **keyed))
    again = scene.do(scene.movement(gin, "receive", "50", **keyed))
    assert again.result == Accepted(first.answer, is_replay=True)
    assert again.changes == ()
    assert scene.stock(gin) == (50, 0)
    other = scene.movement(gin, "receive", "51", idempotency_key="k", request_hash="b")
    assert scene.refused(other).code == "idempotency_key_reused"


def test_movement_without_an_idempotency_key_is_applied_every_time(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50")
    scene.accepted(scene.movement(gin, "receive", "50"))
    assert scene.stock(gin) == (100, 0)


# Alerts


def test_new_ingredient_has_no_low_stock_alert(scene: BarScene) -> None:
    assert scene.get_alert(scene.ingredient("Gin", threshold="100")) is None


@pytest.mark.parametrize(("counted", "is_low"), [("101", False), ("100", True), ("0", True)])
def test_an_alert_opens_at_the_threshold(scene: BarScene, counted: str, is_low: bool) -> None:
    gin = scene.ingredient("Gin", "200", threshold="100")
    applied = scene.do(scene.movement(gin, "count", counted))
    assert (scene.get_alert(gin) is not None) == is_low
    assert ("stock.low" in kinds(applied)) == is_low


def test_ingredient_has_one_open_alert_until_its_stock_recovers(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "200", threshold="100")
    scene.accepted(scene.movement(gin, "count", "90"))
    alert = scene.get_alert(gin)
    assert alert is not None
    assert kinds(scene.do(scene.movement(gin, "count", "80"))) == ["stock.changed"]
    assert scene.get_alert(gin) == alert
    scene.accepted(scene.movement(gin, "receive", "20"))
    assert scene.get_alert(gin) == alert, "at the threshold it is still low"
    recovered = scene.do(scene.movement(gin, "receive", "1"))
    assert kinds(recovered) == ["stock.recovered", "stock.changed"]
    resolved = scene.state.rows[Alert.at(alert.id)]
    assert (resolved.state, resolved.resolved_at_ms) == (AlertState.RESOLVED, scene.at_ms)
    scene.accepted(scene.movement(gin, "count", "1"))
    second = scene.get_alert(gin)
    assert second is not None
    assert second.id != alert.id


def test_shortage_alert_without_a_threshold_is_resolved_by_a_delivery(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50")
    scene.refused(scene.place_command((scene.product(takes(gin, "60")), 1)))
    scene.accepted(scene.movement(gin, "waste", "10"))
    assert scene.get_alert(gin) is not None
    scene.accepted(scene.movement(gin, "receive", "1"))
    assert scene.get_alert(gin) is None


def test_setting_a_threshold_below_the_stock_keeps_the_shortage_alert_open(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50")
    scene.refused(scene.place_command((scene.product(takes(gin, "60")), 1)))
    alert = scene.get_alert(gin)
    scene.accept(
        UpdateIngredient,
        ingredient_id=gin,
        threshold_base=base("10", "ml"),
        threshold_amount="10",
        threshold_unit="ml",
    )
    assert scene.get_alert(gin) == alert


def test_accepting_a_smaller_order_keeps_the_shortage_alert_open(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "100", threshold="10")
    martini = scene.product(takes(gin, "60"))
    scene.refused(scene.place_command((martini, 2)))
    alert = scene.get_alert(gin)
    scene.order((martini, 1))
    assert scene.get_alert(gin) == alert


def test_shortage_alert_stays_open_until_stock_exceeds_the_threshold(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "150", threshold="100")
    scene.refused(scene.place_command((scene.product(takes(gin, "160")), 1)))
    scene.accepted(scene.movement(gin, "count", "20"))
    scene.accepted(scene.movement(gin, "receive", "80"))
    assert scene.get_alert(gin) is not None
    scene.accepted(scene.movement(gin, "receive", "1"))
    assert scene.get_alert(gin) is None


def test_changing_the_threshold_opens_and_resolves_alerts(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "100")

    def set_threshold(amount: str) -> None:
        scene.accept(
            UpdateIngredient,
            ingredient_id=gin,
            threshold_base=base(amount, "ml"),
            threshold_amount=amount,
            threshold_unit="ml",
        )

    set_threshold("100")
    assert scene.get_alert(gin) is not None
    set_threshold("99")
    assert scene.get_alert(gin) is None
    set_threshold("200")
    scene.accept(UpdateIngredient, ingredient_id=gin, clears_threshold=True)
    assert scene.get_alert(gin) is None
    assert scene.get_ingredient(gin).threshold_amount is None


def test_turning_tracking_off_resolves_the_low_stock_alert(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50", threshold="100")
    assert scene.get_alert(gin) is not None
    scene.accept(UpdateIngredient, ingredient_id=gin, tracking="ample")
    assert scene.get_alert(gin) is None
    scene.accept(UpdateIngredient, ingredient_id=gin, tracking="exact")
    assert scene.get_alert(gin) is not None


def test_out_of_stock_alert_survives_a_change_of_tracking_mode(scene: BarScene) -> None:
    ice = scene.ingredient("Ice", unit="cube", tracking="ample")
    scene.accept(UpdateIngredient, ingredient_id=ice, is_out=True)
    scene.refused(scene.place_command((scene.product(takes(ice, "3", "cube")), 1)))
    alert = scene.get_alert(ice)
    assert alert is not None
    scene.accept(UpdateIngredient, ingredient_id=ice, tracking="binary")
    assert scene.get_alert(ice) == alert


def test_acknowledging_an_alert_is_staff_only_and_idempotent(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50", threshold="100")
    alert = scene.get_alert(gin)
    assert alert is not None
    for actor_id in (scene.guest_id, scene.register("m@example.org", role="merchant")):
        stranger = scene.command(AcknowledgeAlert, alert_id=alert.id, actor_id=actor_id)
        assert scene.refused(stranger).code == "alert_not_found"
    seen = scene.accept(AcknowledgeAlert, alert_id=alert.id).answer
    assert seen is not None
    assert (seen.state, seen.acknowledged_at_ms) == ("acknowledged", scene.at_ms)
    again = scene.do(scene.command(AcknowledgeAlert, alert_id=alert.id))
    assert again.result == Accepted(seen)
    assert again.changes == ()
    scene.accepted(scene.movement(gin, "receive", "700"))
    over = scene.accept(AcknowledgeAlert, alert_id=alert.id).answer
    assert over is not None
    assert over.state == "resolved"


# Editing ingredients


def test_ingredient_names_are_unique_ignoring_case_and_whitespace(scene: BarScene) -> None:
    scene.ingredient("Lime  Juice")
    command = scene.command(
        CreateIngredient, name="LIME juice", unit="ml", base_unit="ul", tracking="exact"
    )
    refused = scene.refused(command)
    assert (refused.code, refused.errors[0].pointer) == ("name_taken", "/name")


def test_a_renamed_ingredient_frees_its_name(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    rum = scene.ingredient("Rum")
    taken = scene.command(UpdateIngredient, ingredient_id=gin, name="rum")
    assert scene.refused(taken).code == "name_taken"
    scene.accept(UpdateIngredient, ingredient_id=gin, name="Dry gin")
    released = scene.state.rows[NameClaim.at(f"ingredient:{scene.bar_id}", "gin")]
    assert released.holder_id == ""
    scene.accept(UpdateIngredient, ingredient_id=rum, name="Gin")
    scene.accept(UpdateIngredient, ingredient_id=rum, name="GIN")
    assert scene.get_ingredient(rum).name == "GIN"


def test_ingredient_unit_can_change_only_within_the_same_dimension(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    scene.accept(UpdateIngredient, ingredient_id=gin, unit="oz", base_unit="ul")
    assert scene.get_ingredient(gin).unit == "oz"
    scene.accept(UpdateIngredient, ingredient_id=gin, unit="Millilitres")
    assert scene.get_ingredient(gin).unit == "ml"
    grams = scene.command(UpdateIngredient, ingredient_id=gin, unit="g", base_unit="mg")
    assert scene.refused(grams).code == "unit_mismatch"
    shots = scene.command(UpdateIngredient, ingredient_id=gin, unit="shot")
    assert scene.refused(shots).code == "invalid_ingredient"


def test_ingredient_version_increases_on_edits_but_not_on_stock_movements(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "700")
    assert scene.get_ingredient(gin).version == 1
    edit = scene.command(UpdateIngredient, ingredient_id=gin, expected_version=1, name="Dry gin")
    scene.accepted(edit)
    stale = scene.command(UpdateIngredient, ingredient_id=gin, expected_version=1, name="Old Tom")
    refused = scene.refused(stale)
    assert (refused.code, refused.current_version) == ("stale_version", 2)
    nothing = scene.do(scene.command(UpdateIngredient, ingredient_id=gin, name="Dry gin"))
    assert nothing.changes == ()


def test_non_staff_get_not_found_when_editing_or_creating_an_ingredient(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    merchant = scene.register("m@example.org", role="merchant")
    for actor_id in (scene.guest_id, merchant):
        update = scene.command(UpdateIngredient, ingredient_id=gin, name="X", actor_id=actor_id)
        assert scene.refused(update).code == "ingredient_not_found"
        create = scene.command(
            CreateIngredient,
            name="X",
            unit="ml",
            base_unit="ul",
            tracking="exact",
            actor_id=actor_id,
        )
        assert scene.refused(create).code == "bar_not_found"


@pytest.mark.parametrize(
    "wrong",
    [
        {"unit": "shot"},
        {"unit": "g"},
        {"tracking": "roughly"},
        {"threshold_base": -1},
        {"threshold_base": 10**12 + 1},
    ],
)
def test_ingredient_with_an_invalid_unit_tracking_or_threshold_is_refused(
    scene: BarScene, wrong: dict[str, object]
) -> None:
    fields: dict[str, object] = {
        "bar_id": scene.bar_id, "name": "Gin", "unit": "ml", "base_unit": "ul", "tracking": "exact",
    }  # fmt: skip
    command = scene.command(CreateIngredient, **(fields | wrong))
    assert scene.refused(command).code == "invalid_ingredient"


def test_marking_empty_keeps_open_orders_and_never_resells_their_stock(scene: BarScene) -> None:
    """Covers level 10, for replaying old logs. `test_domain_levels.py` covers level 11 on."""
    scene.upgrade(10)
    gin = scene.ingredient("Gin", "700", threshold="175")
    drink = scene.product(takes(gin, "50"))
    poured, rejected = scene.order((drink, 1)), scene.order((drink, 2))
    scene.accepted(scene.movement(gin, "count", "0", marks_empty=True))
    assert scene.stock(gin) == (150, 150)
    scene.accept(UpdateIngredient, ingredient_id=gin, name="Dry gin")
    scene.move(rejected.id, "rejected")
    assert scene.stock(gin) == (50, 50)
    scene.accepted(scene.movement(gin, "receive", "700"))
    scene.move(poured.id, "rejected")
    assert (scene.stock(gin), scene.get_alert(gin)) == ((750, 0), None)


def test_tracking_starts_with_its_opening_stock_once_and_without_an_alert(scene: BarScene) -> None:
    scene.upgrade()
    gin = scene.ingredient("Gin", threshold="175", tracking="ample")
    applied = scene.do(scene.movement(gin, "receive", "700", starts_tracking=True))
    assert kinds(applied) == ["stock.changed"]
    again = scene.refused(scene.movement(gin, "receive", "700", starts_tracking=True))
    assert (again.code, scene.stock(gin)) == ("stale_version", (700, 0))
