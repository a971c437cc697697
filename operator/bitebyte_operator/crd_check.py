"""Checks that BarClusters can be watched.

kopf looks for the CRD only at startup. If it is missing then, kopf runs on without a watch. A watch
that has started fails when the CRD is deleted, which ends the process.
"""

import asyncio
import contextlib
from typing import Final

import structlog

from bitebyte_operator.kube import Kube, KubeError, KubeForbidden, KubeNotFound

log = structlog.get_logger()

MISSING: Final = "the CRD barclusters.bitebyte.io is not installed"
MATCHES_NOTHING: Final = "bitebyte.io/no-such-label"
RETRY_S: Final = 2.0
CHECK_EVERY_S: Final = 10.0
UNREPORTED_CHECKS_MAX: Final = 6
"""A new watch may need several retries on an overloaded API server."""


class WatchMissing(Exception):
    """BarClusters are not being watched, and only a restart can change that."""


class CrdCheck:
    """Checks `namespaces`, or all namespaces if that is empty."""

    def __init__(self, kube: Kube, namespaces: tuple[str, ...]) -> None:
        self._kube = kube
        self._namespaces = namespaces or ("",)
        self._has_watch_reported = False
        self.problem = ""
        """A readiness error, or an empty string."""

    def note_watch_event(self) -> None:
        self._has_watch_reported = True

    async def wait_until_served(self) -> None:
        """Waits while the CRD is missing. The Lease and the watches report any other error."""
        while await self._is_missing():
            if not self.problem:
                log.error("operator.waits_for_crd", reason=MISSING)
            self.problem = MISSING
            await asyncio.sleep(RETRY_S)
        self.problem = ""

    async def guard(self) -> None:
        """Runs until it is cancelled. Raises WatchMissing if kopf may have missed the CRD."""
        unreported = 0
        while not self._has_watch_reported:
            if await self._is_missing():
                raise WatchMissing(MISSING)
            if unreported >= UNREPORTED_CHECKS_MAX:
                raise WatchMissing("BarClusters exist, but no watch has reported them")
            await asyncio.sleep(CHECK_EVERY_S)
            with contextlib.suppress(KubeError):
                unreported += not self._has_watch_reported and await self._has_clusters()
        await asyncio.Event().wait()

    async def _is_missing(self) -> bool:
        for namespace in self._namespaces:
            try:
                await self._kube.list("BarCluster", namespace, selector=MATCHES_NOTHING)
            except KubeForbidden:  # A deleted namespace says nothing about the CRD.
                continue
            except KubeError as error:
                return isinstance(error, KubeNotFound)
            break
        return False

    async def _has_clusters(self) -> bool:
        for namespace in self._namespaces:
            with contextlib.suppress(KubeForbidden):
                if await self._kube.list("BarCluster", namespace, selector=""):
                    return True
        return False
