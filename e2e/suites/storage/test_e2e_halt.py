"""A planted bug halts three machines at home, and the runbook reopens the bar. The machines are
network namespaces, so this needs root."""

import re
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte.domain.orders import placement
from bitebyte_e2e.api.bar import PASSWORD, open_bar
from bitebyte_e2e.api.client import ApiResponse, Client
from bitebyte_e2e.manual.runbook_shell import command_from_page
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.home_network import (
    HomeNetwork,
    Machine,
    RunningCommand,
    running_home_network,
)
from bitebyte_e2e.waiting import wait_until
from bitebyte_simulation.mutation import Edit, mutated_copy

pytestmark = pytest.mark.part("fault-injection")


RUNBOOK = REPOSITORY / "docs" / "runbooks" / "MemberHalted.md"
OPEN = "The bar is open"
SECRETS = {"BITEBYTE_PASSWORD": PASSWORD, "BITEBYTE_BACKUP_PASSWORD": "four horses in a barn"}
PLANT = Edit(
    placement,
    "    at_ms = command.at_ms\n",
    '    at_ms = command.at_ms // (command.idempotency_key != "poison")\n',
)


@pytest.fixture
def home(tmp_path: Path) -> Iterator[HomeNetwork]:
    with running_home_network(tmp_path) as made:
        yield made


def finish(typed: RunningCommand) -> None:
    typed.process.wait_exit(0)


@pytest.mark.timeout(600)
def test_voiding_an_entry_reopens_a_halted_bar_and_survives_a_restore(
    home: HomeNetwork, tmp_path: Path
) -> None:
    buggy = {"PYTHONPATH": str(mutated_copy([PLANT], tmp_path / "buggy") / "app"), **SECRETS}
    counter, kitchen, attic = machines = [home.machine(n) for n in ("counter", "kitchen", "attic")]
    store = tmp_path / "backups"
    first = counter.start("bitebyte serve --bar=Eule --email=olga@eule.example", **buggy)
    first.wait_for_output(OPEN)
    finish(counter.start(f"bitebyte backup create --store {store}", **SECRETS))

    def join(machine: Machine) -> RunningCommand:
        inviting = counter.start("bitebyte invite")
        joining = machine.start(inviting.wait_for_output(r"\n  (\S*bitebyte join .*)\n"), **buggy)
        finish(inviting)
        joining.wait_for_output(OPEN)
        return joining

    serving = [first, join(kitchen), join(attic)]

    def wait_halted() -> str:
        def look() -> str | None:
            said = kitchen.type(command_from_page(RUNBOOK, "bitebyte log void"))
            assert ("To void it" in said) == ("never both at once" in said)
            return said if said.count("halted at entry") == 3 else None

        return wait_until(look, what="all three have halted", timeout_s=60)

    # The order that halts the bar gets its response only when the node stops waiting for it.
    with Client(counter.url) as client:
        bar = open_bar(client, slug="stocked")
        body = {"lines": [{"product_id": next(iter(bar.products.values())), "quantity": 1}]}

        def order(key: str, machine: Machine = counter) -> ApiResponse:
            return client.place_order(bar.id, body, key=key, base_url=machine.url)

        before = order("before")
        assert before.status == 201
        assert order("poison").code == "outcome_unknown"
        said = wait_halted()
        print(said)
        assert "(place_order): apply failed with ZeroDivisionError" in said
        (index,) = set(re.findall(r"halted at entry (\d+)", said))

        serving[2].end(signal.SIGKILL)
        serving[2] = attic.start("bitebyte serve", **buggy)
        wait_until(lambda: attic.is_ready, what="the restarted machine", timeout_s=60)
        wait_halted()
        for machine in machines:
            path = f"/orders/{before.body['id']}"
            assert client.expect(200, "GET", path, base_url=machine.url)["number"] == 1
            assert order("meanwhile", machine).code == "halted"
        assert f"log entry {index}" in attic.type("bitebyte machine list")
        assert f"log entry {index}" in attic.type(f"bitebyte status --url {attic.url}", exit_code=1)

        void = command_from_page(RUNBOOK, "bitebyte log void 4711").replace("4711", index)
        assert f"Entry {index} is voided" in kitchen.type(void)
        assert order("poison", kitchen).code == "entry_voided"
        after = order("after", kitchen)
        assert (after.status, after.body["number"]) == (201, 2)
        assert "equal: 3 members" in attic.type(command_from_page(RUNBOOK, "bitebyte verify"))
        assert all(one.process.poll() is None for one in serving)
        wait_until(lambda: _archived(store) >= (after.index or 0), what="its copy", timeout_s=90)
    for one in serving:
        one.end(signal.SIGKILL)

    # Restore with the fixed code, which must not revive the voided order. The backup predates the
    # joins, which a restore drops, so its state hashes differ from the old cluster's.
    cellar = home.machine("cellar")
    finish(cellar.start(f"bitebyte backup restore --store {store}", **SECRETS))
    cellar.start("bitebyte serve").wait_for_output(OPEN)
    with Client(cellar.url) as client:
        client.sign_in(email=bar.merchant_email, password=PASSWORD)
        again = [client.place_order(bar.id, body, key=key) for key in ("before", "poison", "after")]
    assert [one.code or one.body for one in again] == [before.body, "entry_voided", after.body]


def _archived(store: Path) -> int:
    return max((int(path.name.partition("-")[2]) for path in store.glob("*/log/*")), default=0)
