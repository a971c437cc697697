"""Explains why a cluster is not ready, what happens next and what the user can do. Pure.

Lines are not wrapped, so that the commands in them can be pasted.
"""

import re
import textwrap
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from bitebyte_kubectl.admin_requests import pending_requests
from bitebyte_kubectl.advice import (
    HEALTHY_REASONS,
    INTRODUCTIONS,
    Advice,
    Command,
    advice_for,
)
from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.operator_liveness import OPERATORS, OperatorLiveness
from bitebyte_operator.decide.diagnosis import why_not_running, with_reason
from bitebyte_operator.decide.remedies import CHART
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.status import AVAILABLE, INITIALIZED, READY, Problem, StatusRecord
from bitebyte_operator.model.summaries import Sentence, split_sentences, summarize
from bitebyte_operator.resources.naming import Naming


class _Point(NamedTuple):
    why: str = ""
    outlook: str = ""
    remedy: str = ""


def explanation(
    cluster_state: ClusterState, operator: OperatorLiveness, pods: tuple[Pod, ...] | None
) -> str:
    """Returns the explanation. `pods`, or None if unreadable, are used to detect a stale status."""
    if cluster_state.deletion_notice:
        return _deletion(cluster_state, operator)
    stale_points = list(_staleness_points(cluster_state, operator, pods))
    points = [*stale_points, *_condition_points(cluster_state)]
    for what, undo in pending_requests(cluster_state):
        points.append(_Point(f"Pending request: {what}.", remedy=f"To cancel '{what}':\n  {undo}"))
    parts = [_headline(cluster_state, may_be_stale=bool(stale_points))]
    if points:
        # Do not predict the operator's actions while it is not running.
        parts += _sections(points, stale_points if operator.is_alive is False else points)
    elif ready := cluster_state.status.explanation(READY):
        parts.append(_format_steps(split_sentences(ready), cluster_state))
    if (restore := cluster_state.status.restore) is not None:
        parts.append(f"Restored: {restore}. {restore.warning}".strip())
    skipped = cluster_state.status.restore_skipped
    if skipped and (points or skipped not in cluster_state.status.explanation(READY)):
        parts.append(f"Warning: {skipped}")
    if cluster_state.cluster.spec.backup is not None:
        parts.append(f"Last verified backup: {cluster_state.last_verified_backup}")
        parts.append(f"Recovery window: {cluster_state.recovery_window}")
        parts.append(cluster_state.backup_warning)
    else:
        parts.append(cluster_state.backup_warning or "Backups: none")
    return "\n\n".join(filter(None, [*parts, f"Operator: {operator.text}"]))


def _headline(cluster_state: ClusterState, *, may_be_stale: bool) -> str:
    ready, available = (
        cluster_state.status.condition(READY),
        cluster_state.status.condition(AVAILABLE),
    )
    if ready is None or available is None:
        return f"{cluster_state.name} is not ready."
    state = "is ready" if ready.status == "True" else "is not ready"
    orders = {
        "True": "is accepting orders",
        "False": "is NOT accepting orders",
        "Unknown": "may be accepting orders",
    }
    if cluster_state.status.has_problem("RouteBroken"):
        orders["True"] = "can accept orders, but guests may NOT be able to reach it"
    stale_warning = "The status may be out of date. Last reported: " if may_be_stale else ""
    if cluster_state.status.are_members_unreachable:
        return (
            f"{stale_warning}The operator cannot see the members of {cluster_state.name}. "
            f"It {orders['Unknown']}."
        )
    return f"{stale_warning}{cluster_state.name} {state}. It {orders[available.status]}."


def _sections(points: Sequence[_Point], outlook_points: Sequence[_Point]) -> list[str]:
    return [
        _section("Why", (one.why for one in points)),
        _section("What happens next", (one.outlook for one in outlook_points)),
        _section("What you can do", (one.remedy for one in points)),
    ]


def _section(title: str, texts: Iterable[str]) -> str:
    shown = [text for text in dict.fromkeys(texts) if text] or [
        "The operator handles this automatically."
    ]
    return "\n".join([title, *(f"  - {textwrap.indent(text, '    ').lstrip()}" for text in shown)])


def _deletion(cluster_state: ClusterState, operator: OperatorLiveness) -> str:
    """Leaves out the conditions, because they describe the stopping members as an outage."""
    if cluster_state.is_namespace_terminating:
        points = list(_namespace_deletion_points(cluster_state))
    else:
        points = [_deletion_point(cluster_state)]
        if operator.is_alive is False:
            points += _staleness_points(cluster_state, operator, None)
    sections = _sections(points, points)
    return "\n\n".join([cluster_state.deletion_notice, *sections, f"Operator: {operator.text}"])


