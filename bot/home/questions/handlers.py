"""Messages to the organisers: any of them answers as the bot, and the others see the answer."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.home.questions import rules, views
from bot.home.questions.forms import ANSWER, ANSWER_BY_LETTER, INQUIRY, SUPPLEMENT
from bot.home.questions.rules import NO_LETTER, ByLetter, Inquiry, Kind, Subject
from bot.home.questions.views import Matter
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import (
    DeskRow,
    Feature,
    FormRoute,
    Kept,
    MenuEntry,
    Route,
    always,
    subject_of,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.presses import Press
from bot.ui.request import Occasion, Request
from bot.ui.screen import PAGE, Screen, Text

OnInquiry = views.OpenInquiry | views.AnswerInquiry | views.Supplement | views.NoteRead


def ask(request: Request, press: views.Ask) -> Screen:
    return _ask_about(request, Subject(press.kind, press.subject_id))


def ask_about_it(request: Request, press: views.AskAboutAnnouncement) -> Screen:
    return _ask_about(request, Subject(Kind.ANNOUNCEMENT, press.announcement_id))


def _ask_about(request: Request, subject: Subject) -> Screen:
    """Ask for the words below what they are about, which stays as it is."""
    check_may_ask(request, subject)
    asked = open_form(request, INQUIRY, subject=subject.number)
    has_written = bool(request.store.questions.list_own(request.actor.id, many=1, skipped=0))
    return views.with_own(asked) if has_written else asked


def submit_inquiry(request: Request, draft: Draft) -> Screen:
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
    """Bring a message to every organiser and secretary."""
    check_may_ask(request, subject)
    store, by = request.store, request.actor.id
    served = _served(request)
    about = {"quoted": quoted, "organisation": ", ".join(served.values())}
    inquiry = store.questions.get(
        store.questions.ask(subject, text, by=by, now=request.now, by_letter=by_letter, **about)
    )
    card = views.card(inquiry, _matter(request, subject))
    shown = replace(card, live=views.OpenInquiry(inquiry.id)) if len(served) > 1 else card
    request.tell_office(shown, kind="inquiry", about=str(inquiry.id), of=by, but=by)
    return inquiry


def receipt(request: Request, inquiry: Inquiry, others: Sequence[Screen] = ()) -> Screen:
    """Confirm it to the person who wrote; `others` say what has not been done by it."""
    served = _served(request)
    choices = served if len(served) > 1 else None
    said = views.asked(inquiry, _matter(request, inquiry.subject), choices)
    for other in others:
        paragraphs, rows = (*other.paragraphs, *said.paragraphs), (*other.buttons, *said.buttons)
        said = replace(said, paragraphs=paragraphs, buttons=rows)
    return request.give_receipt(said, about=_enter(request, "organisers asked", inquiry))


def _served(request: Request) -> dict[int, str]:
    """Return the organisations for which the person may be asking, by their ids."""
    mine = request.store.organisations.list_of(request.actor.id)
    return {organisation.id: organisation.particulars.short_name for organisation in mine}


def ask_for(request: Request, press: views.AskFor) -> Screen:
    """Say for which of one's organisations a message is; the organisers' card says so too."""
    inquiry, served = _get_own(request, press.inquiry_id), _served(request)
    if press.organisation_id not in served:
        raise Refusal("questions-not-yours")
    request.store.questions.speak_for(inquiry.id, served[press.organisation_id])
    request.renew(views.OpenInquiry(inquiry.id))
    asked = request.store.questions.get(inquiry.id)
    return views.asked(asked, _matter(request, asked.subject), {})


def check_may_ask(request: Request, subject: Subject) -> None:
    """Refuse a message that nobody would read, that is one too many, or about a foreign thing."""
    if subject.kind:
        request.house.features.inquiry_topics[subject.kind].named(request, subject.id)
    sender = request.house.disguise(request.actor.address.value)
    count = request.store.questions.count_unanswered_of
    unanswered = count(request.actor.id, sender, request.now)
    rules.check_may_ask(unanswered=unanswered, is_read=is_read(request))


def is_read(request: Request) -> bool:
    """Tell whether an organiser or a secretary beside the actor reads what is written."""
    return any(reader.person_id != request.actor.id for reader in request.list_office())


def _matter(request: Request, subject: Subject) -> Matter | None:
    """Name what a message is about; None for nothing in particular, or when it is gone."""
    if not subject.kind:
        return None
    known = request.house.features.inquiry_topics[subject.kind]
    try:
        return Matter(known.named(request, subject.id), known.opens(subject.id))
    except Refusal:
        return None


def note_written(request: Request, subject: Subject, messages: Iterable[str]) -> None:
    """Note which messages have gone to the organisers without a form."""
    sent = Draft(INQUIRY.name, subject.number, messages=dict.fromkeys(messages, "text"))
    request.store.drafts.note_sent(request.actor.id, sent, request.now)


def list_written(request: Request, trigger: Press) -> Screen:
    """List what the person wrote to the organisers, the newest first."""
    page = trigger.page if isinstance(trigger, views.OpenWritten) else 0
    known = request.store.questions.list_own
    found = known(request.actor.id, many=PAGE + 1, skipped=page * PAGE)
    return views.written(found, page=page)


def open_written(request: Request, press: views.OpenOwn) -> Screen:
    """Show one's own message with its answers."""
    inquiry = _get_own(request, press.inquiry_id)
    return views.own_card(inquiry, _matter(request, inquiry.subject))


