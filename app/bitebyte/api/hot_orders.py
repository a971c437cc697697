"""Placing an order without a framework in the path.

Measured before this was written: a raw ASGI route costs the leader two to three times less than
the same route through FastAPI. It answers only what it is certain of. All else (faults, escapes in
the text) goes the long way through `orders.place_order`, so there is one law and one set of texts
for refusals; a test sends the same requests both ways.
"""

from collections.abc import Awaitable, Sequence
from typing import Final

import msgspec

from bitebyte.api.http.answers import RawAnswer, answer_of
from bitebyte.api.http.cookies import cookie_value, session_cookie_name
from bitebyte.api.http.cross_site import refuse_cross_site
from bitebyte.api.http.errors import problem_of_node_error
from bitebyte.api.http.headers import Header
from bitebyte.api.http.problems import FORESEEN, problem_of_foreseen
from bitebyte.api.http.refusal_log import RefusalLog, is_suspect
from bitebyte.api.http.settings import ApiSettings
from bitebyte.api.order_request import ORDERS_PATH, OrderHead
from bitebyte.api.placed_answers import PlacedAnswers
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.people.bar import Bar
from bitebyte.service.kernel.backend import OrderOutcome
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reading import ReadIntent
from bitebyte.service.kernel.tokens import is_token
from bitebyte.service.orders.placing import WantedOrder
from bitebyte.service.services import Services

ORDERS_ROUTE: Final = "/api/v1/bars/{bar}/orders"
"""As the long way names it."""


class AskedOrder(msgspec.Struct, frozen=True, gc=False):
    """An ordinary request."""

    head: OrderHead
    lines: tuple[OrderLineInput, ...]
    request_id: str

    def wanted_by(self, account_id: str, bar: Bar) -> WantedOrder:
        """Once it is known whose token it has, and which bar it names."""
        head = self.head
        return WantedOrder(account_id, bar, self.lines, head.idempotency_key, head.total_minor_max)


class HotOrders:
    """Answers ordinary orders; who asks sends the rest the long way."""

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
        return self.room_count <= ahead_count and ORDERS_PATH.fullmatch(path) is not None

    @property
    def room_count(self) -> int:
        """How many more orders would be taken now."""
        return self._services.placing.admission.room_count

    def turn_away(self, request_id: str) -> RawAnswer:
        """The answer to an order for which there is no room."""
        return answer_of(problem_of_node_error(self._services.placing.turn_away(), request_id))

    def with_cookie(self, head: OrderHead, headers: Sequence[Header]) -> OrderHead | None:
        """A head that has no token, with that of its cookie; None if another site may have sent it,
        or there is none."""
        token = cookie_value(dict(headers).get(b"cookie", b"").decode("latin-1"), self._cookie_name)
        if token is None or not is_token(token):
            return None
        try:
            refuse_cross_site(headers)
        except Denied:
            return None
        return msgspec.structs.replace(head, token=token, has_cookie=True)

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
        bars: dict[str, Bar | None] = {}
        found: list[WantedOrder | None] = []
        for one, account_id in zip(group, accounts, strict=True):
            ref = one.head.bar_ref
            if ref not in bars:
                bars[ref] = self._services.bars.find_at_once(ref)
            bar = bars[ref]
            found.append(one.wanted_by(account_id, bar) if account_id and bar else None)
        return found

    async def load_callers(self, group: Sequence[AskedOrder]) -> None:
        """So that `find_at_once` knows them. Raises DatabaseUnavailable."""
        await self._services.sessions.load_holders([one.head.token for one in group])

    def place_group(self, group: Sequence[WantedOrder]) -> Awaitable[list[OrderOutcome]]:
        """What became of each, for `answer_to`."""
        return self._services.placing.place_group(group)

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
