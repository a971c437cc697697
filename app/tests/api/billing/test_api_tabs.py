import asyncio

from api_scene import BarScene, Http, advance, order, set_up_table, sign_up, sit_down
from stream_steps import watch
from tab_counter import QUEBEC, open_counter, paying

from bitebyte.domain.billing.settings import Terms
from bitebyte.main import OpenMember
from bitebyte.service.accounts.administrators import OPERATOR
from bitebyte.service.billing.payment_codes import transfer_payload


async def test_shared_table_tab_hides_names_and_staff_notes_from_guests(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene, shares_by_table=True)
    table = await set_up_table(scene.merchant, at.bar.slug)
    ada, bo = [await sit_down(http, at.bar.slug, table) for _ in range(2)]
    await at.drink(by=ada)
    tab = await at.drink(2, by=bo)
    path = f"/tabs/{tab['id']}"
    await at.do(f"PATCH {path}", {"name": "The loud ones"})
    treat = {"kind": "treat", "lines": [3], "reason": "Complained"}
    tab = await at.do(f"POST {path}/corrections", treat, by=scene.bartender)
    assert (tab["balance_minor"], tab["table_name"]) == (1800, table["name"])
    assert tab["lines"][3]["actor_id"] == scene.bartender.account["id"]

    seen = await at.send(f"GET {path}", by=ada)
    assert [line["is_mine"] for line in seen.json()["lines"]] == [True, False, False, False]
    assert not [
        word for word in ("loud", "Complained", "Ada", bo.account["id"]) if word in seen.text
    ]
    audited = (await at.do("GET /audit"))["items"][0]
    logged = ["treat", "9.00 EUR", "Complained", "1 × Gin & Tonic"]
    assert [one["after"] for one in audited["changes"]] == logged

    await at.do(f"POST {path}/splits", {"by": "person", "version": tab["version"]})
    assert [(await at.drink(by=who))["number"] for who in (ada, bo)] == [1, 2]


async def test_tab_moved_to_another_table_keeps_its_guests_and_frees_the_old_table(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene, shares_by_table=True)
    window, terrace = [await set_up_table(scene.merchant, at.bar.slug) for _ in range(2)]
    ada, ben = [await sit_down(http, at.bar.slug, window) for _ in range(2)]
    tab = await at.drink(by=ada)
    await at.do(f"PATCH /tabs/{tab['id']}", {"table_id": terrace["id"]})
    friend, stranger = [await sit_down(http, at.bar.slug, table) for table in (terrace, window)]
    assert [(await at.drink(by=who))["number"] for who in (ada, ben, friend, stranger)] == [
        1,
        1,
        1,
        2,
    ]


async def test_named_tab_receives_the_bartenders_orders_and_a_merged_tab(scene: BarScene) -> None:
    at = await open_counter(scene)
    named = await at.do("POST /tabs", {"name": "Kim", "takes_my_orders": True}, by=scene.bartender)
    assert (await at.drink(by=scene.bartender))["name"] == "Kim"
    other = await at.drink()
    await at.pay(other, amount_minor=400)
    first = await at.do("GET /tabs?limit=1")
    second = await at.do(f"GET /tabs?limit=1&cursor={first['next_cursor']}")
    assert [page["items"][0]["number"] for page in (first, second)] == [2, 1]
    await at.do(f"POST /tabs/{other['id']}/moves", {"to_tab_id": named["id"]})
    assert (await at.again(other))["merged_into"] == named["id"]
    assert (await at.drink())["balance_minor"] == 900 + 500 + 900


async def test_concurrent_payments_conflict_and_a_retry_is_not_recorded_twice(
    scene: BarScene,
) -> None:
    at = await open_counter(scene)
    tab = await at.drink(2)
    half = paying(tab, amount_minor=900)
    answers = await asyncio.gather(at.send(*half, key="0"), at.send(*half, key="1"))
    won = next(n for n, answer in enumerate(answers) if answer.is_success)
    assert answers[1 - won].json()["code"] == "tab_paid_meanwhile"
    again = await at.send(*half, key=str(won), by=scene.bartender)
    assert (again.json(), again.headers["Idempotent-Replayed"]) == (answers[won].json(), "true")
    assert await at.refused(*paying(tab), key=str(won)) == "idempotency_key_reused"
    assert (await at.again(tab))["paid_minor"] == 900


async def test_receipt_lists_each_tax_and_does_not_change_with_later_settings(
    scene: BarScene,
) -> None:
    seller = {"name": "Hibou inc.", "address": "1 rue Peel\nMontréal", "tax_id": "GST 123 RT0001"}
    at = await open_counter(scene, **QUEBEC, seller=seller)
    receipt = await at.pay(await at.drink(3), tip_minor=400, tendered_minor=4000)
    await at.do("PUT /tab-settings", {"is_on": False})
    path = f"/receipts/{receipt['id']}"
    await at.do(f"PUT {path}/certification", {"text": "Signed 77"})
    assert await at.refused(f"PUT {path}/certification", {"text": "78"}) == "receipt_certified"
    text = (await at.send(f"GET {path}/file", by=scene.customer)).text
    assert [row for row in text.splitlines() if "-" not in row] == [
        "Hibou inc.",
        "1 rue Peel",
        "Montréal",
        "GST 123 RT0001",
        "Receipt 1, tab 1",
        "3 x Gin & Tonic (AB)                 27.00",
        "Subtotal                             27.00",
        "Tax                                   4.04",
        "Total                                31.04",
        "Tip                                   4.00",
        "Cash rounding                         0.01",
        "Total EUR, cash                      35.05",
        "Given                                40.00",
        "Change                                4.95",
        "A: GST 5% of 27.00                    1.35",
        "   with tax                          31.04",
        "B: QST 9.975% of 27.00                2.69",
        "   with tax                          31.04",
        "Signed 77",
    ]


