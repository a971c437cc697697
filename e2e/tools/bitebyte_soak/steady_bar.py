"""The soak workload: guests arrive at a steady rate, order three rounds, pay and leave.

Simulated time advances with each arriving guest, so a slow machine takes longer but runs the
same workload.
"""

import asyncio
import itertools
import time
from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final

import aiohttp
from bench.menu import order_mix

from bitebyte_e2e.api.bar import INGREDIENTS, PASSWORD, Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client, Json, UnexpectedResponse
from bitebyte_e2e.browser.busy_bar import STEPS, enable_tabs
from bitebyte_soak.devices import PATIENCE_S, Device, new_key
from bitebyte_soak.order_totals import OrderTotals

GUESTS_PER_HOUR: Final = 100
ROUNDS: Final = 3
ORDERS_PER_HOUR: Final = GUESTS_PER_HOUR * ROUNDS
GUEST_EVERY_S: Final = 3600 / GUESTS_PER_HOUR

_STEP_S: Final = 60.0
"""The time between two status changes of an order. It keeps twenty guests present at once."""
_TABLES: Final = 40
"""The number of tables. If a guest's table is taken, the guest and simulated time both wait."""
_PRINTED: Final = {"code_kind": "permanent"}
"""Tables use permanent codes, as the site creates them. The codes are read once, at setup."""
_REGULAR_EVERY: Final = 10
"""One guest in this many signs in to an account."""
_REGULARS: Final = _TABLES // _REGULAR_EVERY
_SHIFT_HOURS: Final = 8
_REPEATED_EVERY: Final = 20
"""One order in this many is sent twice, as if its response had been lost."""
_TIMES_KEPT: Final = 10_000
_SLUG: Final = "soak"
_PATH: Final = f"/bars/{_SLUG}"
_BASE_PER_UNIT: Final = 1000


@dataclass(frozen=True)
class Premises:
    """The bar and its tables after setup."""

    bar: Bar
    index: int
    """The log index at the end of setup."""
    tables: tuple[Json, ...]


def set_up(url: str) -> Premises:
    """Creates a bar with several hours of stock, tabs, tables and accounts for the regulars."""
    with Client(url, timeout_s=PATIENCE_S) as owner:
        register_customers(owner, slug=_SLUG, count=_REGULARS)
        stock = tuple(replace(plan, initial="100000") for plan in INGREDIENTS)
        bar = open_bar(owner, slug=_SLUG, ingredients=stock)
        enable_tabs(owner, _SLUG, deposits=[])
        tables = tuple(
            owner.expect(
                201, "POST", f"{_PATH}/tables", json={"name": f"Table {n + 1}", **_PRINTED}
            )
            for n in range(_TABLES)
        )
        return Premises(bar, owner.min_index, tables)


