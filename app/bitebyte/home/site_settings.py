"""The settings that a home install keeps between starts.

<data>/public.json    the public URL and its proxies
<data>/oidc.json      single sign-on, without the secret
<data>/settings.env   the owner's variables, which apply in a terminal as they do in systemd
"""

from pathlib import Path

import msgspec
from dotenv import dotenv_values

from bitebyte.home.folder import FolderError, read_json, write_json


class PublicAddress(msgspec.Struct, frozen=True, kw_only=True):
    url: str | None = None
    trusted_proxies: tuple[str, ...] = ()


class OidcOptions(msgspec.Struct, frozen=True, kw_only=True):
    """The fields are named like the node's settings."""

    oidc_issuer: str | None = None
    oidc_client_id: str | None = None
    oidc_client_secret_file: str | None = None
    oidc_name: str | None = None


class SiteSettings(msgspec.Struct, frozen=True):
    public: PublicAddress = PublicAddress()
    oidc: OidcOptions = OidcOptions()

    def for_node(self) -> dict[str, object]:
        """Returns the node's options. `off` overrides a URL or an issuer in the environment."""
        return {
            "public_url": self.public.url or "off",
            "trusted_proxy": self.public.trusted_proxies,
            **msgspec.structs.asdict(self.oidc),
            "oidc_issuer": self.oidc.oidc_issuer or "off",
        }


def read_site_settings(folder: Path) -> SiteSettings:
    """Raises FolderError."""
    return SiteSettings(
        read_json(folder / "public.json", PublicAddress) or PublicAddress(),
        read_json(folder / "oidc.json", OidcOptions) or OidcOptions(),
    )


def remember_site_settings(folder: Path, settings: SiteSettings) -> None:
    """Raises FolderError."""
    write_json(folder / "public.json", settings.public)
    write_json(folder / "oidc.json", settings.oidc)


def read_settings_file(folder: Path) -> dict[str, str]:
    """Reads `settings.env`, in which a `$` is plain text, as in systemd. Raises FolderError."""
    path = folder / "settings.env"
    try:
        values = dotenv_values(path, interpolate=False)
    except PermissionError:  # systemd reads it as root.
        return {}
    except (OSError, UnicodeDecodeError) as error:
        raise FolderError(f"{path} cannot be read: {error}") from error
    return {
        name: value
        for name, value in values.items()
        if name.isidentifier() and value is not None and "\0" not in value
    }
