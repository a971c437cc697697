"""Tables where people order without an account, and those who sit there."""

import secrets
from dataclasses import dataclass

import msgspec
import structlog

from bitebyte.domain.people.accounts import Account
from bitebyte.domain.people.guests import BlockGuest, Guest, SeatGuest
from bitebyte.domain.people.sessions import Session
from bitebyte.domain.people.tables import (
    CreateTable,
    FloorPlan,
    LimitGuests,
    RemoveTable,
    RotateTableCode,
    ServiceTable,
    code_at,
    code_expires_at_ms,
    find_table,
    is_code,
)
from bitebyte.domain.stored_secrets import table_place
from bitebyte.repository.types import Page
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.keyring import KeyMissing
from bitebyte.service.kernel.reading import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource, token_hash
from bitebyte.service.people.bars import Bars
from bitebyte.service.people.sessions import SESSION_LIFETIME_MS, Caller, SignedIn
from bitebyte.service.people.throttle import AttemptThrottle

log = structlog.get_logger()


class ShownTable(msgspec.Struct, frozen=True):
    """A table with the code that lets guests sit down now."""

    table: ServiceTable
    code: str
    code_expires_at_ms: int


class Floor(msgspec.Struct, frozen=True):
    """The tables of a bar, and how much one guest may order."""

    tables: tuple[ShownTable, ...]
    line_quantity_max: int
    guest_quantity_max: int


