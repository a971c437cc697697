"""Tests the single sign-on settings of a node, of a home install and of `bitebyte doctor`."""

import json
import os
from pathlib import Path

import httpx
import pytest
import typer
from oidc_double import CLIENT_ID, PUBLIC_URL, providing
from typer.testing import CliRunner

from bitebyte.cli import doctor
from bitebyte.cli.site_options import apply_site_options, joining_notice
from bitebyte.config import ConfigProblems, load_node_config
from bitebyte.doctor.oidc import compare_machine
from bitebyte.home.site_settings import (
    OidcOptions,
    PublicAddress,
    SiteSettings,
    read_site_settings,
    remember_site_settings,
)
from bitebyte.service.accounts.oidc_provider import OidcSettings

COMPLETE = {
    "oidc_issuer": "https://id.example.org/application/o/bar/",
    "oidc_client_id": CLIENT_ID,
    "oidc_client_secret_file": "/etc/bitebyte/missing",
}
NODE = {"name": "node-1", "cluster_id": 1, "data_dir": "data", "public_url": PUBLIC_URL}


def test_a_node_keeps_the_issuer_as_typed_and_starts_without_the_secret_file() -> None:
    assert load_node_config(**NODE, **COMPLETE).oidc_issuer == COMPLETE["oidc_issuer"]


@pytest.mark.parametrize(
    ("changed", "words"),
    [
        ({"oidc_issuer": "id.example.org"}, "is not an issuer URL"),
        ({"oidc_issuer": "https://user:secret@id.example.org"}, "is not an issuer URL"),
        ({"oidc_issuer": "http://id.example.org"}, "must begin with https://"),
        ({"oidc_issuer": "https://id.example.org/.well-known/openid-configuration"}, "give only"),
        ({"oidc_client_id": " "}, "requires oidc_client_id"),
        ({"public_url": None}, "requires public_url"),
    ],
)
def test_a_node_names_a_wrong_setting(changed: dict[str, str | None], words: str) -> None:
    with pytest.raises(ConfigProblems, match=words):
        load_node_config(**NODE | COMPLETE | changed)


def test_a_home_install_remembers_complete_options_until_off(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("bitebyte.cli.site_options.is_in_container", lambda: False)
    with pytest.raises(typer.Exit):
        apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(**COMPLETE)))
    remember_site_settings(tmp_path, SiteSettings(PublicAddress(url=PUBLIC_URL)))
    with pytest.raises(typer.Exit):
        apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(oidc_client_id=CLIENT_ID)))
    with pytest.raises(typer.Exit):  # Its secret file is missing.
        apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(**COMPLETE)))
    (secret_file := tmp_path / "secret").write_text("secret")
    usable = COMPLETE | {"oidc_client_secret_file": str(secret_file)}
    apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(**usable)))
    secret_file.unlink()  # A later start must not depend on it.
    apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(oidc_name="Staff ID")))
    assert "Single sign-on will fail" in capsys.readouterr().err
    assert read_site_settings(tmp_path).oidc == OidcOptions(**usable, oidc_name="Staff ID")
    assert "export BITEBYTE_OIDC_NAME='Staff ID'" in joining_notice(tmp_path)

    monkeypatch.setenv("BITEBYTE_OIDC_ISSUER", COMPLETE["oidc_issuer"])
    apply_site_options(tmp_path, SiteSettings(oidc=OidcOptions(oidc_issuer="off")))
    assert load_node_config(**NODE | read_site_settings(tmp_path).for_node()).oidc_issuer is None


def test_the_doctor_prints_the_redirect_address_and_finds_a_wrong_secret(tmp_path: Path) -> None:
    """The provider's CA is named only in `settings.env`."""
    app = typer.Typer()
    app.command()(doctor.doctor)
    with providing(tmp_path) as double:
        (tmp_path / "bar").mkdir()
        bundle = os.environ.pop("SSL_CERT_FILE")  # `providing` restores the variable.
        (tmp_path / "bar" / "settings.env").write_text(f"BITEBYTE_CA_BUNDLE_FILE={bundle}\n")
        arguments = [
            *("--json", f"--data={tmp_path / 'bar'}", f"--public-url={PUBLIC_URL}"),
            *("--listen=127.0.0.1:0", f"--oidc-issuer={double.issuer}"),
            *(f"--oidc-client-id={CLIENT_ID}", f"--oidc-client-secret-file={double.secret_file}"),
        ]

        def said() -> list[str]:
            found = json.loads(CliRunner().invoke(app, arguments).stdout)["findings"]
            return [
                f"{one['level']} {one['text']}" for one in found if one["about"] == "single sign-on"
            ]

        address = f"ok the redirect address to register is {PUBLIC_URL}/sign-in/oidc"
        assert said() == [address, f"ok {double.issuer} responds, and did not refuse the client"]
        os.environ["SSL_CERT_FILE"], double.secret = bundle, "rotated"
        assert said()[1].startswith("warning The provider refused the secret of the client")


def test_the_doctor_finds_a_machine_with_other_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    own = OidcSettings(issuer="", client_id="", client_secret_file=Path(), public_url=PUBLIC_URL)

    def said(theirs: str | None, settings: OidcSettings | None) -> list[str]:
        response = httpx.Response(200, json={"redirect_uri": theirs})
        monkeypatch.setattr(httpx, "get", lambda *_, **__: response)
        return [finding.text for finding in compare_machine("http://other", settings)]

    assert said(own.redirect_uri, own) == said(None, None) == []
    assert said(None, own)[0].startswith("http://other has no provider, but this machine has the")
    assert said(own.redirect_uri, None)[0].endswith("but this machine has no provider")