class SteadyBar:
    """Simulates guests and staff across the nodes at `urls`, using constant memory."""

    def __init__(
        self, premises: Premises, urls: Sequence[str], http: aiohttp.ClientSession, speed: int
    ) -> None:
        self._bar = premises.bar
        self._tables = premises.tables
        self._urls = urls
        self._http = http
        self._speed = speed
        self._mix = itertools.cycle(order_mix(seed=1))
        self._staff = Device(http, urls[0], self._note_repeat, index=premises.index)
        self._times_ms = defaultdict[str, deque[float]](lambda: deque(maxlen=_TIMES_KEPT))
        self.books = OrderTotals(premises.bar)
        self.repeats = 0
        """The number of retried requests and reconnected streams."""
        self.signing_in = asyncio.Lock()
        """Held during a sign-in, whose password hash adds 19 MiB to a node's memory."""
        self._is_closing = False

    def close(self) -> None:
        """Stops new guests from arriving. Those already present finish their rounds."""
        self._is_closing = True

    def take_times_ms(self) -> dict[str, list[float]]:
        """Returns the sorted latencies since the last call, by kind of request."""
        taken = {kind: sorted(times_ms) for kind, times_ms in self._times_ms.items()}
        self._times_ms.clear()
        return taken

    async def play(self, hours: int, set_time: Callable[[float], None]) -> None:
        """Runs until the last guest has left, calling `set_time` with the elapsed simulated
        seconds. Raises an ExceptionGroup of UnexpectedResponse on failure."""
        present = deque[asyncio.Task[None]]()
        boards = deque[asyncio.Task[None]](maxlen=1)
        due_s = time.monotonic()
        async with asyncio.TaskGroup() as group:
            for number in range(hours * GUESTS_PER_HOUR):
                if len(present) == _TABLES:
                    await present.popleft()
                due_s = max(due_s + GUEST_EVERY_S / self._speed, time.monotonic())
                await asyncio.sleep(due_s - time.monotonic())
                set_time(number * GUEST_EVERY_S)
                if number % (_SHIFT_HOURS * GUESTS_PER_HOUR) == 0:
                    await self._begin_shift(number // (_SHIFT_HOURS * GUESTS_PER_HOUR))
                if number % GUESTS_PER_HOUR == 0:
                    # Staff requests add 2 MB, so every node must serve some during the warm-up.
                    self._staff.url = self._urls[number // GUESTS_PER_HOUR % len(self._urls)]
                    for board in boards:
                        board.cancel()
                    boards.append(group.create_task(self._show_board(replace(self._staff))))
                if number % GUESTS_PER_HOUR == GUESTS_PER_HOUR // 2:
                    await self._deliver()
                    await self._read_reports()
                present.append(group.create_task(self._visit(number)))
                if self._is_closing:
                    break
            await asyncio.wait(present)
            boards[0].cancel()

    async def _begin_shift(self, shift: int) -> None:
        """Signs in again and counts the till."""
        staff = self._staff
        staff.token = (await self._sign_in(staff, self._bar.merchant_email))["token"]
        if shift:
            till = await staff.ask(f"GET {_PATH}/till")
            counted = {"number": till["number"], "counted_minor": till["expected_minor"]}
            await staff.ask(f"POST {_PATH}/till/reports", counted, headers=new_key())

    async def _read_reports(self) -> None:
        """Runs hourly, so that every node serves its first report during the warm-up."""
        await self._staff.ask(f"GET {_PATH}/till")
        await self._staff.ask(f"GET {_PATH}/reports/sales")

    async def _sign_in(self, device: Device, email: str) -> Json:
        async with self.signing_in:
            return await device.ask("POST /session", {"email": email, "password": PASSWORD})

    async def _show_board(self, board: Device) -> None:
        async def hear(kind: str) -> None:
            if kind == "order.placed":
                await self._timed("board", board, f"GET {_PATH}/queue")

        await board.listen(f"{_PATH}/events", hear)

    async def _deliver(self) -> None:
        """Restocks the amounts used since the previous delivery."""
        for plan in INGREDIENTS:
            ingredient_id = self._bar.ingredients[plan.name]
            if amount := self.books.missing_base[ingredient_id] // _BASE_PER_UNIT:
                body = {"ingredient_id": ingredient_id, "kind": "receive", "unit": plan.unit}
                body["amount"] = str(amount)
                await self._staff.ask(f"POST {_PATH}/stock-movements", body, headers=new_key())
                self.books.missing_base[ingredient_id] -= amount * _BASE_PER_UNIT

    async def _visit(self, number: int) -> None:
        url = self._urls[number % len(self._urls)]
        phone = Device(self._http, url, self._note_repeat, index=self._staff.index)
        phone.token = (await self._come_in(number, phone))["token"]
        ready = asyncio.Semaphore(0)

        async def hear(kind: str) -> None:
            if kind == "order.ready":
                ready.release()

        async with asyncio.TaskGroup() as group:
            listening = group.create_task(phone.listen("/me/events", hear))
            for round_ in range(ROUNDS):
                await self._timed("menu", phone, f"GET {_PATH}/menu")
                is_repeated = (ROUNDS * number + round_) % _REPEATED_EVERY == 0
                await self._serve(await self._order(phone, is_repeated), phone, ready)
            await self._settle(phone)
            listening.cancel()

    async def _come_in(self, number: int, phone: Device) -> Json:
        """Signs in a regular or seats a table guest, and returns the session."""
        if number % _REGULAR_EVERY == 0:
            email = f"guest-{number // _REGULAR_EVERY % _REGULARS}@{_SLUG}.example"
            return await self._sign_in(phone, email)
        table = self._tables[number % _TABLES]
        seat = {"code": table["code"], "display_name": f"Guest {number}"}
        return await phone.ask(f"POST {_PATH}/tables/{table['id']}/guests", seat)

    async def _order(self, phone: Device, is_repeated: bool) -> Json:
        lines = [
            {"product_id": self._bar.products[name], "quantity": quantity}
            for name, quantity in next(self._mix)
        ]
        request, key, began_s = f"POST {_PATH}/orders", new_key(), time.perf_counter()
        order = await phone.ask(request, {"lines": lines}, headers=key)
        self._note_time("order", began_s)
        if is_repeated and (await phone.ask(request, {"lines": lines}, headers=key)) != order:
            raise UnexpectedResponse(f"order {order['id']} was repeated, and got another answer")
        return order

    async def _serve(self, order: Json, phone: Device, ready: asyncio.Semaphore) -> None:
        self._staff.index = max(self._staff.index, phone.index)
        path = f"/orders/{order['id']}"
        for version, step in enumerate(STEPS, order["version"]):
            await asyncio.sleep(_STEP_S / self._speed)
            # A retried transition may return 412. The final totals reveal one that was lost.
            await self._staff.ask(
                f"POST {path}/transitions",
                {"to": step},
                headers={"If-Match": f'"{version}"'},
                also_fine=(412,),
            )
            if step == "ready":
                try:
                    await asyncio.wait_for(ready.acquire(), PATIENCE_S)
                except TimeoutError:
                    raise UnexpectedResponse(f"no event says that {path} is ready") from None
                await phone.ask(f"GET {path}")
        self.books.note_served(order)

    async def _settle(self, phone: Device) -> None:
        tab = (await phone.ask(f"GET {_PATH}/my-tabs?limit=1"))["items"][0]
        payment = {"method": "card", "amount_minor": tab["balance_minor"], "payments_seen": 0}
        await self._staff.ask(f"POST {_PATH}/tabs/{tab['id']}/payments", payment, headers=new_key())
        self.books.receipts += 1

    async def _timed(self, kind: str, device: Device, request: str) -> None:
        began_s = time.perf_counter()
        await device.ask(request)
        self._note_time(kind, began_s)

    def _note_time(self, kind: str, began_s: float) -> None:
        self._times_ms[kind].append(1e3 * (time.perf_counter() - began_s))

    def _note_repeat(self) -> None:
        self.repeats += 1
