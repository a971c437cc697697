from playwright.sync_api import Page


def choose_action(page: Page, action: str, *, of: str | None = None) -> None:
    """Picks an action from the page header's menu, or from the menu of the row named `of`."""
    menu = "More actions" if of is None else f"Actions for {of}"
    page.get_by_role("button", name=menu, exact=True).click()
    page.get_by_role("menuitem", name=action, exact=True).click()
