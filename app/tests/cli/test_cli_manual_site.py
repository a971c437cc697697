"""`make docs` builds a complete site whose links, anchors and images resolve."""

import re
import subprocess
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest

from bitebyte_e2e.manual.runbook_shell import command_from_page

pytestmark = pytest.mark.part("components", order=2)


ROOT = Path(__file__).parents[3]


class Page(HTMLParser):
    """The anchors and local links of one built page."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.path = path
        self.anchors = {""}
        self.links: set[str] = set()
        self.navigation: set[str] = set()
        self.feed(path.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = dict(attrs)
        self.anchors.add(values.get("id") or "")
        link = values.get("href") or values.get("src")
        if link and not urlsplit(link).scheme:
            self.links.add(link)
            if "md-nav__link" in (values.get("class") or ""):
                self.navigation.add(link)

    def target(self, link: str) -> Path:
        path = (self.path.parent / unquote(urlsplit(link).path)).resolve()
        return path / "index.html" if path.is_dir() else path


@pytest.fixture(scope="module")
def pages(tmp_path_factory: pytest.TempPathFactory) -> dict[Path, Page]:
    build = tmp_path_factory.mktemp("docs")
    make_docs = command_from_page(ROOT / "README.md", "make docs").split()
    # Never reinstall the environment that the tests are running in.
    command = [*make_docs, "--old-file=.venv/.installed", f"DOCS_BUILD={build}"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    built = {path: Page(path) for path in (build / "site").rglob("index.html")}
    assert len(built) == len(list((build / "source").rglob("*.md")))
    return built


def test_links_anchors_and_images_resolve(pages: dict[Path, Page]) -> None:
    """The generator's own check covers only links between Markdown files."""
    broken: set[str] = set()
    for page in pages.values():
        for link in page.links:
            target, anchor = page.target(link), unquote(urlsplit(link).fragment)
            if not (anchor in pages[target].anchors if target in pages else target.is_file()):
                broken.add(f"{page.path.parent.name}: {link}")
    assert not broken


def test_every_page_is_in_the_navigation(pages: dict[Path, Page]) -> None:
    home = pages[min(pages, key=lambda path: len(path.parts))]
    assert {home.target(link) for link in home.navigation} == set(pages)


def test_every_page_is_within_two_clicks_of_the_readme() -> None:
    reached = {ROOT / "README.md"}
    for _ in range(2):
        reached |= {
            (page.parent / link).resolve()
            for page in reached
            for link in re.findall(r"\]\(([^)#:]+\.md)[#)]", page.read_text("utf-8"))
        }
    assert not set(ROOT.glob("docs/**/*.md")) - reached
