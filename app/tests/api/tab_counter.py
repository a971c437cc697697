"""Test helpers for a bar with tabs, which use only the API."""

from dataclasses import dataclass
from typing import Any

import httpx
from api_scene import Bar, BarScene, Http, hire, new_number, open_bar, order

VAT = [{"name": "Standard", "taxes": [{"name": "VAT", "rate_ppm": 190_000}]}]
QUEBEC = {
    "prices_include_tax": False,
    "cash_step_minor": 5,
    "tax_classes": [
        {
            "name": "All",
            "taxes": [{"name": "GST", "rate_ppm": 50_000}, {"name": "QST", "rate_ppm": 99_750}],
        }
    ],
}


@dataclass
class Counter:
    """A client for one bar. Paths are relative to `/bars/{bar}`, and `by` defaults to the owner."""

    scene: BarScene
    bar: Bar

    async def send(
        self, target: str, body: Any = None, *, by: Http | None = None, key: str = ""
    ) -> httpx.Response:
        method, path = target.split(" ")
        headers = {"Idempotency-Key": key or f"key-{new_number()}"}
        who = by or self.scene.merchant
        return await who.send(method, f"/bars/{self.bar.slug}{path}", body, headers=headers)

    async def do(self, target: str, body: Any = None, **options: Any) -> Any:
        answer = await self.send(target, body, **options)
        assert answer.is_success, answer.text
        return answer.json()

    async def refused(self, target: str, body: Any = None, **options: Any) -> str:
        answer = await self.send(target, body, **options)
        assert answer.is_client_error, answer.text
        return answer.json()["code"]

    async def drink(self, quantity: int = 1, by: Http | None = None) -> Any:
        """Orders gin and tonics at 9.00 and returns their tab."""
        who = by or self.scene.customer
        await order(who, self.bar.slug, self.bar.gin_and_tonic, quantity)
        tabs = (await self.do("GET /my-tabs", by=who))["items"]
        return await self.again(next(tab for tab in tabs if tab["takes_my_orders"]))

    async def again(self, tab: Any) -> Any:
        return await self.do(f"GET /tabs/{tab['id']}")

    async def pay(self, tab: Any, **fields: Any) -> Any:
        return await self.do(*paying(await self.again(tab), **fields), by=self.scene.bartender)


def paying(tab: Any, **fields: Any) -> tuple[str, dict[str, Any]]:
    """Returns the request that pays the tab's whole balance in cash."""
    seen = {"amount_minor": tab["balance_minor"], "payments_seen": len(tab["payments"])}
    return f"POST /tabs/{tab['id']}/payments", {"method": "cash", **seen, **fields}


async def open_counter(scene: BarScene, **settings: Any) -> Counter:
    """Creates a bar with tabs on, staffed by the scene's merchant and bartender."""
    counter = Counter(scene, await open_bar(scene.merchant))
    await hire(scene.merchant, counter.bar.slug, scene.bartender)
    await counter.do("PUT /tab-settings", {"is_on": True, "tax_classes": VAT} | settings)
    return counter
