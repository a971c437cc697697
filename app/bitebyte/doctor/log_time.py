"""Checks whether the running bar dates its orders in the future."""

from collections.abc import Iterator

from bitebyte.doctor.cluster_report import ClusterReport
from bitebyte.doctor.findings import Finding, problem


def log_time_findings(own: ClusterReport | None) -> Iterator[Finding]:
    if own is not None and own.future_log_time is not None:
        time = own.future_log_time
        yield problem(
            "clock",
            f"the bar's time is {time[:10]} {time[11:16]} UTC, which is ahead of this machine's "
            "clock: new orders get that date and do not expire",
            "If this machine's clock is wrong, correct it. Otherwise run `bitebyte clock reset`",
        )
