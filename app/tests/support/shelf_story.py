"""Plays the commands of a story about recipes and purchases, and describes what the host sees.

bar [venue]            starts again with an empty bar
type 50 ml | gin       saves a drink in the editor; `;` separates its lines
table, text            import that drink from a table, or from a page's recipe
buy Roku; 6 limes      pastes a list
need gin, have gin     answer Need to buy and Have it
empty Roku             marks it as empty
declare Roku 43% nuts  declares its ABV and all of its allergens, which may be none
undo 1                 undoes the first addition of the story, or shows the refusal
garnish Olive on top   saves a glass of water with that garnish, and confirms its usual allergens
counts Roku | genever   says what a bottle counts as; so do `instead`, `make-do` and `never`
take-back              undoes the last of those
merge gin | Roku       merges the first into the second
to-check               shows the ranked questions
usual                  lists the bottles that have a usual answer
accept                 accepts all usual answers; `take-back` undoes that
answer Roku | gin      answers a bottle's question with this kind, or `-` for none, and no allergens
order [2]              makes each drink, twice
place [2]              orders each drink that is on sale, and leaves the orders open
place-strict           orders each drink with No substitutes
serve                  serves the open orders, and shows what their tickets lacked
ticket                 shows the bottles on the open orders' tickets
guests                 shows the ingredients that guests see
words                  shows how each line was written and read
export csv             imports the menu's export into a new home bar, which goes on with the story
shelf, party, label    show the shelf, what to buy for a party, and the guests' labels
"""

import json
from collections.abc import Mapping
from typing import Any, NamedTuple

from api_scene import Http, new_number, sign_up
from home_bar import LATEST, LISTED, Home, new_bar


class Served(NamedTuple):
    drink: str
    taken: dict[str, int]
    lacking: list[str]
    """The ingredients that the ticket showed as short."""


