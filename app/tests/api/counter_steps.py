"""Helpers for staff requests at a `Counter`: PINs, costs, renames and idempotent retries."""

from typing import Any

import httpx
from api_scene import PASSWORD, Http, new_number
from tab_counter import Counter

SWITCH = "POST /register/session"


async def with_pin(at: Counter, who: Http) -> dict[str, str]:
    """Sets the account's PIN and returns the request body that switches to that account."""
    await at.do("PUT /register/pin", {"current_password": PASSWORD, "pin": "2580"}, by=who)
    return {"account_id": who.account["id"], "pin": "2580"}


async def change(at: Counter, target: str, body: Any = None) -> Any:
    """Sends a request as the owner to a path outside `/bars/{bar}`."""
    method, path = target.split(" ")
    headers = {"Idempotency-Key": f"key-{new_number()}"}
    answer = await at.scene.merchant.send(method, path, body, headers=headers)
    assert answer.is_success, answer.text
    return answer.json()


async def set_litre_price(at: Counter, ingredient_id: str, price_minor: int) -> None:
    await change(
        at,
        f"PATCH /ingredients/{ingredient_id}",
        {"pack": {"unit": "l", "price_minor": price_minor}},
    )


async def rename_by_import(at: Counter, old: str, new: str) -> None:
    text = (await at.send("GET /menu-export?format=csv")).text.replace(old, new)
    upload = await at.scene.merchant.post(
        f"/bars/{at.bar.slug}/menu-imports", content=text, headers={"Content-Type": "text/csv"}
    )
    await at.do(f"POST /menu-imports/{upload['id']}/commit")


async def send(who: Http, target: str, body: Any, key: str = "") -> httpx.Response:
    method, path = target.split(" ")
    headers = {"Idempotency-Key": key or f"key-{new_number()}", "If-Match": "*"}
    return await who.send(method, path, body, headers=headers)


def assert_replayed(first: httpx.Response, again: httpx.Response) -> None:
    assert first.is_success, first.text
    assert (again.status_code, again.json()) == (first.status_code, first.json())
    assert again.headers["Idempotent-Replayed"] == "true"


def martinis(at: Counter, quantity: int = 1) -> dict[str, Any]:
    return {"lines": [{"product_id": at.bar.martini, "quantity": quantity}]}
