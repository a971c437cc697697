"""Mutation tests: known bugs of consensus systems, planted one by one, that a search must find.

A simulator that finds nothing proves nothing until it is known what it would find. The mutants
are kept beside the tests, not in the product: this module loads them from the source checkout,
runs seeds with each until an invariant breaks, and says which one and how soon. A kill counts
only if the same seed is clean without the mutant.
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
from bitebyte_simulation.course import RunOutcome
from bitebyte_simulation.expansion import RunOptions, expand
from bitebyte_simulation.mutation import Edit, mutated
from bitebyte_simulation.plan import Plan
from bitebyte_simulation.run import run_plan

FOLDER = Path(bitebyte.__file__).resolve().parents[1] / "tests" / "mutation"

SEEDS_MAX = 200

BLIND_S = 60.0
"""For each mutant: twenty of them take ten minutes on two cores at worst."""


def _as_it_is(plan: Plan) -> Plan:
    return plan


class Mutant(msgspec.Struct, frozen=True, kw_only=True):
    """One bug."""

    name: str
    source: str
    """Where the bug was seen, or which rule it breaks."""
    patch: Callable[[], AbstractContextManager[None]]
    """Plants the bug in the product while the context is open."""
    focus: Callable[[Plan], Plan] = _as_it_is
    """Turns the plan of a seed towards what the bug needs, for example to more faults of a kind."""
    world: str = "wide"
    first_seed: int = 0
    """One that is known to catch it. When the product changes it may be a later one that does."""
    seeds_max: int = SEEDS_MAX
    """The budget, from `first_seed` on: without a finding in so many the mutant has survived."""
    is_judged: bool = False
    """The executable specification looks too: for what breaks a rule and yet no promise."""


def mutant(name: str, source: str, *edits: Edit, **more: Any) -> Mutant:
    """A mutant made of edits."""
    return Mutant(name=name, source=source, patch=partial(mutated, *edits), **more)


class SearchResult(msgspec.Struct, frozen=True, kw_only=True):
    """How the search for one mutant went."""

    mutant: str
    source: str
    invariant: str | None
    """What caught it; None if it survived."""
    message: str
    last_seed: int
    seeds_needed: int
    seconds: float
    """Of processor time."""


class NoMutants(Exception):
    """There is no source checkout with mutants around this program."""


def load_mutants(folder: Path = FOLDER, group: str = "*") -> tuple[Mutant, ...]:
    """Those of `mutants_<group>.py`, in the order of the files. Raises NoMutants without any."""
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
    """Runs seeds until one finds the mutant or the budget is spent.

    Raises AssertionError if the finding is no proof because the seed is not clean without it.
    """
    seeds = range(mutant.first_seed, mutant.first_seed + mutant.seeds_max)
    options = RunOptions(world=mutant.world)
    plans = (mutant.focus(expand(seed, options)) for seed in seeds)
    return _hunt_in(plans, mutant, validate=mutant.is_judged, seconds=math.inf)


def hunt_blindly(
    group: str, options: RunOptions, first: int, seconds: float
) -> Iterator[SearchResult]:
    """Hunts as one would a bug that nobody knows of: with no focus and no chosen seed."""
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


def hunt_all(jobs: int = 1) -> Iterator[SearchResult]:
    """Hunts every mutant, in `jobs` processes; the results come in the order of the files."""
    places = range(len(load_mutants()))
    if jobs == 1:
        yield from map(_hunt_at, places)
        return
    # Fresh processes: a mutant must not meet what another run has left in memory.
    with multiprocessing.get_context("spawn").Pool(jobs) as pool:
        yield from pool.imap(_hunt_at, places)


def _hunt_at(place: int) -> SearchResult:
    return hunt(load_mutants()[place])


def show(hunts: Iterable[SearchResult]) -> int:
    """Prints the table as it grows; the exit code is 1 if a mutant survived."""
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
    """Lines for people."""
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
