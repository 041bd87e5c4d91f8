"""The template of the road map, the order of items, and what is news about them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, tzinfo
from enum import StrEnum
from itertools import chain

from bot.features.roadmap.models import (
    SOON,
    ActionItem,
    ActionItemStage,
    Milestone,
    Phase,
    select_open,
)
from bot.lib.parsing.matching import MIN_PREFIX_CHARS, list_keywords, stem
from bot.lib.parsing.text_folding import fold_spelling
from bot.lib.work_calendar import WorkCalendar

END_OF_DAY = time(23, 59)
DEFAULT_DURATION = timedelta(days=14)
"""The length of a bar in the timeline if no earlier item shows when the work begins."""
LONG_CLOSED_AFTER = timedelta(days=365)
"""How long after its date a closed item keeps its place in its phase."""
MIN_WARNING = timedelta(days=3)
"""The least warning of a milestone that is worth waiting for until after the days off."""

_MIN_SHARED_WORDS = 2
_ENDED_STAGES = {ActionItemStage.REPORTED, ActionItemStage.DONE, ActionItemStage.CANCELLED}

ASSEMBLY_CODE = "assembly"
LEGAL_FORM_CODE = "legal_form"
REGISTRATION_CODE = "registration"


class TemplateRole(StrEnum):
    """Who owns a milestone of the template."""

    HOST = "host"
    CENTRE = "centre"
    AUTHORITY = "authority"


@dataclass(frozen=True)
class TemplateEntry:
    """A typical milestone, dated from the day of the general assembly."""

    code: str
    """The name that its milestone keeps in `ActionItem.code`. It also selects the wording."""
    phase: Phase
    offset_days: int
    """The due date, in days after the general assembly."""
    role: TemplateRole


TEMPLATE = (
    TemplateEntry("founding_decision", Phase.INITIATION, -32, TemplateRole.AUTHORITY),
    TemplateEntry("initiative_group", Phase.INITIATION, -18, TemplateRole.HOST),
    TemplateEntry("register", Phase.INITIATION, -4, TemplateRole.CENTRE),
    TemplateEntry(ASSEMBLY_CODE, Phase.ASSEMBLY, 0, TemplateRole.HOST),
    TemplateEntry(LEGAL_FORM_CODE, Phase.LEGAL_FORM, 24, TemplateRole.CENTRE),
    TemplateEntry("cluster_map", Phase.STRATEGY, 45, TemplateRole.CENTRE),
    TemplateEntry("project_selection", Phase.STRATEGY, 52, TemplateRole.HOST),
    TemplateEntry("draft_programme", Phase.STRATEGY, 66, TemplateRole.CENTRE),
    TemplateEntry("charter", Phase.LEGAL_FORM, 80, TemplateRole.HOST),
    TemplateEntry("agreement", Phase.AGREEMENT, 101, TemplateRole.CENTRE),
    TemplateEntry("founding_meeting", Phase.LEGAL_FORM, 107, TemplateRole.HOST),
    TemplateEntry(REGISTRATION_CODE, Phase.LEGAL_FORM, 143, TemplateRole.HOST),
    TemplateEntry("programme", Phase.FORMALISATION, 150, TemplateRole.AUTHORITY),
    TemplateEntry("official_status", Phase.FORMALISATION, 178, TemplateRole.AUTHORITY),
)
"""The typical steps in founding a cluster; day 0 is the general assembly."""


def template_due_date(entry: TemplateEntry, assembly_date: date, calendar: WorkCalendar) -> date:
    """Return a milestone's date, moved away from the assembly if it falls on a day off."""
    if not entry.offset_days:
        return assembly_date
    day = assembly_date + timedelta(entry.offset_days)
    if day > assembly_date:
        return calendar.working_day_on_or_after(day)
    return calendar.working_day_on_or_before(day)


@dataclass(frozen=True)
class StepDate:
    """When a step of the template is due, or took place."""

    day: date
    is_done: bool = False
    decision_id: int | None = None
    """The decision that completed it."""


def plan_template(
    assembly_date: date, known: Mapping[str, StepDate], today: date, calendar: WorkCalendar
) -> dict[str, StepDate]:
    """Return the dates of the steps to propose, by their codes. No estimate is in the past.

    A step that prepares the assembly is left out once its day has passed. If the day of a step
    after the assembly has passed, all of those are counted from today instead.

    Args:
        known: The steps that have happened, or for which a meeting or ballot is under way.
    """
    steps = dict(known)
    start = assembly_date
    for entry in TEMPLATE:
        if entry.code in known:
            continue
        if template_due_date(entry, start, calendar) < today:
            if entry.offset_days <= 0:
                continue
            start = today
        steps[entry.code] = StepDate(template_due_date(entry, start, calendar))
    return steps