def _get_own(request: Request, inquiry_id: int) -> Inquiry:
    inquiry = request.store.questions.get(inquiry_id)
    if inquiry.person_id != request.actor.id:
        raise Refusal("questions-not-yours")
    return inquiry


def open_inquiry(request: Request, press: OnInquiry) -> Screen:
    return show_inquiry(request, press.inquiry_id)


def show_inquiry(request: Request, inquiry_id: int) -> Screen:
    inquiry = request.store.questions.get(inquiry_id)
    return views.card(inquiry, _matter(request, inquiry.subject))


def take_files(request: Request, press: views.TakeFiles) -> Screen:
    """Give organisers what came with a letter."""
    return views.files(request.store.questions.get(press.inquiry_id))


def answer(request: Request, press: views.AnswerInquiry) -> Screen:
    """Ask for the answer; a message that has one already is shown with it instead."""
    rules.check_may_be_answered(request.store.questions.get(press.inquiry_id))
    return open_form(request, ANSWER, subject=press.inquiry_id)


def supplement(request: Request, press: views.Supplement) -> Screen:
    """Ask what is to be added."""
    rules.check_may_be_supplemented(request.store.questions.get(press.inquiry_id))
    return open_form(request, SUPPLEMENT, subject=press.inquiry_id)


def submit_answer(request: Request, draft: Draft) -> Screen:
    """Answer first; an organiser who comes second sees the first answer and may add to it."""
    rules.check_may_be_answered(request.store.questions.get(draft.subject))
    return give_answer(request, draft.subject, draft.answers["text"])


def confirm_answer(_request: Request, draft: Draft) -> Text:
    """Show what came by letter: it may have been written by somebody else."""
    return Text.of("questions-confirm-answer", number=draft.subject, text=draft.answers["text"])


def submit_supplement(request: Request, draft: Draft) -> Screen:
    """Send one more answer."""
    return give_answer(request, draft.subject, draft.answers["text"])


def give_answer(request: Request, inquiry_id: int, text: str) -> Screen:
    """Bring an answer to whoever asked, by letter where the question came so."""
    store, by = request.store.questions, request.actor.id
    rules.check_may_be_supplemented(store.get(inquiry_id))
    store.settle(inquiry_id, request.now)
    number = store.answer(inquiry_id, text, by=by, now=request.now)
    inquiry = store.get(inquiry_id)
    newest, about = inquiry.answers[-1], f"{inquiry.id}:{number}"
    matter = _matter(request, inquiry.subject)
    told = views.answered(inquiry, newest, matter)
    request.tell(inquiry, told, kind="inquiry answer", about=about)
    if inquiry.by_letter.name:
        request.store.letters.prefer(inquiry.person_id, "inquiry answer", about)
    told = views.answered_by_colleague(inquiry, newest)
    request.tell_office(told, kind="inquiry answered", about=about, of=by, but=by)
    link = _enter(request, "inquiry answered", inquiry)
    return request.give_receipt(views.card(inquiry, matter), about=link)


