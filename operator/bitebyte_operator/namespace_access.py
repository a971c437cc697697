"""Finds the configured namespaces that the operator may not watch.

Deleting a namespace also deletes the operator's Role there. One refused watch ends the process, so
such a namespace is left out, or it would stop the operator for every other namespace too.
"""

import asyncio
from typing import Final

import structlog

from bitebyte_operator.crd_check import MATCHES_NOTHING, RETRY_S, WatchMissing
from bitebyte_operator.kube import Kube, KubeError, KubeForbidden
from bitebyte_operator.metrics.recording import Metrics

log = structlog.get_logger()

ALL_FORBIDDEN: Final = "every namespace in watchNamespaces is deleted or lacks the operator's Role"
RECHECK_EVERY_S: Final = 5.0
"""Each check costs one request per skipped namespace."""


class NamespaceAccess:
    """Checks `namespaces`. If that is empty, the operator watches all and skips none."""

    def __init__(self, kube: Kube, namespaces: tuple[str, ...], metrics: Metrics) -> None:
        self._kube = kube
        self.configured = namespaces
        self._metrics = metrics
        self._skipped: tuple[str, ...] = ()
        self.problem = ""
        """A readiness error, or an empty string."""

    async def wait_for_any(self) -> None:
        """Waits while there is no namespace to watch."""
        while self.configured and set(await self._refusals()) == set(self.configured):
            if not self.problem:
                log.error("operator.waits_for_namespace", reason=ALL_FORBIDDEN)
            self.problem = ALL_FORBIDDEN
            await asyncio.sleep(RETRY_S)
        self.problem = ""

    async def choose(self) -> tuple[str, ...]:
        """Returns the namespaces to watch, and reports the others. Raises WatchMissing if none is
        left, because an empty result would mean all namespaces."""
        refusals = await self._refusals()
        for namespace, reason in refusals.items():
            log.error("operator.namespace_skipped", namespace=namespace, reason=reason)
        self._skipped = tuple(refusals)
        self._metrics.record_skipped_namespaces(len(refusals))
        allowed = tuple(name for name in self.configured if name not in refusals)
        if refusals and not allowed:
            raise WatchMissing(ALL_FORBIDDEN)
        return allowed

    async def guard(self) -> None:
        """Runs until it is cancelled. Raises WatchMissing when a skipped namespace is back, because
        kopf cannot add a namespace while it runs."""
        while True:
            await asyncio.sleep(RECHECK_EVERY_S)
            for namespace in self._skipped:
                if await self._list_error(namespace) is None:
                    raise WatchMissing(f"namespace {namespace} can be watched again")

    async def _refusals(self) -> dict[str, str]:
        """Returns the API server's message for each forbidden namespace. The watches retry any
        other error."""
        errors = {name: await self._list_error(name) for name in self.configured}
        return {
            name: str(error) for name, error in errors.items() if isinstance(error, KubeForbidden)
        }

    async def _list_error(self, namespace: str) -> KubeError | None:
        try:
            await self._kube.list("BarCluster", namespace, selector=MATCHES_NOTHING)
        except KubeError as error:
            return error
        return None