def _namespace_deletion_points(cluster_state: ClusterState) -> Iterator[_Point]:
    yield _Point(
        f"Namespace {cluster_state.cluster.namespace} was deleted.",
        "Kubernetes deletes the pods, PVCs and Secrets in it, whatever the deletionPolicy. A "
        "volume survives only if its PersistentVolume's reclaim policy is Retain.",
        "The deletion cannot be cancelled.",
    )
    if cluster_state.cluster.has_finalizer:
        release = _patch_command(cluster_state, '{"metadata":{"finalizers":null}}')
        yield _Point(
            remedy="The operator's Role is deleted too, so it may be unable to remove its "
            f"finalizer. If the namespace stays in Terminating, run:\n  {release}"
        )
    if (own := cluster_state.status.own_backup) is not None:
        yield _Point(
            remedy=f"The backups in {own.store} remain. To get the data back, restore lineage "
            f"{own.lineage} into a new cluster (see docs/operating/restore.md)."
        )


def _deletion_point(cluster_state: ClusterState) -> _Point:
    if not cluster_state.is_losing_data:
        return _Point(
            "The BarCluster was deleted.",
            "The members stop, and their PVCs remain.",
            "The deletion cannot be cancelled. A new BarCluster with this name resumes from the "
            "PVCs.",
        )
    cluster = cluster_state.cluster
    # The PVCs that remain after scaling down are not in the status.
    claims = ", ".join(map(cluster.claim_name, range(cluster.spec.replicas)))
    # Always a patch: after `helm uninstall` there is no release to upgrade.
    retain = _patch_command(cluster_state, '{"spec":{"deletionPolicy":"Retain"}}')
    return _Point(
        "The BarCluster was deleted, and its deletionPolicy is Delete.",
        f"As soon as an operator is running, it stops the members and deletes their PVCs ({claims}"
        ") and any left from scaling down.",
        "The deletion cannot be cancelled. To keep the PVCs that are not deleted yet, so that a "
        f"new BarCluster with this name resumes from them, run this now:\n  {retain}",
    )


def _patch_command(cluster_state: ClusterState, patch: str) -> str:
    target = f"barcluster/{cluster_state.name}"
    return cluster_state.kubectl.line("patch", target, "--type", "merge", "--patch", patch)


def _staleness_points(
    cluster_state: ClusterState, operator: OperatorLiveness, pods: tuple[Pod, ...] | None
) -> Iterator[_Point]:
    operator_kubectl = cluster_state.kubectl.within(operator.namespace)
    signs = list(_staleness_signs(cluster_state, pods))
    if operator.is_alive is False:
        see = operator_kubectl.line("describe", "deployments,pods", "--selector", OPERATORS)
        remedy = "Bring the operator back first."
        if cluster_state.is_losing_data:
            remedy = "Decide about the data before you bring the operator back."
        yield _Point(
            "No operator is running: its Lease is not being renewed.",
            "Members keep electing leaders and serving guests. Repairs, changes and status "
            "updates stop until an operator is back; a standby takes over within 20 s, and an "
            "operator in another namespace within about two minutes.",
            f"{remedy} To see why it is down:\n  {see}",
        )
        yield from map(_Point, signs)
    elif not cluster_state.status.conditions:
        see = cluster_state.kubectl.within("").line(
            "get", "deployments", "--all-namespaces", "--selector", OPERATORS
        )
        yield _Point(
            "No operator has reconciled this cluster yet.",
            "An operator that watches this namespace will do so within seconds. Without one, "
            "nothing happens.",
            f"Install the operator, or add {cluster_state.cluster.namespace} to its "
            "watchNamespaces chart value. To find it:\n"
            f"  {see}",
        )
    else:
        see = operator_kubectl.line("logs", "--selector", OPERATORS, "--tail=20")
        for sign in signs:
            yield _Point(
                sign,
                "An operator that watches this namespace will update the status within seconds.",
                f"Try again. If this persists, check the operator's logs:\n  {see}",
            )


def _staleness_signs(cluster_state: ClusterState, pods: tuple[Pod, ...] | None) -> Iterator[str]:
    # A deletion also raises the generation.
    if not cluster_state.is_observed and not cluster_state.deletion_notice:
        yield "The spec has changed since the last reconciliation."
    if pods is None:
        return
    by_name = {pod.name: pod for pod in pods}
    ready = {one.name for one in cluster_state.status.members if one.ready}
    for name in sorted(ready):
        if name not in by_name:
            yield f"Pod {name} no longer exists."
        elif not by_name[name].is_ready:
            yield with_reason(f"Pod {name} is no longer ready", why_not_running(by_name[name]))
    if sum(pod.is_ready for pod in pods) > cluster_state.status.ready_replicas:
        yield "More pods are ready than the status reports."


