"""Reports members that lack an encryption key, and stops a rollout that would spread the problem.

Such a member stays ready, because it still takes orders, so readiness cannot stop the rollout.
"""

from collections.abc import Iterator

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Degradation
from bitebyte_operator.model.admin_requests import LOST_KEYS
from bitebyte_operator.model.observed import Pod


def encryption_degradations(situation: Situation) -> Iterator[Degradation]:
    """Reports each problem once. It blocks nothing, because the fix may be a change to the spec."""
    pods_by_problem: dict[str, list[str]] = {}
    for pod in situation.observed.pods:
        if problem := key_problem(pod, situation):
            pods_by_problem.setdefault(problem, []).append(pod.name)
    for problem, names in pods_by_problem.items():
        yield Degradation(
            reason="EncryptionKeyMissing",
            message=f"Encryption keys are missing on {', '.join(names)}: {problem}. A member "
            "without them rejects requests that need a stored secret, such as joining a table.",
            is_obstacle=False,
        )


def key_problem(pod: Pod, situation: Situation) -> str:
    """Returns a clause with the pod's problem and its fix, or "" if it has none."""
    report = pod.identity.encryption if pod.identity is not None else None
    missing = ", ".join(sorted(_missing_keys(pod, situation)))
    if report is None or not (report.file_problem or missing):
        return ""
    if situation.is_outdated(pod):  # It may have another Secret mounted than the spec names.
        return "the previous pod template does not provide them"
    name = situation.desired.spec.sealing_secret_name
    secret = f"Secret {name} (spec.sealingSecretName)" if name else "the encryption key Secret"
    if not name and situation.status.key_secret_name:
        secret = f"Secret {situation.status.key_secret_name}"
    if report.file_problem:
        return f"{secret} has no usable key file ({report.file_problem}). Correct the Secret"
    return (
        f"{secret} lacks key {missing}, which encrypted the data. Set spec.sealingSecretName to "
        "the Secret that has it, or add the key. If it is permanently lost, list its ID in the "
        f"BarCluster's annotation {LOST_KEYS}"
    )


def stops_rollout(pod: Pod, situation: Situation) -> bool:
    """Returns whether an updated pod has yet to show that it can decrypt all that the outdated pods
    can."""
    report = pod.identity.encryption if pod.identity is not None else None
    if report is None or not situation.outdated_pods:
        return False
    if report.missing_key_ids is None or report.file_problem:
        return True
    missing = _missing_keys(pod, situation)
    return any(missing - _missing_keys(other, situation) for other in situation.outdated_pods)


def _missing_keys(pod: Pod, situation: Situation) -> set[str]:
    report = pod.identity.encryption if pod.identity is not None else None
    reported = report.missing_key_ids if report is not None else None
    return set(reported or ()) - set(situation.desired.requests.lost_key_ids)
