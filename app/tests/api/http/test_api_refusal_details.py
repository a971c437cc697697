from api_scene import BarScene
from tab_counter import open_counter


async def test_reworded_refund_refusal_keeps_its_code_and_receipt_number(scene: BarScene) -> None:
    at = await open_counter(scene)
    receipt = await at.pay(await at.drink())
    too_much = {"reason": "Spilled", "amount_minor": receipt["total_minor"] + 1}
    problem = (await at.send(f"POST /receipts/{receipt['id']}/refunds", too_much)).json()
    assert problem["code"] == "refund_exceeds_payment"
    assert problem["detail"] == "This is more than is refundable on receipt 1."
