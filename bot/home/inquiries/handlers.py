"""Inquiries to the organisers, their answers, and messages sent outside any form.

Any member of staff can answer on behalf of the organisers; the others see the answer.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.home import callbacks
from bot.home.inquiries import rules, views
from bot.home.inquiries.forms import ANSWER, ANSWER_BY_LETTER, INQUIRY, SUPPLEMENT, words_of
from bot.home.inquiries.rules import NO_LETTER, ByLetter, Inquiry, Kind, Subject, Unaddressed
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    Quoted,
    Route,
    Task,
    always_send,
    id_from_key,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import find_unfinished, open_form, with_begun
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Permission
from bot.ui.request import Context, ForwardedFrom, Request
from bot.ui.screen import PAGE_SIZE, Screen, Text

OnInquiry = (
    callbacks.OpenInquiry | callbacks.AnswerInquiry | callbacks.Supplement | callbacks.NoteRead
)


def ask(request: Request, callback: callbacks.Ask) -> Screen:
    return _ask_about(request, Subject(callback.kind, callback.subject_id))


def ask_about_it(request: Request, callback: callbacks.AskAboutAnnouncement) -> Screen:
    return _ask_about(request, Subject(Kind.ANNOUNCEMENT, callback.announcement_id))


def _ask_about(request: Request, subject: Subject) -> Screen:
    check_may_ask(request, subject)
    asked = open_form(request, INQUIRY, subject=subject.number)
    has_written = bool(request.store.questions.list_own(request.actor.id, many=1, skipped=0))
    return views.with_own(asked) if has_written else asked


def submit_inquiry(request: Request, draft: Draft) -> Screen:
    """Save the user's inquiry, notify staff and return the receipt."""
    subject = Subject.of_number(draft.subject)
    return receipt(request, hand_over(request, subject, draft.answers["text"]))


def hand_over(
    request: Request,
    subject: Subject,
    text: str,
    *,
    quoted: str = "",
    by_letter: ByLetter = NO_LETTER,
) -> Inquiry:
    """Save the user's inquiry and notify the other organisers and secretaries.

    `quoted` is the text of the bot's message to which the user replied.

    Raises:
        Refusal: If `check_actor_can_send_inquiry` fails.
    """
    check_may_ask(request, subject)
    store, by = request.store, request.actor.id
    served = _served(request)
    about = {"quoted": quoted, "organisation": ", ".join(served.values())}
    inquiry = store.questions.get(
        store.questions.ask(subject, text, by=by, now=request.now, by_letter=by_letter, **about)
    )
    card = views.card(inquiry, _matter(request, subject))
    shown = replace(card, live=callbacks.OpenInquiry(inquiry.id)) if len(served) > 1 else card
    request.notify_staff(shown, kind="inquiry", key=str(inquiry.id), mentions_id=by, exclude_id=by)
    return inquiry


def receipt(request: Request, inquiry: Inquiry, others: Sequence[Screen] = ()) -> Screen:
    """Journal a new inquiry and give its author a receipt, with any `hints` above it."""
    served = _served(request)
    choices = served if len(served) > 1 else None
    said = views.asked(inquiry, _matter(request, inquiry.subject), choices)
    for other in others:
        paragraphs, rows = (*other.paragraphs, *said.paragraphs), (*other.buttons, *said.buttons)
        said = replace(said, paragraphs=paragraphs, buttons=rows)
    return request.give_receipt(said, key=_enter(request, "organisers asked", inquiry))


def _served(request: Request) -> dict[int, str]:
    mine = request.store.organisations.list_of(request.actor.id)
    return {organisation.id: organisation.particulars.short_name for organisation in mine}


def ask_for(request: Request, callback: callbacks.AskFor) -> Screen:
    """Attribute the user's inquiry to one of their organisations; refresh staff's cards."""
    inquiry, served = _get_own(request, callback.inquiry_id), _served(request)
    if callback.organisation_id not in served:
        raise Refusal("questions-not-yours")
    request.store.questions.speak_for(inquiry.id, served[callback.organisation_id])
    request.refresh_live_cards(callbacks.OpenInquiry(inquiry.id))
    asked = request.store.questions.get(inquiry.id)
    return views.asked(asked, _matter(request, asked.subject), {})


