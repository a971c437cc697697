"""Runs the kopf watches, whose only job is to trigger reconciliations.

Only raw event handlers are used, so kopf adds no finalizers or annotations, and lost or duplicate
events are harmless.
"""

import asyncio
import time
import warnings
from collections.abc import Callable, Mapping
from typing import Final

import kopf

from bitebyte_operator.connection.info import Connection, NoConnection
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import Controller
from bitebyte_operator.metrics.recording import Metrics
from bitebyte_operator.model.status import READY
from bitebyte_operator.resources.metadata import digest_of
from bitebyte_operator.resources.naming import APP, FIELD_MANAGER
from bitebyte_operator.scheduling import Lane

OWNED_SELECTOR: Final = f"app.kubernetes.io/name={APP}"
"""The API server applies this selector, so unrelated objects are never sent to the operator."""
OWNED: Final = (
    ("", "v1", "pods"),
    ("", "v1", "services"),
    ("", "v1", "configmaps"),
    ("", "v1", "serviceaccounts"),
    ("apps", "v1", "statefulsets"),
    ("discovery.k8s.io", "v1", "endpointslices"),
    ("networking.k8s.io", "v1", "ingresses"),
    ("networking.k8s.io", "v1", "networkpolicies"),
    ("policy", "v1", "poddisruptionbudgets"),
    ("rbac.authorization.k8s.io", "v1", "roles"),
    ("rbac.authorization.k8s.io", "v1", "rolebindings"),
)
"""Secrets are not watched, because that permission would allow reading all of them."""
SELF_UPDATING_KINDS: Final = frozenset(
    {"pods", "statefulsets", "endpointslices", "poddisruptionbudgets", "ingresses"}
)
"""These kinds change constantly in normal operation, so only a deletion or an edit triggers a
full drift check, and never that of a pod."""
LIST_PAGE_MAX: Final = 20
"""The page size of a watch's initial list, which limits the objects in memory per kind."""
WORKER_IDLE_S: Final = 0.001
"""How long kopf keeps an idle task for each object, which holds the whole object in memory."""
LOGIN_RETRY_S: Final = 1.0
"""The retry delay after a failed login. Retries end when the Lease is lost for the same reason."""


async def watch(
    login: Login,
    controller: Controller,
    metrics: Metrics,
    namespaces: tuple[str, ...],
    stop: asyncio.Event,
    on_cluster_event: Callable[[], None] = lambda: None,
) -> None:
    """Triggers reconciliations until `stop` is set or a signal arrives. Empty `namespaces` means
    all. If a watch fails, this raises its error without stopping the others, and the process must
    exit."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", FutureWarning)
        tasks = await kopf.spawn_tasks(
            registry=_registry(login, controller, metrics, on_cluster_event),
            settings=_settings(),
            standalone=True,
            clusterwide=not namespaces,
            namespaces=namespaces,
            stop_flag=stop,
        )
        # After a failure, kopf would wait for ever for the other watches while we hold the Lease.
        ended, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in ended:
            task.result()
        # Otherwise kopf treats the controller's tasks as its own and waits 5 s for them.
        await kopf.run_tasks(tasks, ignored=asyncio.all_tasks())


def _settings() -> kopf.OperatorSettings:
    settings = kopf.OperatorSettings()
    settings.scanning.disabled = True  # Avoids needing permissions on namespaces and CRDs.
    settings.posting.enabled = False  # The operator posts its own events.
    settings.persistence.finalizer = "bitebyte.io/kopf"  # Never set; see the module docstring.
    settings.watching.server_timeout = 300
    settings.watching.client_timeout = 310
    settings.watching.connect_timeout = 10
    settings.watching.inactivity_timeout = 70
    settings.watching.chunk_size = LIST_PAGE_MAX
    settings.queueing.idle_timeout = WORKER_IDLE_S
    settings.networking.request_timeout = 30
    settings.networking.connect_timeout = 10
    for group, version, plural in OWNED:
        selector = f"{OWNED_SELECTOR},app.kubernetes.io/managed-by={FIELD_MANAGER}"
        settings.watching.label_selectors[group, version, plural] = selector
    return settings


def _registry(
    login: Login, controller: Controller, metrics: Metrics, on_cluster_event: Callable[[], None]
) -> kopf.OperatorRegistry:
    registry = kopf.OperatorRegistry()
    _log_in_with(login, registry)

    async def on_cluster(
        namespace: str | None,
        name: str | None,
        meta: kopf.Meta,
        status: kopf.Status,
        memo: kopf.Memo,
        type: str | None,
        **_: object,
    ) -> None:
        metrics.count_event("barcluster", time.time())
        on_cluster_event()
        if namespace and name:
            generation = meta.get("generation", 0)
            spec_hash = hash((generation, frozenset(meta.annotations.items())))
            is_requested = type == "ADDED" or memo.get("wish", spec_hash) != spec_hash
            memo["wish"] = spec_hash
            # Usually triggered by our own status update.
            lane = Lane.REQUESTED if is_requested else Lane.DUE
            if type is None and not is_requested and _is_settled(status, generation):
                lane = Lane.LISTED
            controller.wake(namespace, name, lane=lane, generation=generation)

    async def on_owned(
        namespace: str | None,
        labels: Mapping[str, str],
        resource: kopf.Resource,
        body: kopf.Body,
        memo: kopf.Memo,
        type: str | None,
        **_: object,
    ) -> None:
        metrics.count_event("owned", time.time())
        name = labels.get("app.kubernetes.io/instance")
        if namespace and name:
            has_changed = needs_drift_check(resource.plural, type, body, memo)
            lane = Lane.LISTED if type is None else Lane.CHANGED
            controller.wake(namespace, name, lane=lane, have_objects_changed=has_changed)

    kopf.on.event("bitebyte.io", "v1alpha1", "barclusters", registry=registry)(on_cluster)
    for group, version, plural in OWNED:
        kopf.on.event(group, version, plural, registry=registry)(on_owned)
    return registry


def needs_drift_check(plural: str, event: str | None, body: kopf.Body, memo: kopf.Memo) -> bool:
    """Returns whether the event may be an outside change. `event` is None in a listing, and `memo`
    is kept for each object."""
    if plural not in SELF_UPDATING_KINDS or event == "DELETED":
        return plural != "pods"
    if plural in ("pods", "statefulsets"):  # Every observation reads these anyway.
        return False
    # The leader writes its term into the annotations of the EndpointSlice.
    annotations = {} if plural == "endpointslices" else dict(body.meta.annotations)
    parts = {"spec": dict(body.spec), "ports": body.get("ports"), "labels": dict(body.meta.labels)}
    before, memo["digest"] = memo.get("digest"), digest_of(parts | {"annotations": annotations})
    return before != memo["digest"] and (before is not None or event is not None)


def _is_settled(status: kopf.Status, generation: int) -> bool:
    """Returns whether the cluster is ready, so that a new operator can handle others first."""
    return status.get("observedGeneration") == generation and any(
        (one["type"], one["status"]) == (READY, "True") for one in status.get("conditions", ())
    )


def _log_in_with(login: Login, registry: kopf.OperatorRegistry) -> None:
    """Registers kopf's login handler. An open watch outlives its credential, and kopf logs in again
    when a new watch is rejected."""
    given: Connection | None = None

    async def log_in(**_: object) -> kopf.AiohttpSession:
        nonlocal given
        if given is not None:
            login.note_refusal(given)
        try:
            given = await login.current()
        except NoConnection as error:
            raise kopf.TemporaryError(str(error), delay=LOGIN_RETRY_S) from None
        return given.for_watches()

    kopf.on.login(registry=registry)(log_in)
