"""Creates a bar with sample data for every page of the site."""

import subprocess
import sys
from dataclasses import dataclass
from typing import Any

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client, Json
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

STEPS = ("accepted", "preparing", "ready", "completed")


@dataclass(frozen=True)
class BusyBar:
    """A bar with sample data, and its accounts. All accounts use PASSWORD."""

    bar: Bar
    emails: dict[str, str]
    """Maps `owner`, `bartender` and `guest` to their email addresses."""
    known: dict[str, str]
    """Maps the router's path parameters to their values in this bar."""
    codes: dict[str, str]
    """Maps a page's path to the code that its link carries after the `#`."""

    def title_of(self, path: str) -> str:
        """Returns a stable name for the path, without the ids and codes that differ in each run."""
        for name, value in self.known.items():
            path = path.replace(value, name)
        return path.partition("#")[0]


def open_busy_bar(url: str, *, slug: str, webhook_url: str) -> BusyBar:
    """Creates the bar through the API. A server must listen at `webhook_url`, which gets every
    order."""
    with Client(url) as owner, Client(url) as guest:
        bar = open_bar(owner, slug=slug)
        register_customers(guest, slug=slug, count=2)
        guest_email, bartender_email = (f"guest-{number}@{slug}.example" for number in range(2))
        path = f"/bars/{slug}"
        events = {"url": webhook_url, "events": ["order.placed"]}
        owner.expect(201, "POST", f"{path}/webhooks", json=events)
        hired, open_invitation = (
            owner.expect(201, "POST", f"{path}/invitations", json={"role": "bartender"})
            for _ in range(2)
        )
        guest.sign_in(email=bartender_email, password=PASSWORD)
        guest.expect(201, "POST", f"{path}/staff", json={"code": hired["code"]})
        guest.sign_in(email=guest_email, password=PASSWORD)
        enable_tabs(owner, slug)
        orders = _order(owner, guest, bar)
        tab = guest.expect(200, "GET", f"{path}/my-tabs")["items"][0]
        part = {"method": "cash", "amount_minor": 2000, "tip_minor": 200, "payments_seen": 0}
        key = {"Idempotency-Key": "evening-payment"}
        owner.expect(201, "POST", f"{path}/tabs/{tab['id']}/payments", json=part, headers=key)
        table = owner.expect(201, "POST", f"{path}/tables", json={"name": "Window"})
        owner.waste_stock(bar.id, bar.ingredients["Gin"], "700", "ml")
        _fill_back_office(url, owner, bar, table)
        owner.expect(201, "POST", f"{path}/stocktakes")
        owner.create_bar(  # A second bar puts the bar switcher on every page.
            name="The Other Bar", slug=f"{slug}-2", currency="EUR", timezone="Europe/Berlin"
        )
        favourite = f"/me/favourites/{bar.products['Negroni']}"
        wait_until(  # New members have not yet agreed on the command level.
            lambda: guest.request("PUT", favourite).status == 204,
            what="all members know favourites",
        )
    known = {"bar": slug, "orderId": orders[0]["id"], "tableId": table["id"], "tabId": tab["id"]}
    known |= {"productId": bar.products["Negroni"], "ingredientId": bar.ingredients["Gin"]}
    known["kind"] = "delivery"
    codes = {
        f"/join/{slug}": open_invitation["code"],
        f"{path}/tables/{table['id']}": table["code"],
    }
    emails = {"owner": bar.merchant_email, "bartender": bartender_email, "guest": guest_email}
    return BusyBar(bar, emails, known, codes)


def _fill_back_office(url: str, owner: Client, bar: Bar, table: Json) -> None:
    """Adds costs, a low bottle, a variance, a happy hour, a table guest, and some long names."""
    path = f"/bars/{bar.slug}"
    gin, rum = bar.ingredients["Gin"], bar.ingredients["Aged rum"]
    bottle = {"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
    priced = {"conversions": [bottle], "pack": {"unit": "bottle", "price": "21"}}
    for ingredient_id in (gin, rum):
        owner.expect(200, "PATCH", f"/ingredients/{ingredient_id}", json=priced)
    contents = {"abv_permille": 400, "allergens": ["nuts", "sulphites"]}
    owner.expect(200, "PUT", f"/ingredients/{rum}/contents", json=contents)
    stocktake = owner.expect(201, "POST", f"{path}/stocktakes")
    counts = {"counts": [{"ingredient_id": rum, "amount": "250", "unit": "ml"}]}
    owner.expect(200, "POST", f"/stocktakes/{stocktake['id']}/counts", json=counts)
    owner.expect(200, "POST", f"/stocktakes/{stocktake['id']}/finish")
    syrup = {"name": "Holunderblütensirup, hausgemacht", "unit": "ml", "tracking": "ample"}
    line = {"ingredient_id": owner.create_ingredient(bar.id, syrup)["id"], "amount": "20"}
    drink = {"name": "Schwarzwälder Kirschwasser Sour", "section": "Sours", "price_minor": 123_450}
    owner.create_product(bar.id, drink | {"recipe": [line | {"unit": "ml"}]})
    hours = [{"days": ["mon", "fri"], "from": "17:00", "until": "19:00"}]
    rule = {"name": "Staff hour", "audience": "staff", "kind": "percent_off", "percent": 20}
    owner.expect(200, "PUT", f"{path}/price-rules", json={"rules": [rule | {"hours": hours}]})
    with Client(url) as guest:
        seat = {"code": table["code"], "display_name": "Maximiliane-Charlotte"}
        guest.expect(201, "POST", f"{path}/tables/{table['id']}/guests", json=seat)


def promote(admin_url: str, email: str) -> None:
    """Makes the account an administrator with the `bitebyte account promote` command."""
    command = [sys.executable, "-m", "bitebyte", "account", "promote", email, "--admin", admin_url]
    subprocess.run(command, check=True, timeout=DEADLINE_S)


def enable_tabs(owner: Client, slug: str, **settings: Any) -> None:
    """Enables tabs with VAT, bank transfers and a deposit on long drinks. `settings` overrides
    these."""
    usual = {
        "is_on": True,
        "seller": {"address": "Owl Lane 1\n10115 Berlin", "tax_id": "VAT no. DE123456789"},
        "tax_classes": [{"name": "Drinks", "taxes": [{"name": "VAT", "rate_ppm": 190_000}]}],
        "deposits": [{"name": "Mug", "price_minor": 200, "sections": ["Long"]}],
        "tip_percents": [5, 10, 15],
        "iban": "DE89370400440532013000",
    }
    path = f"/bars/{slug}/tab-settings"
    wait_until(
        lambda: owner.request("PUT", path, json=usual | settings).status == 200,
        what="all members know tabs",
    )


def _order(owner: Client, guest: Client, bar: Bar) -> list[Json]:
    """Places one order in each status and returns them, newest (`placed`) first."""
    orders: list[Json] = []
    for steps in range(len(STEPS), -1, -1):
        lines = [
            {"product_id": bar.products["Aviation"], "quantity": 8, "note": "Without the cherry"},
            {"product_id": bar.products["Negroni"], "quantity": 1},
        ]
        order = guest.place_order(bar.id, {"lines": lines}, key=f"evening-{steps}").body
        for step in STEPS[:steps]:
            order = owner.transition(order, step).body
        orders.insert(0, order)
    return orders
