"""One package, installed in an empty folder: everything that a bar on one machine needs."""

import os
import re
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.api.bar import PASSWORD, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.served_bar import ServedBar

pytestmark = pytest.mark.part("cluster", order=5)


README = REPOSITORY / "README.md"


@pytest.fixture(scope="module")
def program(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Installed as the README says, in a home of its own, with the packages of the lock file."""
    home = tmp_path_factory.mktemp("home")
    lock = (REPOSITORY / "requirements.lock").read_text()
    versions = home / "versions.txt"
    versions.write_text(
        "".join(f"{version}\n" for version in re.findall(r"^\S+==[^\s\\]+", lock, re.M))
    )
    python = Path(sys.executable).resolve().parent
    for line in ("python3 -m venv ~/bitebyte", "~/bitebyte/bin/pip install ."):
        run_line(
            command_from_page(README, line),
            HOME=str(home),
            PATH=f"{python}:{os.environ['PATH']}",
            PIP_CONSTRAINT=str(versions),
            PIP_COMPILE="false",  # The node compiles the few modules that it imports.
        )
    serve = command_from_page(README, "~/bitebyte/bin/bitebyte serve")
    return Path(serve.replace("~", str(home)).removesuffix(" serve"))


@pytest.fixture
def bar(program: Path, tmp_path: Path) -> Iterator[ServedBar]:
    folder = tmp_path / "counter"
    folder.mkdir()
    served = ServedBar(program, folder)
    yield served
    served.end()


def test_a_bar_opens_sells_and_remembers_through_a_power_cut(bar: ServedBar) -> None:
    bar.start("--bar=Zur Eule", "--email=olga@eule.example", password=PASSWORD)
    assert f"{bar.url}/bars/zur-eule" in bar.output
    assert "BiteByte" in httpx.get(f"{bar.url}/bars/zur-eule").text, "the site is in the package"
    with Client(bar.url) as owner:
        owner.sign_in(email="olga@eule.example", password=PASSWORD)
        [own] = owner.expect(200, "GET", "/me")["bars"]
        assert (own["name"], own["currency"], own["role"]) == ("Zur Eule", "EUR", "owner")
    with Client(bar.url) as guest:
        stocked = open_bar(guest, slug="stocked")
        drink = next(iter(stocked.products.values()))
        body = {"lines": [{"product_id": drink, "quantity": 1}]}
        placed = guest.place_order(stocked.id, body, key="once")
        assert placed.status == 201
        bar.end(signal.SIGKILL)

        bar.start()
        again = guest.place_order(stocked.id, body, key="once")
        assert again.is_replay
        assert again.body["id"] == placed.body["id"]
    assert bar.end() == 0


def test_a_folder_without_its_database_is_no_new_bar(bar: ServedBar, tmp_path: Path) -> None:
    bar.start("--bar=Zur Eule", "--email=olga@eule.example", password=PASSWORD)
    bar.end()
    (tmp_path / "counter" / "bar" / "node-1" / "postgres").rename(tmp_path / "elsewhere")
    assert "this bar's database is missing" in bar.refusal(exit_code=1)
