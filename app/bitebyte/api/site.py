"""Serves the built site from memory.

Its few megabytes are read at startup, so requests never touch the disk and path traversal
is impossible. A path that matches no file gets `index.html`, for client-side routing.
"""

import asyncio
import gzip
import html
import mimetypes
import re
from functools import lru_cache
from hashlib import blake2b
from pathlib import Path
from typing import Final

import msgspec
from starlette.types import Receive, Scope, Send

from bitebyte.api.http.compression import Coding, accepts_encoding
from bitebyte.api.http.cors import LinkOrigins, MemberOrigins
from bitebyte.api.http.entity_tags import etag_matches
from bitebyte.api.http.errors import problem
from bitebyte.api.http.headers import POLICY_HEADER, Header, content_security_policy, is_webkit
from bitebyte.api.http.middleware import send_problem

FILES_MAX: Final = 500
BYTES_MAX: Final = 32 * 1024 * 1024
"""A folder that exceeds these limits cannot be the built site."""

COMPRESSIBLE: Final = (
    "text/", "application/javascript", "application/json", "application/manifest", "image/svg",
)  # fmt: skip

PAGES_KEPT_MAX: Final = 32
"""The cached variants of `index.html`, by host name, and by menu and language."""

MENU_PAGE: Final = re.compile(r"/bars/([\w-]{1,100})(/tables/[\w-]+)?/?", re.ASCII)
LANGUAGE_BYTES_MAX: Final = 256
"""Only this much of `Accept-Language` is read. Its first entries decide."""

DOCS_PATH: Final = "/api/v1/docs"
"""The interactive API documentation. It is under `/api`, which the service worker leaves alone."""
DOCS_FILE: Final = "/api-docs/index.html"

IMMUTABLE: Final = b"public, max-age=31536000, immutable"
REVALIDATE: Final = b"no-cache"

NOT_BUILT: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>BiteByte</title>
<h1>This node runs, but the site is not built.</h1>
<p>Build it with <code>make setup</code> and start the node again. The API is at
<a href="/api/v1/openapi.json">/api/v1/openapi.json</a>.</p>
</html>
"""


class SiteFile(msgspec.Struct, frozen=True):
    """A static file, ready to send."""

    body: bytes
    compressed: dict[Coding, bytes]
    """The build's Brotli copy, if any, and the gzip copy once a client has asked for it."""
    is_compressible: bool
    media_type: bytes
    cache_control: bytes
    etag: bytes
    more_headers: tuple[Header, ...] = ()


class SiteError(Exception):
    """The site's folder cannot be used."""


def load_site(site_dir: Path | None) -> dict[str, SiteFile]:
    """Returns the site's files by path, always including `/index.html`. Raises SiteError if the
    folder is too large to be the site."""
    page = NOT_BUILT.encode()
    files = {"/index.html": _site_file("/index.html", page)}
    if site_dir is None or not (site_dir / "index.html").is_file():
        return files
    bytes_total = 0
    for path in sorted(site_dir.rglob("*")):
        if not path.is_file() or path.suffix == ".br":
            continue
        body = path.read_bytes()
        bytes_total += len(body)
        if len(files) > FILES_MAX or bytes_total > BYTES_MAX:
            raise SiteError(
                f"{site_dir} is too large to be the built site: check that it is the right folder"
            )
        address = "/" + path.relative_to(site_dir).as_posix()
        brotli = path.with_name(f"{path.name}.br")  # Precompressed: too slow for startup.
        files[address] = _site_file(
            address, body, brotli.read_bytes() if brotli.is_file() else None
        )
    return files


class Site:
    """Serves GET requests for everything outside `/api`."""

    def __init__(self, files: dict[str, SiteFile], pages: MemberOrigins | None = None) -> None:
        self._files = files
        self._pages = pages
        self._menu_messages = _menu_messages(files)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        del receive
        request_id = scope["state"]["request_id"]
        if scope["method"] != "GET":
            refused = problem(
                "method_not_allowed",
                "Allowed methods: GET, HEAD.",
                request_id=request_id,
                headers=((b"allow", b"GET, HEAD"),),
            )
            await send_problem(send, refused)
            return
        path: str = scope["path"]
        found = self._files.get(path)
        if found is None and path.startswith("/assets/"):
            # A page from an older build wants its own assets; `index.html` would not help it.
            missing = problem("not_found", "There is no such file.", request_id=request_id)
            await send_problem(send, missing)
            return
        if found is None or path == "/index.html":
            found = self._page(scope["headers"])
            if tags := self._preloads(path, dict(scope["headers"])):
                found = _page_with(found.body, tags, found.more_headers)
        await _send_file(scope, send, found)

    def _preloads(self, path: str, headers: dict[bytes, bytes]) -> str:
        """Names the menu and its messages on a first visit, so that they need not wait for a
        script. A preload cannot omit cookies, and the page's first read must be anonymous."""
        menu = MENU_PAGE.fullmatch(path)
        if menu is None or b"cookie" in headers or not self._menu_messages:
            return ""
        accepted = headers.get(b"accept-language", b"")[:LANGUAGE_BYTES_MAX].decode("latin-1")
        languages = [*re.findall(r"(?:^|,) *([a-z]+)", accepted), "en"]
        messages = next(filter(None, map(self._menu_messages.get, languages)), None)
        tags = f'<link rel="modulepreload" href="{messages}" />' if messages else ""
        if is_webkit(headers):
            # It would ignore the menu's preload. One without `crossorigin` it would use, but again
            # after every reload, even if it is outdated or an error.
            return tags
        menu_url = f"/api/v1/bars/{menu[1]}/menu?first=true"
        return f'<link rel="preload" as="fetch" crossorigin href="{menu_url}" />{tags}'

    def _page(self, headers: list[Header]) -> SiteFile:
        page, pages = self._files["/index.html"], self._pages
        if pages is None:
            return page
        members, links = pages.addresses_for(headers), pages.link_origins_for(headers)
        if not members and links is None:
            return page
        return _page_for(page.body, pages.origin_of(headers), members, pages.cluster_id, links)


