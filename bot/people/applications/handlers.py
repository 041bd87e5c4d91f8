"""The applicant's side: applying to register or join an organisation, replying, withdrawing."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.people import callbacks
from bot.people.application_review.services import look_into, recall_on_promised_day, tell_deciders
from bot.people.application_review.views import application_card, reply_arrived
from bot.people.applications import rules, views
from bot.people.applications.forms import (
    APPLICATION,
    FORMS,
    JOINING,
    REPLY,
    SUPPLEMENT,
    whole_reply,
)
from bot.people.applications.rules import Application, ApplicationStatus, Kind
from bot.people.applications.services import (
    AWAITS,
    DRAFT_WAITS,
    draft_waits_still,
    recall_draft,
    recall_next_working_day,
)
from bot.people.organisations.handlers import open_card, open_mine
from bot.people.organisations.rules import Organisation
from bot.refusal import Refusal
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    Quoted,
    Route,
    Task,
)
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import open_draft, open_form, show_open_form, take_answer
from bot.ui.parsing import requisites
from bot.ui.parsing.rich_text import words
from bot.ui.pending_responses import Matter
from bot.ui.permissions import MEMBERS, Permission, Role
from bot.ui.request import Request
from bot.ui.screen import Screen

OnMine = (
    callbacks.OpenApplication
    | callbacks.Correct
    | callbacks.AskToWithdraw
    | callbacks.Withdraw
    | callbacks.WithdrawToCorrect
    | callbacks.GiveReply
)


def apply(request: Request, callback: callbacks.Apply) -> Screen:
    """Open or resume the form that registers an organisation.

    A user with a pending application, an active organisation or a withdrawn application that can
    still be corrected is shown that instead.
    """
    latest = request.store.applications.find_latest_of(request.actor.id)
    if latest is not None and latest.status in rules.WAITING:
        return views.my_application(latest)
    drafts = request.store.drafts
    begun = drafts.find_open(request.actor.id)
    is_under_way = begun is not None and begun.form == APPLICATION.name
    mine = request.store.organisations.list_of(request.actor.id)
    if any(each.is_confirmed for each in mine) and not is_under_way:
        return views.acts_already(open_mine(request, callback))
    is_withdrawn = latest is not None and latest.status is ApplicationStatus.WITHDRAWN
    if latest and is_withdrawn and latest.answers and not drafts.list_of(request.actor.id):
        return views.my_application(latest)
    return _begin(request, APPLICATION)


def _begin(
    request: Request, form: Form, *, subject: int = 0, answers: Mapping[str, str] | None = None
) -> Screen:
    recall_next_working_day(request, form.name, subject)
    return open_form(request, form, subject=subject, answers=answers)


def take_loose_requisites(request: Request, said: FreeMessage) -> Screen | None:
    """Start an application when a user without roles sends an INN or requisites unprompted.

    A draft for the same organisation takes the text as an answer; a draft for another one is shown
    unchanged. Returns None for any other message.
    """
    is_new = request.actor.roles <= {Role.PERSON} and not said.is_edited
    text = words(said.written.html)
    inns = requisites.read(text).inns
    if not is_new or said.written.file or not inns:
        return None
    opened = _begin(request, APPLICATION)
    draft = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if draft is None or draft.answers.get("inn", inns[0]) not in inns:
        return opened
    first = APPLICATION.questions[0].key
    noted = replace(draft, step=first, messages={**draft.messages, str(said.message_id): first})
    return take_answer(request, noted, text)


def apply_for_another(request: Request, _callback: callbacks.ApplyForAnother) -> Screen:
    """Open the registration form even if the user already represents an organisation."""
    return _begin(request, APPLICATION)


def check_inn(request: Request, draft: Draft, inn: str) -> Screen | None:
    """Offer to join or claim the active organisation with this INN, interrupting the form.

    Its own representatives get its card. Returns None, so that the form continues, if the INN is
    new, the organisation is inactive, or the draft already claims it.
    """
    known = request.store.organisations.find_by_inn(inn) if inn else None
    if known is None or not known.is_confirmed or known.id == draft.subject:
        return None
    if known in request.store.organisations.list_of(request.actor.id):
        return views.acts_already(open_card(request, callbacks.OpenCard(known.id)))
    return views.already_known(known)


def ask_to_join(request: Request, callback: callbacks.AskToJoin) -> Screen:
    """Open the short form for joining a registered organisation as a representative."""
    organisation = _foreign(request, callback.organisation_id)
    begun = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if begun is not None and not begun.answers:
        request.store.drafts.drop(request.actor.id, begun)
    return _begin(request, JOINING, subject=organisation.id)


def claim(request: Request, callback: callbacks.Claim) -> Screen:
    """Continue the full application form to take over an organisation that others represent."""
    organisation = _foreign(request, callback.organisation_id)
    begun = request.store.drafts.find(request.actor.id, APPLICATION.name, 0)
    if begun is not None:
        request.store.drafts.drop(request.actor.id, begun)
    answers = {**(begun.answers if begun else {}), "inn": organisation.particulars.inn}
    return _begin(request, APPLICATION, subject=organisation.id, answers=answers)


def _foreign(request: Request, organisation_id: int) -> Organisation:
    organisation = rules.check_may_join(request.store.organisations.find(organisation_id))
    if organisation in request.store.organisations.list_of(request.actor.id):
        raise Refusal("application-already-acts")
    return organisation


def submit_application(request: Request, draft: Draft) -> Screen:
    """Save an application for a new or claimed organisation and notify the organisers."""
    answers = rules.completed(draft.answers)
    known = request.store.organisations.find_by_inn(answers["inn"])
    known_id = known.id if known else None
    return _send(request, Kind.ORGANISATION, answers["inn"], answers, organisation_id=known_id)


def submit_joining(request: Request, draft: Draft) -> Screen:
    """Save a request to join the organisation `draft.subject` and notify its reviewers."""
    organisation = rules.check_may_join(request.store.organisations.find(draft.subject))
    p = organisation.particulars
    answers = {**draft.answers, "short_name": p.short_name}
    return _send(request, Kind.JOINING, p.inn, answers, organisation_id=organisation.id)


def _send(
    request: Request,
    kind: Kind,
    inn: str,
    answers: dict[str, str],
    organisation_id: int | None = None,
) -> Screen:
    application = record(request, kind, inn, answers, organisation_id)
    case = look_into(request, application)
    live = callbacks.Open(application.id) if case.decider is None else None
    card, about = replace(application_card(case), live=live), str(application.id)
    is_heard = tell_deciders(request, application, card, kind="application", about=about)
    said = views.sent(application, is_heard=is_heard)
    return request.give_receipt(said, key=f"application:{about}")


def count_of_day(request: Request) -> int:
    """Count the user's applications in the last 24 hours, including any before an erasure."""
    sender = request.app.hash_address(request.actor.address.value)
    return request.store.applications.count_of_day(request.actor.id, sender, request.now)