def check_may_ask(request: Request, subject: Subject) -> None:
    """Raise Refusal if the user cannot send an inquiry about this topic now.

    They must be able to see the topic, be under the limit of unanswered inquiries, and have someone
    else on the staff to read it.
    """
    if subject.kind:
        request.app.features.inquiry_topics[subject.kind].named(request, subject.id)
    sender = request.app.hash_address(request.actor.address.value)
    count = request.store.questions.count_unanswered_of
    unanswered = count(request.actor.id, sender, request.now)
    rules.check_may_ask(unanswered=unanswered, is_read=is_read(request))


def is_read(request: Request) -> bool:
    """Return whether there is an organiser or secretary other than the user."""
    return any(reader.person_id != request.actor.id for reader in request.list_staff())


def _matter(request: Request, subject: Subject) -> views.Matter | None:
    """Return None if there is no topic or the user can no longer see it."""
    if not subject.kind:
        return None
    known = request.app.features.inquiry_topics[subject.kind]
    try:
        return views.Matter(known.named(request, subject.id), known.opens(subject.id))
    except Refusal:
        return None


def note_written(request: Request, subject: Subject, messages: Iterable[str]) -> None:
    """Record chat messages as a submitted inquiry, so that later edits get a warning."""
    sent = Draft(INQUIRY.name, subject.number, messages=dict.fromkeys(messages, "text"))
    request.store.drafts.note_sent(request.actor.id, sent, request.now)


def list_written(request: Request, trigger: Callback) -> Screen:
    """Show a page of the inquiries that the user has sent, newest first."""
    page = trigger.page if isinstance(trigger, callbacks.OpenWritten) else 0
    known = request.store.questions.list_own
    found = known(request.actor.id, many=PAGE_SIZE + 1, skipped=page * PAGE_SIZE)
    return views.written(found, page=page)


def open_written(request: Request, callback: callbacks.OpenOwn) -> Screen:
    """Show an inquiry and its answers to its author; refuse anyone else."""
    inquiry = _get_own(request, callback.inquiry_id)
    return views.own_card(inquiry, _matter(request, inquiry.subject))


def _get_own(request: Request, inquiry_id: int) -> Inquiry:
    inquiry = request.store.questions.get(inquiry_id)
    if inquiry.person_id != request.actor.id:
        raise Refusal("questions-not-yours")
    return inquiry


def open_inquiry(request: Request, callback: OnInquiry) -> Screen:
    return show_inquiry(request, callback.inquiry_id)


def show_inquiry(request: Request, inquiry_id: int) -> Screen:
    inquiry = request.store.questions.get(inquiry_id)
    return views.card(inquiry, _matter(request, inquiry.subject))


def take_files(request: Request, callback: callbacks.TakeFiles) -> Screen:
    """Send staff the files attached to an emailed inquiry."""
    return views.files(request.store.questions.get(callback.inquiry_id))


def answer(request: Request, callback: callbacks.AnswerInquiry) -> Screen:
    """Open the form for an inquiry's first answer; refuse if it already has one."""
    rules.check_may_be_answered(request.store.questions.get(callback.inquiry_id))
    return open_form(request, ANSWER, subject=callback.inquiry_id)


def supplement(request: Request, callback: callbacks.Supplement) -> Screen:
    """Open the form for a further answer to an inquiry."""
    rules.check_may_be_supplemented(request.store.questions.get(callback.inquiry_id))
    return open_form(request, SUPPLEMENT, subject=callback.inquiry_id)


def submit_answer(request: Request, draft: Draft) -> Screen:
    """Send an inquiry's first answer; refuse if a colleague has answered meanwhile."""
    rules.check_may_be_answered(request.store.questions.get(draft.subject))
    return give_answer(request, draft.subject, draft.answers["text"])


