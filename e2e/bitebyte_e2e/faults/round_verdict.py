"""Runs one fault round and fails if it violated an invariant."""

import json
import random
from pathlib import Path

from bitebyte_e2e.faults.rounds import Fault, Round, invariant_violations, run_round
from bitebyte_e2e.nodes.cluster import Cluster


def run_checked_round(
    cluster: Cluster, name: str, fault: Fault, seed: int, artifacts_dir: Path
) -> Round:
    """Runs a round and saves its measurements. Fails with the node logs if it violated an
    invariant."""
    print(f"BITEBYTE_E2E_SEED={seed}")
    chance = random.Random(f"{seed}-{name}")
    try:
        played = run_round(cluster, name, fault, chance)
        broken = invariant_violations(cluster, played, chance)
        assert broken == [], f"{name}: {len(broken)} broken promises"
    except AssertionError as problem:
        problem.add_note(cluster.logs())
        raise
    figures = {
        "gap_s": round(played.outage.gap_s, 3),
        "took_s": round(played.outage.rejoin_s, 3),
        "failed_attempts": played.outage.failures,
        "history": played.history.summary(),
    }
    (artifacts_dir / f"{name}.json").write_text(json.dumps(figures, indent=2))
    print(name, json.dumps(figures))
    return played
