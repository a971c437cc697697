"""A home cluster grows from one machine to three and back under load, using the commands that
the program prints. The machines are network namespaces, so the tests need root."""

import json
import re
import signal
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar, register_customers, zone_at_noon
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.manual.runbook_shell import command_from_message, command_from_page
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.home_network import (
    HomeNetwork,
    Machine,
    RunningCommand,
    running_home_network,
)
from bitebyte_e2e.orders import checks
from bitebyte_e2e.orders.node_states import node_state
from bitebyte_e2e.orders.workload import Workload
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("home-network")


AT_HOME = REPOSITORY / "docs" / "installing" / "at-home.md"
REPLACE = REPOSITORY / "docs" / "operating" / "replace-a-node.md"
SCALING = REPOSITORY / "docs" / "operating" / "scaling.md"

CUSTOMERS = 6
ENOUGH = 30
"""The number of orders that must be confirmed after each step."""
OPEN = "The bar is open"
CLUSTER, MEMBER = 4711, 815
FORMER_NODE = f"""bitebyte node --name=node-1 --cluster-id={CLUSTER} --bootstrap --insecure-cookie \
--member=node-1={MEMBER}@127.0.0.1:7080 --data-dir=.local/share/bitebyte/node-1 \
--peer-listen=127.0.0.1:7080 --admin-listen=127.0.0.1:9080 --http-listen=0.0.0.0:8080"""
"""The command that `bitebyte serve` ran before it supported several machines."""


@pytest.fixture
def home(tmp_path: Path) -> Iterator[HomeNetwork]:
    with running_home_network(tmp_path) as made:
        yield made


def open_former_folder(machine: Machine) -> tuple[Bar, str, list[str]]:
    """Creates a stocked bar in a data folder with the old single-machine layout."""
    node = machine.start(FORMER_NODE)
    wait_until(lambda: machine.is_ready, what="the former program serves", timeout_s=60)
    with Client(machine.url) as client:
        bar = open_bar(client, slug="night-owl", timezone=zone_at_noon())
        merchant = str(client.token)
        customers = register_customers(client, slug="night-owl", count=CUSTOMERS)
    assert node.end() == 0
    identity = {"format": "bitebyte-home", "format_version": 1, "has_served": True}
    identity |= {"cluster_id": CLUSTER, "member_id": MEMBER}
    folder = machine.home / ".local" / "share" / "bitebyte"
    (folder / "identity.json").write_text(json.dumps(identity))
    return bar, merchant, customers


