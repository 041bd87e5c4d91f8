"""Whoever replies to a message of ours, in the chat or by letter, reaches the organisers."""

from __future__ import annotations

from bot.home.questions import views
from bot.home.questions.forms import ANSWER_BY_LETTER, words_of
from bot.home.questions.handlers import (
    OnInquiry,
    give_answer,
    hand_over,
    is_read,
    note_written,
    receipt,
)
from bot.home.questions.rules import ByLetter, Kind, Subject
from bot.home.unasked.handlers import heard
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Quoted, Unasked
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen
from bot.ui.typed.written import words


def take_reply(request: Request, said: Unasked, quoted: Quoted) -> Screen | None:
    """Bring what replies to a message of ours to the organisers, with what it is about.

    An organiser's reply to such a message answers it.
    """
    if said.is_letter:
        return _take_letter(request, said, quoted)
    if said.written.file:
        return None
    text = words_of(words(said.written.html))
    if (inquiry_id := _answers(request, quoted)) is not None:
        return give_answer(request, inquiry_id, text)
    subject = _subject_of(request, quoted)
    if subject is None or not is_read(request):
        return None
    inquiry = hand_over(request, subject, text, quoted=quoted.text)
    note_written(request, subject, [str(said.message_id)])
    return receipt(request, inquiry, heard(request, text, quoted))


def _answers(request: Request, quoted: Quoted) -> int | None:
    """Return the message to which an organiser replies."""
    if not request.may(Action.ANSWER_INQUIRIES):
        return None
    return next((p.inquiry_id for p in quoted.presses if isinstance(p, OnInquiry)), None)


def _take_letter(request: Request, said: Unasked, quoted: Quoted) -> Screen:
    """Bring a letter to the organisers, whatever it replies to: nobody else would read it.

    An organiser's answer waits until they have confirmed it.
    """
    text = words_of(words(said.written.html))
    if (inquiry_id := _answers(request, quoted)) is not None:
        return open_form(request, ANSWER_BY_LETTER, subject=inquiry_id, answers={"text": text})
    by_letter = ByLetter(*said.letter, said.written.file)
    subject = _still_there(request, views.subject_of(quoted.presses))
    inquiry = hand_over(request, subject, text, quoted=quoted.text, by_letter=by_letter)
    return receipt(request, inquiry, heard(request, text, quoted))


def _still_there(request: Request, subject: Subject) -> Subject:
    """Return what a letter is about; nothing in particular when its writer sees it no more."""
    try:
        if subject.kind:
            request.house.features.inquiry_topics[subject.kind].named(request, subject.id)
    except Refusal:
        return Subject()
    return subject


def _subject_of(request: Request, quoted: Quoted) -> Subject | None:
    """Tell what a reply is about.

    None when it is not for the organisers: it replies to a menu, to a screen with which an
    organiser works, or to what the open form is about.
    """
    subject = views.subject_of(quoted.presses)
    announcement = request.store.questions.find_told(request.actor.id, quoted.message_id)
    if announcement is None and (not subject.kind or request.may(Action.ANSWER_INQUIRIES)):
        return None
    if announcement and not subject.kind:
        subject = Subject(Kind.ANNOUNCEMENT, announcement)
    draft = request.store.drafts.find_open(request.actor.id)
    is_answer = draft is not None and subject.id and draft.subject == subject.id
    return None if is_answer else subject


FEATURE = Feature(reply_handlers=(take_reply,))
