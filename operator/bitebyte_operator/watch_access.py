"""Checks that BarClusters can be watched, and in which namespaces.

kopf looks for the CRD only at startup. If it is missing then, kopf runs on without a watch. A watch
that has started fails when the CRD is deleted, which ends the process.

Deleting a namespace also deletes the operator's Role there. One refused watch ends the process, so
such a namespace is left out, or it would stop the operator for every other namespace too.
"""

import asyncio
import contextlib
from typing import Final

import structlog

from bitebyte_operator.kube import Kube, KubeError, KubeForbidden, KubeNotFound
from bitebyte_operator.metrics import catalogue
from bitebyte_operator.metrics.recording import Metrics

log = structlog.get_logger()

CRD_MISSING: Final = "the CRD barclusters.bitebyte.io is not installed"
ALL_FORBIDDEN: Final = "every namespace in watchNamespaces is deleted or lacks the operator's Role"
RETRY_S: Final = 2.0
CRD_CHECK_S: Final = 10.0
NAMESPACE_CHECK_S: Final = 5.0
"""Each check costs one request per skipped namespace."""
UNREPORTED_CHECKS_MAX: Final = 6
"""A new watch may need several retries on an overloaded API server."""


class WatchMissing(Exception):
    """BarClusters are not being watched, and only a restart can change that."""


class WatchAccess:
    """Checks `namespaces`. If that is empty, the operator watches all and skips none."""

    def __init__(self, kube: Kube, namespaces: tuple[str, ...], metrics: Metrics) -> None:
        self._kube = kube
        self.configured = namespaces
        self._metrics = metrics
        self._skipped: tuple[str, ...] = ()
        self._has_watch_reported = False
        self.problem = ""
        """A readiness error, or an empty string."""

    def note_watch_event(self) -> None:
        self._has_watch_reported = True

    async def wait_until_possible(self) -> None:
        """Waits for a namespace and the CRD. The Lease and the watches report any other error."""
        while problem := await self._find_problem():
            if problem != self.problem:
                if problem == CRD_MISSING:
                    log.error("operator.waits_for_crd", reason=problem)
                else:
                    log.error("operator.waits_for_namespace", reason=problem)
            self.problem = problem
            await asyncio.sleep(RETRY_S)
        self.problem = ""

    async def choose(self) -> tuple[str, ...]:
        """Returns the namespaces to watch, and reports the others. Raises WatchMissing if none is
        left, because an empty result would mean all namespaces."""
        for namespace in self.configured:
            if isinstance(error := await self._list_error(namespace), KubeForbidden):
                log.error("operator.namespace_skipped", namespace=namespace, reason=str(error))
                self._skipped += (namespace,)
        self._metrics.series(catalogue.SKIPPED_NAMESPACES).set(len(self._skipped))
        allowed = tuple(name for name in self.configured if name not in self._skipped)
        if self._skipped and not allowed:
            raise WatchMissing(ALL_FORBIDDEN)
        return allowed

    async def guard_crd(self) -> None:
        """Runs until it is cancelled. Raises WatchMissing if kopf may have missed the CRD."""
        unreported = 0
        while not self._has_watch_reported:
            if await self._find_problem() == CRD_MISSING:
                raise WatchMissing(CRD_MISSING)
            if unreported >= UNREPORTED_CHECKS_MAX:
                raise WatchMissing("BarClusters exist, but no watch has reported them")
            await asyncio.sleep(CRD_CHECK_S)
            with contextlib.suppress(KubeError):
                unreported += not self._has_watch_reported and await self._has_clusters()
        await asyncio.Event().wait()

    async def guard_namespaces(self) -> None:
        """Runs until it is cancelled. Raises WatchMissing when a skipped namespace is back, because
        kopf cannot add a namespace while it runs."""
        while True:
            await asyncio.sleep(NAMESPACE_CHECK_S)
            for namespace in self._skipped:
                if await self._list_error(namespace) is None:
                    raise WatchMissing(f"namespace {namespace} can be watched again")

    async def _find_problem(self) -> str:
        """Asks the first namespace that is not forbidden, as only that can tell about the CRD."""
        for namespace in self.configured or ("",):
            if not isinstance(error := await self._list_error(namespace), KubeForbidden):
                return CRD_MISSING if isinstance(error, KubeNotFound) else ""
        return ALL_FORBIDDEN if self.configured else ""

    async def _has_clusters(self) -> bool:
        for namespace in self.configured or ("",):
            with contextlib.suppress(KubeForbidden):
                if await self._kube.list("BarCluster", namespace):
                    return True
        return False

    async def _list_error(self, namespace: str) -> KubeError | None:
        try:
            await self._kube.list("BarCluster", namespace, selector="bitebyte.io/no-such-label")
        except KubeError as error:
            return error
        return None
