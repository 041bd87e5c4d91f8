"""One list of the silent for everything that is awaited: remind them, or enter what they said."""

from __future__ import annotations

from dataclasses import replace

from bot.people import callbacks
from bot.people.non_responders import views
from bot.people.non_responders.forms import SOURCE
from bot.people.non_responders.rules import SOURCES, Contact, check_may_remind
from bot.quiet_hours import is_open, next_opening
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.pending_responses import Awaited, Awaits, Matter, Owed
from bot.ui.permissions import Action
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen, Text

PRESS = "press"
"""Under this name a draft keeps which answer of whom it is about."""

_MATTERS, _ROOM = tuple(Matter), 10
"""Drafts keep the places of matters: a new one is added at the end."""


def without_messenger(request: Request, what: str) -> tuple[Text, ...]:
    """Return the end of a letter: how to reply, vote or read without a messenger."""
    organisers = request.store.silent.list_organisers()
    return views.without_messenger(what, request.house.pages, organisers)


def open_silent(request: Request, press: callbacks.OnMatter) -> Screen:
    """Show who has not answered, with the telephones."""
    awaits, awaited = _look(request, press)
    found = [(o, c) for o, c in _with_contacts(request, awaited) if o.entered is None]
    page = press.page if isinstance(press, callbacks.OpenSilent) else 0
    may_enter = request.may(Action.ENTER_ANSWERS)
    people = len(awaits.remind(request, press.subject)) if may_enter else 0
    return views.silent(
        press,
        awaited,
        found,
        page=page,
        people=people,
        may_enter=may_enter,
        zone=request.house.zone,
    )


def show_silent(request: Request, matter: Matter, subject: int) -> Screen:
    """Show the list from its beginning: where buttons of earlier versions lead."""
    return open_silent(request, callbacks.OpenSilent(matter, subject, 0))


def remind(request: Request, press: callbacks.RemindSilent) -> Screen:
    """Remind those who can be reached, once an hour; in quiet hours at their end."""
    awaits, _ = _look(request, press)
    reminders, store = awaits.remind(request, press.subject), request.store.silent
    reminded_at = store.reminded_at(press.matter, press.subject)
    check_may_remind(len(reminders), reminded_at, request.now)
    store.note_reminder(press.matter, press.subject, request.now)
    zone = request.house.zone
    opens = None if is_open(request.now, zone) else next_opening(request.now, zone)
    about = f"{press.matter}:{press.subject}:{int(request.now.timestamp())}"
    for person, reminder in reminders:
        request.tell(person, reminder, kind="silent reminder", about=about, at=opens)
    key = "silent-reminder-waits" if opens else "silent-reminder-goes"
    said = Text.of(key, people=len(reminders), at=opens or request.now)
    return _below(said, open_silent(request, press))


def is_still_silent(occasion: Occasion, person_id: int, about: str) -> bool:
    """Tell whether the answer that a reminder asks for is still missing."""
    matter, subject, _ = about.split(":")
    return occasion.house.features.pending_responses[Matter(matter)].holds(
        occasion, int(subject), person_id
    )


def choose_owed(request: Request, press: callbacks.OnMatter) -> Screen:
    """Ask whose answer came; where there is one only, ask what it was."""
    _, awaited = _enterable(request, press)
    if len(awaited.owed) > 1:
        return _list_owed(request, press)
    [owed] = awaited.owed
    return choose_answer(request, callbacks.ChooseAnswer(press.matter, press.subject, owed.id))


def _list_owed(request: Request, press: callbacks.OnMatter) -> Screen:
    _, awaited = _enterable(request, press)
    page = press.page if isinstance(press, callbacks.ChooseOwed) else 0
    return views.choose_owed(press, awaited, _with_contacts(request, awaited), page=page)


def choose_answer(request: Request, press: callbacks.ChooseAnswer) -> Screen:
    """Ask what was answered, unless there is one answer only."""
    _, awaited = _enterable(request, press)
    owed, contact = _owed(request, awaited, press.owed_id)
    if len(awaited.answers) > 1:
        return views.choose_answer(press, awaited, owed, contact)
    [answer] = awaited.answers
    return enter_answer(
        request, callbacks.EnterAnswer(press.matter, press.subject, press.owed_id, answer)
    )


def enter_answer(request: Request, press: callbacks.EnterAnswer) -> Screen:
    """Ask how the answer came."""
    _, awaited = _enterable(request, press)
    _owed(request, awaited, press.owed_id)
    if press.answer not in awaited.answers:
        raise Refusal("press-out-of-date")
    given = {PRESS: request.house.voice.codec.write(press)}
    asked = open_form(request, SOURCE, subject=_number(press), given=given)
    return replace(asked, kept=False)  # one answer after another is entered on one screen


