import contextlib
import re
import shutil
import signal
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import expect

from bitebyte.demo.bar_loader import BAR_SLUG, MERCHANT
from bitebyte_e2e.api.client import Client, Json
from bitebyte_e2e.api.http_client import is_ready
from bitebyte_e2e.browser.chromium import DESKTOP, Person, running_chromium
from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.manual.runbook_shell import command_from_message, command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands
from bitebyte_e2e.monitoring.prometheus import Prometheus
from bitebyte_e2e.nodes.demo_process import DemoProcess
from bitebyte_e2e.ports import free_port_block
from bitebyte_e2e.waiting import wait_until
from bitebyte_monitoring.alerts import ALERTS

pytestmark = pytest.mark.part("cluster", order=4)


REMOVED = "removed from the cluster"
DEMO = REPOSITORY / "docs" / "installing" / "demo.md"
API = REPOSITORY / "docs" / "reference" / "api.md"
RULES = REPOSITORY / "dashboards" / "rules.yaml"


@contextmanager
def demo(
    folder: Path, line: str, start: int, *, in_terminal: bool = False
) -> Iterator[DemoProcess]:
    running = DemoProcess(
        line, data_dir=folder / "data", output=folder / f"demo-{start}.out", in_terminal=in_terminal
    )
    try:
        yield running
    finally:
        running.close()


def refusal(folder: Path, *, taken: int) -> str:
    """Returns the demo's error output when another program holds one of its nine ports."""
    first = free_port_block(9)
    line = (
        f".venv/bin/bitebyte demo --http-port {first} --peer-port {first + 3}"
        f" --admin-port {first + 6}"
    )
    squatter = socket.create_server(("127.0.0.1", first + taken))
    with contextlib.closing(squatter), demo(folder, line, 0) as refused:
        refused.wait_exit(1)
    assert str(first + taken) in refused.output
    return refused.output


def sign_in(client: Client, running: DemoProcess, role: str) -> None:
    account = running.account(role)
    client.sign_in(email=account.email, password=account.password)


def the_bar(client: Client) -> Json:
    [bar] = list(client.every("/bars"))
    return bar


def order_first_available(client: Client, bar: Json, key: str) -> Json:
    menu = client.expect(200, "GET", f"/bars/{bar['id']}/menu")
    drinks = [drink for section in menu["sections"] for drink in section["products"]]
    assert len(drinks) >= 50, f"only {len(drinks)} drinks on the demo's menu"
    assert len(menu["sections"]) >= 5
    drink = next(drink for drink in drinks if drink["available"])
    body = {"lines": [{"product_id": drink["id"], "quantity": 1, "note": "no straw"}]}
    answer = client.place_order(bar["id"], body, key=key)
    assert answer.status == 201, answer.content
    return answer.body


def check_sample_data_when_ready(running: DemoProcess) -> None:
    """Checks that all sample data is loaded once `/readyz` succeeds."""
    wait_until(lambda: is_ready(running.urls[0]), what="it is ready")
    with Client(running.urls[0]) as owner:
        owner.sign_in(email=MERCHANT.email, password=MERCHANT.password)
        assert list(owner.every(f"/bars/{BAR_SLUG}/orders", status="placed"))
        assert len(list(owner.every(f"/bars/{BAR_SLUG}/till/reports"))) == 14


def check_killed_node_restarts(running: DemoProcess) -> None:
    [first] = running.node_pids("node-2")
    running.expect_kill("node-2")
    run_line(command_from_page(DEMO, "kill -9 5121").replace("5121", str(first)))
    wait_until(lambda: not is_ready(running.urls[1]), what="node-2 is gone")
    wait_until(lambda: is_ready(running.urls[1]), what="node-2 is back")
    pids = wait_until(lambda: running.node_pids("node-2")[1:], what="its new process is shown")
    assert first not in pids
    assert "node-2 was killed by signal 9" in running.output


