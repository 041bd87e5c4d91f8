"""Listing and reminding non-responders, and recording responses on their behalf.

Works for every feature that registers `Feature.pending_responses`.
"""

from __future__ import annotations

from dataclasses import replace

from bot.people import callbacks
from bot.people.non_responders import views
from bot.people.non_responders.forms import SOURCE
from bot.people.non_responders.rules import SOURCES, Contact, check_may_remind
from bot.quiet_hours import is_open, next_opening
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.pending_responses import Awaited, Awaits, Matter, Owed
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

PRESS = "press"
"""The key under which the source form's draft stores the encoded `RecordResponse`."""

_MATTERS, _ROOM = tuple(Matter), 10
"""Drafts store the index of a kind, so new kinds must be added at the end."""


def without_messenger(request: Request, what: str) -> tuple[Text, ...]:
    """Return closing paragraphs on how to "reply", "vote" or "read" without Telegram.

    They give the web address and the organisers' phone numbers, where available.
    """
    organisers = request.store.silent.list_organisers()
    return views.without_messenger(what, request.app.public_url, organisers)


def open_silent(request: Request, callback: callbacks.OnMatter) -> Screen:
    """List who has not responded; users who may record responses also see phone numbers."""
    awaits, awaited = _look(request, callback)
    found = [(o, c) for o, c in _with_contacts(request, awaited) if o.entered is None]
    page = callback.page if isinstance(callback, callbacks.OpenSilent) else 0
    may_enter = request.may(Permission.ENTER_ANSWERS)
    people = len(awaits.remind(request, callback.subject)) if may_enter else 0
    return views.silent(
        callback,
        awaited,
        found,
        page=page,
        people=people,
        may_enter=may_enter,
        zone=request.app.zone,
    )


def show_silent(request: Request, matter: Matter, subject: int) -> Screen:
    """Show the first page of non-responders for a meeting, ballot or other subject."""
    return open_silent(request, callbacks.OpenSilent(matter, subject, 0))


def remind(request: Request, callback: callbacks.RemindSilent) -> Screen:
    """Queue a reminder for each reachable non-responder, delayed until quiet hours end.

    Raises:
        Refusal: If nobody can be reminded or the last manual reminder was under an hour ago.
    """
    awaits, _ = _look(request, callback)
    reminders, store = awaits.remind(request, callback.subject), request.store.silent
    reminded_at = store.reminded_at(callback.matter, callback.subject)
    check_may_remind(len(reminders), reminded_at, request.now)
    store.note_reminder(callback.matter, callback.subject, request.now)
    zone = request.app.zone
    opens = None if is_open(request.now, zone) else next_opening(request.now, zone)
    about = f"{callback.matter}:{callback.subject}:{int(request.now.timestamp())}"
    for person, reminder in reminders:
        request.notify(person, reminder, kind="silent reminder", key=about, not_before=opens)
    key = "silent-reminder-waits" if opens else "silent-reminder-goes"
    said = Text.of(key, people=len(reminders), at=opens or request.now)
    return _below(said, open_silent(request, callback))


def is_still_silent(context: Context, person_id: int, key: str) -> bool:
    """Return whether a reminder still applies; `key` is `<kind>:<subject id>:<time>`."""
    matter, subject, _ = key.split(":")
    return context.app.features.pending_responses[Matter(matter)].holds(
        context, int(subject), person_id
    )


def choose_owed(request: Request, callback: callbacks.OnMatter) -> Screen:
    """Ask on whose behalf to record a response, skipping the step if there is only one."""
    _, awaited = _enterable(request, callback)
    if len(awaited.owed) > 1:
        return _list_owed(request, callback)
    [owed] = awaited.owed
    return choose_answer(
        request, callbacks.ChooseAnswer(callback.matter, callback.subject, owed.id)
    )


def _list_owed(request: Request, callback: callbacks.OnMatter) -> Screen:
    _, awaited = _enterable(request, callback)
    page = callback.page if isinstance(callback, callbacks.ChooseOwed) else 0
    return views.choose_owed(callback, awaited, _with_contacts(request, awaited), page=page)


def choose_answer(request: Request, callback: callbacks.ChooseAnswer) -> Screen:
    """Ask which response was given, skipping the step if only one is possible."""
    _, awaited = _enterable(request, callback)
    owed, contact = _owed(request, awaited, callback.owed_id)
    if len(awaited.answers) > 1:
        return views.choose_answer(callback, awaited, owed, contact)
    [answer] = awaited.answers
    return enter_answer(
        request, callbacks.EnterAnswer(callback.matter, callback.subject, callback.owed_id, answer)
    )


