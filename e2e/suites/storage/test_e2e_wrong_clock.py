"""A bar at home starts once with a clock that is three years ahead."""

import os
import shlex
import time
from datetime import datetime
from pathlib import Path

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.manual.runbook_shell import command_from_message, command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.served_bar import ServedBar
from bitebyte_soak.fast_clock import FastClock

PAGE = REPOSITORY / "docs" / "operating" / "troubleshooting.md"
PROGRAMS = REPOSITORY / ".venv" / "bin"
YEAR_S = 365 * 24 * 3600


def ahead_s(served: ServedBar, bar: Bar, key: str) -> float:
    """Places an order and returns how many seconds in the future it is dated."""
    with Client(served.url) as owner:
        credentials = {"email": bar.merchant_email, "password": PASSWORD}
        owner.token = owner.expect(201, "POST", "/session", json=credentials)["token"]
        body = {"lines": [{"product_id": next(iter(bar.products.values())), "quantity": 1}]}
        placed = owner.place_order(bar.id, body, key=key)
    assert placed.status == 201, placed.content
    return datetime.fromisoformat(placed.body["placed_at"]).timestamp() - time.time()


def test_doctor_recommends_a_clock_reset_that_corrects_order_times(tmp_path: Path) -> None:
    folder, clock, program = tmp_path / "counter", FastClock(tmp_path), tmp_path / "bitebyte"
    folder.mkdir()
    program.write_text(f'#!/bin/sh\nexec {shlex.join(clock.launcher)} {PROGRAMS}/bitebyte "$@"\n')
    program.chmod(0o755)
    right, wrong = ServedBar(PROGRAMS / "bitebyte", folder), ServedBar(program, folder)

    def type_there(line: str) -> str:
        return run_line(line, folder=folder, PATH=f"{PROGRAMS}:{os.environ['PATH']}")

    try:
        right.start("--bar=Zur Eule", "--email=olga@eule.example", password=PASSWORD)
        with Client(right.url) as client:
            bar = open_bar(client, slug="stocked")
        right.end()

        clock.set_time(3 * YEAR_S)
        try:
            wrong.start()
            assert ahead_s(wrong, bar, "wrong") > 2 * YEAR_S
        finally:
            wrong.end()

        right.start()
        assert ahead_s(right, bar, "corrected") > 2 * YEAR_S
        doctor = f"bitebyte doctor --data bar --listen {right.url.removeprefix('http://')} || true"
        reset = command_from_message(type_there(doctor), "bitebyte clock reset")
        assert reset == command_from_page(PAGE, "bitebyte clock reset")
        print(type_there(f"{reset} --data bar --yes"))
        assert abs(ahead_s(right, bar, "reset")) < 60
        assert "clock reset" not in type_there(doctor)
    finally:
        right.end()
