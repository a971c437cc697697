"""An owner sets up alerts and closes the page: Chromium, three nodes and a real SMTP server."""

import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect
from smtp_server import SmtpServer, smtp_server

from bitebyte_e2e.api.bar import Bar, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.busy_bar import enable_tabs
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.site_steps import sign_in
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

pytestmark = pytest.mark.part("browser", order=3)


def expect_text_and_check_layout(owner: Person, text: str, screenshot: str) -> None:
    owner.page.get_by_text(text).first.wait_for()
    assert not owner.overflows_sideways()
    owner.screenshot(f"alerts-{screenshot}")


def set_up_mail(owner: Person, smtp: SmtpServer) -> None:
    """Configures the mail server, first with a wrong password and then with the right one."""
    owner.page.goto("/admin")
    form, settings = owner.page.get_by_role("region", name="Mail server"), smtp.settings()
    form.get_by_role("button", name="Set up mail").click()
    for label, value in {
        "SMTP host": settings["host"],
        "Port": str(smtp.port),
        "User name": settings["username"],
        "Password": "mistyped",
        "Sender address": settings["sender"],
        "CA certificate": settings["ca_certificate"],
    }.items():
        form.get_by_label(label).fill(value)
    expect_text_and_check_layout(owner, "Site URL", "mail-form")
    for button in ("Save", "Send test"):
        form.get_by_role("button", name=button).click()
    expect_text_and_check_layout(owner, "The mail server replied: 535", "mail-error")
    form.get_by_role("button", name="Edit mail settings").click()
    form.get_by_label("Password").fill(smtp.password)
    for button in ("Save", "Send test"):
        form.get_by_role("button", name=button).click()
    form.get_by_text("Test sent.").wait_for()


def choose_alerts(owner: Person, smtp: SmtpServer, email: str) -> None:
    page = owner.page
    page.goto("/notifications")
    page.get_by_role("link", name="Notification settings").click()
    page.get_by_role("link", name="Verify it in your profile").click()
    page.get_by_role("button", name="Verify email address").click()
    page.goto(smtp.wait_for(email, "/confirm-email").get_content().split()[-1])
    page.get_by_role("button", name="Confirm email address").click()
    page.get_by_text(f"{email} is verified.").wait_for()
    page.goto("/notifications/settings")
    page.get_by_role("button", name="Get alerts by email").click()
    with page.expect_response("**/topics"):
        page.get_by_label("An ingredient runs out").uncheck()
    page.reload()
    page.get_by_role("button", name="Send test").click()
    expect_text_and_check_layout(owner, "Test sent.", "settings")
    expect(page.get_by_label("An ingredient runs out")).not_to_be_checked()


def mistype_a_service(owner: Person) -> None:
    form = owner.page.get_by_role("region", name="ntfy, Telegram")
    form.get_by_role("button", name="Connect a service").click()
    form.get_by_label("Name").fill("Kitchen")
    form.get_by_label("Apprise URL").fill("kitchen")
    form.get_by_role("button", name="Add").click()
    expect_text_and_check_layout(owner, "must start with one of ntfy://", "service-error")


def mail_a_receipt(owner: Person, smtp: SmtpServer, client: Client, bar: Bar) -> None:
    enable_tabs(client, bar.slug)
    lines = [{"product_id": bar.products["Daiquiri"], "quantity": 1}]
    client.place_order(bar.id, {"lines": lines}, key="daiquiri")
    (tab,) = client.expect(200, "GET", f"/bars/{bar.id}/tabs")["items"]
    cash = {"method": "cash", "amount_minor": 1050, "payments_seen": 0}
    path = f"/bars/{bar.id}/tabs/{tab['id']}/payments"
    client.expect(201, "POST", path, json=cash, headers={"Idempotency-Key": "cash"})
    page = owner.page
    page.goto(f"/work/{bar.slug}/till")
    page.get_by_role("radio", name="Receipts").check()
    page.get_by_role("listitem").filter(has_text="10.50").get_by_role("button").click()
    page.get_by_label("Email the receipt to").fill("guest@example.org")
    page.get_by_role("button", name="Send receipt").click()
    expect_text_and_check_layout(owner, "Receipt sent.", "receipt")
    assert "Daiquiri" in smtp.wait_for("guest@example.org").get_content()


def test_low_stock_email_is_delivered_after_a_leader_failover(
    chromium: Browser, cluster: Cluster, artifacts_dir: Path, tmp_path: Path
) -> None:
    url, shots = cluster.urls["node-1"], artifacts_dir.parent / "screenshots"
    with Client(url) as client, smtp_server(tmp_path) as smtp:
        bar = open_bar(client, slug="alert-bar")
        email, admin = bar.merchant_email, f"--admin={cluster.admin_urls['node-1']}"
        promote = [sys.executable, "-m", "bitebyte", "account", "promote", email, admin]
        subprocess.run(promote, check=True, timeout=DEADLINE_S)
        with closing(Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)) as owner:
            sign_in(owner.page, email)
            owner.page.wait_for_url("**/work/**")
            set_up_mail(owner, smtp)
            mistype_a_service(owner)
            choose_alerts(owner, smtp, email)
            mail_a_receipt(owner, smtp, client, bar)

        # Kill the leader while the email is pending, after a temporary SMTP failure.
        smtp.fail_next(10_000)
        client.waste_stock(bar.id, bar.ingredients["Gin"], "899270", "ml")
        lines = [{"product_id": bar.products["Martini"], "quantity": 1}]
        key = {"Idempotency-Key": "last-martini"}
        client.expect(201, "POST", f"/bars/{bar.id}/orders", json={"lines": lines}, headers=key)
        wait_until(lambda: smtp.failed_count > 0, what="the leader's attempt")
        cluster.kill(cluster.wait_leader().name)
        assert smtp.sent_to(email, "Low stock") == []
        smtp.fail_next(0)

        message = smtp.wait_for(email, "Low stock: Gin")
        assert message.get_content().startswith("Gin is low: about ")
        assert f"{url}/work/{bar.slug}/alerts" in message.get_content()
        assert smtp.password not in cluster.logs()
