"""Decides whether and how the members may move to a new `spec.image` (safety rule 15).

The StatefulSet keeps its template until the image is accepted, so a pod that is deleted meanwhile
comes back unchanged. A full stop accepts the image only once every pod is gone. Reverting the spec
before then therefore just starts the old members again.
"""

import enum
from typing import Final, NamedTuple

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.diagnosis import UNSCHEDULABLE_S_MAX, WAITING_TEXT_MAX
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import ConditionState, Plan, Verdict
from bitebyte_operator.model.releases import CheckRun, Images, Release
from bitebyte_operator.model.steps import (
    EndReleaseCheck,
    LatchImages,
    SetReplicas,
    StartReleaseCheck,
    Wait,
)
from bitebyte_operator.model.summaries import as_clause, shorten

_UNCHANGED: Final = "The members keep their image."


class Stage(enum.Enum):
    CURRENT = enum.auto()
    """The spec's image has been accepted."""
    CHECKING = enum.auto()
    """Its release is not known yet."""
    HELD = enum.auto()
    """The user must act first: fix the check, give consent, or revert the spec."""
    STOPPING = enum.auto()
    """It cannot run beside the members, which may be stopped for it."""
    ACCEPTABLE = enum.auto()
    """The StatefulSet may get it now."""


class ImageChange(NamedTuple):
    stage: Stage
    progressing: ConditionState | None = None
    """The Progressing condition, unless a step of the change provides it."""


_ACCEPTABLE: Final = ImageChange(
    Stage.ACCEPTABLE, ConditionState("True", "Applying", "Applying the new image.")
)


def assess_image(situation: Situation) -> ImageChange:
    if not situation.is_image_held:
        return ImageChange(Stage.CURRENT)
    release = _wanted_release(situation)
    if release is None:
        return _assess_unknown(situation)
    if (refusal := _downgrade_refusal(release, situation)) is not None:
        return ImageChange(Stage.HELD, refusal)
    if not _needs_full_stop(release, situation) or situation.are_all_pods_stopped:
        return _ACCEPTABLE
    return _assess_full_stop(release, situation)


def check_a_new_image(situation: Situation) -> Verdict | None:
    """Starts and ends the check, and accepts the image when that is safe."""
    check, stage = situation.observed.release_check, assess_image(situation).stage
    if stage is Stage.ACCEPTABLE:
        step = LatchImages(situation.desired.spec.images)
        return Verdict(step=step, keeps_operation=True)
    if stage is Stage.CURRENT and (running := _images_too_old_to_roll(situation)) is not None:
        return Verdict(step=LatchImages(running), keeps_operation=True)
    is_needed = stage is not Stage.CURRENT and _wanted_release(situation) is None
    if (run := check.run) is not None and (run.is_outdated or not is_needed):
        # The status, which is written first, keeps the answer.
        step = EndReleaseCheck(run.name, run.uid, run.resource_version)
        return Verdict(step=step, keeps_operation=True)
    if is_needed and run is None and check.may_start:
        return Verdict(step=StartReleaseCheck(), keeps_operation=True)
    return None


def stop_all_pods_for_a_new_image(situation: Situation) -> Verdict | None:
    """Stops all pods for an image that needs it, and keeps them stopped until it is accepted."""
    found, stage = situation.stateful_set, assess_image(situation).stage
    if found is None or situation.desired.spec.hibernated:
        return None
    if found.replicas == 0 and stage not in (Stage.CURRENT, Stage.HELD):
        return Verdict(step=Wait("the new image is not accepted yet"), keeps_operation=True)
    release = _wanted_release(situation)
    if stage is not Stage.STOPPING or release is None:
        return None
    message = f"Stopping all members, to start them with version {release.version}."
    return Verdict(
        step=SetReplicas(0, found.uid, found.resource_version),
        plan=Plan("Upgrade", "", message),
    )


def checked_release(situation: Situation) -> Release | None:
    """Returns the release to record: that of the spec's image, or else of the members'."""
    known, held = situation.status.checked_release, situation.observed.release_check.held_images
    in_use = held.node if held is not None else situation.desired.spec.image
    kept = known if known is not None and known.images.node == in_use else None
    return _wanted_release(situation) or kept


def command_level(situation: Situation) -> int:
    """Returns the cluster's command level as last confirmed, or 0 if it never was."""
    confirmed = situation.confirmed
    return confirmed.level if confirmed is not None else situation.status.command_level or 0


def database_level(situation: Situation, member_id: str) -> int:
    """Returns the highest level of any release that is known to have opened the member's database.
    A node responds only after its migrations, even if it never reaches a leader."""
    levels = [one.level for one in situation.status.members if one.member_id == member_id]
    levels += [one.level or 0 for one in situation.members if one.id == member_id]
    pod, release = situation.pods_by_member_id.get(member_id), situation.status.checked_release
    if pod is not None and release is not None and pod.image == release.images.node:
        levels.append(release.level)
    return max(levels, default=0)


def _wanted_release(situation: Situation) -> Release | None:
    run = situation.observed.release_check.run
    known = (situation.status.checked_release, run.release if run is not None else None)
    return next((one for one in known if one and one.images == situation.desired.spec.images), None)


