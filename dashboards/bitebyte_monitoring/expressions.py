"""PromQL that all boards and alerts write in the same way."""

import re
from typing import Final

NODES: Final = "bitebyte"
"""`job` of the members."""
OPERATORS: Final = "bitebyte-operator"
"""`job` of the operators."""

CLUSTER: Final = "namespace, barcluster"
"""What tells one bar from another. Outside Kubernetes both may be missing: then all is one bar."""
MEMBER: Final = f"{CLUSTER}, instance"
"""What tells one member from another: two bars may have members of the same name."""

HOLD: Final = "12m"
"""How long an alert remembers a value whose series has vanished. This outlasts Kubernetes' longest
restart back-off (5m) and the wait of the alerts that take over (up to 10m). It is shorter than
MemberNotReady's wait, which a member's last scrape before a shutdown would otherwise satisfy."""
_HOLD_STEP: Final = "15s"

_SELECTOR: Final = re.compile(r"\w+\{[^}]*\}")
_WINDOW: Final = re.compile(r"\[(\d+)([smhd])")
_SECONDS: Final = {"s": 1, "m": 60, "h": 3600, "d": 86400}


def of_members(metric: str, **labels: str) -> str:
    """The series of the members that the board's reader has chosen. A value that begins with `~` is
    a pattern."""
    return of_bar(metric, instance="~$instance", **labels)


def of_bar(metric: str, **labels: str) -> str:
    """The same of whole bars: for what only makes sense with all members."""
    chosen = {"namespace": "~$namespace", "barcluster": "~$barcluster"}
    return selected(metric, job=NODES, **chosen, **labels)


def of_recorded(series: str) -> str:
    """The same of what a rule keeps for whole bars."""
    return selected(series, namespace="~$namespace", barcluster="~$barcluster")


def of_operators(metric: str, **labels: str) -> str:
    """The series of the operators."""
    return selected(metric, job=OPERATORS, **labels)


def of_barcluster(metric: str, **labels: str) -> str:
    """What the operator says of each bar, under the names that the members' own series have."""
    series = selected(metric, job=OPERATORS, **labels)
    told = f"max by (resource_namespace, resource_name) ({series})"
    named = f'label_replace({told}, "namespace", "$1", "resource_namespace", "(.*)")'
    return f'label_replace({named}, "barcluster", "$1", "resource_name", "(.*)")'


def selected(metric: str, **labels: str) -> str:
    """Series by their labels; a value that begins with `~` is a pattern."""
    matchers = (
        f'{name}=~"{value[1:]}"' if value.startswith("~") else f'{name}="{value}"'
        for name, value in labels.items()
    )
    return f"{metric}{{{','.join(matchers)}}}"


def per_bar(series: str, *by: str) -> str:
    """The highest number in each bar, by these labels: of the replicated state all members show the
    same, so it counts once. Of several bars, numbers can be added up."""
    return f"max by ({', '.join((CLUSTER, *by))}) ({series})"


def held(value: str) -> str:
    """Returns the current value or, for a series that has vanished within HOLD, its last one.

    Without this, a restart would resolve an alert and begin its wait again. Compare the result, not
    the argument, so that a recovery counts at once. Aggregate over members inside the argument, so
    that a dead member's last value does not outvote the others.
    """
    if _SELECTOR.fullmatch(value):
        return f"last_over_time({value}[{HOLD}])"
    return f"last_over_time(({value})[{HOLD}:{_HOLD_STEP}])"


def rate(series: str) -> str:
    """Per second, over as long as the zoom allows."""
    return f"rate({series}[$__rate_interval])"


def quantile(share: float, buckets: str, *by: str) -> str:
    """Of a histogram's `_bucket` series, added up by these labels; nothing, and no NaN, where it
    counted nothing."""
    added_up = f"sum by ({', '.join(('le', *by))}) ({rate(buckets)})"
    return f"histogram_quantile({share}, {added_up}) > 0"


def mean(histogram: str, *by: str) -> str:
    """Average of what a histogram counted; nothing where it counted nothing."""
    name, matchers = histogram.split("{", 1)
    group = f"sum by ({', '.join(by)}) " if by else "sum"
    total = f"{group}({rate(f'{name}_sum{{{matchers}')})"
    return f"{total} / ({group}({rate(f'{name}_count{{{matchers}')}) > 0)"


def seconds(duration: str) -> float:
    """Of a duration as Prometheus writes it, in one unit: `5m`."""
    return int(duration[:-1]) * _SECONDS[duration[-1]]


def hastened(expr: str, factor: float) -> str:
    """The same with every window this many times shorter, but at least five seconds: for a test
    whose faults last seconds where real ones last minutes."""

    def shorter(window: re.Match[str]) -> str:
        return f"[{max(5, round(seconds(window[1] + window[2]) / factor))}s"

    return _WINDOW.sub(shorter, expr).replace(f":{_HOLD_STEP}]", ":1s]")
