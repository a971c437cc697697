"""Merchant commands report whether a failed request may have taken effect, and warn about HTTP."""

import threading
from pathlib import Path

import pytest
import typer
from cluster_double import serve

from bitebyte.cli.api_key import warn_if_unencrypted
from bitebyte.cli.merchant_session import (
    Membership,
    Merchant,
    MerchantSession,
    keep_session,
    open_merchant,
)
from bitebyte.demo.api_client import PublicApi


@pytest.mark.parametrize(
    ("decides", "exit_code", "words"),
    [(False, 1, "503 no_leader"), (True, 3, "outcome unknown")],
)
def test_failed_write_exits_with_outcome_unknown_and_a_failed_read_with_the_error(
    decides: bool, exit_code: int, words: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with serve({"code": "no_leader", "detail": "an election"}, status=503) as url:
        api = PublicApi([url], deadline_s=0.0, stopping=threading.Event())
        merchant = Merchant(api, Membership("night-owl", "The Night Owl"))
        with pytest.raises(typer.Exit) as ended:
            merchant.ask("POST", "/bars/{bar}/stocktakes", decides=decides)
    assert ended.value.exit_code == exit_code
    assert words in capsys.readouterr().err


def test_unencrypted_url_gives_a_warning_unless_it_is_loopback(
    capsys: pytest.CaptureFixture[str],
) -> None:
    warn_if_unencrypted(
        ["http://127.0.0.1:8080", "http://localhost", "https://bar.example"], "password"
    )
    assert capsys.readouterr().err == ""
    warn_if_unencrypted(["http://192.168.1.7:8080"], "password")
    assert "http://192.168.1.7:8080 is not encrypted" in capsys.readouterr().err


def test_a_bar_that_the_profile_omits_can_be_chosen(tmp_path: Path) -> None:
    with serve({"bars": [], "slug": "zinc", "name": "Zinc"}) as url:
        keep_session(tmp_path / "session", MerchantSession((url,), "token", "ann@example.org"))
        assert open_merchant(tmp_path / "session", "zinc").bar == Membership("zinc", "Zinc")


KEY = "bbk_" + "k" * 43


@pytest.mark.parametrize(
    ("variables", "session_file", "words"),
    [
        ({"API_KEY": KEY[:-1]}, None, "BITEBYTE_API_KEY does not hold an API key"),
        ({"API_KEY_FILE": "missing"}, None, "BITEBYTE_API_KEY_FILE: missing: No such file"),
        ({"API_KEY_FILE": "empty"}, None, "empty does not hold an API key"),
        ({"API_KEY": KEY, "API_KEY_FILE": "empty"}, None, "set only one of"),
        ({"API_KEY": KEY, "URL": ""}, None, "an API key needs BITEBYTE_URL"),
        ({"API_KEY": KEY}, Path("session"), "either an API key or --session"),
    ],
)
def test_unusable_api_key_is_a_usage_error_that_does_not_show_it(
    variables: dict[str, str],
    session_file: Path | None,
    words: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "empty").touch()
    for name, value in variables.items():
        monkeypatch.setenv(f"BITEBYTE_{name}", value)
    with pytest.raises(typer.Exit) as ended:
        open_merchant(session_file, None)
    said = capsys.readouterr().err
    assert (ended.value.exit_code, words in said, KEY[:-1] in said) == (2, True, False)
