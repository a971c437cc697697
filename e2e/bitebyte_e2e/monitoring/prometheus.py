"""Runs a real Prometheus that scrapes the nodes every second."""

import contextlib
import json
import math
import re
import subprocess
from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import httpx

from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

SCRAPE_INTERVAL: Final = "1s"

RATE_WINDOW_S: Final = 4
"""Four scrapes, as Grafana takes it."""

_VARIABLES: Final = {
    "namespace": ".*",
    "barcluster": ".*",
    "instance": ".*",
    "__rate_interval": f"{RATE_WINDOW_S}s",
    "__interval": "1s",
    "__range": "60s",
}
"""What Grafana puts in for a reader who has chosen everything, at this scrape interval."""

Labels = Mapping[str, str]


@dataclass(frozen=True)
class Target:
    """Where a program shows its metrics, and the labels that its series get."""

    address: str
    job: str
    instance: str
    labels: Mapping[str, str]


@dataclass(frozen=True)
class Series:
    """One line of an answer."""

    labels: Labels
    values: tuple[float, ...]
    """In order; one for each second where there was one."""
    times_s: tuple[float, ...]


class QueryRefused(AssertionError):
    """Prometheus did not understand, or had something to say about the query."""


class Prometheus:
    """A running server."""

    def __init__(self, url: str) -> None:
        self.url = url
        self._http = httpx.Client(base_url=url, timeout=DEADLINE_S)

    def close(self) -> None:
        self._http.close()

    def is_ready(self) -> bool:
        try:
            return self._http.get("/-/ready").status_code == 200
        except httpx.TransportError:
            return False

    def query_range(self, expr: str, *, start_s: float, end_s: float) -> list[Series]:
        """What a panel would draw: a value for each whole second within, at least for the last one
        before `end_s`. So whatever one query has shown, a later one over more time shows too.

        Variables of Grafana may be in the query. Values that are no numbers are left out. Raises
        QueryRefused, also for a mere warning.
        """
        last_s = math.floor(end_s)
        parameters = {
            "query": without_variables(expr),
            "start": str(min(math.ceil(start_s), last_s)),
            "end": str(last_s),
            "step": "1",
        }
        answer = self._ask("query_range", parameters)
        found = [_series(one["metric"], one["values"]) for one in answer["result"]]
        return [series for series in found if series.values]

    def alerts(self) -> list[dict[str, Any]]:
        """Those of this moment, with the texts that their receivers get."""
        return self._ask("alerts", {})["alerts"]

    def rule_names(self) -> set[str]:
        """Of the alerts, and of what is kept for them."""
        groups = self._ask("rules", {})["groups"]
        return {rule["name"] for group in groups for rule in group["rules"]}

    def label_values(self, label: str, selector: str) -> list[str]:
        """As a variable of a board asks for them."""
        parameters = {"match[]": without_variables(selector)}
        return self._ask(f"label/{label}/values", parameters)

    def are_targets_up(self) -> bool:
        """Whether the last scrape of each worked."""
        targets = self._ask("targets", {"state": "active"})["activeTargets"]
        return bool(targets) and all(target["health"] == "up" for target in targets)

    def _ask(self, path: str, parameters: dict[str, str]) -> Any:
        answer = self._http.get(f"/api/v1/{path}", params=parameters).json()
        if answer["status"] != "success" or answer.get("warnings") or answer.get("infos"):
            raise QueryRefused(f"{parameters}: {json.dumps(answer)[:500]}")
        return answer["data"]


def without_variables(expr: str) -> str:
    """The query as Grafana sends it."""
    return re.sub(r"\$(\w+)", lambda name: _VARIABLES[name[1]], expr)


def _series(labels: Labels, values: Sequence[tuple[float, str]]) -> Series:
    found = [(time_s, float(value)) for time_s, value in values if math.isfinite(float(value))]
    return Series(labels, tuple(value for _, value in found), tuple(time_s for time_s, _ in found))


def _configuration(targets: Sequence[Target], alertmanagers: Sequence[str]) -> dict[str, Any]:
    jobs = sorted({target.job for target in targets})
    return {
        "global": {"scrape_interval": SCRAPE_INTERVAL, "evaluation_interval": SCRAPE_INTERVAL},
        "rule_files": ["rules.json"],
        "alerting": {"alertmanagers": [{"static_configs": [{"targets": list(alertmanagers)}]}]},
        "scrape_configs": [
            {
                "job_name": job,
                "static_configs": [
                    {
                        "targets": [target.address],
                        "labels": {"instance": target.instance, **target.labels},
                    }
                    for target in targets
                    if target.job == job
                ],
            }
            for job in jobs
        ],
    }


@contextlib.contextmanager
def running_prometheus(
    folder: Path,
    targets: Sequence[Target],
    rules: Mapping[str, Any],
    *,
    alertmanagers: Sequence[str] = (),
) -> Generator[Prometheus]:
    """A server for the length of a `with`, with these rules; its data stays in the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "rules.json").write_text(json.dumps(rules))
    (folder / "prometheus.json").write_text(json.dumps(_configuration(targets, alertmanagers)))
    (port,) = free_ports(1)
    with (folder / "prometheus.log").open("ab") as log:
        process = subprocess.Popen(
            [
                "prometheus",
                f"--config.file={folder / 'prometheus.json'}",
                f"--storage.tsdb.path={folder / 'data'}",
                f"--web.listen-address=127.0.0.1:{port}",
                "--enable-feature=exemplar-storage",
                "--query.lookback-delta=3s",
            ],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=subprocess.STDOUT,
        )
    prometheus = Prometheus(f"http://127.0.0.1:{port}")
    try:
        wait_until(prometheus.is_ready, what=f"Prometheus ({folder})")
        yield prometheus
    finally:
        prometheus.close()
        process.terminate()
        process.wait(DEADLINE_S)
