"""The recorded scenario: an evening at a bar that creates every kind of stored data through the
API."""

import io
from collections.abc import Iterator
from typing import Any, Final

import httpx
from PIL import Image

from bitebyte.domain.notifications.webhook import WebhookEvent
from bitebyte.service.notifications.push_keys import make_key_pair, to_text
from bitebyte_releases.administration import administer
from bitebyte_releases.exchanges import ONE_TIME_CODE, Caller
from bitebyte_releases.kind_steps import pour_a_kind
from bitebyte_releases.notification_steps import set_up_alerts
from bitebyte_releases.order_edits import (
    edit_and_refund,
    refuse_substitutes,
    serve_around_a_delivery,
)
from bitebyte_releases.owners_settings import (
    answer_mention,
    declare_one_allergen,
    end_party,
    finish_recipe,
    grant_reset,
    keep_notes,
    restrict_ordering,
    tidy_ingredients,
    undo_empty_mark,
)
from bitebyte_releases.parties import change_tables
from bitebyte_releases.register_steps import work_the_register
from bitebyte_releases.size_steps import sell_in_sizes
from bitebyte_releases.threshold_steps import follow_the_pours

BAR: Final = "/api/v1/bars/night-owl"
BUSY_BAR: Final = "/api/v1/bars/corner"
PASSWORD: Final = "stirred-not-shaken-71"
"""The password of every account in the scenario."""
HOUR_S: Final = 3600
MENU: Final = """section,product,description,price,ingredient,amount,unit
Sours,Gimlet,Short and sharp.,9.50,Gin,60,ml
,,,,Lime,15,ml
Long,Highball,,8.00,Whisky,40,ml
,,,,Soda,120,ml
"""


