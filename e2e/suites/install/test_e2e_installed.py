"""The package, installed into an empty folder, contains everything for a single-machine bar."""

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
    """The program, installed as in the README into a new home folder with locked dependencies."""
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


def test_installed_bar_takes_an_order_and_keeps_it_after_sigkill(bar: ServedBar) -> None:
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


def test_serve_refuses_to_start_if_the_database_folder_is_missing(
    bar: ServedBar, tmp_path: Path
) -> None:
    bar.start("--bar=Zur Eule", "--email=olga@eule.example", password=PASSWORD)
    bar.end()
    (tmp_path / "counter" / "bar" / "node-1" / "postgres").rename(tmp_path / "elsewhere")
    assert "this bar's database is missing" in bar.refusal(exit_code=1)