@dataclass(frozen=True)
class Tables:
    """Sets tables up, seats guests and sends them away."""

    _backend: Backend
    _bars: Bars
    _throttle: AttemptThrottle
    _new_token: TokenSource

    async def floor(self, caller: Caller, bar_ref: str, intent: ReadIntent) -> At[Floor]:
        """All tables, for the staff. One whose secret this member cannot open has an empty code, so
        that it can be given another. Raises Denied `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        plan = await self._backend.row(FloorPlan, (bar.value.id,), intent)
        return At(self._shown(plan or FloorPlan(bar.value.id)), bar.index)

    async def table(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, table_id: str
    ) -> At[ShownTable]:
        """One table, for the staff. Raises Denied `bar_not_found` or `table_not_found`, or
        KeyMissing."""
        floor = await self.floor(caller, bar_ref, intent)
        for shown in floor.value.tables:
            if shown.table.id == table_id:
                if not shown.code:
                    raise KeyMissing
                return At(shown, floor.index)
        raise Denied("table_not_found", "This table does not exist.")

    async def create(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, *, name: str
    ) -> At[ShownTable]:
        """Raises Denied `bar_not_found`, `owner_required`, `name_taken` or
        `table_limit_reached`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        table_id = self._backend.ids.new_id(self._backend.now_ms())
        code_key = self._new_code_key(table_id)
        command = CreateTable(id=table_id, bar_id=bar.value.id, name=name, code_key=code_key)
        changed = await self._backend.propose(caller, command)
        return At(self._shown_table(changed.value.tables[-1]), changed.index)

    async def remove(self, caller: Caller, bar_ref: str, intent: ReadIntent, table_id: str) -> int:
        """The index from which on there is no such table. Raises Denied as `create`, and
        `table_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        command = RemoveTable(bar_id=bar.value.id, table_id=table_id)
        return (await self._backend.propose(caller, command)).index

    async def change_code(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, table_id: str
    ) -> At[ShownTable]:
        """Ends the table's codes and shows the new one. Raises Denied `bar_not_found` or
        `table_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        code_key = self._new_code_key(table_id)
        command = RotateTableCode(bar_id=bar.value.id, table_id=table_id, code_key=code_key)
        changed = await self._backend.propose(caller, command)
        table = find_table(changed.value, table_id)
        assert table is not None, "the table that was just changed"
        return At(self._shown_table(table), changed.index)

    async def limit(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        line_quantity_max: int,
        guest_quantity_max: int,
    ) -> At[Floor]:
        """How much one guest may order from now on. Raises Denied `bar_not_found`,
        `owner_required` or `invalid_guest_limits`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        command = LimitGuests(
            bar_id=bar.value.id,
            line_quantity_max=line_quantity_max,
            guest_quantity_max=guest_quantity_max,
        )
        limited = await self._backend.propose(caller, command)
        return At(self._shown(limited.value), limited.index)

    async def guests(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, *, limit: int, cursor: str | None
    ) -> At[Page[Guest]]:
        """Whoever came last first. Raises Denied `bar_not_found`, or InvalidCursor."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        index = await self._backend.settle_flushed(intent)
        return At(await self._backend.queries.guests_of_bar(bar.value.id, limit, cursor), index)

    async def block(self, caller: Caller, guest_id: str) -> At[Guest]:
        """The guest, signed out on every node. Raises Denied `guest_not_found`."""
        guest = await self._backend.row(Guest, (guest_id,), ReadIntent())
        code_key = self._new_code_key("" if guest is None else guest.table_id)
        return await self._backend.propose(caller, BlockGuest(guest_id=guest_id, code_key=code_key))

    async def seat(
        self,
        bar_ref: str,
        intent: ReadIntent,
        table_id: str,
        *,
        code: str,
        display_name: str,
        address: str,
    ) -> At[SignedIn]:
        """A session for whoever has the table's code.

        Raises Denied `bar_not_found`, `table_code_invalid`, `table_full` or `too_many_attempts`.
        """
        bar = await self._bars.find(bar_ref, intent)
        now_ms = self._backend.now_ms()
        token = self._new_token()
        command = SeatGuest(
            at_ms=now_ms,
            bar_id=bar.value.id,
            table_id=table_id,
            code="",
            display_name=display_name,
            token_hash=token_hash(token),
            expires_at_ms=now_ms + SESSION_LIFETIME_MS,
        )
        async with self._throttle.guarding_table(table_id, code, address):
            seated = await self._seat(command, code)
        account = await self._backend.row(Account, (seated.value.id,), intent)
        assert account is not None, "SeatGuest makes an account"
        session = Session(command.token_hash, account.id, now_ms, command.expires_at_ms)
        log.info("guest.seated", account_id=account.id, address=address, table_id=table_id)
        return At(SignedIn(token=token, session=session, account=account), seated.index)

    async def _seat(self, command: SeatGuest, code: str) -> At[Guest]:
        """After a refusal this member knows what the state machine knew: the secret may have been
        changed, or only resealed."""
        proven = await self._proven(command, code)
        try:
            return await self._backend.propose(None, proven)
        except Denied:
            again = await self._proven(command, code)
            if again == proven:
                raise
        return await self._backend.propose(None, again)

    async def _proven(self, command: SeatGuest, code: str) -> SeatGuest:
        """If `code` is right: with the code that the state machine makes of the secret as it is
        stored. What was typed is never passed on, since a sealed secret gives that code away."""
        plan = await self._backend.row(FloorPlan, (command.bar_id,), ReadIntent())
        table = find_table(plan or FloorPlan(command.bar_id), command.table_id)
        if table is None or not is_code(self._opened(table), code, command.at_ms):
            return command
        return msgspec.structs.replace(command, code=code_at(table, command.at_ms))

    def _shown(self, plan: FloorPlan) -> Floor:
        return Floor(
            tuple(self._shown_table(table) for table in plan.tables),
            plan.line_quantity_max,
            plan.guest_quantity_max,
        )

    def _shown_table(self, table: ServiceTable) -> ShownTable:
        now_ms = self._backend.now_ms()
        try:
            code = code_at(self._opened(table), now_ms)
        except KeyMissing:
            code = ""
        return ShownTable(table, code, code_expires_at_ms(now_ms))

    def _opened(self, table: ServiceTable) -> ServiceTable:
        code_key = self._backend.keyring.open(table.code_key, table_place(table.id))
        return msgspec.structs.replace(table, code_key=code_key)

    def _new_code_key(self, table_id: str) -> str:
        return self._backend.keyring.seal(secrets.token_hex(16), table_place(table_id))
