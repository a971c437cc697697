"""Tests how `spec.mail` and `spec.policies` reach the pods, and how a rejection is reported."""

import json

from decide_builders import barcluster, decided, message, observation, pod, reasons
from msgspec.structs import replace

from bitebyte.api.routes.notifications.mail import MailServerRequest
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.owned import OperatorEnvironment, owned_objects

MAIL = {"host": "smtp.example.com", "port": 2525, "sender": "bar@example.com", "secretName": "smtp"}
SPEC = {"mail": MAIL, "ingress": {"host": "bar.example.com"}, "policies": {"barOpening": "nobody"}}


def objects(spec: Manifest) -> dict[str, Manifest]:
    operator_environment = OperatorEnvironment(operator_namespace="operators")
    built = owned_objects(
        barcluster(**spec), cluster_id="1", replicas=3, environment=operator_environment
    )
    return {one["kind"]: one for one in built}


def test_the_pods_can_read_the_settings_and_reach_the_server() -> None:
    built = objects(SPEC)
    node = built["StatefulSet"]["spec"]["template"]["spec"]["containers"][0]
    mounts = {one["name"]: one["mountPath"] for one in node["volumeMounts"]}
    [file] = [one["value"] for one in node["env"] if "MANAGED_SETTINGS" in one["name"]]
    settings = json.loads(built["ConfigMap"]["data"][file.removeprefix(f"{mounts['config']}/")])
    assert (settings["registration"], settings["bar_opening"]) == (None, "nobody")
    assert MailServerRequest(**settings["mail"]).site_url == "https://bar.example.com"
    assert settings["mail_credentials_dir"] == mounts["mail"]
    assert {"ports": [{"protocol": "TCP", "port": 2525}]} in built["NetworkPolicy"]["spec"][
        "egress"
    ]


def test_a_changed_value_restarts_no_pod() -> None:
    changed = SPEC | {"mail": MAIL | {"host": "other"}, "policies": {"registration": "nobody"}}
    assert objects(changed)["StatefulSet"] == objects(SPEC)["StatefulSet"]


def test_settings_that_the_leader_does_not_apply_stall_the_cluster() -> None:
    problem = "mail: sender: is wrong"
    leader = pod(0)
    assert leader.identity is not None
    leader = replace(leader, identity=replace(leader.identity, settings_problem=problem))
    observed = observation([leader, pod(1), pod(2)])
    decision = decided(barcluster(**SPEC), observed)
    assert reasons(decision)["Ready"] == ("False", "SettingsRejected")
    assert problem in message(decision, "Stalled")
    assert reasons(decided(barcluster(), observed))["Ready"] == ("True", "AllReady")
