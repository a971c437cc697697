"""An owner imports a till export, stock files and a recipe archive in Chromium."""

import base64
import gzip
import io
import json
import zipfile
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Route, expect
from xlsxwriter import Workbook

from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, TABLET, Person, running_chromium
from bitebyte_e2e.browser.layout import NARROW, Screen, layout_faults
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.browser.staff_steps import choose_action
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster

SCREENS = (Screen(NARROW, 200), Screen(TABLET))
TILL = """\
Item Name,Size,Cost,Price bar,Price terrace,Quantity
Pils,0.3 l,0.80,3.00,3.50,24
Pils,0.5 l,1.10,4.50,5.00,12
Cola,,0.60,2.5O,3.00,10
"""


def shelf_workbook() -> bytes:
    sheets = {
        "Wishes": [["Name", "Count"], ["Aperol", "1"]],
        "Cellar": [["Name", "Count"], ["Which", "Left"], ["Zirbel", "2"], ["Enzian", "3"]],
    }
    file = io.BytesIO()
    with Workbook(file) as workbook:
        for name, rows in sheets.items():
            sheet = workbook.add_worksheet(name)
            for at, row in enumerate(rows):
                sheet.write_row(at, 0, row)
    return file.getvalue()


def test_files_are_mapped_and_imported_on_a_phone(cluster: Cluster, artifacts_dir: Path) -> None:
    url = cluster.urls["node-1"]
    with Client(url) as client:
        bar = open_bar(client, slug="imported-bar")
    with running_chromium() as chromium:
        shots = artifacts_dir.parent / "screenshots"
        person = Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)
        page = person.page

        def upload(content: str | bytes) -> None:
            data = content.encode() if isinstance(content, str) else content
            page.locator("input[type=file]").set_input_files(
                {"name": "export.csv", "mimeType": "text/csv", "buffer": data}
            )

        def press(name: str) -> None:
            page.get_by_role("button", name=name, exact=True).click()

        def see(text: str, shot: str = "") -> None:
            expect(page.get_by_text(text).first).to_be_visible()
            assert not person.overflows_sideways()
            if shot:
                for size, name in ((TABLET, f"{shot}-tablet"), (PHONE, shot)):
                    page.set_viewport_size({"width": size[0], "height": size[1]})
                    person.screenshot(name)

        open_session(page, bar.merchant_email)

        page.goto(f"/work/{bar.slug}/menu")
        upload(TILL)
        see("Which column is “Price”?", "import-question")
        press("Price bar")
        see("the column “Quantity” contain", "import-mapping")
        press("Stock on hand")
        faults = layout_faults(page, SCREENS)
        press("Edit row")
        see("Check this cell", "import-error")
        page.get_by_role("dialog").get_by_label("Price bar").fill("25")
        press("Update preview")
        menu = page.get_by_test_id("import-menu")
        expect(menu).to_contain_text("25.00")
        menu.get_by_role("button", name="Cola").click()
        page.get_by_role("dialog").get_by_label("Price bar").fill("2.50")
        press("Update preview")
        expect(menu).to_contain_text("2.50")
        see("New ingredients (3)", "import-menu")
        press("Publish menu")
        see("Stock levels updated.")

        upload('{"name": "Rob Roy", "ingredients": ["50 ml Scotch", "Sweet vermouth"]}')
        see("Recipes to finish (1)", "import-unfinished")
        expect(page.get_by_test_id("import-unfinished")).to_contain_text("Sweet vermouth")

        press("Choose another file")
        upload("Name,Price,Jug,S\nSangria,5.50,19.50,x\n")
        page.get_by_label("S", exact=True).select_option(label="Contains sulphites")
        expect(menu).to_contain_text("sulphites")
        jug = page.get_by_role("combobox", name="Jug")
        jug.press_sequentially("Price of")
        jug.press("Enter")
        expect(menu).to_contain_text("Jug (+")
        expect(jug).to_be_focused()
        press("Undo last change")
        expect(menu).not_to_contain_text("Jug")

        page.goto(f"/work/{bar.slug}/shopping")
        choose_action(page, "Import a delivery")
        upload("Article,Qty,Price\nCola,6,0.50\nDeposit,6,0.25\n")
        press("Unit price")
        see("is not an ingredient", "import-delivery")
        press("Import without these rows")
        see("Delivery added to stock.")

        press("Choose another file")
        upload("Article,Qty,Total\nGenever 6x70cl,2,180.00\nCola,6,72.00\n")
        page.get_by_label("Genever").select_option(label="Gin")
        see("2 cases × 6 × 70 cl")
        see("That much usually costs", "import-cross-check")
        press("Yes, import this row")
        expect(page.get_by_test_id("stock-lines")).to_contain_text("72.00")

        page.goto(f"/work/{bar.slug}/menu")
        upload("Name,Price,Ingredient,Amount\nNeat,6,Tanqueray,4 cl\n")
        see("will show as sold out", "import-name-match")
        press("Use Gin for “Tanqueray”")
        see("Matched names (1)")
        expect(page.get_by_test_id("import-sold-out")).to_have_count(0)

        page.goto(f"/work/{bar.slug}/stocktake")
        choose_action(page, "Import a stocktake")
        upload("Item,Stock Value,Fridge\nCola,40.00,15\n")
        page.get_by_role("combobox", name="Fridge").select_option("amount")
        # Ten came from the till export, and six were delivered.
        expect(page.get_by_test_id("stock-lines")).to_contain_text("16")
        see("Stock on hand", "import-stocktake")
        press("Update stock levels")
        see("Stock levels updated.")

        page.goto(f"/work/{bar.slug}/classics")
        page.get_by_role("radio", name="Add").click()
        press("Add a list")
        upload(shelf_workbook())
        page.get_by_label("Sheet", exact=True).select_option(label="Cellar")
        page.get_by_label("Header row").select_option(label="2: Which · Left")
        page.get_by_role("combobox", name="Which").select_option(label="Ingredient")
        expect(page.get_by_role("button", name="Undo last change")).to_be_enabled()
        page.get_by_role("combobox", name="Left").select_option(label="Amount (Bottles)")
        expect(page.get_by_test_id("listed-bottles")).to_contain_text("× 3")
        see("Add 2 items", "import-shelf")
        faults += layout_faults(page, SCREENS) + person.small_targets()
        press("Add 2 items")
        press("Done")
        see("2 items updated.")
        assert faults == []
        person.close()