class Scenario:
    def __init__(self, caller: Caller, receiver_url: str, providers_url: str) -> None:
        """`receiver_url` receives webhooks. `providers_url` receives payments and pushes."""
        self._providers_url = providers_url
        self._caller = caller
        self._receiver_url = receiver_url
        self._keys = 0
        self.owner = self.partner = self.bartender = self.guest = self.regular = ""
        """The session tokens of the scenario's accounts."""
        self.ingredients: dict[str, str] = {}
        self.products: dict[str, str] = {}

    async def play(self) -> None:
        """Runs every step, from the first sign-up to the last order."""
        await self._create_accounts()
        await self._open()
        await administer(self.ask, self.partner, PASSWORD)
        await set_up_alerts(self.ask, self._providers_url)
        await self._staff()
        await self._stock()
        await self._menu()
        await self._orders()
        await self._tables()
        await self._stocktake()
        await self._reverse_after_resize()
        await self._batches()
        await self._branding()
        await self._menu_editing()
        await self._price_rules()
        await self._push_and_recall()
        await self._open_till()
        await self._choices()
        await self._tabs()
        await work_the_register(self.ask, BAR, self.bartender, PASSWORD)
        await edit_and_refund(self.ask, BAR, await self.order("Gin & Tonic", 3))
        await refuse_substitutes(self.ask, BAR, self.products["Martini"])
        martinis = await self.order("Martini", 2)
        await serve_around_a_delivery(self.ask, BAR, martinis, self.ingredients["Vermouth"])
        await pour_a_kind(self.ask, BAR)
        await follow_the_pours(self.ask, BAR)
        await sell_in_sizes(self.ask, BAR)
        await change_tables(self.ask, BAR, self.regular, self.products["Gin & Tonic"])
        await self._api_keys()
        await self._account_security()
        await restrict_ordering(self.ask, BAR, self.guest)
        await grant_reset(self.ask, "ada@night-owl.example")
        await self._members()
        await self._last_orders()

    async def ask(self, method: str, path: str, body: Any = None, **more: Any) -> Any:
        """Sends a request as the owner, unless `more` has another `token`."""
        return await self._caller.ask(method, path, body, **{"token": self.owner} | more)

    async def order(self, name: str, quantity: int = 1, **more: Any) -> Any:
        """Orders one kind of drink, as the guest by default."""
        self._keys += 1
        return await self.ask(
            "POST",
            f"{BAR}/orders",
            {"lines": [{"product_id": self.products[name], "quantity": quantity}]},
            headers={"Idempotency-Key": f"order-{self._keys}"},
            **{"token": self.guest} | more,
        )

    async def move(self, order: Any, *path: str, **body: Any) -> None:
        """Moves the order through the statuses in `path`."""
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

    async def _create_accounts(self) -> None:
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
        bar = {"name": "Night Owl", "slug": "night-owl", "currency": "EUR", "open_drinks_max": 0}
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

    async def _api_keys(self) -> None:
        for access in ("read_only", "bartender"):
            body = {"name": f"Script ({access})", "access": access, "current_password": PASSWORD}
            key = await self.ask("POST", f"{BAR}/api-keys", body)
        await self.ask("DELETE", f"{BAR}/api-keys/{key['id']}")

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
        brine = {"abv_permille": 0, "allergens": ["sulphites"]}
        await self.ask("PUT", f"/api/v1/ingredients/{self.ingredients['Olive']}/contents", brine)

    def _recipe_line(self, name: str, amount: str, **more: Any) -> Any:
        return {"ingredient_id": self.ingredients[name], "amount": amount, "unit": "ml"} | more

    async def _menu(self) -> None:
        details = {
            "glass": "coupe", "method": "stir", "abv_permille": 300, "tags": ["classic"],
            "allergens": ["sulphites"],
            "hours": [{"days": ["fri"], "from": "17:00", "until": "02:00"}],
            "translations": [{"locale": "zh-CN", "name": "马提尼"}],
        }  # fmt: skip
        tonic, vermouth = (
            self._recipe_line("Tonic", "150"),
            self._recipe_line("Vermouth", "10", optional=True),
        )
        for name, section, price_minor, recipe, more in (
            ("Martini", "Short", 1200, [self._recipe_line("Gin", "60"), vermouth], details),
            ("Gin & Tonic", "Long", 900, [self._recipe_line("Gin", "50"), tonic], {}),
        ):
            drink = {"name": name, "section": section, "price_minor": price_minor}
            made = await self.ask("POST", f"{BAR}/products", drink | {"recipe": recipe} | more)
            self.products[name] = made["id"]
        martini = f"/api/v1/products/{self.products['Martini']}"
        await self.ask("PATCH", martini, {"recipe": [self._recipe_line("Gin", "55"), vermouth]})
        await self._upload_picture(f"{martini}/image")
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
        restore = f"/api/v1/orders/{late['id']}/restore"
        await self.move(await self.ask("POST", restore, headers={"If-Match": '"2"'}), "cancelled")
        short = await self.order("Martini", 40, status=409)
        assert short["code"] == "insufficient_stock", short
        await self.order("Martini", 18, token=self.regular)
        (alert,) = (await self.ask("GET", f"{BAR}/alerts"))["items"]
        await self.ask("POST", f"/api/v1/alerts/{alert['id']}/acknowledge")
        received = {"ingredient_id": self.ingredients["Gin"], "kind": "receive"}
        await self.ask(
            "POST", f"{BAR}/stock-movements", received | {"amount": "3", "unit": "bottle"}
        )
        made = f"/api/v1/orders/{(await self.order('Gin & Tonic'))['id']}/made"
        await self.ask("POST", made, headers={"If-Match": '"1"'})
        await self.ask("POST", "/api/v1/notifications/read")
        bottle = {"name": "Zirbel", "kind": "Amaro", "abv_permille": 350}
        carton = {"name": "Apple juice", "unit": "unknown"}
        key = {"Idempotency-Key": "zirbel"}
        await self.ask("POST", f"{BAR}/shelf/additions", {"items": [bottle, carton]}, headers=key)
        untracked = {"name": "Pisco", "unit": "ml", "tracking": "ample"}
        pisco = await self.ask("POST", f"{BAR}/ingredients", untracked)
        for level in ({"packs": "1"}, {"correction": "empty"}, {"correction": "new_bottle"}):
            await self.ask("POST", f"/api/v1/ingredients/{pisco['id']}/level", level)
        for level in ({"packs": "0.25"}, {"correction": "new_bottle", "write_off_remainder": True}):
            await self.ask("POST", f"/api/v1/ingredients/{pisco['id']}/level", level)
        # The order of 18 Martinis is short of gin until the last of these levels.
        for level in ({"packs": "0.25"}, {"correction": "some_left"}, {"packs": "4"}):
            await self.ask("POST", f"/api/v1/ingredients/{self.ingredients['Gin']}/level", level)
        await self.ask("PATCH", f"/api/v1/ingredients/{pisco['id']}", {"default_threshold": True})
        await undo_empty_mark(self.ask, BAR, pisco["id"])
        await tidy_ingredients(self.ask, BAR)
        await finish_recipe(self.ask, BAR)
        await end_party(self.ask, BAR)
        await answer_mention(self.ask, BAR)
        await keep_notes(self.ask, BAR)
        await declare_one_allergen(self.ask, BAR)

    async def _tables(self) -> None:
        limits = {"line_quantity_max": 4, "guest_quantity_max": 8}
        await self.ask("PUT", f"{BAR}/guest-limits", limits)
        window, door = [
            await self.ask("POST", f"{BAR}/tables", {"name": name, "code_kind": "daily"})
            for name in ("Window", "Door")
        ]
        await self.ask("DELETE", f"{BAR}/tables/{door['id']}")
        window = await self.ask("POST", f"{BAR}/tables/{window['id']}/code")
        for name in ("Kim", "Lee"):
            seat = {"code": window["code"], "display_name": name}
            seated = await self.ask("POST", f"{BAR}/tables/{window['id']}/guests", seat, token="")
            await self.order("Gin & Tonic", token=seated["token"])
        lee = {"email": "lee@guests.example", "password": PASSWORD, "display_name": "Lee"}
        await self.ask(
            "POST", "/api/v1/me/registration", lee | {"role": "customer"}, token=seated["token"]
        )
        await self.ask("POST", f"/api/v1/guests/{seated['account']['id']}/block")
        await self.ask("DELETE", f"{BAR}/tables/{window['id']}/party")
        await self.ask("POST", f"{BAR}/tables", {"name": "Patio", "code_kind": "permanent"})

    async def _stocktake(self) -> None:
        counted = await self.ask("POST", f"{BAR}/stocktakes")
        path = f"/api/v1/stocktakes/{counted['id']}"
        vermouth = {"ingredient_id": self.ingredients["Vermouth"], "amount": "640", "unit": "ml"}
        mistake = vermouth | {"amount": "1400", "cost_minor": 5600}
        key = {"Idempotency-Key": "mistaken-delivery"}
        delivery = await self.ask("POST", f"{BAR}/deliveries", {"lines": [mistake]}, headers=key)
        # The count is in the same millisecond as the delivery, so only the log orders them.
        await self.ask("POST", f"{path}/counts", {"counts": [vermouth]}, passed_s=0)
        rough = vermouth | {"amount": "630", "precision_base": 70_000}
        await self.ask("POST", f"{path}/counts", {"counts": [rough]})
        await self.ask("POST", f"{BAR}/deliveries/{delivery['id']}/reversal")
        await self.ask("POST", f"{path}/finish")

    async def _reverse_after_resize(self) -> None:
        def bottle(ml: str) -> dict[str, object]:
            return {"conversions": [{"unit": "bottle", "equals": {"amount": ml, "unit": "ml"}}]}

        pack = {"unit": "bottle", "price_minor": 1400}
        body = {"name": "Port", "unit": "ml", "tracking": "exact", "pack": pack} | bottle("750")
        self.ingredients["Port"] = port = (await self.ask("POST", f"{BAR}/ingredients", body))["id"]
        lines = [self._recipe_line("Port", "750", cost_minor=2800)]
        key = {"Idempotency-Key": "overpriced-delivery"}
        delivery = await self.ask("POST", f"{BAR}/deliveries", {"lines": lines}, headers=key)
        await self.ask("PATCH", f"/api/v1/ingredients/{port}", bottle("1000"))
        await self.ask("POST", f"{BAR}/deliveries/{delivery['id']}/reversal")

    async def _batches(self) -> None:
        for name in ("Honey", "Honey syrup", "Cordial"):
            body = {"name": name, "unit": "ml", "tracking": "exact"}
            self.ingredients[name] = (await self.ask("POST", f"{BAR}/ingredients", body))["id"]
        honey = self._recipe_line("Honey", "1000", cost_minor=900)
        await self._post_once("deliveries", lines=[honey], note="Market")
        alias = {"name": "Miel", "ingredient_id": self.ingredients["Honey"]}
        await self.ask("PUT", f"{BAR}/ingredient-aliases", alias)
        recipe = {
            "makes": {"amount": "500", "unit": "ml"},
            "lines": [self._recipe_line("Honey", "250")],
        }
        syrup, cordial = (
            f"/api/v1/ingredients/{self.ingredients[name]}" for name in ("Honey syrup", "Cordial")
        )
        for path in (syrup, cordial):
            await self.ask("PUT", f"{path}/batch-recipe", recipe)
        await self.ask("DELETE", f"{cordial}/batch-recipe")
        key = {"Idempotency-Key": "batch-1"}
        await self.ask("POST", f"{syrup}/batches", {"batches": "1"}, headers=key)
        thinner = {**recipe, "lines": [self._recipe_line("Honey", "200")]}
        await self.ask("PUT", f"{syrup}/batch-recipe", thinner)

    async def _upload_picture(self, path: str) -> None:
        picture = io.BytesIO()
        Image.new("RGB", (32, 32), (120, 160, 90)).save(picture, "PNG")
        png = {"Content-Type": "image/png"}
        await self.ask("PUT", path, picture.getvalue().decode("latin-1"), headers=png)

    async def _post_once(self, path: str, **body: Any) -> Any:
        """Posts to a route of the bar with a new idempotency key."""
        self._keys += 1
        key = {"Idempotency-Key": f"request-{self._keys}"}
        return await self.ask("POST", f"{BAR}/{path}", body, headers=key)

    async def _import(self, document: Any) -> None:
        uploaded = await self.ask("POST", f"{BAR}/menu-imports", document)
        await self.ask("POST", f"{BAR}/menu-imports/{uploaded['id']}/commit")

    async def _branding(self) -> None:
        await self.ask("PATCH", BAR, {"accent_color": "#336699", "language": "en"})
        await self.ask("PATCH", BAR, {"day_begins_at": "04:00"})
        await self._upload_picture(f"{BAR}/pictures/logo")
        long = {"text": "Long", "translations": [{"locale": "de", "name": "Longdrinks"}]}
        await self.ask("PUT", f"{BAR}/translations", {"items": [long]})

    async def _menu_editing(self) -> None:
        rum = {"name": "Rum", "unit": "ml", "tracking": "ample", "barcodes": ["4006381333931"]}
        await self.ask("POST", f"{BAR}/ingredients", rum)
        recipe = [{"ingredient": "Cola", "amount": "200", "unit": "ml"}]
        cola = await self._post_once(
            "products", name="Cola", section="Long", price_minor=300, recipe=recipe
        )
        sections = [{"name": "Soft", "product_ids": [cola["id"]]}]
        await self.ask("PUT", f"{BAR}/menu-order", {"sections": sections})
        await self.ask("PATCH", f"/api/v1/products/{cola['id']}", {"section": "Sodas"})
        await self.ask("PATCH", f"/api/v1/products/{cola['id']}", {"garnish": "Lime wheel"})
        moved = {"product_ids": [cola["id"]], "section": "Soft drinks", "status": "active"}
        await self.ask("PATCH", f"{BAR}/products", moved)
        await self.ask("PATCH", f"{BAR}/products", moved | {"status": "hidden"})
        await self.ask(
            "PATCH", f"{BAR}/products", {"product_ids": [cola["id"]], "status": "active"}
        )
        await self.ask("PUT", f"/api/v1/me/favourites/{cola['id']}", token=self.guest)
        daiquiri = {"name": "Daiquiri", "recipeIngredient": ["60 ml Rum", "20 ml Lime"]}
        await self._import({"@context": "https://schema.org", "@type": "Recipe"} | daiquiri)
        bottle = {"name": "Pisco", "unit": "ml", "kind": "Pisco", "is_kept": False, "preference": 1}
        line = {"ingredient": "Pisco", "kind": "Pisco", "amount": "40", "unit": "ml"}
        neat = {"name": "Pisco", "price_minor": 600, "recipe": [line]}
        await self._import(
            {"ingredients": [bottle], "sections": [{"name": "Neat", "products": [neat]}]}
        )

    async def _price_rules(self) -> None:
        for name in ("ada", "rolf"):
            await self.ask("POST", f"{BAR}/club-members", {"email": f"{name}@night-owl.example"})
        rolf = await self.ask("GET", "/api/v1/me", token=self.regular)
        await self.ask("DELETE", f"{BAR}/club-members/{rolf['id']}")
        rule = {"name": "Club", "kind": "percent_off", "percent": 10, "audience": "members"}
        await self.ask("PUT", f"{BAR}/price-rules", {"rules": [rule]})

    async def _push_and_recall(self) -> None:
        await self.ask("GET", "/api/v1/push-key", token=self.guest)
        keys = {"p256dh": make_key_pair()[0], "auth": to_text(bytes(16))}
        browser = {"endpoint": f"{self._providers_url}/push", "keys": keys}
        path = "/api/v1/me/push-subscriptions"
        subscription = await self.ask("POST", path, browser, token=self.guest)
        order = await self.order("Gin & Tonic")
        await self.move(order, "accepted", "preparing", "ready")
        recall = f"/api/v1/orders/{order['id']}/recall"
        order = await self.ask("POST", recall, {"reason": "No ice."}, headers={"If-Match": '"4"'})
        await self.move(order, "ready", "completed")
        # A node that opens the sample later must have no reason to call this port.
        await self.ask("DELETE", f"{path}/{subscription['id']}", token=self.guest)

    async def _open_till(self) -> None:
        vat = {"name": "Standard", "taxes": [{"name": "VAT", "rate_ppm": 190_000}]}
        settings = {
            "is_on": True,
            "tax_classes": [vat],
            "deposits": [{"name": "Glass", "price_minor": 100, "sections": ["Long"]}],
            "seller": {"name": "Night Owl", "country": "DE"},
        }
        await self.ask("PUT", f"{BAR}/tab-settings", settings)
        stripe = {"provider": "stripe", "api_url": self._providers_url, "secret": "rk_test_sample"}
        await self.ask("PUT", f"{BAR}/payment-provider", stripe)
        await self._post_once("till/opening", float_minor=10_000)
        await self._post_once("till/movements", amount_minor=-500, reason="Ice")

    async def _choices(self) -> None:
        product_id = self.products["Gin & Tonic"]
        more_gin = {"kind": "scale", "ingredient": "Gin", "percent": 200}
        options = [
            {"name": "Single", "default": True},
            {"name": "Double", "price_minor": 300, "changes": [more_gin]},
        ]
        choices = {
            "choices": [{"name": "Size", "min": 1, "max": 1, "options": options}],
            "contents": [{"ingredient": "Gin", "abv_permille": 400}],
        }
        await self.ask("PUT", f"/api/v1/products/{product_id}/choices", choices)
        await self._import(await self.ask("GET", f"{BAR}/menu-export"))
        double = [{"group": "Size", "options": ["Double"]}]
        lines = [{"product_id": product_id, "quantity": 2, "choices": double}]
        order = await self._post_once("orders", lines=lines)
        await self.move(order, "accepted", "preparing", "ready", "completed")

    async def _tabs(self) -> None:
        (drinks,) = (await self.ask("GET", f"{BAR}/tabs"))["items"]
        party = await self._post_once("tabs", name="Party")
        tab = f"tabs/{party['id']}"
        await self.ask("PATCH", f"{BAR}/{tab}", {"name": "Birthday"})
        await self._post_once(f"tabs/{drinks['id']}/moves", to_tab_id=party["id"])
        await self._post_once(f"{tab}/charges", kind="extra", name="Cake", price_minor=1500)
        await self._post_once(
            f"{tab}/corrections", kind="discount", amount_minor=200, reason="Late"
        )
        party = await self.ask("GET", f"{BAR}/{tab}")
        await self._post_once(f"{tab}/splits", by="even", parts=2, version=party["version"])
        cash = {"method": "cash", "amount_minor": 700, "tip_minor": 100, "tendered_minor": 1000}
        await self.ask("PUT", f"{BAR}/{tab}/bill-request")
        await self._post_once(f"{tab}/payments", payments_seen=0, **cash)
        for method in ("PUT", "DELETE", "PUT"):
            await self.ask(method, f"{BAR}/{tab}/bill-request")
        (paid,) = (await self.ask("GET", f"{BAR}/receipts"))["items"]
        receipt = f"receipts/{paid['id']}"
        await self.ask("PUT", f"{BAR}/{receipt}/certification", {"text": "Signature 1"})
        await self._post_once(f"{receipt}/refunds", amount_minor=100, reason="Spilled")
        link = await self._post_once(f"{tab}/payment-links", amount_minor=500)
        await self.ask("POST", f"{BAR}/payment-links/{link['id']}/check", until={"status": "paid"})
        await self._post_once("till/reports", number=1, counted_minor=10_200)

    async def _account_security(self) -> None:
        await self.ask("GET", "/api/v1/me", passed_s=2 * HOUR_S)
        gone = await self._sign_up("Dora", "customer")
        password = {"current_password": PASSWORD}
        corrected = password | {"email": "dorothy@night-owl.example"}
        await self.ask("POST", "/api/v1/me/email/change", corrected, token=gone)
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
        """Adds, promotes and removes a learner that never connects, then verifies the state."""
        members = "/admin/v1/members"
        learner = {"id": "99", "name": "node-2", "peer_address": "127.0.0.1:1"}
        await self.ask("POST", members, learner | {"wants_vote": False}, token="")
        await self.ask("POST", f"{members}/99/promote", token="")
        await self.ask("DELETE", f"{members}/99", token="")
        await self.ask("POST", "/admin/v1/verify", token="")
        path = self._caller.path_with_last_field("/admin/v1/verify/", "index")
        await self.ask("GET", path, token="", until={"is_equal": True})

    async def _last_orders(self) -> None:
        """Waits for open orders to expire, turns the webhook off and places the last orders."""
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
            "/stock-forecast", "/shopping-list", "/club-members", "/price-rules", "/translations",
            "/pickup", "/tab-settings", "/tab-terms", "/tabs", "/receipts", "/till",
            "/till/reports", "/reports/choices", "/reports/sales-by-hour",
        )),
        f"{BUSY_BAR}/orders?limit=200", f"{BUSY_BAR}/stock",
        "/api/v1/bars", "/api/v1/me", "/api/v1/notifications",
    ),
    "ada": (
        "/api/v1/me", "/api/v1/me/orders", "/api/v1/notifications", "/api/v1/me/favourites",
        f"{BAR}/my-tabs",
    ),
}  # fmt: skip
"""The paths that are read after the scenario, by account name."""


