"""Finds the decision that chose the legal form of the cluster's organisation."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from bot.features.assembly.models import ASSEMBLY_ID, Decision, Verdict
from bot.features.roadmap.models import Milestone
from bot.features.roadmap.rules import LEGAL_FORM_CODE


def find_decision(
    decisions: Iterable[Decision], milestones: Collection[Milestone]
) -> Decision | None:
    """Return the general assembly's latest choice that stands. Other bodies only advise it.

    That is a ballot among legal forms, or whatever completed the road map's step of choosing one.
    """
    marked_ids = {each.decision_id for each in milestones if each.code == LEGAL_FORM_CODE}
    choices = []
    for decision in decisions:
        if decision.body_id != ASSEMBLY_ID or decision.repealed_by_id:
            continue
        if decision.id in marked_ids or _is_among_forms(decision):
            choices.append(decision)
    return max(choices, key=lambda decision: (decision.decided_on, decision.id), default=None)


def _is_among_forms(decision: Decision) -> bool:
    ballot = decision.ballot
    if ballot is None or not decision.winners:
        return False
    return ballot.is_on_legal_form and ballot.verdict is Verdict.ADOPTED
