"""A count of an ingredient that has had no stock is its opening stock, and has no variance."""

import pytest
from api_scene import Http, new_number, sign_up

STORIES = {
    # The report's opening stock and variance, then the variance in each stocktake.
    "stocktake 700": (700, 0, [0]),
    "stocktake 700; stocktake 400": (700, -300, [0, -300]),
    "count 700; stocktake 400": (700, -300, [-300]),
    "stocktake 7000; recount 700": (700, 0, [0]),
    "stocktake 700; waste 50; recount 400": (700, -250, [-250]),
    "count 0; stocktake 700": (700, 0, [0]),
    "count 7000; reverse count; stocktake 700": (700, 0, [0]),
    "receive 7000; stocktake 700; reverse receive": (700, 0, [0]),
    "receive 700; count 700; reverse receive; stocktake 400": (700, -300, [-300]),
    "receive 700; stocktake 400": (0, -300, [-300]),
    "receive 700; waste 700; stocktake 100": (0, 100, [100]),
}


@pytest.mark.parametrize("story", STORIES)
async def test_first_count_is_opening_stock(http: Http, story: str) -> None:
    owner = await sign_up(http, "merchant")
    settings = {"name": f"Bar {new_number()}", "currency": "EUR", "timezone": "Europe/Berlin"}
    bar = f"/bars/{(await owner.post('/bars', settings))['slug']}"
    gin = await owner.post(f"{bar}/ingredients", {"name": "Gin", "unit": "ml", "tracking": "exact"})
    ids = dict[str, str]()
    for verb, argument in map(str.split, story.split("; ")):
        entry = {"ingredient_id": gin["id"], "amount": argument, "unit": "ml"}
        if verb == "stocktake":
            ids[verb] = (await owner.post(f"{bar}/stocktakes"))["id"]
        if verb in {"stocktake", "recount"}:
            path = f"/stocktakes/{ids['stocktake']}/counts"
            await owner.post(path, {"counts": [entry]}, status=200)
        elif verb == "reverse":
            await owner.post(f"{bar}/stock-movements/{ids[argument]}/reversal", status=200)
        else:
            ids[verb] = (await owner.post(f"{bar}/stock-movements", entry | {"kind": verb}))["id"]

    (use,) = (await owner.get(f"{bar}/reports/stock-use"))["items"]
    stocktakes = (await owner.get(f"{bar}/stocktakes"))["items"]
    assert stocktakes[0] == await owner.get(f"/stocktakes/{ids['stocktake']}")
    variances = [int(taken["lines"][0]["variance"]["amount"]) for taken in reversed(stocktakes)]
    opening, variance = (int(use[name]["amount"]) for name in ("opening", "variance"))
    assert (opening, variance, variances) == STORIES[story]
