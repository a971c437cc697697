"""The plan of a run: every option, fault and client operation.

A plan fully determines its run. A failing plan is printed, shrunk and saved as a scenario
(`scenario_file.py`), which `--replay` reads back.
"""

from typing import Annotated

import msgspec

from bitebyte.node.types import NodeOptions

LEADER = 0
"""A fault target: the leader when the fault begins, or member 1 if there is no leader."""

HERE = -1
"""A fault target: the member at which the fault's triggering event occurred."""

WORLDS = ("wide", "small", "core")
"""`wide` has five nodes, a bar and a few faults of any kind. `small` has fewer nodes, very short
logs and many faults. `core` is like `small`, but runs only Raft cores (see `core_driver.py`)."""

NODE_DEFAULTS = NodeOptions()

TICK_S = 0.05
"""The tick of most plans. It is shorter than a node's, so that more elections fit into a run."""

TAB_OPERATION_WEIGHTS = {"pay": 8, "split": 1, "merge": 1, "refund": 2, "close": 1, "edit": 6}
"""The relative frequencies of tab operations. A plan that contains any of them enables tabs."""

OPERATION_KINDS = (
    *("order", "restock", "advance", "reject", "recall", "read_stock", "read_own", "set_kind"),
    *TAB_OPERATION_WEIGHTS,
)


class NetworkOptions(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The behaviour of the network between members during the fault phase."""

    delay_s_min: float = 0.0005
    delay_s_max: float = 0.003
    loss: float = 0.0
    """The probability that a message batch is lost."""
    duplication: float = 0.0
    """The probability that a batch arrives twice."""
    reordering: float = 0.0
    """The probability that a batch is delayed by up to `reordering_s_max` and can be overtaken."""
    reordering_s_max: float = 0.2


class DiskOptions(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The latency of a member's database."""

    write_s_min: float = 0.0005
    write_s_max: float = 0.004
    read_s_max: float = 0.002
    slow_chance: float = 0.0
    """The probability that a write takes up to `slow_s_max` longer."""
    slow_s_max: float = 0.3


class Fault(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A fault that begins `at_s` seconds into the fault phase and lasts for `duration_s`.

    `faults.py` defines what `members` and `amount` mean for each kind.
    """

    at_s: float
    kind: str
    members: tuple[int, ...] = ()
    duration_s: float = 1.0
    amount: float = 0.0
    after: str = ""
    """One of `events.EVENTS`. If set, the fault waits from `at_s` for that event on any member."""


class Operation(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A client operation. Each client runs its operations one at a time, in order of `at_s`."""

    at_s: float
    client: int
    kind: str
    """One of `OPERATION_KINDS`."""
    target: int = 0
    """Selects the object to act on, such as a product or an ingredient."""
    quantity: int = 1
    member: int = 1
    """The member to try first. Each retry goes to the next member."""


class Plan(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    seed: int
    """Seeds the remaining randomness, such as network and disk delays and timeouts."""
    mode: str
    """In `safety` mode, all faults end after the fault phase. In `liveness` mode, only a quorum is
    healed at first, and it must make progress while the other members stay faulty."""
    voter_count: int
    world: str = "wide"
    """One of `WORLDS`."""
    tick_s: Annotated[float, msgspec.Meta(gt=0, le=NODE_DEFAULTS.tick_s)] = TICK_S
    raft: dict[str, int] = {}
    """Overrides for `RaftConfig` fields."""
    bounds: dict[str, int] = {}
    """Overrides for the driver's limits (see `buggify.py`)."""
    network: NetworkOptions = NetworkOptions()
    disk: DiskOptions = DiskOptions()
    client_count: int = 3
    fault_s: float = 10.0
    """The duration of the fault phase."""
    faults: tuple[Fault, ...] = ()
    operations: tuple[Operation, ...] = ()
    has_choices: bool = False
    """Whether guests order doubles, at prices that depend on the time and on club membership."""
    first_level: int = 0
    """If set, the founders support only this command level until their first restart."""
    stock_servings: int = 8
    """The initial stock of each ingredient."""

    @property
    def node_options(self) -> NodeOptions:
        """A node's default options, with the same timeouts counted in this plan's ticks.

        `raft` and `bounds` override them.
        """
        scale = NODE_DEFAULTS.tick_s / self.tick_s
        return NodeOptions(
            tick_s=self.tick_s,
            election_ticks=round(scale * NODE_DEFAULTS.election_ticks),
            heartbeat_ticks=round(scale * NODE_DEFAULTS.heartbeat_ticks),
            housekeeping_ticks=round(scale * NODE_DEFAULTS.housekeeping_ticks),
        )
