"""Where tables do not share tabs, a registered customer's tab follows them from seat to seat."""

from msgspec.structs import replace

from bitebyte.domain.bars.guests import Guest
from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.billing.parties import Party, party_id_of, party_of
from bitebyte.domain.billing.party_seating import open_summary
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.billing.tab import Tab, TabHolder
from bitebyte.domain.billing.tab_access import reader_ids
from bitebyte.domain.billing.tab_storage import reads_tabs
from bitebyte.domain.billing.tab_writer import TabWriter
from bitebyte.domain.billing.till import Till
from bitebyte.domain.kernel.handlers import ReadSet
from bitebyte.domain.kernel.view import View, find_or, require


def personal_tab(books: TabWriter) -> Tab | None:
    """Returns the actor's open tab, if it began with their drink and nobody else shares it."""
    tab = None if books.settings.terms.shares_by_table else books.held_by(books.actor_id)
    if tab and reader_ids(tab) == {books.actor_id} == {tab.line(1).customer_id}:
        return tab
    return None


def bring_tab(books: TabWriter, tab: Tab, seat: Guest | None) -> None:
    """Moves the actor's tab to their new seat, or takes it off its table if they have none."""
    changes = books.changes
    if (left := party_of(changes, tab)).tab_id == tab.id:
        changes.put(replace(left, tab_id=""))
    if seat is None:
        party = Party(changes.next_id(), books.bar_id, books.at_ms, tab.id)
        changes.put(party)
        tab = replace(tab, party_id=party.id, table_id="", table_name="")
    else:
        tab = replace(
            tab, party_id=seat.party_id, table_id=seat.table_id, table_name=seat.table_name
        )
    books.put_tab(tab)
    books.hold(books.actor_id, tab.id)


def reads_personal_tab(view: View, bar_id: str, account_id: str) -> ReadSet:
    """Yields the keys that this module's functions read."""
    holder = TabHolder(bar_id, account_id)
    yield [holder.key, TabSettings.at(bar_id), Till.at(bar_id), BarMember.at(bar_id, account_id)]
    if tab_id := find_or(view, holder).tab_id:
        yield from reads_tabs(view, [tab_id])
        if open_summary(view, tab_id):
            yield [Party.at(party_id_of(require(view, Tab, tab_id)))]
