"""What clusters and directory decide when a bar moves. Each method is one replicated command, which
may come twice, late or never. `epoch` counts the attempts to move the bar."""

import enum
from dataclasses import dataclass, field


class Step(enum.IntEnum):
    """Of one attempt at one cluster, in their order."""

    COPY = 1
    HAND_OVER = 2
    END = 3


@dataclass
class Home:
    """What one cluster has of the bar."""

    is_open: bool
    orders: list[int] = field(default_factory=list[int])
    """Their idempotency keys; an order's number is its position."""
    fence: tuple[int, Step] = (0, Step.END)

    def place(self, key: int) -> int | None:
        """The order's number, the same for a repeat. None: not here, ask the directory."""
        if not self.is_open:
            return None
        if key not in self.orders:
            self.orders.append(key)
        return self.orders.index(key)

    def seal(self, epoch: int) -> list[int] | None:
        """The source takes no more orders, and gives all that it has. None: too late."""
        if not self.admits(epoch, Step.HAND_OVER):
            return None
        self.is_open = False
        return list(self.orders)

    def store(self, epoch: int, step: Step, first: int, orders: list[int]) -> bool:
        """The target adds orders from number `first` on; whether it has all up to their last."""
        if not self.admits(epoch, step) or first > len(self.orders):
            return False
        self.orders[first : first + len(orders)] = orders
        return True

    def end(self, epoch: int, *, is_home: bool) -> bool:
        """Opens the bar or forgets it, as the directory has decided."""
        if self.admits(epoch, Step.END):
            self.is_open = is_home
            if not is_home:
                self.orders = []
        return True

    def admits(self, epoch: int, step: Step) -> bool:
        """False for what a later command has overtaken."""
        self.fence = max(self.fence, (epoch, step))
        return self.fence == (epoch, step)


@dataclass
class Directory:
    """Where the bar is, and how each attempt has ended."""

    epoch: int = 1
    outcomes: dict[int, bool] = field(default_factory=dict[int, bool])

    @property
    def has_moved(self) -> bool:
        """What routers are told."""
        return self.outcomes.get(self.epoch, False)

    def decide(self, epoch: int, *, moves: bool) -> bool:
        """Whether the bar moves in that attempt: the first word counts."""
        return self.outcomes.setdefault(epoch, moves)

    def try_again(self, epoch: int) -> int:
        """After both clusters know that this attempt was called off; the next one."""
        self.epoch = max(self.epoch, epoch + 1)
        return self.epoch
