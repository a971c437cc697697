"""Rules for members that have halted at a log entry. The operator reports the halt and rolls out a
fixed image, but only an administrator can void the entry."""

from collections.abc import Iterator

from bitebyte_operator.decide import remedies
from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Degradation, Plan, Verdict
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.steps import DeletePod, Wait


def _responding_voters(situation: Situation) -> list[Pod]:
    names = set(situation.recorded_voters) - set(situation.absent_voters)
    return [pod for pod in situation.observed.pods if pod.name in names and pod.identity]


def is_halted(situation: Situation) -> bool:
    """Returns whether every reachable voter has halted, so that the cluster rejects orders."""
    pods = _responding_voters(situation)
    return bool(pods) and all(pod.halt is not None for pod in pods)


def halt_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports one problem if all members halted at the same entry, or else one per member."""
    halts = {pod.name: pod.halt for pod in situation.observed.pods if pod.halt is not None}
    if is_halted(situation) and len({halt.index for halt in halts.values()}) == 1:
        halt = halts[min(halts)]
        yield Degradation(
            reason="Halted",
            message=f"All reachable members have halted at log entry {halt.index} "
            f"({halt.command or 'no command'}): {halt.stage} failed. Menus are still served, but "
            "orders are rejected. Deploy a fixed image, or void the entry: "
            f"{remedies.void_entry(situation.desired, halt.index)}",
        )
        return
    for name, halt in sorted(halts.items()):
        yield Degradation(
            reason="MemberHalted",
            message=f"{name} has halted at log entry {halt.index}, unlike other members, so the "
            "entry cannot be voided. Delete the pod, and replace the member if it halts again.",
            member=name,
        )


def upgrade_halted_pods(situation: Situation) -> Verdict | None:
    """Restarts halted, outdated pods one at a time, while all other pods are running. The new image
    may be the fix, and a normal rolling upgrade would wait for ever for them to catch up."""
    pods = situation.observed.pods
    voters = _responding_voters(situation)
    if len(voters) < len(situation.recorded_voters) or any(pod.is_deleting for pod in pods):
        return None
    if len(voters) > 1 and not is_halted(situation) and situation.confirmed is None:
        return None
    for pod in situation.outdated_pods:
        is_held = situation.is_claim_deleting(pod) or situation.is_fenced(pod.name)
        if pod.halt is not None and not is_held:
            reason = "it has halted and its template is outdated"
            message = f"Restarting {pod.name}, which has halted, with the new template."
            return Verdict(
                step=DeletePod.for_pod(pod, reason),
                plan=Plan("Upgrade", pod.name, message),
            )
    return None


def change_no_members_while_halted(situation: Situation) -> Verdict | None:
    """Blocks membership changes: they could not be applied, and a new member would halt too."""
    if not is_halted(situation):
        return None
    return Verdict(step=Wait("all members have halted at a log entry"), keeps_operation=True)
