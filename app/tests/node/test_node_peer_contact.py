"""A leader can tell live peers from dead ones even just after a quorum check has reset them."""

import pytest
from member_waiting import until
from prompt_member import ELECTION_TICKS, Group, three
from test_node_log_compactor import Log

from bitebyte.node.log.compactor import LogCompactor
from bitebyte.node.meter import NodeMeter
from bitebyte.node.types import NodeOptions
from bitebyte.raft.messages import MsgApp

pytestmark = pytest.mark.anyio


@pytest.fixture
def group() -> Group:
    group = three()
    group.elect(1)
    return group


@pytest.mark.parametrize(("is_dead", "through_index"), [(False, 11), (True, 21)])
async def test_the_log_is_kept_for_a_member_that_lags_but_not_for_a_dead_one(
    group: Group, is_dead: bool, through_index: int
) -> None:
    group.propose(1, *10 * [b"for all"])
    group.is_lost = lambda message: message.to == 3 and (is_dead or isinstance(message, MsgApp))
    group.propose(1, *20 * [b"not for the third"])
    group.tick(1, 2 * ELECTION_TICKS - 1)
    group[1].tick()
    log, errors = Log(), []
    options = NodeOptions(kept_entries_max=10)
    LogCompactor(log, options, on_fatal=errors.append, meter=NodeMeter()).look(
        group[1].node, 31, ()
    )
    await until(lambda: log.compacted or errors, "a compaction")
    assert (log.compacted, errors) == ([through_index], [])