def _assess_unknown(situation: Situation) -> ImageChange:
    cluster, check = situation.desired, situation.observed.release_check
    run = check.run if check.run is not None and not check.run.is_outdated else None
    no_room = _why_without_room(run, situation)
    why = no_room or ("" if run is None else _why_without_answer(run, situation))
    if not why:
        text = "Checking which release the new image has, before any member is restarted."
        return ImageChange(Stage.CHECKING, ConditionState("True", "Applying", text))
    if cluster.requests.force_image == cluster.spec.image:
        return _ACCEPTABLE
    lines = [f"The pod that checks the new image's release has failed: {why}. {_UNCHANGED}"]
    if no_room and run is not None:
        retry = remedies.recreate_object(cluster, "statefulset", run.name)
        lines.append(f"Make room for that pod, then retry at once: {retry}")
    if no_room:
        lines.append(
            "Or, if you know that the image has the next release, roll it out unchecked: "
            f"{remedies.force_image(cluster)}"
        )
    elif run is not None:
        lines.append(f"See: {remedies.describe_pod(cluster, f'{run.name}-0')}")
    return ImageChange(Stage.HELD, ConditionState("False", "ReleaseCheckFailed", "\n".join(lines)))


def _why_without_room(run: CheckRun | None, situation: Situation) -> str:
    if rejection := situation.observed.release_check.rejection:
        return f"it cannot be created ({_quoted(rejection)})"
    if run is None or situation.now_s < run.created_s + UNSCHEDULABLE_S_MAX:
        return ""
    return run.scheduling_problem and f"it cannot be scheduled ({_quoted(run.scheduling_problem)})"


def _why_without_answer(run: CheckRun, situation: Situation) -> str:
    deadline_s = situation.desired.spec.progress_deadline_seconds
    is_late = situation.now_s >= run.created_s + deadline_s
    return run.problem or (f"it has not finished within {deadline_s} s" if is_late else "")


def _quoted(text: str) -> str:
    return shorten(as_clause(text), WAITING_TEXT_MAX)


def _downgrade_refusal(release: Release, situation: Situation) -> ConditionState | None:
    """A rollout that has not raised the cluster's level yet can still be undone, at the cost of the
    databases that it has migrated."""
    cluster, level = situation.desired, command_level(situation)
    migrated = [
        one.name
        for one in situation.status.members
        if database_level(situation, one.member_id) > release.level
    ]
    if level <= release.level and (
        not migrated or cluster.requests.force_image == cluster.spec.image
    ):
        return None
    text = f"Version {release.version} cannot open this cluster's data, because "
    if level > release.level:
        text += f"it supports command level {release.level} and the cluster is at {level}. "
    else:
        text += f"a later release has migrated the database of {', '.join(migrated)}. "
    text += f"{_UNCHANGED} "
    if level > release.level or len(migrated) == len(situation.status.members):
        text += "To go back, restore a backup from before the upgrade into a new cluster."
    else:
        text += (
            "You can still go back, but must then replace each migrated member when it fails to "
            f"start. To do that: {remedies.force_image(cluster)}"
        )
    return ConditionState("False", "DowngradeRefused", text)


def _needs_full_stop(release: Release, situation: Situation) -> bool:
    """A single member has no peer to disagree with, and every restart closes its bar."""
    is_alone = max(len(situation.status.members), situation.replicas_wanted) == 1
    return 0 < command_level(situation) < release.level_floor and not is_alone


def _assess_full_stop(release: Release, situation: Situation) -> ImageChange:
    cluster, found = situation.desired, situation.stateful_set
    if cluster.spec.hibernated or (found is not None and found.replicas == 0):
        return ImageChange(Stage.STOPPING)
    if cluster.requests.allow_downtime != cluster.spec.image:
        text = (
            f"Version {release.version} is more than one release ahead, so all members must stop "
            "before it starts. The cluster keeps running until you consent. To close the bar for "
            f"about a minute and upgrade it: {remedies.allow_downtime(cluster)}"
        )
        return ImageChange(Stage.HELD, ConditionState("False", "AwaitingConsent", text))
    if why := _why_not_stop(situation):
        text = f"The members will not be stopped for the upgrade while {why}."
        return ImageChange(Stage.HELD, ConditionState("False", "UpgradeRefused", text))
    return ImageChange(Stage.STOPPING)


def _why_not_stop(situation: Situation) -> str:
    """Returns what would lose data in a full stop, or keep the bar closed after it."""
    observed = situation.observed
    for claim in observed.claims:
        if claim.is_deleting:
            return f"PVC {claim.name} is being deleted, because its data would be lost"
    for pod in observed.pods:
        if pod.is_node_down or situation.is_stranded(pod):
            return f"the machine of {pod.name} is unavailable, because its pod could not stop"
    for missing in observed.missing_references:
        if missing.reference.holds == "StatefulSet":
            return f"{missing.reference} is missing, because they could not start"
    return ""


def _images_too_old_to_roll(situation: Situation) -> Images | None:
    """Returns the images of a pod that should not exist any more. It does if the image was accepted
    before any leader had reported the level, or if the API server rejected the new template."""
    release = _wanted_release(situation)
    if release is None or not _needs_full_stop(release, situation):
        return None
    old = (pod for pod in situation.outdated_pods if pod.image != release.images.node)
    return next((Images(node=pod.image, postgres=pod.postgres_image) for pod in old), None)
