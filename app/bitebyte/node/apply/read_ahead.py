"""Chooses which rows to prefetch when applying hits a cache miss."""

from collections.abc import Sequence
from itertools import filterfalse

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.apply import needs
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.idempotency import IdempotencyRecord
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.apply.identity_map import IdentityMap


def rows_to_read(
    rows: IdentityMap, wanted: frozenset[Key], queued: Sequence[AnyCommand]
) -> frozenset[Key]:
    """Returns `wanted` and the uncached keys that `queued` will probably need.

    Computing all of an order's needs costs more than placing it. So if only an account or an
    idempotency key is missing, only that kind is prefetched, and other misses need another read.
    """
    kinds = {key.kind for key in wanted}
    if kinds == {Account.KIND}:
        ahead = (Account.at(command.actor_id) for command in queued)
    elif kinds == {IdempotencyRecord.KIND}:
        orders = (command for command in queued if isinstance(command, PlaceOrder))
        ahead = (IdempotencyRecord.at(order.actor_id, order.idempotency_key) for order in orders)
    else:
        ahead = (key for command in queued for key in needs(rows, command))
    # `wanted` was just found missing. A menu file wants too many keys to look them up again.
    return wanted.union(filterfalse(rows.is_loaded, ahead))
