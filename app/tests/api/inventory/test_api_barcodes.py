from typing import Any

import pytest
from api_scene import Bar, Http, open_bar, sign_up

GIN = "5000299225004"
UPC = "036000291452"


@pytest.fixture(name="merchant")
async def _merchant(http: Http) -> Http:
    return await sign_up(http, "merchant")


@pytest.fixture(name="bar")
async def _bar(merchant: Http) -> Bar:
    return await open_bar(merchant)


async def label(merchant: Http, ingredient_id: str, *barcodes: str) -> Any:
    changed = await merchant.send("PATCH", f"/ingredients/{ingredient_id}", {"barcodes": barcodes})
    return changed.json()


async def found(merchant: Http, bar: Bar, barcode: str) -> list[str]:
    page = await merchant.get(f"/bars/{bar.slug}/ingredients?barcode={barcode}")
    return [item["id"] for item in page["items"]]


async def test_ingredient_is_found_by_its_barcode_in_upc_and_ean_forms(
    merchant: Http, bar: Bar
) -> None:
    assert (await label(merchant, bar.gin, GIN, UPC))["barcodes"] == [GIN, f"0{UPC}"]
    for scanned in (GIN, UPC, f"0{UPC}", f"00{UPC}"):
        assert await found(merchant, bar, scanned) == [bar.gin]
    assert await found(merchant, bar, "96385074") == []
    assert (await label(merchant, bar.gin))["barcodes"] == []
    assert await found(merchant, bar, GIN) == []


async def test_barcode_of_another_ingredient_is_refused_with_that_ingredients_name(
    merchant: Http, bar: Bar, http: Http
) -> None:
    await label(merchant, bar.gin, GIN)
    body = {"name": "Sloe", "unit": "ml", "barcodes": [GIN]}
    refused = await merchant.send("POST", f"/bars/{bar.slug}/ingredients", body)
    assert (refused.status_code, refused.json()["code"]) == (409, "barcode_taken")
    assert "Gin" in refused.json()["detail"]
    neighbour = await sign_up(http, "merchant")
    other = await open_bar(neighbour)
    assert (await label(neighbour, other.gin, GIN))["barcodes"] == [GIN]


@pytest.mark.parametrize(
    ("barcodes", "pointer"),
    [
        (["5000299225005"], "/barcodes/0"),
        ([GIN, "gin"], "/barcodes/1"),
        ([GIN, 5000299225004], "/barcodes/1"),
        ([UPC, f"0{UPC}"], "/barcodes"),
        ([GIN] * 9, "/barcodes"),
    ],
)
async def test_invalid_barcode_gets_422_with_a_pointer(
    merchant: Http, bar: Bar, barcodes: list[Any], pointer: str
) -> None:
    refused = await merchant.send("PATCH", f"/ingredients/{bar.gin}", {"barcodes": barcodes})
    assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, pointer)


async def test_stocktake_lines_include_the_ingredients_barcodes(merchant: Http, bar: Bar) -> None:
    await label(merchant, bar.gin, GIN)
    stocktake = await merchant.post(f"/bars/{bar.slug}/stocktakes")
    counts = {"counts": [{"ingredient_id": bar.gin, "amount": "9", "unit": "l"}]}
    counted = await merchant.post(f"/stocktakes/{stocktake['id']}/counts", counts, status=200)
    assert [line["barcodes"] for line in counted["lines"]] == [[GIN]]
