"""Submits a request to the operator and waits for it. Ending the wait does not cancel it."""

import sys
import time
from collections.abc import Callable
from typing import Final, NamedTuple

from bitebyte_kubectl.admin_requests import AdminRequest
from bitebyte_kubectl.advice import HEALTHY_REASONS
from bitebyte_kubectl.cluster import BARCLUSTERS, ClusterState, refresh
from bitebyte_kubectl.kubectl import CallFailed, Failure
from bitebyte_kubectl.operator_liveness import find_operator
from bitebyte_operator.model.status import PROGRESSING, READY

POLL_S: Final = 1.0
REFUSED_S_MAX: Final = 10.0
"""How long a refusal must last to end the wait. A member that just started causes a shorter one."""
ATTEMPTS_MAX: Final = 10
"""The number of attempts on update conflicts. The operator writes at most three times a second."""


class Pending(Failure):
    """The request has not completed, but may still do so."""


class Progress(NamedTuple):
    text: str
    is_done: bool = False
    is_refused: bool = False


def submit(
    cluster_state: ClusterState, make: Callable[[ClusterState], AdminRequest], timeout_s: float
) -> str:
    """Submits the request, waits and returns the outcome message. Raises Failure or Pending."""
    request = _write(cluster_state, make)
    if request.warning:
        print(f"Warning: {request.warning}", file=sys.stderr)

    def poll() -> Progress:
        current = refresh(cluster_state)
        if request.is_done(current):
            return Progress(request.outcome, is_done=True)
        return progress_of(current, request.refused_by)

    pending_message = "The request is pending or still running."
    if request.undo:
        pending_message += f" If it has not started, you can cancel it: {request.undo}"
    return follow(cluster_state, poll, timeout_s, pending_message)


def _write(
    cluster_state: ClusterState, make: Callable[[ClusterState], AdminRequest]
) -> AdminRequest:
    for _ in range(ATTEMPTS_MAX):
        if cluster_state.cluster.spec.paused:
            explain = cluster_state.command("explain")
            raise Failure(f"{cluster_state.name} is paused. To see how to resume it: {explain}")
        request = make(cluster_state)
        version = cluster_state.cluster.resource_version
        metadata = {"annotations": request.annotations, "resourceVersion": version}
        try:
            cluster_state.kubectl.merge(
                BARCLUSTERS, cluster_state.name, {"metadata": metadata, "spec": request.spec}
            )
        except CallFailed as error:
            if "(Conflict)" not in str(error):
                raise
            cluster_state = refresh(cluster_state)
        else:
            if request.spec and cluster_state.cluster.helm_release:
                _leave_spec_to_helm(cluster_state)
            return request
    raise Failure(
        "the request was not submitted because of repeated update conflicts on "
        f"{cluster_state.name}. Try again."
    )


def _leave_spec_to_helm(cluster_state: ClusterState) -> None:
    """Only warns of a failure, because the request has already been submitted."""
    for attempts_left in reversed(range(ATTEMPTS_MAX)):
        try:
            return cluster_state.kubectl.disown(BARCLUSTERS, cluster_state.name)
        except CallFailed as error:  # A status update can reorder the managers.
            if not attempts_left:
                print(f"Warning: Helm 4 may need --force-conflicts: {error}", file=sys.stderr)
    return None


def progress_of(cluster_state: ClusterState, refused_by: tuple[str, ...] = ()) -> Progress:
    """Returns the operator's progress message, or else the reason why the cluster is not ready."""
    is_ours = cluster_state.status.refused_request in refused_by
    for one in (cluster_state.status.condition(PROGRESSING), cluster_state.status.condition(READY)):
        if one is not None and cluster_state.is_observed and one.reason not in HEALTHY_REASONS:
            is_refused = one.reason == "OrderRefused" and is_ours
            return Progress(f"{one.reason}: {one.message}", is_refused=is_refused)
    return Progress("")


def follow(
    cluster_state: ClusterState,
    poll: Callable[[], Progress],
    timeout_s: float,
    pending_message: str,
) -> str:
    """Polls `poll` until it is done, printing progress. A timeout of 0 returns `pending_message` at
    once. Raises Pending, whose message ends with `pending_message`, and any error from `poll` but
    CallFailed."""
    if not timeout_s:
        return pending_message
    try:
        return _wait(cluster_state, poll, timeout_s)
    except (Pending, KeyboardInterrupt) as error:
        raise Pending(f"{str(error) or 'interrupted'}. {pending_message}") from None


def _wait(cluster_state: ClusterState, poll: Callable[[], Progress], timeout_s: float) -> str:
    began_s = last_accepted_s = time.monotonic()
    if find_operator(cluster_state).is_alive is False:
        print("No operator is running: nothing happens until one is back.", file=sys.stderr)
    last_printed = ""
    while True:
        try:
            found = poll()
        except CallFailed as error:  # The cluster keeps running during an API server outage.
            found = Progress(str(error).rpartition("\n")[2])
        if found.is_done:
            return found.text
        if found.text not in ("", last_printed):
            print(last_printed := found.text, file=sys.stderr)
        now_s = time.monotonic()
        if not found.is_refused:
            last_accepted_s = now_s
        elif now_s >= min(last_accepted_s + REFUSED_S_MAX, began_s + timeout_s):
            raise Pending("blocked for now")
        if now_s >= began_s + timeout_s:
            raise Pending(f"timed out after {timeout_s:g} s")
        time.sleep(POLL_S)  # noqa: TID251  between two looks, under the deadline above