def fail_over(running: DemoProcess) -> tuple[str, str, str]:
    """Presses the key, and returns the reported leader, term and orders."""
    start = len(running.output)
    running.press_kill_key()
    report = re.compile(r"New leader +(\S+) \(term (\d+)\)\s+Failover +[\d.]+ s\s+Orders +(.+)\n")
    return wait_until(lambda: report.findall(running.output, start), what="it reports")[0]


def check_logins_and_failovers(running: DemoProcess, folder: Path) -> None:
    """Follows a newcomer whose page is served by the leader that they kill."""
    killed, url = running.leader()
    with running.client("merchant", url) as merchant:
        count = len(list(merchant.every(f"/bars/{BAR_SLUG}/orders")))
    with running_chromium() as chromium:
        person = Person(chromium, url, size=DESKTOP, scheme="dark", screenshots=folder)
        page = person.page
        page.goto("/")
        page.get_by_role("button", name="Sign in as merchant").click()
        expect(page.get_by_test_id("board-order").first).to_be_visible()
        page.get_by_role("button", name="Sign in as guest").click()
        page.wait_for_url(f"**/bars/{BAR_SLUG}")
        page.get_by_role("link", name="Cluster").click()
        expect(page.get_by_role("listitem", name=killed)).to_contain_text("This page")
        expect(page.get_by_role("heading", name="Backups")).to_have_count(0)
        for _ in range(2):  # The second press comes while the first node is still down.
            leader, term, orders = fail_over(running)
            assert orders == f"{count:,} before, {count:,} after, none lost"
            expect(page.get_by_role("log")).to_contain_text(f"{killed} is unreachable")
            expect(page.get_by_role("log")).to_contain_text(
                f"{leader} is the leader in term {term}"
            )
            killed = leader
        assert person.loads == 1
    wait_until(lambda: all(map(is_ready, running.urls)), what="all nodes are back")


def check_monitoring(running: DemoProcess) -> None:
    """Checks that the Prometheus at the printed address scrapes the nodes and has the alerts."""
    found = wait_until(
        lambda: re.search(r"Monitoring: (http://\S+)/alerts", running.output),
        what="the demo says where to look",
    )
    prometheus = Prometheus(found[1])
    with contextlib.closing(prometheus):
        wait_until(prometheus.are_targets_up, what="Prometheus sees the nodes")
        assert prometheus.label_values("instance", "bitebyte_orders_total") == [
            *("node-1", "node-2", "node-3")
        ]
        assert prometheus.rule_names() >= {alert.name for alert in ALERTS}


def watch_until_a_leader_shows(urls: str, output: Path) -> None:
    line = command_from_page(DEMO, ".venv/bin/bitebyte status --watch")
    environment = child_environment() | {"BITEBYTE_URL": urls}
    with (
        output.open("wb") as out,
        subprocess.Popen(line.split(), cwd=REPOSITORY, env=environment, stdout=out) as watch,
    ):
        try:
            wait_until(
                lambda: "leads in term" in output.read_text(errors="replace"),
                what="it names the leader",
            )
        finally:
            watch.send_signal(signal.SIGINT)


def run_documented_commands(running: DemoProcess) -> None:
    """Runs the manual's demo commands, with the addresses of this demo. The API walk-through is
    in test_api_walkthrough.py."""
    urls = " ".join(running.urls)

    def here(command: str) -> str:
        for number, url in enumerate(running.urls):
            command = command.replace(f"http://127.0.0.1:{8080 + number}", url)
        return command.replace("http://127.0.0.1:9080", running.admin_url)

    listed = [*commands(DEMO), *commands(API)]
    typed = [one.text for one in listed if one.text.startswith((".venv/", "curl "))]
    said = {command: run_line(here(command)) for command in typed}
    assert all(any(word in text for text in said.values()) for word in ("Daiquiri", "equal"))
    watch_until_a_leader_shows(urls, running.output_path.with_name("watch.out"))
    assert '"openapi"' in run_line(command_from_page(API, ".venv/bin/bitebyte openapi"))


