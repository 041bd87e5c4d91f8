"""Handlers for adding, completing, cancelling and reopening action items."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.ballots.callbacks import Entrust
from bot.ballots.results.views import resolution_of
from bot.meetings import callbacks
from bot.meetings.action_items import views
from bot.meetings.action_items.forms import DUTIES, Line, read_lines
from bot.meetings.action_items.rules import Duty, DutyState, Source, is_for_all, named
from bot.meetings.action_items.services import (
    awaited_by,
    awaited_of,
    participants,
    tell_responsible,
)
from bot.meetings.minutes.rules import Part, Place
from bot.meetings.notes.handlers import reason_first
from bot.people.directory.rules import Part as Among
from bot.people.directory.rules import Search
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.parsing.person_names import is_meant
from bot.ui.permissions import Permission
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen, Text

Holder = tuple[Organisation | None, Recipient | None]
"""(organisation, person). A person alone is an organiser; neither is all participants."""


def list_duties(request: Request, callback: callbacks.OpenDuties | callbacks.EntrustItem) -> Screen:
    """List a meeting's action items. Only staff see unpublished ones."""
    may_keep = request.may(Permission.CALL_MEETINGS)
    found = request.store.duties.list_of_meeting(callback.meeting_id)
    shown = [duty for duty in found if may_keep or duty.told_at]
    return views.duties(callback.meeting_id, shown, may_keep=may_keep)


def entrust(request: Request, callback: callbacks.EntrustItem | Entrust) -> Screen:
    """Open the form for action items under an agenda item or a ballot's decision.

    For a late agenda item, the chair's reason is asked first.
    """
    if not isinstance(callback, Entrust):
        if asked := reason_first(request, Place(callback.meeting_id, callback.item, Part.HEARD)):
            return asked
        return open_form(request, DUTIES, subject=Source(callback.meeting_id, callback.item).number)
    decision = request.store.decisions.get_of(callback.ballot_id)
    asked = open_form(request, DUTIES, subject=Source(ballot_id=callback.ballot_id).number)
    return views.how_to_give(asked, resolution_of(decision))


def check_who(request: Request, _draft: Draft, typed: str) -> Screen | None:
    """Raise Refusal if a line's assignee is unknown or ambiguous; otherwise return None."""
    for number, line in enumerate(read_lines(typed), 1):
        _find(request, number, line)
    return None


def _find(request: Request, number: int, line: Line) -> Holder:
    if is_for_all(line.who):
        return None, None
    if person := _find_person(request, number, line.who):
        is_organisation = person.authority.basis is Basis.SELF
        organisation = request.store.organisations.get(person.organisation_id)
        return organisation, None if is_organisation else person
    runs = request.store.organisers.list_all()
    organiser = next((one for one in runs if is_meant(line.who, one.name)), None)
    if organiser is not None:
        return None, organiser
    return _find_organisation(request, number, line), None


def _find_person(request: Request, number: int, who: str) -> Representative | None:
    """Find a representative or contact by name; raise Refusal if several people match."""
    people, known = request.store.organisations.list_people(), participants(request)
    found = [one for each in known for one in people.get(each.id, []) if is_meant(who, one.name)]
    if len({one.person_id for one in found}) > 1:
        names = {each.id: each.particulars.short_name for each in known}
        said = ", ".join(f"{one.name} ({names[one.organisation_id]})" for one in found[:5])
        raise Refusal("duties-person-unclear", number=number, who=who, names=said)
    return next(iter(found), None)


def _find_organisation(request: Request, number: int, line: Line) -> Organisation:
    search = Search(0, line.who, "", Among.ANY, 0, request.now)
    matches = request.store.directory.search(search)
    found = [request.store.organisations.get(m.organisation_id) for m in matches.found]
    names = [organisation.particulars.short_name for organisation in found]
    at = named(line.who, names)
    if at is None:
        key = "duties-who-unclear" if found else "duties-who-unknown"
        raise Refusal(key, number=number, who=line.who, names=", ".join(names[:5]))
    return found[at]


def submit(request: Request, draft: Draft) -> Screen:
    """Save action items and notify the assignees.

    Items of a meeting whose minutes are not yet approved are announced with the minutes instead.
    """
    source = _place_of(request, Source.of_number(draft.subject))
    minutes = request.store.minutes.find(source.meeting_id) if source.meeting_id else None
    is_told = not source.meeting_id or (minutes is not None and minutes.is_approved)
    given = [
        _give(request, source, line, _find(request, number, line), is_told=is_told)
        for number, line in enumerate(read_lines(draft.answers["duties"]), 1)
    ]
    link = request.audit("assignments given", many=len(given), first=given[0].id)
    if is_told:
        tell_responsible(request, given, key=link)
    return request.give_receipt(views.given(given, is_told=is_told), key=link)


def _place_of(request: Request, source: Source) -> Source:
    """Fill in the meeting and agenda item at which a ballot's decision was taken."""
    if not source.ballot_id:
        return source
    decision = request.store.decisions.get_of(source.ballot_id)
    return replace(source, meeting_id=decision.meeting_id or 0, item=decision.item)


def _give(request: Request, source: Source, line: Line, holder: Holder, *, is_told: bool) -> Duty:
    who, person = holder
    duty = Duty(
        0,
        line.text,
        date.fromisoformat(line.due),
        organisation_id=who.id if who else None,
        person_id=person.person_id if person else None,
        meeting_id=source.meeting_id or None,
        item=source.item,
        ballot_id=source.ballot_id or None,
        told_at=request.now if is_told else None,
    )
    id_ = request.store.duties.give(duty, by=request.actor.id, now=request.now)
    return request.store.duties.get(id_)


