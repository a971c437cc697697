"""Tests which linearizable reads may share a read index, and how they retry and time out."""

import pytest

from bitebyte.node.reads.read_index import RETRY_S, ReadBarriers
from bitebyte.node.types import NoLeader

pytestmark = pytest.mark.anyio


async def test_read_never_uses_a_read_index_requested_before_it_began() -> None:
    barriers = ReadBarriers(lambda _: True, first_id=0)
    left, early = barriers.join(deadline_s=9), barriers.join(deadline_s=9)
    barriers.ask(0)
    left.cancel()
    late = barriers.join(deadline_s=9)
    barriers.confirm(1, 40)
    assert (early.result(), late.done()) == (40, False)


async def test_lost_read_index_request_is_retried_for_reads_that_still_wait() -> None:
    barriers = ReadBarriers(lambda _: True, first_id=0)
    hasty, patient = barriers.join(deadline_s=RETRY_S / 2), barriers.join(deadline_s=9)
    barriers.ask(0)
    barriers.tick(RETRY_S)
    assert isinstance(hasty.exception(), NoLeader)
    barriers.ask(RETRY_S)
    barriers.confirm(2, 41)
    assert patient.result() == 41
