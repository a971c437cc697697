"""Where a member stands, and where its leader stands with it.

Apart from `types`, so that they can be compiled: a turn names dozens of them, and Python looks for
each through the enum's class.
"""

import enum


class Role(enum.IntEnum):
    """Where a member stands in its term. PRE_CANDIDATE asks without raising the term."""

    FOLLOWER = 0
    PRE_CANDIDATE = 1
    CANDIDATE = 2
    LEADER = 3


class ProgressState(enum.Enum):
    """How a leader sends to a member: see `progress`."""

    PROBE = "probe"
    REPLICATE = "replicate"
    SNAPSHOT = "snapshot"