async def test_bank_transfer_payload_follows_the_epc_and_upi_formats(scene: BarScene) -> None:
    at = await open_counter(scene, iban="de89 3704 0044 0532 0130 00")
    path = f"GET /tabs/{(await at.drink())['id']}/transfer"
    transfer = await at.do(path, by=scene.customer)
    assert (
        transfer["payload"]
        == "BCD\n002\n1\nSCT\n\nNight Owl\nDE89370400440532013000\nEUR9.00\n\n\nTab 1"
    )
    assert "<svg" in (await at.send(f"{path}/qr?amount_minor=1000")).text
    assert transfer_payload(Terms(upi_id="owl@bank"), "Owl & Co", 45_050, "Tab 7") == (
        "upi://pay?pa=owl@bank&pn=Owl%20%26%20Co&am=450.50&cu=INR&tn=Tab%207"
    )


async def test_invalid_billing_input_gets_422_with_a_pointer_to_the_field(scene: BarScene) -> None:
    at = await open_counter(scene)
    tab = await at.drink()
    path, on = f"POST /tabs/{tab['id']}", {"is_on": True}
    for pointer, (target, body) in (
        ("/iban", ("PUT /tab-settings", on | {"iban": "DE89370400440532013001"})),
        ("/upi_id", ("PUT /tab-settings", on | {"upi_id": "owl@bank"})),
        (
            "/tax_classes",
            ("PUT /tab-settings", on | {"tax_classes": [{"name": "A", "taxes": []}] * 2}),
        ),
        ("/amount_minor", paying(tab, amount_minor=-1)),
        ("/amount_minor", paying(tab, amount_minor=0)),
        ("/tendered_minor", paying(tab, tendered_minor=899)),
        ("/lines", paying(tab, lines=[2])),
        ("/reference", paying(tab, method="card", reference="Visa 4242 4242 4242 4242")),
        ("/reason", (f"{path}/corrections", {"kind": "treat", "reason": ""})),
        (
            "/amount_minor",
            (f"{path}/corrections", {"kind": "discount", "reason": "R", "amount_minor": 901}),
        ),
        ("/name", (f"{path}/charges", {"kind": "deposit", "name": "Mug"})),
        ("/to_tab_id", (f"{path}/moves", {"to_tab_id": tab["id"]})),
        ("/left_minor", ("POST /till/reports", {"number": 1, "counted_minor": 1, "left_minor": 2})),
    ):
        answer = await at.send(target, body)
        assert (answer.status_code, answer.json()["errors"][0]["pointer"]) == (422, pointer)
    assert await at.again(tab) == tab


async def test_deleted_accounts_tab_keeps_its_balance_and_loses_the_name(
    scene: BarScene, http: Http, member: OpenMember
) -> None:
    at, leaver = await open_counter(scene), await sign_up(http, "customer")
    tab = await at.drink(by=leaver)
    assert tab["guest_names"] == ["The customer"]
    await advance(
        scene.merchant,
        (await leaver.get("/me/orders"))["items"][0],
        "accepted",
        "preparing",
        "ready",
    )
    await member.app.services.accounts.erase(OPERATOR, leaver.account["id"])
    tab = await at.again(tab)
    assert (tab["balance_minor"], "The customer" in str(tab)) == (900, False)


async def test_tab_is_not_found_through_another_bar_of_the_same_owner(scene: BarScene) -> None:
    here, there = await open_counter(scene), await open_counter(scene, is_on=False)
    tab = await here.drink()
    assert await there.refused(f"GET /tabs/{tab['id']}") == "tab_not_found"
    assert await there.refused(*paying(tab)) == "tab_not_found"
    await order(scene.customer, there.bar.slug, there.bar.martini)
    assert (await there.do("GET /tabs"))["items"] == []


async def test_payment_sends_one_tab_event_each_to_the_guest_and_the_staff(scene: BarScene) -> None:
    at = await open_counter(scene)
    tab = await at.drink()
    async with (
        watch(scene.customer, "/me/events") as own,
        watch(scene.bartender, f"/bars/{at.bar.slug}/events") as board,
    ):
        await asyncio.gather(own.next(), board.next())
        await at.pay(tab)
        assert (await own.next()).data["status"] == "settled"
        kinds = [event.kind for event in await board.until("receipt.issued")]
    assert kinds == ["tab.changed", "till.changed", "receipt.issued"]


async def test_a_party_whose_tab_has_moved_shares_no_tab_with_the_next_party(
    scene: BarScene, http: Http
) -> None:
    at = await open_counter(scene, shares_by_table=True)
    window, terrace = [
        await at.do("POST /tables", {"name": name}) for name in ("Window", "Terrace")
    ]
    guest = await sit_down(http, at.bar.slug, window)
    moved = await at.drink(by=guest)
    await at.do(f"PATCH /tabs/{moved['id']}", {"table_id": terrace["id"]})
    strangers = await at.drink(by=await sit_down(http, at.bar.slug, window))
    await at.pay(await at.drink(by=guest))
    assert (await at.drink(by=guest))["id"] not in {moved["id"], strangers["id"]}


async def test_receipts_and_settled_tabs_are_found_by_number(scene: BarScene) -> None:
    at = await open_counter(scene)
    for _ in range(3):
        await at.pay(await at.drink())
    for path in ("/receipts?number=", "/tabs?status=settled&number="):
        assert [item["number"] for item in (await at.do(f"GET {path}2"))["items"]] == [2]
        assert (await at.do(f"GET {path}4"))["items"] == []
        assert await at.refused(f"GET {path}{2**63}") == "validation_failed"
