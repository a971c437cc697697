"""The machine of a bar at home is lost with its disk. Another one and the backups are left."""

import os
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_e2e.bar import PASSWORD, open_bar
from bitebyte_e2e.client import Client
from bitebyte_e2e.reader import of_message, of_page, type_line
from bitebyte_e2e.served_bar import ServedBar
from bitebyte_e2e.waiting import wait_until
from bitebyte_e2e.walkthrough import REPOSITORY

PAGE = REPOSITORY / "docs" / "operating" / "backup.md"
RESTORE_PAGE = PAGE.with_name("restore.md")
PROGRAMS = REPOSITORY / ".venv" / "bin"
BACKUP_PASSWORD = "four horses in a barn"


@pytest.fixture
def bar(tmp_path: Path) -> Iterator[ServedBar]:
    """Its folder is `bar` in `counter`."""
    (tmp_path / "counter").mkdir()
    served = ServedBar(PROGRAMS / "bitebyte", tmp_path / "counter")
    yield served
    served.end()


def _type(folder: Path, line: str) -> str:
    """In the folder of the machine, about the bar there."""
    return type_line(
        f"{line} --data bar",
        folder=folder / "counter",
        PATH=f"{PROGRAMS}:{os.environ['PATH']}",
        BITEBYTE_BACKUP_PASSWORD=BACKUP_PASSWORD,
    )


def test_the_bar_comes_back_on_another_machine(bar: ServedBar, tmp_path: Path) -> None:
    disk = tmp_path / "disk"
    bar.start("--bar=Zur Eule", "--email=olga@eule.example", password=PASSWORD)
    create = of_page(PAGE, "bitebyte backup create --store /media/backups/bar")
    assert "Backups are now automatic" in _type(
        tmp_path, create.replace("/media/backups/bar", str(disk))
    )
    with Client(bar.url) as guest:
        wait_until(lambda: any(disk.glob("*/log/*")), what="the bar to go on itself", timeout_s=60)
        stocked = open_bar(guest, slug="stocked")
        drink = next(iter(stocked.products.values()))
        body = {"lines": [{"product_id": drink, "quantity": 1}]}
        placed = guest.place_order(stocked.id, body, key="once")
        assert placed.status == 201
        assert placed.index is not None
        wait_until(lambda: _copied_index(disk) >= placed.index, what="its copy", timeout_s=60)
    bar.end(signal.SIGKILL)
    shutil.rmtree(tmp_path / "counter" / "bar")

    restore = of_page(RESTORE_PAGE, "bitebyte backup restore --store /media/backups/bar")
    told = _type(tmp_path, restore.replace("/media/backups/bar", str(disk)))
    assert of_message(told, "bitebyte serve") == "bitebyte serve"
    bar.start()
    with Client(bar.url) as guest:
        guest.sign_in(email=stocked.merchant_email, password=PASSWORD)
        again = guest.place_order(stocked.id, body, key="once")
        assert again.is_replay, "a phone that never got the answer asks again"
        assert again.body["id"] == placed.body["id"]
    assert "verified by a test restore" in _type(tmp_path, of_page(PAGE, "bitebyte backup list"))


def _copied_index(disk: Path) -> int:
    return max((int(path.name.partition("-")[2]) for path in disk.glob("*/log/*")), default=0)
