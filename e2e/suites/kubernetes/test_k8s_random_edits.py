"""After random valid and invalid spec edits, restoring the original spec restores all objects.

BITEBYTE_K8S_EDITS sets the number of edits (default 15), and BITEBYTE_E2E_SEED the seed.
"""

import os
import random
from typing import Any

import pytest

from bitebyte_e2e.k8s.api import ApiError, Json, owned_by
from bitebyte_e2e.k8s.bar_cluster import APP_IMAGE, BarCluster
from bitebyte_e2e.k8s.figures import Figures
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.session import NewCluster
from bitebyte_e2e.k8s.steps import report_observation, step
from bitebyte_e2e.waiting import pause

pytestmark = pytest.mark.part("kubernetes-operations", order=2)


EDITS = int(os.environ.get("BITEBYTE_K8S_EDITS") or 15)
_WATCH_S_MAX = 6.0

_CHOICES: dict[str, list[Any]] = {
    "replicas": [1, 3, 5, 2, 0, -1, "three"],
    "image": [APP_IMAGE, "localhost/bitebyte-app:no-such-tag", ""],
    "paused": [True, False, "yes"],
    "resources": [
        {"requests": {"cpu": "60m"}},
        {"limits": {"memory": "600Mi"}},
        # The API server normalizes these quantities.
        {"requests": {"cpu": "0.7"}},
        {"limits": {"memory": "0.7Gi"}},
        {"requests": {"cpu": "a lot"}},
    ],
    "nodeSelector": [{}, {"kubernetes.io/os": "linux"}, {"no-such-label": "x"}],
    "ingress": [None, {"host": "edited.test"}, {"host": "NOT A HOST"}, {}],
    "networkPolicy": [{}, {"httpFrom": {"kubernetes.io/metadata.name": "default"}}],
    "update": [{"minReadySeconds": 0}, {"minReadySeconds": 3}, {"minReadySeconds": -1}],
    "storage": [{"size": "1Gi"}, {"size": "512Mi"}],  # A larger size could not be reverted.
    "priorityClassName": [None, "no-such-class"],
    "deletionPolicy": ["Retain", "Delete", "Perhaps"],
    "progressDeadlineSeconds": [30, 600, 0],
}


@pytest.mark.timeout(3600)
def test_restoring_the_spec_after_random_edits_restores_all_objects(
    new_cluster: NewCluster, figures: Figures, seed: int
) -> None:
    print(f"BITEBYTE_E2E_SEED={seed}")
    chance = random.Random(seed)
    cluster = new_cluster("edited")
    with step("the seed is Ready"):
        cluster.apply()
        cluster.wait_ready()
        before = shape(cluster)
    guests = GuestLoad(cluster, "random-edits")
    taken = refused = 0
    with guests:
        with step(f"{EDITS} random edits"):
            for _ in range(EDITS):
                field = chance.choice(sorted(_CHOICES))
                value = chance.choice(_CHOICES[field])
                try:
                    cluster.patch(**{field: value})
                    taken += 1
                    report_observation(f"{field}: {value!r}")
                except ApiError as problem:
                    refused += 1
                    report_observation(f"{field}: {value!r} refused: {str(problem)[:100]}")
                pause(chance.uniform(0, _WATCH_S_MAX))
        with step("the seed again: it becomes Ready by itself"):
            cluster.replace_spec()
            cluster.wait_ready(timeout_s=600)
        guests.wait_more()
    guests.check_invariants(pods=3)
    after = shape(cluster)
    assert after == before, [
        key for key in before.keys() | after if before.get(key) != after.get(key)
    ]
    figures.record("random edits", taken=taken, refused=refused, seed=seed)


def shape(cluster: BarCluster) -> dict[str, Json]:
    """Returns the cluster's objects without their status and their metadata, except labels."""
    found: dict[str, Json] = {}
    for kind, thing in owned_by(cluster.api, cluster.namespace, cluster.name):
        if kind in {"Secret", "EndpointSlice"}:  # Keys and the leader's address may change.
            continue
        body = {name: value for name, value in thing.items() if name not in {"status", "metadata"}}
        body["labels"] = thing["metadata"].get("labels")
        found[f"{kind}/{thing['metadata']['name']}"] = body
    return found
