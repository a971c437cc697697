"""Tests the parsing of the operator's model types, and the mapping of pod names to ordinals."""

import msgspec
import pytest

from bitebyte_operator.model.cluster import BarCluster, BarClusterSpec
from bitebyte_operator.model.status import INITIALIZED, Condition, StatusRecord

SPEC = {
    "image": "bar:1",
    "postgres": {"image": "database:1"},
    "storage": {"size": "1Gi", "storageClassName": "fast"},
    "update": {"minReadySeconds": 5},
    "ingress": {"host": "bar.example", "tlsSecretName": "bar-tls"},
    "deletionPolicy": "Delete",
}


def cluster(name: str = "night-owl") -> BarCluster:
    return BarCluster(
        name=name,
        namespace="bars",
        uid="u",
        resource_version="1",
        generation=1,
        spec=msgspec.convert(SPEC, BarClusterSpec),
    )


def test_spec_is_parsed_from_camel_case_fields() -> None:
    spec = cluster().spec
    assert spec.storage.storage_class_name == "fast"
    assert spec.update.min_ready_seconds == 5
    assert spec.ingress is not None
    assert spec.ingress.tls_secret_name == "bar-tls"
    assert (spec.replicas, spec.deletion_policy, spec.paused) == (3, "Delete", False)


@pytest.mark.parametrize(
    ("pod_name", "ordinal"),
    [
        ("night-owl-0", 0),
        ("night-owl-12", 12),
        ("night-owl-01", None),
        ("night-owl", None),
        ("owl-1", None),
        ("night-owl-x", None),
        ("night-owl-²", None),
    ],
)
def test_only_the_clusters_own_pod_names_have_an_ordinal(
    pod_name: str, ordinal: int | None
) -> None:
    assert cluster().ordinal_of(pod_name) == ordinal


def test_pod_name_and_ordinal_round_trip() -> None:
    assert cluster("a-1").ordinal_of(cluster("a-1").pod_name(10)) == 10


def test_empty_status_is_uninitialized() -> None:
    status = StatusRecord()
    assert not status.is_initialized
    assert status.cluster_id is None


def test_is_initialized_follows_the_initialized_condition() -> None:
    condition = Condition(
        type=INITIALIZED,
        status="True",
        reason="ClusterFormed",
        message="",
        observed_generation=1,
        last_transition_s=0.0,
    )
    assert StatusRecord(conditions=(condition,)).is_initialized
