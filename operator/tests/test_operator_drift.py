"""When an object is as the operator wants it, so that it is not written."""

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
    """As the API server gives it back: with defaults, without what is empty."""
    metadata = {**WANTED["metadata"], "uid": "1", "labels": {"a": "b", "of-another": "x"}}
    stored = {
        "ports": [{"name": "http", "port": 80, "protocol": "TCP"}],
        "limits": {"memory": "1Gi", "cpu": "1"},
        "list": [{"port": 53, "protocol": "TCP"}],
        "type": "ClusterIP",
    }
    return {"kind": "Service", "metadata": metadata, "spec": {**stored, **spec}}


def test_defaults_and_other_peoples_fields_do_not_count() -> None:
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
def test_a_field_of_ours_that_was_changed_counts(spec: dict[str, Any]) -> None:
    assert not matches_desired(WANTED, as_stored(**spec))


def test_a_named_element_that_somebody_adds_does_not_count() -> None:
    ports = [{"name": "metrics", "port": 9}, {"name": "http", "port": 80}]
    assert matches_desired(WANTED, as_stored(ports=ports))


def test_a_field_that_is_no_longer_asked_for_counts() -> None:
    fewer = {key: value for key, value in WANTED["spec"].items() if key != "list"}
    metadata = {"name": "bar", "labels": {"a": "b"}}
    now_wanted = with_digest({"kind": "Service", "metadata": metadata, "spec": fewer})

    assert not matches_desired(now_wanted, as_stored())


def test_the_count_of_pods_does_not_count() -> None:
    metadata = {"name": "bar"}
    three = with_digest({"kind": "StatefulSet", "metadata": metadata, "spec": {"replicas": 3}})
    five = with_digest({"kind": "StatefulSet", "metadata": metadata, "spec": {"replicas": 5}})

    assert matches_desired(three, five)


def is_same_amount(wanted: str | int, stored: str) -> bool:
    asked = with_digest({"kind": "Pod", "metadata": {}, "spec": {"limits": {"any": wanted}}})
    return matches_desired(asked, asked | {"spec": {"limits": {"any": stored}}})


def test_a_fraction_is_the_thousandths_that_the_api_server_makes_of_it() -> None:
    """Else the StatefulSet would be written for ever, and no later rule would have its turn."""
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
        # What is finer than a thousandth is rounded up.
        ("500u", "1m"),
        ("1", "1000m"),
        ("0.1234Gi", "132499741082m"),
    ],
)
def test_other_ways_to_write_an_amount_do_not_count(wanted: str | int, stored: str) -> None:
    assert is_same_amount(wanted, stored)
