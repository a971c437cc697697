"""Tests the reconcile loop of one BarCluster: its steps, metrics, logs and traces."""

from controller_scene import BAR, KEY, ControllerScene, series_of
from fake_api_server import Refused
from structlog.testing import capture_logs

from bitebyte_operator.tracing import trace_labels


async def test_new_cluster_gets_an_id_a_finalizer_and_its_objects(
    operator: ControllerScene,
) -> None:
    operator.server.put(BAR)
    await operator.work_until(lambda: operator.server.get("StatefulSet", *KEY))
    found = operator.server.get("BarCluster", *KEY)
    assert found is not None
    assert found["metadata"]["finalizers"] == ["bitebyte.io/operator"]
    assert int(found["status"]["clusterID"]) > 0
    await operator.work_until(lambda: operator.reconcile_count("success") >= 3)
    steps = series_of(operator.metrics, "bitebyte_operator_steps_total")
    assert (steps["LatchClusterId"], steps["AddFinalizer"], steps["ApplyObjects"]) == (1, 1, 1)


async def test_reconciliation_with_a_step_exports_a_trace_that_its_logs_reference(
    operator: ControllerScene,
) -> None:
    operator.server.put(BAR)
    with capture_logs(processors=[lambda _, __, event: event | trace_labels()]) as lines:
        await operator.work_until(lambda: len(operator.spans("reconcile BarCluster")) >= 3)
    passes = operator.spans("reconcile BarCluster")
    applying = passes[2]
    attributes = applying.attributes or {}
    assert attributes["bitebyte.step"] == "ApplyObjects"
    assert attributes["bitebyte.barcluster.name"] == "night-owl"
    assert [link.context.span_id for link in applying.links] == [passes[1].context.span_id]
    inside = [
        span for span in operator.spans("patch statefulsets") if span.parent == applying.context
    ]
    assert len(inside) == 1
    ids = [line["trace_id"] for line in lines if line["event"] == "step.begun"]
    assert ids[2] == f"{applying.context.trace_id:032x}"


async def test_idle_reconciliation_exports_no_trace(operator: ControllerScene) -> None:
    operator.server.put(BAR | {"spec": {**BAR["spec"], "paused": True}})
    await operator.work_until(lambda: operator.reconcile_count("success") >= 4)
    rules = [
        (span.attributes or {})["bitebyte.step"] for span in operator.spans("reconcile BarCluster")
    ]
    assert "Wait" not in rules


async def test_failed_reconciliation_is_traced_and_retried(operator: ControllerScene) -> None:
    def fail(method: str, path: str) -> None:
        if path.endswith("statefulsets/night-owl"):
            raise Refused(503, "ServiceUnavailable")

    operator.server.before = fail
    operator.server.put(BAR)
    await operator.work_until(lambda: operator.reconcile_count("error"))
    (body, *_) = operator.spans("reconcile BarCluster")
    assert (body.attributes or {})["error.type"] == "KubeUnavailable"
    assert not body.status.is_ok
    assert series_of(operator.metrics, "bitebyte_barcluster_generation_lag") == {"": 1}
    operator.server.before = lambda method, path: None
    await operator.work_until(lambda: operator.reconcile_count("success"))


async def test_operator_without_the_lease_writes_nothing(operator: ControllerScene) -> None:
    operator.server.put(BAR)
    operator.may_act = False
    await operator.work_until(lambda: operator.reconcile_count("conflict"))
    assert operator.server.writes == []


async def test_operator_stops_writing_when_it_loses_the_lease_during_a_step(
    operator: ControllerScene,
) -> None:
    """A step can make a dozen writes, and another operator can take over within seconds."""

    def lose_the_lease(method: str, path: str) -> None:
        if method != "GET" and path.endswith("configmaps/night-owl-config"):
            operator.may_act = False

    operator.server.before = lose_the_lease
    operator.server.put(BAR)
    await operator.work_until(lambda: not operator.may_act and operator.reconcile_count("conflict"))
    assert operator.server.writes[-1][1].endswith("configmaps/night-owl-config")


async def test_deleted_cluster_leaves_no_metrics(operator: ControllerScene) -> None:
    await operator.work_until(lambda: ("GET", PATH) in operator.server.calls)
    # The series exist from before that request until the operator has read its response.
    await operator.work_until(lambda: b"night-owl" not in operator.metrics.exposition()[0])
    assert not operator.server.writes


PATH = "apis/bitebyte.io/v1alpha1/namespaces/bars/barclusters/night-owl"
