"""Submits a request to the operator and waits for it. Ending the wait does not cancel it."""

import sys
import time
from collections.abc import Callable
from typing import Final, NamedTuple

from bitebyte_kubectl.admin_requests import AdminRequest
from bitebyte_kubectl.advice import HEALTHY_REASONS
from bitebyte_kubectl.cluster import BARCLUSTERS, ClusterState, read_again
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
    """The result of one poll."""

    text: str
    is_done: bool = False
    is_refused: bool = False


def submit(
    bar: ClusterState, make: Callable[[ClusterState], AdminRequest], timeout_s: float
) -> str:
    """Submits the request, waits and returns the outcome message. Raises Failure or Pending."""
    order = _write(bar, make)
    if order.warning:
        print(f"Warning: {order.warning}", file=sys.stderr)

    def look() -> Progress:
        now = read_again(bar)
        if order.is_done(now):
            return Progress(order.outcome, is_done=True)
        return progress_of(now, order.refused_by)

    afterwards = "The request is pending and will run as soon as possible."
    if order.undo:
        afterwards += f" To cancel it before it starts: {order.undo}"
    return follow(bar, look, timeout_s, afterwards)


def _write(bar: ClusterState, make: Callable[[ClusterState], AdminRequest]) -> AdminRequest:
    for _ in range(ATTEMPTS_MAX):
        if bar.cluster.spec.paused:
            raise Failure(
                f"{bar.name} is paused. Set spec.paused to false before running this command."
            )
        order = make(bar)
        version = bar.cluster.resource_version
        metadata = {"annotations": order.annotations, "resourceVersion": version}
        try:
            bar.kubectl.merge(BARCLUSTERS, bar.name, {"metadata": metadata, "spec": order.spec})
        except CallFailed as error:
            if "(Conflict)" not in str(error):
                raise
            bar = read_again(bar)
        else:
            return order
    raise Failure(
        f"the request was not submitted because of repeated update conflicts on {bar.name}. Try "
        "again."
    )


def progress_of(bar: ClusterState, refused_by: tuple[str, ...] = ()) -> Progress:
    """Returns the operator's progress message, or else the reason why the cluster is not ready."""
    for one in (bar.status.condition(PROGRESSING), bar.status.condition(READY)):
        if one is not None and bar.is_observed and one.reason not in HEALTHY_REASONS:
            is_ours = any(words in one.message for words in refused_by)
            is_refused = one.reason == "OrderRefused" and is_ours
            return Progress(f"{one.reason}: {one.message}", is_refused=is_refused)
    return Progress("")


def follow(
    bar: ClusterState, look: Callable[[], Progress], timeout_s: float, afterwards: str
) -> str:
    """Polls `look` until it is done, printing progress. A timeout of 0 returns `afterwards` at
    once. Raises Pending, whose message ends with `afterwards`, and any error from `look` but
    CallFailed."""
    if not timeout_s:
        return afterwards
    try:
        return _wait(bar, look, timeout_s)
    except (Pending, KeyboardInterrupt) as error:
        raise Pending(f"{str(error) or 'interrupted'}. {afterwards}") from None


def _wait(bar: ClusterState, look: Callable[[], Progress], timeout_s: float) -> str:
    began_s = unrefused_s = time.monotonic()
    if find_operator(bar).is_alive is False:
        print("No operator is running: nothing happens until one is back.", file=sys.stderr)
    told = ""
    while True:
        try:
            found = look()
        except CallFailed as error:  # The cluster keeps running during an API server outage.
            found = Progress(str(error).rpartition("\n")[2])
        if found.is_done:
            return found.text
        if found.text not in ("", told):
            print(told := found.text, file=sys.stderr)
        now_s = time.monotonic()
        if not found.is_refused:
            unrefused_s = now_s
        elif now_s >= min(unrefused_s + REFUSED_S_MAX, began_s + timeout_s):
            raise Pending("blocked for now")
        if now_s >= began_s + timeout_s:
            raise Pending(f"timed out after {timeout_s:g} s")
        time.sleep(POLL_S)  # noqa: TID251  between two looks, under the deadline above
