"""Tests which differences between a stored and a desired object count as drift."""

from decimal import Decimal
from typing import Any

import pytest

from bitebyte_operator.drift import matches_desired, with_digest

WANTED = with_digest(
    {
        "kind": "Service",
        "metadata": {"name": "bar", "labels": {"a": "b"}},
        "spec": {
            "ports": [{"name": "http", "port": 80}],
            "limits": {"memory": "1Gi", "cpu": "1000m"},
            "list": [{"port": 53}],
            "empty": [],
        },
    }
)


def as_stored(**spec: Any) -> dict[str, Any]:
    """Returns the object as the API server would: with defaults, and without empty fields."""
    metadata = {**WANTED["metadata"], "uid": "1", "labels": {"a": "b", "of-another": "x"}}
    stored = {
        "ports": [{"name": "http", "port": 80, "protocol": "TCP"}],
        "limits": {"memory": "1Gi", "cpu": "1"},
        "list": [{"port": 53, "protocol": "TCP"}],
        "type": "ClusterIP",
    }
    return {"kind": "Service", "metadata": metadata, "spec": {**stored, **spec}}


def test_defaults_and_other_managers_fields_are_not_drift() -> None:
    assert matches_desired(WANTED, as_stored())


@pytest.mark.parametrize(
    "spec",
    [
        {"ports": [{"name": "http", "port": 81}]},
        {"ports": []},
        {"limits": {"memory": "2Gi", "cpu": "1"}},
        {"limits": {"memory": "1Gi"}},
        {"list": [{"port": 53}, {"port": 54}]},
        {"empty": [{"port": 1}]},
    ],
)
def test_changed_managed_field_is_drift(spec: dict[str, Any]) -> None:
    assert not matches_desired(WANTED, as_stored(**spec))


def test_added_named_list_element_is_not_drift() -> None:
    ports = [{"name": "metrics", "port": 9}, {"name": "http", "port": 80}]
    assert matches_desired(WANTED, as_stored(ports=ports))


def test_field_removed_from_the_desired_object_is_drift() -> None:
    fewer = {key: value for key, value in WANTED["spec"].items() if key != "list"}
    metadata = {"name": "bar", "labels": {"a": "b"}}
    now_wanted = with_digest({"kind": "Service", "metadata": metadata, "spec": fewer})

    assert not matches_desired(now_wanted, as_stored())


def test_replica_count_is_not_drift() -> None:
    metadata = {"name": "bar"}
    three = with_digest({"kind": "StatefulSet", "metadata": metadata, "spec": {"replicas": 3}})
    five = with_digest({"kind": "StatefulSet", "metadata": metadata, "spec": {"replicas": 5}})

    assert matches_desired(three, five)


def is_same_amount(wanted: str | int, stored: str) -> bool:
    asked = with_digest({"kind": "Pod", "metadata": {}, "spec": {"limits": {"any": wanted}}})
    return matches_desired(asked, asked | {"spec": {"limits": {"any": stored}}})


def test_fractional_quantity_equals_its_canonical_milli_form() -> None:
    """Otherwise the StatefulSet would be reapplied forever, and no later rule would run."""
    differing = [n for n in range(1, 4001) if not is_same_amount(str(Decimal(n) / 1000), f"{n}m")]

    assert differing == []
    assert not is_same_amount("0.7", "701m")


@pytest.mark.parametrize(
    ("wanted", "stored"),
    [
        ("0.7Gi", "751619276800m"),
        ("0.1Gi", "107374182400m"),
        ("1.5Gi", "1536Mi"),
        ("1024Mi", "1Gi"),
        ("2.2G", "2200M"),
        ("0.3M", "300k"),
        (".5", "500m"),
        ("1.", "1"),
        (2, "2"),
        # Precision finer than a thousandth is rounded up.
        ("500u", "1m"),
        ("1", "1000m"),
        ("0.1234Gi", "132499741082m"),
    ],
)
def test_equivalent_quantity_notation_is_not_drift(wanted: str | int, stored: str) -> None:
    assert is_same_amount(wanted, stored)


@pytest.mark.parametrize(
    ("wanted", "stored"),
    [
        ({"selector": {"a": "b"}}, {"selector": {"a": "b", "app": "typo"}}),
        ({"podSelector": {}}, {"podSelector": {"matchLabels": {"app": "typo"}}}),
        ({"ingress": [{}]}, {"ingress": [{"from": [{"podSelector": {}}]}]}),
        ({"egress": [{}]}, {"egress": [{"to": [{"podSelector": {}}]}]}),
    ],
)
def test_narrowed_selector_is_drift(wanted: dict[str, Any], stored: dict[str, Any]) -> None:
    desired = with_digest({"kind": "Any", "metadata": {}, "spec": wanted})
    assert not matches_desired(desired, desired | {"spec": stored})