def show_source(request: Request, subject: int) -> Screen:
    """List the action items of the meeting that a form subject refers to."""
    source = _place_of(request, Source.of_number(subject))
    return list_duties(request, callbacks.OpenDuties(source.meeting_id))


def open_duty(request: Request, callback: callbacks.OfDuty) -> Screen:
    """Show an action item's card. Only staff may see an unpublished one."""
    duty = request.store.duties.get(callback.duty_id)
    may_keep = request.may(Permission.CALL_MEETINGS)
    if not duty.told_at and not may_keep:
        raise Refusal("duties-none-such")
    may_plan = request.may(Permission.KEEP_ROADMAP)
    return views.card(duty, is_own=_is_own(request, duty), may_keep=may_keep, may_plan=may_plan)


def _is_own(request: Request, duty: Duty) -> bool:
    """Return whether the user is the assignee or represents the assigned organisation."""
    mine = request.store.organisations.list_of(request.actor.id)
    is_theirs = duty.organisation_id in {organisation.id for organisation in mine}
    return is_theirs or duty.person_id == request.actor.id


def report_done(request: Request, callback: callbacks.ReportDone) -> Screen:
    """Mark an action item as done and notify the organisers.

    Raises:
        Refusal: If the user is neither an assignee nor staff, or the item is not open.
    """
    duty = request.store.duties.get(callback.duty_id)
    if not _is_own(request, duty) and not request.may(Permission.CALL_MEETINGS):
        raise Refusal("duties-not-yours")
    link = _settle(request, duty, DutyState.DONE)
    said = views.reported(duty)
    request.notify_organisers(said, kind="assignment", key=link, exclude_id=request.actor.id)
    return open_duty(request, callback)


def _settle(request: Request, duty: Duty, state: DutyState) -> str:
    if not request.store.duties.settle(duty.id, state, by=request.actor.id, now=request.now):
        raise Refusal("duties-settled")
    return request.audit(f"assignment {state}", assignment=duty.id)


def drop(request: Request, callback: callbacks.Drop) -> Screen:
    """Cancel an open action item and, if it was published, notify its named assignee."""
    duty = request.store.duties.get(callback.duty_id)
    link = _settle(request, duty, DutyState.DROPPED)
    return _told(request, callback, duty, "duties-dropped", link)


def reopen(request: Request, callback: callbacks.Reopen) -> Screen:
    """Reopen a done action item and, if it was published, notify its named assignee."""
    duty = request.store.duties.get(callback.duty_id)
    if not request.store.duties.reopen(duty.id):
        raise Refusal("duties-settled")
    link = request.audit("assignment open again", assignment=duty.id)
    return _told(request, callback, duty, "duties-reopened", link)


def _told(request: Request, callback: callbacks.OfDuty, duty: Duty, key: str, link: str) -> Screen:
    if not duty.told_at:
        return open_duty(request, callback)
    said, by = views.told_of(key, duty), request.actor.id
    if duty.person_id:
        person = request.store.people.get(duty.person_id)
        request.notify_all([person], said, kind="assignment", key=link, exclude_id=by)
    elif where := duty.organisation_id:
        request.notify_representatives(where, said, kind="assignment", key=link, exclude_id=by)
    return open_duty(request, callback)


def list_own(request: Request) -> list[Task]:
    """Return tasks for the open action items of the user and their organisations."""
    mine = request.store.organisations.list_of(request.actor.id)
    found = {d.id: d for o in mine if o.is_confirmed for d in awaited_of(request, o.id)}
    return [*list_owed(request, request.actor.id), *_rows(request, [*found.values()])]


def list_awaited(context: Context, organisation_id: int) -> list[Task]:
    return _rows(context, awaited_of(context, organisation_id))


def list_owed(context: Context, person_id: int) -> list[Task]:
    """Return tasks for the open action items assigned to a person by name."""
    return _rows(context, awaited_by(context, person_id))


def _rows(context: Context, found: Sequence[Duty]) -> list[Task]:
    return [views.row(duty, context.app.zone) for duty in found]


def list_kept(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists action items assigned to the user."""
    found = request.store.duties.list_given_to(request.actor.id)
    return PersonalData("kept-assignments", [Text("kept-assignment", each) for each in found])


_MAY = Permission.CALL_MEETINGS
FEATURE = Feature(
    routes=(
        Route(callbacks.OpenDuties, list_duties, Permission.SEE_MEETINGS),
        Route(callbacks.EntrustItem, entrust, _MAY, refresh=list_duties),
        Route(Entrust, entrust, _MAY, has_side_effects=True),
        Route(callbacks.OpenDuty, open_duty, Permission.SEE_MEETINGS),
        Route(callbacks.ReportDone, report_done, Permission.SEE_MEETINGS, refresh=open_duty),
        Route(callbacks.Reopen, reopen, _MAY, refresh=open_duty),
        Route(callbacks.Drop, drop, _MAY, refresh=open_duty),
    ),
    forms=(FormRoute(DUTIES, _MAY, submit, show_source, {"duties": check_who}),),
    tasks=(list_own,),
    organisation_tasks=(list_awaited,),
    person_tasks=(list_owed,),
    personal_data=(list_kept,),
    before_send={"assignment": always_send, "assignments": always_send},
)
