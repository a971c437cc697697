"""Sets up the demo bar through the public HTTP API, as any client would."""

from collections.abc import Collection, Iterator
from typing import Any

import msgspec

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.errors import DemoError
from bitebyte.demo.menu import menu_document, text_translations
from bitebyte.demo.stock_file import stock_items

BAR_SLUG = "night-owl"
BAR_PATH = f"/bars/{BAR_SLUG}"
BAR_NAME = "The Night Owl"
CURRENCY = "EUR"
TIMEZONE = "Europe/Berlin"
DAY_BEGINS_AT = "05:00"
LANGUAGE = "en"


class DemoAccount(msgspec.Struct, frozen=True):
    """Credentials that the demo prints. They can be public because it listens only on loopback."""

    email: str
    password: str
    display_name: str
    role: str


MERCHANT = DemoAccount(
    email="merchant@demo.bitebyte",
    password="demo-merchant-2026",
    display_name="Mara behind the bar",
    role="merchant",
)
GUEST = DemoAccount(
    email="guest@demo.bitebyte",
    password="demo-guest-2026",
    display_name="Gus at the counter",
    role="customer",
)


def load_bar(api: PublicApi) -> None:
    """Registers both accounts, signs in as the merchant, and creates and stocks the bar. Raises
    DemoError."""
    for account in (GUEST, MERCHANT):
        send(api, "POST", "/accounts", account, unless={"email_taken"})
    sign_in(api)
    bar = {
        "name": BAR_NAME,
        "slug": BAR_SLUG,
        "currency": CURRENCY,
        "timezone": TIMEZONE,
        # Explicit, or a cluster that has only just started would fall back to midnight.
        "day_begins_at": DAY_BEGINS_AT,
    }
    send(api, "POST", "/bars", bar, unless={"slug_taken"})
    stock_bar(api, BAR_SLUG, currency=CURRENCY)


def stock_bar(api: PublicApi, slug: str, *, currency: str) -> None:
    """Loads the demo's translated menu and its stock into the signed-in merchant's bar. A second
    call finishes an interrupted one without doubling stock. Raises DemoError."""
    path = f"/bars/{slug}"
    if not has_ingredients(api, slug):
        upload = send(api, "POST", f"{path}/menu-imports", menu_document(currency))
        if upload["errors"]:
            raise DemoError(f"the menu was uploaded, but has errors: {upload['errors']}")
        send(api, "POST", f"{path}/menu-imports/{upload['id']}/commit")
    # Drink translations are part of the menu, unlike those of sections and ingredients.
    send(api, "PATCH", path, {"language": LANGUAGE})
    send(api, "PUT", f"{path}/translations", text_translations())
    ingredients = by_name(api, f"{path}/ingredients")
    if missing := [item.ingredient for item in stock_items() if item.ingredient not in ingredients]:
        raise DemoError(f"the menu did not create these ingredients: {', '.join(missing)}")
    for item in stock_items():
        ingredient = ingredients[item.ingredient]
        if item.stock and on_hand(ingredient) == 0:
            movement = {
                "ingredient_id": ingredient["id"],
                "kind": "receive",
                "amount": item.stock,
                "unit": item.unit,
                "reason": "Opening stock",
            }
            key = f"demo-opening-stock-{item.row}"
            send(api, "POST", f"{path}/stock-movements", movement, key=key)


def has_ingredients(api: PublicApi, slug: str) -> bool:
    return any(every(api, f"/bars/{slug}/ingredients"))


def on_hand(ingredient: Any) -> int:
    """Returns the stock in an ingredient response, in base units."""
    return ingredient["stock"]["on_hand"]["base"]


def sign_in(api: PublicApi) -> None:
    """Replaces the client's session with a new one of the merchant. Raises DemoError."""
    credentials = {"email": MERCHANT.email, "password": MERCHANT.password}
    api.token = send(api, "POST", "/session", credentials)["token"]


def by_name(api: PublicApi, path: str) -> dict[str, Any]:
    return {item["name"]: item for item in every(api, path)}


def every(api: PublicApi, path: str) -> Iterator[Any]:
    """Yields the items from all pages of a list, read linearizably. Raises DemoError."""
    cursor = ""
    while True:
        page = send(api, "GET", f"{path}?consistency=linearizable&limit=100{cursor}")
        yield from page["items"]
        if page.get("next_cursor") is None:
            return
        cursor = f"&cursor={page['next_cursor']}"


def send(
    api: PublicApi,
    method: str,
    path: str,
    body: object = None,
    *,
    unless: Collection[str] = (),
    key: str | None = None,
    if_match: str | None = None,
) -> Any:
    """Returns the response body, or None for an error code in `unless`. Raises DemoError for any
    other error. `key` is the idempotency key."""
    answer = api.request(method, path, json=body, idempotency_key=key, if_match=if_match)
    if answer.status < 300:
        return answer.body
    if answer.field("code") in unless:
        return None
    raise DemoError(f"{method} {path} failed: {answer.text}")
