"""Following up milestone owners: manual reminders, and progress that staff enter for them."""

from __future__ import annotations

from collections import defaultdict
from datetime import datetime, time, timedelta

from bot.people.non_responders.views import said_by
from bot.roadmap.milestones.handlers import change_status, keep_report, record_event
from bot.roadmap.milestones.rules import (
    OPEN,
    Kind,
    Milestone,
    MilestoneStatus,
    Report,
    check_is_open,
    check_may_start,
)
from bot.roadmap.milestones.views import notice, open_button, roadmap_button, titled
from bot.roadmap.overview.rules import MOST, overdue
from bot.roadmap.reminders import views
from bot.roadmap.reminders.rules import REMINDER, REMINDERS
from bot.roadmap.reminders.services import (
    list_ahead,
    list_waiting,
    remind,
    remind_still,
    remind_together,
)
from bot.ui.feature import Feature
from bot.ui.pending_responses import Awaited, Awaits, Entered, Matter, Owed, Reminders
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Text


def _waiting(context: Context, milestone_id: int) -> list[Milestone]:
    """Return this milestone if it is open, or all overdue ones if `milestone_id` is 0."""
    if milestone_id:
        milestone = context.store.roadmap.get(milestone_id)
        return [milestone] if milestone.status in OPEN else []
    late = overdue(context.store.roadmap.list_all(many=MOST), context.today)
    return [milestone for milestone in late if milestone.status in OPEN]


def _look(context: Context, milestone_id: int) -> Awaited:
    found = _waiting(context, milestone_id)
    return Awaited(
        Text("milestones-silent"),
        open_button(found[0]) if milestone_id and found else roadmap_button(),
        [
            Owed(
                milestone.id,
                milestone.organisation_id,
                _since(context, milestone),
                about=Text.of("milestone-named", number=milestone.id, title=titled(milestone)),
            )
            for milestone in found
        ],
        {
            Kind.STARTED.value: Text("milestone-entered-started"),
            Kind.DONE.value: Text("milestone-entered-done"),
        },
    )


def _since(context: Context, milestone: Milestone) -> datetime | None:
    after = milestone.due + timedelta(days=1)
    is_late = context.today >= after
    return datetime.combine(after, time(), context.app.zone) if is_late else None


def _remind(context: Context, milestone_id: int) -> Reminders:
    """Build one reminder per reachable representative, covering all their milestones."""
    people, theirs = {}, defaultdict(list)
    for milestone in _waiting(context, milestone_id):
        acting = context.store.organisations.list_representatives(milestone.organisation_id)
        for person in acting:
            people[person.person_id] = person
            theirs[person.person_id].append(milestone)
    reached = context.store.silent.reached(people.values())
    return [(p, views.summary(theirs[p.person_id], today=context.today)) for p in reached]


def _is_silent(context: Context, milestone_id: int, person_id: int) -> bool:
    mine = {organisation.id for organisation in context.store.organisations.list_of(person_id)}
    return any(m.organisation_id in mine for m in _waiting(context, milestone_id))


def _enter(request: Request, _subject: int, milestone_id: int, answer: str, source: str) -> Entered:
    """Record a start or a completion for the owner; a completion still needs confirmation."""
    milestone, kind = request.store.roadmap.get(milestone_id), Kind(answer)
    if kind is Kind.STARTED:
        check_may_start(milestone)
        was = (MilestoneStatus.PLANNED, MilestoneStatus.POSTPONED)
        change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
        record_event(request, milestone.id, Kind.STARTED, source=source)
    else:
        check_is_open(milestone)
        change_status(request, milestone.id, MilestoneStatus.REPORTED, was=OPEN)
        by, now = request.actor.id, request.now
        report = Report(milestone.id, Kind.DONE, by, now, source=source)
        keep_report(request, report, "milestone-done-reported")
    said = said_by(Text(f"milestone-entered-{kind}"), source)
    return Entered(milestone.organisation_id, notice("milestone-entered", milestone, answer=said))


AWAITS = Awaits(
    may_see=lambda request, _milestone_id: request.may(Permission.ENTER_ANSWERS),
    look=_look,
    remind=_remind,
    holds=_is_silent,
    enter=_enter,
)


FEATURE = Feature(
    jobs={REMINDERS: remind},
    organisation_tasks=(list_ahead,),
    tasks=(list_waiting,),
    pending_responses={Matter.MILESTONE: AWAITS},
    before_send={REMINDER: remind_still},
    digests={REMINDER: remind_together},
)
