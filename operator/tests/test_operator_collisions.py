"""If two clusters claim the same name, one keeps it and the other reports the owner."""

from typing import Any

import pytest
from cluster_scene import Scene
from decide_builders import barcluster, message, observation, pods, reasons, settled, voters
from fake_api_server import Refused
from msgspec.structs import replace
from test_operator_observe import names, settle

from bitebyte_operator.decide.collisions import find_collision
from bitebyte_operator.kube import path_of
from bitebyte_operator.model.admin_requests import AdminRequests
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Route
from bitebyte_operator.model.steps import ApplyObjects, SetReplicas
from bitebyte_operator.resources.ingress import build_ingress
from bitebyte_operator.resources.naming import Naming
from bitebyte_operator.routes import LISTING_AGE_S_MAX, RouteRegistry

HOST = "bar.example.com"
NEVER = float("inf")


def route(name: str, created_s: float = NEVER, kind: str = "Ingress", host: str = HOST) -> Route:
    return Route(kind=kind, cluster=(name, "bar"), names=(f"host {host}",), created_s=created_s)


def cluster_in(namespace: str, **ingress: Any) -> BarCluster:
    return replace(barcluster(ingress={"host": HOST, **ingress}), namespace=namespace)


def put_ingress(scene: Scene, cluster: BarCluster, year: int = 2025) -> None:
    assert cluster.spec.ingress is not None
    ingress = build_ingress(Naming(cluster), cluster.spec.ingress)
    ingress["metadata"]["creationTimestamp"] = f"{year}-01-01T00:00:00Z"
    scene.server.put(ingress)


@pytest.mark.parametrize(
    ("wanted", "existing", "is_withheld"),
    [
        (route("own"), [route("other", 1)], True),
        (route("own"), [route("other", 1, "HTTPRoute")], True),
        (route("own"), [route("own", 1, host="old.example.com"), route("other", 2)], True),
        (route("own"), [route("own", 2), route("other", 1)], True),
        (route("own"), [route("own", 1), route("other", 2)], None),
        (route("own"), [route("own", 2), route("other", 1, "HTTPRoute")], True),
        (route("own"), [route("own", 2), route("other", NEVER, "HTTPRoute")], None),
        (route("own"), [route("own", 1, "HTTPRoute")], None),
        (
            route("own", 2, "HTTPRoute"),
            [route(name, at, "HTTPRoute") for name, at in (("own", 2), ("other", 1))],
            False,
        ),
    ],
    ids=[
        "new cluster",
        "host of a gateway route",
        "older cluster edited",
        "newer duplicate",
        "older duplicate",
        "older gateway route",
        "gateway route edited to take the host",
        "own gateway route",
        "two gateway routes",
    ],
)
def test_existing_route_keeps_its_host_in_a_collision(
    wanted: Route, existing: list[Route], is_withheld: bool | None
) -> None:
    found = find_collision(wanted, existing)
    assert (found and found.is_withheld) == is_withheld


def test_a_collision_names_the_owner_and_does_not_block_scaling() -> None:
    collision = find_collision(route("own"), [route("production", 1)])
    found = settled(observed=replace(observation(), collision=collision))
    assert reasons(found)["Ready"] == ("False", "RouteConflict")
    assert f"host {HOST} belongs to BarCluster production/bar" in message(found, "Ready")
    small = replace(observation(pods(1), voters(1)), collision=collision)
    assert isinstance(settled(observed=small).step, SetReplicas)


async def test_a_host_is_reserved_before_its_ingress_exists_and_until_its_cluster_is_gone(
    scene: Scene,
) -> None:
    routes = RouteRegistry(scene.kube, (), lambda: 0.0)
    assert await routes.check(cluster_in("first")) is None
    assert await routes.check(cluster_in("second", host="BAR.example.com"))
    routes.forget(("first", "night-owl"))
    assert await routes.check(cluster_in("second")) is None


async def test_shared_tls_secret_collides_only_if_cert_manager_issues_it(scene: Scene) -> None:
    for annotations, is_taken in (({}, False), ({"cert-manager.io/issuer": "ca"}, True)):
        routes = RouteRegistry(scene.kube, (), lambda: 0.0)
        tls = {"tlsSecretName": "tls", "annotations": annotations}
        await routes.check(cluster_in("bars", **tls))
        second = replace(cluster_in("bars", host="other.example.com", **tls), name="second")
        assert bool(await routes.check(second)) is is_taken


