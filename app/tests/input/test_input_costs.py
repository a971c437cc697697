"""Parsing costs grow at most linearly, and a small input never expands to a large one.

The tests count calls and bytes, so machine speed does not matter. Work inside regular
expressions and Unicode normalization cannot be counted, so those get input on which quadratic
work times out.
"""

import io
import json
import sys
import tracemalloc
import zipfile
from collections.abc import Callable
from typing import Any

import menu_samples as menus
import pytest
import xlsxwriter
from parsers import ID, PARSERS, read_menu

from bitebyte.api.http.strict_json import VALUES_MAX, parse_json
from bitebyte.domain.kernel.limits import MENU_FILE_ROWS_MAX
from bitebyte.service.file_io.workbooks import WorkbookRefused, plain_cells
from bitebyte.service.kernel.errors import Denied

pytestmark = pytest.mark.part("components")


MIB = 2**20
MARKS = "\u0301\u0316"
"""Two combining accents in non-canonical order."""


def calls_of(work: Callable[[], object]) -> int:
    """Counts the function calls that `work` makes, including calls of C functions."""
    count = 0

    def note(_frame: object, event: str, _argument: object) -> None:
        nonlocal count
        count += event in {"call", "c_call"}

    sys.setprofile(note)
    try:
        work()
    finally:
        sys.setprofile(None)
    return count


def peak_bytes_of(work: Callable[[], object]) -> int:
    tracemalloc.start()
    try:
        work()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


def _json(value: Any) -> bytes:
    return json.dumps(value, ensure_ascii=False).encode()


def _table(count: int) -> str:
    rows = (f"S{n // 9},Crème {n},9.50,Gin {n},1 1/2 oz\n,,,Lime,2 cl\n" for n in range(count))
    return "section,product,price,ingredient,amount\n" + "".join(rows)


def _drinks(count: int) -> list[Any]:
    drink = menus.DOCUMENT["sections"][0]["products"][0]
    return [drink | {"name": f"D{n}", "section": f"S{n // 9}"} for n in range(count)]


def _recipes(count: int) -> list[Any]:
    return [menus.RECIPE | {"name": f"D{n}"} for n in range(count)]


GROWING: dict[str, tuple[int, Callable[[int], bytes]]] = {
    "menu_table": (50, lambda n: _table(n).encode()),
    "menu_code_page": (50, lambda n: _table(n).encode("cp1252")),
    "menu_json": (50, lambda n: _json(_drinks(n))),
    "recipe_json": (20, lambda n: _json(_recipes(n))),
    "recipe_page": (
        20,
        lambda n: "".join(menus.MARKED_PAGE.replace("let", str(k)) for k in range(n)).encode(),
    ),
    "recipe_archive": (
        20,
        lambda n: menus.archive(
            {f"cocktails/{one['name']}/data.json": _json(one) for one in _recipes(n)}
        ),
    ),
    "stocktake_sheet": (
        100,
        lambda n: b"item,count,room\n" + b"".join(b"Gin,2.5,Room %d\n" % i for i in range(n)),
    ),
    "strict_json": (100, lambda n: _json([{"id": ID, "note": "kühl", "n": [1]}] * n)),
    "if_match": (3, lambda n: b'"17", ' * n),
    "cookie": (10, lambda n: b"a=b; " * n),
    "backup_part": (20, lambda n: b"\0\0\0\1a" * n),
}
"""For each parser: the item count of a typical input, and a function that builds n items."""


@pytest.mark.parametrize("name", GROWING)
def test_ten_times_the_usual_input_takes_ten_times_the_calls(name: str) -> None:
    count, make = GROWING[name]
    read, usual, tenfold = PARSERS[name].read, make(count), make(10 * count)
    assert not getattr(read(usual), "errors", ())  # This call also warms up lazy imports.
    # The extra 0.5 allows for names that are one digit longer.
    assert calls_of(lambda: read(tenfold)) <= 10.5 * calls_of(lambda: read(usual))


@pytest.mark.usefixtures("cpu_budget")
@pytest.mark.parametrize(
    ("name", "make"),
    [
        ("if_none_match", lambda: b'"a"' + b" " * 300_000 + b"x"),
        ("menu_json", lambda: _json({"name": "a" + " " * 300_000 + "b", "price": "3"})),
        ("menu_json", lambda: _json({"name": "a" + MARKS * 150_000, "price": "3"})),
        ("recipe_json", lambda: _json(menus.RECIPE | {"description": MARKS * 150_000})),
        ("menu_code_page", lambda: b"a" * 300_000 + b" \x81\x8d"),
        ("stocktake_sheet", lambda: b"item,count\nGin,2" + b"'" * 120_000 + b"x5"),
        ("recipe_json", lambda: _json([menus.RECIPE | {"recipeIngredient": _COMMAS}] * 10)),
    ],
)
def test_input_that_used_to_take_quadratic_time_stays_within_the_cpu_budget(
    name: str, make: Callable[[], bytes]
) -> None:
    PARSERS[name].outcome(make())


_COMMAS = ["酒" + "," * 230 + "x"] * 50


def test_lines_of_recipes_beyond_the_limit_are_not_read() -> None:
    def calls(lines: int) -> int:
        data = _json(menus.RECIPE | {"recipeIngredient": "2 oz rum\n" * lines})
        return calls_of(lambda: read_menu(data))

    assert calls(2 * MENU_FILE_ROWS_MAX) < 10 * MENU_FILE_ROWS_MAX


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_zip_bomb_is_rejected_without_being_unpacked(method: int) -> None:
    data = menus.archive({"cocktails/a/data.json": b" " * 8 * MIB}, method)
    assert peak_bytes_of(lambda: read_menu(data)) < 2 * MIB
    assert read_menu(data).errors


def test_small_workbook_that_expands_through_a_shared_string_is_rejected() -> None:
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as workbook:
        sheet = workbook.add_worksheet()
        for row in range(100):
            sheet.write_row(row, 0, ["x" * 4_000] * 50)
    assert len(file.getvalue()) < 30_000
    with pytest.raises(WorkbookRefused, match="too large"):
        plain_cells(file.getvalue())


def test_json_body_with_too_many_values_is_rejected_before_parsing() -> None:
    def refused() -> None:
        with pytest.raises(Denied, match=f"at most {VALUES_MAX:,} values"):
            parse_json(b"[" + b"0," * 500_000 + b"0]")

    assert calls_of(refused) < 1_000


def test_deeply_nested_json_needs_less_than_twice_the_memory_of_flat_json() -> None:
    flat, deep = (b"[" * depth + b"0," * 20_000 + b"0" + b"]" * depth for depth in (1, 30))
    assert peak_bytes_of(lambda: parse_json(deep)) < 2 * peak_bytes_of(lambda: parse_json(flat))
