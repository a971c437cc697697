import re
from pathlib import Path

from bar_scene import BarScene, import_menu, takes

from bitebyte.domain.bars.tables import CreateTable, RemoveTable
from bitebyte.domain.commands import HANDLERS
from bitebyte.domain.kernel.audit_event import AuditChange, AuditEvent
from bitebyte.domain.legacy.commands import RotateTableCode
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.read_models.audit_topics import TARGET_KINDS

SITE_WORDS = Path(__file__).parents[3] / "web/src/features/bars/staff/audit-words.ts"


def log(scene: BarScene) -> list[AuditEvent]:
    return [row for row in scene.state.rows.values() if isinstance(row, AuditEvent)]


def test_every_command_is_audited_or_states_why_not() -> None:
    unsaid = [kind.__name__ for kind, handling in HANDLERS.items() if not handling.audit]
    assert not unsaid, f"declare in `handles` whether these commands are audited: {unsaid}"


def test_site_has_a_label_for_every_audited_action() -> None:
    actions = {
        spec.action
        for spec in HANDLERS.values()
        if not isinstance(spec.audit, str) or spec.audit.startswith("it writes its line itself")
    } - {"ring_up"}  # Its payment is logged as `pay_tab`.
    assert {"update_product", "pay_tab", "set_permissions"} <= actions
    assert actions - set(re.findall(r"(\w+): t`", SITE_WORDS.read_text())) == set()


def test_an_import_counts_its_drinks_from_level_10_on(scene: BarScene) -> None:
    def imported(**prices: int) -> dict[str, str]:
        rows = "".join(f"Sours,{name},{price},Gin,50,ml\n" for name, price in prices.items())
        file = "section,product,price,ingredient,amount,unit\n" + rows
        import_menu(scene, parse_csv(file.encode(), currency="EUR"))
        return {change.field: change.after for change in log(scene)[-1].changes}

    assert imported(Gimlet=9, Fizz=9) == {"state": "committed"}
    scene.upgrade()
    assert imported(Gimlet=9, Fizz=10, Sour=9, Sling=9) == {
        "state": "committed",
        "drinks_added": "2",
        "drinks_changed": "1",
    }


def test_price_change_is_audited_with_actor_time_and_old_value(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin"), "1"), name="Martini", price_minor=900)
    update = scene.command(UpdateProduct, product_id=drink, price_minor=1100)
    scene.accepted(update)
    last = log(scene)[-1]
    assert last == AuditEvent(
        update.id, scene.bar_id, update.at_ms, scene.merchant_id, "update_product", "product",
        drink, "Martini", (AuditChange("price_minor", "900", "1100"),),
    )  # fmt: skip


def test_refused_and_no_op_commands_are_not_audited(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin"), "1"))
    before = len(log(scene))
    scene.refused(scene.command(UpdateProduct, product_id=drink, price_minor=-1))
    scene.accept(UpdateProduct, product_id=drink, price_minor=900)
    assert len(log(scene)) == before


def test_staff_rejection_is_audited_but_normal_order_steps_are_not(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin", "100"), "1"))
    before = len(log(scene))
    scene.move(scene.order((drink, 1)).id, "accepted", "preparing", "ready", "completed")
    own = scene.order((drink, 1))
    scene.accepted(scene.transition_command(own.id, "cancelled", actor_id=scene.guest_id))
    assert len(log(scene)) == before
    scene.move(scene.order((drink, 1)).id, "rejected")
    assert [(one.target_name, one.changes[0]) for one in log(scene)[before:]] == [
        ("#3", AuditChange("status", "placed", "rejected"))
    ]


def test_audit_log_contains_no_table_code_keys(scene: BarScene) -> None:
    create = scene.command(CreateTable, name="Table 1", code_key="seekrit")
    scene.accepted(create)
    rotate = scene.command(RotateTableCode, table_id=create.id, code_key="hidden")
    scene.accepted(rotate)
    told = log(scene)[-2:]
    assert [one.target_name for one in told] == ["Table 1", "Table 1"]
    assert "seekrit" not in repr(told)
    assert "hidden" not in repr(told)


def test_entries_name_their_drinks_and_a_removed_table_from_level_12_on(scene: BarScene) -> None:
    drink = scene.product(name="Negroni")

    def logged() -> tuple[list[str], str]:
        scene.move(scene.order((drink, 2)).id, "rejected")
        drinks = [one.after for one in log(scene)[-1].changes if one.field == "lines"]
        create = scene.command(CreateTable, name="Window", code_key="key")
        scene.accepted(create)
        scene.accept(RemoveTable, table_id=create.id)
        return drinks, log(scene)[-1].target_name

    scene.upgrade(11)
    assert logged() == ([], "")
    scene.upgrade()
    assert logged() == (["2 × Negroni"], "Window")


def test_every_audited_kind_of_row_has_a_topic() -> None:
    kinds = {spec.audit.KIND for spec in HANDLERS.values() if not isinstance(spec.audit, str)}
    assert kinds - {kind for topic in TARGET_KINDS.values() for kind in topic} == set()
