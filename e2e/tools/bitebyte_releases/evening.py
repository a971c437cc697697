"""An evening at a bar, played through the API: everything that can be kept happens in it once."""

import io
from collections.abc import Iterator
from typing import Any, Final

import httpx
from PIL import Image

from bitebyte.domain.webhooks.webhook import WebhookEvent
from bitebyte_releases.exchanges import ONE_TIME_CODE, Caller

BAR: Final = "/api/v1/bars/night-owl"
PASSWORD: Final = "stirred-not-shaken-71"
"""Of everybody in the evening."""
HOUR_S: Final = 3600
MENU: Final = """section,product,description,price,ingredient,amount,unit
Sours,Gimlet,Short and sharp.,9.50,Gin,60,ml
,,,,Lime,15,ml
Long,Highball,,8.00,Whisky,40,ml
,,,,Soda,120,ml
"""


class Evening:
    """Who is there, and what they do."""

    def __init__(self, caller: Caller, receiver_url: str) -> None:
        """`receiver_url` takes what webhooks send."""
        self._caller = caller
        self._receiver_url = receiver_url
        self._keys = 0
        self.owner = self.partner = self.bartender = self.guest = self.regular = ""
        """Their tokens."""
        self.ingredients: dict[str, str] = {}
        self.products: dict[str, str] = {}

    async def play(self) -> None:
        """From the first account to the last order."""
        await self._arrive()
        await self._open()
        await self._staff()
        await self._stock()
        await self._menu()
        await self._orders()
        await self._tables()
        await self._count()
        await self._look_after_accounts()
        await self._members()
        await self._last_orders()

    async def ask(self, method: str, path: str, body: Any = None, **more: Any) -> Any:
        """By the owner, unless said otherwise."""
        return await self._caller.ask(method, path, body, **{"token": self.owner} | more)

    async def order(self, name: str, quantity: int = 1, **more: Any) -> Any:
        """Of one drink."""
        self._keys += 1
        return await self.ask(
            "POST",
            f"{BAR}/orders",
            {"lines": [{"product_id": self.products[name], "quantity": quantity}]},
            headers={"Idempotency-Key": f"order-{self._keys}"},
            **{"token": self.guest} | more,
        )

    async def move(self, order: Any, *path: str, **body: Any) -> None:
        """From one status to the next."""
        for version, to in enumerate(path, order["version"]):
            await self.ask(
                "POST",
                f"/api/v1/orders/{order['id']}/transitions",
                {"to": to, **body},
                headers={"If-Match": f'"{version}"'},
            )

    async def _sign_up(self, name: str, role: str) -> str:
        account = {"email": f"{name.lower()}@night-owl.example", "password": PASSWORD}
        who = account | {"display_name": name, "role": role}
        await self.ask("POST", "/api/v1/accounts", who, token="")
        session = await self.ask("POST", "/api/v1/session", account, token="")
        return session["token"]

    async def _arrive(self) -> None:
        self.owner = await self._sign_up("Olga", "merchant")
        self.partner = await self._sign_up("Pedro", "merchant")
        self.bartender = await self._sign_up("Bea", "customer")
        self.guest = await self._sign_up("Ada", "customer")
        self.regular = await self._sign_up("Rolf", "customer")
        wrong = {"email": "ada@night-owl.example", "password": "not the one"}
        await self.ask("POST", "/api/v1/session", wrong, token="", status=401)
        taste = {"allergens": ["eggs"], "units": "oz", "locale": "zh-CN"}
        await self.ask("PATCH", "/api/v1/me", taste, token=self.guest)

    async def _open(self) -> None:
        bar = {"name": "Night Owl", "slug": "night-owl", "currency": "EUR"}
        await self.ask("POST", "/api/v1/bars", bar | {"timezone": "Europe/Berlin"})
        rules = {"open_orders_max": 20, "accept_within_s": 600}
        await self.ask("PATCH", BAR, rules)
        every = {"url": self._receiver_url, "events": [one.value for one in WebhookEvent]}
        added = await self.ask("POST", f"{BAR}/webhooks", every)
        other = await self.ask("POST", f"{BAR}/webhooks", every | {"events": ["stock.low"]})
        await self.ask("DELETE", f"{BAR}/webhooks/{other['id']}")
        await self.ask("PATCH", f"{BAR}/webhooks/{added['id']}", {"is_on": True})

    async def _staff(self) -> None:
        for who, role in ((self.partner, "owner"), (self.bartender, "bartender")):
            invitation = await self.ask("POST", f"{BAR}/invitations", {"role": role})
            await self.ask("POST", f"{BAR}/staff", {"code": invitation["code"]}, token=who)
        withdrawn = await self.ask("POST", f"{BAR}/invitations", {"role": "bartender"})
        await self.ask("DELETE", f"{BAR}/invitations/{withdrawn['id']}")
        partner = await self.ask("GET", "/api/v1/me", token=self.partner)
        await self.ask("PATCH", f"{BAR}/staff/{partner['id']}", {"role": "bartender"})

    async def _stock(self) -> None:
        bottle = {"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}
        gin = {"conversions": [bottle], "pack": {"unit": "bottle", "price_minor": 1890}}
        low = {"low_stock_threshold": {"amount": "200", "unit": "ml"}}
        for body in (
            {"name": "Gin", "unit": "ml", "tracking": "exact"} | low | gin,
            {"name": "Vermouth", "unit": "ml", "tracking": "exact"},
            {"name": "Tonic", "unit": "ml", "tracking": "ample"},
            {"name": "Olive", "unit": "piece", "tracking": "binary"},
        ):
            made = await self.ask("POST", f"{BAR}/ingredients", body)
            self.ingredients[made["name"]] = made["id"]
        for name, kind, amount, unit in (
            ("Gin", "receive", "2", "bottle"),
            ("Vermouth", "receive", "750", "ml"),
            ("Gin", "waste", "20", "ml"),
            ("Vermouth", "adjust", "-50", "ml"),
        ):
            movement = {"ingredient_id": self.ingredients[name], "kind": kind}
            counted = movement | {"amount": amount, "unit": unit, "reason": "as it is"}
            await self.ask("POST", f"{BAR}/stock-movements", counted)
        out = {"is_out": True}
        await self.ask("PATCH", f"/api/v1/ingredients/{self.ingredients['Olive']}", out)

    def _takes(self, name: str, amount: str, **more: Any) -> Any:
        return {"ingredient_id": self.ingredients[name], "amount": amount, "unit": "ml"} | more

    async def _menu(self) -> None:
        details = {
            "glass": "coupe", "method": "stir", "abv_permille": 300, "tags": ["classic"],
            "allergens": ["sulphites"],
            "hours": [{"days": ["fri"], "from": "17:00", "until": "02:00"}],
            "translations": [{"locale": "zh-CN", "name": "马提尼"}],
        }  # fmt: skip
        tonic, vermouth = self._takes("Tonic", "150"), self._takes("Vermouth", "10", optional=True)
        for name, section, price_minor, recipe, more in (
            ("Martini", "Short", 1200, [self._takes("Gin", "60"), vermouth], details),
            ("Gin & Tonic", "Long", 900, [self._takes("Gin", "50"), tonic], {}),
        ):
            drink = {"name": name, "section": section, "price_minor": price_minor}
            made = await self.ask("POST", f"{BAR}/products", drink | {"recipe": recipe} | more)
            self.products[name] = made["id"]
        martini = f"/api/v1/products/{self.products['Martini']}"
        await self.ask("PATCH", martini, {"recipe": [self._takes("Gin", "55"), vermouth]})
        picture = io.BytesIO()
        Image.new("RGB", (32, 32), (120, 160, 90)).save(picture, "PNG")
        png = {"Content-Type": "image/png"}
        await self.ask("PUT", f"{martini}/image", picture.getvalue().decode("latin-1"), headers=png)
        csv = {"Content-Type": "text/csv"}
        uploaded = await self.ask("POST", f"{BAR}/menu-imports", MENU, headers=csv)
        await self.ask("POST", f"{BAR}/menu-imports/{uploaded['id']}/commit")
        sections = [{"name": "Long"}, {"name": "Short"}, {"name": "Sours"}]
        await self.ask("PUT", f"{BAR}/menu-order", {"sections": sections})

    async def _orders(self) -> None:
        await self.move(
            await self.order("Martini", 2), "accepted", "preparing", "ready", "completed"
        )
        await self.move(await self.order("Martini"), "accepted", "preparing", "ready", "abandoned")
        await self.move(await self.order("Gin & Tonic"), "rejected", reason="The ice is out.")
        await self.move(await self.order("Gin & Tonic"), "cancelled")
        begun = await self.order("Gin & Tonic")
        await self.move(begun, "accepted", "preparing")
        cancelled = {"disposition": "waste", "reason": "It fell."}
        await self.move(begun | {"version": 3}, "cancelled", **cancelled)
        late = await self.order("Gin & Tonic", token=self.regular)
        await self.ask(
            "GET", f"/api/v1/orders/{late['id']}", passed_s=700, until={"status": "expired"}
        )
        short = await self.order("Martini", 40, status=409)
        assert short["code"] == "insufficient_stock", short
        await self.order("Martini", 18, token=self.regular)
        (alert,) = (await self.ask("GET", f"{BAR}/alerts"))["items"]
        await self.ask("POST", f"/api/v1/alerts/{alert['id']}/acknowledge")
        received = {"ingredient_id": self.ingredients["Gin"], "kind": "receive"}
        await self.ask(
            "POST", f"{BAR}/stock-movements", received | {"amount": "3", "unit": "bottle"}
        )
        await self.ask("POST", "/api/v1/notifications/read")

    async def _tables(self) -> None:
        limits = {"line_quantity_max": 4, "guest_quantity_max": 8}
        await self.ask("PUT", f"{BAR}/guest-limits", limits)
        window, door = [
            await self.ask("POST", f"{BAR}/tables", {"name": name}) for name in ("Window", "Door")
        ]
        await self.ask("DELETE", f"{BAR}/tables/{door['id']}")
        window = await self.ask("POST", f"{BAR}/tables/{window['id']}/code")
        for name in ("Kim", "Lee"):
            seat = {"code": window["code"], "display_name": name}
            seated = await self.ask("POST", f"{BAR}/tables/{window['id']}/guests", seat, token="")
            await self.order("Gin & Tonic", token=seated["token"])
        await self.ask("POST", f"/api/v1/guests/{seated['account']['id']}/block")

    async def _count(self) -> None:
        counted = await self.ask("POST", f"{BAR}/stocktakes")
        path = f"/api/v1/stocktakes/{counted['id']}"
        vermouth = {"ingredient_id": self.ingredients["Vermouth"], "amount": "640", "unit": "ml"}
        await self.ask("POST", f"{path}/counts", {"counts": [vermouth]})
        await self.ask("POST", f"{path}/finish")

    async def _look_after_accounts(self) -> None:
        await self.ask("GET", "/api/v1/me", passed_s=2 * HOUR_S)
        gone = await self._sign_up("Dora", "customer")
        password = {"current_password": PASSWORD}
        await self.ask("POST", "/api/v1/me/deletion", password, token=gone)
        changed = password | {"new_password": f"{PASSWORD}!"}
        await self.ask("PUT", "/api/v1/me/password", changed, token=self.regular)
        await self.ask("DELETE", "/api/v1/me/sessions", token=self.regular)
        ada = {"email": "ada@night-owl.example", "password": PASSWORD}
        second = await self.ask("POST", "/api/v1/session", ada, token="")
        await self.ask("DELETE", "/api/v1/session", token=second["token"])
        for who in (self.bartender, self.partner):
            offer = await self.ask("POST", "/api/v1/me/second-factor", password, token=who)
            code = {"code": f"{ONE_TIME_CODE}{offer['secret']}"}
            await self.ask("POST", "/api/v1/me/second-factor/activation", code, token=who)
        path = "/api/v1/me/second-factor/deactivation"
        await self.ask("POST", path, password, token=self.partner)

    async def _members(self) -> None:
        """A learner that never comes is described, meant to vote, and removed."""
        members = "/admin/v1/members"
        learner = {"id": "99", "name": "node-2", "peer_address": "127.0.0.1:1"}
        await self.ask("POST", members, learner | {"wants_vote": False}, token="")
        await self.ask("POST", f"{members}/99/promote", token="")
        await self.ask("DELETE", f"{members}/99", token="")
        await self.ask("POST", "/admin/v1/verify", token="")
        path = self._caller.told("/admin/v1/verify/", "index")
        await self.ask("GET", path, token="", until={"is_equal": True})

    async def _last_orders(self) -> None:
        """Nothing happens by itself any more."""
        (webhook,) = (await self.ask("GET", f"{BAR}/webhooks"))["items"]
        await self.ask("GET", f"{BAR}/orders?status=placed", until={"items": []})
        await self.ask("PATCH", f"{BAR}/webhooks/{webhook['id']}", {"is_on": False})
        for name in ("Martini", "Gin & Tonic", "Martini"):
            await self.order(name)


LOOKS: Final = {
    "olga": (
        *(f"{BAR}{path}" for path in (
            "", "/menu", "/menu/search?q=gin", "/menu-export", "/menu-export?format=csv", "/orders",
            "/queue", "/ingredients", "/products", "/stock", "/stock-movements", "/stocktakes",
            "/alerts", "/audit", "/staff", "/tables", "/guests", "/webhooks", "/reports/sales",
            "/reports/stock-use", "/reports/waste", "/reports/menu",
            "/stock-forecast", "/shopping-list",
        )),
        "/api/v1/bars", "/api/v1/me", "/api/v1/notifications",
    ),
    "ada": ("/api/v1/me", "/api/v1/me/orders", "/api/v1/notifications"),
}  # fmt: skip
"""What people are shown afterwards, by who they are."""


async def look(client: httpx.AsyncClient) -> dict[str, Any]:
    """Everything in LOOKS, and each thing that has a page of its own."""
    seen: dict[str, Any] = {}
    for name, paths in LOOKS.items():
        who = {"email": f"{name}@night-owl.example", "password": PASSWORD}
        token = (await client.post("/api/v1/session", json=who)).json()["token"]
        waiting = list(paths)
        while waiting:
            path = waiting.pop()
            answer = await client.get(path, headers={"Authorization": f"Bearer {token}"})
            is_json = "json" in answer.headers["Content-Type"]
            seen[f"{name} {path}"] = body = answer.json() if is_json else answer.text
            waiting += _pages(path, body)
    return seen


def _pages(path: str, body: Any) -> Iterator[str]:
    """Of what a list holds."""
    of = path.rpartition("/")[2]
    if of in ("orders", "ingredients", "products", "stocktakes"):
        yield from (f"/api/v1/{of}/{one['id']}" for one in body["items"])
    if of == "products":
        yield from (f"/api/v1/products/{one['id']}/recipes" for one in body["items"])
