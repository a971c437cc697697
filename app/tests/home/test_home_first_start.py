"""The first start creates the owner and the bar, and resumes after an interruption."""

from pathlib import Path
from typing import Any

import pytest

from bitebyte.home.first_start import FirstBarSetup, machine_timezone
from bitebyte.home.messages import fault_tolerance_text, qr_text, welcome

OPENING = FirstBarSetup("Zur Eule", "EUR", "olga@eule.example", "shaken", "Europe/Berlin")


class FakeResponse:
    def __init__(self, status: int, **fields: Any) -> None:
        self.status, self._fields = status, fields
        self.text = f"{status} {fields.get('code')}"

    def field(self, name: str) -> Any:
        return self._fields.get(name)


class ScriptedApi:
    """Returns the given responses in order, and records the requests."""

    def __init__(self, *answers: FakeResponse) -> None:
        self.answers, self.asked = list(answers), list[str]()
        self.token: str | None = None

    def request(self, method: str, path: str, *, json: object = None) -> FakeResponse:
        self.asked.append(f"{method} {path}")
        return self.answers.pop(0)


SIGNED_IN = FakeResponse(201, token="t")


def test_first_start_creates_the_owner_and_the_bar() -> None:
    api = ScriptedApi(
        FakeResponse(201), SIGNED_IN, FakeResponse(200, bars=[]), FakeResponse(201, slug="zur-eule")
    )
    assert OPENING.open(api) == "/bars/zur-eule"
    assert api.asked == ["POST /accounts", "POST /session", "GET /me", "POST /bars"]
    assert api.token == "t"


def test_first_start_reuses_the_account_and_bar_of_an_interrupted_attempt() -> None:
    taken = FakeResponse(409, code="email_taken")
    api = ScriptedApi(taken, SIGNED_IN, FakeResponse(200, bars=[{"slug": "zur-eule"}]))
    assert OPENING.open(api) == "/bars/zur-eule"


@pytest.mark.parametrize(
    "answers",
    [
        [FakeResponse(422, code="password_too_common")],
        [FakeResponse(409, code="email_taken"), FakeResponse(401, code="wrong_password")],
        [
            FakeResponse(201),
            SIGNED_IN,
            FakeResponse(200, bars=[]),
            FakeResponse(422, code="validation_failed"),
        ],
    ],
)
def test_first_start_error_includes_the_api_error_code(answers: list[FakeResponse]) -> None:
    with pytest.raises(ValueError, match=answers[-1].field("code")):
        OPENING.open(ScriptedApi(*answers))


def test_the_time_zone_is_that_of_the_machine(tmp_path: Path) -> None:
    zone = tmp_path / "zoneinfo" / "America" / "New_York"
    zone.parent.mkdir(parents=True)
    zone.touch()
    (tmp_path / "localtime").symlink_to(zone)
    nothing = {}.get
    assert machine_timezone(nothing, tmp_path / "localtime") == "America/New_York"
    assert machine_timezone({"TZ": ":Asia/Tokyo"}.get, tmp_path / "localtime") == "Asia/Tokyo"
    assert machine_timezone(nothing, tmp_path / "nothing") == "UTC"


def test_welcome_shows_phone_urls_and_a_qr_code_unless_listening_on_loopback() -> None:
    urls = ["http://192.168.1.5:8080", "http://10.0.0.5:8080"]
    text = welcome(urls, bar_path="/bars/zur-eule", qr=qr_text(urls[0]))
    assert "on phones       http://192.168.1.5:8080/bars/zur-eule\n" in text
    assert "or              http://10.0.0.5:8080/bars/zur-eule\n" in text
    assert "▄▄▄▄▄" in text
    for host in ("127.0.0.1", "localhost", "[::1]"):
        alone = welcome([f"http://{host}:1"], bar_path="", qr="THE CODE")
        assert "on this machine http" in alone
        assert "--listen 0.0.0.0" in alone
        assert "THE CODE" not in alone
    assert "this machine only" in welcome([], bar_path="", qr="")


@pytest.mark.parametrize(
    ("machines", "promise"),
    [
        (1, "not replicated"),
        (2, "the bar needs both"),
        (3, "Three machines: any one may fail."),
        (4, "Four machines: any one may fail. One machine fewer would tolerate as many failures."),
        (5, "Five machines: any two may fail."),
        (11, "11 machines: any five may fail."),
    ],
)
def test_fault_tolerance_text_matches_the_number_of_machines(machines: int, promise: str) -> None:
    assert promise in fault_tolerance_text(machines)


def test_the_time_zone_is_found_in_the_default_folder_of_macos(tmp_path: Path) -> None:
    (tmp_path / "localtime").symlink_to(tmp_path / "zoneinfo.default" / "Europe" / "Vienna")
    assert machine_timezone({}.get, tmp_path / "localtime") == "Europe/Vienna"