def invite(
    host: Machine, guest: Machine, promise: str, line: str = "bitebyte invite"
) -> RunningCommand:
    """Runs the invite command on `host`, then the join command that it prints on `guest`."""
    begun_ns = time.monotonic_ns()
    inviting = host.start(command_from_page(REPLACE if "--replace" in line else AT_HOME, line))
    joining = guest.start(inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n"))
    inviting.wait_for_output(promise)
    inviting.process.wait_exit(0)
    joining.wait_for_output(OPEN)
    print(f"{guest.name} counts after {(time.monotonic_ns() - begun_ns) / 1e9:.1f} s")
    return joining


def wait_for_orders(workload: Workload) -> None:
    history = workload.history
    enough = history.confirmed_count() + ENOUGH
    wait_until(lambda: history.confirmed_count() >= enough, what="orders", timeout_s=60)


@pytest.mark.timeout(600)
def test_growing_from_one_machine_to_three_and_back_loses_no_order(home: HomeNetwork) -> None:
    counter, kitchen = home.machine("counter"), home.machine("kitchen")
    bar, merchant, customers = open_former_folder(counter)
    serving = counter.start("bitebyte serve")
    serving.wait_for_output(OPEN)
    open_at = {"counter": counter.url}
    workload = Workload(
        urls=lambda: dict(open_at),
        bar=bar,
        customer_tokens=customers,
        merchant_token=merchant,
        seed=7,
    )

    with workload:
        wait_for_orders(workload)
        second = invite(counter, kitchen, "Two machines: each order is on both; the bar needs both")
        open_at["kitchen"] = kitchen.url
        wait_for_orders(workload)
        attic = home.machine("attic")
        invite(kitchen, attic, "Three machines: any one may fail")
        open_at["attic"] = attic.url
        wait_for_orders(workload)
        cellar = lose_and_replace(home, counter, attic, open_at, workload)
        open_at.pop("counter")
        assert "Two machines" in kitchen.type("bitebyte machine remove node-1")
        serving.process.wait_exit(5)
        assert "was removed from its bar" in serving.said
        wait_for_orders(workload)
        open_at.pop("kitchen")
        second.process.expect_exit(5)
        assert "One machine" in cellar.type(
            command_from_page(SCALING, "bitebyte machine remove kitchen")
        )
        wait_for_orders(workload)
    state = node_state("cellar", cellar.url, bar, token=merchant, at_least=0)
    broken = checks.check_orders(state, workload.history)
    broken += checks.check_stock(state, bar)
    broken += checks.check_order_numbers(state, workload.history)
    broken += checks.check_transitions(state, workload.transitions)
    assert broken == []
    print(workload.history.summary())


def lose_and_replace(
    home: HomeNetwork,
    counter: Machine,
    attic: Machine,
    open_at: dict[str, str],
    workload: Workload,
) -> Machine:
    """Disconnects the attic machine while it is the leader, then replaces it with a new one."""
    attic.type("bitebyte member transfer attic")
    home.pull_cable(attic)
    pulled_ns = time.monotonic_ns()
    first = wait_until(
        lambda: workload.history.first_confirmation_after(pulled_ns),
        what="an order without the leader",
        timeout_s=30,
    )
    print(f"an order is confirmed {(first.ended_ns - pulled_ns) / 1e9:.1f} s after the cable")
    wait_for_orders(workload)
    wait_until(
        lambda: "does not answer" in counter.type("bitebyte machine list"),
        what="the others miss it",
        timeout_s=30,
    )
    assert "too few of the remaining" in counter.type(
        "bitebyte machine remove kitchen", exit_code=1
    )
    open_at.pop("attic")
    cellar = home.machine("cellar")
    invite(counter, cellar, "Three machines: any one may fail", "bitebyte invite --replace attic")
    open_at["cellar"] = cellar.url
    wait_for_orders(workload)
    return cellar


@pytest.mark.timeout(300)
def test_machines_find_each_other_again_at_new_addresses(home: HomeNetwork) -> None:
    counter, kitchen = home.machine("counter"), home.machine("kitchen")
    serving = counter.start(
        "bitebyte serve --bar=Eule --email=olga@eule.example", BITEBYTE_PASSWORD=PASSWORD
    )
    serving.wait_for_output(OPEN)
    joining = invite(counter, kitchen, "Two machines")
    home.move(kitchen, 77)
    wait_until(
        lambda: re.search(f"{kitchen.address} +runs", counter.type("bitebyte machine list")),
        what="the kitchen has told its new address",
        timeout_s=60,
    )
    wait_until(lambda: kitchen.is_ready, what="it takes orders again", timeout_s=30)

    for machine, number in ((counter, 111), (kitchen, 112)):
        home.move(machine, number)
    wait_until(
        lambda: counter.is_ready and kitchen.is_ready,
        what="they find each other after a new router has given both other addresses",
        timeout_s=90,
    )
    name, phone = serving.wait_for_output(r"http://(bitebyte-\w{4}\.local)"), home.machine("phone")
    wait_until(
        lambda: phone.resolve(name) in {counter.address, kitchen.address},
        what="the bar's name leads to a new address",
        timeout_s=60,
    )

    joining.end(signal.SIGKILL)
    again = kitchen.start("bitebyte serve")
    again.wait_for_output(f"{kitchen.address}:8080")
    assert again.end() == 0


def test_removed_machine_prints_how_to_rejoin(home: HomeNetwork) -> None:
    counter, kitchen = home.machine("counter"), home.machine("kitchen")
    serving = counter.start("bitebyte serve")
    serving.wait_for_output(OPEN)
    joining = invite(counter, kitchen, "Two machines")
    assert "has left the bar" in kitchen.type("bitebyte machine remove kitchen")
    joining.process.wait_exit(5)
    told = kitchen.type("bitebyte serve", exit_code=5)
    inviting = counter.start(command_from_message(told, "bitebyte invite"))
    line = inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n")
    kitchen.start(line).wait_for_output(OPEN)
    assert "no open invitation" in home.machine("attic").type(line, exit_code=1)


@pytest.mark.timeout(600)
def test_machine_that_was_off_recovers_the_orders_that_only_the_backups_have(
    home: HomeNetwork, tmp_path: Path
) -> None:
    counter, kitchen, attic = map(home.machine, ("counter", "kitchen", "attic"))
    bar, merchant, customers = open_former_folder(counter)
    serving = counter.start("bitebyte serve")
    serving.wait_for_output(OPEN)
    second = invite(counter, kitchen, "Two machines")
    third = invite(counter, attic, "Three machines")
    share = tmp_path / "share"
    for machine in (counter, kitchen, attic):
        create = f"bitebyte backup create --store {share}"
        machine.start(create, BITEBYTE_BACKUP_PASSWORD=PASSWORD).process.wait_exit(0)
    workload = Workload(
        urls=lambda: {"counter": counter.url},
        bar=bar,
        customer_tokens=customers,
        merchant_token=merchant,
        seed=7,
    )
    with workload:
        wait_for_orders(workload)
        third.end(signal.SIGKILL)
        wait_for_orders(workload)
    with Client(counter.url, token=merchant) as client:
        last = int(client.expect(200, "GET", "/cluster")["state"]["index"])
    wait_until(
        lambda: any(int(path.name.partition("-")[2]) >= last for path in share.glob("*/log/0*")),
        what="the log is archived",
    )
    serving.end(signal.SIGKILL)
    second.end(signal.SIGKILL)

    offer = attic.type("bitebyte machine alone")
    assert re.search(r"volume attic .*\n  archive .* <- chosen", offer), offer
    attic.type(offer.splitlines()[-1].strip())
    attic.start("bitebyte serve").wait_for_output(OPEN)
    state = node_state("attic", attic.url, bar, token=merchant, at_least=None)
    print(f"{offer}\n{len(state.orders)} of {workload.history.confirmed_count()} orders")
    assert checks.check_orders(state, workload.history) == []
    assert checks.check_stock(state, bar) == []


def test_interrupted_join_is_reported_and_can_be_retried(home: HomeNetwork) -> None:
    counter, kitchen = home.machine("counter"), home.machine("kitchen")
    counter.start("bitebyte serve").wait_for_output(OPEN)
    inviting = counter.start("bitebyte invite")
    joining = kitchen.start(inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n"))
    joining.wait_for_output("Creating its database")
    joining.end(signal.SIGKILL)
    inviting.process.wait_exit(1)
    waiting = kitchen.start("bitebyte serve")
    waiting.wait_for_output("has not finished joining")
    waiting.end()
    invite(counter, kitchen, "Two machines")


@pytest.mark.timeout(300)
def test_last_machine_recovers_alone_and_the_other_rejoins(home: HomeNetwork) -> None:
    counter, kitchen = home.machine("counter"), home.machine("kitchen")
    serving = counter.start(
        "bitebyte serve --bar=Eule --email=olga@eule.example", BITEBYTE_PASSWORD=PASSWORD
    )
    serving.wait_for_output(OPEN)
    joining = invite(counter, kitchen, "Two machines")
    serving.end(signal.SIGKILL)
    told = kitchen.type("bitebyte machine remove counter", exit_code=1)
    joining.end()
    warning = kitchen.type(command_from_message(told, "bitebyte machine alone"))
    confirming = re.search(r"\n  (bitebyte machine alone --confirm .*)", warning)
    assert confirming is not None, warning
    assert "Power off the missing machines first" in warning
    assert "is now the bar's only machine" in kitchen.type(confirming[1])
    assert "already" in kitchen.type("bitebyte machine alone")
    kitchen.start("bitebyte serve").wait_for_output(OPEN)
    with Client(kitchen.url) as owner:
        owner.sign_in(email="olga@eule.example", password=PASSWORD)
        assert [bar["name"] for bar in owner.expect(200, "GET", "/me")["bars"]] == ["Eule"]

    inviting = kitchen.start("bitebyte invite")
    line = inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n")
    assert "already has a bar" in counter.type(line, exit_code=1)
    counter.start(f"{line} --put-aside").wait_for_output(OPEN)
    inviting.wait_for_output("Two machines")