class _FileList(msgspec.Struct):
    """The part of the build's `files.json` that the node reads. Older builds lack it."""

    languages: dict[str, list[str]] = {}


def _menu_messages(files: dict[str, SiteFile]) -> dict[str, str]:
    """Returns the path of the menu's message catalogue by language, without its region."""
    if "/files.json" not in files:
        return {}
    listed = msgspec.json.decode(files["/files.json"].body, type=_FileList)
    return {
        language.partition("-")[0]: path
        for language, paths in listed.languages.items()
        for path in paths
        if path.startswith("/assets/first-") and language != "en-XB"  # That is a pseudo-locale.
    }


@lru_cache(PAGES_KEPT_MAX)
def _page_with(page: bytes, tags: str, more_headers: tuple[Header, ...]) -> SiteFile:
    file = _site_file("/index.html", page.replace(b"</head>", tags.encode() + b"</head>", 1))
    return msgspec.structs.replace(file, more_headers=more_headers)


@lru_cache(PAGES_KEPT_MAX)
def _page_for(
    page: bytes, origin: str, members: tuple[str, ...], cluster_id: str, links: LinkOrigins | None
) -> SiteFile:
    """Returns `index.html` for `origin`, listing the members that its CSP lets it call. The list is
    in the body, so the ETag changes with it and no browser keeps a stale policy."""
    tags = ""
    if members:
        tags += (
            f'<meta name="bitebyte-members" content="{html.escape(" ".join(members))}"'
            f' data-origin="{html.escape(origin)}" data-cluster="{cluster_id}" />'
        )
    if links is not None:
        tags += f'<meta name="bitebyte-link-origin" content="{html.escape(links.name)}" />'
        tags += f'<meta name="bitebyte-link-address" content="{html.escape(links.address)}" />'
    return _page_with(page, tags, ((POLICY_HEADER, content_security_policy(members)),))


async def _send_file(scope: Scope, send: Send, file: SiteFile) -> None:
    request_headers = dict(scope["headers"])
    headers = [
        (b"content-type", file.media_type),
        (b"cache-control", file.cache_control),
        (b"etag", file.etag),
        (b"vary", b"accept-encoding"),
        *file.more_headers,
    ]
    if etag_matches(
        request_headers.get(b"if-none-match", b"").decode("latin-1"), file.etag.decode()
    ):
        await send({"type": "http.response.start", "status": 304, "headers": headers})
        await send({"type": "http.response.body", "body": b""})
        return
    body = file.body
    coding = await _coding_for(request_headers.get(b"accept-encoding", b"").decode("latin-1"), file)
    if coding and len(file.compressed[coding]) < len(body):
        body = file.compressed[coding]
        headers.append((b"content-encoding", coding.encode()))
    headers.append((b"content-length", b"%d" % len(body)))
    await send({"type": "http.response.start", "status": 200, "headers": headers})
    await send({"type": "http.response.body", "body": body})


async def _coding_for(accepted: str, file: SiteFile) -> Coding | None:
    """Returns the best accepted coding, which `file.compressed` then has. Gzipping every file at
    startup would take an eighth of that time, mostly for files that nobody requests."""
    if "br" in file.compressed and accepts_encoding(accepted, "br"):
        return "br"
    if not (file.is_compressible and accepts_encoding(accepted, "gzip")):
        return None
    if "gzip" not in file.compressed:
        await asyncio.to_thread(_add_gzip, file)
    return "gzip"


def _add_gzip(file: SiteFile) -> None:
    if "gzip" not in file.compressed:  # Other requests may have queued for the same file.
        file.compressed["gzip"] = gzip.compress(file.body, 9, mtime=0)


def _site_file(address: str, body: bytes, brotli: bytes | None = None) -> SiteFile:
    media_type = _media_type(address)
    is_hashed = address.startswith("/assets/")
    return SiteFile(
        body=body,
        compressed={} if brotli is None else {"br": brotli},
        is_compressible=media_type.startswith(COMPRESSIBLE),
        media_type=media_type.encode(),
        cache_control=IMMUTABLE if is_hashed else REVALIDATE,
        etag=b'W/"%s"' % blake2b(body, digest_size=12).hexdigest().encode(),
    )


def _media_type(address: str) -> str:
    if address.endswith(".webmanifest"):
        return "application/manifest+json"
    if address.endswith((".js", ".mjs")):
        return "text/javascript; charset=utf-8"
    guessed, _ = mimetypes.guess_type(address)
    media_type = guessed or "application/octet-stream"
    is_text = media_type.startswith("text/") or media_type.endswith("xml")
    return f"{media_type}; charset=utf-8" if is_text else media_type
