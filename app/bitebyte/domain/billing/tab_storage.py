"""How a tab is stored. Read and write tabs through this module only.

An order appends a `TabRound` and updates the `TabSummary`; it neither reads nor writes the `Tab`
row. Every other change writes that row whole, rounds included. So a tab is its row plus the rounds
of later versions. Below `ROUNDS_LEVEL` the row is all there is.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import ClassVar, Final

from msgspec.structs import replace

from bitebyte.domain.billing.parties import Seating
from bitebyte.domain.billing.tab import Tab, TabLine
from bitebyte.domain.billing.tab_summary import TabSummary, summarize
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.handlers import ReadSet
from bitebyte.domain.kernel.roster import CLUSTER_KEY, has_level
from bitebyte.domain.kernel.view import Rows, View, find, require

ROUNDS_LEVEL: Final = 8


class TabRound(Entity, frozen=True, array_like=True, gc=False):
    """The charges that one order added to an open tab. This row is immutable."""

    KIND: ClassVar[str] = "tab_round"
    tab_id: str
    tab_version: str
    """The tab version that this round produced. It is a string, like every part of a key."""
    lines: tuple[TabLine, ...]

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.tab_id, self.tab_version))


def with_rounds(row: Tab, rounds: Sequence[Sequence[TabLine]]) -> Tab:
    """Returns the full tab, built from its row and the lines of each later round."""
    if not rounds:
        return row
    tab = row.with_lines([line for lines in rounds for line in lines])
    return replace(tab, version=row.version + len(rounds))


def find_tab(view: View, tab_id: str) -> Tab | None:
    """Returns the full tab, including later rounds. Load `reads_tabs` first."""
    row = find(view, Tab, tab_id)
    return None if row is None else _whole(view, row, _stored_summary(view, tab_id))


def find_summary(view: View, tab_id: str) -> TabSummary | None:
    """Returns the tab's summary, computing it if none is stored. Load `reads_summaries` first."""
    summary = _stored_summary(view, tab_id)
    if summary is None and (row := find(view, Tab, tab_id)) is not None:
        return summarize(row)
    return summary


def all_tabs(rows: Iterable[Entity]) -> list[Tab]:
    """Returns every full tab, given all the rows of a state."""
    state = Rows()
    state.store(row for row in rows if isinstance(row, Tab | TabSummary | TabRound))
    tabs = (row for row in state.rows.values() if isinstance(row, Tab))
    return [_whole(state, row, find(state, TabSummary, row.id)) for row in tabs]


def store_tab(changes: Changeset, tab: Tab) -> None:
    """Stores a full tab and updates its summary."""
    changes.put(tab)
    if has_level(changes, ROUNDS_LEVEL):
        # Skip the lookup for a new tab, where it would cost a database read.
        changes.put(summarize(tab, find(changes, TabSummary, tab.id) if tab.lines else None))


def store_round(changes: Changeset, before: TabSummary, lines: Sequence[TabLine]) -> TabSummary:
    """Appends charges to an open tab."""
    after = before.with_lines(lines)
    if has_level(changes, ROUNDS_LEVEL):
        changes.put(after)
        changes.put(TabRound(after.id, str(after.version), tuple(lines)))
    else:
        changes.put(with_rounds(require(changes, Tab, after.id), [lines]))
    return after


def reads_tabs(view: View, tab_ids: Collection[str], beside: Iterable[Key] = ()) -> ReadSet:
    """Yields the keys that `find_tab` and `put_tab` read, with `beside` in the first round."""
    yield [*beside, CLUSTER_KEY, *map(Tab.at, tab_ids), *map(TabSummary.at, tab_ids)]
    keys = list[Key]()
    for row in filter(None, (find(view, Tab, tab_id) for tab_id in tab_ids)):
        versions = _later_versions(row, _stored_summary(view, row.id))
        keys += (TabRound.at(row.id, version) for version in versions)
        if row.table_id:
            keys.append(Seating.at(row.table_id))
    yield keys


def reads_summaries(view: View, tab_ids: Collection[str]) -> ReadSet:
    """Yields the keys that `find_summary` and `store_round` read."""
    yield [CLUSTER_KEY, *map(TabSummary.at, tab_ids)]
    yield [Tab.at(tab_id) for tab_id in tab_ids if _stored_summary(view, tab_id) is None]


def _stored_summary(view: View, tab_id: str) -> TabSummary | None:
    return find(view, TabSummary, tab_id) if has_level(view, ROUNDS_LEVEL) else None


def _later_versions(row: Tab, summary: TabSummary | None) -> Iterable[str]:
    return () if summary is None else map(str, range(row.version + 1, summary.version + 1))


def _whole(view: View, row: Tab, summary: TabSummary | None) -> Tab:
    versions = _later_versions(row, summary)
    return with_rounds(row, [require(view, TabRound, row.id, one).lines for one in versions])
