"""A home bar from before ingredients could be assumed loses no drink, and is offered a merge."""

import pytest
from bar_scene import takes
from gin_scene import GinScene

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.bar_commands import EditBar
from bitebyte.domain.inventory.ingredient import ASSUMED_LEVEL, Ingredient
from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.view import require
from bitebyte.service.inventory.ingredient_views import IngredientView
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.inventory.resolver import Resolver
from bitebyte.service.shelf.duplicates import find_duplicates


class OlderBar(GinScene):
    def __init__(self) -> None:
        super().__init__(level=ASSUMED_LEVEL - 1)
        self.accept(EditBar, kind="home")

    def placeholder(self, name: str, kind: str) -> str:
        key = self.ingredient(name, tracking="ample")
        self.shot = self.product(takes(key, "50", kind=kind))
        return key

    def resolver(self) -> Resolver:
        kinds = require(self.state, BarKinds, self.bar_id)
        rows = (row for row in self.state.rows.values() if isinstance(row, Ingredient))
        views = [IngredientView(row, None, kind=kinds.kind_of(row.id)) for row in rows]
        return Resolver(RecognisedKinds(require(self.state, Bar, self.bar_id), views), {})

    def mark(self) -> None:
        self.upgrade()
        self.accept(
            UpdateIngredient,
            ingredient_id=self.a,
            recognised=tuple(self.resolver().kinds.to_mark()),
        )


def test_the_guess_marks_only_names_and_leaves_kept_bottles_alone() -> None:
    bar = OlderBar()
    ids = {name: bar.ingredient(name) for name in ("Imported", "Used up")}
    for kind in ("receive", "waste"):
        bar.accepted(bar.movement(ids["Used up"], kind, "20"))
    ids |= {
        name: bar.placeholder(name, kind)
        for name, kind in (("ice", ""), ("gin", "Gin"), ("mezcal", "Mezcal"))
    }
    bar.change(ids["gin"], is_kept=True)
    bar.mark()
    marks = {name: bar.get_ingredient(key).is_assumed for name, key in ids.items()}
    assert marks == {"Imported": True, "Used up": False, "ice": False, "gin": None, "mezcal": True}
    assert require(bar.state, BarKinds, bar.bar_id).kept_ids == {ids["gin"]}
    assert (bar.shots_left(), bar.gins()) == (None, [(700, 0), (700, 0)])


@pytest.mark.parametrize(("rye_ml", "shots"), [(0, None), (700, 14)])
def test_a_placeholder_gives_way_only_to_a_bottle_with_stock(
    rye_ml: int, shots: int | None
) -> None:
    bar = OlderBar()
    bar.placeholder("bourbon", "Bourbon")
    bar.change(rye := bar.ingredient("Rittenhouse"), kind="Rye whiskey")
    bar.count(rye, rye_ml)
    bar.mark()
    assert bar.shots_left() == shots


def test_a_duplicate_is_offered_for_a_merge_into_the_older_ingredient() -> None:
    bar = OlderBar()
    first, second = (
        bar.ingredient(name, "700") for name in ("Beefeater", "Beefeater London Dry Gin")
    )
    bar.mark()
    assert [(x.ingredient.id, x.into.id) for x in find_duplicates(bar.resolver())] == [
        (second, first)
    ]
