"""The model checker's scenarios: shallow ones for every run, and deep ones for the full tier."""

from typing import Final

from decide_world import NO_SUCH_KIND, DesiredSpec, Scenario, Storage

BAD: Final = frozenset({1})
"""The pod templates whose image does not exist."""

FAST: Final = Storage(kind="fast")
SLEEP: Final = DesiredSpec(3, hibernated=True)

REPAIRS: Final = (
    Scenario("a machine gone", (DesiredSpec(3),), begins_with=3, machines_lost=1, machines_back=1),
    Scenario(
        "a machine gone, and a crash", (DesiredSpec(3),), begins_with=3, machines_lost=1, crashes=1
    ),
    Scenario(
        "a machine gone on the way up",
        (DesiredSpec(1), DesiredSpec(3)),
        begins_with=1,
        machines_lost=1,
    ),
    Scenario(
        "a machine gone on the way down",
        (DesiredSpec(3), DesiredSpec(1)),
        begins_with=3,
        machines_lost=1,
    ),
    Scenario(
        "replace the leader", (DesiredSpec(3), DesiredSpec(3, replace=11)), begins_with=3, crashes=1
    ),
    Scenario(
        "replace, blind", (DesiredSpec(3), DesiredSpec(3, replace=21)), begins_with=3, is_blind=True
    ),
    Scenario(
        "replace the only one",
        (DesiredSpec(1), DesiredSpec(1, replace=11), DesiredSpec(3, replace=11)),
        begins_with=1,
    ),
    Scenario(
        "larger volumes",
        (DesiredSpec(3), DesiredSpec(3, storage=Storage(2))),
        begins_with=3,
        crashes=1,
    ),
    Scenario(
        "another class", (DesiredSpec(3), DesiredSpec(3, storage=FAST)), begins_with=3, crashes=1
    ),
    Scenario(
        "a class that does not work, set back",
        (DesiredSpec(3), DesiredSpec(3, storage=Storage(kind=NO_SUCH_KIND)), DesiredSpec(3)),
        begins_with=3,
    ),
    Scenario(
        "a first class that does not work",
        (DesiredSpec(1, storage=Storage(kind=NO_SUCH_KIND)), DesiredSpec(1)),
    ),
    Scenario("hibernate", (DesiredSpec(3), SLEEP), begins_with=3, crashes=1),
    Scenario(
        "hibernate on the way up",
        (DesiredSpec(1), DesiredSpec(3), SLEEP, DesiredSpec(3)),
        begins_with=1,
    ),
    Scenario(
        "hibernate in a repair",
        (DesiredSpec(3), DesiredSpec(3, replace=21), SLEEP, DesiredSpec(3)),
        begins_with=3,
    ),
    Scenario("two fences", (DesiredSpec(3), DesiredSpec(3, fence=(0, 1))), begins_with=3, moves=1),
    Scenario(
        "a fence, lifted",
        (DesiredSpec(3), DesiredSpec(3, fence=(0,)), DesiredSpec(3)),
        begins_with=3,
        crashes=1,
    ),
    Scenario("a transfer", (DesiredSpec(3), DesiredSpec(3, lead=2)), begins_with=3, crashes=1),
    Scenario(
        "a quorum lost",
        (DesiredSpec(3),),
        begins_with=3,
        machines_lost=2,
        recovers=True,
        is_stale=False,
    ),
)
"""The deep repair scenarios are listed by hand, because with all faults they would exhaust
memory."""

