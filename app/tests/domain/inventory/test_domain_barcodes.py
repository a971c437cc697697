import pytest
from bar_scene import BarScene

from bitebyte.domain.inventory.barcode_commands import SaveIngredient
from bitebyte.domain.inventory.barcodes import (
    BARCODES_MAX,
    BarcodeError,
    IngredientBarcodes,
    parse_barcode,
)
from bitebyte.domain.inventory.ingredient_commands import CreateIngredient, UpdateIngredient
from bitebyte.domain.kernel.view import find_or

GIN = "5000299225004"
TONIC = "0036000291452"
CRATE = "15000299225001"


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("4006381333931", "4006381333931"),
        ("036000291452", "0036000291452"),
        ("0036000291452", "0036000291452"),
        ("00036000291452", "0036000291452"),
        ("0 36000 29145 2", "0036000291452"),
        ("96385074", "96385074"),
        ("0000096385074", "96385074"),
        (CRATE, CRATE),
    ],
)
def test_barcode_is_normalised_to_one_canonical_form(typed: str, kept: str) -> None:
    assert parse_barcode(typed) == kept
    assert parse_barcode(kept) == kept


@pytest.mark.parametrize(
    ("typed", "reason"),
    [
        ("4006381333932", "check digit"),
        ("4006381333391", "check digit"),
        ("400638133393", "check digit"),
        ("00000000", "zeros"),
        ("123456789", "8, 12, 13 or 14 digits"),
        ("", "8, 12, 13 or 14 digits"),
        ("400638133393X", "8, 12, 13 or 14 digits"),
        ("٤٠٠٦٣٨١٣٣٣٩٣١", "8, 12, 13 or 14 digits"),
        ("⁴006381333931", "8, 12, 13 or 14 digits"),
    ],
)
def test_invalid_barcode_is_refused_with_the_reason(typed: str, reason: str) -> None:
    with pytest.raises(BarcodeError, match=reason):
        parse_barcode(typed)


def set_barcodes_command(
    scene: BarScene, ingredient_id: str, *barcodes: str, **fields: str
) -> SaveIngredient:
    return scene.command(
        SaveIngredient,
        ingredient=UpdateIngredient(ingredient_id=ingredient_id, **fields),  # pyright: ignore[reportArgumentType]  only texts are given
        barcodes=barcodes,
    )


def codes(scene: BarScene, ingredient_id: str) -> tuple[str, ...]:
    return find_or(scene.state, IngredientBarcodes(ingredient_id)).barcodes


def test_barcode_belongs_to_one_ingredient_until_it_is_removed_from_it(scene: BarScene) -> None:
    gin, tonic = scene.ingredient("Gin"), scene.ingredient("Tonic")
    scene.accepted(set_barcodes_command(scene, gin, GIN, CRATE))
    refused = scene.refused(set_barcodes_command(scene, tonic, TONIC, GIN, name="Tonic water"))
    assert refused.code == "barcode_taken"
    assert "Gin" in refused.detail
    assert refused.errors[0].pointer == "/barcodes/1"
    assert (codes(scene, tonic), scene.get_ingredient(tonic).name) == ((), "Tonic")
    scene.accepted(set_barcodes_command(scene, gin, CRATE))
    scene.accepted(set_barcodes_command(scene, tonic, TONIC, GIN, name="Tonic water"))
    assert codes(scene, gin) == (CRATE,)
    assert (codes(scene, tonic), scene.get_ingredient(tonic).name) == ((TONIC, GIN), "Tonic water")


def test_new_barcodes_bump_the_ingredient_version_and_the_same_ones_do_not(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    before = scene.get_ingredient(gin).version
    scene.accepted(set_barcodes_command(scene, gin, GIN))
    assert scene.do(set_barcodes_command(scene, gin, GIN)).changes == ()
    assert scene.get_ingredient(gin).version == before + 1


def test_ingredient_with_invalid_or_taken_barcodes_is_not_created(scene: BarScene) -> None:
    scene.accepted(set_barcodes_command(scene, scene.ingredient("Gin"), GIN))
    rum = CreateIngredient(
        bar_id=scene.bar_id, name="Rum", unit="ml", base_unit="ul", tracking="exact"
    )
    for wrong, code in (
        ((GIN,), "barcode_taken"),
        ((TONIC, TONIC), "invalid_ingredient"),
        (("036000291452",), "invalid_ingredient"),
        ((TONIC,) * (BARCODES_MAX + 1), "invalid_ingredient"),
    ):
        saving = scene.command(SaveIngredient, ingredient=rum, barcodes=wrong)
        assert scene.refused(saving).code == code
    made = scene.accept(SaveIngredient, ingredient=rum, barcodes=(TONIC,)).answer
    assert codes(scene, made.id) == (TONIC,)


def test_only_staff_can_set_barcodes(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    command = scene.command(
        SaveIngredient,
        actor_id=scene.guest_id,
        ingredient=UpdateIngredient(ingredient_id=gin),
        barcodes=(GIN,),
    )
    assert scene.refused(command).code == "ingredient_not_found"
