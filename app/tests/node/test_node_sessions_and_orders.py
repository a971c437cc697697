"""Sessions, rights, one-time codes and idempotency keys apply across all three members."""

import time
from pathlib import Path

import pytest
from node_client import PASSWORD, Client
from node_cluster import Cluster, run_cluster
from pyotp.totp import TOTP

pytestmark = pytest.mark.part("components", order=2)


async def _sessions_end_everywhere(client: Client) -> None:
    email, here = await client.register(0, "ada", "customer")
    elsewhere = (await client.sign_in(1, email)).json()["token"]
    change = {"current_password": PASSWORD, "new_password": "another long phrase"}
    assert (await client.send(2, "PUT", "/me/password", change, token=here)).status_code == 200
    await client.until_all_respond(401, "/me", elsewhere)
    assert await client.statuses("/me", here) == [200] * 3
    assert (await client.send(1, "DELETE", "/session", token=here)).status_code == 204
    await client.until_all_respond(401, "/me", here)


async def _rights_and_guests_end_everywhere(client: Client) -> None:
    _, owner = await client.register(0, "olga", "merchant")
    _, friend = await client.register(1, "finn", "customer")
    bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
    await client.post(0, "/bars", bar, token=owner)
    invitation = await client.post(1, "/bars/owl/invitations", {}, token=owner)
    joined = await client.post(2, "/bars/owl/staff", {"code": invitation["code"]}, token=friend)
    assert await client.statuses("/bars/owl/orders", friend) == [200] * 3
    path = f"/bars/owl/staff/{joined['account_id']}"
    assert (await client.send(0, "DELETE", path, token=owner)).status_code == 204
    await client.until_all_respond(404, "/bars/owl/orders", friend)
    table = await client.post(1, "/bars/owl/tables", {"name": "1"}, token=owner)
    seat = {"code": table["code"], "display_name": "Gus"}
    guest = await client.post(2, f"/bars/owl/tables/{table['id']}/guests", seat)
    await client.post(0, f"/guests/{guest['account']['id']}/block", None, token=owner)
    await client.until_all_respond(401, "/me", guest["token"])


async def _codes_and_guesses_count_everywhere(client: Client) -> None:
    email, token = await client.register(0, "mona", "merchant")
    offer = await client.post(0, "/me/second-factor", {"current_password": PASSWORD}, token=token)
    codes, now_s = TOTP(offer["secret"]), int(time.time())
    first = {"code": codes.at(now_s - 30)}
    await client.post(1, "/me/second-factor/activation", first, token=token)
    code = codes.at(now_s + 30)
    attempts = [await client.sign_in(door, email, code) for door in range(3)]
    assert [answer.status_code for answer in attempts] == [201, 401, 401]
    email, _ = await client.register(0, "lena", "customer")
    wrong = {"email": email, "password": "not the right one"}
    client.forget_devices()
    for n in range(10):
        assert (await client.send(n % 3, "POST", "/session", wrong)).status_code == 401
        await client.until_all_applied()
    stopped = [
        (await client.send(door, "POST", "/session", wrong)).status_code for door in range(3)
    ]
    assert stopped == [429] * 3


@pytest.mark.security_check(11, 13)
def test_revocations_used_codes_and_sign_in_limits_apply_at_every_node(tmp_path: Path) -> None:
    async def scenario(cluster: Cluster) -> None:
        client = Client(cluster)
        await _sessions_end_everywhere(client)
        await _rights_and_guests_end_everywhere(client)
        await _codes_and_guesses_count_everywhere(client)

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)


def test_order_retried_at_other_nodes_and_after_failover_is_placed_once(
    tmp_path: Path,
) -> None:
    """In BiteByte's predecessor, followers redirected the browser to localhost, where it ordered
    again, and only the use of a single node prevented duplicate orders."""

    async def scenario(cluster: Cluster) -> None:
        client = Client(cluster)
        _, owner = await client.register(0, "olga", "merchant")
        bar = {"name": "Owl", "slug": "owl", "currency": "EUR", "timezone": "UTC"}
        await client.post(0, "/bars", bar, token=owner)
        drink = {"name": "Water", "section": "All", "price_minor": 100}
        product = await client.post(1, "/bars/owl/products", drink, token=owner)
        body = {"lines": [{"product_id": product["id"], "quantity": 1}]}
        key = {"Idempotency-Key": "one-order"}

        async def place(client: Client, door: int) -> tuple[int, str]:
            path = "/bars/owl/orders"
            answer = await client.send(door, "POST", path, body, token=owner, **key)
            return answer.status_code, answer.json().get("id", answer.text)

        placed = [await place(client, door) for door in range(3)]
        assert placed[0][0] == 201
        assert placed == [placed[0]] * 3
        await cluster.stop(cluster.number_of_leader())
        await cluster.until_ready()
        survivors = Client(cluster)
        assert [await place(survivors, door) for door in range(2)] == [placed[0]] * 2
        orders = (await survivors.send(0, "GET", "/bars/owl/orders", token=owner)).json()
        assert len(orders["items"]) == 1

    run_cluster(tmp_path, 3, scenario, insecure_cookie=True)
