"""The first start opens the bar, and can do so again after it was interrupted."""

from pathlib import Path
from typing import Any

import pytest

from bitebyte.home.first_start import FirstBarSetup, machine_timezone
from bitebyte.home.messages import fault_tolerance_text, qr_text, welcome

OPENING = FirstBarSetup("Zur Eule", "EUR", "olga@eule.example", "shaken", "Europe/Berlin")


class Answer:
    """As the public API gives it."""

    def __init__(self, status: int, **fields: Any) -> None:
        self.status, self._fields = status, fields
        self.text = f"{status} {fields.get('code')}"

    def field(self, name: str) -> Any:
        return self._fields.get(name)


class Script:
    """Answers in their order, and what was asked."""

    def __init__(self, *answers: Answer) -> None:
        self.answers, self.asked = list(answers), list[str]()
        self.token: str | None = None

    def request(self, method: str, path: str, *, json: object = None) -> Answer:
        self.asked.append(f"{method} {path}")
        return self.answers.pop(0)


SIGNED_IN = Answer(201, token="t")


def test_the_owner_and_the_bar_are_made() -> None:
    api = Script(Answer(201), SIGNED_IN, Answer(200, bars=[]), Answer(201, slug="zur-eule"))
    assert OPENING.open(api) == "/bars/zur-eule"
    assert api.asked == ["POST /accounts", "POST /session", "GET /me", "POST /bars"]
    assert api.token == "t"


def test_what_was_made_before_an_interruption_is_found_again() -> None:
    taken = Answer(409, code="email_taken")
    api = Script(taken, SIGNED_IN, Answer(200, bars=[{"slug": "zur-eule"}]))
    assert OPENING.open(api) == "/bars/zur-eule"


@pytest.mark.parametrize(
    "answers",
    [
        [Answer(422, code="password_too_common")],
        [Answer(409, code="email_taken"), Answer(401, code="wrong_password")],
        [Answer(201), SIGNED_IN, Answer(200, bars=[]), Answer(422, code="validation_failed")],
    ],
)
def test_a_refusal_is_told_in_the_words_of_the_api(answers: list[Answer]) -> None:
    with pytest.raises(ValueError, match=answers[-1].field("code")):
        OPENING.open(Script(*answers))


def test_the_time_zone_is_that_of_the_machine(tmp_path: Path) -> None:
    zone = tmp_path / "zoneinfo" / "America" / "New_York"
    zone.parent.mkdir(parents=True)
    zone.touch()
    (tmp_path / "localtime").symlink_to(zone)
    nothing = {}.get
    assert machine_timezone(nothing, tmp_path / "localtime") == "America/New_York"
    assert machine_timezone({"TZ": ":Asia/Tokyo"}.get, tmp_path / "localtime") == "Asia/Tokyo"
    assert machine_timezone(nothing, tmp_path / "nothing") == "UTC"


def test_phones_are_told_the_best_address_and_a_code_for_it() -> None:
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
def test_people_are_told_what_their_machines_can_bear(machines: int, promise: str) -> None:
    assert promise in fault_tolerance_text(machines)


def test_the_time_zone_is_found_in_the_default_folder_of_macos(tmp_path: Path) -> None:
    (tmp_path / "localtime").symlink_to(tmp_path / "zoneinfo.default" / "Europe" / "Vienna")
    assert machine_timezone({}.get, tmp_path / "localtime") == "Europe/Vienna"
