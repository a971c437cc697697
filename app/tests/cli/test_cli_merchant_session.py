"""Merchant commands report whether a failed request may have taken effect, and warn about HTTP."""

import threading
from pathlib import Path

import pytest
import typer
from cluster_double import serve

from bitebyte.cli.bar import warn_if_readable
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
    warn_if_readable(["http://127.0.0.1:8080", "http://localhost", "https://bar.example"])
    assert capsys.readouterr().err == ""
    warn_if_readable(["http://192.168.1.7:8080"])
    assert "http://192.168.1.7:8080 is not encrypted" in capsys.readouterr().err


def test_a_bar_that_the_profile_omits_can_be_chosen(tmp_path: Path) -> None:
    with serve({"bars": [], "slug": "zinc", "name": "Zinc"}) as url:
        keep_session(tmp_path / "session", MerchantSession((url,), "token", "ann@example.org"))
        assert open_merchant(tmp_path / "session", "zinc").bar == Membership("zinc", "Zinc")
