"""Checks that a dashboard panel shows a fault, by comparing its series with a calm period."""

from collections.abc import Iterator, Sequence
from typing import Final

from bitebyte_e2e.monitoring.fault_record import FaultRecord, Span
from bitebyte_e2e.monitoring.prometheus import Series
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.panels import Panel, Query

NOISE: Final = 0.25
"""A series has moved if it leaves its baseline range by this share of the range's largest value,
or of the panel's scale if that is larger."""

BRIEF: Final = 3
"""A new series must exist for this many seconds to count."""

LINES_TOLD_MAX: Final = 6
"""The maximum number of series in the failure message for one panel."""

Band = tuple[float, float]


def query_series(record: FaultRecord, query: Query, span: Span) -> list[Series]:
    return record.prometheus.query_range(query.expr, start_s=span.start_s, end_s=span.end_s)


def panel_violations(record: FaultRecord, panel: Panel) -> list[str]:
    """Lists the recorded faults to which the panel does not react as it declares."""
    return [
        claim for fault in record.faults for claim in panel_violations_for(record, panel, fault)
    ]


def panel_violations_for(record: FaultRecord, panel: Panel, fault: Fault) -> Iterator[str]:
    """Yields a message, with the panel's values, if it does not react to this fault as it
    declares."""
    if fault in panel.moved_by and not shows_fault(record, panel, fault):
        yield f'"{panel.title}" does not show that {fault.value}{_ranges(record, panel, fault)}'
    if fault in panel.unmoved_by and has_left_band(record, panel, fault):
        yield f'"{panel.title}" moves when {fault.value}{_ranges(record, panel, fault)}'


def shows_fault(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Returns whether the panel looks different during the fault than before it."""
    return has_series_changed(record, panel, fault) or has_left_band(record, panel, fault)


def has_series_changed(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Returns whether a series appeared or disappeared during the fault. A missing series alone
    does not prove a fault, because a scrape can time out on a busy machine."""
    before, during = record.faults[fault]
    calm, now = bands(record, panel, before), bands(record, panel, during)
    new = bands(record, panel, during, values_min=BRIEF).keys()
    return bool(calm.keys() - now.keys() or new - bands(record, panel, before, values_min=1).keys())


def has_left_band(record: FaultRecord, panel: Panel, fault: Fault) -> bool:
    """Returns whether a series left its baseline range during the fault."""
    before, during = record.faults[fault]
    calm, now = bands(record, panel, before), bands(record, panel, during)
    return any(_is_outside(now[key], calm[key], panel.scale) for key in calm.keys() & now.keys())


def bands(
    record: FaultRecord, panel: Panel, span: Span, *, values_min: float | None = None
) -> dict[str, Band]:
    """Returns the value range of each series that exists for `values_min` seconds, or half the
    span by default. This skips series that have just ended but are still drawn."""
    if values_min is None:
        values_min = (span.end_s - span.start_s) / 2
    return {
        f"{query.legend} {sorted(series.labels.items())}": _band(series.values)
        for query in panel.queries
        for series in query_series(record, query, span)
        if len(series.values) >= values_min
    }


def _ranges(record: FaultRecord, panel: Panel, fault: Fault) -> str:
    """Describes each series' value range before and during the fault."""
    before, during = record.faults[fault]
    calm = bands(record, panel, before, values_min=1)
    now = bands(record, panel, during, values_min=1)
    names = sorted(calm.keys() | now.keys())[:LINES_TOLD_MAX]
    return "".join(f"\n    {name}: {_text(calm, name)}, then {_text(now, name)}" for name in names)


def _text(found: dict[str, Band], name: str) -> str:
    return "to".join(f" {value:.4g} " for value in found[name]).strip() if name in found else "none"


def _band(values: Sequence[float]) -> Band:
    """Returns the range without the lowest and highest value, since one sample may be noise."""
    ordered = sorted(values)
    inner = ordered[1:-1] or ordered
    return inner[0], inner[-1]


def _is_outside(now: Band, calm: Band, scale: float) -> bool:
    margin = NOISE * max(*map(abs, calm), scale)
    return now[0] < calm[0] - margin or now[1] > calm[1] + margin
