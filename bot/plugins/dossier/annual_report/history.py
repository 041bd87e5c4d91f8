"""Links, projects and milestones as they were at an earlier moment, by their histories.

Every history is oldest first, and `end` is the first moment that no longer counts: a midnight, in
the cluster's zone.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, tzinfo

from bot.features.people.models import Act, MembershipChange
from bot.features.roadmap import forms as roadmap_forms
from bot.features.roadmap.models import ActionItem, State
from bot.framework.records.models import Action
from bot.plugins.cooperation import forms as cooperation_forms
from bot.plugins.cooperation.models import Link, LinkState, Project, ProjectStage
from bot.plugins.dossier.annual_report.models import LinkAnswer, RecordChange

History = Sequence[RecordChange]

_SIDE_FIELDS = (cooperation_forms.SUPPLIER, cooperation_forms.CUSTOMER)
_WORKING_STAGES = (ProjectStage.DEVELOPMENT, ProjectStage.PILOT, ProjectStage.PRODUCTION)


def _find_entry(history: History, action: Action) -> RecordChange | None:
    for change in history:
        if change.action is action:
            return change
    return None


def _list_edits(history: History, field: str) -> list[RecordChange]:
    """Return the edits of a field whose old values are still known."""
    return [change for change in history if change.field == field and not change.is_erased]


def _find_value(history: History, field: str, end: datetime, present: str) -> str:
    """Return what a field held: what the first later edit replaced, or else its present value."""
    for edit in _list_edits(history, field):
        if edit.at >= end:
            return edit.old_value or ""
    return present


def was_entered(history: History, end: datetime) -> bool:
    creation = _find_entry(history, Action.CREATED)
    return creation is None or creation.at < end


# Links


def was_confirmed(
    link: Link,
    history: History,
    answers: Sequence[LinkAnswer],
    register_changes: Sequence[MembershipChange],
    end: datetime,
) -> bool:
    """Return whether a link had been stated and confirmed, and had not ended."""
    if not was_entered(history, end):
        return False
    if link.state is LinkState.ENDED and _had_ended(link, history, register_changes, end):
        return False

    times = [change.at for change in history] + [answer.at for answer in answers]
    if link.state is not LinkState.ENDED and all(at < end for at in times):
        return link.is_confirmed
    return _replay_answers(link, history, answers, end)


def _replay_answers(
    link: Link, history: History, answers: Sequence[LinkAnswer], end: datetime
) -> bool:
    """Return whether a link that has changed since was confirmed."""
    earlier_answers = [answer for answer in answers if answer.at < end]
    for change in history:
        if change.field in _SIDE_FIELDS and change.at < end:  # a new side is asked anew
            earlier_answers = [answer for answer in earlier_answers if answer.at >= change.at]
    if earlier_answers:
        return earlier_answers[-1].is_confirmation

    later_answers = [answer for answer in answers if answer.at >= end]
    if later_answers and later_answers[0].is_confirmation:
        return False
    if not later_answers and link.state is not LinkState.ENDED:
        return link.is_confirmed
    # It was disputed or ended later. Without an answer it had counted only if staff stated it.
    creation = _find_entry(history, Action.CREATED)
    return link.asked_id is None or (creation is not None and creation.is_by_staff)


def _had_ended(
    link: Link, history: History, register_changes: Sequence[MembershipChange], end: datetime
) -> bool:
    """Tell when an ended link did so. A merge of a side ends one without an entry of its own."""
    cancellation = _find_entry(history, Action.CANCELLED)
    if cancellation is not None:
        return cancellation.at < end
    for change in register_changes:
        is_about_side = change.organisation_id in link.side_ids or change.other_id in link.side_ids
        if change.act is Act.ORGANISATIONS_MERGED and is_about_side and change.at >= end:
            return False
    return True


# Projects


def find_first_day(project: Project, history: History, zone: tzinfo) -> date | None:
    """Return the day on which a project began; None if it has not, or if that is not known.

    That is its start date, unless it has none or remained an idea until a later year. Then it is
    the day on which it was moved to a working stage.
    """
    edits = _list_edits(history, cooperation_forms.STAGE)
    stages = [edit.old_value for edit in edits] + [project.stage]
    if stages[0] in _WORKING_STAGES:
        return project.starts_on
    for edit, new_stage in zip(edits, stages[1:], strict=True):
        if new_stage not in _WORKING_STAGES:
            continue
        day = edit.at.astimezone(zone).date()
        if project.starts_on and project.starts_on.year >= day.year:
            return project.starts_on
        return day
    return None


# Milestones


def rewind_milestone(milestone: ActionItem, history: History, end: datetime) -> ActionItem | None:
    """Return a milestone with the date and state that it had; None if it had been cancelled.

    Postponing or cancelling it afterwards therefore does not improve a past year's plan. One that
    was entered afterwards, as history, is taken as it is now. So is a date that followed its
    meeting to another day, because that leaves no entry in the history.
    """
    is_known_then = was_entered(history, end)
    if milestone.state is State.CANCELLED:
        cancellation = _find_entry(history, Action.CANCELLED)
        if cancellation is None or cancellation.at < end or not is_known_then:
            return None
    if is_known_then:
        due = _find_value(history, roadmap_forms.DUE, end, milestone.due.isoformat())
        milestone = replace(milestone, due=date.fromisoformat(due))
    if milestone.done_on is None or milestone.done_on >= end.date():
        return replace(milestone, state=State.OPEN, done_on=None)
    return milestone
