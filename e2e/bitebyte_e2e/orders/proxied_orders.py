"""Places orders through a reverse proxy.

A proxy does not retry a POST that may have been read, so a failed delivery reaches the guest as an
error page.
"""

import asyncio
import uuid
from collections import Counter
from collections.abc import Callable

import httpx

from bitebyte_e2e.api.bar import Bar
from bitebyte_e2e.waiting import DEADLINE_S

GUESTS = 100
ROUNDS = 5
USUAL_IDLE_S = 5.0
"""Many servers close a connection that is idle for this long. Each round starts this long after
the previous round's median response, so it races with connections that are being closed."""

RUSH_GUESTS = 8
RUSH_PAUSE_S = 0.05


async def order_in_rounds(url: str, bar: Bar, token: str) -> Counter[int]:
    """Places ROUNDS bursts of GUESTS orders, with the connections idle in between. Returns the
    number of responses by status."""
    loop = asyncio.get_running_loop()
    seen = Counter[int]()
    answered_s = list[float]()

    async def order(http: httpx.AsyncClient) -> None:
        seen[await _order(http, bar)] += 1
        answered_s.append(loop.time())

    async with _guests(url, token, GUESTS) as http:
        for number in range(ROUNDS):
            if number:
                await asyncio.sleep(answered_s[-GUESTS // 2] + USUAL_IDLE_S - loop.time())
            await asyncio.gather(*(order(http) for _ in range(GUESTS)))
    return seen


async def order_during(url: str, bar: Bar, token: str, work: Callable[[], None]) -> Counter[int]:
    """Places orders continuously while `work` runs in another thread. Returns the number of
    responses by status."""
    seen = Counter[int]()
    working = asyncio.create_task(asyncio.to_thread(work))

    async def go_on(http: httpx.AsyncClient) -> None:
        while not working.done():
            seen[await _order(http, bar)] += 1
            await asyncio.sleep(RUSH_PAUSE_S)

    async with _guests(url, token, RUSH_GUESTS) as http:
        await asyncio.gather(*(go_on(http) for _ in range(RUSH_GUESTS)))
    await working
    return seen


def _guests(url: str, token: str, count: int) -> httpx.AsyncClient:
    return httpx.AsyncClient(
        base_url=url,
        headers={"Authorization": f"Bearer {token}"},
        timeout=DEADLINE_S,
        limits=httpx.Limits(max_connections=count, keepalive_expiry=60),
    )


async def _order(http: httpx.AsyncClient, bar: Bar) -> int:
    answer = await http.post(
        f"/api/v1/bars/{bar.id}/orders",
        json={"lines": [{"product_id": bar.products["Americano"], "quantity": 1}]},
        headers={"Idempotency-Key": str(uuid.uuid4())},
    )
    return answer.status_code
