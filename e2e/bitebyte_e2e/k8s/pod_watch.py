"""Reports the node containers that crash or give up, which the kubelet restarts silently."""

import contextlib
import threading
from collections.abc import Callable, Collection, Generator
from pathlib import Path
from typing import Final

import httpx

from bitebyte_e2e.k8s.api import Api, Json
from bitebyte_e2e.nodes.node_deaths import STOPPED_CODES, last_lines, report_death

_SELECTOR: Final = "app.kubernetes.io/name=bitebyte"
_CONTAINER: Final = "node"
_ENDED_FROM_OUTSIDE: Final = (*STOPPED_CODES, 128, 137, 143, 255)
"""The exit codes after a stop, a deletion during startup, SIGKILL, SIGTERM or a power loss. A
pod's status does not show whether the test or the kubelet sent a signal."""
_WATCH_S: Final = 3
"""The length of one watch request, and so the longest wait for the thread to end."""
_RETRY_S: Final = 1
"""The pause after a failed watch request."""


class PodWatch:
    """Follows the members' pods, so that it also sees a death in a pod that is deleted later."""

    def __init__(self, is_own: Callable[[str], bool]) -> None:
        """`is_own` selects namespaces: several test processes may share the cluster."""
        self.expected_exits: Collection[int] = ()
        """The exit codes that do not count as an unplanned death."""
        self._is_own = is_own
        self._seen = set[str]()

    def check(self, api: Api, pod: Json) -> None:
        """Reports each exit of the pod's node once, unless it was planned."""
        name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
        statuses = pod.get("status", {}).get("containerStatuses", ())
        for status in (one for one in statuses if one["name"] == _CONTAINER):
            for state in ("lastState", "state"):
                ended = status.get(state, {}).get("terminated")
                if ended is None or (container := ended.get("containerID", "")) in self._seen:
                    continue
                self._seen.add(container)
                if self._is_own(namespace) and not self._is_planned(ended):
                    said = api.logs(name, namespace, _CONTAINER, previous=state == "lastState")
                    how = f"exited with code {ended['exitCode']} ({ended.get('reason')})"
                    report_death(container, f"{namespace}/{name} {how}:\n{last_lines(said)}")

    def _is_planned(self, ended: Json) -> bool:
        codes = (*_ENDED_FROM_OUTSIDE, *self.expected_exits)
        return ended["exitCode"] in codes and ended.get("reason") != "OOMKilled"


@contextlib.contextmanager
def watching_pods(kubeconfig: Path, is_own: Callable[[str], bool]) -> Generator[PodWatch]:
    """Runs a `PodWatch` in a background thread, and stops it on exit."""
    watch, stopping = PodWatch(is_own), threading.Event()

    def follow(api: Api) -> None:
        while not stopping.is_set():
            try:
                for pod in api.watch("Pod", _SELECTOR, seconds=_WATCH_S):
                    watch.check(api, pod)
            except httpx.HTTPError:  # Some tests stop the API server.
                stopping.wait(_RETRY_S)

    with contextlib.closing(Api(kubeconfig)) as api:
        thread = threading.Thread(target=follow, args=(api,), daemon=True)
        thread.start()
        try:
            yield watch
        finally:
            stopping.set()
            thread.join()
