"""A shared IP address fails over when its machine is disconnected. The test uses Debian's
keepalived in network namespaces, so it needs root."""

import time
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.manual.runbook_shell import command_from_message, command_from_page
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.home_network import NETWORK, HomeNetwork, Machine, running_home_network
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("home-network")


AT_HOME = REPOSITORY / "docs" / "installing" / "at-home.md"

SHARED = f"{NETWORK}.50"
KEEPALIVED = (
    "keepalived --dont-fork --log-console --vrrp --use-file=bar.conf --pid=ka.pid --vrrp_pid=v.pid"
)
TAKEN_OVER_S_MAX = 20.0


@pytest.fixture
def home(tmp_path: Path) -> Iterator[HomeNetwork]:
    with running_home_network(tmp_path) as made:
        yield made


def holders(home: HomeNetwork) -> list[str]:
    """Returns the machines that currently hold the shared address."""
    return [name for name, machine in home.machines.items() if SHARED in machine.type("ip -4 addr")]


def is_open() -> bool:
    try:
        return httpx.get(f"http://{SHARED}:8080/readyz", timeout=1).status_code == 200
    except httpx.TransportError:
        return False


def start_keepalived(machine: Machine) -> None:
    line = command_from_page(
        AT_HOME,
        "bitebyte machine keepalived 192.168.1.50 | sudo tee /etc/keepalived/keepalived.conf",
    )
    settings = machine.type(line.partition(" | ")[0].replace("192.168.1.50", SHARED))
    assert command_from_message(settings, "bitebyte machine keepalived")
    (machine.home / "bar.conf").write_text(settings)
    running = machine.start(KEEPALIVED)
    running.wait_for_output("Startup complete")
    assert "Line " not in running.said, f"keepalived rejected its settings:\n{running.said}"


@pytest.mark.timeout(300)
def test_shared_address_moves_to_another_machine_when_its_holder_is_disconnected(
    home: HomeNetwork,
) -> None:
    names = ("counter", "kitchen", "attic")
    counter, *others = machines = [home.machine(name) for name in names]
    serving = counter.start(
        "bitebyte serve --bar=Eule --email=olga@eule.example", BITEBYTE_PASSWORD=PASSWORD
    )
    serving.wait_for_output("The bar is open")
    for other in others:
        inviting = counter.start("bitebyte invite")
        other.start(inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n"))
        inviting.wait_for_output("has caught up")
    for machine in machines:
        start_keepalived(machine)
    wait_until(is_open, what="the bar has the address", timeout_s=TAKEN_OVER_S_MAX)
    wait_until(lambda: len(holders(home)) == 1, what="one has it", timeout_s=TAKEN_OVER_S_MAX)
    [first] = holders(home)
    home.pull_cable(home.machines[first])
    at_s = time.monotonic()
    wait_until(lambda: holders(home) != [first], what="another has it", timeout_s=TAKEN_OVER_S_MAX)
    wait_until(is_open, what="phones find it there", timeout_s=TAKEN_OVER_S_MAX)
    print(f"found again after {time.monotonic() - at_s:.1f} s")
    home.plug_in(home.machines[first])
    wait_until(lambda: len(holders(home)) == 1, what="one has it", timeout_s=TAKEN_OVER_S_MAX)
    assert is_open()