def may_redate(items: Sequence[ActionItem]) -> bool:
    """Return whether the template's dates are still estimates.

    They are, unless a decision or a person has closed one of these milestones, or a meeting since.
    """
    return all(item.is_open or _was_taken_as_done(item) for item in items)


def has_estimated_day(item: ActionItem) -> bool:
    """Return whether a step of the template is stored as done, though nobody said so.

    Its day is then only the template's estimate, until somebody edits the step.
    """
    return is_from_template(item) and item.code != ASSEMBLY_CODE and _was_taken_as_done(item)


def filter_from_template(items: Sequence[ActionItem]) -> list[ActionItem]:
    return [item for item in items if is_from_template(item)]


def _was_taken_as_done(item: ActionItem) -> bool:
    """Return whether the template itself closed a step, and nobody has touched it since."""
    was_done_at_start = item.is_backdated and item.done_on == item.due
    return was_done_at_start and not item.decision_id and not item.changed_by


def is_from_template(item: ActionItem) -> bool:
    return any(entry.code == item.code for entry in TEMPLATE)


def deadline(item: ActionItem, zone: tzinfo) -> datetime:
    return datetime.combine(item.due, END_OF_DAY, zone)


def by_urgency(items: Sequence[ActionItem]) -> list[ActionItem]:
    """Return the open items, earliest due first, then the others, latest first."""
    by_due = sorted(items, key=lambda item: item.due)
    closed = [item for item in reversed(by_due) if not item.is_open]
    return select_open(by_due) + closed


def is_long_closed(item: ActionItem, today: date) -> bool:
    return not item.is_open and item.day < today - LONG_CLOSED_AFTER


def by_phase(milestones: Sequence[Milestone]) -> list[ActionItem]:
    """Return the cluster's milestones phase by phase. The phases follow their first due dates."""
    phases = defaultdict(list)
    for milestone in sorted(milestones, key=lambda milestone: milestone.due):
        phases[milestone.phase].append(milestone)
    return list(chain(*phases.values()))


def in_timeline_order(items: Sequence[ActionItem], today: date) -> list[ActionItem]:
    """Return the cluster's phases, then the projects, other action items, and the long closed.

    Phases and projects follow their first due dates. What was closed long ago comes last, latest
    first, so that the first page stays about the present however old the cluster is.
    """
    milestones = []
    projects = defaultdict(list)
    other_items = []
    long_closed = []
    for item in sorted(items, key=lambda item: item.due):
        if is_long_closed(item, today):
            long_closed.append(item)
        elif item.project_id:
            projects[item.project_id].append(item)
        elif item.phase:
            milestones.append(item)
        else:
            other_items.append(item)
    return list(chain(by_phase(milestones), *projects.values(), other_items, reversed(long_closed)))


def is_under_way(item: ActionItem, milestones: Sequence[Milestone], today: date) -> bool:
    """Return whether the time for an open item has come. For an action item it always has."""
    if not item.is_milestone or item.stage(today) is not ActionItemStage.PLANNED:
        return True
    return start_date(item, milestones) <= today


def find_next(
    reached: ActionItem, milestones: Sequence[Milestone], today: date
) -> ActionItem | None:
    """Return the next milestone of the same project, or else of the cluster.

    One that is late is passed over, since everybody reads the answer. `milestones` are by due date.
    """
    ahead = [item for item in milestones if item.is_open and item.due >= today]
    for project_id in (reached.project_id, None):
        for item in ahead:
            if item.project_id == project_id:
                return item
    return None


def start_date(item: ActionItem, items: Sequence[ActionItem]) -> date:
    """Return the due date before it in its phase or project, or assume DEFAULT_DURATION.

    A milestone that was postponed while in progress keeps the start that it had.
    """
    if item.started_on:
        return item.started_on
    earlier_dates = []
    for other in items:
        is_related = other.phase == item.phase and other.project_id == item.project_id
        if is_related and other.due < item.due:
            earlier_dates.append(other.due)
    return max(earlier_dates, default=item.due - DEFAULT_DURATION)


def find_start_to_keep(
    item: Milestone, milestones: Sequence[Milestone], today: date
) -> date | None:
    """Return the `started_on` of a milestone that is about to be postponed; None unless it began.

    Its start follows from its due date, so a later one would turn "in progress" into "planned".
    """
    if not is_under_way(item, milestones, today):
        return None
    return min(start_date(item, milestones), today)


class Event(StrEnum):
    """What a message says about an item, in the order of its paragraphs."""

    DONE = "done"
    CLOSED = "closed"
    """DONE, as told to those who never reported on an action item for everybody."""
    ASSIGNED = "assigned"
    REOPENED = "reopened"
    CANCELLED = "cancelled"
    MOVED = "moved"
    OVERDUE = "overdue"
    SOON = "soon"
    REMINDER = "reminder"
    """A milestone's date is days away. It follows from the calendar, not from a difference."""