def _condition_points(cluster_state: ClusterState) -> Iterator[_Point]:
    """Yields the points for each finding: its summary, the operator's steps and general advice."""
    available = cluster_state.status.condition(AVAILABLE)
    is_quorum_lost = available is not None and available.reason == "QuorumLost"
    shown: list[list[Sentence]] = []
    for finding in _findings(cluster_state.status):
        summary, rest = summarize(finding.message, length_max=len(finding.message) + 1)
        if not finding.pod and rest in shown:  # A refusal quotes the problem that causes it.
            rest = []
        shown.append(rest)
        advice = advice_for(
            finding.reason, can_recover=cluster_state.status.recovery_offer is not None
        )
        # The other predictions all assume that there is a leader.
        outlook = "" if is_quorum_lost and finding.reason != "QuorumLost" else advice.outlook
        subject = f"{finding.reason} ({finding.pod})" if finding.pod else finding.reason
        steps = f"{subject}:\n{_format_steps(rest, cluster_state)}" if rest else ""
        yield _Point(summary and f"{finding.reason}: {summary}", outlook, steps)
        yield _Point(remedy=_remedy(advice, finding.message, cluster_state))


def _remedy(advice: Advice, message: str, cluster_state: ClusterState) -> str:
    remedy = advice.remedy
    if advice.command is not None:
        commands = commands_of(advice.command, cluster_state)
        remedy = "\n  ".join([f"{remedy} {INTRODUCTIONS[advice.command]}".lstrip(), *commands])
    changes_spec = remedy and re.search(r"\bspec\b", f"{message} {remedy}")
    if changes_spec and (release := cluster_state.cluster.helm_release):
        return f"Change the spec only through the values of Helm release {release}. {remedy}"
    return remedy


def _findings(status: StatusRecord) -> Iterator[Problem]:
    """Yields each problem and abnormal condition, without the lines that another one covers."""
    shown = {line for problem in status.problems for line in problem.message.splitlines()}
    problems = status.problems
    reported: set[str] = set()
    for condition in status.conditions:
        if condition.type not in (INITIALIZED, AVAILABLE):  # Only an outage precedes the problems.
            yield from problems
            reported.update(problem.reason for problem in problems)
            problems = ()
        # These repeat a problem or another condition, or follow from having no leader.
        is_duplicate = condition.reason in ("NotInitialized", "Paused", *reported) or (
            condition.reason == "BackupNotReported" and status.leader is None
        )
        if condition.reason in HEALTHY_REASONS or is_duplicate:
            continue
        text = status.explanation(condition.type)
        lines = [line for line in text.splitlines() if line not in shown]
        shown.update(lines)
        yield Problem(reason=condition.reason, message="\n".join(lines))


def _format_steps(sentences: Sequence[Sentence], cluster_state: ClusterState) -> str:
    """Puts each sentence and command on its own line."""
    lines: list[str] = []
    for text, command in sentences:
        lines.append(text)
        if command:
            lines.append(f"  {cluster_state.kubectl.with_flags(command)}")
        if f" {CHART} " in command:
            lines.append(
                f"If you installed from elsewhere, replace {CHART} with that chart, in the same "
                "version. If you keep the values in a file or in Git, change them there too."
            )
    return "\n".join(lines)


def commands_of(command: Command, cluster_state: ClusterState) -> list[str]:
    """Returns the command lines for this cluster."""
    line = cluster_state.kubectl.line
    pods = ("--selector", Naming(cluster_state.cluster).selector_text)
    match command:
        case "recover" | "report" | "void":
            return [cluster_state.command(command)]
        case "unfence":
            return [line("bar", "unfence", fence.name) for fence in cluster_state.status.fences]
        case "describe":
            return [line("describe", "pods", *pods)]
        case "logs":
            return [line("logs", *pods, "--container=node", "--prefix", "--tail=20")]
        case "lineages":
            columns = "NAMESPACE:.metadata.namespace,NAME:.metadata.name"
            output = f"--output=custom-columns={columns},LINEAGE:.status.ownBackup.lineage"
            everywhere = cluster_state.kubectl.within("")
            return [everywhere.line("get", "barclusters", "--all-namespaces", output)]