async def sign_in(client: httpx.AsyncClient, name: str) -> dict[str, str]:
    """Returns the headers of a new session."""
    who = {"email": f"{name}@night-owl.example", "password": PASSWORD}
    token = (await client.post("/api/v1/session", json=who)).json()["token"]
    return {"Authorization": f"Bearer {token}"}


async def look(client: httpx.AsyncClient) -> dict[str, Any]:
    """Reads every path in LOOKS, and the detail page of each listed item."""
    seen: dict[str, Any] = {}
    for name, paths in LOOKS.items():
        headers = await sign_in(client, name)
        waiting = list(paths)
        while waiting:
            path = waiting.pop()
            answer = await client.get(path, headers=headers)
            assert not answer.is_server_error, f"{path}: {answer.text}"
            is_json = "json" in answer.headers["Content-Type"]
            body = answer.json() if is_json else answer.text
            seen[f"{name} {path}"] = body if answer.is_success else {"status": answer.status_code}
            waiting += _pages(path, body)
    return seen


def _pages(path: str, body: Any) -> Iterator[str]:
    """Yields the detail paths of the items in a list response."""
    of = path.rpartition("/")[2]
    if of in ("orders", "ingredients", "products", "stocktakes"):
        yield from (f"/api/v1/{of}/{one['id']}" for one in body["items"])
    if of == "products":
        yield from (f"/api/v1/products/{one['id']}/recipes" for one in body["items"])
        yield from (f"/api/v1/products/{one['id']}/choices" for one in body["items"])
    if of in ("tabs", "receipts", "reports"):
        yield from (f"{path}/{one['id']}" for one in body["items"])