def record(
    request: Request, kind: Kind, inn: str, answers: dict[str, str], organisation_id: int | None
) -> Application:
    """Save and journal the user's application, and schedule the review reminder.

    Also sets the user's name from the answers. The caller notifies the reviewers.

    Raises:
        Refusal: If the daily limit is reached or the user already has a pending application.
    """
    applications, actor = request.store.applications, request.actor
    rules.check_may_send(count_of_day(request))
    number = applications.send(
        kind, actor.id, inn=inn, answers=answers, now=request.now, organisation_id=organisation_id
    )
    if number is None:
        raise Refusal("application-already-waits")
    request.store.people.rename(actor.id, answers["name"])
    request.audit("application sent", application=number, kind=kind, inn=inn)
    application = applications.get(number)
    recall_on_promised_day(request, application)
    return application


def _show_latest(request: Request, _subject: int) -> Screen:
    latest = request.store.applications.find_latest_of(request.actor.id)
    return views.my_application(latest) if latest else request.app.home(request, None)


def open_application(request: Request, callback: OnMine) -> Screen:
    return show_mine(request, callback.application_id)


def show_mine(request: Request, application_id: int) -> Screen:
    return views.my_application(_mine(request, application_id))


def correct(request: Request, callback: callbacks.Correct) -> Screen:
    """Reopen the form of a returned or withdrawn application with its answers filled in."""
    application = _mine(request, callback.application_id)
    rules.check_may_correct(application, request.actor.id)
    form, subject = FORMS[application.kind], application.organisation_id or 0
    if application.status is ApplicationStatus.RETURNED:
        return open_form(request, form, subject=subject, given=application.answers)
    if request.store.drafts.find(request.actor.id, form.name, subject):
        return open_form(request, form, subject=subject)
    return _begin_again(request, application)


def _begin_again(request: Request, application: Application) -> Screen:
    """Copy the answers to a draft, with a reminder because nobody is reviewing them now."""
    form, subject = FORMS[application.kind], application.organisation_id or 0
    recall_next_working_day(request, form.name, subject)
    return open_form(request, form, subject=subject, answers=application.answers)


def withdraw_to_correct(request: Request, callback: callbacks.WithdrawToCorrect) -> Screen:
    """Withdraw a pending application and reopen its form with the answers filled in.

    Raises:
        Refusal: If it is not pending, or the daily limit would prevent resubmitting it.
    """
    if count_of_day(request) >= rules.PER_DAY:
        raise Refusal("application-correct-tomorrow", limit=rules.PER_DAY)
    _take_back(request, callback.application_id)
    application = _mine(request, callback.application_id)
    return views.withdrawn_to_correct(application, _begin_again(request, application))


