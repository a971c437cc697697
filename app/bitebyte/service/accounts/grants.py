"""Looks up what an owner has granted themselves, which ends with their role."""

from collections.abc import Sequence

from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.kernel.preconditions import FieldRead
from bitebyte.domain.menu.prices import Club
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.preconditions import watch
from bitebyte.service.kernel.reads import Consistency, ReadIntent


async def grants_of(
    backend: Backend, bar_ids: Sequence[str], account_id: str
) -> tuple[tuple[str, ...], tuple[FieldRead, ...]]:
    """Returns a command's `grant_ids`, and the precondition under which they are still right."""
    unchanged = await watch(
        backend,
        *((TabSettings.at(one), "provider_secret") for one in bar_ids),
        *((Club.at(one), "account_ids") for one in bar_ids),
    )
    await backend.settle_flushed(ReadIntent(Consistency.LINEARIZABLE))
    return await backend.queries.access.grant_ids(bar_ids, account_id), unchanged
