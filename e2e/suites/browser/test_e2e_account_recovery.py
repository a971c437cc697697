"""Tests password resets, email changes and blocked customers in Chromium, with real SMTP."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect
from pyotp.totp import TOTP
from smtp_server import smtp_server

from bitebyte_e2e.api.bar import PASSWORD, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.site_steps import sign_in
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("browser", order=2)


NEW_PASSWORD = "juniper-and-lime-42"


@pytest.fixture
def person(chromium: Browser, cluster: Cluster, artifacts_dir: Path) -> Iterator[Person]:
    shots = artifacts_dir.parent / "screenshots"
    with closing(
        Person(chromium, cluster.urls["node-2"], size=PHONE, scheme="light", screenshots=shots)
    ) as visitor:
        yield visitor


@pytest.fixture
def client(cluster: Cluster) -> Iterator[Client]:
    with Client(cluster.urls["node-2"]) as opened:
        yield opened


def account_command(cluster: Cluster, *words: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "bitebyte", "account", *words]
    admin = f"--admin={cluster.admin_urls['node-3']}"
    return subprocess.run(
        [*command, admin], capture_output=True, text=True, timeout=DEADLINE_S, check=False
    )


def sign_up(client: Client, email: str) -> None:
    client.register(email=email, password=PASSWORD, display_name="Ada", role="customer")
    client.sign_in(email=email, password=PASSWORD)


def add_second_factor(client: Client) -> list[str]:
    offer = client.expect(201, "POST", "/me/second-factor", json={"current_password": PASSWORD})
    code = {"code": TOTP(offer["secret"]).now()}
    return client.expect(200, "POST", "/me/second-factor/activation", json=code)["recovery_codes"]


def submit(page: Page, button: str, **fields: str) -> None:
    submit_button = page.get_by_role("button", name=button, exact=True)
    form = page.locator("form").filter(has=submit_button)
    for name, value in fields.items():
        form.locator(f"input[name={name}]").fill(value)
    submit_button.click()


def expect_text_and_check_layout(person: Person, text: str, screenshot: str) -> None:
    person.page.get_by_text(text).first.wait_for()
    assert not person.overflows_sideways()
    assert person.small_targets() == []
    person.screenshot(f"recovery-{screenshot}")


def test_command_line_reset_recovers_an_account_without_password_or_second_factor(
    person: Person, client: Client, cluster: Cluster
) -> None:
    page, email = person.page, "locked-out@example.org"
    sign_up(client, email)
    add_second_factor(client)
    page.goto("/forgot-password")
    expect_text_and_check_layout(person, "Ask its administrator", "without-mail")

    unknown = account_command(cluster, "reset", "nobody@example.org")
    assert (unknown.returncode, unknown.stdout) == (1, "")
    assert "nobody@example.org" in unknown.stderr
    link = account_command(cluster, "reset", email, "--clear-second-factor").stdout.strip()
    page.goto(link)
    submit(page, "Change password", new_password=NEW_PASSWORD)
    page.wait_for_url("**/sign-in")
    cluster.wait_settled()  # The link may lead to another node than the client's.
    client.sign_in(email=email, password=NEW_PASSWORD)

    page.goto(link)
    submit(page, "Change password", new_password=NEW_PASSWORD)
    expect_text_and_check_layout(person, "already used", "used-link")
    assert link.rpartition(".")[2] not in cluster.logs()


def test_mistyped_address_is_corrected_without_a_mail_server(
    person: Person, client: Client
) -> None:
    page, mistyped, email = person.page, "ada@exmaple.org", "corrected@example.org"
    sign_up(client, mistyped)
    page.goto("/sign-in")
    submit(page, "Sign in", email=mistyped, password=PASSWORD)
    page.wait_for_url(lambda url: "/sign-in" not in url)
    page.goto("/profile")
    page.get_by_text("Change email address").click()
    submit(page, "Save email address", new_email=email, current_password=PASSWORD)
    expect(page.get_by_text(f"Signed in as {email}")).to_be_visible()
    expect_text_and_check_layout(person, f"sign in with {email}", "corrected-address")


def test_admin_reset_link_lifts_the_sign_in_throttle_on_another_node(
    person: Person, client: Client, cluster: Cluster
) -> None:
    page, email, administrator = person.page, "throttled@example.org", "host@example.org"
    sign_up(client, email)
    sign_up(client, administrator)
    assert account_command(cluster, "promote", administrator).returncode == 0
    cluster.wait_settled()
    with Client(cluster.urls["node-3"]) as elsewhere:
        for status in (*[401] * 10, 429):
            elsewhere.expect(status, "POST", "/session", json={"email": email, "password": "wrong"})
        page.goto("/sign-in")
        submit(page, "Sign in", email=administrator, password=PASSWORD)
        page.wait_for_url(lambda url: "/sign-in" not in url)
        page.goto("/admin")
        row = page.get_by_role("listitem").filter(has_text=email)
        row.get_by_role("button", name="Actions for").click()
        page.get_by_role("menuitem", name="Reset password").click()
        submit(page, "Create reset link", current_password="wrong")
        expect(page.locator("input[name=current_password]")).to_have_attribute(
            "aria-invalid", "true"
        )
        person.screenshot("recovery-admin-form")
        submit(page, "Create reset link", current_password=PASSWORD)
        page.get_by_text("Share this link").wait_for()
        assert not person.overflows_sideways()
        person.screenshot("recovery-admin-link")
        page.goto(page.get_by_test_id("reset-link").inner_text())
        submit(page, "Change password", new_password=NEW_PASSWORD)
        page.wait_for_url(lambda url: "/reset-password" not in url)
        elsewhere.sign_in(email=email, password=NEW_PASSWORD)


def test_user_resets_the_password_by_email_and_changes_the_email_address(
    person: Person, client: Client, cluster: Cluster, tmp_path: Path
) -> None:
    page, email, moved = person.page, "forgetful@example.org", "moved@example.org"
    sign_up(client, email)
    codes = add_second_factor(client)
    assert account_command(cluster, "promote", email).returncode == 0
    cluster.wait_settled()
    with smtp_server(tmp_path) as smtp:
        client.expect(200, "PUT", "/admin/mail", json=smtp.settings(cluster.urls["node-1"]))
        smtp.fail_next(1)
        page.goto("/sign-in")
        page.get_by_role("link", name="Forgot password?").click()
        page.get_by_role("button", name="Send reset link").wait_for()
        submit(page, "Send reset link", email=email)
        expect_text_and_check_layout(person, "a link is on its way", "requested")

        page.goto(smtp.wait_for(email, "/reset-password").get_content().split()[-1])
        assert page.url.startswith(cluster.urls["node-1"])
        submit(page, "Change password", new_password=NEW_PASSWORD)
        expect_text_and_check_layout(person, "Verification code", "second-factor")
        submit(page, "Change password", code=codes[0])
        submit(page, "Sign in", email=email, password=NEW_PASSWORD)
        submit(page, "Sign in", code=codes[1])
        page.wait_for_url(lambda url: "/sign-in" not in url)
        cluster.wait_settled()  # The sessions were revoked on another node.
        client.expect(401, "GET", "/me")

        page.goto(f"{cluster.urls['node-1']}/profile")
        page.get_by_text("Change email address").click()
        submit(page, "Send confirmation link", new_email=moved, current_password=NEW_PASSWORD)
        expect_text_and_check_layout(person, f"on its way to {moved}", "profile")
        page.goto(smtp.wait_for(moved).get_content().split()[-1])
        submit(page, "Confirm email address")
        page.get_by_text(f"{moved} is verified.").wait_for()
        smtp.wait_for(email, "Your email address was changed")


def test_an_owner_blocks_a_customer_and_edits_the_bar_and_its_limits(
    person: Person, client: Client
) -> None:
    page, bar = person.page, open_bar(client, slug="ruled-bar")
    sign_up(client, "thirsty@example.org")

    def refusal(key: str) -> str | None:
        lines = [{"product_id": bar.products["Negroni"], "quantity": 2}]
        return client.request(
            "POST",
            f"/bars/{bar.id}/orders",
            json={"lines": lines},
            headers={"Idempotency-Key": key},
        ).code

    assert refusal("first") is None
    sign_in(page, bar.merchant_email)
    page.wait_for_url("**/work/**")
    page.goto(f"/work/{bar.slug}")
    for button in ("Details for order 1", "Block customer", "Block"):
        submit(page, button)
    page.get_by_text("Ada can no longer order here.").wait_for()
    assert refusal("blocked") == "customer_blocked"

    page.goto(f"/work/{bar.slug}/settings")
    page.get_by_label("Time zone").select_option("Asia/Tokyo")
    submit(page, "Save details", bar_name="Early Bird")
    page.get_by_text("Bar details saved.").wait_for()
    submit(page, "Save limits", open_drinks_max="1", guest_quantity_max="8")
    expect_text_and_check_layout(person, "Ordering limits saved.", "settings")
    expect(page.get_by_label("drinks per evening")).to_have_value("8")
    page.set_viewport_size({"width": 1024, "height": 768})
    expect_text_and_check_layout(person, "Blocked customers", "settings-tablet")
    submit(page, "Unblock Ada")
    page.get_by_role("button", name="Unblock Ada").wait_for(state="detached")
    assert refusal("capped") == "open_drinks_limit_reached"
    saved = client.expect(200, "GET", f"/bars/{bar.slug}")
    assert (saved["name"], saved["timezone"]) == ("Early Bird", "Asia/Tokyo")
