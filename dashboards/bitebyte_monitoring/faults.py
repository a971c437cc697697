"""What can go wrong, as far as a panel or an alert promises to tell it."""

import enum


class Fault(enum.Enum):
    """The value is how a description speaks of it. `e2e` causes each of them on a real cluster."""

    ORDERS = "orders come in"
    LEADER_KILLED = "the leader fails"
    MEMBER_STOPPED = "a member is down"
    MEMBER_FROZEN = "a member hangs"
    QUORUM_LOST = "a majority is down"
    RESTARTED = "a rolling restart is in progress"
    ALL_STOPPED = "all members are down"
    SOLD_OUT = "an ingredient runs out"
    BAD_REQUESTS = "clients send invalid requests"
    DISKS_SLOW = "disks stall"
    DATABASE_LOCKED = "a transaction stays open"
    SPEC_CHANGED = "a cluster's spec changes"
    OPERATOR_STOPPED = "no operator is running"
    API_SERVER_GONE = "the API server is unreachable"
