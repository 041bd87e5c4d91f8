"""An organiser names who chairs a meeting, takes the minutes, counts votes or is invited."""

from __future__ import annotations

from bot.meetings.card.rules import Meeting
from bot.meetings.offices import views
from bot.meetings.offices.forms import OFFICER
from bot.meetings.offices.rules import check_may_name
from bot.people.roles.handlers import ROLE, ask_who, look_for, picked
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Kept, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

OnOffice = views.OpenOffices | views.NameOfficer | views.TakeOffice


def open_offices(request: Request, press: OnOffice) -> Screen:
    return _shown(request, request.store.meetings.get(press.meeting_id))


def _staffed(request: Request, meeting_id: int) -> Meeting:
    """Return a meeting at which roles can still be given."""
    meeting = request.store.meetings.get(meeting_id)
    check_may_name(meeting)
    return meeting


def ask_for_officer(request: Request, press: views.NameOfficer) -> Screen:
    meeting = _staffed(request, press.meeting_id)
    return ask_who(request, OFFICER, press.office, subject=meeting.id)


def name_officer(request: Request, draft: Draft) -> Screen:
    """Give a role; the one chair and the one who takes the minutes follow each other."""
    meeting, person = _staffed(request, draft.subject), picked(request, draft)
    office, by, now = views.Office(draft.given[ROLE]), request.actor.id, request.now
    roles = request.store.meeting_roles
    if not roles.give(meeting.id, person.person_id, office, by=by, now=now):
        raise Refusal("roles-has-it", name=person.name)
    link = _enter(request, meeting.id, person.person_id, office, "meeting role given")
    if person.is_here and person.person_id != by:
        request.tell(person, views.named(meeting, office), kind="meeting role", about=link)
    said = Text.of("offices-named", name=person.name, role=Text(f"role-{office}"))
    return _shown(request, meeting, said)


def show_offices(request: Request, meeting_id: int) -> Screen:
    return _shown(request, request.store.meetings.get(meeting_id))


def take_office(request: Request, press: views.TakeOffice) -> Screen:
    meeting, now = _staffed(request, press.meeting_id), request.now
    if not request.store.meeting_roles.take(meeting.id, press.person_id, press.office, now):
        raise Refusal("roles-taken-before")
    link = _enter(request, meeting.id, press.person_id, press.office, "meeting role taken")
    person = request.store.people.get(press.person_id)
    told = views.relieved(meeting, press.office)
    request.tell(person, told, kind="meeting role", about=link)
    said = Text.of("offices-taken", name=person.name, role=Text(f"role-{press.office}"))
    return _shown(request, meeting, said)


def _enter(
    request: Request, meeting_id: int, person_id: int, office: views.Office, act: str
) -> str:
    ref = request.store.people.get(person_id).ref
    return request.enter(act, meeting=meeting_id, person=ref, role=office)


def _shown(request: Request, meeting: Meeting, said: Text | None = None) -> Screen:
    return views.offices(meeting, request.store.meeting_roles.list_of(meeting.id), said)


def list_own(request: Request) -> Kept:
    """Return what the person is at meetings."""
    store = request.store
    return Kept(
        "kept-meeting-roles",
        [
            Text.of("offices-line", name=store.meetings.get(id_).title, role=Text(f"role-{role}"))
            for id_, roles in store.meeting_roles.held_by(request.actor.id).items()
            for role in sorted(roles)
        ],
    )


FEATURE = Feature(
    routes=(
        Route(views.OpenOffices, open_offices, Action.GIVE_ROLES),
        Route(views.NameOfficer, ask_for_officer, Action.GIVE_ROLES, fresh=open_offices),
        Route(views.TakeOffice, take_office, Action.GIVE_ROLES, fresh=open_offices),
    ),
    forms=(
        FormRoute(
            OFFICER,
            Action.GIVE_ROLES,
            name_officer,
            show_offices,
            {"text": look_for},
            allows=_staffed,
        ),
    ),
    before_send={"meeting role": always},
    personal_data=(list_own,),
)
