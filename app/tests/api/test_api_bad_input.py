"""Tests that invalid input gets a 4xx that names the error, and changes no state."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from api_scene import BarScene, Http, order, try_order
from bad_input_examples import BAD_VALUES, ENDPOINTS, KEY, RAW_BODIES, UNKNOWN_ID, Endpoint
from member_waiting import until

from bitebyte.main import OpenMember


def _fields(body: Any, path: tuple[str | int, ...] = ()) -> Iterator[tuple[str | int, ...]]:
    """Yields the path of every leaf value in a body."""
    if isinstance(body, dict):
        for key, value in body.items():
            yield from _fields(value, (*path, key))
    elif isinstance(body, list):
        yield from _fields(body[0], (*path, 0))
    else:
        yield path


ALLOWED = {
    # The entries of BAD_VALUES that are valid for particular fields.
    ("name", '"1"'), ("name", '"NaN"'), ("name", '"1e3"'),
    ("section", '"1"'), ("section", '"NaN"'), ("section", '"1e3"'),
    ("display_name", '"1"'), ("display_name", '"NaN"'), ("display_name", '"1e3"'),
    ("description", '"1"'), ("description", '"NaN"'), ("description", '"1e3"'),
    ("description", "nothing but spaces"),
    ("reason", '"1"'), ("reason", '"NaN"'), ("reason", '"1e3"'),
    ("note", '"1"'), ("note", '"NaN"'), ("note", '"1e3"'),
    ("text", '"1"'), ("text", '"NaN"'), ("text", '"1e3"'),
    ("amount", '"1"'), ("slug", '"1e3"'),
    ("optional", "true"), ("is_out", "true"),
}  # fmt: skip


def _cases() -> list[tuple[str, tuple[str | int, ...], str]]:
    return [
        (name, path, value)
        for name, endpoint in ENDPOINTS.items()
        for path in _fields(endpoint.body)
        for value in BAD_VALUES
        if (path[-1], value) not in ALLOWED
    ]


@pytest.fixture(scope="module")
async def names(scene: BarScene, member: OpenMember) -> dict[str, str]:
    options = member.node.options
    # A new cluster sets its command level by itself, which changes the state hash.
    await until(lambda: member.node.cluster.cluster_version == options.level_known, "its version")
    placed = await order(scene.customer, scene.bar.slug, scene.bar.martini)
    return {
        "slug": scene.bar.slug,
        "gin": scene.bar.gin,
        "martini": scene.bar.martini,
        "order": placed["id"],
    }


@pytest.mark.part("components")
@pytest.mark.part("product", cases=["order"], order=6)
@pytest.mark.parametrize("name", ENDPOINTS)
async def test_every_invalid_field_value_gets_422_with_a_pointer_and_changes_nothing(
    name: str, scene: BarScene, names: dict[str, str], member: OpenMember
) -> None:
    endpoint = ENDPOINTS[name]
    before = member.node.status().state_hash
    for case_name, path, value_name in _cases():
        if case_name != name:
            continue
        body = _filled(endpoint.body, names)
        _set(body, path, BAD_VALUES[value_name])
        content = json.dumps(body).encode()
        answer = await _send(scene, endpoint, names, content)
        case = f"{name} {path} {value_name}: {answer.status_code} {answer.text}"
        if name == "sign_in" and answer.status_code in {401, 429}:
            before = member.node.status().state_hash  # failed sign-ins are replicated
            continue
        assert answer.status_code == 422, case
        problem = answer.json()
        pointers = [fault["pointer"] for fault in problem["errors"]]
        expected = "/" + "/".join(str(part) for part in path)
        assert any(p == expected or p.startswith(expected + "/") for p in pointers), case
        assert all(fault["message"] for fault in problem["errors"])
    assert member.node.status().state_hash == before


@pytest.mark.parametrize("name", ENDPOINTS)
async def test_malformed_or_non_object_body_is_refused_and_changes_nothing(
    name: str, scene: BarScene, names: dict[str, str], member: OpenMember
) -> None:
    endpoint = ENDPOINTS[name]
    before = member.node.status().state_hash
    for case, (content, status) in RAW_BODIES.items():
        answer = await _send(scene, endpoint, names, content)
        assert answer.status_code == status, f"{name}, {case}: {answer.text}"
        _check_problem(answer)
    assert member.node.status().state_hash == before


@pytest.mark.parametrize("name", ENDPOINTS)
@pytest.mark.security_check(24, 25)
async def test_unknown_and_forbidden_fields_are_refused_by_name(
    name: str, scene: BarScene, names: dict[str, str]
) -> None:
    endpoint = ENDPOINTS[name]
    for extra in ("price", "total_minor", "user_id", "bar_id", "id", "created_at", "paid"):
        content = json.dumps({**_filled(endpoint.body, names), extra: "x"}).encode()
        answer = await _send(scene, endpoint, names, content)
        assert answer.status_code == 422, answer.text
        assert [fault["pointer"] for fault in answer.json()["errors"]] == [f"/{extra}"]


@pytest.mark.parametrize("name", ENDPOINTS)
async def test_non_json_or_compressed_body_gets_415(
    name: str, scene: BarScene, names: dict[str, str]
) -> None:
    endpoint = ENDPOINTS[name]
    content = json.dumps(_filled(endpoint.body, names)).encode()
    for headers in (
        {"Content-Type": "text/plain"},
        {"Content-Type": "application/x-www-form-urlencoded"},
        {"Content-Type": "text/csv"},
        {"Content-Type": "application/json", "Content-Encoding": "gzip"},
    ):
        answer = await _send(scene, endpoint, names, content, headers)
        assert answer.status_code == 415, f"{headers}: {answer.text}"
        _check_problem(answer)


async def test_chunked_body_over_the_size_limit_gets_413(scene: BarScene) -> None:
    async def endless() -> Any:
        for _ in range(40):
            yield b"a" * 65_536

    answer = await scene.merchant.send(
        "POST", "/bars", content=endless(), headers={"Content-Type": "application/json"}
    )
    assert answer.status_code == 413


@pytest.mark.parametrize(
    ("path", "status"),
    [
        ("/orders/17", 422),
        ("/orders/' OR 1=1 --", 422),
        ("/orders/%00", 422),
        ("/orders/" + "a" * 300, 422),
        (f"/orders/{UNKNOWN_ID}", 404),
        (f"/orders/{UNKNOWN_ID.upper().replace('0', 'A')}", 422),
        (f"/products/{UNKNOWN_ID}", 404),
        (f"/ingredients/{UNKNOWN_ID}", 404),
        ("/bars/no-such-bar", 404),
        ("/bars/%00", 422),
        ("/bars/%0a", 422),
        ("/bars/%f0%9f%8d%b8", 404),
        ("/bars/" + "a" * 200, 422),
        (f"/bars/{UNKNOWN_ID}/menu", 404),
        ("/bars/..%2f..%2fetc%2fpasswd", 404),
        ("/" + "a" * 9_000, 414),
        ("/nowhere", 404),
        ("/me/orders?limit=0", 422),
        ("/me/orders?limit=201", 422),
        ("/me/orders?limit=1e3", 422),
        ("/me/orders?limit=999999999999999999999", 422),
        ("/me/orders?limit=", 422),
        ("/me/orders?cursor=abc", 422),
        ("/me/orders?cursor=%00", 422),
        ("/me/orders?cursor=%ff", 422),
        ("/bars?cursor=WyJiYXJzIiwi_yIsIiJd", 422),  # ["bars","\xff",""]
        ("/me/orders?cursor=" + "a" * 3_000, 422),
        ("/me/orders?limit=5&limit=6", 422),
        ("/me/orders?consistency=strong", 422),
        ("/me/events?last_event_id=x", 422),
        ("/me/events?last_event_id=-1", 422),
        ("/cluster?at=x", 422),
        ("/cluster?at=-1", 422),
        ("/cluster?at=99999999", 404),
        ("/cluster?at=1e400", 422),
    ],
)
@pytest.mark.security_check(43, 46)
async def test_invalid_path_or_query_gets_a_4xx_problem_response(
    path: str, status: int, scene: BarScene
) -> None:
    answer = await scene.customer.send("GET", path)
    assert answer.status_code == status, answer.text
    _check_problem(answer)


async def test_lists_of_the_bar_refuse_unknown_filters(
    scene: BarScene, names: dict[str, str]
) -> None:
    for path in ("orders?status=gone", "orders?sort=up", "alerts?state=x", "menu-export?format=xml",
                 "stock-movements?ingredient_id=1", "orders?status=placed,"):  # fmt: skip
        answer = await scene.merchant.send("GET", f"/bars/{names['slug']}/{path}")
        assert answer.status_code == 422, f"{path}: {answer.text}"


@pytest.mark.parametrize(
    ("headers", "code"),
    [
        ({}, "idempotency_key_required"),
        ({"Idempotency-Key": ""}, "idempotency_key_required"),
        ({"Idempotency-Key": "a" * 129}, "idempotency_key_invalid"),
        ({"Idempotency-Key": "a" * 32_000}, "idempotency_key_invalid"),
        ({"Idempotency-Key": "a b"}, "idempotency_key_invalid"),
        ({"Idempotency-Key": b"caf\xe9"}, "idempotency_key_invalid"),
        ({**KEY, "BiteByte-Min-Index": "soon"}, "min_index_invalid"),
        ({**KEY, "BiteByte-Min-Index": "0" * 4_301}, "min_index_invalid"),
    ],
)
async def test_order_with_an_invalid_idempotency_key_or_min_index_gets_400(
    headers: dict[str, str], code: str, scene: BarScene, names: dict[str, str]
) -> None:
    body = {"lines": [{"product_id": names["martini"], "quantity": 1}]}
    answer = await scene.customer.send(
        "POST", f"/bars/{names['slug']}/orders", body, headers=headers
    )
    assert (answer.status_code, answer.json()["code"]) == (400, code)


@pytest.mark.parametrize("quantity", [0, -1, 101, 1000, 2**63])
async def test_quantities_out_of_bounds_are_refused(
    quantity: int, scene: BarScene, names: dict[str, str]
) -> None:
    body = {"lines": [{"product_id": names["martini"], "quantity": quantity}]}
    answer = await scene.customer.send("POST", f"/bars/{names['slug']}/orders", body, headers=KEY)
    assert answer.status_code == 422
    assert answer.json()["errors"][0]["pointer"] == "/lines/0/quantity"


@pytest.mark.parametrize("lines", [[], [{}] * 51])
async def test_order_with_no_lines_or_too_many_is_refused(
    lines: list[Any], scene: BarScene, names: dict[str, str]
) -> None:
    answer = await scene.customer.send(
        "POST", f"/bars/{names['slug']}/orders", {"lines": lines}, headers=KEY
    )
    assert answer.status_code == 422


async def test_an_order_of_another_bars_drink_is_refused(
    scene: BarScene, member: OpenMember
) -> None:
    for product_id in (scene.other_bar.martini, UNKNOWN_ID):
        answer = await try_order(
            scene.customer, scene.bar.slug, product_id, key=f"foreign-{product_id}"
        )
        assert (answer.status_code, answer.json()["code"]) == (409, "product_not_available")
        assert answer.json()["errors"][0]["pointer"] == "/lines/0/product_id"


@pytest.mark.parametrize(
    ("header", "status"),
    [
        (None, 428),
        ('"999"', 412),
        ('"abc"', 412),
        ("1", 400),
        ('*, "1"', 400),
        ('"1" "2"', 400),
        ('"1", 2', 400),
        (",", 400),
        ('"998", "abc"', 412),
        ('"99999999999999999999999999"', 412),
    ],
)
async def test_transition_requires_a_valid_and_current_if_match_header(
    header: str | None, status: int, scene: BarScene, names: dict[str, str]
) -> None:
    answer = await scene.merchant.send(
        "POST",
        f"/orders/{names['order']}/transitions",
        {"to": "accepted"},
        headers={} if header is None else {"If-Match": header},
    )
    assert answer.status_code == status, answer.text


@pytest.mark.parametrize(
    ("amount", "unit"),
    [("0", "ml"), ("-1", "ml"), ("1e3", "ml"), ("0.0000001", "ml"), ("9" * 20, "ml"),
     (" ", "ml"), ("١", "ml"), ("1", "shot"), ("1", "bottle"), ("1", ""), ("1", "g"),
     ("Infinity", "ml"), ("1,500", "ml")],
)  # fmt: skip
async def test_stock_movement_with_an_invalid_amount_or_unit_is_refused(
    amount: str, unit: str, scene: BarScene, names: dict[str, str]
) -> None:
    body = {"ingredient_id": names["gin"], "kind": "receive", "amount": amount, "unit": unit}
    answer = await scene.merchant.send("POST", f"/bars/{names['slug']}/stock-movements", body)
    assert answer.status_code == 422, answer.text
    assert answer.json()["detail"]


async def _send(
    scene: BarScene,
    endpoint: Endpoint,
    names: dict[str, str],
    content: bytes,
    headers: dict[str, str] | None = None,
) -> Any:
    who: Http = scene.merchant if endpoint.staff else scene.customer
    return await who.send(
        endpoint.method,
        _filled(endpoint.path, names),
        content=content,
        headers={"Content-Type": "application/json", **endpoint.headers, **(headers or {})},
    )


def _check_problem(answer: Any) -> None:
    assert answer.headers["Content-Type"] == "application/problem+json"
    problem = answer.json()
    assert problem["status"] == answer.status_code
    assert problem["request_id"] == answer.headers["X-Request-Id"]
    assert problem["type"] == f"urn:bitebyte:problem:{problem['code'].replace('_', '-')}"
    assert problem["title"]
    assert problem["detail"]
    assert "BiteByte-Index" in answer.headers


def _set(body: Any, path: tuple[str | int, ...], value: Any) -> None:
    for part in path[:-1]:
        body = body[part]
    body[path[-1]] = value


def _filled(template: Any, names: dict[str, str]) -> Any:
    filled = json.dumps(template)
    for name, value in names.items():
        filled = filled.replace(f"{{{name}}}", value)
    return json.loads(filled)
