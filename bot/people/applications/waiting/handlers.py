"""My application: how it stands, correcting it, taking it back, answering a question about it."""

from __future__ import annotations

from bot.people.applications import rules
from bot.people.applications.applying.due_work import recall_next_working_day
from bot.people.applications.applying.forms import FORMS
from bot.people.applications.applying.handlers import count_of_day
from bot.people.applications.deciding.due_work import tell_deciders
from bot.people.applications.deciding.views import Open, reply_arrived
from bot.people.applications.rules import Application, ApplicationStatus
from bot.people.applications.waiting import views
from bot.people.applications.waiting.due_work import AWAITS
from bot.people.applications.waiting.forms import REPLY, SUPPLEMENT, whole_reply
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.awaited import Matter
from bot.ui.feature import DeskRow, Feature, FormRoute, Kept, Quoted, Route, Unasked
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_draft, open_form, take_answer
from bot.ui.request import Request
from bot.ui.screen import Screen
from bot.ui.typed.written import words

OnMine = (
    views.OpenApplication
    | views.Correct
    | views.AskToWithdraw
    | views.Withdraw
    | views.WithdrawToCorrect
    | views.GiveReply
)


def open_application(request: Request, press: OnMine) -> Screen:
    return show_mine(request, press.application_id)


def show_mine(request: Request, application_id: int) -> Screen:
    return views.my_application(_mine(request, application_id))


def correct(request: Request, press: views.Correct) -> Screen:
    application = _mine(request, press.application_id)
    rules.check_may_correct(application, request.actor.id)
    form, subject = FORMS[application.kind], application.organisation_id or 0
    if application.status is ApplicationStatus.RETURNED:
        return open_form(request, form, subject=subject, given=application.answers)
    if request.store.drafts.find(request.actor.id, form.name, subject):
        return open_form(request, form, subject=subject)
    return _begin_again(request, application)


def _begin_again(request: Request, application: Application) -> Screen:
    """Make the answers a draft, of which its owner is reminded: nobody else has them any more."""
    form, subject = FORMS[application.kind], application.organisation_id or 0
    recall_next_working_day(request, form.name, subject)
    return open_form(request, form, subject=subject, answers=application.answers)


def withdraw_to_correct(request: Request, press: views.WithdrawToCorrect) -> Screen:
    """Take an application back and begin with its answers: nobody has to type them again."""
    if count_of_day(request) >= rules.PER_DAY:
        raise Refusal("application-correct-tomorrow", limit=rules.PER_DAY)
    _take_back(request, press.application_id)
    application = _mine(request, press.application_id)
    return views.withdrawn_to_correct(application, _begin_again(request, application))


def ask_to_withdraw(request: Request, press: views.AskToWithdraw) -> Screen:
    application = _mine(request, press.application_id)
    rules.check_is_waiting(application)
    return views.sure_to_withdraw(application)


def withdraw(request: Request, press: views.Withdraw) -> Screen:
    _take_back(request, press.application_id)
    return show_mine(request, press.application_id)


def _take_back(request: Request, application_id: int) -> None:
    application = _mine(request, application_id)
    rules.check_is_waiting(application)
    request.store.applications.decide(
        application.id, ApplicationStatus.WITHDRAWN, by=request.actor.id, now=request.now
    )
    request.renew(Open(application.id))
    request.enter("application withdrawn", application=application.id)


def give_reply(request: Request, press: views.GiveReply) -> Screen:
    """Ask for the reply, or for what is to be added to it."""
    application = _mine(request, press.application_id)
    rules.check_may_reply(application)
    form = SUPPLEMENT if application.reply else REPLY
    return open_form(request, form, subject=application.id)


def take_loose_reply(request: Request, said: Unasked) -> Screen | None:
    """Take a text as the reply that is awaited: many people type it without pressing anything."""
    latest = request.store.applications.find_latest_of(request.actor.id)
    is_awaited = latest is not None and latest.status is ApplicationStatus.ASKED
    if latest is None or not is_awaited or said.is_edited or said.written.file:
        return None
    open_form(request, REPLY, subject=latest.id)
    draft = open_draft(request)
    return take_answer(request, draft, words(said.written.html)) if draft else None


def take_quoting_reply(request: Request, said: Unasked, quoted: Quoted) -> Screen | None:
    """Do the same for a text that quotes the question, whatever form is open."""
    is_reply = any(isinstance(press, views.GiveReply) for press in quoted.presses)
    return take_loose_reply(request, said) if is_reply else None


def submit_reply(request: Request, draft: Draft) -> Screen:
    """Bring the reply to those who decide."""
    application = _mine(request, draft.subject)
    rules.check_may_reply(application)
    reply = whole_reply(f"{application.reply}\n{draft.answers['text']}")
    scan = draft.answers.get("scan")
    answers = {**application.answers, "scan": scan} if scan else None
    if not request.store.applications.reply(
        application.id, request.actor.id, reply, answers=answers
    ):
        raise Refusal("application-nothing-asked")
    answered = _mine(request, application.id)
    about = f"{answered.id}:{request.now.isoformat()}"
    said = reply_arrived(answered)
    tell_deciders(request, answered, said, kind="application replied", about=about)
    return views.replied(answered)


def _mine(request: Request, application_id: int) -> Application:
    application = request.store.applications.get(application_id)
    if application.person_id != request.actor.id:
        raise Refusal("application-none")
    return application


def list_mine(request: Request) -> list[DeskRow]:
    """Return the reply or the correction that is awaited from the applicant."""
    latest = request.store.applications.find_latest_of(request.actor.id)
    return views.owed(latest) if latest else []


def list_own(request: Request) -> Kept:
    found = request.store.applications.list_of(request.actor.id)
    return Kept("kept-applications", [p for a in found for p in views.my_application(a).paragraphs])


FEATURE = Feature(
    routes=(
        Route(views.OpenApplication, open_application, Action.APPLY),
        Route(views.Correct, correct, Action.APPLY, fresh=open_application),
        Route(views.AskToWithdraw, ask_to_withdraw, Action.APPLY, fresh=open_application),
        Route(views.Withdraw, withdraw, Action.APPLY, fresh=open_application),
        Route(views.WithdrawToCorrect, withdraw_to_correct, Action.APPLY, fresh=open_application),
        Route(views.GiveReply, give_reply, Action.APPLY, fresh=open_application),
    ),
    forms=(
        FormRoute(REPLY, Action.APPLY, submit_reply, show_mine),
        FormRoute(SUPPLEMENT, Action.APPLY, submit_reply, show_mine),
    ),
    tasks=(list_mine,),
    message_handlers=(take_loose_reply,),
    reply_handlers=(take_quoting_reply,),
    personal_data=(list_own,),
    pending_responses={Matter.APPLICATION: AWAITS},
)