class Story:
    def __init__(self, http: Http) -> None:
        self._http, self._keys = http, list[str]()
        self._kind_keys = list[str]()
        self.home: Home

    async def play(self, command: str) -> list[str]:
        verb, _, argument = command.partition(" ")
        return await getattr(self, "_" + verb.replace("-", "_"))(argument) or []

    async def _bar(self, kind: str) -> None:
        self.home, self._keys = (
            await new_bar(await sign_up(self._http, "merchant"), kind or "home"),
            [],
        )

    async def _post(self, route: str, body: Any = None, **options: Any) -> Any:
        path = route if route.startswith("/") else f"{self.home.path}/{route}"
        headers = {"Idempotency-Key": f"story-{new_number()}"}
        response = await self.home.owner.send("POST", path, body, headers=headers, **options)
        assert response.is_success, response.text
        return response.content and response.json()

    async def _get(self, route: str) -> Any:
        return await self.home.owner.get(f"{self.home.path}/{route}", params=LATEST)

    async def _type(self, text: str) -> list[str]:
        recipe = [{"amount": amount, "written": name} for amount, name in _lines(text)]
        lines = (await self._post("recipe-readings", {"recipe": recipe}))["lines"]
        await self._post(
            "products", {"name": _title(text), "section": "Own", "price": "0", "recipe": recipe}
        )
        asked = [f"have {line['ingredient']}?" for line in lines if line["unchecked"]]
        return asked + [f"use {name}?" for line in lines for name in line["candidates"]]

    async def _table(self, text: str) -> list[str]:
        rows = (f'"{_title(text)}",0,"{name}",{amount}\n' for amount, name in _lines(text))
        return await self._upload("".join(("product,price,ingredient,amount\n", *rows)))

    async def _text(self, text: str) -> list[str]:
        lines = list(map(" ".join, _lines(text)))
        return await self._upload(
            json.dumps({"@type": "Recipe", "name": _title(text), "recipeIngredient": lines})
        )

    async def _upload(self, content: str) -> list[str]:
        preview = await self._post("menu-imports", content=content.encode())
        assert not preview["unfinished"], preview["unfinished"]
        await self._post(f"menu-imports/{preview['id']}/commit")
        return [
            f"use {match['ingredient']}?" for match in preview["matches"] if not match["remembered"]
        ]

    async def _add(self, *items: Any, mode: str) -> Any:
        self._keys.append(f"story-{new_number()}")
        return await self.home.add(*items, key=self._keys[-1], mode=mode)

    async def _buy(self, text: str) -> list[str]:
        rows = (await self._post("shelf/lists", content=text.replace("; ", "\n").encode()))[
            "bottles"
        ]
        added = await self._add(*map(_listed_item, rows), mode="bought")
        promised = {row["adds_to_id"] for row in rows} - {None}
        assert promised == {item["ingredient_id"] for item in added if item["before"]}
        return [f"is it {other['name']}?" for row in rows for other in row["candidates"]]

    async def _id_of(self, name: str) -> str:
        return (await self.home.by_name("ingredients"))[name]["id"]

    async def _need(self, name: str) -> None:
        await self._add({"ingredient_id": await self._id_of(name)}, mode="to_buy")

    async def _have(self, name: str) -> None:
        await self._add({"ingredient_id": await self._id_of(name)}, mode="counted")

    async def _empty(self, name: str) -> None:
        await self._post(f"/ingredients/{await self._id_of(name)}/level", {"correction": "empty"})

    async def _undo(self, number: str) -> list[str]:
        path, key = f"{self.home.path}/shelf/additions/undo", self._keys[int(number) - 1]
        response = await self.home.owner.send("POST", path, {"idempotency_key": key})
        return [] if response.is_success else [f"refused: {response.json()['code']}"]

    async def _declare(self, text: str) -> None:
        named, _, allergens = text.partition("%")
        name, _, percent = named.rpartition(" ")
        body = {"abv_permille": round(float(percent) * 10), "allergens": allergens.split()}
        path = f"/ingredients/{await self._id_of(name)}/contents"
        response = await self.home.owner.send("PUT", path, body)
        assert response.is_success, response.text

    async def _garnish(self, text: str) -> None:
        drink = {"name": "Water", "section": "Own", "price": "0", "garnish": text}
        await self._post(
            "products", drink | {"recipe": [{"amount": "1 dl", "ingredient": "water"}]}
        )
        answers = (
            {"name": row["name"], "allergens": row["typical_allergens"] or []}
            | {"abv_permille": row["abv_permille"]}
            for row in await self.home.questions("bottle")
            if row["ingredient_id"] is None
        )
        await self._add(*answers, mode="garnish")

    async def declare_allergen(self, name: str, allergen: str) -> None:
        """Leaves the ABV undeclared, so that the bottle keeps its kind."""
        path = f"/ingredients/{await self._id_of(name)}/contents"
        body = {"abv_permille": None, "allergens": [allergen]}
        response = await self.home.owner.send("PUT", path, body)
        assert response.is_success, response.text

    async def _merge(self, text: str) -> None:
        source_id, into_id = [await self._id_of(name) for name in text.split(" | ")]
        await self._post(f"/ingredients/{source_id}/merge", {"into_id": into_id})

    async def _counts(self, text: str, mode: str = "always") -> None:
        (bottle, name), key = text.split(" | "), f"story-{new_number()}"
        body = {"ingredient_id": await self._id_of(bottle), "name": name, "mode": mode}
        self._kind_keys.append(key)
        for _tap in range(2):
            response = await self.home.owner.send(
                "POST", f"{self.home.path}/shelf/counts-as", body, headers={"Idempotency-Key": key}
            )
            assert response.is_success, response.text

    async def _to_check(self, _: str) -> list[str]:
        listed = await self._get("shelf/to-check")
        assert listed["count"] == len(listed["items"])
        return list(map(_question, listed["items"])) or ["nothing"]

    async def _send_answers(self, bottles: list[Any], **changes: Any) -> None:
        fields = ("ingredient_id", "version", "abv_permille", "abv_is_estimate")
        items = [
            {field: x[field] for field in fields} | {"allergens": x["typical_allergens"]} | changes
            for x in bottles
        ]
        self._kind_keys.append(f"story-{new_number()}")
        path = f"{self.home.path}/shelf/to-check/answers"
        for _tap in range(2):
            headers = {"Idempotency-Key": self._kind_keys[-1]}
            response = await self.home.owner.send("POST", path, {"items": items}, headers=headers)
            assert response.is_success, response.text

    async def _usual(self, _: str) -> list[str]:
        return [x["name"] for x in await self.home.questions("bottle") if x["is_usual"]] or [
            "nothing"
        ]

    async def _accept(self, _: str) -> None:
        await self._send_answers([x for x in await self.home.questions("bottle") if x["is_usual"]])

    async def _answer(self, text: str) -> None:
        name, kind = text.split(" | ")
        asked = [x for x in await self.home.questions("bottle") if x["name"] == name]
        await self._send_answers(asked, kind=kind.strip("-"), allergens=[])

    async def _instead(self, text: str) -> None:
        await self._counts(text, "instead")

    async def _make_do(self, text: str) -> None:
        await self._counts(text, "stand_in")

    async def _never(self, text: str) -> None:
        await self._counts(text, "never")

    async def _take_back(self, _: str) -> None:
        body = {"idempotency_key": self._kind_keys.pop()}
        for _tap in range(2):
            await self._post("shelf/counts-as/undo", body)

    async def deductions(self, quantity: int = 1) -> dict[str, dict[str, int] | None]:
        """Makes each drink, and returns what it took of each ingredient, or None if sold out."""
        found, after = dict[str, dict[str, int] | None](), await self.on_hand()
        for name, drink in (await self.home.by_name("products")).items():
            found[name] = None
            if drink["servings_left"] != 0 and (await self._sell(drink["id"], quantity)):
                before, after = after, await self.on_hand()
                found[name] = _taken(before, after)
        return found

    async def _sell(self, drink_id: str, quantity: int) -> bool:
        return await self._try("sales", drink_id, quantity, is_served=True, tab_name="Host")

    async def _try(self, route: str, drink_id: str, quantity: int, **more: Any) -> bool:
        """Orders or sells a drink, and returns False if it is sold out."""
        body = {"lines": [{"product_id": drink_id, "quantity": quantity}], **more}
        headers = {"Idempotency-Key": f"story-{new_number()}"}
        response = await self.home.owner.send(
            "POST", f"{self.home.path}/{route}", body, headers=headers
        )
        assert response.is_success or response.json()["code"] == "insufficient_stock", response.text
        return response.is_success

    async def unchecked_names(self) -> list[str]:
        levels = await self.home.by_name("stock-levels")
        return [name for name, level in levels.items() if _state(level) == "not checked"]

    async def on_hand(self) -> dict[str, int]:
        rows = await self.home.by_name("ingredients")
        return {name: row["stock"]["on_hand"]["base"] for name, row in rows.items()}

    async def _order(self, quantity: str) -> list[str]:
        return await self._shown(await self.deductions(int(quantity or 1)))

    async def _place(self, quantity: str) -> None:
        for drink in (await self.home.by_name("products")).values():
            await self._try("orders", drink["id"], int(quantity or 1))

    async def _place_strict(self, _: str) -> None:
        for drink in (await self.home.by_name("products")).values():
            line = {"product_id": drink["id"], "quantity": 1, "allow_substitutes": False}
            await self._post("orders", {"lines": [line]})

    async def serve_open_orders(self) -> list[Served]:
        """Serves the open orders, oldest first."""
        queue, served, after = await self._get("queue"), list[Served](), await self.on_hand()
        for order in sorted(queue["items"], key=lambda order: order["number"]):
            for status in ("accepted", "preparing", "ready", "completed"):
                path, headers = f"/orders/{order['id']}/transitions", {"If-Match": "*"}
                await self.home.owner.post(path, {"to": status}, headers=headers, status=200)
            before, after = after, await self.on_hand()
            lacking = [row["name"] for row in queue.get("shortfalls", {}).get(order["id"], ())]
            served.append(Served(order["lines"][0]["name"], _taken(before, after), lacking))
        return served

    async def _serve(self, _: str) -> list[str]:
        return [
            text + "".join(f", short of {name}" for name in order.lacking)
            for order in await self.serve_open_orders()
            for text in await self._shown({order.drink: order.taken})
        ]

    async def _shown(self, deductions: Mapping[str, dict[str, int] | None]) -> list[str]:
        rows = await self.home.by_name("ingredients")

        def shown(taken: dict[str, int] | None) -> str:
            parts = (
                f"{base / 1000:g} {_UNITS[rows[name]['stock']['on_hand']['base_unit']]}{name}"
                for name, base in (taken or {}).items()
            )
            return "sold out" if taken is None else ", ".join(parts) or "nothing deducted"

        return [f"{name}: {shown(taken)}" for name, taken in sorted(deductions.items())]

    async def _ticket(self, _: str) -> list[str]:
        def named(bottle: Any) -> str:
            return " for ".join(filter(None, (bottle["name"], bottle.get("instead_of"))))

        return sorted(
            f"{line['name']}: {', '.join(map(named, line.get('bottles', ()))) or 'as written'}"
            for order in (await self._get("queue"))["items"]
            for line in order["lines"]
        )

    async def _guests_drinks(self) -> list[Any]:
        sections = (await self._get("menu"))["sections"]
        return [drink for section in sections for drink in section["products"]]

    async def allergens(self) -> dict[str, set[str]]:
        return {x["name"]: set(x["allergens"]) for x in await self._guests_drinks()}

    async def _guests(self, _: str) -> list[str]:
        drinks = await self._guests_drinks()
        return sorted(
            f"{x['name']}: {', '.join(x.get('summary', x['ingredients']))}" for x in drinks
        )

    async def _words(self, _: str) -> list[str]:
        fields = ("kind", "preferred", "alternatives", "note")
        return sorted(
            f"{line.get('written', drink['name'])}: "
            + (", ".join(f"{key} {line[key]}" for key in fields if key in line) or "one bottle")
            for drink in (await self.home.by_name("products")).values()
            for line in drink["recipe"]
        )

    async def _export(self, file_format: str) -> None:
        path, query = f"{self.home.path}/menu-export", {"format": file_format, **LATEST}
        response = await self.home.owner.send("GET", path, params=query)
        assert response.is_success, response.text
        await self._bar("home")
        await self._upload(response.text)

    async def _shelf(self, _: str) -> list[str]:
        listed, shown = await self.home.by_name("shopping-list"), list[str]()
        for name, level in (await self.home.by_name("stock-levels")).items():
            if name in listed or not (level["assumed"] and level["is_replaced"]):
                marks = ", alert" * bool(level["alert"]) + ", on the shopping list" * (
                    name in listed
                )
                shown.append(f"{name}: {_state(level)}{marks}")
        duplicates = await self.home.questions("duplicate")
        return shown + [f"duplicate: {x['name']} of {x['into']['name']}?" for x in duplicates]

    async def _party(self, _: str) -> list[str]:
        ids = [drink["id"] for drink in (await self.home.by_name("products")).values()]
        body = {"product_ids": ids, "guest_count": 4, "drinks_per_guest": 1}
        plan = (await self.home.owner.send("PATCH", f"{self.home.path}/party-plan", body)).json()
        return [
            f"to buy: {item['name']}, {item['quantity']['amount']} {item['quantity']['unit']}"
            for item in plan["to_buy"]
        ]

    async def _label(self, _: str) -> list[str]:
        drinks = (
            drink
            for section in (await self._get("menu"))["sections"]
            for drink in section["products"]
        )
        return [
            f"{x['name']}: ABV {x['abv_permille']}, allergens {x['allergens']}"
            f"{' or more' * x['allergens_incomplete']}"
            for x in drinks
        ]


