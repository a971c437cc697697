"""Tests that the OpenAPI document on disk is current, and that responses match it."""

import asyncio
import json
import re
import threading
from pathlib import Path
from typing import Any

import httpx
import pytest
from api_operations import DOCUMENT
from api_scene import BarScene, Http, order, try_order
from member_waiting import until
from pydantic import TypeAdapter
from starlette.routing import Route

from bitebyte import __version__
from bitebyte.api import app
from bitebyte.api.http.errors import PROBLEMS
from bitebyte.api.http.middleware import LIST_PARAMETERS
from bitebyte.api.http.routing import LazyRoute
from bitebyte.api.openapi import build_api, openapi_document
from bitebyte_e2e.waiting import DEADLINE_S

REPOSITORY = Path(__file__).parents[3]


async def test_openapi_document_on_disk_is_up_to_date() -> None:
    assert json.loads(json.dumps(openapi_document())) == DOCUMENT, (
        "routes changed: run `make client`"
    )


async def test_openapi_document_is_built_once_on_first_request_without_blocking_others(
    base_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_end, begun = threading.Event(), []

    def slowly(*, version: str) -> dict[str, Any]:
        begun.append(version)
        assert may_end.wait(DEADLINE_S)
        return DOCUMENT

    monkeypatch.setattr(app, "openapi_document", slowly)
    async with httpx.AsyncClient(base_url=base_url) as client:
        asked = asyncio.gather(*(client.get("/api/v1/openapi.json") for _ in range(2)))
        await until(lambda: bool(begun), "it is being built")
        assert (await client.get("/livez")).status_code == 200
        may_end.set()
        first, second = await asked
    assert first.json() == second.json() == DOCUMENT
    assert begun == [__version__]


async def test_the_document_that_a_node_serves_differs_only_in_its_version() -> None:
    served = json.loads(await asyncio.to_thread(app._encoded_document))
    assert served == DOCUMENT | {"info": DOCUMENT["info"] | {"version": __version__}}


async def test_no_route_hides_behind_an_earlier_one_with_a_parameter() -> None:
    routes = [route for route in build_api(is_lazy=True).routes if isinstance(route, Route)]
    for route in routes:
        path = re.sub(r"\{[^}]+\}", "1", route.path)
        same_method = (other for other in routes if other.methods == route.methods)
        assert next(other for other in same_method if other.path_regex.match(path)) is route, path
    assert len({(route.path, *(route.methods or ())) for route in routes}) == len(routes)


async def test_every_operation_is_named_tagged_and_explained() -> None:
    for path, operations in DOCUMENT["paths"].items():
        for method, operation in operations.items():
            name = f"{method} {path}"
            assert operation["operationId"].replace("_", "").isalpha(), name
            assert operation["tags"], name
            assert operation["summary"], name
            assert operation["description"], name
            responses = operation["responses"]
            assert any(status.startswith("2") for status in responses), name
            assert {"422", "503"} <= set(responses), name


async def test_repeatable_query_parameters_are_exactly_the_documented_arrays() -> None:
    lists = {
        parameter["name"]
        for operations in DOCUMENT["paths"].values()
        for operation in operations.values()
        for parameter in operation.get("parameters", ())
        if parameter["in"] == "query" and '"array"' in json.dumps(parameter["schema"])
    }
    assert lists == LIST_PARAMETERS


async def test_every_ref_in_the_openapi_document_resolves() -> None:
    def check(item: Any) -> None:
        if isinstance(item, dict):
            if "$ref" in item:
                target: Any = DOCUMENT
                for part in item["$ref"].removeprefix("#/").split("/"):
                    target = target[part]
            for value in item.values():
                check(value)
        elif isinstance(item, list):
            for value in item:
                check(value)

    check(DOCUMENT)


async def test_every_problem_code_has_an_error_status_and_a_title() -> None:
    for code, (status, title) in PROBLEMS.items():
        assert code.replace("_", "").isalpha()
        assert 400 <= status < 600
        assert title


async def test_every_code_that_the_domain_refuses_with_has_a_status() -> None:
    import ast

    domain = REPOSITORY / "app" / "bitebyte" / "domain"
    codes = set[str]()
    for file in domain.rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
            if (
                isinstance(node, ast.Call)
                and isinstance(node.func, ast.Name)
                and node.func.id in {"refuse", "Refused", "Refusal"}
                and node.args
                and isinstance(node.args[0], ast.Constant)
            ):
                codes.add(str(node.args[0].value))
    assert len(codes) > 10
    assert codes <= set(PROBLEMS)


async def test_responses_match_their_openapi_schemas(scene: BarScene) -> None:
    bar = scene.bar.slug
    placed = await order(scene.customer, bar, scene.bar.martini)
    menu = (await scene.merchant.send("GET", f"/bars/{bar}/menu-export")).json()
    uploaded = await scene.merchant.post(f"/bars/{bar}/menu-imports", menu)
    calls: dict[str, tuple[Http, str, str]] = {
        "list_bars": (scene.customer, "GET", "/bars"),
        "get_bar": (scene.customer, "GET", f"/bars/{bar}"),
        "get_menu": (scene.customer, "GET", f"/bars/{bar}/menu"),
        "get_profile": (scene.merchant, "GET", "/me"),
        "list_my_orders": (scene.customer, "GET", "/me/orders"),
        "get_order": (scene.merchant, "GET", f"/orders/{placed['id']}"),
        "list_bar_orders": (scene.merchant, "GET", f"/bars/{bar}/orders"),
        "list_ingredients": (scene.merchant, "GET", f"/bars/{bar}/ingredients"),
        "get_ingredient": (scene.merchant, "GET", f"/ingredients/{scene.bar.gin}"),
        "list_stock_movements": (scene.merchant, "GET", f"/bars/{bar}/stock-movements"),
        "list_products": (scene.merchant, "GET", f"/bars/{bar}/products"),
        "get_product": (scene.merchant, "GET", f"/products/{scene.bar.martini}"),
        "list_alerts": (scene.merchant, "GET", f"/bars/{bar}/alerts"),
        "get_menu_import": (scene.merchant, "GET", f"/bars/{bar}/menu-imports/{uploaded['id']}"),
        "get_cluster": (scene.customer, "GET", "/cluster"),
        "update_profile": (scene.customer, "PATCH", "/me"),
        "update_ingredient": (scene.merchant, "PATCH", f"/ingredients/{scene.bar.gin}"),
        "update_product": (scene.merchant, "PATCH", f"/products/{scene.bar.martini}"),
    }
    models = {
        route.build.keywords["operation_id"]: route.build.keywords["response_model"]
        for route in build_api(is_lazy=True).routes
        if isinstance(route, LazyRoute)
    }
    for operation, (who, method, path) in calls.items():
        answer = await who.send(method, path, {} if method == "PATCH" else None)
        assert answer.status_code == 200, f"{operation}: {answer.text}"
        adapter: TypeAdapter[Any] = TypeAdapter(models[operation])
        body = answer.json()
        assert adapter.dump_python(adapter.validate_python(body, strict=True)) == body, operation
    created = await try_order(scene.customer, bar, scene.bar.martini)
    adapter = TypeAdapter(models["place_order"])
    body = created.json()
    assert adapter.dump_python(adapter.validate_python(body, strict=True)) == body
