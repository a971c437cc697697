import pytest

from bitebyte.files.tables.column_mapping import MappingError
from bitebyte.files.tables.corrections import correct_rows
from bitebyte.files.tables.sheets import CellMarks, Row

ROWS = [
    Row(2, ("Pie", "Egg, nuts", "extra"), {0: CellMarks(is_date=True)}),
    Row(4, ("pie",), {1: CellMarks(error="#REF!")}),
]


@pytest.mark.parametrize(
    ("statements", "expected"),
    [
        (["#2@4=a=b", "#3@2="], [("Pie", "Egg, nuts", ""), ("pie", "a=b")]),
        (["#1:PIE=Tart", "#1@4=Flan"], [("Tart", "Egg, nuts", "extra"), ("Flan",)]),
        (["#2~egg=eggs;milk", "#2~nut=", "#1@4="], [("Pie", "eggs; milk; nuts", "extra")]),
    ],
)
def test_corrections_apply_in_order(statements: list[str], expected: list[tuple[str, ...]]) -> None:
    assert [row.cells for row in correct_rows(ROWS, 2, statements)] == expected


def test_a_corrected_cell_is_no_longer_a_date_or_a_formula_error() -> None:
    rows = correct_rows(ROWS, 2, ["#1@2=7 Up", "#2@4=3"])
    assert rows[0].marks_at(0) == rows[1].marks_at(1) == CellMarks()


@pytest.mark.parametrize("statement", ["#0@2=x", "#4@2=x", "#1@3=x", "#2~egg=" + "x" * 300])
def test_a_correction_that_cannot_be_applied_is_refused(statement: str) -> None:
    with pytest.raises(MappingError):
        correct_rows(ROWS, 2, [statement])
