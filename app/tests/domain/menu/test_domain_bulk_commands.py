from typing import Any

import pytest
from bar_scene import BarScene, kinds
from msgspec.structs import replace

from bitebyte.domain.kernel.audit_event import AuditEvent
from bitebyte.domain.menu.bulk_commands import FillInDetails, SuggestedDetails, UpdateProducts
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.domain.menu.product_details import DetailsChange


@pytest.fixture
def scene() -> BarScene:
    scene = BarScene()
    scene.upgrade()
    return scene


def update(scene: BarScene, *ids: str, **fields: Any) -> UpdateProducts:
    return scene.command(UpdateProducts, product_ids=ids, **fields)


def test_hiding_keeps_other_edits_and_writes_one_audit_line(scene: BarScene) -> None:
    ids = [scene.product(name=name) for name in "ABC"]
    hide = update(scene, *ids, status="hidden")
    scene.accept(UpdateProduct, product_id=ids[0], price_minor=123)
    scene.accept(UpdateProduct, product_id=ids[2], status="hidden")
    applied = scene.do(hide)
    products = list(map(scene.get_product, ids))
    assert [(one.status, one.version) for one in products] == [("hidden", n) for n in (3, 2, 2)]
    assert products[0].price_minor == 123
    assert kinds(applied) == ["menu.published"]
    (line,) = (row for row in applied.changes if isinstance(row, AuditEvent))
    assert line.target_name == "A, B"
    assert {one.field: one.after for one in line.changes} == {
        "drinks_changed": "2",
        "status": "hidden",
    }
    assert scene.do(update(scene, *ids, status="hidden")).changes == ()


def test_moved_products_keep_their_order_at_the_end_of_the_section(scene: BarScene) -> None:
    a, b, c = (scene.product(name=name) for name in "ABC")
    scene.accept(UpdateProduct, product_id=c, section="Party")
    scene.accepted(update(scene, c, b, a, section="Party"))
    ids = (a, b, c, scene.product(name="D"))
    products = sorted(map(scene.get_product, ids), key=lambda one: one.position)
    assert [one.name for one in products] == ["C", "A", "B", "D"]
    assert [one.section for one in products[:3]] == ["Party"] * 3


def test_bulk_activation_of_an_unpriced_product_is_refused(scene: BarScene) -> None:
    priced, unpriced = scene.product(name="A"), scene.product(name="B")
    row = replace(scene.get_product(unpriced), status="unpriced")
    scene.state.rows[row.key] = row
    scene.accepted(update(scene, priced, unpriced, status="hidden"))
    refused = scene.refused(update(scene, priced, unpriced, status="active"))
    assert refused.errors[0].pointer == "/product_ids/1"
    assert [scene.get_product(one).status for one in (priced, unpriced)] == ["hidden", "unpriced"]


def test_a_bad_id_status_or_actor_changes_nothing(scene: BarScene) -> None:
    drink, stranger = scene.product(), scene.register("eve@example.org", "merchant")
    for command, code in (
        (update(scene, drink, scene.new_id(), status="hidden"), "product_not_found"),
        (update(scene, drink, drink, status="hidden"), "invalid_product"),
        (update(scene, drink, status="unpriced"), "invalid_product"),
        (update(scene, drink, status="hidden", actor_id=stranger), "bar_not_found"),
    ):
        assert scene.refused(command).code == code
    assert scene.get_product(drink).version == 1


def test_suggested_details_do_not_overwrite_details_that_the_bar_entered(scene: BarScene) -> None:
    own, blank = scene.product(name="A"), scene.product(name="B")
    entered = DetailsChange(glass="Jar", garnish="Pickle", tags=("house",))
    scene.accept(UpdateProduct, product_id=own, details=entered)
    products = tuple(
        SuggestedDetails(one, "Highball", "Celery", ("celery",), ("spicy",)) for one in (own, blank)
    )
    scene.accept(FillInDetails, products=products)
    details = [scene.get_product(one).details for one in (own, blank)]
    assert [(one.glass, one.garnish, one.allergens, one.tags) for one in details] == [
        ("Jar", "Pickle", (), ("house", "spicy")),
        ("Highball", "Celery", ("celery",), ("spicy",)),
    ]
