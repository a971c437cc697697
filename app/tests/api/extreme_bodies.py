"""Generates request bodies that match a route's schema, with boundary values."""

import random
from collections.abc import Iterator
from typing import Any, Final

from api_operations import DOCUMENT

TEXTS: Final = (
    "=1+1",
    'a;@b,"c"',
    "<img src=x onerror=alert(1)>",
    "'); DROP TABLE bars; --",
    "%s {0} \\u0000",
    "a\r\nBcc: b",
    "\u200b",
    "ß ǆ İ ﷺ",
    "-",
)
FILLERS: Final = "x🍸ﷺ\u0344"
"""Maximum-length texts repeat one of these characters. The last two grow when normalised."""

_AMOUNTS: Final = ("1", "0", "-1", "0.000001", "1000000", "999999999", "9" * 30)
_BY_NAME: Final = {
    "amount": _AMOUNTS,
    "price": _AMOUNTS,
    "unit": ("ml", "l", "g", "piece", "bottle"),
    "ingredient": ("Gin", "Tonic", *TEXTS),
    "from": ("00:00", "23:59"),
    "until": ("00:00", "23:59"),
}
_TIMES: Final = ("0001-01-01T00:00:00+23:59", "1970-01-01T00:00:00Z", "9999-12-31T23:59:59-23:59")
_DAYS: Final = ("0001-01-01", "1969-12-31", "2026-02-28", "9999-12-31")


class Extremes:
    """Draws random values for a schema. Id fields get a value from `ids`."""

    def __init__(self, chance: random.Random, ids: dict[str, str]) -> None:
        self._chance = chance
        self._ids = ids

    def value(self, schema: dict[str, Any], name: str = "") -> Any:
        pick = self._chance.choice
        if "$ref" in schema:
            return self.value(
                DOCUMENT["components"]["schemas"][schema["$ref"].split("/")[-1]], name
            )
        if "anyOf" in schema:
            return self.value(pick(schema["anyOf"]), name)
        if "enum" in schema or "const" in schema:
            return pick(schema.get("enum") or [schema["const"]])
        match schema.get("type"):
            case "object":
                return {
                    field: self.value(part, field)
                    for field, part in schema.get("properties", {}).items()
                    if field in schema.get("required", ()) or self._chance.random() < 0.3
                }
            case "array":
                count = max(schema.get("minItems", 0), pick((0, 1, 1, 2)))
                return [self.value(schema["items"], name) for _ in range(count)]
            case "integer":
                least, most = schema.get("minimum", -(2**64)), schema.get("maximum", 2**64)
                return int(pick((least, most, min(most, max(least, pick((0, 1, 2, 100)))))))
            case "boolean":
                return pick((True, False))
            case "string":
                return self._text(schema, name)
        return None

    def _text(self, schema: dict[str, Any], name: str) -> str:
        pick = self._chance.choice
        if schema.get("format") == "uuid":
            kinds = [kind for kind in self._ids if kind in name]
            return self._ids[kinds[0] if kinds else "ingredient_id"]
        if schema.get("format") == "date-time":
            return pick(_TIMES)
        if schema.get("format") == "date" or name.endswith("_day"):
            return pick(_DAYS)
        longest = pick(FILLERS) * schema.get("maxLength", 300)
        usual = (*_BY_NAME.get(name, ()), *schema.get("examples", ()))
        return pick(usual if usual and self._chance.random() < 0.9 else (*TEXTS, longest, longest))


def bodies_with_amount(
    schema: dict[str, Any], usual: Any, typed: str, ids: dict[str, str], pointer: str = ""
) -> Iterator[tuple[str, bool, Any]]:
    """Yields a copy of the `usual` body for each amount field, with `typed` in it. Each comes after
    the field's pointer, and whether it takes only a number, unlike a recipe's amount."""
    if "$ref" in schema:
        schema = DOCUMENT["components"]["schemas"][schema["$ref"].split("/")[-1]]
    is_number = "22.5" in schema.get("examples", ())
    if schema.get("type") == "string" and (is_number or pointer.endswith("/amount")):
        yield pointer, is_number, typed
    for option in schema.get("anyOf", ()):
        yield from bodies_with_amount(option, usual, typed, ids, pointer)
    if "items" in schema:
        first = usual[0] if usual else None
        for *field, item in bodies_with_amount(schema["items"], first, typed, ids, f"{pointer}/0"):
            yield *field, [item]
    fields = schema.get("properties", {})
    plain = {"amount": "1", "unit": "ml", "id": "Gin", "name": "Gin"} | ids
    others = usual or {name: plain[name] for name in fields if name in plain}
    for name, part in fields.items():
        bodies = bodies_with_amount(part, others.get(name), typed, ids, f"{pointer}/{name}")
        for *field, value in bodies:
            yield *field, others | {name: value}
