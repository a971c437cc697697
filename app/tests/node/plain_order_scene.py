"""An in-memory bar, and an applier that applies log entries to it."""

from collections.abc import Collection, Sequence
from uuid import UUID

from msgspec.structs import replace

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.idempotency import IdempotencyRecord
from bitebyte.domain.kernel.limits import IDEMPOTENCY_DELETE_AFTER_MS
from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.apply.applier import Applier
from bitebyte.node.apply.idempotency_filter import SeenKeys
from bitebyte.node.envelope import encode_envelope
from bitebyte.node.meter import NodeMeter
from bitebyte.node.reads.event_feed import EventFeed
from bitebyte.raft.types import Entry
from bitebyte.repository.types import FlushBatch
from bitebyte_e2e.waiting import DEADLINE_S

OWN_ID = 7
AT_MS = 1_800_000_000_000
DAY = "2027-01-15"


def id_of(number: int) -> str:
    return str(UUID(int=number))


def ingredient(number: int, name: str) -> Ingredient:
    stock = (10**9, 0, None, None, None, False, None)
    return Ingredient(id_of(number), BAR.id, name, "ml", "ul", "exact", *stock, AT_MS)


def product(number: int, name: str, *parts: Ingredient) -> Product:
    recipe = tuple(RecipeLine(part.id, "40", "ml", 40_000) for part in parts)
    return Product(id_of(number), BAR.id, name, "All", number, "", 950, recipe, 1, "active", AT_MS)


ANNA = Account(id_of(1), "anna@example.org", "Anna", "customer", "hash", "en", "ml", AT_MS)
BAR = Bar(id_of(2), "owl", "Owl", "EUR", "UTC", id_of(99), AT_MS, order_day=DAY)
GIN, LIME = ingredient(3, "Gin"), ingredient(4, "Lime")
GIMLET, NEAT = product(5, "Gimlet", GIN, LIME), product(6, "Neat", GIN)
ROWS = (ANNA, BAR, GIN, LIME, GIMLET, NEAT)


def order(number: int, **changes: object) -> PlaceOrder:
    """Returns a command that orders one of each drink."""
    command = PlaceOrder(
        id=id_of(1000 + number),
        at_ms=AT_MS + number,
        actor_id=ANNA.id,
        bar_id=BAR.id,
        lines=(OrderLineInput(GIMLET.id, 1), OrderLineInput(NEAT.id, 1)),
        idempotency_key=f"key-{number}",
        request_hash="0" * 64,
        business_day=DAY,
    )
    return replace(command, **changes)


class Member:
    """An applier whose rows are stored in a dictionary. It records all results and flushes."""

    def __init__(
        self, rows: Sequence[Entity], *, has_filter: bool = True, member_id: int = 0
    ) -> None:
        self.stored = {row.key: row for row in rows}
        self.batches = list[FlushBatch]()
        self.accepted_indexes, self.failures = [], []
        self.seen_keys = SeenKeys() if has_filter else None
        self.feed = EventFeed(None, last_index=0)
        self.applier = Applier(
            self,
            applied_index=0,
            state_hash=bytes(32),
            log_time_ms=0,
            hash_history=(),
            on_applied=self._note_result,
            on_progress=lambda: None,
            on_events=lambda events: self.feed.publish(events, flushed_index=0),
            on_fatal=self._note_failure,
            seen_keys=self.seen_keys,
            meter=NodeMeter(),
            member_id=member_id,
        )
        self.applier.start()

    def _note_result(self, entry: Entry, origin: int, sequence: int, result: object) -> None:
        if isinstance(result, Accepted) and not result.is_replay:
            self.accepted_indexes.append(entry.index)

    def _note_failure(self, error: BaseException) -> None:
        self.failures.append(error)
        self.applier.applied.stop()

    async def load(self, keys: Collection[Key]) -> dict[Key, Entity]:
        return {key: self.stored[key] for key in keys if key in self.stored}

    async def flush(self, batch: FlushBatch) -> None:
        self.batches.append(batch)
        self.stored.update((row.key, row) for row in batch.rows)

    async def delete_expired(self, log_time_ms: int) -> None:
        before_ms = log_time_ms - IDEMPOTENCY_DELETE_AFTER_MS
        for key, row in list(self.stored.items()):
            if isinstance(row, IdempotencyRecord) and row.created_at_ms < before_ms:
                del self.stored[key]

    def _next_entries(self, commands: Sequence[AnyCommand]) -> list[Entry]:
        numbered = enumerate(commands, self.applier.applied_index + 1)
        return [
            Entry(1, at, encode_envelope(OWN_ID if at % 3 else 2**63, at, one))
            for at, one in numbered
        ]

    async def apply(self, commands: Sequence[AnyCommand]) -> None:
        """Applies the commands as one batch, in which two of every three come from this member."""
        entries = self._next_entries(commands)
        self.applier.submit(entries)
        await self.applier.applied.wait(entries[-1].index, timeout_s=DEADLINE_S)

    async def flush_now(self) -> None:
        self.applier.want_flush()
        await self.applier.flushed.wait(self.applier.applied_index, timeout_s=DEADLINE_S)

    async def stop_and_dump(self) -> dict[str, object]:
        """Stops the applier, and returns its applied entries and stored rows."""
        await self.applier.stop()
        return {
            "entries": [entry for batch in self.batches for entry in batch.applied],
            "stored": self.stored,
        }
