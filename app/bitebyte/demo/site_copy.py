"""Gives the demo's nodes a copy of the site that offers the demo's logins.

Neither the built site nor the node knows the logins, so no setting can make another install offer
them.
"""

import html
import shutil
from pathlib import Path

import msgspec

from bitebyte.demo.bar_loader import BAR_SLUG, GUEST, MERCHANT


def copy_site_with_logins(site_dir: Path, data_dir: Path) -> Path:
    """Replaces the copy in `data_dir`, and returns its folder. Raises OSError."""
    copy = data_dir / "demo-site"
    page = (site_dir / "index.html").read_bytes()
    if copy.exists():
        shutil.rmtree(copy)
    # The precompressed page lacks the tag. File modes are not copied: they may be read-only.
    skipped = shutil.ignore_patterns("index.html.br", copy.name)
    shutil.copytree(site_dir, copy, ignore=skipped, copy_function=shutil.copyfile)
    (copy / "index.html").write_bytes(page.replace(b"</head>", _tag() + b"</head>", 1))
    return copy


def _tag() -> bytes:
    """Returns the tag that `demo-banner.tsx` reads."""
    logins = {
        role: {"email": account.email, "password": account.password}
        for role, account in (("guest", GUEST), ("merchant", MERCHANT))
    }
    content = msgspec.json.encode({"bar": BAR_SLUG, **logins}).decode()
    return f'<meta name="bitebyte-demo" content="{html.escape(content)}" />'.encode()
