"""The requests of a party's guests and host, each with its start and end time."""

import asyncio
import io
import itertools
import re
import time
from collections.abc import Sequence
from typing import Any, Final

import aiohttp
from PIL import Image

from bench import site_reads
from bench.device import Device, Network
from bench.menu import order_mix
from bench.open_bars import STEPS, OpenBar
from bench.party.figures import Span
from bench.venue import Venue
from bitebyte_e2e.api.bar import PASSWORD

GUESTS: Final = 30
_HISTORY: Final = "/me/orders?limit=20"
"""Unlike the reads of a served order, a list needs a flush."""
_PHOTO_SIZE: Final = (4032, 3024)
"""Twelve megapixels, which the site uploads without scaling."""


class TimedDevice(Device):
    """A device that adds its successful requests to `spans`."""

    def __init__(self, network: Network, url: str, venue: Venue, spans: list[Span]) -> None:
        super().__init__(network, url, venue, "")
        self.in_use = asyncio.Lock()
        self._spans = spans

    async def load_site(self) -> None:
        """Fetches the page and the files that it names, as a browser with an empty cache does."""
        http = self._network.http
        page = await http.get(self._url, headers={"Accept": "text/html"}, raise_for_status=True)
        for path in re.findall(r'"(/assets/[^"]+)"', await page.text()):
            file = await http.get(self._url + path, raise_for_status=True, auto_decompress=False)
            await file.read()

    async def _send(
        self, method: str, path: str, body: Any = None, more: dict[str, str] | None = None
    ) -> aiohttp.ClientResponse:
        began_s = time.monotonic()
        response = await super()._send(method, path, body, more)
        self._spans.append(Span(f"{method} {path}", began_s, time.monotonic()))
        return response


class Party(OpenBar):
    """A bar with GUESTS phones, spread over the machines. Raises the same errors as `Device`."""

    def __init__(self, network: Network, urls: Sequence[str], venue: Venue) -> None:
        self.requests = list[Span]()
        devices = [
            TimedDevice(network, urls[number % len(urls)], venue, self.requests)
            for number in range(2 + GUESTS)
        ]
        super().__init__(venue, [*devices], itertools.cycle(order_mix(1)))
        self.guests = devices[2:]
        self._http, self._api = network.http, f"{urls[0]}/api/v1"
        self._till_in_use = asyncio.Lock()
        self._photo = _photo()

    async def open(self) -> None:
        """Opens the host's order board and tabs."""
        self._board.token = self._till.token = self._venue.owner_token
        await self._board.show(site_reads.BOARD)
        await self._till.show(site_reads.TABS)

    async def browse(self, guest: TimedDevice) -> None:
        """Opens the menu, unless the guest is following an order, and then their order history."""
        if not guest.in_use.locked():
            async with guest.in_use:
                await self._arrive(guest)
                await guest.show(site_reads.MENU, is_reload=True)
        if guest.token:
            await guest.read((_HISTORY,))

    async def serve(self, guest: TimedDevice, pauses_s: Sequence[float]) -> None:
        """Takes an order through all its steps, with a pause after each."""
        async with guest.in_use:
            await self._arrive(guest)
            for step, pause_s in zip(STEPS, pauses_s, strict=True):
                await self._take(step, guest)
                await asyncio.sleep(pause_s)

    async def upload_photo(self) -> None:
        """Signs the host in on another device, and uploads a photo of a drink."""
        account = {"email": f"owner@{self._venue.slug}.example", "password": PASSWORD}
        session = await self._http.post(f"{self._api}/session", json=account, raise_for_status=True)
        cookie = f"bitebyte_session={session.cookies['bitebyte_session'].value}"
        await session.read()
        uploaded = await self._http.put(
            f"{self._api}/products/{next(iter(self._venue.products.values()))}/image",
            data=io.BytesIO(self._photo),
            headers={"Cookie": cookie, "Content-Type": "image/jpeg"},
            raise_for_status=True,
        )
        await uploaded.read()

    async def _arrive(self, guest: TimedDevice) -> None:
        if not guest.token:
            await guest.load_site()
            guest.names["table"] = self._venue.table["id"]
            seat = {"code": self._venue.table["code"], "display_name": "Guest"}
            guest.token = (await guest.post("/bars/{bar}/tables/{table}/guests", seat))["token"]

    async def _take_payment(self, order_id: str) -> None:
        async with self._till_in_use:
            await super()._take_payment(order_id)


def _photo() -> bytes:
    """Returns a JPEG of a few megabytes, with coarse shapes and a sensor's fine noise."""
    shapes = Image.merge("RGB", [Image.effect_noise((96, 72), 80) for _ in range(3)])
    grain = Image.effect_noise(_PHOTO_SIZE, 30).convert("RGB")
    file = io.BytesIO()
    Image.blend(shapes.resize(_PHOTO_SIZE), grain, 0.2).save(file, "JPEG", quality=90)
    return file.getvalue()
