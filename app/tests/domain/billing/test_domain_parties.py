"""Tests whether a newcomer joins a table's tab after lines have moved between tabs."""

import pytest
from bar_scene import DAY
from tab_scene import TabScene

from bitebyte.domain.bars.tables import CreateTable, code_at
from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.seating_commands import JoinTable
from bitebyte.domain.billing.tab import SPLIT_PARTS_MAX
from bitebyte.domain.billing.tab_commands import MoveTabLines, OpenTab
from bitebyte.domain.kernel.roster import LEVEL_NEWEST


class PartyScene(TabScene):
    """Two guests at a table have one drink each on tab 1, which they share."""

    def __init__(self, level: int = LEVEL_NEWEST) -> None:
        super().__init__(level=level, shares_by_table=True)
        self.table = self.accept(CreateTable, name="Window", code_key="k").answer.tables[0]
        self.seat_and_order()
        self.seat_and_order()

    def seat_and_order(self) -> str:
        guest = self.accept(
            JoinTable,
            table_id=self.table.id,
            code=code_at(self.table, self.at_ms),
            display_name="Ada",
            token_hash=f"{self.state.applied_index:064x}",
            expires_at_ms=self.at_ms + 3_600_000,
            business_day=DAY,
        ).answer
        self.drink(730, by=guest.id)
        return guest.id

    def newcomer_owes_minor(self) -> int:
        guest_id = self.seat_and_order()
        (tab,) = (tab for tab in self.tabs if guest_id in tab.customer_ids)
        return tab.balance_minor


@pytest.mark.parametrize(("level", "owed_minor"), [(15, 1460), (16, 730)])
@pytest.mark.parametrize("parts", [2, 0], ids=["evenly", "by person"])
def test_paying_the_second_part_of_a_split_ends_the_party_from_level_16(
    parts: int, level: int, owed_minor: int
) -> None:
    scene = PartyScene(level)
    scene.split(parts)
    scene.pay(2)
    assert scene.newcomer_owes_minor() == owed_minor


def test_paying_a_line_that_moved_to_another_tab_ends_the_party() -> None:
    scene = PartyScene()
    scene.on(1, MoveTabLines, lines=(1,), to_tab_id=scene.submit(OpenTab, display_name="Bo").id)
    scene.pay(2)
    assert scene.newcomer_owes_minor() == 730


@pytest.mark.parametrize("splits", [2, 3], ids=["within the search limit", "beyond it"])
def test_paying_a_part_of_a_part_ends_the_party(splits: int) -> None:
    scene = PartyScene()
    for number in range(1, splits + 1):
        scene.split(2, number)
    scene.pay(splits + 1)
    assert scene.newcomer_owes_minor() == 730


def test_merging_a_partly_paid_tab_does_not_hide_its_payment() -> None:
    scene = PartyScene()
    scene.pay(amount_minor=100)
    scene.on(1, MoveTabLines, to_tab_id=scene.submit(OpenTab, display_name="Bo").id)
    assert scene.newcomer_owes_minor() == 730


def test_writing_off_the_second_part_of_a_split_ends_the_party() -> None:
    scene = PartyScene()
    scene.split(2)
    scene.on(2, CorrectTab, kind="write_off", reason="Left")
    assert scene.newcomer_owes_minor() == 730


def test_latecomer_joins_a_tab_that_was_split_or_merged_without_a_payment() -> None:
    scene = PartyScene()
    scene.split(SPLIT_PARTS_MAX)
    scene.on(2, MoveTabLines, to_tab_id=scene.tabs[0].id)
    assert scene.seat_and_order() in scene.tabs[0].customer_ids