def submit_source(request: Request, draft: Draft) -> Screen:
    """Keep the answer, and tell the organisation, which may change it."""
    press = request.house.voice.codec.read(draft.given[PRESS])
    if not isinstance(press, callbacks.EnterAnswer):
        raise TypeError(press)
    source = draft.answers["source"]
    awaits, awaited = _enterable(request, press)
    _, contact = _owed(request, awaited, press.owed_id)
    if awaits.enter is None:
        raise Refusal("press-out-of-date")
    entered = awaits.enter(request, press.subject, press.owed_id, press.answer, source)
    link = request.enter(
        "answer entered",
        matter=press.matter.name.lower(),
        subject=press.subject,
        organisation=entered.organisation_id,
        answer=press.answer,
        source=source if source in SOURCES else "other",
    )
    organisation = entered.organisation_id
    request.tell_representatives(organisation, entered.told, kind="answer entered", about=link)
    said = views.entered(contact, awaited.answers[press.answer], source)
    return request.give_receipt(_below(said, _next(request, press)), about=link)


def _next(request: Request, press: callbacks.OnMatter) -> Screen:
    """Ask for the next answer that came, or show that nothing is awaited any more."""
    _, awaited = _look(request, press)
    is_more = any(owed.entered is None for owed in awaited.owed)
    return _list_owed(request, press) if is_more else open_silent(request, press)


def _look(request: Request, press: callbacks.OnMatter) -> tuple[Awaits, Awaited]:
    awaits = request.house.features.pending_responses[press.matter]
    if not awaits.may_see(request, press.subject):
        raise Refusal("press-out-of-date")
    return awaits, awaits.look(request, press.subject)


def _enterable(request: Request, press: callbacks.OnMatter) -> tuple[Awaits, Awaited]:
    awaits, awaited = _look(request, press)
    if not awaited.answers or not awaited.owed:
        raise Refusal("silent-nothing-to-enter")
    return awaits, awaited


def _owed(request: Request, awaited: Awaited, owed_id: int) -> tuple[Owed, Contact]:
    """Return what is owed under an id; refuse what the organisation has answered by itself."""
    found = _with_contacts(request, awaited)
    pair = next((pair for pair in found if pair[0].id == owed_id), None)
    if pair is None:
        raise Refusal("silent-answered-itself")
    return pair


def _with_contacts(request: Request, awaited: Awaited) -> list[tuple[Owed, Contact]]:
    """Return everything that is owed with whom to phone, those out of reach first."""
    among = {owed.organisation_id for owed in awaited.owed}
    known = {c.organisation_id: c for c in request.store.silent.list_contacts(among)}
    places = {organisation_id: place for place, organisation_id in enumerate(known)}
    pairs = [(owed, owed.contact or known.get(owed.organisation_id)) for owed in awaited.owed]
    found = [(owed, contact) for owed, contact in pairs if contact is not None]
    found.sort(
        key=lambda pair: (
            pair[0].entered is not None,
            not pair[1].is_lost,
            places.get(pair[0].organisation_id, 0),
        )
    )
    return found


def _below(said: Text, shown: Screen) -> Screen:
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def _number(press: callbacks.OnMatter) -> int:
    """Name in one number what a draft is about."""
    return press.subject * _ROOM + _MATTERS.index(press.matter) + 1


def show_numbered(request: Request, number: int) -> Screen:
    """Show the list that a number names: where a draft that was given up leads."""
    subject, matter = divmod(number - 1, _ROOM)
    return show_silent(request, _MATTERS[matter], subject)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenSilent, open_silent, Action.SEE_SILENT),
        Route(callbacks.RemindSilent, remind, Action.ENTER_ANSWERS, fresh=open_silent),
        Route(callbacks.ChooseOwed, choose_owed, Action.ENTER_ANSWERS, fresh=open_silent),
        Route(callbacks.ChooseAnswer, choose_answer, Action.ENTER_ANSWERS, fresh=open_silent),
        Route(callbacks.EnterAnswer, enter_answer, Action.ENTER_ANSWERS, fresh=open_silent),
    ),
    forms=(FormRoute(SOURCE, Action.ENTER_ANSWERS, submit_source, show_numbered),),
    before_send={"silent reminder": is_still_silent, "answer entered": always},
)