_UNITS = {"ul": "ml ", "mg": "g ", "mpc": ""}


def _listed_item(row: Any) -> dict[str, Any]:
    item = {field: row[field] for field in LISTED}
    if usual := row.get("usual_abv_permille"):
        item |= {"abv_permille": usual, "abv_is_estimate": True}
    return item


def _question(item: Any) -> str:
    counts = f"({item['on_sale_count']} on sale, {item['hidden_count']} hidden)"
    if (bottle := item.get("bottle")) is None:
        listed = item.get("ingredients") or [item[item["type"]]]
        return f"{item['type']}: {', '.join(x['name'] for x in listed)} {counts}"
    parts = [f"{offer['type']} {offer['name']}?" for offer in bottle["offers"]]
    if bottle["asks_kind"]:
        parts.append(f"{bottle['kind'] or 'which kind'}?")
    if bottle["asks_label"]:
        about = "about " if bottle["abv_is_estimate"] else ""
        parts.append(
            f"ABV {about}{bottle['abv_permille']}, allergens {bottle['typical_allergens']}"
        )
    return f"{bottle['name']}: {' '.join(parts)} {counts}"


def _taken(before: dict[str, int], after: dict[str, int]) -> dict[str, int]:
    return {name: before[name] - left for name, left in after.items() if left != before[name]}


def _lines(text: str) -> list[list[str]]:
    return [line.split(" | ") for line in text.split("; ")]


def _title(text: str) -> str:
    return " + ".join(map(" ".join, _lines(text)))


def _state(level: Any) -> str:
    if level["assumed"]:
        return "to buy" if level["state"] == "out" else "not checked"
    if level["tracked"]:
        left = level["available"]
        return f"{left['base'] / 1000:g} {_UNITS[left['base_unit']]}".strip()
    return "out" if level["state"] == "out" else "in stock"
