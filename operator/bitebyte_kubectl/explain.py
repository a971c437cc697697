"""Explains why a cluster is not ready, what happens next and what the user can do. Pure.

Lines are not wrapped, so that the commands in them can be pasted.
"""

import textwrap
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from bitebyte_kubectl.admin_requests import pending_requests
from bitebyte_kubectl.advice import ADVICE, HEALTHY_REASONS, UNKNOWN, Advice
from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.operator_liveness import OPERATORS, OperatorLiveness
from bitebyte_operator.decide.diagnosis import why_not_running, with_reason
from bitebyte_operator.model import Pod
from bitebyte_operator.model.status import AVAILABLE, READY
from bitebyte_operator.resources.naming import Naming


class _Point(NamedTuple):
    why: str
    outlook: str = ""
    remedy: str = ""


def explanation(bar: ClusterState, operator: OperatorLiveness, pods: tuple[Pod, ...] | None) -> str:
    """Returns the explanation. `pods`, or None if unreadable, are used to detect a stale status."""
    doubts = list(_doubts(bar, operator, pods))
    points = [*doubts, *_of_conditions(bar)]
    for what, undo in pending_requests(bar):
        points.append(_Point(f"Pending request: {what}.", remedy=f"To cancel '{what}':\n  {undo}"))
    parts = [_headline(bar, is_in_doubt=bool(doubts))]
    if points:
        # Do not predict the operator's actions while it is not running.
        foreseen = doubts if operator.is_alive is False else points
        parts += [
            _section("Why", (one.why for one in points)),
            _section("What happens next", (one.outlook for one in foreseen)),
            _section("What you can do", (one.remedy for one in points)),
        ]
    elif (ready := bar.status.condition(READY)) is not None:
        parts.append(ready.message)
    if bar.cluster.spec.backup is not None:
        parts.append(f"Last verified backup: {bar.last_verified_backup}")
    return "\n\n".join([*parts, f"Operator: {operator.text}"])


def _headline(bar: ClusterState, *, is_in_doubt: bool) -> str:
    ready, available = bar.status.condition(READY), bar.status.condition(AVAILABLE)
    if ready is None or available is None:
        return f"{bar.name} is not ready."
    state = "is ready" if ready.status == "True" else "is not ready"
    orders = {
        "True": "is accepting orders",
        "False": "is NOT accepting orders",
        "Unknown": "may be accepting orders",
    }
    doubt = "The status may be out of date. Last reported: " if is_in_doubt else ""
    if bar.status.are_members_unreachable:
        return f"{doubt}The operator cannot see the members of {bar.name}. It {orders['Unknown']}."
    return f"{doubt}{bar.name} {state}. It {orders[available.status]}."


def _section(title: str, texts: Iterable[str]) -> str:
    said = [text for text in dict.fromkeys(texts) if text] or [
        "The operator handles this automatically."
    ]
    return "\n".join([title, *(f"  - {textwrap.indent(text, '    ').lstrip()}" for text in said)])


def _doubts(
    bar: ClusterState, operator: OperatorLiveness, pods: tuple[Pod, ...] | None
) -> Iterator[_Point]:
    there = bar.kubectl.within(operator.namespace)
    signs = list(_signs_of_age(bar, pods))
    if operator.is_alive is False:
        see = there.line("describe", "deployments,pods", "--selector", OPERATORS)
        yield _Point(
            "No operator is running: its Lease is not being renewed.",
            "Members keep electing leaders and serving guests. Repairs, changes and status "
            "updates stop until an operator is back; a standby takes over within 20 s.",
            f"Bring the operator back first. To see why it is down:\n  {see}",
        )
        yield from map(_Point, signs)
    elif not bar.status.conditions:
        see = bar.kubectl.within("").line(
            "get", "deployments", "--all-namespaces", "--selector", OPERATORS
        )
        yield _Point(
            "No operator has reconciled this cluster yet.",
            "An operator that watches this namespace will do so within seconds. Without one, "
            "nothing happens.",
            f"Install the operator, or add {bar.cluster.namespace} to its watchNamespaces chart "
            "value. To find it:\n"
            f"  {see}",
        )
    else:
        see = there.line("logs", "--selector", OPERATORS, "--tail=20")
        for sign in signs:
            yield _Point(
                sign,
                "An operator that watches this namespace will update the status within seconds.",
                f"Try again. If this persists, check the operator's logs:\n  {see}",
            )


def _signs_of_age(bar: ClusterState, pods: tuple[Pod, ...] | None) -> Iterator[str]:
    if not bar.is_observed:
        yield "The spec has changed since the last reconciliation."
    if pods is None:
        return
    by_name = {pod.name: pod for pod in pods}
    ready = {one.name for one in bar.status.members if one.ready}
    for name in sorted(ready):
        if name not in by_name:
            yield f"Pod {name} no longer exists."
        elif not by_name[name].is_ready:
            yield with_reason(f"Pod {name} is no longer ready", why_not_running(by_name[name]))
    if sum(pod.is_ready for pod in pods) > bar.status.ready_replicas:
        yield "More pods are ready than the status reports."


def _of_conditions(bar: ClusterState) -> Iterator[_Point]:
    """Yields a point for each abnormal condition, omitting lines that an earlier one included."""
    said: set[str] = set()
    available = bar.status.condition(AVAILABLE)
    is_quorum_lost = available is not None and available.reason == "QuorumLost"
    for one in bar.status.conditions:
        # These repeat the Initialized and Paused conditions, or follow from having no leader.
        is_echo = one.reason in ("NotInitialized", "Paused") or (
            one.reason == "BackupNotReported" and bar.status.leader is None
        )
        if one.reason in HEALTHY_REASONS or is_echo:
            continue
        lines = [line for line in one.message.splitlines() if line not in said]
        said.update(lines)
        answer = ADVICE.get(one.reason, UNKNOWN)
        why = f"{one.reason}: " + "\n".join(lines) if lines else ""
        # The other predictions all assume that there is a leader.
        outlook = "" if is_quorum_lost and one.reason != "QuorumLost" else answer.outlook
        yield _Point(why, outlook, "\n  ".join([answer.remedy, *commands_of(answer, bar)]))


def commands_of(answer: Advice, bar: ClusterState) -> list[str]:
    """Returns the commands that the advice recommends for this cluster."""
    line, pods = bar.kubectl.line, ("--selector", Naming(bar.cluster).selector_text)
    match answer.command:
        case "":
            return []
        case "wake" | "recover" | "report" | "void":
            return [line("bar", answer.command, bar.name)]
        case "unfence":
            return [line("bar", "unfence", fence.name) for fence in bar.status.fences]
        case "describe":
            return [line("describe", "pods", *pods)]
        case "logs":
            return [line("logs", *pods, "--container=node", "--prefix", "--tail=20")]
        case "resume":
            change = '{"spec":{"paused":false}}'
            return [line("patch", "barcluster", bar.name, "--type=merge", "--patch", change)]
