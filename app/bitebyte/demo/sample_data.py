"""Fills the demo bar with an evening's data: tables, a happy hour, sales, open tabs and orders."""

from collections.abc import Generator
from contextlib import contextmanager
from datetime import datetime
from typing import Any, Final, NamedTuple
from zoneinfo import ZoneInfo

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import BAR_PATH, TIMEZONE, by_name, every, send, sign_in
from bitebyte.demo.errors import DemoError
from bitebyte.demo.history import SERVICE_MINUTES, earlier_today_ms, open_till, set_happy_hour
from bitebyte.demo.history_clock import HistoryClock

TABLES: Final = ("Table 1", "Table 2", "Table 3", "Table 4", "Terrace", "Counter")
"""The first table is left free for the demo's user."""
_STEPS: Final = ("placed", "accepted", "preparing", "ready", "completed")


class Round(NamedTuple):
    """One sample guest's order, and the status to advance it to."""

    guest: str
    table: str
    drinks: dict[str, int]
    status: str = "completed"
    paid_by: str = ""
    """The payment method. If empty, the tab stays open."""
    tip_minor: int = 0
    note: str = ""
    minutes_ago: int = SERVICE_MINUTES


ROUNDS: Final = (
    Round(
        "Ada", "Terrace", {"Venetian Spritz": 4, "Lime Rickey": 1}, paid_by="card", tip_minor=400
    ),
    Round("Ben", "Counter", {"Negroni": 2}, paid_by="cash", tip_minor=200),
    Round("Chen", "Table 2", {"Margarita": 3, "Paloma": 1}, paid_by="card", tip_minor=500),
    Round("Dana", "Table 3", {"Mojito": 2, "Virgin Mojito": 2}, paid_by="cash"),
    Round("Emil", "Counter", {"Old Fashioned": 1, "Manhattan": 1}, paid_by="card", tip_minor=250),
    Round("Farah", "Table 4", {"Espresso Martini": 4}, paid_by="card", tip_minor=450),
    Round("Gil", "Terrace", {"Venetian Spritz": 2, "Negroni": 3}, paid_by="cash", tip_minor=300),
    Round("Hana", "Table 2", {"Whiskey Sour": 2, "Daiquiri": 2}, paid_by="card"),
    Round("Ivo", "Table 3", {"Moscow Mule": 3, "Cinderella": 1}),
    Round("Jun", "Counter", {"Dry Martini": 1}, "ready", minutes_ago=6),
    Round("Kira", "Table 4", {"Pisco Sour": 1, "Mai Tai": 1}, "preparing", minutes_ago=4),
    Round("Leo", "Terrace", {"Venetian Spritz": 3}, "accepted", minutes_ago=3),
    Round("Mina", "Table 2", {"Mojito": 2}, "accepted", note="Less sugar, please", minutes_ago=2),
    Round("Noor", "Table 3", {"Negroni": 1, "Shirley Temple": 1}, "placed", minutes_ago=0),
)


def load_sample_data(api: PublicApi, clock: HistoryClock, *, now_ms: int) -> None:
    """Loads the data after `load_history`, and releases the clock. `api` must be signed in as the
    owner. Raises DemoError or OSError."""
    open_till(api, "demo-opening-float")
    # The happy hour starts now, because most users would miss one at a fixed time.
    hour = datetime.fromtimestamp(now_ms // 1000, ZoneInfo(TIMEZONE)).hour
    set_happy_hour(api, hour)
    tables = {name: send(api, "POST", f"{BAR_PATH}/tables", {"name": name}) for name in TABLES}
    drinks = by_name(api, f"{BAR_PATH}/products")
    for round_ in ROUNDS:
        clock.set(earlier_today_ms(now_ms, minutes=round_.minutes_ago))
        path = f"/orders/{_order(api, round_, tables[round_.table], drinks)['id']}/transitions"
        for to in _STEPS[1 : _STEPS.index(round_.status) + 1]:
            send(api, "POST", path, {"to": to}, unless={"invalid_transition"}, if_match="*")
    clock.release()
    tabs = {guest: tab for tab in every(api, f"{BAR_PATH}/tabs") for guest in tab["guest_names"]}
    for round_ in ROUNDS:
        if round_.paid_by:
            _pay(api, round_, tabs[round_.guest])


def table_path(api: PublicApi) -> str | None:
    """Returns the URL path in the first table's QR code, or None if the user has since removed the
    table or changed the owner's credentials."""
    try:
        sign_in(api)
        table = by_name(api, f"{BAR_PATH}/tables")[TABLES[0]]
    except DemoError, KeyError:
        return None
    return f"{BAR_PATH}/tables/{table['id']}#{table['code']}"


def _order(api: PublicApi, round_: Round, table: Any, drinks: dict[str, Any]) -> Any:
    lines = [
        {"product_id": drinks[name]["id"], "quantity": quantity, "note": round_.note}
        for name, quantity in round_.drinks.items()
    ]
    seat = {"code": table["code"], "display_name": round_.guest}
    with _signed_in(api, None):
        token = send(api, "POST", f"{BAR_PATH}/tables/{table['id']}/guests", seat)["token"]
    with _signed_in(api, token):
        return send(api, "POST", f"{BAR_PATH}/orders", {"lines": lines}, key="demo-round")


def _pay(api: PublicApi, round_: Round, tab: Any) -> None:
    payment = {
        "method": round_.paid_by,
        "amount_minor": tab["balance_minor"],
        "tip_minor": round_.tip_minor,
        "payments_seen": 0,
    }
    path = f"{BAR_PATH}/tabs/{tab['id']}/payments"
    send(api, "POST", path, payment, key=f"demo-payment-{tab['id']}")


@contextmanager
def _signed_in(api: PublicApi, token: str | None) -> Generator[None]:
    """Swaps the token temporarily. Sharing one client lets each user read the others' writes."""
    before, api.token = api.token, token
    try:
        yield
    finally:
        api.token = before
