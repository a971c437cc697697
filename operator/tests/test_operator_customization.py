"""Tests which user customizations reach the pods, and how a bad administrator Secret is
reported."""

from decide_builders import barcluster, decided, message, observation, pod, reasons
from msgspec.structs import replace
from test_operator_hidden_failures import screens

from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.steps import DeletePod
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.resources.stateful_set import build_stateful_set


def template(spec: Manifest) -> Manifest:
    cluster = barcluster(**spec)
    built = build_stateful_set(Naming(cluster), cluster, cluster_id="1", replicas=3, is_ipv6=False)
    return built["spec"]["template"]


def test_a_new_workload_identity_restarts_the_pods_and_other_metadata_does_not() -> None:
    labels = {"labels": {"team": "bar"}}
    assert template({"service": labels, "serviceAccount": labels}) == template({})
    old, new = (template({"serviceAccount": {"annotations": {"role": one}}}) for one in "ab")
    assert old != new


def test_resource_attributes_extend_those_of_the_operator() -> None:
    name = "OTEL_RESOURCE_ATTRIBUTES"
    spec = {"tracing": {"otlpEndpoint": "http://otel"}, "env": [{"name": name, "value": "a=b"}]}
    [found] = [one for one in template(spec)["spec"]["containers"][0]["env"] if one["name"] == name]
    assert found["value"] == "k8s.namespace.name=bars,k8s.pod.name=$(BITEBYTE_NAME),a=b"


def with_setup_problem(one: Pod) -> Pod:
    assert one.identity is not None
    return replace(one, identity=replace(one.identity, setup_problem="it has no email"))


def test_the_leaders_setup_problem_stalls_the_cluster() -> None:
    cluster, pods = (
        barcluster(administratorSecretName="ada"),
        [with_setup_problem(pod(0)), pod(1), pod(2)],
    )
    decision = decided(cluster, observation(pods))
    assert reasons(decision)["Ready"] == ("False", "SetupFailed")
    assert "it has no email" in message(decision, "Stalled")
    _, explained = screens(cluster, decision)
    assert "correct spec.administratorSecretName" in " ".join(explained.split())
    assert "SetupFailed" in [event.reason for event in decision.events]
    assert "Stalled" not in reasons(decided(cluster, observation(pods, leader=1), decision.status))


def test_a_setup_problem_neither_blocks_nor_fails_a_rollout() -> None:
    pods = [with_setup_problem(pod(0)), pod(1), pod(2, new=False)]
    decision = decided(barcluster(administratorSecretName="ada"), observation(pods))
    assert isinstance(decision.step, DeletePod)
    assert "Stalled" not in reasons(decision)
