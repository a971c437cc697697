"""What a board consists of, in the words of its readers; `grafana` turns it into Grafana's JSON."""

import enum
from dataclasses import dataclass
from typing import Final

from bitebyte_monitoring.faults import Fault

COLUMNS: Final = 24
"""Of Grafana's grid. Below 769 px it puts all panels into one column, in reading order."""


MEMBER_NAME: Final = "{{instance}} {{namespace}}"
"""Legend of a member, and below of a peer. On Kubernetes `instance` is the pod's name, which begins
with the bar's; elsewhere there is no namespace."""
PEER_NAME: Final = "{{peer}} {{namespace}}"


class Unit(enum.StrEnum):
    """Grafana's names of the units that are in use."""

    COUNT = "short"
    SECONDS = "s"
    HOURS = "h"
    BYTES = "bytes"
    RATIO = "percentunit"
    PER_SECOND = "ops"
    PER_MINUTE = "opm"
    BYTES_PER_SECOND = "Bps"
    YES_NO = "bool_yes_no"
    MOMENT = "dateTimeAsIso"


class Drawing(enum.Enum):
    """How a panel shows its numbers."""

    LINES = enum.auto()
    STACKED = enum.auto()
    NUMBER = enum.auto()
    """As of now, large."""
    TILES = enum.auto()
    """A number for each series as of now, large, with its legend."""
    NAME = enum.auto()
    """The legend of whatever series there is now, with the word that `states` gives its value."""
    STATES = enum.auto()
    HEATMAP = enum.auto()
    BARS = enum.auto()
    """One for each series, as of now, the legend before it."""


@dataclass(frozen=True)
class Query:
    """One PromQL expression. `legend` may use its labels, as `{{instance}}`."""

    expr: str
    legend: str = ""
    has_exemplars: bool = False
    """Dots that lead to traces; for histograms that carry them."""


@dataclass(frozen=True)
class Threshold:
    """From this value on the panel has another color."""

    value: float
    color: str


def orange(value: float) -> Threshold:
    return Threshold(value, "orange")


def green(value: float) -> Threshold:
    """For numbers of which more is better."""
    return Threshold(value, "green")


def red(value: float) -> Threshold:
    return Threshold(value, "red")


@dataclass(frozen=True)
class Panel:
    """A question and its answer."""

    title: str
    """What is measured; short enough for a phone."""
    question: str
    """What the panel answers. It opens the description."""
    bad: str
    """What the picture looks like when something is wrong, and what that means."""
    queries: tuple[Query, ...]
    moved_by: tuple[Fault, ...]
    """Each of these changes the picture. A test causes them."""
    unmoved_by: tuple[Fault, ...] = ()
    """None of these does: what tells the faults apart."""
    unit: Unit = Unit.COUNT
    drawing: Drawing = Drawing.LINES
    thresholds: tuple[Threshold, ...] = ()
    lowest_color: str = "green"
    """Below the first threshold."""
    scale: float = 0
    """The axis reaches at least so far: what is much less is noise, and has to look like it."""
    runbook: str = ""
    """The alert whose runbook helps."""
    states: tuple[tuple[float, str, str], ...] = ()
    """For values that are names: number, word, color."""
    nothing: str = "none"
    """Written where there is no series: often that is good news."""
    nothing_color: str = "text"
    """The colour of `nothing` in a stat or bar gauge. It is neutral unless no data is a fault."""
    width: int = 8
    height: int = 8

    @property
    def description(self) -> str:
        """What the `i` in the corner of the panel says."""
        if not self.moved_by:
            return f"{self.question} {self.bad}"
        causes = " or when ".join(fault.value for fault in self.moved_by)
        return f"{self.question} {self.bad} Changes when {causes}."


@dataclass(frozen=True)
class Row:
    """Panels under a heading: symptoms first, causes after them."""

    title: str
    panels: tuple[Panel, ...]


@dataclass(frozen=True)
class Board:
    """One dashboard. `uid` is its address for ever: alerts and bookmarks hold it."""

    uid: str
    title: str
    question: str
    """What its reader wants to know."""
    rows: tuple[Row, ...]
    job: str = "bitebyte"
    """Whose metrics it shows: `job` of the scrape configuration."""

    @property
    def panels(self) -> tuple[Panel, ...]:
        return tuple(panel for row in self.rows for panel in row.panels)
