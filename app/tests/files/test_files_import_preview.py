from typing import Any

from bar_scene import BarScene
from hypothesis import given, settings
from hypothesis import strategies as st

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import CreateIngredient
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.menu.import_commands import CommitMenuImport, CreateMenuImport
from bitebyte.domain.menu.menu_import import MenuImport
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.files.menus.import_preview import (
    SHOWN_LENGTH_MAX,
    MenuPreview,
    ProductChange,
    preview_commit,
)
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.tables.columns import COLUMNS

HEADER = ",".join(COLUMNS) + "\n"


class Upload:
    """A bar with helpers to upload, preview and commit menu files."""

    def __init__(self) -> None:
        self.scene = BarScene()

    def products(self) -> dict[str, Product]:
        rows = self.scene.state.rows.values()
        listed = sorted(
            (row for row in rows if isinstance(row, Product)), key=lambda product: product.position
        )
        return {product.name: product for product in listed}

    def ingredients(self) -> list[Ingredient]:
        return [row for row in self.scene.state.rows.values() if isinstance(row, Ingredient)]

    def preview(self, rows: str) -> tuple[str, tuple[ProductChange, ...]]:
        import_id, preview = self.upload(HEADER + rows)
        return import_id, preview.products

    def upload(self, text: str) -> tuple[str, MenuPreview]:
        parsed = parse_csv(text.encode(), currency="EUR")
        assert parsed.errors == ()
        upload = self.scene.command(
            CreateMenuImport, products=parsed.products, ingredients=parsed.ingredients, errors=()
        )
        menu_import = self.scene.accepted(upload).answer
        assert isinstance(menu_import, MenuImport)
        return upload.id, self.preview_of(menu_import)

    def preview_of(self, menu_import: MenuImport) -> MenuPreview:
        rows = self.scene.state.rows
        bar = rows[Bar.at(self.scene.bar_id)]
        assert isinstance(bar, Bar)
        details = [row for row in rows.values() if isinstance(row, IngredientDetails)]
        return preview_commit(
            menu_import, bar, self.products().values(), self.ingredients(), details
        )

    def commit(self, import_id: str) -> None:
        self.scene.accept(CommitMenuImport, import_id=import_id)


def kinds(changes: tuple[ProductChange, ...]) -> list[tuple[str, str]]:
    return [(change.product, change.kind) for change in changes]


FIRST = "Sours,Daiquiri,,9,Rum,60,ml,\nSours,Gimlet,,9,Gin,60,ml,\nLong,Water,,0,,,,\n"


def test_preview_marks_products_as_new_changed_unchanged_or_not_in_file() -> None:
    upload = Upload()
    import_id, changes = upload.preview(FIRST)
    assert kinds(changes) == [("Daiquiri", "new"), ("Gimlet", "new"), ("Water", "new")]
    upload.commit(import_id)
    _, changes = upload.preview(FIRST)
    assert {change.kind for change in changes} == {"unchanged"}
    _, changes = upload.preview(
        "Sours,Daiquiri,Sour,9.50,rum,2,oz,\nSours,Gimlet,,9,gin,60,ml,\nNew,Fizz,,1,,,,\n"
    )
    assert kinds(changes) == [
        ("Daiquiri", "changed"),
        ("Gimlet", "unchanged"),
        ("Fizz", "new"),
        ("Water", "not_in_file"),
    ]
    assert [(field.field, field.before, field.after) for field in changes[0].fields] == [
        ("description", "", "Sour"),
        ("price", "9.00", "9.50"),
        ("recipe", "60 ml Rum", "2 oz Rum"),
    ]


def test_preview_shows_status_and_position_changes() -> None:
    upload = Upload()
    import_id, _ = upload.preview(FIRST)
    upload.commit(import_id)
    water = upload.products()["Water"]
    upload.scene.accept(UpdateProduct, product_id=water.id, status="hidden")
    rows = FIRST.splitlines(keepends=True)
    _, changes = upload.preview(rows[1] + rows[0] + rows[2])
    fields = {change.product: [field.field for field in change.fields] for change in changes}
    assert fields == {"Gimlet": [], "Daiquiri": ["position"], "Water": ["status", "position"]}


def test_preview_lists_new_ingredients_including_substitutes() -> None:
    upload = Upload()
    import_id, preview = upload.upload(
        "section,product,price,ingredient,amount,unit,substitutes\n"
        "Sours,Daiquiri,9,Rum,60,ml,Vodka; Gin\nSours,Gimlet,9,gin,60,ml,\n"
    )
    assert preview.new_ingredients == ("Rum", "Vodka", "Gin")
    upload.commit(import_id)
    assert [ingredient.name for ingredient in upload.ingredients()] == ["Rum", "Vodka", "Gin"]
    _, preview = upload.upload(HEADER + "Sours,Daiquiri,,9,Rum,60,ml,\n")
    assert preview.products[0].fields[0].before == "60 ml Rum or Vodka or Gin"


def test_preview_shows_the_refusal_that_the_commit_would_get() -> None:
    upload = Upload()
    import_id, preview = upload.upload(HEADER + "Sours,Daiquiri,,9,Rum,60,ml,\n")
    assert preview.refusal == ""
    upload.scene.accept(CreateIngredient, name="Rum", unit="g", base_unit="mg", tracking="exact")
    menu_import = upload.scene.state.rows[MenuImport.at(import_id)]
    assert isinstance(menu_import, MenuImport)
    refused = upload.scene.refused(upload.scene.command(CommitMenuImport, import_id=import_id))
    assert upload.preview_of(menu_import).refusal == refused.detail
    assert "Rum (g, not ml)" in refused.detail


def test_preview_truncates_long_texts() -> None:
    upload = Upload()
    import_id, _ = upload.preview("A,B,,1,,,,\n")
    upload.commit(import_id)
    _, changes = upload.preview(f"A,B,{'x' * 1_000},1,,,,\n")
    assert len(changes[0].fields[0].after) == SHOWN_LENGTH_MAX


drinks = st.lists(
    st.tuples(
        st.sampled_from(["A", "B"]),
        st.sampled_from(["One", "Two", "Three", "Four"]),
        st.sampled_from(["1", "2"]),
        st.sampled_from([",,", "Gin,60,ml", "Gin,2,oz", "Lime,1,slice"]),
    ),
    min_size=1,
    max_size=4,
    unique_by=lambda drink: drink[1],
)


def as_rows(menu: list[Any]) -> str:
    return "".join(f"{section},{name},,{price},{line},\n" for section, name, price, line in menu)


@settings(max_examples=60, deadline=None)
@given(drinks, drinks)
def test_preview_matches_the_commit_for_any_two_menus(first: list[Any], then: list[Any]) -> None:
    upload = Upload()
    import_id, _ = upload.preview(as_rows(first))
    upload.commit(import_id)
    before = upload.products()
    import_id, changes = upload.preview(as_rows(then))
    upload.commit(import_id)
    after = upload.products()
    for change in changes:
        old, new = before.get(change.product), after[change.product]
        if change.kind == "new":
            assert old is None
        else:
            assert old is not None
            assert (new.version > old.version) == (change.kind == "changed")
            moved = any(field.field == "position" for field in change.fields)
            assert (new.position != old.position) == moved
    assert {change.product for change in changes} == set(after)
