"""Placing an order without a framework in the path.

Measured before this was written: a raw ASGI route costs the leader two to three times less than
the same route through FastAPI. It answers only what it is certain of. All else (faults, escapes in
the text) goes the long way through `orders.place_order`, so there is one law and one set of texts
for refusals; a test sends the same requests both ways.
"""

import re
from collections.abc import Sequence
from typing import Annotated, Final

import msgspec

from bitebyte.api.http.answers import RawAnswer, answer_of
from bitebyte.api.http.cookies import cookie_value, session_cookie_name
from bitebyte.api.http.cross_site import refuse_cross_site
from bitebyte.api.http.errors import problem_of_node_error
from bitebyte.api.http.headers import Header
from bitebyte.api.http.idempotency import IDEMPOTENCY_KEY
from bitebyte.api.http.problems import FORESEEN, problem_of_foreseen
from bitebyte.api.http.refusal_log import RefusalLog, is_suspect
from bitebyte.api.http.settings import ApiSettings
from bitebyte.api.placed_answers import PlacedAnswers
from bitebyte.api.routes.orders import TOTAL_PATTERN
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.limits import (
    ORDER_LINE_QUANTITY_MAX,
    ORDER_LINES_MAX,
    ORDER_NOTE_LENGTH_MAX,
)
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.people.bar import Bar
from bitebyte.service.kernel.backend import OrderOutcome
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reading import ReadIntent
from bitebyte.service.kernel.tokens import is_token
from bitebyte.service.orders.placing import WantedOrder
from bitebyte.service.services import Services

BODY_BYTES_MAX: Final = 32 * 1024
"""Fifty lines with notes of 280 characters; what is larger goes the long way."""

ORDERS_ROUTE: Final = "/api/v1/bars/{bar}/orders"
"""As the long way names it."""

_PATH: Final = re.compile(r"/api/v1/bars/([0-9a-z-]{3,40})/orders")

_JSON_TYPES: Final = frozenset({b"application/json", b"application/json; charset=utf-8"})

_TOTAL_HEADER: Final = b"bitebyte-total-minor-max"
_TOTAL: Final = re.compile(TOTAL_PATTERN.encode())

_LONG_WAY_HEADERS: Final = frozenset(
    {b"bitebyte-min-index", b"content-encoding", b"transfer-encoding", b"expect"}
)
_READ_HEADERS: Final = frozenset(
    {
        b"authorization",
        b"cookie",
        b"content-type",
        b"content-length",
        b"idempotency-key",
        _TOTAL_HEADER,
    }
)


class _Line(msgspec.Struct, forbid_unknown_fields=True, gc=False):
    product_id: str
    quantity: Annotated[int, msgspec.Meta(ge=1, le=ORDER_LINE_QUANTITY_MAX)]
    note: str | msgspec.UnsetType = msgspec.UNSET


class _Order(msgspec.Struct, forbid_unknown_fields=True, gc=False):
    lines: Annotated[list[_Line], msgspec.Meta(min_length=1, max_length=ORDER_LINES_MAX)]


_ORDER_DECODER: Final = msgspec.json.Decoder(_Order)


class Recognised(msgspec.Struct, gc=False):
    """An ordinary request, but for its body."""

    token: str
    bar_ref: str
    idempotency_key: str
    has_cookie: bool
    total_minor_max: int | None


class AskedOrder(msgspec.Struct, frozen=True, gc=False):
    """An ordinary request."""

    head: Recognised
    lines: tuple[OrderLineInput, ...]
    request_id: str

    def wanted_by(self, account_id: str, bar: Bar) -> WantedOrder:
        """Once it is known whose token it has, and which bar it names."""
        head = self.head
        return WantedOrder(account_id, bar, self.lines, head.idempotency_key, head.total_minor_max)


