"""An owner creates, orders and edits a drink on a phone, and tracks its ingredients."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.browser.chromium import PHONE, Person, running_chromium
from bitebyte_e2e.browser.site_steps import open_session
from bitebyte_e2e.browser.tab_steps import tab_scenario
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.shared_cluster


@pytest.fixture(scope="module")
def bar(cluster: Cluster) -> Bar:
    with Client(cluster.urls["node-1"]) as client:
        return open_bar(client, slug="typed-bar")


def fill_recipe_line(page: Page, number: int, amount: str, ingredient: str) -> None:
    page.get_by_label(f"Amount {number}").fill(amount)
    page.get_by_label(f"Ingredient {number}", exact=True).fill(ingredient)


def choose_for(page: Page, ingredient: str, action: str) -> None:
    page.get_by_role("button", name=f"Edit {ingredient}").click()
    page.get_by_role("dialog").get_by_role("button", name="More actions").click()
    page.get_by_role("menuitem", name=action).click()


def order_from_menu(page: Page, bar: Bar, drink: str) -> None:
    page.goto(f"/bars/{bar.slug}")
    page.get_by_role("button", name=f"Add {drink}", exact=True).click()
    page.get_by_role("link", name="View order").click()
    page.get_by_role("button", name="Place order").click()
    page.wait_for_url(re.compile(r"/orders/[0-9a-f-]{36}$"))


def edit_in_list(owner: Person) -> None:
    """Changes two prices by keyboard, then hides, shows and moves drinks."""
    page = owner.page
    prices, switches = page.get_by_label("Price of"), page.get_by_role("switch")
    prices.first.focus()
    page.keyboard.type("7,5\nfree\n")
    expect(prices.first).to_have_value("7.50")
    expect(prices.nth(1)).to_have_attribute("aria-invalid", "true")
    assert "422" in owner.console_errors.pop(), "the browser logs the refusal"
    owner.screenshot("drinks-list")
    assert not owner.overflows_sideways()
    assert owner.small_targets() == []
    prices.nth(1).press("Escape")
    expect(prices.nth(1)).not_to_have_value("free")

    page.get_by_role("button", name="Select", exact=True).click()
    page.get_by_role("button", name="Select all").click()
    page.get_by_role("checkbox", name="Enzoni").uncheck()
    owner.screenshot("drinks-selected")
    page.get_by_role("button", name="Hide", exact=True).click()
    expect(page.get_by_role("switch", checked=True)).to_have_count(1)
    switches.first.click()
    expect(page.get_by_test_id("bar-drink").first).not_to_contain_text("Hidden")

    page.get_by_role("button", name="Select", exact=True).click()
    page.get_by_role("checkbox", name="Enzoni").check()
    page.get_by_role("button", name="Move", exact=True).click()
    page.get_by_role("combobox", name="Section").fill("Specials")
    page.keyboard.press("Tab")
    page.get_by_role("dialog").get_by_role("button", name="Move", exact=True).click()
    expect(page.get_by_text("Moved to Specials.")).to_be_visible()


def test_owner_creates_and_edits_a_drink_and_manages_its_ingredients(
    cluster: Cluster, bar: Bar, artifacts_dir: Path
) -> None:
    with running_chromium() as chromium:
        owner = Person(
            chromium,
            cluster.urls["node-2"],
            size=PHONE,
            scheme="dark",
            screenshots=artifacts_dir.parent / "screenshots",
        )
        page = owner.page
        open_session(page, bar.merchant_email)
        page.goto(f"/work/{bar.slug}/drinks")
        page.get_by_role("link", name="New drink").click()
        page.get_by_role("button", name="Paste a recipe").click()
        page.get_by_label("Recipe text").fill(
            "Print\nShare\nSave\nRate\n## Enzoni\n- 3 cl Campari\n- 1 oz rum Ice\nShake with honey."
        )
        owner.screenshot("drink-paste")
        page.get_by_role("button", name="Fill in the form").click()
        expect(page.get_by_test_id("text-lines")).to_contain_text("Not in the recipe: honey")
        expect(page.get_by_role("dialog")).to_have_count(0)
        owner.screenshot("drink-pasted")
        page.get_by_label("Line 7", exact=True).press("End")
        for key in ("ArrowLeft", "ArrowLeft", "ArrowLeft", "Enter"):
            page.keyboard.press(key)
        expect(page.get_by_label("Line 8", exact=True)).to_be_focused()
        expect(page.get_by_label("Ingredient 2", exact=True)).to_have_value("Rum")
        page.get_by_label("Role of line 7").select_option(label="Ignored")
        expect(page.get_by_label("Ingredient 2", exact=True)).to_have_value("")
        page.get_by_label("Price").fill("9.50")
        fill_recipe_line(page, 2, "juice of half a lemon", "Amalfi lemon")
        # The draft must survive a reload, since phones discard background pages.
        page.reload()
        expect(page.get_by_text("You have unsaved changes.")).to_be_visible()
        expect(page.get_by_test_id("recipe-line").nth(1)).to_contain_text("New ingredient")
        fill_recipe_line(page, 3, "3 cl", "Tanqueray")
        expect(page.get_by_test_id("recipe-line").nth(2)).to_contain_text("Counts as Gin")
        fill_recipe_line(page, 3, "3 cl", "Any gin")
        expect(page.get_by_test_id("recipe-line").nth(2)).to_contain_text("Poured from Gin")
        fill_recipe_line(page, 3, "3 cl", "Rhubarb gin")
        use_gin = page.get_by_role("button", name="Use Gin")
        expect(use_gin).to_be_visible()
        expect(page.get_by_test_id("recipe-line").nth(3)).not_to_contain_text("New ingredient")
        owner.screenshot("drink-typed-in")
        assert not owner.overflows_sideways()
        assert owner.small_targets() == []
        use_gin.click()
        expect(page.get_by_label("Ingredient 3", exact=True)).to_have_value("Gin")
        page.get_by_role("group", name="Do you have Campari?").get_by_text("Have it").click()
        owner.screenshot("drink-new-ingredients")
        page.get_by_role("button", name="Add to menu").click()
        expect(page.get_by_test_id("bar-drink").filter(has_text="Enzoni")).to_be_visible()
        order_from_menu(page, bar, "Enzoni")

        # Start tracking the lemons' stock.
        page.goto(f"/work/{bar.slug}/stock")
        campari = page.get_by_test_id("ingredient").filter(has_text="Campari")
        expect(campari.get_by_test_id("available")).to_have_text("67 cl")
        page.get_by_role("button", name="Edit Amalfi lemon").click()
        page.get_by_text("sells out automatically").click()
        page.get_by_label("Quantity").fill("6")
        page.get_by_label("Note").fill("from the market")
        page.get_by_role("button", name="Save").click()
        row = page.get_by_test_id("ingredient").filter(has_text="Amalfi lemon")
        # The open order needs half a lemon, although it was placed before tracking started.
        expect(row.get_by_test_id("available")).to_have_text("5.5 pieces")
        page.get_by_role("button", name="Edit Amalfi lemon").click()
        page.get_by_role("link", name="Stock history").click()
        expect(page.get_by_test_id("movement")).to_have_count(1)
        expect(page.get_by_test_id("movement")).to_contain_text("Received: from the market")
        owner.screenshot("movements")

        page.goto(f"/work/{bar.slug}/drinks")
        edit_in_list(owner)
        page.get_by_label("Find a drink").fill("n")
        link = page.get_by_role("link", name="Edit Enzoni")
        page.set_viewport_size(
            {"width": PHONE[0], "height": 400}
        )  # A short window makes the list scroll.
        link.hover()
        top = page.evaluate("scrollY")
        assert top > 0
        link.click()
        page.get_by_label("Price (EUR)").fill("11")
        page.get_by_role("combobox", name="Garnish").fill("Grapes")
        page.keyboard.press("Tab")
        page.get_by_label("Tags").fill("house")
        page.get_by_text("fruity").click()
        owner.screenshot("drink-serving")
        page.get_by_label("Amount 1").fill("1 1/2 oz")
        page.get_by_role("button", name="Save", exact=True).click()
        expect(page.get_by_label("Price of Enzoni")).to_have_value("11.00")
        expect(page.get_by_label("Find a drink")).to_have_value("n")
        page.wait_for_function("top => Math.abs(scrollY - top) < 2", arg=top)
        page.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})
        page.get_by_label("Price of Enzoni").fill("12")
        page.keyboard.press("Enter")
        expect(page.get_by_label("Price of Enzoni")).to_have_value("12.00")
        link.click()
        expect(page.get_by_label("Price (EUR)")).to_have_value("12.00")
        expect(page.get_by_role("combobox", name="Garnish")).to_have_value("Grapes")
        expect(page.get_by_label("fruity")).to_be_checked()
        page.get_by_role("button", name="Recipe history").click()
        expect(page.get_by_test_id("earlier-recipe")).to_contain_text("3 cl Campari")

        # A duplicate is merged, and an ingredient that no drink uses is removed.
        with Client(cluster.urls["node-2"]) as client:
            client.sign_in(email=bar.merchant_email, password=PASSWORD)
            for name in ("Lemon", "Quince"):
                client.create_ingredient(bar.id, {"name": name, "unit": "piece"})
        page.goto(f"/work/{bar.slug}/stock")
        choose_for(page, "Amalfi lemon", "Remove ingredient")
        expect(page.get_by_text("Amalfi lemon is used in Enzoni.")).to_be_visible()
        owner.screenshot("ingredient-in-use")
        page.keyboard.press("Escape")
        choose_for(page, "Amalfi lemon", "Merge into another ingredient")
        page.get_by_label("Ingredient to keep").select_option(label="Lemon")
        owner.screenshot("ingredient-merge")
        page.get_by_role("button", name="Merge", exact=True).click()
        kept = page.get_by_role("button", name="Edit Lemon", exact=True)
        row = page.get_by_test_id("ingredient").filter(has=kept)
        expect(row.get_by_test_id("available")).to_have_text("5.5 pieces")
        choose_for(page, "Quince", "Remove ingredient")
        page.get_by_role("button", name="Remove ingredient").click()
        expect(page.get_by_text("Quince was removed.")).to_be_visible()
        expect(page.get_by_role("button", name="Edit Quince")).to_have_count(0)
        assert owner.console_errors == []
        owner.close()


def test_unfinished_recipe_is_on_the_ticket_and_is_finished_in_the_editor(
    cluster: Cluster, artifacts_dir: Path
) -> None:
    url = cluster.urls["node-1"]
    with running_chromium() as chromium, tab_scenario(chromium, url, artifacts_dir) as evening:
        evening.request("PATCH ", {"kind": "home", "is_listed": True})
        evening.request("POST /ingredients", {"name": "Basil", "unit": "g", "tracking": "ample"})
        cooler = {
            "name": "Cooler",
            "price": "0",
            "method": "Build.\nStir.",
            "recipe": ["4 cl Gin", "Soda", "some basil"],
        }
        uploaded = evening.request("POST /menu-imports", cooler)
        evening.request(f"POST /menu-imports/{uploaded['id']}/commit")
        evening.bar.products["Cooler"] = evening.request("GET /products")["items"][-1]["id"]
        evening.order("guest-0", Cooler=1)
        owner = evening.device("owner", evening.work, PHONE)
        page = owner.page
        expect(page.get_by_test_id("ticket-recipe")).to_contain_text("some basil amount unclear")
        owner.screenshot("unfinished-ticket")
        page.goto(f"{evening.work}/drinks")
        page.get_by_role("link", name="Edit Cooler").click()
        expect(page.get_by_text("To finish", exact=True)).to_have_count(2)
        page.get_by_label("Amount 2").fill("top")
        expect(page.get_by_test_id("recipe-line").nth(1)).to_contain_text("100 ml")
        owner.screenshot("unfinished-editor")
        page.get_by_role("button", name="Save", exact=True).click()
        row = page.get_by_test_id("bar-drink").filter(has_text="Recipe to finish")
        expect(row).to_contain_text("Not tracked: basil")
        row.scroll_into_view_if_needed()
        owner.screenshot("unfinished-list")
