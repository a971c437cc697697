"""Tests the browser behaviour that docs/installing/https.md describes, and its certificate
command."""

import re
import socket
import threading
from collections.abc import Generator, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import Browser, expect

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.api.http_client import readiness_status
from bitebyte_e2e.browser.chromium import DEADLINE_MS, PHONE, Person, running_chromium
from bitebyte_e2e.browser.site_steps import add_to_order, check_out_as
from bitebyte_e2e.browser.webdrivers import Device, running_webkit
from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.node_process import NodeProcess, NodeSpec
from bitebyte_e2e.nodes.served_bar import ServedBar
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("browser", order=7)


PAGE = REPOSITORY / "docs" / "installing" / "https.md"
HOST = "bar.home"
"""The browser treats this name as a remote host, although it resolves to loopback."""
MAKE_CERTIFICATE = (
    "openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=bar -keyout site.key"
    " -out site.crt"
)
ASKED = {
    "cookies": "(document.cookie = 'a=b; Secure', document.cookie.includes('a=b'))",
    "camera": "'mediaDevices' in navigator",
    "service workers": "'serviceWorker' in navigator",
    "notifications": "await Notification.requestPermission() === 'granted'",
    "screen": "'wakeLock' in navigator",
}
"""Maps a word in each row of the page's table to a script that detects the browser feature."""


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    rules = f"--host-resolver-rules=MAP {HOST} 127.0.0.1"
    with running_chromium(rules, "--ignore-certificate-errors", is_full=True) as browser:
        yield browser


@pytest.fixture(scope="module")
def plain_url() -> Iterator[str]:
    """Serves an empty page over plain HTTP, and yields its URL."""

    class Empty(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Empty) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://{HOST}:{server.server_port}"
        server.shutdown()


@pytest.fixture(scope="module")
def site_port(tmp_path_factory: pytest.TempPathFactory, site_dir: Path) -> Iterator[int]:
    """Starts a new node with a TLS certificate, and yields its port."""
    folder = tmp_path_factory.mktemp("https")
    run_line(command_from_page(PAGE, MAKE_CERTIFICATE), folder=folder)
    files = ("--site-certificate-file", str(folder / "site.crt"))
    with single_node(folder, site_dir, *files, "--site-key-file", str(folder / "site.key")) as port:
        yield port


@pytest.fixture(scope="module")
def pod(tmp_path_factory: pytest.TempPathFactory, site_dir: Path) -> Iterator[tuple[int, Bar, str]]:
    """Starts a node that expects a TLS ingress, as in a pod. Yields its port, bar and a table
    link."""
    with single_node(tmp_path_factory.mktemp("pod"), site_dir, "--http-proxies", "1") as port:
        url = f"http://127.0.0.1:{port}"
        wait_until(lambda: readiness_status(url) == 200, what="ready")
        with Client(url) as owner:
            bar = open_bar(owner, slug="pod")
            table = owner.expect(201, "POST", "/bars/pod/tables", json={"name": "Window"})
        yield port, bar, f"/bars/pod/tables/{table['id']}#{table['code']}"


@contextmanager
def single_node(folder: Path, site_dir: Path, *options: str) -> Generator[int]:
    """Runs a cluster of one member, and yields its HTTP port."""
    http, peer, admin, metrics = free_ports(4)
    spec = NodeSpec("node-1", 17, http, peer, admin, metrics, folder / "data")
    arguments = (
        *("--name", spec.name, "--cluster-id", "5", "--member", spec.member, "--bootstrap"),
        *("--data-dir", str(spec.data_dir), "--site-dir", str(site_dir)),
        *("--http-listen", f"127.0.0.1:{http}", "--peer-listen", f"127.0.0.1:{peer}"),
        *options,
    )
    node = NodeProcess(spec, arguments, folder / "node.log")
    node.start()
    try:
        wait_until(lambda: is_open(http), what="the node serves")
        yield http
    finally:
        assert node.stop() == 0


def is_open(port: int) -> bool:
    with socket.socket() as asking:
        return asking.connect_ex(("127.0.0.1", port)) == 0


