"""Mutants that show only when snapshots, compaction, restarts and membership changes overlap.

Do not change this list: `--blind meetings` uses it to benchmark the simulator
(docs/internals/raft.md).
"""

from focus_small import (
    overtaking_snapshots,
    snapshots_for_deposed_leaders,
    there_and_back,
    unheard_answers,
)

from bitebyte.node.apply.applier import Applier
from bitebyte.node.log.writer import LogWriter
from bitebyte.node.replication.loop import NodeLoop
from bitebyte.raft import candidate, dispatch, replication, snapshots
from bitebyte.raft.core import Core
from bitebyte.raft.log import RaftLog
from bitebyte_simulation.mutant_search import mutant
from bitebyte_simulation.mutation import Edit

MUTANTS = (
    mutant(
        "compaction that ends with a term forgets the term before the log",
        "paper §7: the last included term",
        Edit(
            RaftLog.compact, "_run_first, through_index) - 1", "_run_first, through_index + 1) - 1"
        ),
        world="core",
    ),
    mutant(
        "entries that were compacted while they were read are sent",
        "paper §7: the last included term",
        Edit(replication.handle_fetched, "if answer.low < core.log.first_index:", "if False:"),
        world="core",
        first_seed=21,
        seeds_max=1000,
    ),
    mutant(
        "an empty append is sent from before the log",
        "paper §7: the last included term",
        Edit(replication.send_empty, "if peer.next_index >= core.log.first_index:", "if True:"),
        world="core",
        first_seed=1,
    ),
    mutant(
        "a follower that lacks only the last compacted entry gets no snapshot",
        "paper §7",
        Edit(
            replication.replicate,
            "next_index < log.first_index:",
            "next_index < log.first_index - 1:",
        ),
        world="core",
        first_seed=2,
    ),
    mutant(
        "a change that a snapshot has overwritten still counts as pending",
        "thesis §4.1, §5.1",
        Edit(RaftLog.restore, "self.conf_changes.clear()", "pass"),
        world="core",
        first_seed=4,
    ),
    mutant(
        "a write from before a snapshot makes the new log durable",
        "rule 4 of raft/log.py",
        Edit(RaftLog.restore, "write[1] = 0", "pass"),
        world="core",
        first_seed=10,
    ),
    mutant(
        "a snapshot is compared with the log by index only",
        "paper figure 13, rule 6",
        Edit(
            snapshots.handle_snapshot,
            "not log.has(snapshot.index, snapshot.term)",
            "snapshot.index > log.last_index",
        ),
        world="core",
        focus=snapshots_for_deposed_leaders,
    ),
    mutant(
        "a snapshot that matches the log discards the entries after it",
        "paper figure 13, rule 6",
        Edit(snapshots.handle_snapshot, " and not log.has(snapshot.index, snapshot.term)", ""),
        world="core",
        focus=overtaking_snapshots,
    ),
    mutant(
        "a snapshot that waited for the state machine waits for ever",
        "raft/snapshots.py: an install runs alone",
        Edit(dispatch._step_local, "resume_waiting(core)", "pass"),
        world="core",
        focus=overtaking_snapshots,
        first_seed=23,
        seeds_max=1000,
    ),
    mutant(
        "a campaign while a snapshot waits",
        "raft/snapshots.py: an install runs alone",
        Edit(Core.may_campaign, "and self.waiting_snapshot is None", ""),
        world="core",
        focus=overtaking_snapshots,
        first_seed=5,
    ),
    mutant(
        "a campaign while a snapshot is installed",
        "raft/snapshots.py: an install runs alone",
        Edit(Core.may_campaign, "and not self.log.is_installing", ""),
        world="core",
        first_seed=27,
        seeds_max=1000,
    ),
    mutant(
        "a snapshot that was sent counts as acknowledged",
        "paper figure 2: durable before it is answered",
        Edit(
            snapshots.handle_status,
            "peer.become_probe(index + 1)",
            "peer.match_index = index\n    peer.become_probe(index + 1)",
        ),
        world="core",
    ),
    mutant(
        "a restart ignores membership changes in the log",
        "thesis §4.1",
        Edit(RaftLog.__init__, "self._note_conf_changes(entries)", "pass"),
        world="core",
        first_seed=4,
    ),
    mutant(
        "a campaign continues after a response reports a committed change",
        "etcd #7280",
        Edit(candidate.learn_commit, "core.become_follower(core.term, NONE_ID)", "pass"),
        world="core",
        first_seed=101,
        seeds_max=1000,
    ),
    mutant(
        "term and vote that come with a snapshot are not saved",
        "paper figure 2: persistent state",
        Edit(LogWriter._write_around_snapshots, "if append.hard_state is not None:", "if False:"),
        world="core",
        first_seed=5,
        seeds_max=1000,
    ),
    mutant(
        "entries that come with a snapshot are not saved",
        "the contract of raft, duty 6",
        Edit(LogWriter._write_around_snapshots, "if append.entries:", "if False:"),
        world="core",
        focus=overtaking_snapshots,
    ),
    mutant(
        "a configuration that returns after a snapshot is not saved",
        "the contract of raft, duty 4",
        Edit(Applier.restart, "self.conf_state = self._flushed_conf_state =", "self.conf_state ="),
        world="small",
        focus=there_and_back,
    ),
    mutant(
        "the roster is not reloaded after a snapshot",
        "thesis §5.1: a snapshot holds the configuration",
        Edit(NodeLoop._on_installed, "self.keeper.reload()", "pass"),
        world="small",
        focus=unheard_answers,
        first_seed=4,
    ),
    mutant(
        "a change that a snapshot may hold is proposed again",
        "docs/internals/replication.md",
        Edit(NodeLoop._on_installed, "self.keeper.changes.lose_sight()", "pass"),
        world="small",
        focus=unheard_answers,
    ),
)