CHANGES: Final = (
    Scenario("create 1", (DesiredSpec(1),), crashes=2, is_timed=True, wipes=1),
    Scenario("create 3", (DesiredSpec(3),), crashes=1, is_timed=True),
    Scenario("create 3, blind", (DesiredSpec(3),), is_blind=True),
    Scenario(
        "create 3 with a bad image, corrected",
        (DesiredSpec(3, 1), DesiredSpec(3)),
        broken=BAD,
        crashes=1,
    ),
    Scenario(
        "1 to 3", (DesiredSpec(1), DesiredSpec(3)), begins_with=1, crashes=1, moves=1, is_timed=True
    ),
    Scenario(
        "1 to 3, taken back",
        (DesiredSpec(1), DesiredSpec(3), DesiredSpec(1)),
        begins_with=1,
        crashes=1,
    ),
    Scenario(
        "1 to 3 with slow learners, taken back",
        (DesiredSpec(1), DesiredSpec(3), DesiredSpec(1)),
        begins_with=1,
        is_timed=True,
        catches_up=False,
    ),
    Scenario("3 to 5", (DesiredSpec(3), DesiredSpec(5)), begins_with=3, crashes=1),
    Scenario(
        "3 to 5, then an upgrade",
        (DesiredSpec(3), DesiredSpec(5), DesiredSpec(5, 1)),
        begins_with=3,
        is_stale=False,
    ),
    Scenario(
        "3 to 1", (DesiredSpec(3), DesiredSpec(1)), begins_with=3, crashes=1, moves=1, is_timed=True
    ),
    Scenario("5 to 3", (DesiredSpec(5), DesiredSpec(3)), begins_with=5, crashes=1),
    Scenario(
        "3 to 1 and back, blind",
        (DesiredSpec(3), DesiredSpec(1), DesiredSpec(3)),
        begins_with=3,
        moves=1,
        is_blind=True,
    ),
    Scenario(
        "upgrade 1", (DesiredSpec(1), DesiredSpec(1, 1)), begins_with=1, crashes=2, is_timed=True
    ),
    Scenario("upgrade 3", (DesiredSpec(3), DesiredSpec(3, 1)), begins_with=3, crashes=1, moves=1),
    Scenario(
        "upgrade 3 to a bad image, set back",
        (DesiredSpec(3), DesiredSpec(3, 1), DesiredSpec(3)),
        begins_with=3,
        crashes=1,
        broken=BAD,
        is_timed=True,
    ),
    Scenario(
        "upgrade 5 to a bad image, set back",
        (DesiredSpec(5), DesiredSpec(5, 1), DesiredSpec(5)),
        begins_with=5,
        crashes=1,
        broken=BAD,
        is_stale=False,
    ),
    Scenario(
        "upgrade 3 to a bad image, corrected",
        (DesiredSpec(3), DesiredSpec(3, 1), DesiredSpec(3, 2)),
        begins_with=3,
        moves=1,
        broken=BAD,
    ),
    Scenario(
        "upgrade 1 to a bad image, set back",
        (DesiredSpec(1), DesiredSpec(1, 1), DesiredSpec(1)),
        begins_with=1,
        crashes=1,
        broken=BAD,
        is_timed=True,
    ),
    Scenario(
        "an upgrade that is taken back",
        (DesiredSpec(3), DesiredSpec(3, 1), DesiredSpec(3)),
        begins_with=3,
    ),
    Scenario("upgrade and fewer", (DesiredSpec(3), DesiredSpec(1, 1)), begins_with=3, crashes=1),
    Scenario("upgrade and more", (DesiredSpec(1), DesiredSpec(3, 1)), begins_with=1, crashes=1),
    Scenario(
        "a pause",
        (DesiredSpec(3), DesiredSpec(1, paused=True), DesiredSpec(1)),
        begins_with=3,
        moves=1,
    ),
    Scenario(
        "delete without an operator", (DesiredSpec(3), DesiredSpec(3, deleted=True)), begins_with=3
    ),
    Scenario(
        "delete, and keep the data after all",
        (DesiredSpec(3, policy="Delete"), DesiredSpec(3, deleted=True)),
        begins_with=3,
        is_timed=True,
    ),
    Scenario(
        "another policy, and back, and delete",
        (
            DesiredSpec(3),
            DesiredSpec(3, policy="Delete"),
            DesiredSpec(3),
            DesiredSpec(3, deleted=True, policy="Delete"),
        ),
        begins_with=3,
        is_timed=True,
    ),
    Scenario(
        "delete with the data",
        (DesiredSpec(3, policy="Delete"), DesiredSpec(3, deleted=True, policy="Delete")),
        begins_with=3,
        crashes=1,
        is_timed=True,
    ),
    Scenario(
        "delete while it is made",
        (DesiredSpec(3, policy="Delete"), DesiredSpec(3, deleted=True, policy="Delete")),
        is_timed=True,
    ),
    Scenario("meddling", (DesiredSpec(3),), begins_with=3, outside_changes=1, crashes=1),
    Scenario("meddling with a beginning", (DesiredSpec(3),), outside_changes=1),
    Scenario("a disk lost at the beginning", (DesiredSpec(1),), disks_lost=2, must_converge=False),
    Scenario(
        "a disk lost", (DesiredSpec(3),), begins_with=3, disks_lost=1, crashes=1, is_timed=True
    ),
    Scenario(
        "a disk lost on the way down",
        (DesiredSpec(3), DesiredSpec(1)),
        begins_with=3,
        disks_lost=1,
        crashes=1,
    ),
    Scenario(
        "a disk lost on the way up", (DesiredSpec(1), DesiredSpec(3)), begins_with=1, disks_lost=1
    ),
    Scenario(
        "a disk lost in an upgrade",
        (DesiredSpec(3), DesiredSpec(3, 1)),
        begins_with=3,
        disks_lost=1,
    ),
    Scenario(
        "disks lost twice in a row", (DesiredSpec(3),), begins_with=3, disks_lost=2, is_timed=True
    ),
    Scenario(
        "two disks of five lost", (DesiredSpec(5),), begins_with=5, disks_lost=2, is_stale=False
    ),
    Scenario(
        "a disk lost and found", (DesiredSpec(3),), begins_with=3, disks_lost=1, disks_found=1
    ),
    Scenario("an emptied status", (DesiredSpec(3), DesiredSpec(1)), begins_with=3, wipes=1),
)

