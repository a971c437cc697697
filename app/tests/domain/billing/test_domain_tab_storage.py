"""Tests that an order's cost does not grow with its tab, and that tab storage is transparent."""

import pytest
from bar_scene import ColdView
from tab_scene import TabScene

from bitebyte.domain.apply import apply, needs
from bitebyte.domain.billing.manual_charges import ChargeTab
from bitebyte.domain.billing.payment_links import AddPaymentLink
from bitebyte.domain.billing.tab import Tab
from bitebyte.domain.cluster.membership import SetClusterVersion
from bitebyte.domain.codec import encode_changes


def _cost(scene: TabScene, product_id: str) -> tuple[list[str], int]:
    """Returns the kinds of rows that an order reads and writes, and the bytes that it writes."""
    command, view, kinds = scene.place_command((product_id, 1)), ColdView(scene.state), list[str]()
    while missing := needs(view, command):
        view.load(missing)
        kinds += sorted(key.kind for key in missing)
    applied = apply(view, command, 1)
    kinds += [row.KIND for row in applied.changes]
    return kinds, len(encode_changes(applied.changes, applied.events))


def test_an_order_reads_and_writes_as_much_on_a_long_tab_as_on_a_short_one() -> None:
    scene = TabScene(190_000)
    product_id = scene.drink(950).lines[0].product_id
    kinds, size = _cost(scene, product_id)
    for _ in range(399):
        scene.state.execute(scene.place_command((product_id, 1)))
    assert [len(tab.lines) for tab in scene.tabs] == [400]
    assert _cost(scene, product_id) == (kinds, pytest.approx(size, rel=0.02))
    assert Tab.KIND not in kinds


def _tabs_after_scenario(upgrade_at: int) -> list[Tab]:
    scene = TabScene(88_750, level=7, prices_include_tax=False)
    for step in range(4):
        scene.accept(SetClusterVersion, level=8 if step >= upgrade_at else 7)
        scene.drink(333, 2)
        nuts = scene.on(1, ChargeTab, key="nuts", kind="extra", name="Nuts", price_minor=199)
        assert nuts == scene.tabs[0], "a retry answers with the whole tab"
        scene.drink(101, section="Food")
        if step == 2:
            scene.on(1, AddPaymentLink, amount_minor=1)
    return scene.tabs


@pytest.mark.parametrize("upgrade_at", [0, 1, 3])
def test_open_tab_is_the_same_whenever_the_cluster_upgrades_to_level_8(upgrade_at: int) -> None:
    assert _tabs_after_scenario(upgrade_at) == _tabs_after_scenario(upgrade_at=99)
