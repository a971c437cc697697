"""Election mutants, which break the rules for votes, terms and candidate eligibility."""

from focus import many_elections, many_elections_of_three

from bitebyte.raft import candidate, dispatch, leader, quorum, transfer
from bitebyte.raft.core import Core
from bitebyte.raft.log import RaftLog
from bitebyte.raft.rawnode import RawNode
from bitebyte_simulation.mutant_search import mutant
from bitebyte_simulation.mutation import Edit

MUTANTS = (
    # A restarted member forgets its vote and votes again in the same term.
    mutant(
        "the vote is not saved",
        "PySyncObj #84, ClickHouse #111551",
        Edit(RawNode._must_write_hard_state, "or core.vote != offered.vote", ""),
        focus=many_elections,
    ),
    # The vote is sent before it is on disk, so a crash in between allows a second vote.
    mutant(
        "a vote is answered before it is durable",
        "paper figure 2; openraft io_ordering",
        Edit(candidate.answer_vote_request, "core.respond(answer)", "core.send(answer)"),
    ),
    # The candidate requests votes before its own is durable, crashes, and reuses the term.
    mutant(
        "a candidate requests votes before its own vote is durable",
        "paper §5.2; etcd-io/raft PR #8",
        Edit(candidate._stand_for_election, "core.respond(request)", "core.send(request)"),
        Edit(
            candidate._stand_for_election,
            "core.respond(MsgVoteResp(to=core.id, sender=core.id, term=core.term))",
            "core.votes[core.id] = True",
        ),
    ),
    mutant(
        "two votes in one term",
        "paper §5.2; dqlite canonical-raft #386",
        Edit(
            candidate.answer_vote_request,
            "is_free = core.vote == message.sender or"
            " (core.vote == NONE_ID and core.leader_id == NONE_ID)",
            "is_free = True",
        ),
        Edit(Core.grant_vote, "assert self.vote in (NONE_ID, candidate_id)", "assert True"),
    ),
    # A member that lacks committed entries is elected and overwrites them.
    mutant(
        "the log of a candidate does not matter",
        "paper §5.4.1",
        Edit(
            candidate.answer_vote_request,
            "core.log.is_up_to_date(message.last_index, message.last_term)",
            "True",
        ),
        focus=many_elections,
    ),
    # Only the last term is compared, so a shorter log with the same last term can win.
    mutant(
        "only the last term of a candidate's log matters",
        "paper §5.4.1",
        Edit(
            RaftLog.is_up_to_date,
            "(last_term, last_index) >= (self.last_term, self.last_index)",
            "last_term >= self.last_term",
        ),
        focus=many_elections,
    ),
    mutant(
        "half of the voters are a majority",
        "paper §5.2; quorum/testdata of etcd-io/raft",
        Edit(quorum._majority_vote, "len(voters) // 2 + 1", "(len(voters) + 1) // 2 - 1"),
    ),
    # A granted pre-vote is counted as a real vote, although no voter has stored it.
    mutant(
        "grants of pre-votes count as votes",
        "thesis §9.6; etcd raft_test PreVoteWithSplitVote",
        Edit(
            candidate._handle_vote_response,
            "message.is_pre != (core.role is Role.PRE_CANDIDATE)",
            "False",
        ),
        Edit(candidate._handle_vote_response, "message.term != core.term + 1", "False"),
        Edit(
            dispatch._enter_higher_term,
            "return message.term == core.term + 1",
            "core.become_follower(message.term, NONE_ID) if core.role is Role.LEADER else None\n"
            "            return True",
        ),
    ),
    # A response to an earlier pre-vote lets a candidate raise its term without a quorum.
    mutant(
        "a late grant of a pre-vote counts in the next pre-election",
        "thesis §9.6",
        Edit(candidate._handle_vote_response, "message.term != core.term + 1", "False"),
        focus=many_elections,
        is_judged=True,
    ),
    # A long log of an old term beats a short one of a new term.
    mutant(
        "only the length of a candidate's log matters",
        "paper §5.4.1",
        Edit(
            RaftLog.is_up_to_date,
            "(last_term, last_index) >= (self.last_term, self.last_index)",
            "last_index >= self.last_index",
        ),
        focus=many_elections_of_three,
    ),
    # Stepping down within a term, as when a candidate finds a leader, clears the vote.
    mutant(
        "stepping down within a term forgets the vote",
        "paper §5.2; hashicorp/raft docs/divergence.md",
        Edit(
            Core._reset,
            "self.leader_id = NONE_ID\n",
            "self.leader_id = self.vote = NONE_ID\n",
        ),
        focus=many_elections,
    ),
    mutant(
        "a rejected vote counts as granted",
        "paper §5.2",
        Edit(
            candidate._handle_vote_response,
            "message.sender, not message.is_rejected)",
            "message.sender, True)",
        ),
    ),
    # This bug shows only when a client reads from a new leader before any write.
    mutant(
        "a new leader appends no entry of its own",
        "paper §8; thesis §6.4",
        Edit(Core.become_leader, 'self.log.append_new(self.term, (b"",))', "pass"),
    ),
    mutant(
        "votes of an earlier term are counted",
        "paper §5.1",
        Edit(
            dispatch._step_peer,
            "elif message.term < core.term:",
            "elif message.term < core.term and not isinstance(message, MsgVoteResp):",
        ),
        focus=many_elections,
    ),
    mutant(
        "votes are granted despite recent contact with a leader",
        "thesis §4.2.3; hashicorp/raft #524",
        Edit(dispatch._enter_higher_term, "core.is_in_leader_lease and", "False and"),
    ),
    mutant(
        "a leader without a quorum does not step down",
        "thesis §6.2; etcd testdata checkquorum",
        Edit(
            leader.tick_leader,
            "if not core.quorum.is_reached_by([core.id, *active]):",
            "if False:",
        ),
    ),
    mutant(
        "a pre-vote is granted without comparing logs",
        "thesis §9.6; etcd testdata prevote",
        Edit(
            candidate.answer_vote_request,
            "is_granted = is_free and is_up_to_date",
            "is_granted = is_free and (is_up_to_date or message.is_pre)",
        ),
    ),
    mutant(
        "a commit index is learned from a log that differs",
        "raft-rs advance_commit_index_by_vote_response",
        Edit(
            candidate.learn_commit,
            "log.has(message.commit, message.commit_term)",
            "message.commit <= log.last_index",
        ),
        focus=many_elections,
    ),
    # If the transferee is down, the leader refuses proposals until it returns.
    mutant(
        "a transfer of leadership never ends",
        "thesis §3.10; etcd raft_test LeaderTransferTimeout",
        Edit(
            transfer.tick_transfer,
            "if core.transfer_elapsed_ticks >= config.election_ticks:",
            "if False:",
        ),
    ),
    mutant(
        "leadership is handed over before the log is complete",
        "thesis §3.10; etcd raft_test LeaderTransferToSlowFollower",
        Edit(
            transfer.flush_transfer,
            "peer.match_index == core.log.last_index and not",
            "not",
        ),
    ),
)
