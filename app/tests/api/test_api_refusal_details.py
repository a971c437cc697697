"""Refusals are reworded in the API, while the hashed text in the domain stays as released."""

import re
from pathlib import Path

from api_scene import BarScene
from tab_counter import open_counter

from bitebyte import domain
from bitebyte.api.http.refusal_details import REWORDED


async def test_a_reworded_refusal_keeps_its_code_and_number(scene: BarScene) -> None:
    at = await open_counter(scene)
    receipt = await at.pay(await at.drink())
    too_much = {"reason": "Spilled", "amount_minor": receipt["total_minor"] + 1}
    problem = (await at.send(f"POST /receipts/{receipt['id']}/refunds", too_much)).json()
    assert problem["code"] == "refund_exceeds_payment"
    assert problem["detail"] == "This is more than is refundable on receipt 1."


def test_every_reworded_text_exists_in_the_domain() -> None:
    files = Path(domain.__file__).parent.rglob("*.py")
    source = re.sub(r"\{[\w.]+\}", "{}", "".join(file.read_text("utf-8") for file in files))
    for hashed, shown in REWORDED.items():
        assert f'"{hashed}"' in source
        assert shown.count("{}") == hashed.count("{}")
