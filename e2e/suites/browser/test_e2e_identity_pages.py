"""The pages for linking, confirming and failed single sign-ons, with a provider that we control."""

import os
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlencode

import pyotp
import pytest
from oidc_double import CLIENT_ID, ProviderDouble, providing
from playwright.sync_api import Browser, Page, Route, expect

from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.browser.chromium import PHONE, Person
from bitebyte_e2e.browser.tab_steps import fill, tap
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.served_bar import ServedBar

pytestmark = pytest.mark.part("browser-variants")

OWNER = "owner@example.org"
BUTTON = "Sign in with Staff ID"


@dataclass
class Visitor:
    """A phone whose visits to the provider return at once, as `subject`."""

    person: Person
    double: ProviderDouble
    subject: str = ""
    claims: dict[str, str] = field(default_factory=dict[str, str])
    error: str = ""
    visits: int = 0

    @property
    def page(self) -> Page:
        return self.person.page

    def return_from(self, route: Route) -> None:
        self.visits += 1
        query = self.double.authorize(route.request.url, self.subject, **self.claims)
        target = urlencode({"error": self.error} if self.error else query)
        route.fulfill(status=303, headers={"Location": f"{self.double.redirect_uri}?{target}"})

    def sign_out(self) -> None:
        self.page.goto("/profile")
        tap(self.page, "Sign out everywhere")
        self.page.wait_for_url(lambda url: "/profile" not in url)


@pytest.fixture(scope="module")
def double(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ProviderDouble]:
    with providing(tmp_path_factory.mktemp("provider")) as made:
        yield made


@pytest.fixture(scope="module")
def site_url(double: ProviderDouble, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("home")
    (folder / "bar").mkdir(mode=0o700)
    settings = f"BITEBYTE_LOCAL_NAME=off\nBITEBYTE_CA_BUNDLE_FILE={os.environ['SSL_CERT_FILE']}\n"
    (folder / "bar" / "settings.env").write_text(settings)
    served = ServedBar(REPOSITORY / ".venv" / "bin" / "bitebyte", folder)
    double.redirect_uri = f"{served.url}/sign-in/oidc"
    try:
        served.start(
            *("--address=127.0.0.1", "--bar=Den", f"--email={OWNER}", f"--public-url={served.url}"),
            *(f"--oidc-issuer={double.issuer}", f"--oidc-client-id={CLIENT_ID}"),
            *(f"--oidc-client-secret-file={double.secret_file}", "--oidc-name=Staff ID"),
            password=PASSWORD,
        )
        yield served.url
    finally:
        served.end()


@pytest.fixture
def visitor(
    chromium: Browser, site_url: str, double: ProviderDouble, artifacts_dir: Path
) -> Iterator[Visitor]:
    with closing(
        Person(chromium, site_url, size=PHONE, scheme="light", screenshots=artifacts_dir)
    ) as person:
        made = Visitor(person, double)
        person.page.context.route(f"{double.issuer}/auth?*", made.return_from)
        yield made


def test_an_owner_links_by_password_and_is_never_sent_to_another_site(
    visitor: Visitor, site_url: str
) -> None:
    page, visitor.subject, visitor.claims = visitor.page, "owner", {"email": OWNER, "name": "Olga"}
    page.goto(f"/sign-in?next={visitor.double.issuer.removeprefix('https:')}/work")
    expect(page.get_by_role("button", name=BUTTON)).to_be_visible()
    expect(page.get_by_text("Sign in to continue.")).to_have_count(0)
    visitor.person.screenshot("sso-sign-in")
    tap(page, BUTTON, "Create account")
    expect(page.get_by_text("already exists. Link it instead.")).to_be_visible()
    assert "code=" not in page.url
    visitor.person.screenshot("sso-first-visit")
    tap(page, "Link my existing account")
    fill(page, "Password", PASSWORD)
    tap(page.locator("form"), "Sign in")
    page.wait_for_url(f"{site_url}/work**")

    page.goto("/profile")
    page.get_by_text("Unlink single sign-on").click()
    fill(page.get_by_role("region", name="Single sign-on"), "Current password", PASSWORD)
    tap(page, "Unlink", "Link Staff ID")
    page.wait_for_url("**/sign-in/oidc")
    fill(page, "Current password", PASSWORD)
    tap(page, "Link account")
    expect(page.get_by_text("Unlink single sign-on")).to_be_visible()
    visitor.sign_out()
    page.goto("/sign-in")
    tap(page, BUTTON)
    page.wait_for_url(f"{site_url}/work**")


def test_a_user_without_a_password_confirms_at_the_provider_and_adds_a_second_factor(
    visitor: Visitor,
) -> None:
    page, visitor.subject = visitor.page, "noor"
    page.goto("/profile")
    tap(page, BUTTON)
    fill(page, "Your name", "Noor")
    fill(page, "Email", "noor@example.org")
    tap(page, "Create account")
    expect(page.get_by_role("button", name="Set password")).to_be_disabled()
    visitor.person.screenshot("sso-profile")
    page.get_by_role("button", name="Confirm with Staff ID").first.click()
    expect(page.get_by_role("button", name="Set password")).to_be_enabled()
    tap(page, "Set up verification")
    secret = page.get_by_text("Or enter this key").locator("strong").inner_text()
    fill(page, "Code from the app", pyotp.TOTP(secret).now())
    tap(page, "Turn on verification")
    recovery_code = page.locator("ul.number li").first.inner_text()
    visitor.person.screenshot("sso-confirmed")

    visitor.sign_out()
    page.goto("/profile")
    tap(page, BUTTON)
    fill(page, "Verification code", "AAAA-AAAA")
    tap(page.locator("form"), "Sign in")
    expect(page.get_by_text("That code is incorrect")).to_be_visible()
    fill(page, "Verification code", recovery_code)
    tap(page.locator("form"), "Sign in")
    page.wait_for_url("**/profile")


def test_a_failure_is_explained_and_never_repeated_automatically(
    visitor: Visitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    page, visitor.subject, visitor.error = visitor.page, "ada", "access_denied"
    page.goto("/sign-in/oidc?code=somebody-elses&state=x")
    expect(page.get_by_text("began in another browser")).to_be_visible()
    tap(page, BUTTON)
    expect(page.get_by_text("The provider didn’t sign you in: access_denied")).to_be_visible()
    visitor.error = ""
    monkeypatch.setattr(visitor.double, "secret", "rotated")
    tap(page, BUTTON)
    expect(page.get_by_text("The provider refused the secret of the client")).to_be_visible()
    visitor.person.screenshot("sso-wrong-secret")
    monkeypatch.setattr(visitor.double, "is_down", True)
    tap(page, BUTTON)
    expect(page.get_by_text("Single sign-on is unavailable right now")).to_be_visible()
    assert visitor.visits == 2
