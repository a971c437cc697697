"""Tests that user text is escaped in every output, using names that contain injection payloads."""

import csv
import io
import re
import zipfile
from dataclasses import dataclass
from typing import Any

import pytest
import structlog
from api_operations import OPERATIONS
from api_scene import BarScene, set_up_table
from prometheus_client.parser import text_string_to_metric_families
from tab_counter import Counter, open_counter

from bitebyte.telemetry.catalogue.stock import StockMetrics
from bitebyte.telemetry.exposition import expose
from bitebyte.telemetry.registry import Registry

MARK = "zq"
NAME = f'={MARK}();@{MARK},"\\ <script>{MARK}'
LINES = f"{NAME}\nBcc: {MARK}@example.org\n\t+{MARK}"

TABLES = {
    "export_menu": ["format=csv"],
    "list_bar_orders": ["format=csv"],
    "get_sales_report": ["format=csv&by=product", "format=csv&by=section"],
    "get_cost_of_goods": ["format=csv"],
    "get_stock_use_report": ["format=csv"],
    "get_waste_report": ["format=csv"],
    "export_till": [
        "format=journal",
        "format=receipts",
        "format=datev&adviser_number=1001&client_number=7",
    ],
}
"""The query strings to test for each route that returns CSV."""


@dataclass
class Evening:
    at: Counter
    receipt_id: str
    table_id: str
    log_lines: list[Any]


@pytest.fixture(scope="module")
async def evening(scene: BarScene) -> Evening:
    with structlog.testing.capture_logs() as log_lines:
        taxes = [{"name": NAME, "taxes": [{"name": NAME, "rate_ppm": 190_000}]}]
        seller = {"name": NAME, "address": LINES, "tax_id": NAME, "footer": LINES}
        at = await open_counter(scene, tax_classes=taxes, seller=seller)
        bar, owner = at.bar, scene.merchant
        for path, body in {
            f"/ingredients/{bar.gin}": {"name": NAME},
            f"/products/{bar.martini}": {"name": NAME, "section": NAME, "description": LINES},
            "/me": {"display_name": NAME},
        }.items():
            assert (await owner.send("PATCH", path, body)).is_success, path
        waste = {"ingredient_id": bar.gin, "kind": "waste", "amount": "1", "unit": "cl"}
        await at.do("POST /stock-movements", waste | {"reason": NAME})
        line = {"product_id": bar.martini, "quantity": 1, "note": NAME}
        await at.do("POST /orders", {"lines": [line]})
        (tab,) = (await at.do("GET /my-tabs"))["items"]
        extra = {"kind": "extra", "name": NAME, "price_minor": 300}
        await at.do(f"POST /tabs/{tab['id']}/charges", extra)
        receipt = await at.pay(tab, reference=NAME, billed_to=NAME)
        await at.do(f"POST /receipts/{receipt['id']}/refunds", {"reason": NAME, "lines": [2]})
        await at.do("POST /sales", {"lines": [line]})
        await at.do("POST /till/movements", {"amount_minor": -100, "reason": NAME})
        await at.do("POST /till/reports", {"number": 1, "counted_minor": 0})
        table = await set_up_table(owner, bar.slug)
        await at.do(
            f"POST /tables/{table['id']}/guests", {"code": table["code"], "display_name": NAME}
        )
    return Evening(at, receipt["id"], table["id"], log_lines)


def test_every_csv_route_is_covered_by_the_escaping_test() -> None:
    assert TABLES.keys() == {
        name
        for name, one in OPERATIONS.items()
        if "text/csv" in one.described["responses"][str(one.success)].get("content", {})
    }


@pytest.mark.parametrize(("name", "query"), [(n, q) for n, many in TABLES.items() for q in many])
async def test_no_csv_cell_is_a_formula_with_any_delimiter(
    name: str, query: str, evening: Evening
) -> None:
    path = OPERATIONS[name].path.removeprefix("/bars/{bar}")
    answer = await evening.at.send(f"GET {path}?{query}")
    assert answer.headers["Content-Disposition"].startswith("attachment")
    assert MARK in answer.text
    for sign in ",;\t":
        for row in csv.reader(io.StringIO(answer.text, newline=""), delimiter=sign):
            assert not [cell for cell in row if re.match(rf"\s*[=+@-]{MARK}", cell)]


async def test_a_workbook_holds_no_formula(evening: Evening) -> None:
    answer = await evening.at.send("GET /menu-export?format=xlsx")
    with zipfile.ZipFile(io.BytesIO(answer.content)) as workbook:
        assert b"&lt;script&gt;" in workbook.read("xl/sharedStrings.xml")
        assert b"<f>" not in workbook.read("xl/worksheets/sheet1.xml")


async def test_receipt_is_plain_text(evening: Evening) -> None:
    paper = await evening.at.send(f"GET /receipts/{evening.receipt_id}/file")
    assert paper.headers["Content-Type"] == "text/plain; charset=utf-8"
    assert NAME in paper.text
    assert paper.text.replace("\n", "").isprintable()


@pytest.mark.parametrize("sign", ["\x1b", "\x1d", "\x9b", "\r", "\u202e", "\u2028"], ids=ascii)
async def test_control_and_bidi_characters_in_names_are_refused(
    sign: str, evening: Evening
) -> None:
    settings = {"is_on": True, "seller": {"footer": f"a{sign}b"}}
    assert await evening.at.refused("PUT /tab-settings", settings) == "validation_failed"
    assert await evening.at.refused("POST /tables", {"name": f"a{sign}b"}) == "validation_failed"


async def test_table_qr_svg_contains_only_shapes(evening: Evening) -> None:
    drawing = await evening.at.send(f"GET /tables/{evening.table_id}/qr")
    assert set(re.findall(r"<(\w+)", drawing.text)) <= {"svg", "g", "path"}


async def test_no_name_and_no_note_is_in_the_log(evening: Evening) -> None:
    assert "guest.seated" in repr(evening.log_lines)
    assert MARK not in repr(evening.log_lines)


async def test_ingredient_name_cannot_inject_a_metric() -> None:
    registry, name = Registry(), 'Gin"} 1\nbitebyte_forged{a="\\'
    StockMetrics(registry).available.replace({("bar", name, "ml"): 1})
    page, _, _ = await expose(registry, "")
    families = {one.name: one for one in text_string_to_metric_families(page.decode())}
    assert "bitebyte_forged" not in families
    (sample,) = families["bitebyte_stock_available"].samples
    assert sample.labels["ingredient"] == name
