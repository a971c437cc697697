"""The requests of the site's pages, for the sweep. Paths are below `/api/v1`.

`test_e2e_sweep.py` checks that every read of a bar or of its drinks and stock is listed. Reads of
one order, tab, receipt, table or stocktake are left out, because they do not grow with the bar.
"""

from typing import Final, NamedTuple

from bitebyte_e2e.api.client import Json


class SiteRequest(NamedTuple):
    """The sender fills in `{bar}`, `{product}`, `{ingredient}`, `{day}` and `{unique}`."""

    path: str
    body: Json | None = None
    method: str = "GET"

    @property
    def name(self) -> str:
        return f"{self.method} {self.path.removeprefix('/bars/{bar}') or self.path}"


_OF_BAR: Final = """
alerts api-keys audit book?language=en book/history book/purchases?language=en
club-members deliveries guests ingredients?limit=200 invitations kinds?language=en
menu menu?first=true menu/search?q=gin menu-export?format=json my-tabs my-tabs/next notes
ordering-rules orders?day_totals=true party-plan pickup price-rules products queue receipts register
reports/choices reports/cost-of-goods reports/menu reports/sales reports/sales-by-hour
reports/staff reports/stock-use reports/waste
restorable-orders shelf?language=en shelf/search?find=gin
shelf/to-check?language=en shopping-list staff stock stock-forecast stock-levels?alerted=false
stock-levels?alerted=true stock-movements stocktakes tab-settings tab-terms tables tabs till
till/export?first_day={day}&last_day={day} till/reports translations webhooks
"""
_LINES: Final = {"lines": [{"product_id": "{product}", "quantity": 1}]}
_RECIPE: Final = [
    {"ingredient": "Gin", "amount": "50 ml"},
    {"ingredient": "lemon juice", "amount": "20 ml"},
    {"ingredient": "Suze", "amount": "1/2 oz"},
]
_TEXT: Final = "Last Light\n50 ml gin\n20 ml lemon juice\n1/2 oz Suze\nShake with ice."

EDIT_DRINK: Final = SiteRequest("/products/{product}", {"description": "No. {unique}"}, "PATCH")
RENAME_BOTTLE: Final = SiteRequest("/ingredients/{ingredient}", {"name": "Gin {unique}"}, "PATCH")

REQUESTS: Final = (
    SiteRequest("/bars/{bar}"),
    *(SiteRequest(f"/bars/{{bar}}/{path}") for path in _OF_BAR.split()),
    SiteRequest("/ingredients/{ingredient}"),
    SiteRequest("/products/{product}"),
    SiteRequest("/products/{product}/choices"),
    SiteRequest("/products/{product}/recipes"),
    SiteRequest("/bars/{bar}/quotes", _LINES, "POST"),
    SiteRequest("/bars/{bar}/sales/quotes", _LINES, "POST"),
    SiteRequest("/bars/{bar}/recipe-readings", {"recipe": _RECIPE}, "POST"),
    SiteRequest("/bars/{bar}/recipe-readings/text", {"text": _TEXT}, "POST"),
    SiteRequest(
        "/bars/{bar}/shelf/additions",
        {"items": [{"kind": "Gin", "name": "Gin No. {unique}", "abv_permille": 400}]},
        "POST",
    ),
    EDIT_DRINK,
    RENAME_BOTTLE,
)
