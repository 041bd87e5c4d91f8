"""Which applicants owe an answer, and reminding them by hand."""

from __future__ import annotations

from bot.people.applications.deciding.views import OpenQueue, asked, returned
from bot.people.applications.rules import Application, ApplicationStatus, Unanswered
from bot.people.applications.waiting.views import subject
from bot.people.silent.rules import Contact
from bot.ui.access import Action
from bot.ui.awaited import Awaited, Awaits, Owed, Reminders
from bot.ui.request import Occasion
from bot.ui.screen import Button, Screen, Text


def _look(occasion: Occasion, _subject: int) -> Awaited:
    """Return the applicants who were asked, or have something to correct."""
    waiting = occasion.store.applications.list_awaiting()
    back = Button(Text("menu-applications"), OpenQueue(0))
    return Awaited(Text("applications-silent"), back, [_owed(occasion, one) for one in waiting])


def _owed(occasion: Occasion, one: Unanswered) -> Owed:
    application = one.application
    about = Text.of("applications-silent-about", number=application.id, state=application.status)
    contact = Contact(
        organisation_id=0,
        name=occasion.house.plain(Text.of("as-is", text=subject(application))),
        person=occasion.store.people.get(application.person_id).name,
        phone=application.answers.get("phone", ""),
        is_lost=one.is_lost,
    )
    return Owed(application.id, 0, one.since, about=about, contact=contact)


def _remind(occasion: Occasion, _subject: int) -> Reminders:
    """Bring each applicant the question, or what is to be corrected, once more."""
    people = occasion.store.people
    return [
        (people.get(one.application.person_id), _said(one.application))
        for one in occasion.store.applications.list_awaiting()
        if not one.is_lost
    ]


def _said(application: Application) -> Screen:
    is_asked = application.status is ApplicationStatus.ASKED
    return asked(application) if is_asked else returned(application)


def _is_silent(occasion: Occasion, _subject: int, person_id: int) -> bool:
    waiting = occasion.store.applications.list_awaiting()
    return any(one.application.person_id == person_id for one in waiting)


AWAITS = Awaits(
    may_see=lambda request, _subject: request.may(Action.DECIDE_APPLICATIONS),
    look=_look,
    remind=_remind,
    holds=_is_silent,
)
