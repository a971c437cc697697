"""A bar that is driven with the requests that the site sends."""

from dataclasses import dataclass
from itertools import batched
from typing import Any

from api_scene import Http, new_number

LATEST = {"consistency": "linearizable"}
LISTED = ("name", "kind", "abv_permille", "amount", "unit", "size_ml")


@dataclass
class Home:
    owner: Http
    path: str

    async def add(self, *items: Any, key: str = "", status: int = 200, **more: Any) -> Any:
        headers, body = {"Idempotency-Key": key or str(new_number())}, {"items": items, **more}
        path = f"{self.path}/shelf/additions"
        response = await self.owner.post(path, body, headers=headers, status=status)
        return response.get("items", response)

    async def select(self, *kinds: str, **more: Any) -> Any:
        """Adds kinds without an amount, which leaves them untracked."""
        return await self.add(*({"kind": kind, "unit": "unknown"} for kind in kinds), **more)

    async def questions(self, of_type: str) -> list[Any]:
        """Returns the subjects of To check's questions of this type."""
        rows = (await self.owner.get(f"{self.path}/shelf/to-check", params=LATEST))["items"]
        return [row[of_type] for row in rows if row["type"] == of_type]

    async def undeclared(self) -> dict[str, Any]:
        """Returns To check's questions about allergens, by name."""
        asked = await self.questions("bottle")
        return {x["name"]: x for x in asked if x["asks_label"] and not x["is_declared"]}

    async def sell_everything(self) -> None:
        """Puts each ingredient in a drink, because To check asks only about those."""
        rows = (await self.owner.get(f"{self.path}/stock-levels", params=LATEST))["items"]
        for some in batched(rows, 15, strict=False):
            recipe = [
                {"ingredient_id": x["ingredient_id"], "amount": "1", "unit": x["available"]["unit"]}
                for x in some
            ]
            body = {"name": f"No. {new_number()}", "section": "Own", "price": "0", "recipe": recipe}
            await self.owner.post(f"{self.path}/products", body)

    async def confirm_labels(self, *names: str) -> None:
        """Declares the usual allergens of those of these bottles that To check suggests any for."""
        for name, bottle in (await self.undeclared()).items():
            if name in names and bottle["typical_allergens"] is not None:
                path = f"/ingredients/{bottle['ingredient_id']}/contents"
                label = {
                    "abv_permille": bottle["abv_permille"],
                    "allergens": bottle["typical_allergens"],
                }
                assert (await self.owner.send("PUT", path, label)).is_success

    async def paste(self, text: str, **more: Any) -> Any:
        read = await self.owner.post(f"{self.path}/shelf/lists", content=text.encode(), status=200)
        assert read["errors"] == []
        return await self.add(*({x: row[x] for x in LISTED} for row in read["bottles"]), **more)

    async def undo(self, key: str, status: int = 200) -> Any:
        body = {"idempotency_key": key}
        return await self.owner.post(f"{self.path}/shelf/additions/undo", body, status=status)

    async def by_name(self, resource: str) -> dict[str, Any]:
        found = await self.owner.get(f"{self.path}/{resource}", params=LATEST)
        return {row["name"]: row for row in found["items"]}

    async def stock(self) -> dict[str, str]:
        return {
            name: level["available"]["amount"] if level["tracked"] else level["state"]
            for name, level in (await self.by_name("stock-levels")).items()
            if not (level["assumed"] and level["is_replaced"])
        }

    async def drink(self, amount: str, ingredient: str) -> str:
        recipe = [{"ingredient": ingredient, "amount": amount}]
        body = {"name": f"No. {new_number()}", "section": "Own", "price": "0", "recipe": recipe}
        return (await self.owner.post(f"{self.path}/products", body))["id"]

    async def pour(self, drink_id: str) -> None:
        lines, key = [{"product_id": drink_id, "quantity": 1}], str(new_number())
        body = {"lines": lines, "is_served": True, "tab_name": "Host"}
        await self.owner.post(f"{self.path}/sales", body, headers={"Idempotency-Key": key})


async def new_bar(owner: Http, kind: str = "home") -> Home:
    body = {"name": f"Home {new_number()}", "currency": "EUR", "timezone": "Europe/Berlin"}
    return Home(owner, f"/bars/{(await owner.post('/bars', body | {'kind': kind}))['slug']}")
