"""Ten times the input costs ten times as much at most, and a small input never unpacks to much.

Calls and bytes are counted, so the machine does not matter. What a regular expression or Unicode's
tables do cannot be counted: they get input for which quadratic work would never end.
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
"""Two accents in the wrong order."""


def calls_of(work: Callable[[], object]) -> int:
    """Of functions, also of those that are written in C."""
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
    "stocktake_sheet": (100, lambda n: b"item,count\n" + b"Rum,2.5\n" * n),
    "strict_json": (100, lambda n: _json([{"id": ID, "note": "kühl", "n": [1]}] * n)),
    "if_match": (3, lambda n: b'"17", ' * n),
    "cookie": (10, lambda n: b"a=b; " * n),
    "backup_part": (20, lambda n: b"\0\0\0\1a" * n),
}
"""By parser: of how many things the usual input has, and an input of so many."""


@pytest.mark.parametrize("name", GROWING)
def test_ten_times_the_usual_input_takes_ten_times_the_calls(name: str) -> None:
    count, make = GROWING[name]
    read, usual, tenfold = PARSERS[name].read, make(count), make(10 * count)
    assert not getattr(read(usual), "errors", ())  # and what is loaded once is there
    # Names get a digit more.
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
def test_what_once_took_quadratic_time_ends(name: str, make: Callable[[], bytes]) -> None:
    PARSERS[name].outcome(make())


_COMMAS = ["酒" + "," * 230 + "x"] * 50


def test_lines_of_recipes_beyond_the_limit_are_not_read() -> None:
    def calls(lines: int) -> int:
        data = _json(menus.RECIPE | {"recipeIngredient": "2 oz rum\n" * lines})
        return calls_of(lambda: read_menu(data))

    assert calls(2 * MENU_FILE_ROWS_MAX) < 10 * MENU_FILE_ROWS_MAX


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_no_archive_is_unpacked_beyond_its_bound(method: int) -> None:
    data = menus.archive({"cocktails/a/data.json": b" " * 8 * MIB}, method)
    assert peak_bytes_of(lambda: read_menu(data)) < 2 * MIB
    assert read_menu(data).errors


def test_a_workbook_that_says_one_long_text_in_every_cell_is_refused() -> None:
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as workbook:
        sheet = workbook.add_worksheet()
        for row in range(100):
            sheet.write_row(row, 0, ["x" * 4_000] * 50)
    assert len(file.getvalue()) < 30_000
    with pytest.raises(WorkbookRefused, match="too large"):
        plain_cells(file.getvalue())


def test_a_body_of_nothing_but_values_is_refused_before_it_is_parsed() -> None:
    def refused() -> None:
        with pytest.raises(Denied, match=f"at most {VALUES_MAX:,} values"):
            parse_json(b"[" + b"0," * 500_000 + b"0]")

    assert calls_of(refused) < 1_000


def test_depth_costs_a_body_no_memory() -> None:
    flat, deep = (b"[" * depth + b"0," * 20_000 + b"0" + b"]" * depth for depth in (1, 30))
    assert peak_bytes_of(lambda: parse_json(deep)) < 2 * peak_bytes_of(lambda: parse_json(flat))
