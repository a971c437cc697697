"""The rule for `spec.paused`: the operator updates the status and changes nothing else."""

from bitebyte_operator.decide.situation import Situation
from bitebyte_operator.decide.verdict import Verdict
from bitebyte_operator.model.steps import Wait


def change_nothing_while_paused(situation: Situation) -> Verdict | None:
    if not situation.desired.spec.paused:
        return None
    return Verdict(step=Wait("paused"), keeps_operation=True)
