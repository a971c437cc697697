"""The command with which an owner changes the start time of the business day."""

from typing import Final

from bitebyte.domain.bars.bar_commands import refuse_day_begin
from bitebyte.domain.bars.business_days import BusinessDays, is_business_day, is_day_begin
from bitebyte.domain.bars.membership import BarMember, refuse_unless_owner
from bitebyte.domain.kernel.changeset import Changeset, accept, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.preconditions import Unchanged
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.view import View, find_or


class SetDayBegin(Command[BusinessDays], frozen=True, gc=False, tag="set_day_begin", kw_only=True):
    """Sets the start time of business days from `from_day` on, and returns `BusinessDays`.

    The service chooses a day that has not begun under either the old or the new start time.
    Refused: bar_not_found, owner_required, invalid_bar.
    """

    bar_id: str
    day_begins_at: str
    from_day: str
    unchanged: Unchanged = ()


def set_day_begin(view: View, command: SetDayBegin) -> Applied[BusinessDays]:
    refusal = refuse_unless_owner(view, command.bar_id, command.actor_id)
    if refusal is not None:
        return refusal
    if not is_day_begin(command.day_begins_at):
        return refuse_day_begin()
    if not is_business_day(command.from_day):
        return refuse(
            "invalid_bar",
            "Since when is not a day.",
            errors=(FieldError("/day_begins_from", "must be a day, such as `2026-12-31`"),),
        )
    before = find_or(view, BusinessDays(command.bar_id))
    after = before.with_begin(command.day_begins_at, command.from_day)
    if after == before:
        return accept(before)
    changes = Changeset(view, command.id)
    changes.put(after)
    return changes.close(after)


def _reads_set_day_begin(view: View, command: SetDayBegin) -> ReadSet:
    yield [
        BarMember.at(command.bar_id, command.actor_id),
        BusinessDays.at(command.bar_id),
    ]


HANDLERS: Final = (
    handles(
        SetDayBegin,
        set_day_begin,
        reads=_reads_set_day_begin,
        area="account",
        audit=BusinessDays,
        level=3,
    ),
)
