import contextlib
import signal
import subprocess
import sys
from collections.abc import Generator
from pathlib import Path

import httpx

from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.k8s.polling import poll_until
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.metrics.catalogue import RECONCILE_START


class OperatorProcess:
    def __init__(self, kubeconfig: Path, log_file: Path, **options: str) -> None:
        (self.port,) = free_ports(1)
        environment = child_environment() | {
            "KUBECONFIG": str(kubeconfig),
            "BITEBYTE_OPERATOR_NAMESPACE": "operators",
            "BITEBYTE_OPERATOR_WATCH_NAMESPACES": "default",
            "BITEBYTE_OPERATOR_HTTP_LISTEN": f"127.0.0.1:{self.port}",
            **{f"BITEBYTE_OPERATOR_{name.upper()}": value for name, value in options.items()},
        }
        self.log_file = log_file
        with log_file.open("ab") as log:
            self.process = subprocess.Popen(
                [sys.executable, "-m", "bitebyte_operator"],
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    def _scrape(self) -> list[str]:
        # Plain HTTP: loading the CA bundle for every poll would keep a core busy.
        url = f"http://127.0.0.1:{self.port}/metrics"
        try:
            return httpx.get(url, timeout=DEADLINE_S, verify=False).text.splitlines()
        except httpx.TransportError:
            return []

    def metric(self, name: str) -> float | None:
        """Returns the value of an unlabelled metric, or None if the operator does not respond."""
        lines = (line.split() for line in self._scrape())
        return next((float(line[1]) for line in lines if line[0] == name), None)

    @property
    def is_idle(self) -> bool:
        """Whether the operator responds and has no reconciliation in progress."""
        lines = self._scrape()
        return bool(lines) and not any(line.startswith(RECONCILE_START.name) for line in lines)

    @property
    def is_leading(self) -> bool:
        """Whether the operator holds the leader election Lease."""
        return self.metric("bitebyte_operator_is_leader") == 1

    def wait_until_leading(self, timeout_s: float = DEADLINE_S) -> None:
        """Waits until the operator holds the Lease. Raises WaitExpired, or AssertionError if it
        exits."""
        poll_until(
            lambda: self.assert_runs() and self.is_leading,
            what=f"the operator leads ({self.log_file})",
            timeout_s=timeout_s,
        )

    def assert_runs(self) -> bool:
        assert self.process.poll() is None, f"the operator ended: {self.log_file}"
        return True

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def stop(self) -> int:
        """Stops the operator with SIGTERM, as Kubernetes does, and returns its exit code."""
        self.process.send_signal(signal.SIGTERM)
        return self.process.wait(DEADLINE_S)


@contextlib.contextmanager
def running_operator(
    kubeconfig: Path, log_file: Path, **options: str
) -> Generator[OperatorProcess]:
    operator = OperatorProcess(kubeconfig, log_file, **options)
    try:
        yield operator
    finally:
        if operator.process.poll() is None:
            try:
                operator.stop()
            except subprocess.TimeoutExpired:
                operator.kill()
                raise
