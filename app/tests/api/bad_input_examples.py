"""Valid request bodies for each route, and invalid bodies and values that must be refused."""

from dataclasses import dataclass
from typing import Any

UNKNOWN_ID = "01890000-0000-7000-8000-000000000000"
KEY = {"Idempotency-Key": "bad-input"}
IF_MATCH = {"If-Match": '"1"'}


@dataclass(frozen=True)
class Endpoint:
    """A route with a valid body. `staff` is False if a customer sends the request."""

    method: str
    path: str
    body: dict[str, Any]
    headers: dict[str, str]
    staff: bool = True


ENDPOINTS = {
    "register": Endpoint(
        "POST",
        "/accounts",
        {
            "email": "new@example.org",
            "password": "a long enough one",
            "display_name": "N",
            "role": "customer",
        },
        {},
    ),
    "sign_in": Endpoint("POST", "/session", {"email": "a@b.c", "password": "something"}, {}),
    "profile": Endpoint("PATCH", "/me", {"display_name": "N", "locale": "en", "units": "ml"}, {}),
    "bar": Endpoint(
        "POST",
        "/bars",
        {"name": "N", "slug": "a-new-bar", "currency": "EUR", "timezone": "UTC"},
        {},
    ),
    "bar_patch": Endpoint(
        "PATCH",
        "/bars/{slug}",
        {"ordering_state": "open", "accent_color": "#b4531f", "language": "en"},
        {},
    ),
    "ingredient": Endpoint(
        "POST",
        "/bars/{slug}/ingredients",
        {
            "name": "Rum",
            "unit": "ml",
            "tracking": "exact",
            "low_stock_threshold": {"amount": "1", "unit": "ml"},
        },
        {},
    ),
    "ingredient_patch": Endpoint(
        "PATCH",
        "/ingredients/{gin}",
        {"name": "Gin", "unit": "ml", "tracking": "exact", "is_out": False},
        {},
    ),
    "movement": Endpoint(
        "POST",
        "/bars/{slug}/stock-movements",
        {
            "ingredient_id": "{gin}",
            "kind": "receive",
            "amount": "1",
            "unit": "ml",
            "reason": "because",
        },
        {},
    ),
    "product": Endpoint(
        "POST",
        "/bars/{slug}/products",
        {
            "name": "Gimlet",
            "section": "Short",
            "description": "d",
            "price_minor": 900,
            "recipe": [{"ingredient_id": "{gin}", "amount": "50", "unit": "ml", "optional": False}],
        },
        {},
    ),
    "product_patch": Endpoint(
        "PATCH",
        "/products/{martini}",
        {"name": "Martini", "section": "Short", "price_minor": 1100, "status": "active"},
        {},
    ),
    "choices": Endpoint(
        "PUT",
        "/products/{martini}/choices",
        {"choices": [{"name": "Size", "max": 1, "options": [{"name": "Double"}]}]},
        {},
    ),
    "translations": Endpoint(
        "PUT",
        "/bars/{slug}/translations",
        {"items": [{"text": "Gin", "translations": [{"locale": "zh-CN", "name": "金酒"}]}]},
        {},
    ),
    "order": Endpoint(
        "POST",
        "/bars/{slug}/orders",
        {"lines": [{"product_id": "{martini}", "quantity": 1, "note": "cold"}]},
        KEY,
        staff=False,
    ),
    "transition": Endpoint(
        "POST",
        "/orders/{order}/transitions",
        {"to": "accepted", "reason": "now", "disposition": "waste"},
        IF_MATCH,
    ),
}

RAW_BODIES = {
    "an empty body": (b"", 400),
    "half an object": (b"{", 400),
    "a list": (b"[]", 422),
    "a text": (b'"text"', 422),
    "null": (b"null", 422),
    "UTF-16": ('{"name": "x"}'.encode("utf-16"), 400),
    "Latin-1": ('{"name": "é"}'.encode("latin-1"), 400),
    "a byte order mark": (b"\xef\xbb\xbf{}", 400),
    "depth 100,000": (b"[" * 100_000, 400),
    "depth 100": (b'{"a":' * 100 + b"1" + b"}" * 100, 400),
    "NaN": (b'{"name": NaN}', 422),
    "Infinity": (b'{"name": Infinity}', 422),
    "-Infinity": (b'{"name": -Infinity}', 422),
    "1e400": (b'{"name": 1e400}', 422),
    "5,000 digits": (b'{"name": ' + b"9" * 5000 + b"}", 422),
    "a key twice": (b'{"name": "a", "name": "b"}', 422),
    "NUL in a key": (b'{"a\\u0000": 1}', 422),
    "a lone surrogate in a key": (b'{"\\ud800": 1}', 422),
    "over a mebibyte": (b'{"name": "' + b"a" * 1_050_000 + b'"}', 413),
}

BAD_VALUES: dict[str, Any] = {
    "true": True,
    "null in a list": [None],
    "an object": {"a": 1},
    "1.5": 1.5,
    "1.0": 1.0,
    "-1": -1,
    "2^63": 2**63,
    "10^30": 10**30,
    '"1"': "1",
    '"NaN"': "NaN",
    '"1e3"': "1e3",
    "a NUL": "a\x00b",
    "an escape character": "a\x1bb",
    "a lone surrogate": "a\ud800b",
    "nothing but spaces": "   ",
    "100,000 characters": "a" * 100_000,
    "a direction override": "a\u202eb",
    "markup that nobody asked for": ["<script>"],
}