def enter_answer(request: Request, callback: callbacks.EnterAnswer) -> Screen:
    """Open the form that asks how the chosen response was received."""
    _, awaited = _enterable(request, callback)
    _owed(request, awaited, callback.owed_id)
    if callback.answer not in awaited.answers:
        raise Refusal("press-out-of-date")
    given = {PRESS: request.app.renderer.codec.encode(callback)}
    asked = open_form(request, SOURCE, subject=_number(callback), given=given)
    return replace(asked, send_as_new=False)  # reuse one message for successive responses


def submit_source(request: Request, draft: Draft) -> Screen:
    """Record and journal a response on an organisation's behalf, then offer the next one.

    Its representatives are notified, so that they can change it.
    """
    callback = request.app.renderer.codec.decode(draft.given[PRESS])
    if not isinstance(callback, callbacks.EnterAnswer):
        raise TypeError(callback)
    source = draft.answers["source"]
    awaits, awaited = _enterable(request, callback)
    _, contact = _owed(request, awaited, callback.owed_id)
    if awaits.enter is None:
        raise Refusal("press-out-of-date")
    entered = awaits.enter(request, callback.subject, callback.owed_id, callback.answer, source)
    link = request.audit(
        "answer entered",
        matter=callback.matter.name.lower(),
        subject=callback.subject,
        organisation=entered.organisation_id,
        answer=callback.answer,
        source=source if source in SOURCES else "other",
    )
    organisation = entered.organisation_id
    request.notify_representatives(organisation, entered.told, kind="answer entered", key=link)
    said = views.entered(contact, awaited.answers[callback.answer], source)
    return request.give_receipt(_below(said, _next(request, callback)), key=link)


def _next(request: Request, callback: callbacks.OnMatter) -> Screen:
    _, awaited = _look(request, callback)
    is_more = any(owed.entered is None for owed in awaited.owed)
    return _list_owed(request, callback) if is_more else open_silent(request, callback)


def _look(request: Request, callback: callbacks.OnMatter) -> tuple[Awaits, Awaited]:
    awaits = request.app.features.pending_responses[callback.matter]
    if not awaits.may_see(request, callback.subject):
        raise Refusal("press-out-of-date")
    return awaits, awaits.look(request, callback.subject)


def _enterable(request: Request, callback: callbacks.OnMatter) -> tuple[Awaits, Awaited]:
    awaits, awaited = _look(request, callback)
    if not awaited.answers or not awaited.owed:
        raise Refusal("silent-nothing-to-enter")
    return awaits, awaited


def _owed(request: Request, awaited: Awaited, owed_id: int) -> tuple[Owed, Contact]:
    """Return a pending response; refuse if the organisation has responded itself."""
    found = _with_contacts(request, awaited)
    pair = next((pair for pair in found if pair[0].id == owed_id), None)
    if pair is None:
        raise Refusal("silent-answered-itself")
    return pair


def _with_contacts(request: Request, awaited: Awaited) -> list[tuple[Owed, Contact]]:
    """Pair responses with contacts: unrecorded first, then unreachable, then by name."""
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


def _number(callback: callbacks.OnMatter) -> int:
    """Pack the kind and subject id into the single integer that a draft can store."""
    return callback.subject * _ROOM + _MATTERS.index(callback.matter) + 1


def show_numbered(request: Request, number: int) -> Screen:
    """Show the non-responders for the kind and subject id packed in `draft_subject`."""
    subject, matter = divmod(number - 1, _ROOM)
    return show_silent(request, _MATTERS[matter], subject)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenSilent, open_silent, Permission.SEE_SILENT),
        Route(callbacks.RemindSilent, remind, Permission.ENTER_ANSWERS, refresh=open_silent),
        Route(callbacks.ChooseOwed, choose_owed, Permission.ENTER_ANSWERS, refresh=open_silent),
        Route(callbacks.ChooseAnswer, choose_answer, Permission.ENTER_ANSWERS, refresh=open_silent),
        Route(callbacks.EnterAnswer, enter_answer, Permission.ENTER_ANSWERS, refresh=open_silent),
    ),
    forms=(FormRoute(SOURCE, Permission.ENTER_ANSWERS, submit_source, show_numbered),),
    before_send={"silent reminder": is_still_silent, "answer entered": always_send},
)
