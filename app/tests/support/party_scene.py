"""Extends `TabScene` with tables, which methods take by name."""

from typing import Any

from bar_scene import DAY
from tab_scene import TabScene

from bitebyte.domain.bars.tables import CreateTable, FloorPlan, ServiceTable, code_at
from bitebyte.domain.billing.parties import Seating
from bitebyte.domain.billing.seating_commands import JoinTable, TakeSeat
from bitebyte.domain.billing.tab_commands import ChangeTab, MoveTabLines
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.domain.kernel.view import find_or, require

VISIT_MS = 12 * 3_600_000


class PartyScene(TabScene):
    def __init__(self, level: int = LEVEL_NEWEST, *, is_shared: bool = True) -> None:
        super().__init__(level=level, shares_by_table=is_shared)

    def table(self, name: str) -> ServiceTable:
        """Returns the table, creating it on first use."""
        for table in find_or(self.state, FloorPlan(self.bar_id)).tables:
            if table.name == name:
                return table
        self.accept(CreateTable, name=name, code_key="k")
        return require(self.state, FloorPlan, self.bar_id).tables[-1]

    def scan(self, table: str) -> str:
        """Seats a new guest and returns their id."""
        fields, token_hash = self._scanned(table), f"{self.state.applied_index:064x}"
        return self.accept(JoinTable, display_name="Ada", token_hash=token_hash, **fields).answer.id

    def seat_command(self, account_id: str, table: str) -> TakeSeat:
        return self.command(TakeSeat, actor_id=account_id, **self._scanned(table))

    def move_tab(self, number: int, table: str) -> Any:
        return self.on(number, ChangeTab, table_id=table and self.table(table).id)

    def move_lines(self, number: int, to: int, *lines: int) -> Any:
        """Moves the lines to a tab, or to a new one if `to` is 0. Without lines, it merges."""
        to_id = self.tabs[to - 1].id if to else ""
        return self.on(number, MoveTabLines, to_tab_id=to_id, lines=lines)

    def _scanned(self, name: str) -> dict[str, Any]:
        table = self.table(name)
        return {
            "table_id": table.id,
            "code": code_at(table, self.at_ms),
            "code_salt": find_or(self.state, Seating(table.id)).code_salt,
            "expires_at_ms": self.at_ms + VISIT_MS,
            "business_day": DAY,
        }
