"""The choice among copies, compared with a model that knows every entry of every copy."""

from hypothesis import given
from hypothesis import strategies as st

from bitebyte.backup.copies import Choice, Copy, choose_copy, describe_risks, left_behind
from bitebyte.backup.store_survey import utc_text

UNREADABLE = Copy(kind="archive", place="store", problem="no route")


@st.composite
def outages(draw: st.DrawFn) -> dict[Copy, int]:
    """Returns copies, each with the number of committed entries that it really has."""
    terms = sorted(draw(st.lists(st.integers(1, 4), min_size=1, max_size=10)))
    ends, copies = st.integers(1, len(terms)), dict[Copy, int]()
    for name, held in enumerate(draw(st.lists(ends, min_size=1, max_size=3))):
        was_deposed = held == len(terms) or terms[held] > terms[held - 1]
        last = held + (draw(st.integers(0, 12)) if was_deposed else 0)
        volume = Copy(
            kind="volume", place=str(name), lineage="a", last_term=terms[held - 1], last_index=last
        )
        copies[volume] = held
    for held in draw(st.lists(ends, max_size=2)):
        archive = Copy(
            kind="archive", place="store", lineage="a", last_term=terms[held - 1], last_index=held
        )
        copies[archive] = held
    foreign = Copy(kind="archive", place="store", lineage="b", last_term=9, last_index=99)
    copies |= dict.fromkeys(draw(st.lists(st.sampled_from([foreign, UNREADABLE]))), 0)
    return dict(draw(st.permutations(list(copies.items()))))


@given(outages())
def test_chosen_copy_has_every_committed_entry_that_any_copy_has(held: dict[Copy, int]) -> None:
    choice = choose_copy(list(held), "left over")
    assert choice.newest is not None
    assert choice.survivor is not None
    assert held[choice.newest] == max(held.values())
    assert choice.survivor.kind == "volume"
    assert bool(choice.archive_index) == (held[choice.survivor] < max(held.values()))
    unknown = ["There may be newer data in archive store (unknown: no route)."]
    assert describe_risks(list(held), choice.newest) == (unknown if UNREADABLE in held else [])


def lineage(number: int, last: int, parent: int, shared: int, request: str) -> Copy:
    """A lineage with a higher number was in use later."""
    return Copy(
        kind="archive",
        place="store",
        lineage=str(number),
        last_index=last,
        last_change=utc_text(number * 1000),
        parent=str(parent),
        parent_index=shared,
        request=request,
    )


@given(st.lists(st.tuples(st.integers(1, 50), st.sampled_from(["kept", "", "other"]))), st.data())
def test_leftover_settings_get_the_newest_data_and_new_ones_say_what_they_leave(
    disasters: list[tuple[int, str]], data: st.DataObject
) -> None:
    history = [lineage(1, 900, 0, 0, ""), lineage(2, 20, 1, 10, "kept")]
    for number, (entries, request) in enumerate(disasters, start=3):
        end = history[-1].last_index
        history.append(lineage(number, end + entries, number - 1, end, request))
    is_source_elsewhere = data.draw(st.booleans())
    copies = data.draw(st.permutations(history[is_source_elsewhere:]))
    assert choose_copy(copies, "kept") == Choice(newest=history[-1])
    assert left_behind(copies, history[-1]) == ()
    assert choose_copy(copies, "deliberate") == choose_copy(copies) == Choice()
    assert left_behind(copies, lineage(1, 5, 0, 0, "")) == tuple(copies)


def test_a_test_restore_never_silently_replaces_the_lineage_that_it_branched_from() -> None:
    live, drill = lineage(2, 20, 1, 10, "kept"), lineage(3, 30, 2, 15, "drill")
    assert choose_copy([live, drill], "kept") == Choice(rivals=(live, drill))
