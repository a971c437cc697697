"""Collects the routers and builds the OpenAPI document, from which the site's client is
generated."""

import pkgutil
from collections.abc import Iterator
from importlib import import_module
from typing import Any

from fastapi import FastAPI
from pydantic import TypeAdapter
from starlette.routing import BaseRoute

from bitebyte.api import routes
from bitebyte.api.http.response_types import ProblemAnswer
from bitebyte.api.http.routing import LazyRoute
from bitebyte.api.schemas.field_errors import values_by_code
from bitebyte.api.schemas.fields import REQUIRED_MARK
from bitebyte.domain.bars.permissions import BARTENDER_PRODUCT_FIELDS
from bitebyte.domain.kernel.currencies import EXPONENTS
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.domain.orders.status import RECALLS, OrderStatus, next_statuses
from bitebyte.files.menus.archive_entries import CLIENT_RULES
from bitebyte.read_models.tastes import TASTES

API_VERSION = "1.0.0"
"""The version in `web/openapi.json`, which must not change with every commit as a node's does."""

DESCRIPTION = """\
Fault-tolerant ordering for home bars and small venues. Any node can serve any request.

### Your first order

With the demo running (`make demo`), paste this into a shell that has `curl` and `jq`. It signs in,
picks the first available drink and orders it. For your own bar, change the first three lines.

```sh
API=http://127.0.0.1:8080/api/v1
BAR=night-owl
LOGIN='{"email": "guest@demo.bitebyte", "password": "demo-guest-2026"}'

TOKEN=$(curl -sS "$API/session" -H 'Content-Type: application/json' -d "$LOGIN" | jq -r .token)
DRINK=$(curl -sS "$API/bars/$BAR/menu" | jq 'first(.sections[].products[] | select(.available)).id')
curl -sS "$API/bars/$BAR/orders" -H "Authorization: Bearer $TOKEN" \\
  -H 'Content-Type: application/json' -H 'Idempotency-Key: my-first-order' \\
  -d '{"lines": [{"product_id": '"$DRINK"', "quantity": 1}]}' | jq '{number, status}'
```

Sending it again returns the same order, so a retry is safe. Give each new order its own
`Idempotency-Key`.

### Conventions

- Ids are UUIDv7 strings; `{bar}` is a bar's id or slug.
- Money is an integer in minor units. `x-minor-unit-digits` gives each currency's decimal places
  (ISO 4217), which can differ from what browsers and phones display.
- Quantities are a decimal string and a unit. Responses add the exact base quantity.
- Every response carries `BiteByte-Index`. Send it back as `BiteByte-Min-Index` to read your own
  writes on any node.
- Errors are `application/problem+json` (RFC 9457) with a stable `code`. `x-fault-codes` lists the
  `code` and `values` that may accompany a field error's English `message`; more may be added.
- `x-order-states` describes each order status: its meaning, its transitions, the status that
  staff can `recall` it to, and whether the customer is notified.
- `x-languages` lists the site's languages.
- `x-bartender-product-fields` lists the fields of a product that a bartender may change.
"""


def build_api(*, is_lazy: bool = False) -> FastAPI:
    """Returns the API without its state; `create_app` sets `app.state.bitebyte`. Lazy routes can be
    served, but do not appear in the OpenAPI document."""
    api = FastAPI(
        title="BiteByte",
        version=API_VERSION,
        description=DESCRIPTION,
        openapi_url=None,
        docs_url=None,
        redoc_url=None,
        redirect_slashes=False,
        telemetry={"tracing": False, "metrics": False, "logs": False},  # `EdgeMiddleware` does it.
    )
    # Avoid include_router, which nests routers. A 405 must list the methods of all routes that
    # share a path.
    for route in _declared_routes():
        built = route.build() if isinstance(route, LazyRoute) and not is_lazy else route
        api.router.routes.append(built)
    return api


def _declared_routes() -> Iterator[BaseRoute]:
    """Yields the routes of every module under `routes` that has a `router`, by module name."""
    for module in pkgutil.walk_packages(routes.__path__, f"{routes.__name__}."):
        if (router := getattr(import_module(module.name), "router", None)) is not None:
            yield from router.routes


def openapi_document(*, version: str = API_VERSION) -> dict[str, Any]:
    """Returns the OpenAPI document. No running node is needed."""
    document = build_api().openapi()
    document["info"]["version"] = version
    document["x-minor-unit-digits"] = dict(sorted(EXPONENTS.items()))
    # A list, because JSON parsers may reorder an object's keys.
    document["x-order-states"] = [
        {
            "status": status,
            "phase": status.phase,
            "next": list(next_statuses(status)),
            "recall": RECALLS.get(status),
            "is_news": status.is_news,
        }
        for status in OrderStatus
    ]
    document["x-languages"] = list(LANGUAGES)
    document["x-tastes"] = TASTES
    document["x-recipe-archive"] = CLIENT_RULES
    document["x-bartender-product-fields"] = sorted(
        name.removeprefix("is_") for name in BARTENDER_PRODUCT_FIELDS
    )
    document["x-fault-codes"] = values_by_code()
    schemas = document["components"]["schemas"]
    problem = TypeAdapter(ProblemAnswer).json_schema(
        ref_template="#/components/schemas/{model}", mode="serialization"
    )
    schemas.update(problem.pop("$defs", {}))
    schemas["ProblemAnswer"] = problem
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    _mark_required(document)
    _share_problems(document)
    return document


def _mark_required(document: dict[str, Any]) -> None:
    for operations in document["paths"].values():
        for operation in operations.values():
            for parameter in operation.get("parameters", ()):
                if parameter["schema"].pop(REQUIRED_MARK, False):
                    parameter["required"] = True


def _share_problems(document: dict[str, Any]) -> None:
    """Moves the error responses, which are the same on every route, into shared components."""
    shared = document["components"].setdefault("responses", {})
    for operations in document["paths"].values():
        for operation in operations.values():
            for status, answer in operation["responses"].items():
                if "application/problem+json" in answer.get("content", {}):
                    name = f"Problem{status}"
                    assert shared.setdefault(name, answer) == answer, f"{status} differs"
                    operation["responses"][status] = {"$ref": f"#/components/responses/{name}"}
