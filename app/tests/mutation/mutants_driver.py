"""Driver mutants, which break what is written to disk, its order, or the results for callers."""

from focus import many_snapshots

from bitebyte.node.apply.applier import Applier
from bitebyte.node.apply.identity_map import IdentityMap
from bitebyte.node.log.writer import LogWriter
from bitebyte.node.propose.proposals import Proposals
from bitebyte_simulation.mutant_search import mutant
from bitebyte_simulation.mutation import Edit

MUTANTS = (
    mutant(
        "responses are sent before the log is written",
        "jepsen NATS 2.12.1; etcd #14370",
        Edit(LogWriter._write_all, "self._on_durable(batch)", "pass"),
        Edit(
            LogWriter._write_all,
            "await self._write(batch)",
            "self._on_durable(batch)\n                await self._write(batch)",
        ),
    ),
    # After a failed commit the disk's contents are unknown, but the member assumes success.
    mutant(
        "a failed log write counts as a success",
        "cockroach PR #37102; raft-engine PR #131",
        Edit(
            LogWriter._write,
            "await self._storage.append(batch)",
            "try:\n            await self._storage.append(batch)\n"
            "        except Exception:\n            pass",
        ),
    ),
    # A write of only the term and vote is acknowledged without being stored.
    mutant(
        "a write without entries is not written",
        "openraft docs/protocol/io_ordering.md",
        Edit(LogWriter.submit, "not _must_write(append)", "not append.entries"),
    ),
    mutant(
        "writes within a transaction are reordered",
        "openraft docs/protocol/io_ordering.md",
        Edit(
            LogWriter._write,
            "await self._storage.append(batch)",
            "await self._storage.append(batch[::-1])",
        ),
    ),
    # The applied index covers entries whose rows are written only in the next transaction.
    mutant(
        "the applied index is written apart from the rows",
        "etcd #13766, PR #13854",
        Edit(
            Applier._flush,
            "applied, self._unflushed = tuple(self._unflushed), []\n",
            "rows = self.rows.begin_flush()\n"
            "    await asyncio.sleep(0.02)\n"
            "    applied, self._unflushed = tuple(self._unflushed), []\n",
        ),
        Edit(Applier._flush, "rows=self.rows.begin_flush(),", "rows=rows,"),
    ),
    # After a restart, entries are applied again to rows that already include them.
    mutant(
        "the applied index lags behind the rows",
        "etcd postmortem PR #13967",
        Edit(
            Applier._flush,
            "applied_index=self.applied_index,",
            "applied_index=max(self.flushed.index, self.applied_index - 1),",
        ),
    ),
    mutant(
        "a flush forgets the idempotency records",
        "redisraft #659; raft-dev on thesis §6.3",
        Edit(
            IdentityMap.begin_flush,
            "tuple(self._flushing.values())",
            "tuple(row for row in self._flushing.values() if row.KIND != IDEMPOTENCY)",
        ),
    ),
    mutant(
        "used idempotency keys are treated as new",
        "curvine #676; ra #145",
        Edit(IdentityMap._note_seen, "self._seen_keys.add(key.parts)", "pass"),
    ),
    mutant(
        "changed rows leave memory before they are flushed",
        "hot rows of a write-behind cache",
        Edit(IdentityMap._evict, "if key.kind == kind}", "if False}"),
    ),
    # A caller receives the result of another caller's command.
    mutant(
        "results are matched by position instead of sequence number",
        "old-raft-rs #115; openraft PR #2096",
        Edit(
            Proposals.resolve,
            "self._open.pop(sequence, None)",
            "self._open.pop(sequence := next(iter(self._open), sequence), None)",
        ),
    ),
    mutant(
        "an unknown outcome is reported as not written",
        "openraft PR #2096; thesis §6.3",
        Edit(Proposals.expire, "if proposal.term is not None:", "if False:"),
    ),
    # The first proposal may still reach the leader, so the command could be logged twice.
    mutant(
        "a command is proposed again within its term",
        "ra #145; etcd raft_test ProposalByProxy",
        Edit(
            Proposals.requeue_lost, "proposal.term < applied_term", "proposal.term <= applied_term"
        ),
    ),
    mutant(
        "a command that a snapshot may hold is proposed again",
        "old-raft-rs #115; openraft #1761",
        Edit(Proposals.lose_sight, "if proposal.term is not None]", "if False]"),
        focus=many_snapshots,
    ),
    mutant(
        "a checkpoint does not wait for the flush",
        "etcd corruption check",
        Edit(
            Applier._pause_at_checkpoint,
            "await self.flushed.wait(self.applied_index, timeout_s=FLUSH_TIMEOUT_S)",
            "pass",
        ),
    ),
)
