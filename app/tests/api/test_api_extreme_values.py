"""Tests that no request allowed by a route's schema gets a 500 or crashes a member.

Unlike Schemathesis (e2e/suites/api), this uses ids that exist. Commands therefore reach the
database, and other routes read what they stored.
"""

import random
from itertools import product
from typing import Any

import pytest
from access_matrix import MATRIX
from api_operations import DOCUMENT, OPERATIONS, body_schema, filled, make_things
from api_scene import new_number, stocked
from extreme_bodies import Extremes, bodies_with_amount
from parsers import SEEDS

from bitebyte.main import OpenMember
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")

LEFT_OUT = {
    *("add_webhook", "change_webhook", "deliver_test_event", "add_push_subscription"),
    "add_push_destination",
    *("set_payment_provider", "change_password", "delete_account"),
    *("offer_second_factor", "end_second_factor"),
}
"""Routes that make the node call a URL, or that would only hash a wrong password."""

TRIED = sorted(name for name in MATRIX.keys() - LEFT_OUT if OPERATIONS[name].method != "DELETE")
ROUNDS_A_SEED = 4


def _request(name: str, extremes: Extremes, chance: random.Random, ids: dict[str, str]) -> Any:
    described, usual = OPERATIONS[name].described, filled(MATRIX[name].body, ids)
    content = described.get("requestBody", {}).get("content", {})
    body = extremes.value(content.get("application/json", {}).get("schema", {}))
    if isinstance(body, dict) and isinstance(usual, dict) and chance.random() < 0.5:
        body |= usual
    query = {
        one["name"]: extremes.value(one["schema"], one["name"])
        for one in described.get("parameters", ())
        if one["in"] == "query" and (one.get("required") or chance.random() < 0.4)
    }
    return body, {key: value for key, value in query.items() if value is not None}


@pytest.mark.parametrize("seed", SEEDS)
async def test_boundary_values_never_cause_a_500_or_crash_the_member(
    seed: int, base_url: str, member: OpenMember
) -> None:
    chance = random.Random(seed)
    async with stocked(base_url) as scene:
        ids = await make_things(scene, base_url)
        extremes, taken = Extremes(chance, ids), 0
        names = chance.sample(
            TRIED, counts=[ROUNDS_A_SEED] * len(TRIED), k=ROUNDS_A_SEED * len(TRIED)
        )
        for name in names:
            operation, number = OPERATIONS[name], str(new_number())
            body, query = _request(name, extremes, chance, ids | {"new": number})
            headers = {"Idempotency-Key": f"extreme-{number}"}
            if "If-Match" in MATRIX[name].headers:
                headers["If-Match"] = "*"
            answer = await scene.merchant.send(
                operation.method, filled(operation.path, ids), body, params=query, headers=headers
            )
            assert answer.status_code != 500, (answer.text, name, query, body)
            taken += answer.is_success and body is not None
        # A busy machine may return 503 above, so the flush is what proves that the member is alive.
        await member.node.progress.wait_flushed(member.node.applied_index, timeout_s=DEADLINE_S)
    assert taken >= 20, "too few bodies were accepted for a useful test"


NUMBERS = (".5", "1/2", "1,5", "½")
NOT_NUMBERS = ("two", "")


async def test_every_amount_field_reads_what_people_type_or_is_named_in_the_error(
    base_url: str,
) -> None:
    tried = set[str]()
    async with stocked(base_url) as scene:
        ids = await make_things(scene, base_url)
        for name, typed in product(TRIED, (*NUMBERS, *NOT_NUMBERS, "-1", "9" * 13)):
            operation = OPERATIONS[name]
            schema = body_schema(DOCUMENT, operation.described)
            usual = filled(MATRIX[name].body, ids | {"new": str(new_number())})
            for pointer, is_number, body in bodies_with_amount(schema, usual, typed, ids):
                headers = {"Idempotency-Key": f"typed-{new_number()}", "If-Match": "*"}
                path = filled(operation.path, ids)
                answer = await scene.merchant.send(operation.method, path, body, headers=headers)
                about = (name, pointer, typed, answer.text)
                assert answer.status_code != 500, about
                if is_number and typed in NUMBERS + NOT_NUMBERS:
                    errors = answer.json().get("errors", ())
                    is_named = pointer in {error["pointer"] for error in errors}
                    assert is_named == (typed in NOT_NUMBERS), about
                    tried.add(name)
    assert tried >= {"add_to_shelf", "count_stock", "make_batch", "receive_delivery"}
