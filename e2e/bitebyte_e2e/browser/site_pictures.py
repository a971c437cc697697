"""`make pages`: takes a screenshot of every page of the site, and writes an HTML gallery."""

import html
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from playwright.sync_api import Browser

from bitebyte_e2e.browser.busy_bar import BusyBar, open_busy_bar
from bitebyte_e2e.browser.chromium import DESKTOP, PHONE, Person, Scheme, running_chromium
from bitebyte_e2e.browser.site_steps import add_to_order, sign_in
from bitebyte_e2e.browser.site_walk import PEOPLE, SiteWalker, pages_of
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.nodes.cluster import running_cluster
from bitebyte_e2e.servers.webhook_receiver import receiving

PICTURES_DIR: Final = REPOSITORY / "build" / "pages"


@dataclass(frozen=True)
class Appearance:
    name: str
    size: tuple[int, int]
    scheme: Scheme
    language: str


LOOKS: Final = (
    Appearance("phone-dark", PHONE, "dark", "en"),
    Appearance("phone-light", PHONE, "light", "en"),
    Appearance("phone-chinese", PHONE, "dark", "zh-CN"),
    Appearance("phone-german", PHONE, "light", "de"),
    Appearance("desktop", DESKTOP, "dark", "en"),
)

_STYLE: Final = """
body { margin: 2rem; background: #16131d; color: #f6eddd; font: 1rem/1.5 sans-serif }
section { display: flex; gap: 1rem; overflow-x: auto; align-items: start }
img { height: 40rem; border-radius: 0.5rem }
"""


def photograph_site(url: str, busy: BusyBar, site_dir: Path, folder: Path) -> None:
    """Writes `folder`/index.html, with a row per page and role and a screenshot per appearance."""
    folder.mkdir(parents=True, exist_ok=True)
    rows: dict[str, list[str]] = {}
    with running_chromium() as chromium:
        for who in PEOPLE:
            for look in LOOKS:
                taken = _photograph(chromium, url, busy, site_dir, folder, who, look)
                for title, file in taken.items():
                    rows.setdefault(f"{who} {title}", []).append(file)
    (folder / "index.html").write_text(_gallery_html(rows))


def _photograph(
    chromium: Browser,
    url: str,
    busy: BusyBar,
    site_dir: Path,
    folder: Path,
    who: str,
    look: Appearance,
) -> dict[str, str]:
    """Takes one role's screenshots, and returns their file names by page."""
    person = Person(chromium, url, size=look.size, scheme=look.scheme, screenshots=folder)
    taken: dict[str, str] = {}
    try:
        if who != "nobody":
            sign_in(person.page, busy.emails[who])
        if who == "guest":
            person.page.goto(f"/bars/{busy.bar.slug}")
            add_to_order(person.page, "Daiquiri")
        walk = SiteWalker(person, pages_of(who, busy, site_dir))
        walk.set_language(look.language)
        for path in walk.pages():
            title = busy.title_of(path)
            file = f"{who}{title.replace('/', '-')}-{look.name}.png"
            person.page.screenshot(path=folder / file, animations="disabled")
            taken[title] = file
    finally:
        person.close()
    return taken


def _gallery_html(rows: dict[str, list[str]]) -> str:
    body = ""
    for title, files in rows.items():
        row = "".join(f'<img src="{file}" alt="{file}" loading="lazy">' for file in files)
        body += f"<h2>{html.escape(title)}</h2><section>{row}</section>"
    return f"<!doctype html><meta charset=utf-8><title>Pages</title><style>{_STYLE}</style>{body}"


def main() -> None:
    """Starts a temporary cluster with sample data and takes the screenshots."""
    site_dir = REPOSITORY / "web" / "dist"
    with (
        tempfile.TemporaryDirectory() as folder,
        receiving(unanswered=0) as receiver,
        running_cluster(
            Path(folder), seed=1, site_dir=site_dir, arguments=("--webhooks-to-loopback",)
        ) as cluster,
    ):
        url = cluster.urls["node-1"]
        busy = open_busy_bar(url, slug="busy-bar", webhook_url=receiver.url)
        photograph_site(url, busy, site_dir, PICTURES_DIR)
    sys.stdout.write(f"{PICTURES_DIR / 'index.html'}\n")


if __name__ == "__main__":
    main()