async def test_the_newer_of_two_existing_ingresses_is_deleted_until_the_host_is_free(
    scene: Scene,
) -> None:
    put_ingress(scene, cluster_in("production"))
    scene.set_spec(ingress={"host": HOST})
    shared = AdminRequests(skip_reference_checks="spec.ingress.host")
    scene.cluster = replace(scene.cluster, requests=shared)
    await settle(scene)

    scene.cluster = replace(scene.cluster, requests=AdminRequests())
    found = await scene.observe()
    await scene.execute(ApplyObjects(found.observed.objects_that_differ, 3), found)
    assert scene.server.get("Ingress", "bars", "night-owl") is None
    assert (await scene.observe()).observed.objects_that_differ == ()

    del scene.server.objects[path_of("Ingress", "production", "night-owl")]
    scene.clock_s += LISTING_AGE_S_MAX
    freed = (await scene.observe()).observed
    assert (names(freed.objects_that_differ), freed.drift) == ({"Ingress night-owl"}, ())


async def test_a_failed_listing_postpones_only_the_ingress(scene: Scene) -> None:
    def fail(_: str, path: str) -> None:
        if path.endswith("/ingresses"):
            raise Refused(503, "ServiceUnavailable")

    scene.set_spec(ingress={"host": HOST})
    scene.server.before = fail
    missing = names((await scene.observe()).observed.objects_that_differ)
    assert "StatefulSet night-owl" in missing
    assert "Ingress night-owl" not in missing
    scene.server.before = lambda method, path: None
    scene.clock_s += LISTING_AGE_S_MAX
    assert "Ingress night-owl" in names((await scene.observe()).observed.objects_that_differ)


async def test_no_pod_is_started_on_the_volume_of_another_application(scene: Scene) -> None:
    labels = {"app.kubernetes.io/name": "wiki"}
    metadata = {"namespace": "bars", "name": "data-night-owl-0", "labels": labels}
    scene.server.put({"kind": "PersistentVolumeClaim", "metadata": metadata})
    found = (await scene.observe()).observed
    assert "StatefulSet night-owl" not in names(found.objects_that_differ)
    [reported] = found.objects_in_the_way
    assert "PVC data-night-owl-0" in reported
    assert "belongs to the application wiki" in reported


PARENTS = [{"name": "public"}]


def put_http_route(scene: Scene, namespace: str, host: str, year: int) -> None:
    labels = {"app.kubernetes.io/name": "bitebyte", "app.kubernetes.io/instance": "night-owl"}
    metadata = {"namespace": namespace, "name": "night-owl", "labels": labels}
    metadata["creationTimestamp"] = f"{year}-01-01T00:00:00Z"
    spec = {"hostnames": [host], "parentRefs": PARENTS}
    scene.server.put({"kind": "HTTPRoute", "metadata": metadata, "spec": spec})


def route_spec(scene: Scene, namespace: str) -> dict[str, Any]:
    return scene.server.objects[path_of("HTTPRoute", namespace, "night-owl")]["spec"]


async def test_the_newer_http_route_is_detached_until_the_host_is_free_unless_paused(
    scene: Scene,
) -> None:
    put_http_route(scene, "production", HOST, 2024)
    put_http_route(scene, "bars", HOST, 2025)
    scene.set_spec(paused=True)
    await scene.observe()
    assert route_spec(scene, "bars")["parentRefs"] == PARENTS

    scene.set_spec(paused=False)
    collision = (await scene.observe()).observed.collision
    assert "parentRefs" not in route_spec(scene, "bars")
    reported = message(settled(observed=replace(observation(), collision=collision)), "Ready")
    assert "belongs to BarCluster production/night-owl" in reported
    assert "detached" in reported

    del scene.server.objects[path_of("HTTPRoute", "production", "night-owl")]
    scene.clock_s += LISTING_AGE_S_MAX
    assert (await scene.observe()).observed.collision is None
    assert route_spec(scene, "bars")["parentRefs"] == PARENTS


async def test_an_older_http_route_edited_to_a_taken_host_loses_even_after_an_operator_restart(
    scene: Scene,
) -> None:
    async def check(namespace: str) -> Any:
        restarted = RouteRegistry(scene.kube, (), lambda: 0.0)
        return await restarted.check(replace(barcluster(), namespace=namespace))

    put_http_route(scene, "older", "old.example.com", 2024)
    put_http_route(scene, "newer", HOST, 2025)
    assert (await check("older"), await check("newer")) == (None, None)
    route_spec(scene, "older")["hostnames"] = [HOST]
    assert await check("newer") is None
    assert (await check("older")).other.cluster == ("newer", "night-owl")
    assert "parentRefs" not in route_spec(scene, "older")
    assert route_spec(scene, "newer")["parentRefs"] == PARENTS


async def test_an_http_route_that_cannot_be_detached_is_reported_as_still_serving(
    scene: Scene,
) -> None:
    def forbid(method: str, path: str) -> None:
        if method == "PATCH" and "/httproutes/" in path:
            raise Refused(403, "Forbidden")

    put_http_route(scene, "production", HOST, 2024)
    put_http_route(scene, "bars", HOST, 2025)
    scene.server.before = forbid
    collision = (await scene.observe()).observed.collision
    found = settled(observed=replace(observation(), collision=collision))
    assert "guests may reach the wrong cluster" in message(found, "Ready")