SHALLOW: Final = (*CHANGES, *REPAIRS)


def deeper(scenario: Scenario) -> Scenario:
    """Returns the scenario with more faults. Five-member scenarios get only one crash, because a
    second would exhaust memory."""
    is_large = scenario.begins_with == 5 or scenario.specs[-1] == DesiredSpec(5, 1)
    return scenario._replace(
        crashes=max(scenario.crashes, 1 if is_large else 2),
        moves=max(scenario.moves, 1),
        is_timed=True,
    )


DEEP: Final = (
    *(deeper(scenario) for scenario in CHANGES),
    Scenario(
        "a machine gone in an upgrade",
        (DesiredSpec(3), DesiredSpec(3, 1)),
        begins_with=3,
        machines_lost=1,
    ),
    Scenario(
        "a machine gone, late",
        (DesiredSpec(3),),
        begins_with=3,
        machines_lost=1,
        is_timed=True,
        moves=1,
    ),
    Scenario(
        "a zone with two of five gone",
        (DesiredSpec(5),),
        begins_with=5,
        machines_lost=2,
        is_stale=False,
    ),
    Scenario(
        "a machine gone, and a disk",
        (DesiredSpec(3),),
        begins_with=3,
        machines_lost=1,
        disks_lost=1,
        is_stale=False,
    ),
    Scenario(
        "a machine gone in a move",
        (DesiredSpec(3), DesiredSpec(3, storage=FAST)),
        begins_with=3,
        machines_lost=1,
        is_stale=False,
    ),
    Scenario(
        "a fence and an upgrade",
        (DesiredSpec(3), DesiredSpec(3, 1, fence=(1,)), DesiredSpec(3, 1)),
        begins_with=3,
        crashes=1,
    ),
    Scenario(
        "a quorum lost, and a machine back",
        (DesiredSpec(3),),
        begins_with=3,
        machines_lost=2,
        machines_back=1,
        recovers=True,
    ),
    Scenario(
        "3 to 5, taken back, with an upgrade",
        (DesiredSpec(3), DesiredSpec(5), DesiredSpec(3, 1)),
        begins_with=3,
        crashes=1,
    ),
    Scenario(
        "meddling with an upgrade",
        (DesiredSpec(3), DesiredSpec(3, 1)),
        begins_with=3,
        outside_changes=2,
        crashes=1,
    ),
    Scenario("5 to 1", (DesiredSpec(5), DesiredSpec(1)), begins_with=5, crashes=1, moves=1),
    Scenario(
        "two disks of five lost on the way down",
        (DesiredSpec(5), DesiredSpec(3)),
        begins_with=5,
        disks_lost=2,
        is_stale=False,
    ),
    Scenario("upgrade 5", (DesiredSpec(5), DesiredSpec(5, 1)), begins_with=5, crashes=1),
)
