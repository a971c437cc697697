"""Every operation completes even if the operator crashes between any two API calls."""

import asyncio
from pathlib import Path

import pytest
from test_apiserver_operator import change, condition, create, delete, status_of

from bitebyte_e2e.apiserver.api_server import ApiServer
from bitebyte_e2e.apiserver.crashing_operator import CrashingOperator, crashing_operators
from bitebyte_e2e.apiserver.fake_kubelets import FakeKubelets
from bitebyte_e2e.apiserver.operator_process import running_operator
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("apiserver-and-tooling", order=6)


NAME = "mortal"
IMAGE = "example.com/bitebyte-app:2"
DEATHS_MIN = 3
"""The minimum number of crashes per operation. The shortest operation writes one step and two
status updates, because a fast cluster is ready before anything else is due."""


class Scenario:
    """Drives one cluster with operators that crash repeatedly."""

    def __init__(
        self, api_server: ApiServer, machines: FakeKubelets, operators: CrashingOperator
    ) -> None:
        self._api_server = api_server
        self._machines = machines
        self._operators = operators

    async def until_ready(
        self, what: str, *, voters: int, image: str = "", removed: int = 0
    ) -> None:
        def is_ready() -> bool:
            self._machines.raise_failure()
            status = status_of(self._api_server, NAME)
            images = {pod["spec"]["containers"][0]["image"] for pod in self._machines.pods()}
            return (
                condition(self._api_server, NAME, "Ready").get("status") == "True"
                and status["voters"] == voters == len(self._machines.pods())
                and (not image or images == {image})
                and len(self._machines.bar.removed) >= removed
            )

        lives = await self._operators.work_until(
            is_ready,
            what=lambda: f"{what}: {status_of(self._api_server, NAME)}",
            timeout_s=DEADLINE_S,
        )
        print(f"{what}: {lives} operators died")
        assert lives >= DEATHS_MIN


@pytest.mark.timeout(4 * DEADLINE_S)
def test_every_operation_completes_although_each_operator_crashes_after_one_write(
    api_server: ApiServer, operator_kubeconfig: Path, tmp_path: Path
) -> None:
    async def run_scenario(machines: FakeKubelets) -> None:
        async with crashing_operators(api_server, "default", NAME) as operators:
            machines.bar.after_change = operators.crash
            story = Scenario(api_server, machines, operators)
            create(api_server, NAME)
            await story.until_ready("create", voters=3)
            change(api_server, NAME, replicas=5)
            await story.until_ready("3 to 5", voters=5)
            change(api_server, NAME, image=IMAGE)
            await story.until_ready("upgrade", voters=5, image=IMAGE)
            for path in (f"persistentvolumeclaims/data-{NAME}-1", f"pods/{NAME}-1"):
                api_server.call("DELETE", f"/api/v1/namespaces/default/{path}")
            await story.until_ready("a lost volume", voters=5, removed=1)
            machines.bar.lead(f"{NAME}-4")  # Scaling down removes this member first.
            change(api_server, NAME, replicas=3)
            await story.until_ready("5 to 3", voters=3)

    with FakeKubelets(api_server, "default", NAME, network=8).running() as machines:
        asyncio.run(run_scenario(machines))
        assert len(machines.bar.bootstraps) == 1
        assert len(machines.bar.removed) == 3
        with running_operator(operator_kubeconfig, tmp_path / "operator.log"):
            delete(api_server, NAME)
