from recipe_lines import LINES

from bitebyte.files.menus.recipe_lines import LineReading, ReadOptions
from bitebyte.files.menus.shelf import Shelf
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.measures.known_measures import UNSIZED_NAMES
from bitebyte.measures.parser import parse_stated_sizes, suggested_size

USUAL = parse_stated_sizes(
    ";".join(f"{name}:{' '.join(size)}" for name in UNSIZED_NAMES if (size := suggested_size(name)))
)


def read(options: ReadOptions) -> tuple[LineReading, ...]:
    """Parses each line as its own product and ingredient, so that dimensions cannot conflict."""
    rows = [line.split("|") for line in LINES.replace("\n", " ").split(";")]
    table = [
        f'A,Drink {n},,1,"{ingredient.strip() or "Thing"} {n}","{amount.strip()}","{unit.strip()}"'
        for n, (amount, unit, ingredient) in enumerate(rows)
    ]
    text = "\n".join(["section,product,description,price,ingredient,amount,unit", *table])
    return parse_csv(text.encode(), currency="EUR", options=options).lines


def test_every_line_is_read_or_refused_with_advice() -> None:
    lines = read(ReadOptions())
    assert len(lines) > 300
    for line in lines:
        assert (line.quantity is None) == bool(line.reason), line
        if line.reason:
            assert any(word in line.reason for word in ("Write", "delete", "less than")), line


def test_suggested_sizes_make_three_quarters_of_the_messy_lines_readable() -> None:
    """The sample favours unusual lines. In a real collection, most look like `2 oz`."""
    lines = read(ReadOptions(Shelf(sizes=USUAL)))
    assert sum(line.quantity is not None for line in lines) / len(lines) > 3 / 4


def test_liquid_is_never_silently_counted_in_pieces() -> None:
    lines = {line.typed + line.ingredient.rsplit(" ", 1)[0]: line for line in read(ReadOptions())}
    assert lines["2 unitsgin"].quantity is None
    assert lines["1 xlime"].quantity is not None
