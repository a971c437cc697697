"""Mutation tests that check whether the simulator detects known consensus bugs.

A clean search means little unless the simulator is known to detect bugs. This module loads mutants
from the tests in the source checkout, runs seeds against each until an invariant is violated, and
reports which one and how soon. A kill counts only if the same seed passes without the mutant.
"""

import importlib
import math
import multiprocessing
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

import msgspec

import bitebyte
from bitebyte_simulation.base_run import RunOutcome
from bitebyte_simulation.mutation import Edit, mutated
from bitebyte_simulation.plan import Plan
from bitebyte_simulation.plan_generation import RunOptions, expand
from bitebyte_simulation.run import run_plan

FOLDER = Path(bitebyte.__file__).resolve().parents[1] / "tests" / "mutation"

SEEDS_MAX = 200

BLIND_S = 60.0
"""The CPU budget per mutant in a blind search. Twenty take at most ten minutes on two cores."""


def _unchanged(plan: Plan) -> Plan:
    return plan


class Mutant(msgspec.Struct, frozen=True, kw_only=True):
    """A bug to inject, with the settings for detecting it."""

    name: str
    source: str
    """The system in which the bug was seen, or the rule that it breaks."""
    patch: Callable[[], AbstractContextManager[None]]
    """Returns a context manager that injects the bug while it is active."""
    focus: Callable[[Plan], Plan] = _unchanged
    """Biases a seed's plan towards the bug, for example by adding faults of one kind."""
    world: str = "wide"
    first_seed: int = 0
    """A seed known to kill the mutant. After product changes, a later seed may be needed."""
    seeds_max: int = SEEDS_MAX
    """The number of seeds to try, from `first_seed`, before the mutant counts as a survivor."""
    is_judged: bool = False
    """Whether to check the specification too, for bugs that break a rule but no invariant."""


def mutant(name: str, source: str, *edits: Edit, **more: Any) -> Mutant:
    return Mutant(name=name, source=source, patch=partial(mutated, *edits), **more)


class SearchResult(msgspec.Struct, frozen=True, kw_only=True):
    mutant: str
    source: str
    invariant: str | None
    """The invariant that killed the mutant, or None if it survived."""
    message: str
    last_seed: int
    seeds_needed: int
    seconds: float
    """CPU time, not wall-clock time."""


class NoMutants(Exception):
    """No mutants were found. They exist only in a source checkout."""


def load_mutants(folder: Path = FOLDER, group: str = "*") -> tuple[Mutant, ...]:
    """Loads the mutants in `mutants_<group>.py`, in file order. Raises `NoMutants` if none."""
    paths = sorted(folder.glob(f"mutants_{group}.py"))
    if not paths:
        raise NoMutants(f"no mutants_{group}.py in {folder}: mutation tests need a source checkout")
    if str(folder) not in sys.path:
        sys.path.insert(0, str(folder))
    mutants: list[Mutant] = []
    for path in paths:
        mutants += importlib.import_module(path.stem).MUTANTS
    return tuple(mutants)


def hunt(mutant: Mutant) -> SearchResult:
    """Runs seeds until one kills the mutant or the budget is spent.

    Raises AssertionError if that seed also fails without the mutant.
    """
    seeds = range(mutant.first_seed, mutant.first_seed + mutant.seeds_max)
    options = RunOptions(world=mutant.world)
    plans = (mutant.focus(expand(seed, options)) for seed in seeds)
    return _hunt_in(plans, mutant, validate=mutant.is_judged, seconds=math.inf)


def search_blind(
    group: str, options: RunOptions, first: int, seconds: float
) -> Iterator[SearchResult]:
    """Searches for each mutant as for an unknown bug, ignoring its `focus` and `first_seed`."""
    for mutant in load_mutants(group=group):
        plans = (expand(seed, options) for seed in count(first))
        yield _hunt_in(plans, mutant, validate=False, seconds=seconds)


def _hunt_in(
    plans: Iterable[Plan], mutant: Mutant, *, validate: bool, seconds: float
) -> SearchResult:
    started_s = time.process_time()
    tried: list[int] = []
    found: RunOutcome | None = None
    with mutant.patch():
        for plan in plans:
            tried.append(plan.seed)
            outcome = run_plan(plan, validate=validate)
            found = None if outcome.is_ok else outcome
            if found or time.process_time() - started_s > seconds:
                break
    violation = found.violation if found else None
    if found:
        control = run_plan(found.plan, validate=validate).violation
        assert control is None, f"seed {tried[-1]} breaks without {mutant.name!r} too: {control}"
    return SearchResult(
        mutant=mutant.name,
        source=mutant.source,
        invariant=violation.invariant if violation else None,
        message=violation.message if violation else "",
        last_seed=tried[-1],
        seeds_needed=len(tried),
        seconds=time.process_time() - started_s,
    )


def search_all(jobs: int = 1) -> Iterator[SearchResult]:
    """Searches for every mutant in `jobs` processes, yielding the results in file order."""
    places = range(len(load_mutants()))
    if jobs == 1:
        yield from map(_hunt_at, places)
        return
    # Spawn fresh processes, so that mutants do not inherit state from earlier runs.
    with multiprocessing.get_context("spawn").Pool(jobs) as pool:
        yield from pool.imap(_hunt_at, places)


def _hunt_at(place: int) -> SearchResult:
    return hunt(load_mutants()[place])


def show(hunts: Iterable[SearchResult]) -> int:
    """Prints each result as it arrives, then a table. Returns 1 if a mutant survived, else 0."""
    results: list[SearchResult] = []
    for result in hunts:
        results.append(result)
        print(f"{len(results)}. {result.mutant}: {result.invariant or 'SURVIVED'}", flush=True)
    print()
    print("\n".join(table(results)))
    survivors = sum(result.invariant is None for result in results)
    seconds = sum(result.seconds for result in results)
    print(f"\n{len(results)} mutants, {survivors} survived, {seconds:.0f} s of processor time")
    return 1 if survivors else 0


def table(results: Sequence[SearchResult]) -> Iterator[str]:
    rows = [("mutant", "source", "seeds", "last", "caught by", "seconds")]
    rows += [
        (
            result.mutant,
            result.source,
            str(result.seeds_needed),
            str(result.last_seed),
            result.invariant or "SURVIVED",
            f"{result.seconds:.1f}",
        )
        for result in results
    ]
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    for row in rows:
        yield "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()
