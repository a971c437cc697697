"""The service waits for network time after boot, with a fake `timedatectl`."""

import pytest

from bitebyte.home.time_sync import wait_for_time_sync


@pytest.mark.parametrize(
    ("ntp", "starts_s", "synced_s", "opens_s", "messages"),
    [
        pytest.param("yes", 20, 23, 23, 1, id="the network comes up"),
        pytest.param("yes", 117, 999, 120, 2, id="no internet"),
        pytest.param("yes", 20, 10, 20, 0, id="already set"),
        pytest.param("yes", 500, 999, 500, 0, id="a later restart"),
        pytest.param("no", 20, 999, 20, 0, id="network time is off"),
    ],
)
def test_the_bar_opens_once_the_clock_is_set_or_two_minutes_after_boot(
    tmp_path, monkeypatch, *, ntp, starts_s, synced_s, opens_s, messages
):
    program, elapsed, said = tmp_path / "timedatectl", [], []

    def advance(seconds):
        elapsed.append(seconds)
        synced = "yes" if sum(elapsed) >= synced_s else "no"
        program.write_text(f"#!/bin/sh\necho NTP={ntp}\necho NTPSynchronized={synced}\n")

    advance(starts_s)
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    wait_for_time_sync(said.append, lambda: sum(elapsed), advance)
    assert (sum(elapsed), len(said)) == (opens_s, messages)
