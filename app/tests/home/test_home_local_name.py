"""A home bar's `.local` name. The mDNS responder is tested in network namespaces, in
`e2e/suites/browser/test_e2e_machine_failure.py`."""

import re
from pathlib import Path
from unittest.mock import create_autospec

import pytest
import zeroconf

from bitebyte.cli.home_names import local_name, name_of, site_origins
from bitebyte.cli.home_options import parse_listen_options
from bitebyte.home.certificates import draw_authority, files_of
from bitebyte.home.mdns import Responder
from bitebyte.home.messages import welcome


def test_local_name_is_derived_from_the_bars_ca_certificate() -> None:
    # Printed QR codes contain this name, so the derivation must never change.
    assert local_name(b"one bar", None) == "bitebyte-d1b7.local"
    assert local_name(b"another bar", None) != local_name(b"one bar", None)


def test_restored_bar_keeps_its_former_local_name_in_its_ca_certificate() -> None:
    certificate = draw_authority("bitebyte-d1b7.local").certificate
    assert local_name(certificate, None) == "bitebyte-d1b7.local"
    assert local_name(certificate, "eule") == "eule.local"


@pytest.mark.parametrize(
    ("chosen", "name"), [("Eule", "eule.local"), ("eule.local", "eule.local"), ("off", None)]
)
def test_the_owner_can_choose_the_name(chosen: str, name: str | None) -> None:
    assert local_name(b"", chosen) == name


@pytest.mark.parametrize("chosen", ["night owl", "a.b.local", "-a", "ü", "a" * 64, ".local"])
def test_invalid_local_name_is_rejected(chosen: str) -> None:
    with pytest.raises(ValueError, match="BITEBYTE_LOCAL_NAME must be"):
        local_name(b"", chosen)


@pytest.mark.parametrize("address", [None, "127.0.0.2", "10.1.2.3"])
@pytest.mark.parametrize("listen", ["127.0.0.1:8080", "localhost:8080", "[::1]:8080"])
def test_site_on_loopback_has_no_local_name_and_no_origins(
    listen: str, address: str | None, tmp_path: Path
) -> None:
    authority = files_of(tmp_path).ca
    authority.parent.mkdir()
    authority.write_text("one bar")
    place = parse_listen_options(listen, 7080, 9080, address)
    assert name_of(tmp_path, place) is None
    assert site_origins(place, None, is_secure=False) == []


def test_the_responder_passes_only_arguments_that_zeroconf_has(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The mock checks signatures. Real multicast is tested in `e2e/suites/install`."""
    stand_in = create_autospec(zeroconf.Zeroconf)
    monkeypatch.setattr(zeroconf, "Zeroconf", stand_in)
    responder = Responder("eule.local", "127.0.0.1", 8080)
    responder.start()
    responder.stop()
    [service] = stand_in.return_value.register_service.call_args.args
    assert (service.server, service.parsed_addresses()) == ("eule.local.", ["127.0.0.1"])


def test_the_welcome_has_an_address_for_phones_that_cannot_resolve_the_name() -> None:
    told = welcome(["http://eule.local:8080", "http://10.0.0.2:8080"], bar_path="/bars/e", qr="")
    assert re.search(r"eule.local:8080/bars/e\n +or +http://10.0.0.2:8080/bars/e", told)
    assert "If a phone cannot open the .local name" in told