def put_back(running: DemoProcess, number: int, order: str) -> None:
    """Restores a node whose folder was deleted, using the command that the demo prints."""
    told = f".venv/bin/bitebyte member {order}"
    wait_until(lambda: told in running.output, what="the demo says how")
    run_line(command_from_message(running.output, told))
    url = running.urls[number - 1]
    wait_until(lambda: is_ready(url), what=f"node-{number} is back")


def remove_node_3(running: DemoProcess) -> None:
    run_line(f".venv/bin/bitebyte member remove node-3 --admin {running.admin_url}")
    wait_until(lambda: REMOVED in running.output, what="node-3 says so")


@pytest.mark.usefixtures("site_dir")
def test_demo_takes_orders_recovers_from_failures_and_keeps_its_data(tmp_path: Path) -> None:
    advised = command_from_message(refusal(tmp_path, taken=1), ".venv/bin/bitebyte demo")
    with demo(tmp_path, f"{advised} --monitoring {RULES}", 1) as running:
        check_sample_data_when_ready(running)
        running.wait_open()
        check_monitoring(running)
        assert all(url in running.output for url in running.urls)
        with Client(running.urls[0]) as guest, Client(running.urls[1]) as merchant:
            sign_in(guest, running, "guest")
            order = order_first_available(guest, the_bar(guest), "first-night")
            sign_in(merchant, running, "merchant")
            merchant.min_index = max(merchant.min_index, guest.min_index)
            queue = merchant.every(f"/bars/{order['bar_id']}/orders", status="placed")
            assert order["id"] in [queued["id"] for queued in queue]
            closings = list(merchant.every(f"/bars/{order['bar_id']}/till/reports"))
            assert len({closing["closed_at"][:10] for closing in closings}) == 14
            assert order["business_day"] > closings[0]["business_day"]
            check_killed_node_restarts(running)
        run_documented_commands(running)
        assert running.interrupt() == 0, running.output
        assert not any(is_ready(url) for url in running.urls)

    shutil.rmtree(tmp_path / "data" / "node-2")
    with demo(tmp_path, advised, 2, in_terminal=True) as running:
        running.wait_open()
        put_back(running, 2, "replace node-2")
        with Client(running.urls[2]) as guest:
            sign_in(guest, running, "guest")
            again = guest.expect(200, "GET", f"/orders/{order['id']}")
            assert all(line.pop("label") for line in again["lines"]), "only a read has labels"
            assert again["lines"] == order["lines"]
            assert len(list(guest.every("/bars"))) == 1, "the bar was loaded a second time"
        check_logins_and_failovers(running, tmp_path)
        remove_node_3(running)
        running.press_kill_key()
        wait_until(lambda: "must be members" in running.output, what="the key spares the quorum")
        assert running.interrupt() == 0, running.output
        assert running.terminal is not None
        assert running.terminal.is_in_line_mode

    with demo(tmp_path, advised, 3) as running:
        running.wait_open()
        assert REMOVED in running.output
        assert running.interrupt() == 0, running.output

    shutil.rmtree(tmp_path / "data" / "node-3")
    with demo(tmp_path, advised, 4) as running:
        running.wait_open()
        put_back(running, 3, "add")
        assert running.interrupt() == 0, running.output


def test_make_demo_runs_the_demo_command() -> None:
    told = command_from_page(DEMO, "make demo MONITORING=1")
    runs = run_line(f"{told} --dry-run").splitlines()[-1]
    assert runs == f"exec .venv/bin/bitebyte demo --monitoring {RULES.relative_to(REPOSITORY)}"


@pytest.mark.parametrize("taken", [1, 5], ids=["http", "peer"])
def test_a_taken_port_is_named_before_anything_starts(tmp_path: Path, taken: int) -> None:
    assert "Traceback" not in refusal(tmp_path, taken=taken)
    assert not list(tmp_path.glob("data/node-*/postgres")), "no database may be created"
