"""Tests that field errors have codes and values, so that the site can translate them."""

import ast
import re
from pathlib import Path
from typing import Any

import pytest
from api_scene import PASSWORD, BarScene, Http

import bitebyte
from bitebyte.api.schemas.field_errors import MESSAGES, field_fault

OF_PYDANTIC = ("field required", "string should", "list should", "input should")


def field_error(answer: Any) -> tuple[str, dict[str, str]]:
    (fault,) = answer["errors"]
    assert "code" in fault, fault
    return fault["code"], fault["values"]


@pytest.mark.parametrize(
    ("wrong", "code", "values"),
    [
        ({"display_name": " "}, "required", {}),
        ({"display_name": "a" * 121}, "too_long", {"max": "120"}),
        ({"display_name": "a\tb"}, "hidden_character", {}),
        ({"email": "ada"}, "email_invalid", {"example": "ada@example.org"}),
        ({"password": "short"}, "too_short", {"min": "8"}),
        ({"password": "a" * 129}, "too_long", {"max": "128"}),
        ({"password": "password"}, "password_common", {}),
        ({"password": "faulty@example.org"}, "password_is_email", {}),
    ],
)
async def test_registration_errors_have_a_code_and_the_allowed_values(
    http: Http, wrong: dict[str, str], code: str, values: dict[str, str]
) -> None:
    body = {
        "email": "faulty@example.org",
        "password": PASSWORD,
        "display_name": "Ada",
        "role": "customer",
    }
    assert field_error(await http.post("/accounts", body | wrong, status=422)) == (code, values)


@pytest.mark.parametrize(
    ("price", "amount", "code", "values"),
    [
        ("a lot", "3 cl", "price_invalid", {"example": "12.50"}),
        ("-1", "3 cl", "negative", {}),
        ("9 USD", "3 cl", "price_in_other_currency", {"currency": "EUR"}),
        ("9.1234", "3 cl", "price_too_fine", {"max": "2"}),
        ("1.500", "3 cl", "number_ambiguous", {"one": "1500", "other": "1.50"}),
        ("12.555", "3 cl", "number_ambiguous", {"currency": "EUR", "max": "2"}),
        ("9", "1,500 ml", "number_ambiguous", {"one": "1.5", "other": "1500"}),
        ("9", "2 g", "unit_mismatch", {"unit": "ml"}),
        ("9", "1 bottle", "unit_without_size", {}),
        ("9", "-3 cl", "negative", {}),
        ("9", "3 cm", "amount_invalid", {}),
    ],
)
async def test_recipe_preview_and_product_save_report_the_same_field_error(
    scene: BarScene, price: str, amount: str, code: str, values: dict[str, str]
) -> None:
    bar = f"/bars/{scene.bar.slug}"
    typed = {"price": price, "recipe": [{"ingredient": "Gin", "amount": amount}]}
    read = field_error(await scene.merchant.post(f"{bar}/recipe-readings", typed, status=200))
    saved = await scene.merchant.send(
        "POST", f"{bar}/products", {"name": "A", "section": "B", **typed}
    )
    assert field_error(saved.json()) == read == (code, read[1] | values)


@pytest.mark.parametrize(
    ("wrong", "code"),
    [
        ({"name": "Martini"}, "taken"),
        ({"abv_permille": -1}, "too_small"),
        ({"abv_permille": 1001}, "too_large"),
        ({"tags": [str(number) for number in range(99)]}, "too_many"),
    ],
)
async def test_errors_in_product_details_have_codes(
    scene: BarScene, wrong: dict[str, Any], code: str
) -> None:
    drink: dict[str, Any] = {"name": "A", "section": "B", "price": "9", "recipe": []}
    saved = await scene.merchant.send("POST", f"/bars/{scene.bar.slug}/products", drink | wrong)
    assert field_error(saved.json())[0] == code


@pytest.mark.parametrize(
    ("amount", "unit", "code"),
    [
        ("", "ml", "required"),
        ("much", "ml", "number_invalid"),
        ("0", "ml", "too_small"),
        ("999999999999", "l", "too_large"),
        ("1", "bucket", "not_one_of"),
        ("1", "bottle", "unit_without_size"),
        ("1", "shot", "unit_without_size"),
        ("1", "g", "unit_mismatch"),
    ],
)
async def test_errors_in_a_stock_movement_have_codes(
    scene: BarScene, amount: str, unit: str, code: str
) -> None:
    body = {"ingredient_id": scene.bar.gin, "kind": "receive", "amount": amount, "unit": unit}
    refused = await scene.merchant.send(
        "POST",
        f"/bars/{scene.bar.slug}/stock-movements",
        body,
        headers={"Idempotency-Key": f"delivery-at-fault-{amount}-{unit}"},
    )
    assert field_error(refused.json())[0] == code


def test_field_error_that_only_api_clients_can_cause_has_no_code() -> None:
    assert field_fault("/nme", "unknown field") == {"pointer": "/nme", "message": "unknown field"}


def test_every_message_that_maps_to_an_error_code_still_exists_in_the_source() -> None:
    said = "\n".join(
        node.value
        for file in Path(bitebyte.__file__).parent.rglob("*.py")
        if file.name != "faults.py"
        for node in ast.walk(ast.parse(file.read_text()))
        if isinstance(node, ast.Constant) and isinstance(node.value, str)
    )
    parts = [
        part.strip("`: ")
        for messages in MESSAGES.values()
        for message in messages
        if not message.startswith(OF_PYDANTIC)
        for part in re.split(r"\{\w*\}", message)
    ]
    assert [part for part in parts if part not in said] == []
