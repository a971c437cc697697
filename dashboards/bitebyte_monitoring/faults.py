import enum


class Fault(enum.Enum):
    """A fault that panels and alerts must reveal. The value is its wording in descriptions. The
    end-to-end tests inject each one into a real cluster."""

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
