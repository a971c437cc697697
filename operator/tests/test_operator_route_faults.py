"""A cluster that guests cannot reach is not reported as ready."""

import base64
import datetime

import kopf
import pytest
from cluster_scene import utc_now
from decide_builders import barcluster, decided, message, observation, reasons
from msgspec.structs import replace
from test_kubectl_bar import ALIVE, cluster_state_with
from test_operator_observe import settle

from bitebyte_kubectl.explain import explanation
from bitebyte_operator.certificates import make_authority, make_leaf
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.observe import CONFLICT_RECHECK_S
from bitebyte_operator.reference_checks import RECHECK_MISSING_S
from bitebyte_operator.resources.naming import Naming
from bitebyte_operator.route_faults import gateway_faults
from bitebyte_operator.watches import needs_drift_check

PARENT = {"name": "public", "sectionName": "https"}


def parent_status(reason="Accepted", kind="Accepted", **parent):
    condition = {"type": kind, "status": str(reason == kind), "reason": reason, "message": "Why."}
    return {"parentRef": PARENT | parent, "conditions": [condition]}


def http_route(*statuses):
    return {
        "kind": "HTTPRoute",
        "metadata": Naming(barcluster()).metadata("night-owl", "route"),
        "spec": {"parentRefs": [PARENT], "hostnames": ["bar.example.com"]},
        "status": {"parents": list(statuses)},
    }


@pytest.mark.parametrize(
    ("statuses", "faults"),
    [
        ([parent_status()], []),
        ([parent_status(namespace="bars")], []),
        ([parent_status("NoMatchingParent", sectionName="htps"), parent_status()], []),
        ([parent_status("NoMatchingListenerHostname")], ["NoMatchingListenerHostname"]),
        ([parent_status("BackendNotFound", "ResolvedRefs")], ["BackendNotFound: Why."]),
        ([parent_status(name="former")], ["may not exist"]),
        ([parent_status(sectionName="former")], ["may not exist"]),
        ([], ["may not exist"]),
    ],
)
def test_route_is_judged_by_the_status_of_its_current_gateway(statuses, faults):
    found = gateway_faults(barcluster(), [http_route(*statuses)])
    assert all(part in text for part, text in zip(faults, found, strict=True))


async def test_rejected_route_is_not_ready_unless_its_check_is_skipped(scene):
    scene.server.put(http_route(parent_status("NoMatchingParent")))
    faults = (await scene.observe()).observed.route_faults
    decision = decided(barcluster(), replace(observation(), route_faults=faults))
    assert reasons(decision)["Ready"] == ("False", "RouteBroken")
    assert "Gateway bars/public does not serve" in message(decision, "Degraded")
    scene.cluster = replace(scene.cluster, requests=AdminRequests(skip_reference_checks="gateway"))
    assert (await scene.observe()).observed.route_faults == ()


@pytest.mark.parametrize("other_problems", [(), ("Service night-owl has another owner.",)])
def test_explain_leads_with_a_broken_route_even_if_another_problem_ranks_higher(other_problems):
    faults = tuple(gateway_faults(barcluster(), [http_route()]))
    observed = replace(observation(), route_faults=faults, objects_in_the_way=other_problems)
    state = replace(cluster_state_with(), status=decided(barcluster(), observed).status)
    assert "guests may NOT be able to reach it" in explanation(state, ALIVE, None).splitlines()[0]


async def test_edited_ingress_class_is_reported_until_it_exists(scene):
    scene.set_spec(ingress={"host": "bar.example.com"})
    await settle(scene)
    scene.server.get("Ingress", "bars", "night-owl")["spec"]["ingressClassName"] = "nginx"
    scene.observer.expect_changes()
    (fault,) = (await scene.observe()).observed.route_faults
    assert "IngressClass nginx, which does not exist" in fault
    scene.server.put({"kind": "IngressClass", "metadata": {"namespace": "bars", "name": "nginx"}})
    scene.clock_s += CONFLICT_RECHECK_S
    assert (await scene.observe()).observed.route_faults == ()


def site_certificate(*names, age_days=0):
    issued = utc_now() - datetime.timedelta(days=age_days)
    authority = make_authority("ca", issued)
    return make_leaf(authority, "bar.example.com", names, issued)


async def tls_faults(scene, certificate, key):
    files = {"tls.crt": certificate, "tls.key": key}
    data = {name: base64.b64encode(pem).decode() for name, pem in files.items()}
    metadata = {"namespace": "bars", "name": "site"}
    scene.server.put({"kind": "Secret", "metadata": metadata, "data": data})
    scene.clock_s += RECHECK_MISSING_S
    return " ".join((await scene.observe()).observed.route_faults)


async def test_unusable_tls_secret_is_reported_until_it_is_replaced(scene):
    scene.set_spec(ingress={"host": "bar.example.com", "tlsSecretName": "site"})
    site, other = site_certificate("bar.example.com"), site_certificate("other.example.com")
    assert "tls.crt is not" in await tls_faults(scene, site.key_pem, site.certificate_pem)
    assert "tls.key is not" in await tls_faults(scene, site.certificate_pem, b"")
    assert "does not match" in await tls_faults(scene, site.certificate_pem, other.key_pem)
    assert await tls_faults(scene, site.certificate_pem + other.certificate_pem, site.key_pem) == ""


async def test_certificate_that_browsers_reject_is_reported_until_it_is_replaced(scene):
    scene.set_spec(ingress={"host": "bar.example.com", "tlsSecretName": "site"})

    async def faults(*names, age_days=0):
        site = site_certificate(*names, age_days=age_days)
        return await tls_faults(scene, site.certificate_pem, site.key_pem)

    assert "expired on" in await faults("bar.example.com", age_days=366)
    assert "not valid until" in await faults("bar.example.com", age_days=-1)
    assert "no DNS name" in await faults()
    for name in ("example.com", "*.com", "*.bar.example.com"):
        assert f"is for {name}, not for bar.example.com" in await faults(name)
    assert await faults("example.com", "*.Example.com", age_days=364) == ""


async def test_endpoints_left_by_a_selector_on_the_leader_service_are_reported(scene):
    labels = {
        "kubernetes.io/service-name": "night-owl-leader",
        "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io",
    }
    metadata = {"namespace": "bars", "name": "night-owl-leader-x", "labels": labels}
    scene.server.put({"kind": "EndpointSlice", "metadata": metadata})
    (fault,) = (await scene.observe()).observed.route_faults
    assert fault.endswith("delete service night-owl-leader")


@pytest.mark.parametrize(
    ("plural", "change", "is_checked"),
    [
        ("endpointslices", {"ports": [{"port": 8088}]}, True),
        ("endpointslices", {"metadata": {"labels": {"kubernetes.io/service-name": "x"}}}, True),
        ("endpointslices", {"endpoints": [{}], "metadata": {"annotations": {"term": "2"}}}, False),
        ("ingresses", {"spec": {"ingressClassName": "nginx"}}, True),
        ("ingresses", {"status": {"loadBalancer": {}}}, False),
        ("poddisruptionbudgets", {"spec": {"maxUnavailable": 3}}, True),
        ("pods", {"spec": {"nodeName": "node1"}}, False),
    ],
)
def test_an_edit_triggers_a_drift_check_but_a_routine_update_does_not(plural, change, is_checked):
    memo = kopf.Memo()
    assert not needs_drift_check(plural, None, kopf.Body({}), memo)
    assert needs_drift_check(plural, "MODIFIED", kopf.Body(change), memo) is is_checked
