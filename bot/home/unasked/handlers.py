"""What people write though nothing was asked reaches somebody; a change that comes late is told."""

from __future__ import annotations

from collections.abc import Mapping

from bot.home.questions.forms import INQUIRY, words_of
from bot.home.questions.handlers import check_may_ask, hand_over, is_read, note_written, receipt
from bot.home.questions.rules import Subject
from bot.home.questions.views import asked
from bot.home.unasked import rules, views
from bot.home.unasked.rules import Unaddressed
from bot.ui.access import Action
from bot.ui.feature import Feature, Kept, Quoted, Route, Unasked
from bot.ui.forms.filling import find_unfinished, with_begun
from bot.ui.request import Request, Speaker
from bot.ui.screen import Screen, Text
from bot.ui.typed.written import words


def take(request: Request, said: Unasked) -> Screen | None:
    """Keep a text that answers no question, and offer what can be made of it."""
    if said.is_edited:
        return _take_change(request, said)
    may_announce = request.may(Action.ANNOUNCE)
    if said.written.file or not (may_announce or is_read(request)):
        return None
    if not may_announce:
        check_may_ask(request, Subject())
        words_of(words(said.written.html))
    kept = _kept(request, said)
    if said.speaker and may_announce:
        speakers = {**kept.speakers, str(said.message_id): _name_of(request, said.speaker)}
        request.store.unaddressed.name_speakers(kept.id, speakers)
    return _offer(request, kept)


def _name_of(request: Request, speaker: Speaker) -> str:
    """Name whoever wrote what was forwarded, with the organisation where we know them."""
    known = speaker.address and request.store.people.find_by_address(speaker.address)
    if not known:
        return speaker.name
    acts_for = request.store.organisations.list_of(known.id)
    where = f" ({acts_for[0].particulars.short_name})" if acts_for else ""
    return f"{known.name}{where}"


def _kept(request: Request, said: Unasked) -> Unaddressed:
    """Keep a text; it joins what the person has written just now."""
    store, by, now = request.store.unaddressed, request.actor.id, request.now
    since = now - rules.JOINS_WITHIN
    before = store.find_fresh(by, max(since, request.pressed_at or since))
    alone = {str(said.message_id): said.written.html}
    if before is not None:
        joined = {**before.messages, **alone}
        if len(_plain(joined)) <= rules.LONGEST:
            return store.rewrite(before.id, _plain(joined), joined, now=now)
    return store.keep(_plain(alone), alone, by=by, now=now)


def _plain(messages: Mapping[str, str]) -> str:
    return "\n".join(words(messages[number]) for number in sorted(messages, key=int))


def _offer(request: Request, kept: Unaddressed) -> Screen:
    may_announce, draft = request.may(Action.ANNOUNCE), find_unfinished(request)
    others = [
        shown
        for offer in request.house.features.message_suggestions
        if (shown := offer(request, kept.id))
    ]
    return views.offer(kept, draft, others, may_announce=may_announce, is_read=is_read(request))


def _take_change(request: Request, said: Unasked) -> Screen | None:
    """Take the new words of a text that still waits; of one that was sent say that it stands."""
    store, by = request.store.unaddressed, request.actor.id
    loose = store.find_of_message(by, said.message_id)
    if loose is None:
        return _told_that_it_stands(request, said.message_id)
    messages = {**loose.messages, str(said.message_id): said.written.html}
    if messages == loose.messages:
        return None
    return _offer(request, store.rewrite(loose.id, _plain(messages), messages, now=request.now))


def _told_that_it_stands(request: Request, message_id: int) -> Screen | None:
    """Lead to what can be done about a form that was sent, once for each sending."""
    sent = request.store.drafts.take_sent(request.actor.id, message_id)
    route = request.house.forms.get(sent.form) if sent else None
    if sent is None or route is None or not request.may(route.action):
        return None
    if sent.form == INQUIRY.name:
        return views.stands(sent.form, views.write_again(Subject.of_number(sent.subject)))
    return views.stands(sent.form, route.fresh(request, sent.subject))


def heard(request: Request, text: str, quoted: Quoted) -> list[Screen]:
    """Say of a reply to a message of ours what it is not, however much it reads like it."""
    return [
        said for hear in request.house.features.reply_hints if (said := hear(request, text, quoted))
    ]


def pass_on(request: Request, press: views.PassOn) -> Screen:
    """Pass on what was written to nobody in particular, once."""
    store = request.store.unaddressed
    found = store.get(press.unaddressed_id, request.actor.id)
    if found.is_settled:
        return show_passed_on(request, press)
    inquiry = hand_over(request, Subject(), words_of(found.text))
    note_written(request, Subject(), found.messages)
    store.settle(found.id, inquiry_id=inquiry.id)
    return with_begun(request, receipt(request, inquiry))


def pass_on_last(request: Request, press: views.PassOnLast) -> Screen:
    """Drop what was written before the last message, and pass that on."""
    store, now = request.store.unaddressed, request.now
    found = store.get(press.unaddressed_id, request.actor.id)
    if not found.is_settled:
        number = max(found.messages, key=int)
        last = {number: found.messages[number]}
        store.rewrite(found.id, _plain(last), last, now=now)
    return pass_on(request, views.PassOn(found.id))


def show_passed_on(request: Request, press: views.PassOn | views.PassOnLast) -> Screen:
    """Show the offer, or what became of it."""
    found = request.store.unaddressed.get(press.unaddressed_id, request.actor.id)
    if found.inquiry_id is not None:
        return asked(request.store.questions.get(found.inquiry_id), None)
    return request.house.home(request, press) if found.is_settled else _offer(request, found)


def list_own(request: Request) -> Kept:
    """Return what the person wrote and has not passed on."""
    found = request.store.unaddressed.list_of(request.actor.id)
    return Kept("kept-unaddressed", [Text("kept-loose", each) for each in found])


FEATURE = Feature(
    routes=(
        Route(views.PassOn, pass_on, Action.ASK_ORGANISERS, fresh=show_passed_on),
        Route(views.PassOnLast, pass_on_last, Action.ASK_ORGANISERS, fresh=show_passed_on),
    ),
    message_handlers=(take,),
    personal_data=(list_own,),
)
