"""The wording that all commands use for whether orders are taken, why not and what to do next."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from bitebyte.node.members.outage import Outage, find_outage
lazy from bitebyte.transport.peer_levels import too_old_advice

TAKEN: Final = "orders are being taken"
NOT_TAKEN: Final = "orders are NOT being taken"

RECOVER_AT_HOME: Final = "stop this machine's bar and run `bitebyte machine alone`"
RECOVER_ANYWHERE: Final = (
    "stop the survivors and run `bitebyte machine alone` (home install) or `bitebyte recover`; on "
    "Kubernetes, run `kubectl bar explain` instead"
)


def diverged_advice(names: Sequence[str]) -> str:
    """Returns what to do about these members, without a final full stop."""
    return (
        f"The data on {' and '.join(names)} may be wrong. Run `bitebyte verify`, and replace the "
        "member that differs from the majority"
    )


@dataclass(frozen=True)
class OrderingStatus:
    """The cluster's ability to take orders, according to the nodes that were queried."""

    voters_up: tuple[str, ...]
    voters_down: tuple[str, ...]
    has_leader: bool
    is_read_only: bool = False
    halted_at: int | None = None
    """The log entry that none of `voters_up` gets past, if there is one."""
    too_old: tuple[str, ...] = ()
    """The members whose release is too old to work with the others."""
    diverged: tuple[str, ...] = ()
    """The members whose state differs from the others'."""

    @property
    def spare(self) -> int:
        """How many more voters may fail. A negative value is the shortfall from a quorum."""
        return len(self.voters_up) - self._quorum

    @property
    def outage(self) -> Outage | None:
        """The reason why orders are not being taken, or None if they are."""
        return find_outage(
            has_quorum=self.spare >= 0,
            has_leader=self.has_leader,
            is_read_only=self.is_read_only,
            is_halted=self.halted_at is not None,
        )

    def verdict(self) -> str:
        """Returns the status as one sentence, without an initial capital or a full stop."""
        match self.outage:
            case "no_quorum" if not self._voter_count:
                return f"{NOT_TAKEN} here: this node has not joined a cluster yet"
            case "no_quorum":
                return (
                    f"{NOT_TAKEN} here: no quorum, with {len(self.voters_up)} of "
                    f"{self._voter_count} machines reachable and {self._quorum} needed"
                )
            case "halted":
                return f"{NOT_TAKEN}: the bar has halted at log entry {self.halted_at}"
            case "volumes_full":
                return f"{NOT_TAKEN}: disks are full, so the bar is read-only"
            case "no_leader":
                return f"{NOT_TAKEN} here: no leader has been elected yet"
            case None if not self.voters_down:
                return TAKEN
            case None:
                more = (
                    f"{self.spare} more may fail" if self.spare else "one more failure stops them"
                )
                return f"{TAKEN} without {self._down}, and {more}"

    def next_step(self, recover: str = RECOVER_ANYWHERE) -> str:
        """Returns advice without a final full stop, or an empty string if all is well."""
        if self.too_old:
            return too_old_advice(self.too_old)
        start = f"Start {self._down}, or check the network"
        match self.outage:
            case "no_quorum" if not self._voter_count:
                return "On a member, run `bitebyte invite` (home install) or `bitebyte member add`"
            case "no_quorum":
                # A partitioned node sees this too, and recovering it would cause split brain.
                return (
                    f"{start}. Machines that are only cut off from this one may still be taking "
                    f"orders. Only if they are permanently lost, {recover}. Recovery may lose "
                    "recent orders"
                )
            case "halted":
                return "Run `bitebyte log void`, which shows the entry and changes nothing"
            case "volumes_full":
                return "Run `bitebyte doctor` on each machine, and free space where it is short"
            case "no_leader":
                return (
                    "An election takes a few seconds. If this persists, run `bitebyte doctor` on "
                    "each machine"
                )
            case None if self.diverged:
                return diverged_advice(self.diverged)
            case None:
                return start if self.voters_down else ""

    def told(self, recover: str = RECOVER_ANYWHERE) -> str:
        """Returns the verdict and the next step as sentences, one per line."""
        lines = (self.verdict(), self.next_step(recover))
        return "\n".join(f"{line[0].upper()}{line[1:]}." for line in lines if line)

    @property
    def _voter_count(self) -> int:
        return len(self.voters_up) + len(self.voters_down)

    @property
    def _quorum(self) -> int:
        return self._voter_count // 2 + 1

    @property
    def _down(self) -> str:
        return " and ".join(self.voters_down)