class HotOrders:
    """Recognises ordinary orders and answers them; who asks sends the rest the long way."""

    def __init__(
        self, *, services: Services, settings: ApiSettings, cluster_id: int, refusals: RefusalLog
    ) -> None:
        self._refusals = refusals
        self._services = services
        self._cookie_name = session_cookie_name(is_secure=settings.cookie_secure)
        self._placed = PlacedAnswers(cluster_id=cluster_id, is_secure=settings.cookie_secure)

    def has_no_room_for(self, path: str, *, ahead_count: int) -> bool:
        """Whether a POST to it is an order that would be refused as one too many, whoever asks.
        `ahead_count`: so many have arrived before it, and are not counted as waiting yet."""
        return self.room_count <= ahead_count and _PATH.fullmatch(path) is not None

    @property
    def room_count(self) -> int:
        """How many more orders would be taken now."""
        return self._services.placing.admission.room_count

    def turn_away(self, request_id: str) -> RawAnswer:
        """The answer to an order for which there is no room."""
        return answer_of(problem_of_node_error(self._services.placing.turn_away(), request_id))

    def recognise(self, path: str, raw_headers: Sequence[Header]) -> Recognised | None:
        """An ordinary order by its path (without a query) and headers (lower-case names)."""
        match = _PATH.fullmatch(path)
        if match is None:
            return None
        headers = dict(raw_headers)
        if not _LONG_WAY_HEADERS.isdisjoint(headers) or (
            len(headers) < len(raw_headers) and _repeats_what_is_read(raw_headers)
        ):
            return None
        length = headers.get(b"content-length", b"")
        if (
            headers.get(b"content-type", b"").lower() not in _JSON_TYPES
            or not length.isdigit()
            or len(length) > 6
            or not 0 < int(length) <= BODY_BYTES_MAX
        ):
            return None
        key = headers.get(b"idempotency-key", b"").decode("latin-1")
        total = headers.get(_TOTAL_HEADER)
        if IDEMPOTENCY_KEY.fullmatch(key) is None or not (total is None or _TOTAL.fullmatch(total)):
            return None
        authorization = headers.get(b"authorization")
        if authorization is not None:
            if not authorization.startswith(b"Bearer "):
                return None
            token = authorization[7:].decode("latin-1")
        else:
            token = cookie_value(headers.get(b"cookie", b"").decode("latin-1"), self._cookie_name)
        if token is None or not is_token(token):
            return None
        if authorization is None:
            try:
                refuse_cross_site(raw_headers)
            except Denied:
                return None
        return Recognised(
            token,
            match[1],
            key,
            has_cookie=authorization is None,
            total_minor_max=None if total is None else int(total),
        )

    async def answer(self, asked: AskedOrder) -> RawAnswer:
        """Places the order. Status, headers and body as the long way would answer."""
        return self.answer_to(asked, await self.place(asked))

    async def place(self, asked: AskedOrder) -> OrderOutcome:
        """What became of it, for `answer_to`."""
        sessions, bars = self._services.sessions, self._services.bars
        token, bar_ref = asked.head.token, asked.head.bar_ref
        try:
            caller = sessions.authenticate_at_once(token) or await sessions.authenticate(token)
            bar = bars.find_at_once(bar_ref) or (await bars.find(bar_ref, ReadIntent())).value
            return await self._services.placing.place(asked.wanted_by(caller.account_id, bar))
        except Exception as error:  # noqa: BLE001  it is the outcome
            return error

    def find_at_once(self, group: Sequence[AskedOrder]) -> list[WantedOrder | None]:
        """Each order whose caller and bar are known without waiting."""
        accounts = self._services.sessions.accounts_at_once([one.head.token for one in group])
        find_bar = self._services.bars.find_at_once
        bars = {ref: find_bar(ref) for ref in {one.head.bar_ref for one in group}}
        return [
            None
            if account_id is None or (bar := bars[one.head.bar_ref]) is None
            else one.wanted_by(account_id, bar)
            for one, account_id in zip(group, accounts, strict=True)
        ]

    async def load_callers(self, group: Sequence[AskedOrder]) -> None:
        """So that `find_at_once` knows them. Raises DatabaseUnavailable."""
        await self._services.sessions.load_holders([one.head.token for one in group])

    async def place_group(self, group: Sequence[WantedOrder]) -> list[OrderOutcome]:
        """What became of each, for `answer_to`."""
        return await self._services.placing.place_group(group)

    def answer_to(self, asked: AskedOrder, outcome: OrderOutcome) -> RawAnswer:
        """As the long way would answer. Raises an outcome that nobody foresaw."""
        if not isinstance(outcome, Exception):
            return self._placed.of(outcome, has_cookie=asked.head.has_cookie)
        if not isinstance(outcome, FORESEEN):
            raise outcome
        if isinstance(outcome, Denied) and is_suspect(outcome.code, has_token=True):
            caller = self._services.sessions.authenticate_at_once(asked.head.token)
            self._refusals.note(
                outcome.code,
                operation="place_order",
                account_id=None if caller is None else caller.account_id,
                request_id=asked.request_id,
            )
        return answer_of(problem_of_foreseen(outcome, asked.request_id))


def _repeats_what_is_read(headers: Sequence[Header]) -> bool:
    names = [name for name, _ in headers if name in _READ_HEADERS]
    return len(set(names)) < len(names)


def decode_lines(body: bytes) -> tuple[OrderLineInput, ...] | None:
    """The lines, if the body is beyond doubt; None says nothing."""
    # An escape could hide a name or a control character: the long way looks at those.
    if b"\\" in body:
        return None
    try:
        lines = _ORDER_DECODER.decode(body).lines
    except (msgspec.DecodeError, UnicodeDecodeError):
        return None
    notes = sum(line.note is not msgspec.UNSET for line in lines)
    # The decoder takes the last of two equal keys, so they are counted. A note that holds
    # such a text as well only makes the count too large, and the way longer.
    if (
        body.count(b'"lines"') != 1
        or body.count(b'"product_id"') != len(lines)
        or body.count(b'"quantity"') != len(lines)
        or body.count(b'"note"') != notes
    ):
        return None
    inputs: list[OrderLineInput] = []
    for line in lines:
        note = "" if line.note is msgspec.UNSET else line.note
        if not is_id(line.product_id) or (note and not _is_plain(note)):
            return None
        inputs.append(OrderLineInput(line.product_id, line.quantity, note))
    return tuple(inputs)


def _is_plain(note: str) -> bool:
    """Whether a note needs no cleaning."""
    return (
        len(note) <= ORDER_NOTE_LENGTH_MAX
        and note.isascii()
        and note.isprintable()
        and note == note.strip()
    )