def confirm_answer(_request: Request, draft: Draft) -> Text:
    """Quote an emailed answer for confirmation, since its sender may be forged."""
    return Text.of("questions-confirm-answer", number=draft.subject, text=draft.answers["text"])


def submit_supplement(request: Request, draft: Draft) -> Screen:
    """Send an answer to an inquiry, whether or not it already has one."""
    return give_answer(request, draft.subject, draft.answers["text"])


def give_answer(request: Request, inquiry_id: int, text: str) -> Screen:
    """Save and journal an answer, close the inquiry, and notify its author and staff.

    An emailed inquiry is answered by email. Returns the updated inquiry card.

    Raises:
        Refusal: If the author's data has been erased.
    """
    store, by = request.store.questions, request.actor.id
    rules.check_may_be_supplemented(store.get(inquiry_id))
    store.settle(inquiry_id, request.now)
    number = store.answer(inquiry_id, text, by=by, now=request.now)
    inquiry = store.get(inquiry_id)
    newest, about = inquiry.answers[-1], f"{inquiry.id}:{number}"
    matter = _matter(request, inquiry.subject)
    told = views.answered(inquiry, newest, matter)
    request.notify(inquiry, told, kind="inquiry answer", key=about)
    if inquiry.by_letter.name:
        request.store.letters.prefer(inquiry.person_id, "inquiry answer", about)
    told = views.answered_by_colleague(inquiry, newest)
    request.notify_staff(told, kind="inquiry answered", key=about, mentions_id=by, exclude_id=by)
    link = _enter(request, "inquiry answered", inquiry)
    return request.give_receipt(views.card(inquiry, matter), key=link)


def note_read(request: Request, callback: callbacks.NoteRead) -> Screen:
    """Close an open inquiry without an answer and notify its author that it was read."""
    store = request.store.questions
    if store.settle(callback.inquiry_id, request.now):
        inquiry = store.get(callback.inquiry_id)
        request.notify(inquiry, views.read(inquiry), kind="inquiry read", key=str(inquiry.id))
        _enter(request, "inquiry read", inquiry)
    return show_inquiry(request, callback.inquiry_id)


def _enter(request: Request, act: str, inquiry: Inquiry) -> str:
    subject = inquiry.subject
    about = {str(subject.kind): subject.id} if subject.kind else {}
    return request.audit(act, inquiry=inquiry.id, **about)


def list_unanswered(request: Request) -> list[Task]:
    """Return tasks for the oldest unanswered inquiries, if the user may answer them."""
    if not request.may(Permission.ANSWER_INQUIRIES):
        return []
    return [views.unanswered(inquiry) for inquiry in request.store.questions.list_unanswered()]


def is_waiting(context: Context, _person_id: int, key: str) -> bool:
    return context.store.questions.get(id_from_key(key)).answered_at is None


def show_home(request: Request, _subject: int) -> Screen:
    return request.app.home(request, None)


def list_own(request: Request) -> PersonalData:
    """Return the `/mydata` section on inquiries that the user sent or answered."""
    written = request.store.questions.list_of(request.actor.id)
    return PersonalData("kept-questions", [views.own(each) for each in written])


