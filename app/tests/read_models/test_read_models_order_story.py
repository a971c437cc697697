"""The story of an order from an earlier release says what that release did not record."""

from bar_scene import BarScene, takes
from gin_scene import MADE, GinScene

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ledger import Alert
from bitebyte.read_models.order_needs import needs_of
from bitebyte.read_models.order_timeline import timeline_of


def causes(scene: BarScene, order_id: str) -> list[bool]:
    alerts = [row for row in scene.state.rows.values() if isinstance(row, Alert)]
    timeline = timeline_of(scene.get_order(order_id), (), alerts, (), ())
    return [is_cause for moment in timeline for _, is_cause in moment.alerts]


def test_first_release_recorded_only_tracked_ingredients_but_its_alerts_are_found() -> None:
    scene = BarScene()
    gin = scene.ingredient("Gin", "200", threshold="100")
    tonic = scene.ingredient("Tonic", tracking="ample")
    drink = scene.product(takes(gin, "50"), takes(tonic, "150"))
    orders = [scene.move(scene.order((drink, 1)).id, *MADE) for _ in range(3)]
    assert [causes(scene, order.id) for order in orders] == [[], [True], []]
    stock = {row.id: row for row in scene.state.rows.values() if isinstance(row, Ingredient)}
    needs = needs_of(orders[0], 0, scene.get_product(drink).recipe, stock)
    assert [(x.ingredient_id, x.state) for x in needs] == [(gin, "poured"), (tonic, "unrecorded")]


def test_the_cause_of_an_earlier_releases_alert_at_an_edit_is_unknown() -> None:
    scene = GinScene(level=16)
    drink = scene.product(takes(scene.ingredient("Rum", "200", threshold="100"), "50"))
    order = scene.order((drink, 1))
    scene.edit(order, "remake", 1)
    assert causes(scene, order.id) == [False]
