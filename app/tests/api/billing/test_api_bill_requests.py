from api_scene import BarScene
from tab_counter import open_counter


async def test_bill_request_lasts_until_it_is_dismissed_or_a_payment_is_made(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    path = f"/tabs/{(await at.drink())['id']}/bill-request"
    asked = await at.do(f"PUT {path}", by=scene.customer)
    assert asked["bill_requested_at"] is not None
    assert await at.do(f"PUT {path}", by=scene.customer) == asked
    await at.drink()
    (listed,) = (await at.do("GET /tabs"))["items"]
    assert listed["bill_requested_at"] == asked["bill_requested_at"]
    assert (await at.do(f"DELETE {path}", by=scene.bartender))["bill_requested_at"] is None

    await at.pay(await at.do(f"PUT {path}", by=scene.customer), amount_minor=400)
    assert (await at.again(asked))["bill_requested_at"] is None
    await at.pay(await at.again(asked))
    assert await at.refused(f"PUT {path}") == "tab_settled"


async def test_bill_request_moves_with_a_tab_merge_and_ends_with_a_comp(scene: BarScene) -> None:
    at = await open_counter(scene)
    named, tab = await at.do("POST /tabs", {"name": "Kim"}), await at.drink()
    await at.do(f"PUT /tabs/{tab['id']}/bill-request", by=scene.customer)
    merged = await at.do(f"POST /tabs/{tab['id']}/moves", {"to_tab_id": named["id"]})
    assert merged["bill_requested_at"] is not None
    assert (await at.again(tab))["bill_requested_at"] is None
    comp = {"kind": "treat", "reason": "Birthday"}
    assert (await at.do(f"POST /tabs/{named['id']}/corrections", comp))["bill_requested_at"] is None