def note_read(request: Request, press: views.NoteRead) -> Screen:
    """Take a message off the desks that needs no answer; whoever wrote hears that it was read."""
    store = request.store.questions
    if store.settle(press.inquiry_id, request.now):
        inquiry = store.get(press.inquiry_id)
        request.tell(inquiry, views.read(inquiry), kind="inquiry read", about=str(inquiry.id))
        _enter(request, "inquiry read", inquiry)
    return show_inquiry(request, press.inquiry_id)


def _enter(request: Request, act: str, inquiry: Inquiry) -> str:
    subject = inquiry.subject
    about = {str(subject.kind): subject.id} if subject.kind else {}
    return request.enter(act, inquiry=inquiry.id, **about)


def list_unanswered(request: Request) -> list[DeskRow]:
    """Return the messages that wait for any organiser."""
    if not request.may(Action.ANSWER_INQUIRIES):
        return []
    return [views.unanswered(inquiry) for inquiry in request.store.questions.list_unanswered()]


def is_waiting(occasion: Occasion, _person_id: int, about: str) -> bool:
    return occasion.store.questions.get(subject_of(about)).answered_at is None


def show_home(request: Request, _subject: int) -> Screen:
    """Show the menu: what is there to do when nothing is asked any more."""
    return request.house.home(request, None)


def list_own(request: Request) -> Kept:
    """Return what the person wrote, and what they answered to others."""
    written = request.store.questions.list_of(request.actor.id)
    return Kept("kept-questions", [views.own(each) for each in written])


FEATURE = Feature(
    routes=(
        Route(views.Ask, ask, Action.ASK_ORGANISERS, fresh=list_written),
        Route(views.OpenWritten, list_written, Action.ASK_ORGANISERS),
        Route(views.OpenOwn, open_written, Action.ASK_ORGANISERS, fresh=list_written),
        Route(views.AskAboutAnnouncement, ask_about_it, Action.ASK_ORGANISERS, begins=True),
        Route(views.AskFor, ask_for, Action.ASK_ORGANISERS, fresh=open_written, renews=True),
        Route(views.OpenInquiry, open_inquiry, Action.ANSWER_INQUIRIES),
        Route(views.TakeFiles, take_files, Action.ANSWER_INQUIRIES),
        Route(views.AnswerInquiry, answer, Action.ANSWER_INQUIRIES, fresh=open_inquiry),
        Route(views.Supplement, supplement, Action.ANSWER_INQUIRIES, fresh=open_inquiry),
        Route(views.NoteRead, note_read, Action.ANSWER_INQUIRIES, fresh=open_inquiry),
    ),
    forms=(
        FormRoute(INQUIRY, Action.ASK_ORGANISERS, submit_inquiry, show_home, is_aside=True),
        FormRoute(ANSWER, Action.ANSWER_INQUIRIES, submit_answer, show_inquiry),
        FormRoute(SUPPLEMENT, Action.ANSWER_INQUIRIES, submit_supplement, show_inquiry),
        FormRoute(
            ANSWER_BY_LETTER,
            Action.ANSWER_INQUIRIES,
            submit_supplement,
            show_inquiry,
            warns=confirm_answer,
        ),
    ),
    menu=(MenuEntry("questions-ask", views.Ask(Kind.NOTHING, 0), Action.ASK_ORGANISERS, 80),),
    tasks=(list_unanswered,),
    before_send={
        "inquiry": is_waiting,
        "inquiry answer": always,
        "inquiry answered": always,
        "inquiry read": always,
    },
    personal_data=(list_own,),
)