def take_reply(request: Request, said: FreeMessage, quoted: Quoted) -> Screen | None:
    """Turn a reply to a bot message into an inquiry about that message's topic.

    A staff member's reply to an inquiry answers it instead. Returns None for a chat reply that has
    a file or is not meant for the organisers.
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
    """Return the id of the quoted inquiry, if the user may answer inquiries."""
    if not request.may(Permission.ANSWER_INQUIRIES):
        return None
    return next((p.inquiry_id for p in quoted.presses if isinstance(p, OnInquiry)), None)


def _take_letter(request: Request, said: FreeMessage, quoted: Quoted) -> Screen:
    """Turn an email into an inquiry whatever it replies to, or nobody would read it.

    A staff member's answer to an inquiry opens a confirmation form instead.
    """
    text = words_of(words(said.written.html))
    if (inquiry_id := _answers(request, quoted)) is not None:
        return open_form(request, ANSWER_BY_LETTER, subject=inquiry_id, answers={"text": text})
    by_letter = ByLetter(*said.letter, said.written.file)
    subject = _still_there(request, views.subject_of(quoted.presses))
    inquiry = hand_over(request, subject, text, quoted=quoted.text, by_letter=by_letter)
    return receipt(request, inquiry, heard(request, text, quoted))


def _still_there(request: Request, subject: Subject) -> Subject:
    try:
        if subject.kind:
            request.app.features.inquiry_topics[subject.kind].named(request, subject.id)
    except Refusal:
        return Subject()
    return subject


def _subject_of(request: Request, quoted: Quoted) -> Subject | None:
    """Return the topic of a reply, or None if it is not meant for the organisers.

    That covers replies to a menu, to a staff screen, and to the subject of the open form.
    """
    subject = views.subject_of(quoted.presses)
    announcement = request.store.questions.find_told(request.actor.id, quoted.message_id)
    if announcement is None and (not subject.kind or request.may(Permission.ANSWER_INQUIRIES)):
        return None
    if announcement and not subject.kind:
        subject = Subject(Kind.ANNOUNCEMENT, announcement)
    draft = request.store.drafts.find_open(request.actor.id)
    is_answer = draft is not None and subject.id and draft.subject == subject.id
    return None if is_answer else subject


def take(request: Request, said: FreeMessage) -> Screen | None:
    """Save a text that nothing else handled and offer to send it on, e.g. as an inquiry.

    An edited message updates its saved text. Returns None for files, or if the user can neither
    announce nor reach any staff.
    """
    if said.is_edited:
        return _take_change(request, said)
    may_announce = request.may(Permission.ANNOUNCE)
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


def _name_of(request: Request, speaker: ForwardedFrom) -> str:
    known = speaker.address and request.store.people.find_by_address(speaker.address)
    if not known:
        return speaker.name
    acts_for = request.store.organisations.list_of(known.id)
    where = f" ({acts_for[0].particulars.short_name})" if acts_for else ""
    return f"{known.name}{where}"


def _kept(request: Request, said: FreeMessage) -> Unaddressed:
    """Save a message, merging it with the user's previous one if that is recent."""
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
    may_announce, draft = request.may(Permission.ANNOUNCE), find_unfinished(request)
    others = [
        shown
        for offer in request.app.features.message_suggestions
        if (shown := offer(request, kept.id))
    ]
    return views.offer(kept, draft, others, may_announce=may_announce, is_read=is_read(request))


def _take_change(request: Request, said: FreeMessage) -> Screen | None:
    """Update an unsent free message, or warn that the edit came too late."""
    store, by = request.store.unaddressed, request.actor.id
    loose = store.find_of_message(by, said.message_id)
    if loose is None:
        return _told_that_it_stands(request, said.message_id)
    messages = {**loose.messages, str(said.message_id): said.written.html}
    if messages == loose.messages:
        return None
    return _offer(request, store.rewrite(loose.id, _plain(messages), messages, now=request.now))


def _told_that_it_stands(request: Request, message_id: int) -> Screen | None:
    """Say that editing does not change a submitted form, once per submission."""
    sent = request.store.drafts.take_sent(request.actor.id, message_id)
    route = request.app.forms.get(sent.form) if sent else None
    if sent is None or route is None or not request.may(route.permission):
        return None
    if sent.form == INQUIRY.name:
        return views.stands(sent.form, views.write_again(Subject.of_number(sent.subject)))
    return views.stands(sent.form, route.refresh(request, sent.subject))


def heard(request: Request, text: str, quoted: Quoted) -> list[Screen]:
    """Return features' warnings that a typed reply does not count as a vote or an RSVP."""
    return [
        said for hear in request.app.features.reply_hints if (said := hear(request, text, quoted))
    ]


def pass_on(request: Request, callback: callbacks.PassOn) -> Screen:
    """Send a saved free message to the organisers; if already used, show the outcome."""
    store = request.store.unaddressed
    found = store.get(callback.unaddressed_id, request.actor.id)
    if found.is_settled:
        return show_passed_on(request, callback)
    inquiry = hand_over(request, Subject(), words_of(found.text))
    note_written(request, Subject(), found.messages)
    store.settle(found.id, inquiry_id=inquiry.id)
    return with_begun(request, receipt(request, inquiry))


