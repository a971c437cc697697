"""A model checker: visits every reachable state of a scenario and checks the invariants."""

from collections import deque
from collections.abc import Iterator
from typing import NamedTuple

from decide_events import faults, owner, progress
from decide_invariants import broken_by_decision, broken_in_world, is_goal
from decide_observations import decision_in, partial_observations
from decide_steps import act, write_status
from decide_world import Scenario, World, empty

from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.steps import Wait


class Exploration(NamedTuple):
    """The result of an exploration. `broken` names the violated invariant, or is empty."""

    worlds: int
    goals: int
    broken: str
    path: tuple[str, ...]
    """The events that lead to the violation."""


class StateLimitExceeded(Exception):
    """The scenario has more states than the exploration may visit."""


def explore(scenario: Scenario, *, worlds_max: int = 200_000) -> Exploration:
    """Searches breadth first, so that a counterexample is the shortest. Raises
    StateLimitExceeded."""
    start = begin(scenario)
    came_from: dict[World, tuple[World, str] | None] = {start: None}
    predecessors: dict[World, list[World]] = {}
    goals: list[World] = []
    queue = deque([start])
    while queue:
        world = queue.popleft()
        decision = None if world.is_gone else decision_in(world, scenario)
        broken = broken_in_world(world, scenario) or (
            "" if decision is None else broken_by_decision(decision, world, scenario)
        )
        if broken:
            return Exploration(len(came_from), len(goals), broken, path_to(world, came_from))
        blind = list(blind_decisions(world, scenario))
        for observation, one in blind:
            broken = broken_by_decision(one, world, scenario)
            if broken:
                return Exploration(
                    len(came_from), 0, f"{observation}: {broken}", path_to(world, came_from)
                )
        if is_goal(world, decision, scenario):
            goals.append(world)
        for what, after, is_good in (
            *successors(world, decision, scenario),
            *(
                (f"{observation}: {one.rule}: {one.step}", act(one, world, world, scenario), False)
                for observation, one in blind
            ),
        ):
            if is_good:
                predecessors.setdefault(after, []).append(world)
            if after not in came_from:
                came_from[after] = (world, what)
                queue.append(after)
                if len(came_from) > worlds_max:
                    raise StateLimitExceeded(f"{scenario.name}: more than {worlds_max} worlds")
    if not scenario.must_converge:
        return Exploration(len(came_from), len(goals), "", ())
    stuck = first_stuck(came_from, goals, predecessors)
    if stuck is not None:
        return Exploration(len(came_from), len(goals), "stuck", path_to(stuck, came_from))
    return Exploration(len(came_from), len(goals), "", ())


def begin(scenario: Scenario) -> World:
    """Returns the initial state: empty, or an idle cluster with `begins_with` members."""
    places = max(scenario.begins_with, *(spec.replicas for spec in scenario.specs))
    world = empty(places)
    if not scenario.begins_with:
        return world
    first = scenario.specs[0]._replace(
        replicas=scenario.begins_with, deleted=False, paused=False, template=0
    )
    before = Scenario("before", (first,))
    return run_until_idle(world, before)


def run_until_idle(world: World, scenario: Scenario, *, steps_max: int = 500) -> World:
    """Runs the model without faults until nothing changes any more."""
    for _ in range(steps_max):
        decision = decision_in(world, scenario)
        after = act(decision, world, world, scenario)
        if after == world:
            moved = next(progress(world, scenario), None)
            if moved is None:
                return world
            after = moved[1]
        world = after
    raise AssertionError("it never comes to rest")


def successors(
    world: World, decision: Decision | None, scenario: Scenario
) -> Iterator[tuple[str, World, bool]]:
    """Yields each possible event, the resulting state, and whether the event is fault-free."""
    if decision is None:
        return
    normal_events = list(progress(world, scenario))
    fault_events = list(faults(world, scenario))
    specs = list(owner(world, scenario))
    label = f"operator: {decision.rule}: {decision.step}"
    written = write_status(decision, world, world)
    assert written is not None, "no concurrent write can conflict here"
    done = act(decision, world, world, scenario)
    if done != world:
        yield label, done, True
    if written not in (world, done):
        yield f"{label} (dies before the step)", written, False
    for what, after in (*normal_events, *specs):
        yield what, after, True
    for what, after in fault_events:
        yield what, after, False
    if not scenario.is_stale or isinstance(decision.step, Wait):
        return
    for what, after in (*normal_events, *fault_events, *specs):
        late = act(decision, world, after, scenario)
        if late != after:
            yield f"{what}; then {label} (as seen before)", late, False
    # The step may be repeated by a second operator or a duplicated request.
    again = act(decision, world, done, scenario)
    if again != done:
        yield f"{label} (twice)", again, False


def blind_decisions(world: World, scenario: Scenario) -> Iterator[tuple[str, Decision]]:
    """Yields the decisions of an operator that cannot reach some or all of the nodes."""
    if scenario.is_blind and not world.is_gone:
        for observation, seen in partial_observations(world, scenario):
            yield observation, decision_in(world, scenario, seen)


def first_stuck(
    came_from: dict[World, tuple[World, str] | None],
    goals: list[World],
    predecessors: dict[World, list[World]],
) -> World | None:
    """Returns the nearest state from which no fault-free path reaches a goal."""
    alive = set(goals)
    queue = deque(goals)
    while queue:
        for before in predecessors.get(queue.popleft(), ()):
            if before not in alive:
                alive.add(before)
                queue.append(before)
    return next((world for world in came_from if world not in alive), None)


def path_to(world: World, came_from: dict[World, tuple[World, str] | None]) -> tuple[str, ...]:
    path: list[str] = []
    step = came_from[world]
    while step is not None:
        world, what = step
        path.append(what)
        step = came_from[world]
    return tuple(reversed(path))