def is_history(item: ActionItem) -> bool:
    """Return whether an item only records the past, so that nobody is told of it.

    A milestone that was entered after its date is news after all once a decision completes it, or
    if it is reached when staff have had a week to tick off what had happened before. So is one
    that staff added themselves, without the template, within a week of its being reached.
    """
    if item.is_milestone and item.done_on and item.published_on:
        is_reached_later = item.done_on > item.published_on + SOON
        is_fresh = item.code is None and item.done_on >= item.published_on - SOON
        if item.decision_id or is_reached_later or is_fresh:
            return False
    return item.is_backdated


def news_day(item: ActionItem, today: date, next_working_day: date) -> date:
    """Return the day as of which an item is told: today, unless long holidays are ahead.

    A milestone that is due right after them is announced before them, more than a week ahead.
    """
    is_next_chance_too_late = next_working_day > item.due - MIN_WARNING
    if item.is_milestone and is_next_chance_too_late:
        return max(today, item.due - SOON)
    return today


def find_event(item: ActionItem, today: date) -> Event | None:
    """Compare an item with what people last heard of it. A change that was undone is no news.

    Only milestones announce their dates. The owners of other items have their reminders.
    """
    stage = item.stage(today)
    notified_stage = item.notified_stage
    if is_history(item) or notified_stage is None or stage is ActionItemStage.REPORTED:
        return None
    if not item.is_open:
        return None if stage is notified_stage else Event(stage)
    if notified_stage in _ENDED_STAGES:
        return Event.REOPENED
    if item.due != item.notified_due and stage is not ActionItemStage.OVERDUE:
        return Event.MOVED
    if item.is_milestone and stage is not notified_stage and stage is not ActionItemStage.PLANNED:
        return Event(stage)  # it is now due soon, or overdue
    return None


def is_reopening_told_to_all(item: ActionItem) -> bool:
    """Return whether all participants would hear that a closed or reported item is open again.

    They would not if they have yet to hear that it was closed, or if it only records the past.
    """
    if item.is_backdated:
        return False
    if item.is_for_everybody:
        return item.notified_stage in _ENDED_STAGES
    return item.is_milestone and item.notified_stage is ActionItemStage.DONE


def find_public_event(item: ActionItem, today: date) -> Event | None:
    """Return what all participants and the group hear of an item, besides its owner.

    They hear that a milestone is reached, or was not reached after all, and of its new date if
    staff say so. That it is due within a week they hear only if it is everybody's or has no owner,
    and again if it is put off by more than a week. They never hear that it is late.
    """
    event = find_event(item, today)
    if event is None or not item.is_milestone:
        return None
    if event is Event.DONE:
        return event
    if event is Event.REOPENED and item.notified_stage is ActionItemStage.DONE:
        return event
    if event is Event.MOVED and item.is_move_public:
        return event
    has_come_near = (
        item.stage(today) is ActionItemStage.SOON and item.notified_stage is ActionItemStage.PLANNED
    )
    if has_come_near and item.concerns_everybody:
        return Event.SOON
    return None


def stage_to_remember(item: ActionItem, today: date) -> ActionItemStage:
    """Return the `notified_stage` of an item of which nobody has heard yet.

    A milestone that is entered less than a week before its date has still to be announced.
    """
    stage = item.stage(today)
    if stage is ActionItemStage.SOON and item.is_milestone:
        return ActionItemStage.PLANNED
    return stage


def stage_after_change(item: ActionItem, today: date) -> ActionItemStage:
    """Return the `notified_stage` of an item once people have heard what somebody did to it.

    That a milestone has become near or late meanwhile has still to be announced.
    """
    stage = item.stage(today)
    is_near_or_late = item.is_milestone and stage in {ActionItemStage.SOON, ActionItemStage.OVERDUE}
    if is_near_or_late and item.notified_stage in (ActionItemStage.PLANNED, ActionItemStage.SOON):
        return item.notified_stage
    return stage


def find_resembled(message: str, items: Sequence[ActionItem]) -> ActionItem | None:
    """Return the item whose title shares most words with a message: two at least, or all it has.

    «Стратегия принята» resembles «Принять стратегию кластера». The result is only ever offered.
    """
    text = fold_spelling(message)
    best_item = None
    best_count = 0
    for item in items:
        roots = [stem(word)[:MIN_PREFIX_CHARS] for word in list_keywords(item.text)]
        count = sum(root in text for root in roots)
        if count > best_count and count >= min(_MIN_SHARED_WORDS, len(roots)):
            best_item = item
            best_count = count
    return best_item