def recipe_archive() -> bytes:
    """Returns recipes with photos: loose, in Tandoor's inner archive and in Paprika's gzip. A film
    makes the archive too large for one request, and its first entry is Dropbox's."""
    file, inner, photo = io.BytesIO(), io.BytesIO(), io.BytesIO()
    Image.new("RGB", (64, 64), "teal").save(photo, "PNG")
    with zipfile.ZipFile(inner, "w") as archive:
        archive.writestr("recipe.json", json.dumps({"name": "Pier", "ingredients": ["50 ml gin"]}))
        archive.writestr("image.png", photo.getvalue())
    paprika = {"uid": "1", "name": "Harbour", "ingredients": "50 ml gin", "directions": ""}
    paprika["photo_data"] = base64.b64encode(photo.getvalue()).decode()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("/", b"")
        archive.writestr("book/party.mov", bytes(3 * 1024 * 1024))
        archive.writestr("book/Jetée.md", "- 50 ml gin\n", zipfile.ZIP_DEFLATED)
        archive.writestr("book/Jetée.png", photo.getvalue())
        archive.writestr("book/1.zip", inner.getvalue())
        archive.writestr("book/H.paprikarecipe", gzip.compress(json.dumps(paprika).encode()))
    return file.getvalue()


def test_archive_is_imported_with_its_photos_despite_an_interruption(
    cluster: Cluster, artifacts_dir: Path
) -> None:
    url = cluster.urls["node-1"]
    with Client(url) as client:
        bar = open_bar(client, slug="archive-bar")
    with running_chromium() as chromium:
        shots = artifacts_dir.parent / "screenshots"
        person = Person(chromium, url, size=PHONE, scheme="light", screenshots=shots)
        page, sent = person.page, list[str]()

        def refuse_the_second(route: Route) -> None:
            sent.append(route.request.url)
            if len(sent) == 2:
                route.fulfill(status=429, json={"code": "rate_limited", "detail": "Later."})
            else:
                route.continue_()

        def choose(name: str, content: bytes) -> None:
            page.locator("input[type=file]").set_input_files(
                {"name": name, "mimeType": "application/zip", "buffer": content}
            )

        open_session(page, bar.merchant_email)
        page.route("**/image?*", refuse_the_second)
        page.goto(f"/work/{bar.slug}/menu")
        choose("cut.zip", recipe_archive()[:1000])
        expect(page.get_by_text("That archive is damaged.")).to_be_visible()
        choose("book.zip", recipe_archive())
        page.get_by_role("button", name="Check line by line").click()
        page.get_by_label("Line 1", exact=True).fill("Dock\n- 50 ml gin")
        page.get_by_label("Role of line 1").select_option(label="Name")
        expect(page.get_by_label("Role of line 2")).to_have_value("ingredient")
        person.screenshot("import-text-lines")
        page.get_by_role("button", name="Update preview").click()
        expect(page.get_by_test_id("import-preview")).to_contain_text("Dock")
        page.get_by_role("button", name="Publish menu").click()
        status = page.get_by_test_id("import-photos")
        status.get_by_role("button", name="Continue uploading").click()
        expect(status).to_contain_text("3 of 3 photos uploaded.")
        assert (len(sent), len(set(sent))) == (4, 3)
        person.close()
