"""Reminders to the responsible; organisers are reminded of what is overdue."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.roadmap.milestones.rules import OPEN, Milestone
from bot.roadmap.overview.rules import MOST, overdue
from bot.roadmap.reminders import views
from bot.roadmap.reminders.rules import (
    DESK_DAYS,
    REMINDER,
    is_last_reminder,
    is_said_on_monday,
    next_reminder,
)
from bot.ui.feature import DeskRow, subject_of
from bot.ui.permissions import Action
from bot.ui.request import Addressee, Due, Occasion, Request
from bot.ui.screen import Screen

MOST_ON_DESK = 20


def remind(due: Due) -> None:
    """Remind of every milestone whose time has come, and set its next reminder."""
    for milestone in due.store.roadmap.list_to_remind(due.now):
        about = f"{milestone.id}:{milestone.due}:{due.today}"
        for person, said in _reminders(due, milestone):
            due.tell(person, said, kind=REMINDER, about=about)
        following = next_reminder(milestone, after=due.local_now)
        due.store.roadmap.remind(milestone.id, following)


def _reminders(occasion: Occasion, milestone: Milestone) -> list[tuple[Addressee, Screen]]:
    """Return what each person reads about a milestone today.

    Organisers are reminded of what is overdue, and where nobody acts for the responsible.
    """
    store, today = occasion.store, occasion.today
    organisation = store.organisations.get(milestone.organisation_id)
    name = organisation.particulars.short_name
    acting = store.organisations.list_representatives(organisation.id)
    acting = acting if organisation.is_confirmed else []
    is_told = is_said_on_monday(milestone, occasion.today)
    responsible = acting if milestone.status in OPEN and not is_told else []
    mine = views.reminder(milestone, name, today=today, may_report=True)
    theirs = views.reminder(milestone, name, today=today, may_report=False)
    known = {person.person_id for person in responsible}
    organisers = store.organisers.list_all() if milestone.due < today or not acting else []
    others = [(o, theirs) for o in organisers if o.person_id not in known]
    return [*((person, mine) for person in responsible), *others]


def remind_still(occasion: Occasion, person_id: int, about: str) -> Screen | bool:
    """Say a reminder in the words of today; not to those whom it does not concern any more."""
    number, due, day = about.split(":")
    milestone = occasion.store.roadmap.get(int(number))
    if str(milestone.due) != due or not is_last_reminder(milestone, day, today=occasion.today):
        return False
    said = {person.person_id: said for person, said in _reminders(occasion, milestone)}
    return person_id in said and (day == str(occasion.today) or said[person_id])


def remind_together(occasion: Occasion, _person_id: int, abouts: Sequence[str]) -> Screen:
    numbers = [subject_of(about) for about in abouts]
    return views.summary(occasion.store.roadmap.list_of(numbers), today=occasion.today)


def list_waiting(request: Request) -> list[DeskRow]:
    """Return what the person's organisations should do, and what waits for organisers."""
    zone = request.house.zone
    until = request.today + timedelta(DESK_DAYS)
    mine = request.store.roadmap.list_due_for(request.actor.id, until=until)
    rows = [views.due_row(milestone, zone=zone) for milestone in mine]
    if not request.may(Action.KEEP_ROADMAP):
        return rows
    waiting = request.store.roadmap.list_waiting(many=MOST_ON_DESK)
    about = request.store.roadmap.list_of(report.milestone_id for report in waiting)
    milestones = {milestone.id: milestone for milestone in about}
    reports = [views.report_row(milestones[r.milestone_id], r.kind, zone=zone) for r in waiting]
    late = overdue(request.store.roadmap.list_all(many=MOST), request.today)
    known = {milestone.id for milestone in mine}
    others = [milestone for milestone in late if milestone.id not in known]
    return [*rows, *reports, *views.overdue_row(others, zone=zone)]


def list_ahead(occasion: Occasion, organisation_id: int) -> list[DeskRow]:
    """Return what an organisation is responsible for and has not reported."""
    found = occasion.store.roadmap.list_open_of(organisation_id)
    return [views.due_row(milestone, zone=occasion.house.zone) for milestone in found]
