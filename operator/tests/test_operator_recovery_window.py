"""The status shows a recovery window only while it is true, and rewrites it rarely."""

import pytest
from decide_builders import NO_LEADER, NOW_S, barcluster, decided, observation, pods
from msgspec.structs import replace
from test_operator_hidden_failures import BACKED_UP, reporting, screens, warnings_of

from bitebyte_operator.decide.recovery_window import REFRESH_S
from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import BackupHealth, Observed, WindowReport
from bitebyte_operator.status import read_status, write_status
from bitebyte_operator.timestamps import to_text

NOW = int(NOW_S)
FIRST_S = NOW - 86_400


def seen(last_s: int, *, first_s: int = FIRST_S, problem: str | None = None) -> Observed:
    health = BackupHealth(made_at_ms=FIRST_S * 1000, problem=problem)
    window = WindowReport(first_s=first_s, last_s=last_s)
    return observation([reporting(pod, backups=health, recovery_window=window) for pod in pods(3)])


def shown(observed: Observed, before: Decision) -> tuple[float, float] | None:
    window = decided(BACKED_UP, observed, before.status).status.recovery_window
    return window and (window.first_s, window.last_s)


def test_status_and_plugin_show_the_window() -> None:
    decision = decided(BACKED_UP, seen(NOW))
    written = write_status(decision.status)
    first, last = to_text(FIRST_S), to_text(NOW)
    expected = {"store": "s3://bucket/owl", "firstTime": first, "lastTime": last}
    assert written["recoveryWindow"] == expected
    assert read_status({"status": written}) == decision.status
    for screen in screens(BACKED_UP, decision):
        assert f"Recovery window: {first} to {last}" in screen


def test_new_changes_rewrite_the_status_once_a_minute_and_an_idle_cluster_never() -> None:
    recent = decided(BACKED_UP, seen(NOW - REFRESH_S + 1))
    assert decided(BACKED_UP, seen(NOW), recent.status).status == recent.status
    older = decided(BACKED_UP, seen(NOW - REFRESH_S))
    assert decided(BACKED_UP, seen(NOW - REFRESH_S), older.status).status == older.status
    assert shown(seen(NOW), older) == (FIRST_S, NOW)


def test_a_window_that_has_shrunk_is_written_at_once() -> None:
    before = decided(BACKED_UP, seen(NOW))
    assert shown(seen(NOW, first_s=FIRST_S + 1), before) == (FIRST_S + 1, NOW)
    assert shown(seen(NOW - 1), before) == (FIRST_S, NOW - 1)


@pytest.mark.parametrize(
    "problem", ["failed", "store_shared", "unreachable", "store_taken", "damaged"]
)
def test_a_store_in_doubt_has_no_window(problem: str) -> None:
    window = shown(seen(NOW, problem=problem), decided(BACKED_UP, seen(NOW)))
    assert (window is not None) == (problem in ("failed", "store_shared"))


def test_window_outlasts_the_leader_but_not_a_change_of_store() -> None:
    before = decided(BACKED_UP, seen(NOW))
    leaderless = observation(members=NO_LEADER)
    assert shown(leaderless, before) == (FIRST_S, NOW)
    moved = barcluster(backup={"store": "s3://bucket/new", "secretName": "backups"})
    rolling = observation([replace(pod, backup_store="s3://bucket/owl") for pod in seen(NOW).pods])
    for observed in (leaderless, rolling):
        assert decided(moved, observed, before.status).status.recovery_window is None


def with_gap(from_s: int, to_s: int) -> Observed:
    window = WindowReport(first_s=to_s, last_s=NOW, gap_from_s=from_s, gap_to_s=to_s)
    return observation([reporting(pod, recovery_window=window) for pod in seen(NOW).pods])


def test_a_gap_that_a_later_backup_covers_is_named() -> None:
    decision = decided(BACKED_UP, with_gap(FIRST_S - 9, FIRST_S))
    assert read_status({"status": write_status(decision.status)}) == decision.status
    for text in (decision.status.condition("BackedUp").message, *screens(BACKED_UP, decision)):
        assert f"no time from {to_text(FIRST_S - 9)} to {to_text(FIRST_S)}" in text


def test_each_gap_warns_once_and_is_shown_until_it_expires() -> None:
    first, second = with_gap(FIRST_S - 9, FIRST_S), with_gap(NOW - 9, NOW)
    unusable, leaderless = seen(NOW, problem="unreachable"), observation(members=NO_LEADER)
    decision, counts = decided(BACKED_UP, seen(NOW)), list[int]()
    for observed in (first, first, unusable, first, leaderless, first, second, seen(NOW)):
        decision = decided(BACKED_UP, observed, decision.status)
        counts.append(warnings_of(decision).count("BackupLogGap"))
    assert counts == [1, 0, 0, 0, 0, 0, 1, 0]
    assert "gap" not in "".join(screens(BACKED_UP, decision))
