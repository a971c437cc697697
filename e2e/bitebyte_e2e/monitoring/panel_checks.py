"""Checks that a dashboard panel shows a fault, by comparing its series with a calm period."""

from collections.abc import Iterator, Sequence
from typing import Final

from bitebyte_e2e.monitoring.fault_record import FaultRecord, Span
from bitebyte_e2e.monitoring.prometheus import Series
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.panels import Panel, Query

NOISE: Final = 0.25
"""A line has moved when it leaves the band of its calm time by this share of the band's top, or of
the panel's scale if that is more."""

BRIEF: Final = 3
"""Seconds for which a new line has to be there."""

LINES_TOLD_MAX: Final = 6
"""Of a panel that did not keep its word: enough to see why."""

Band = tuple[float, float]


def query_series(record: FaultRecord, query: Query, span: Span) -> list[Series]:
    """The lines that the query draws in that time."""
    return record.prometheus.query_range(query.expr, start_s=span.start_s, end_s=span.end_s)


def panel_violations(record: FaultRecord, panel: Panel) -> list[str]:
    """What the panel says of all the faults that were there, and is not so."""
    return [
        claim for fault in record.faults for claim in panel_violations_for(record, panel, fault)
    ]


def panel_violations_for(record: FaultRecord, panel: Panel, fault: Fault) -> Iterator[str]:
    """The same of one of them, with the lines that say so."""
    if fault in panel.moved_by and not shows_fault(record, panel, fault):
        yield f'"{panel.title}" does not show that {fault.value}{_told(record, panel, fault)}'
    if fault in panel.unmoved_by and has_left_band(record, panel, fault):
        yield f'"{panel.title}" moves when {fault.value}{_told(record, panel, fault)}'


def shows_fault(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Whether anything in the panel is different from before the fault."""
    return has_series_changed(record, panel, fault) or has_left_band(record, panel, fault)


def has_series_changed(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Whether there are other lines than before. A missing line alone is no proof of a
    fault: on a busy machine Prometheus may not have got an answer in time."""
    before, during = record.faults[fault]
    calm, now = bands(record, panel, before), bands(record, panel, during)
    new = bands(record, panel, during, values_min=BRIEF).keys()
    return bool(calm.keys() - now.keys() or new - bands(record, panel, before, values_min=1).keys())


def has_left_band(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Whether a line left its band when the fault was there."""
    before, during = record.faults[fault]
    calm, now = bands(record, panel, before), bands(record, panel, during)
    return any(_is_outside(now[key], calm[key], panel.scale) for key in calm.keys() & now.keys())


def bands(
    record: FaultRecord, panel: Panel, span: Span, *, values_min: float | None = None
) -> dict[str, Band]:
    """How low and how high each line is that is there for half of the time, or for so many
    seconds: one that has just ended is still drawn for a moment."""
    if values_min is None:
        values_min = (span.end_s - span.start_s) / 2
    return {
        f"{query.legend} {sorted(series.labels.items())}": _band(series.values)
        for query in panel.queries
        for series in query_series(record, query, span)
        if len(series.values) >= values_min
    }


def _told(record: FaultRecord, panel: Panel, fault: Fault) -> str:
    """Lowest and highest value of each line, before and during the fault."""
    before, during = record.faults[fault]
    calm = bands(record, panel, before, values_min=1)
    now = bands(record, panel, during, values_min=1)
    names = sorted(calm.keys() | now.keys())[:LINES_TOLD_MAX]
    return "".join(f"\n    {name}: {_text(calm, name)}, then {_text(now, name)}" for name in names)


def _text(found: dict[str, Band], name: str) -> str:
    return "to".join(f" {value:.4g} " for value in found[name]).strip() if name in found else "none"


def _band(values: Sequence[float]) -> Band:
    """Without the lowest and the highest: a single second is an accident of the machine."""
    ordered = sorted(values)
    inner = ordered[1:-1] or ordered
    return inner[0], inner[-1]


def _is_outside(now: Band, calm: Band, scale: float) -> bool:
    margin = NOISE * max(*map(abs, calm), scale)
    return now[0] < calm[0] - margin or now[1] > calm[1] + margin
