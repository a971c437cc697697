"""Linearizable read mutants, which let a read miss a write that was confirmed before it began."""

from focus import deposed_leaders

from bitebyte.node.node import Node
from bitebyte.node.reads.read_index import ReadBarriers
from bitebyte.raft import commitment, leader
from bitebyte.raft.read_index import ReadRounds
from bitebyte_simulation.mutant_search import mutant
from bitebyte_simulation.mutation import Edit

MUTANTS = (
    mutant(
        "any member answers linearizable reads from its own commit index",
        "redisraft #18; jepsen etcd 3.4.3",
        Edit(
            Node.read_barrier,
            "    started_s = self._loop.now_s()\n",
            "    return self._loop.raw.commit_index\n",
        ),
    ),
    # The read index is correct, but the rows have not been applied yet.
    mutant(
        "a read does not wait until its index is applied",
        "thesis §6.4 step 4",
        Edit(
            Node.read_barrier, "await self.progress.wait_applied(index, timeout_s=left_s)", "pass"
        ),
    ),
    # A later read reuses a round that was confirmed before the read began.
    mutant(
        "a read joins a round that began before it",
        "etcd-io/raft PR #397",
        Edit(
            ReadBarriers.confirm,
            "future.set_result(index)",
            "future.set_result(index); self.join = lambda **_: future",
        ),
    ),
    # The commit index of a new leader may be behind what its predecessor has confirmed.
    mutant(
        "a new leader serves reads before its first entry is committed",
        "etcd #7331, PR #12762",
        Edit(commitment.start_reads, "or not has_committed_in_term(core)", ""),
        focus=deposed_leaders,
    ),
    # Late responses to an earlier round confirm the current one.
    mutant(
        "rounds of reads share a number",
        "etcd #20418, PR #21399",
        Edit(ReadRounds.start_round, "self.seq += 1", "self.seq = 1"),
        focus=deposed_leaders,
    ),
    # A deposed leader that has not noticed serves reads from its own commit index.
    mutant(
        "a leader reads without asking a quorum",
        "raftos #15; thesis §6.4",
        Edit(
            leader.read_as_leader,
            "return core.reads.add(ReadRequest(core.id, request_id))",
            "from bitebyte.raft.types import ReadState\n"
            "    core.read_states.append(ReadState(request_id, core.log.committed))\n"
            "    return True",
        ),
        focus=deposed_leaders,
    ),
    mutant(
        "a minority confirms a round of reads",
        "thesis §6.4; raft-rs read_when_quorum_becomes_less",
        Edit(
            ReadRounds.take_confirmed,
            "quorum.committed_index(acked_seq) < self.seq",
            "max(acked_seq(voter) for voter in quorum.voters) < self.seq",
        ),
        focus=deposed_leaders,
    ),
    mutant(
        "any heartbeat response confirms the newest read round",
        "etcd #20418",
        Edit(
            leader._handle_heartbeat_response,
            "min(message.read_seq, core.reads.seq)",
            "core.reads.seq",
        ),
    ),
    mutant(
        "a read is given the applied index of the leader",
        "thesis §6.4 step 1",
        Edit(
            commitment.start_reads,
            "reads.start_round(core.log.committed)",
            "reads.start_round(core.log.applied)",
        ),
    ),
)
