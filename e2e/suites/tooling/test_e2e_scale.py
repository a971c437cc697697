"""The commands of the capacity and sharding pages, the copied bars, and the model of a move."""

import json
from pathlib import Path

import pytest
from bench.large_cluster import STEPS, Size, grow, token_of
from bench.saturday.move import Broken, Move
from bench.saturday.protocol import Directory, Home

from bitebyte_e2e.client import Client
from bitebyte_e2e.cluster import running_cluster
from bitebyte_e2e.runbook_shell import of_page, type_line
from bitebyte_e2e.walkthrough import REPOSITORY

PAGE = REPOSITORY / "docs" / "reference" / "scale.md"
SHARDING = REPOSITORY / "docs" / "internals" / "sharding.md"


@pytest.mark.parametrize(
    "command",
    [
        ".venv/bin/python -m bench.large --no-backup",
        ".venv/bin/python -m bench.served --bars 400 600 800",
    ],
)
def test_what_measures_for_minutes_begins(command: str) -> None:
    usage = type_line(f"{of_page(PAGE, command)} --help")
    assert all(word in usage for word in command.split()[3:] if not word.isdigit())


def test_the_page_says_what_the_simulation_prints() -> None:
    printed = type_line(of_page(SHARDING, ".venv/bin/python -m bench.saturday"))
    assert "10,000 bars" in printed
    assert " ".join(printed.split()) in " ".join(SHARDING.read_text().split())


def test_copied_bars_serve_their_guests_at_all_nodes(tmp_path: Path) -> None:
    with running_cluster(tmp_path, seed=1) as cluster:
        grown = grow(cluster, Size(bars=2, products_per_bar=24, accounts=16, orders=50))
        for number, url in enumerate(cluster.urls.values()):
            guest = Client(url, token=token_of("customer", 1))
            with guest, Client(url, token=token_of("merchant", 1)) as owner:
                bar, body = grown.bar_path(1).rpartition("/")[2], grown.order_body(1, number)
                order = guest.place_order(bar, json.loads(body), key=f"copied-{number}").body
                for step in STEPS:
                    order = owner.transition(order, step).body
                assert order["status"] == "completed"


def move_often() -> None:
    for seed in range(100):
        Move(seed, fault_share=0.1).play()


def test_a_bar_that_moves_among_faults_keeps_every_order_once() -> None:
    move_often()


def _place_again(home: Home, key: int) -> int | None:
    if not home.is_open:
        return None
    home.orders.append(key)
    return len(home.orders) - 1


def _decide_again(directory: Directory, epoch: int, *, moves: bool) -> bool:
    directory.outcomes[epoch] = moves
    return moves


@pytest.mark.parametrize(
    ("owner", "name", "mistake"),
    [
        pytest.param(Home, "admits", lambda *_: True, id="late commands count"),
        pytest.param(Home, "seal", lambda home, _: list(home.orders), id="the source stays open"),
        pytest.param(Home, "store", lambda *_: True, id="nothing is copied"),
        pytest.param(Home, "place", _place_again, id="keys are forgotten"),
        pytest.param(Directory, "decide", _decide_again, id="the last word counts"),
    ],
)
def test_a_mistake_in_the_protocol_is_found(
    owner: type, name: str, mistake: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(owner, name, mistake)
    with pytest.raises(Broken, match="seed"):
        move_often()