def test_browser_features_over_http_and_https_match_the_documented_table(
    chromium: Browser, plain_url: str, site_port: int
) -> None:
    rows = re.findall(r"^\| (.+) \| (yes|no) \| (yes|no) \|$", PAGE.read_text(), re.MULTILINE)
    assert len(rows) == len(ASKED)
    for column, url in ((1, plain_url), (2, f"https://{HOST}:{site_port}")):
        with chromium.new_context() as context:
            context.set_default_timeout(DEADLINE_MS)
            if url.startswith("https:"):  # Over plain HTTP it cannot be granted.
                context.grant_permissions(["notifications"], origin=url)
            page = context.new_page()
            page.goto(url)
            for row in rows:
                [question] = [asked for word, asked in ASKED.items() if word in row[0]]
                answer = page.evaluate(f"async () => {question}")
                assert answer == (row[column] == "yes"), (url, row[0])


def test_http_visitor_is_redirected_to_https_and_stays_signed_in(
    chromium: Browser, site_port: int, artifacts_dir: Path
) -> None:
    url = f"http://{HOST}:{site_port}"
    guest = Person(chromium, url, size=PHONE, scheme="light", screenshots=artifacts_dir)
    page = guest.page
    page.goto("/register")
    assert page.url.startswith(f"https://{HOST}:{site_port}/")
    page.get_by_label("Your name").fill("Ann")
    page.get_by_label("Email").fill("ann@example.org")
    page.get_by_label("Password").fill("a night to remember")
    page.get_by_role("button", name="Create account").click()
    page.wait_for_url(lambda now: "/register" not in now)
    page.reload()
    assert page.evaluate("fetch('/api/v1/me').then((answer) => answer.status)") == 200
    assert not guest.console_errors
    guest.close()


def test_sign_in_registration_and_table_checkout_over_http_explain_that_https_is_needed(
    chromium: Browser, pod: tuple[int, Bar, str], artifacts_dir: Path
) -> None:
    port, bar, table = pod
    url = f"http://{HOST}:{port}"
    guest = Person(chromium, url, size=PHONE, scheme="light", screenshots=artifacts_dir)
    page = guest.page
    cause = page.get_by_text(f"needs HTTPS for signing in and ordering. Open https://{HOST},")

    page.goto("/sign-in")
    page.get_by_label("Email").fill(bar.merchant_email)
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Sign in").click()
    expect(cause).to_be_visible()

    page.goto("/register")
    page.get_by_label("Your name").fill("Ann")
    page.get_by_label("Email").fill("ann@example.org")
    page.get_by_label("Password").fill("a night to remember")
    page.get_by_role("button", name="Create account").click()
    expect(cause).to_be_visible()

    page.goto(table)
    add_to_order(page, "Negroni")
    check_out_as(page, "Noor")
    expect(cause).to_be_visible()
    page.screenshot(path=artifacts_dir / "needs-https.png")
    guest.close()


def test_webkit_keeps_a_session_through_a_forwarded_port(
    pod: tuple[int, Bar, str], tmp_path: Path
) -> None:
    port, bar, _ = pod
    with running_webkit(tmp_path / "webkit") as driver:
        owner = Device(driver, f"http://127.0.0.1:{port}", PHONE)
        owner.open("/sign-in")
        owner.fill("Email", bar.merchant_email)
        owner.fill("Password", PASSWORD)
        owner.tap("//form//button[normalize-space()='Sign in']")
        owner.see("//*[@data-testid='board']")
        driver.refresh()
        owner.see("//*[@data-testid='board']")


@pytest.mark.parametrize("headers", [{"Host": HOST}, {"X-Forwarded-For": "192.0.2.1"}])
def test_a_proxy_on_the_same_machine_still_gets_secure_cookies(
    pod: tuple[int, Bar, str], headers: dict[str, str]
) -> None:
    port, bar, _ = pod
    credentials = {"email": bar.merchant_email, "password": PASSWORD}
    opened = httpx.post(
        f"http://127.0.0.1:{port}/api/v1/session", json=credentials, headers=headers
    )
    assert [one.endswith("; Secure") for one in opened.headers.get_list("set-cookie")] == [True] * 3


def test_serve_switches_to_https_when_certificate_files_appear(tmp_path: Path) -> None:
    (tmp_path / "counter").mkdir()
    bar = ServedBar(REPOSITORY / ".venv" / "bin" / "bitebyte", tmp_path / "counter")
    bar.start()
    try:
        run_line(command_from_page(PAGE, MAKE_CERTIFICATE), folder=tmp_path / "counter" / "bar")
        told = wait_until(
            lambda: re.search(r"on this machine (https://[\w.:]+)", bar.output),
            what="the new address",
        )
        url = told[1]
        assert httpx.get(f"{url}/readyz", verify=False).status_code == 200
    finally:
        bar.end()
