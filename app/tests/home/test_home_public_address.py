"""Where a home install's public URL and other settings come from."""

import os
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest

from bitebyte.cli.site_options import apply_site_options
from bitebyte.home.site_settings import (
    PublicAddress,
    SiteSettings,
    read_settings_file,
    read_site_settings,
)

PUBLIC = PublicAddress(url="https://bar.example.com", trusted_proxies=("172.17.0.1/32",))


@pytest.fixture(autouse=True)
def own_environment() -> Iterator[None]:
    with patch.dict(os.environ):
        yield


@pytest.mark.parametrize(
    ("container", "url", "after"),
    [("", None, PUBLIC), ("", "off", PublicAddress()), ("1", None, PublicAddress())],
)
def test_the_address_is_remembered_except_by_a_container(
    tmp_path: Path, container: str, url: str | None, after: PublicAddress
) -> None:
    os.environ["BITEBYTE_CONTAINER"] = container
    typed = PublicAddress(url="HTTPS://Bar.example.com:443/", trusted_proxies=("172.17.0.1",))
    apply_site_options(tmp_path, SiteSettings(typed))
    assert read_site_settings(tmp_path).public == PUBLIC
    apply_site_options(tmp_path, SiteSettings(PublicAddress(url=url)))
    assert read_site_settings(tmp_path).public == after


def test_the_settings_file_applies_unless_the_environment_differs(tmp_path: Path) -> None:
    os.environ["BITEBYTE_NTFY_SERVER"] = "off"
    (tmp_path / "settings.env").write_text(
        '# BITEBYTE_LOCAL_NAME=old\n\nBITEBYTE_PUBLIC_URL="https://bar.example.com"\r\n'
        "BITEBYTE_TRUSTED_PROXY = 172.17.0.1\nBITEBYTE_NTFY_SERVER=https://ntfy.example.com\n"
    )
    apply_site_options(tmp_path, SiteSettings())
    assert read_site_settings(tmp_path).public == PUBLIC
    assert (os.environ["BITEBYTE_NTFY_SERVER"], os.getenv("BITEBYTE_LOCAL_NAME")) == ("off", None)


@pytest.mark.parametrize(
    ("line", "value"),
    [
        ("A=a$b${HOME}", "a$b${HOME}"),
        ("A=a#b/+c=", "a#b/+c="),
        ("A=a\\nb", "a\\nb"),
        ("A='a #b'", "a #b"),
        ('export A="a b" # The old one was c.', "a b"),
    ],
)
def test_a_value_in_the_settings_file_is_read_as_written(tmp_path, line, value):
    (tmp_path / "settings.env").write_text(f"{line}\n")
    assert read_settings_file(tmp_path) == {"A": value}
