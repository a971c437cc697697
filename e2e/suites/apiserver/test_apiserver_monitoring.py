"""The operator's dashboard, checked against a real operator and a real Prometheus."""

import contextlib
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest
from test_apiserver_operator import change, create, wait_until_ready

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.monitoring.fault_record import FaultRecord
from bitebyte_e2e.monitoring.panel_checks import panel_violations, query_series
from bitebyte_e2e.monitoring.prometheus import Target, running_prometheus
from bitebyte_e2e.waiting import wait_until
from bitebyte_monitoring.alerts import GROUPS
from bitebyte_monitoring.boards.operator import OPERATOR
from bitebyte_monitoring.expressions import OPERATORS
from bitebyte_monitoring.faults import Fault
from bitebyte_monitoring.panels import Panel
from bitebyte_monitoring.rules import rules_document

pytestmark = pytest.mark.part("apiserver-and-tooling", order=7)


by_title = pytest.mark.parametrize("panel", OPERATOR.panels, ids=lambda panel: panel.title)


@pytest.fixture(scope="module")
def record(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[FaultRecord]:
    """Records metrics while a cluster grows from one member to seven and the operator is killed."""
    folder = tmp_path_factory.mktemp("monitoring")
    with (
        FakeKubelets(api_server, "default", "watched", network=60).running() as machines,
        running_operator(operator_kubeconfig, folder / "operator.log") as operator,
        running_prometheus(
            folder,
            [Target(f"127.0.0.1:{operator.port}", OPERATORS, "operator-1", {})],
            rules_document(GROUPS),
        ) as prometheus,
    ):
        operator.wait_until_leading()
        create(api_server, "watched", replicas=1)
        wait_until_ready(api_server, machines, "watched", voters=1)
        wait_until(prometheus.are_targets_up, what="the operator is seen")
        record = FaultRecord(prometheus)

        @contextlib.contextmanager
        def grows() -> Generator[None]:
            # Scaling to 3 takes two seconds, too short for a scrape interval of one second.
            change(api_server, "watched", replicas=7)
            wait_until_ready(api_server, machines, "watched", voters=7)
            yield

        @contextlib.contextmanager
        def dies() -> Generator[None]:
            operator.kill()
            yield

        record.inject(Fault.SPEC_CHANGED, grows())
        record.inject(Fault.OPERATOR_STOPPED, dies())
        yield record


@by_title
def test_every_dashboard_query_returns_data(record: FaultRecord, panel: Panel) -> None:
    for query in panel.queries:
        assert query_series(record, query, record.whole), query.expr


@by_title
def test_panel_reacts_only_to_the_faults_that_it_declares(
    record: FaultRecord, panel: Panel
) -> None:
    assert panel_violations(record, panel) == []