def ask_to_withdraw(request: Request, callback: callbacks.AskToWithdraw) -> Screen:
    application = _mine(request, callback.application_id)
    rules.check_is_waiting(application)
    return views.sure_to_withdraw(application)


def withdraw(request: Request, callback: callbacks.Withdraw) -> Screen:
    _take_back(request, callback.application_id)
    return show_mine(request, callback.application_id)


def _take_back(request: Request, application_id: int) -> None:
    application = _mine(request, application_id)
    rules.check_is_waiting(application)
    request.store.applications.decide(
        application.id, ApplicationStatus.WITHDRAWN, by=request.actor.id, now=request.now
    )
    request.refresh_live_cards(callbacks.Open(application.id))
    request.audit("application withdrawn", application=application.id)


def give_reply(request: Request, callback: callbacks.GiveReply) -> Screen:
    """Open the form for replying to the reviewer's question, or for adding to the reply."""
    application = _mine(request, callback.application_id)
    rules.check_may_reply(application)
    form = SUPPLEMENT if application.reply else REPLY
    return open_form(request, form, subject=application.id)


def take_loose_reply(request: Request, said: FreeMessage) -> Screen | None:
    """Treat a free text message as the reply to a reviewer's open question, or return None.

    Many applicants type their reply without pressing the button.
    """
    latest = request.store.applications.find_latest_of(request.actor.id)
    is_awaited = latest is not None and latest.status is ApplicationStatus.ASKED
    if latest is None or not is_awaited or said.is_edited or said.written.file:
        return None
    open_form(request, REPLY, subject=latest.id)
    draft = open_draft(request)
    return take_answer(request, draft, words(said.written.html)) if draft else None


def take_quoting_reply(request: Request, said: FreeMessage, quoted: Quoted) -> Screen | None:
    """Treat a message that quotes the reviewer's question as the reply; None for others."""
    is_reply = any(isinstance(callback, callbacks.GiveReply) for callback in quoted.presses)
    return take_loose_reply(request, said) if is_reply else None


def submit_reply(request: Request, draft: Draft) -> Screen:
    """Append the applicant's reply to any earlier one, save a scan, and notify reviewers."""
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


def list_mine(request: Request) -> list[Task]:
    """Return a task if the user's latest application needs a reply or a correction."""
    latest = request.store.applications.find_latest_of(request.actor.id)
    return views.owed(latest) if latest else []


def list_own(request: Request) -> PersonalData:
    found = request.store.applications.list_of(request.actor.id)
    return PersonalData(
        "kept-applications", [p for a in found for p in views.my_application(a).paragraphs]
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.Apply, apply, Permission.APPLY, refresh=show_open_form),
        Route(
            callbacks.ApplyForAnother, apply_for_another, Permission.APPLY, refresh=show_open_form
        ),
        Route(callbacks.Claim, claim, Permission.APPLY, refresh=show_open_form),
        Route(callbacks.AskToJoin, ask_to_join, Permission.APPLY, refresh=show_open_form),
        Route(callbacks.OpenApplication, open_application, Permission.APPLY),
        Route(callbacks.Correct, correct, Permission.APPLY, refresh=open_application),
        Route(callbacks.AskToWithdraw, ask_to_withdraw, Permission.APPLY, refresh=open_application),
        Route(callbacks.Withdraw, withdraw, Permission.APPLY, refresh=open_application),
        Route(
            callbacks.WithdrawToCorrect,
            withdraw_to_correct,
            Permission.APPLY,
            refresh=open_application,
        ),
        Route(callbacks.GiveReply, give_reply, Permission.APPLY, refresh=open_application),
    ),
    forms=(
        FormRoute(
            APPLICATION,
            Permission.APPLY,
            submit_application,
            _show_latest,
            checks={"inn": check_inn},
        ),
        FormRoute(JOINING, Permission.APPLY, submit_joining, _show_latest),
        FormRoute(REPLY, Permission.APPLY, submit_reply, show_mine),
        FormRoute(SUPPLEMENT, Permission.APPLY, submit_reply, show_mine),
    ),
    jobs={DRAFT_WAITS: recall_draft},
    before_send={DRAFT_WAITS: draft_waits_still},
    message_handlers=(take_loose_requisites, take_loose_reply),
    menu=(MenuEntry("menu-apply", callbacks.Apply(), Permission.APPLY, 10, needless_for=MEMBERS),),
    tasks=(list_mine,),
    reply_handlers=(take_quoting_reply,),
    personal_data=(list_own,),
    pending_responses={Matter.APPLICATION: AWAITS},
)