def pass_on_last(request: Request, callback: callbacks.PassOnLast) -> Screen:
    """Send the last of several merged messages as an inquiry and discard the others."""
    store, now = request.store.unaddressed, request.now
    found = store.get(callback.unaddressed_id, request.actor.id)
    if not found.is_settled:
        number = max(found.messages, key=int)
        last = {number: found.messages[number]}
        store.rewrite(found.id, _plain(last), last, now=now)
    return pass_on(request, callbacks.PassOn(found.id))


def show_passed_on(request: Request, callback: callbacks.PassOn | callbacks.PassOnLast) -> Screen:
    """Show a free message's options, its inquiry receipt, or the menu if announced."""
    found = request.store.unaddressed.get(callback.unaddressed_id, request.actor.id)
    if found.inquiry_id is not None:
        return views.asked(request.store.questions.get(found.inquiry_id), None)
    return request.app.home(request, callback) if found.is_settled else _offer(request, found)


def list_own_unasked(request: Request) -> PersonalData:
    """Return the `/mydata` section on the user's saved but unsent free messages."""
    found = request.store.unaddressed.list_of(request.actor.id)
    return PersonalData("kept-unaddressed", [Text("kept-loose", each) for each in found])


FEATURE = Feature(
    routes=(
        Route(callbacks.Ask, ask, Permission.ASK_ORGANISERS, refresh=list_written),
        Route(callbacks.OpenWritten, list_written, Permission.ASK_ORGANISERS),
        Route(callbacks.OpenOwn, open_written, Permission.ASK_ORGANISERS, refresh=list_written),
        Route(
            callbacks.AskAboutAnnouncement,
            ask_about_it,
            Permission.ASK_ORGANISERS,
            has_side_effects=True,
        ),
        Route(
            callbacks.AskFor,
            ask_for,
            Permission.ASK_ORGANISERS,
            refresh=open_written,
            edit_in_place=True,
        ),
        Route(callbacks.OpenInquiry, open_inquiry, Permission.ANSWER_INQUIRIES),
        Route(callbacks.TakeFiles, take_files, Permission.ANSWER_INQUIRIES),
        Route(callbacks.AnswerInquiry, answer, Permission.ANSWER_INQUIRIES, refresh=open_inquiry),
        Route(callbacks.Supplement, supplement, Permission.ANSWER_INQUIRIES, refresh=open_inquiry),
        Route(callbacks.NoteRead, note_read, Permission.ANSWER_INQUIRIES, refresh=open_inquiry),
        Route(callbacks.PassOn, pass_on, Permission.ASK_ORGANISERS, refresh=show_passed_on),
        Route(
            callbacks.PassOnLast, pass_on_last, Permission.ASK_ORGANISERS, refresh=show_passed_on
        ),
    ),
    forms=(
        FormRoute(INQUIRY, Permission.ASK_ORGANISERS, submit_inquiry, show_home, is_aside=True),
        FormRoute(ANSWER, Permission.ANSWER_INQUIRIES, submit_answer, show_inquiry),
        FormRoute(SUPPLEMENT, Permission.ANSWER_INQUIRIES, submit_supplement, show_inquiry),
        FormRoute(
            ANSWER_BY_LETTER,
            Permission.ANSWER_INQUIRIES,
            submit_supplement,
            show_inquiry,
            warning=confirm_answer,
        ),
    ),
    menu=(
        MenuEntry("questions-ask", callbacks.Ask(Kind.NOTHING, 0), Permission.ASK_ORGANISERS, 80),
    ),
    tasks=(list_unanswered,),
    before_send={
        "inquiry": is_waiting,
        "inquiry answer": always_send,
        "inquiry answered": always_send,
        "inquiry read": always_send,
    },
    personal_data=(list_own, list_own_unasked),
    reply_handlers=(take_reply,),
    message_handlers=(take,),
)
