"""The applicant's side: applying to register or join an organisation, replying, withdrawing."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.people import callbacks
from bot.people.application_review.services import load_review, notify_reviewers
from bot.people.application_review.views import applicant_replied_notice, review_card
from bot.people.applications import forms, rules, services, views
from bot.people.applications.forms import APPLICATION_FORM
from bot.people.applications.rules import Application, ApplicationKind, ApplicationStatus
from bot.people.organisations.handlers import show_my_organisation, show_organisation_by_id
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.refusal import Refusal
from bot.ui.feature import (
    Feature,
    FormRoute,
    FreeMessage,
    MenuEntry,
    PersonalData,
    QuotedMessage,
    Route,
    Task,
)
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.services import (
    find_open_draft,
    find_unfinished_draft,
    handle_answer,
    open_form,
    show_open_form,
)
from bot.ui.parsing import requisites
from bot.ui.parsing.rich_text import strip_html
from bot.ui.permissions import MEMBER_ROLES, Permission, Role
from bot.ui.request import Request
from bot.ui.screen import Block, Screen, Text


def start_application(request: Request, callback: callbacks.StartApplication) -> Screen:
    """Open or resume the form that registers an organisation.

    A user with a pending application, an active organisation or a withdrawn application that can
    still be corrected is shown that instead.

    Opening the form schedules a reminder to finish it.
    """
    latest = request.store.applications.find_latest_for_person(request.actor.id)
    if latest is not None and latest.status in rules.PENDING_STATUSES:
        return services.build_application_screen(latest)
    form = _choose_form(request)
    saved_draft = request.store.drafts.find_open(request.actor.id)
    is_in_progress = saved_draft is not None and saved_draft.form == form.name
    organisations = request.store.organisations.list_for_person(request.actor.id)
    if any(organisation.is_confirmed for organisation in organisations) and not is_in_progress:
        return show_my_organisation(request, callback).prepend(Text("application-you-act"))
    was_withdrawn = latest and latest.status is ApplicationStatus.WITHDRAWN and latest.answers
    if latest and was_withdrawn and not (saved_draft or find_unfinished_draft(request)):
        return services.build_application_screen(latest)
    return _open_form_with_reminder(request, form)


def _is_member(request: Request) -> bool:
    """Return whether the user belongs to a member organisation, even a suspended one."""
    return bool(request.actor.roles & MEMBER_ROLES) or any(
        organisation.status is OrganisationStatus.SUSPENDED
        for organisation in request.store.organisations.list_for_person(request.actor_id)
    )


def _choose_form(request: Request) -> Form:
    is_strict = request.store.cluster_settings.get().requires_identifiers
    return APPLICATION_FORM if is_strict else forms.SHORT_APPLICATION_FORM


def _form_to_correct(request: Request, application: Application) -> Form:
    is_short = "inn" in application.answers and "ogrn" not in application.answers
    return _choose_form(request) if is_short else forms.FORMS_BY_KIND[application.kind]


def _open_form_with_reminder(
    request: Request, form: Form, *, subject: int = 0, answers: Mapping[str, str] | None = None
) -> Screen:
    services.schedule_draft_reminder(request, form.name, subject)
    return open_form(request, form, subject_id=subject, answers=answers)


def start_application_from_message(request: Request, message: FreeMessage) -> Screen | None:
    """Start an application when a user without roles sends an INN or requisites unprompted.

    A draft for the same organisation takes the text as an answer; a draft for another one is shown
    unchanged. Returns None for any other message.

    Opening the form schedules a reminder to finish it.
    """
    is_new = request.actor.roles <= {Role.PERSON} and not message.is_edited
    text = strip_html(message.content.html)
    inns = requisites.extract_requisites(text).inns
    if not is_new or message.content.file or not inns:
        return None
    form_screen = _open_form_with_reminder(request, APPLICATION_FORM)
    draft = request.store.drafts.find(request.actor.id, APPLICATION_FORM.name, 0)
    if draft is None or draft.answers.get("inn", inns[0]) not in inns:
        return form_screen
    first_key = APPLICATION_FORM.questions[0].key
    messages = {**draft.messages, str(message.message_id): first_key}
    return handle_answer(request, replace(draft, step=first_key, messages=messages), text)


def start_another_application(
    request: Request, _callback: callbacks.StartAnotherApplication
) -> Screen:
    """Open the registration form even if the user already represents an organisation.

    Opening the form schedules a reminder to finish it.
    """
    return _open_form_with_reminder(request, _choose_form(request))


def check_inn(request: Request, draft: Draft, inn: str) -> Screen | None:
    """Offer to join or claim the active organisation with this INN, interrupting the form.

    Its own representatives get its card. Returns None, so that the form continues, if the INN is
    new, the organisation is inactive, or the draft already claims it. A missing INN is explained,
    or leads to the short form if the cluster allows that; there the name is checked instead.
    """
    form = _choose_form(request)
    if not inn and "inn" in draft.answers:
        if form is APPLICATION_FORM:
            return views.inn_required_screen()
        if draft.form != form.name:  # the setting has changed since the draft was started
            request.store.drafts.delete(request.actor.id, draft)
            return _open_form_with_reminder(request, form, answers=draft.answers)
        return _check_name(request, draft)
    existing = request.store.organisations.find_by_inn(inn) if inn else None
    if existing is None or not existing.is_confirmed or existing.id == draft.subject:
        return None
    if existing in request.store.organisations.list_for_person(request.actor.id):
        return show_organisation_by_id(request, existing.id).prepend(Text("application-you-act"))
    return views.already_registered_screen(inn)


def _check_name(request: Request, draft: Draft) -> Screen | None:
    """Ask whether a participant with a similar name is the applicant's organisation.

    "Yes" makes it the draft's subject. "No" settles the name in `draft.initial_answers`.
    """
    namesake = _find_namesake(request, draft)
    is_settled = draft.initial_answers.get("short_name") == draft.answers.get("short_name")
    if namesake is None or namesake.id == draft.subject or is_settled:
        return None
    is_own = namesake in request.store.organisations.list_for_person(request.actor.id)
    return views.similar_name_screen(namesake.name, can_join=not is_own)


def _find_namesake(request: Request, draft: Draft) -> Organisation | None:
    name = draft.answers.get("short_name")
    namesake = request.store.organisations.find_by_inn_or_name(None, name) if name else None
    return namesake if namesake and namesake.is_confirmed else None


def _answer_name_check(request: Request, *, is_same: bool) -> Screen:
    draft, form = find_open_draft(request), forms.SHORT_APPLICATION_FORM
    namesake = _find_namesake(request, draft) if draft and draft.form == form.name else None
    if draft is None or namesake is None:
        raise Refusal("button-expired")
    request.store.drafts.delete(request.actor.id, draft)
    answers = {**draft.answers, "inn": ""}
    if is_same:
        return _open_form_with_reminder(request, form, subject=namesake.id, answers=answers)
    return open_form(request, form, answers=answers, initial={"short_name": answers["short_name"]})


def start_joining(request: Request, callback: callbacks.JoinOrganisation) -> Screen:
    """Open the short form for joining a registered organisation as a representative.

    Deletes an empty application draft. Opening the form schedules a reminder to finish it.
    """
    if not callback.inn:
        return _answer_name_check(request, is_same=True)
    organisation = _get_joinable_organisation(request, callback.inn)
    saved_draft = request.store.drafts.find(request.actor.id, APPLICATION_FORM.name, 0)
    if saved_draft is not None and not saved_draft.answers:
        request.store.drafts.delete(request.actor.id, saved_draft)
    return _open_form_with_reminder(request, forms.JOINING_FORM, subject=organisation.id)


def start_claim(request: Request, callback: callbacks.ClaimOrganisation) -> Screen:
    """Continue the full application form to take over an organisation that others represent.

    Replaces the saved application draft. Opening the form schedules a reminder to finish it.
    """
    if not callback.inn:
        return _answer_name_check(request, is_same=False)
    organisation = _get_joinable_organisation(request, callback.inn)
    saved_draft = request.store.drafts.find(request.actor.id, APPLICATION_FORM.name, 0)
    if saved_draft is not None:
        request.store.drafts.delete(request.actor.id, saved_draft)
    answers = {**(saved_draft.answers if saved_draft else {}), "inn": callback.inn}
    return _open_form_with_reminder(
        request, APPLICATION_FORM, subject=organisation.id, answers=answers
    )


def _get_joinable_organisation(request: Request, inn: str) -> Organisation:
    organisation = rules.check_joinable(request.store.organisations.find_by_inn(inn))
    if organisation in request.store.organisations.list_for_person(request.actor.id):
        raise Refusal("application-already-acts")
    return organisation


def submit_application(request: Request, draft: Draft) -> Screen:
    """Save an application for a new or claimed organisation and notify the organisers.

    Without an INN, it is a request to join if the applicant said that a namesake is theirs.
    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    answers = rules.with_entrepreneur_defaults(draft.answers)
    inn, organisations = answers["inn"] or None, request.store.organisations
    existing = organisations.find_by_inn_or_name(inn, answers["short_name"])
    if existing and existing.is_confirmed and not inn:
        if existing.id != draft.subject:
            return _submit(request, ApplicationKind.ORGANISATION, None, answers, None)
        if existing in organisations.list_for_person(request.actor.id):
            raise Refusal("application-already-acts")
        return submit_joining(request, replace(draft, subject=existing.id))
    existing_id = existing.id if existing else None
    return _submit(request, ApplicationKind.ORGANISATION, inn, answers, existing_id)


def submit_joining(request: Request, draft: Draft) -> Screen:
    """Save a request to join the organisation `draft.subject` and notify its reviewers.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    organisation = rules.check_joinable(request.store.organisations.find(draft.subject))
    details = organisation.details
    answers = {**draft.answers, "short_name": details.short_name}
    return _submit(request, ApplicationKind.JOINING, details.inn, answers, organisation.id)


def _submit(
    request: Request,
    kind: ApplicationKind,
    inn: str | None,
    answers: dict[str, str],
    organisation_id: int | None,
) -> Screen:
    application = services.create_application(request, kind, inn, answers, organisation_id)
    review = load_review(request, application)
    card = review_card(review, forms.FORMS_BY_KIND[kind])
    if review.colleague_reviewer is None:
        card = replace(card, live=callbacks.ReviewApplication(application.id))
    key = str(application.id)
    has_reviewers = notify_reviewers(request, application, card, kind="application", key=key)
    receipt = views.application_receipt(application, has_reviewers=has_reviewers)
    return request.queue_receipt(receipt, key=f"application:{key}")


def _show_latest(request: Request, _subject: int) -> Screen:
    latest = request.store.applications.find_latest_for_person(request.actor.id)
    if latest:
        return services.build_application_screen(latest)
    return request.app.show_home(request, None)


def show_own_application(request: Request, callback: callbacks.ApplicationCallback) -> Screen:
    return show_own_application_by_id(request, callback.application_id)


def show_own_application_by_id(request: Request, application_id: int) -> Screen:
    return services.build_application_screen(request.store.applications.get(application_id))


def start_correction(request: Request, callback: callbacks.CorrectApplication) -> Screen:
    """Reopen the form of a returned or withdrawn application with its answers filled in.

    Opening the form schedules a reminder to finish it.
    """
    application = request.store.applications.get(callback.application_id)
    rules.check_can_correct(application)
    form, subject = _form_to_correct(request, application), application.organisation_id or 0
    if application.status is ApplicationStatus.RETURNED:
        return open_form(request, form, subject_id=subject, initial=application.answers)
    if request.store.drafts.find(request.actor.id, form.name, subject):
        return open_form(request, form, subject_id=subject)
    return _reopen_as_draft(request, application)


def _reopen_as_draft(request: Request, application: Application) -> Screen:
    """Copy the answers to a draft, with a reminder because nobody is reviewing them now."""
    form, subject = _form_to_correct(request, application), application.organisation_id or 0
    return _open_form_with_reminder(request, form, subject=subject, answers=application.answers)


def withdraw_and_correct(
    request: Request, callback: callbacks.WithdrawAndCorrectApplication
) -> Screen:
    """Withdraw a pending application and reopen its form with the answers filled in.

    Opening the form schedules a reminder to finish it.

    Raises:
        Refusal: If it is not pending, or the daily limit would prevent resubmitting it.
    """
    if services.count_recent_applications(request) >= rules.MAX_APPLICATIONS_PER_DAY:
        raise Refusal("application-correct-tomorrow", limit=rules.MAX_APPLICATIONS_PER_DAY)
    _withdraw(request, callback.application_id)
    application = request.store.applications.get(callback.application_id)
    note = Text.of("application-withdrawn-to-correct", number=application.id)
    return _reopen_as_draft(request, application).prepend(note)


def ask_to_withdraw(request: Request, callback: callbacks.AskToWithdrawApplication) -> Screen:
    application = request.store.applications.get(callback.application_id)
    rules.check_application_pending(application)
    return views.confirm_withdrawal_screen(application)


def withdraw_application(request: Request, callback: callbacks.WithdrawApplication) -> Screen:
    """Withdraw the user's pending application, journal it and refresh the reviewers' cards."""
    _withdraw(request, callback.application_id)
    return show_own_application_by_id(request, callback.application_id)


def _withdraw(request: Request, application_id: int) -> None:
    application = request.store.applications.get(application_id)
    rules.check_application_pending(application)
    request.store.applications.decide(
        application.id, ApplicationStatus.WITHDRAWN, decided_by=request.actor.id, now=request.now
    )
    request.refresh_live_cards(callbacks.ReviewApplication(application.id))
    request.audit("application withdrawn", application=application.id)


def start_reply(request: Request, callback: callbacks.ReplyToReviewer) -> Screen:
    """Open the form for replying to the reviewer's question, or for adding to the reply."""
    application = request.store.applications.get(callback.application_id)
    rules.check_can_reply(application)
    form = forms.REPLY_SUPPLEMENT_FORM if application.reply else forms.REPLY_FORM
    return open_form(request, form, subject_id=application.id)


def handle_free_text_reply(request: Request, message: FreeMessage) -> Screen | None:
    """Treat a free text message as the reply to a reviewer's open question, or return None.

    Many applicants type their reply without pressing the button.
    """
    latest = request.store.applications.find_latest_for_person(request.actor.id)
    is_text = not (message.is_edited or message.content.file)
    if not (is_text and latest and latest.status is ApplicationStatus.ASKED):
        return None
    open_form(request, forms.REPLY_FORM, subject_id=latest.id)
    draft = find_open_draft(request)
    return handle_answer(request, draft, strip_html(message.content.html)) if draft else None


def handle_quoted_reply(
    request: Request, message: FreeMessage, quoted: QuotedMessage
) -> Screen | None:
    """Treat a message that quotes the reviewer's question as the reply; None for others."""
    is_reply = any(isinstance(callback, callbacks.ReplyToReviewer) for callback in quoted.callbacks)
    return handle_free_text_reply(request, message) if is_reply else None


def submit_reply(request: Request, draft: Draft) -> Screen:
    """Append the applicant's reply to any earlier one, save a scan, and notify reviewers."""
    application = request.store.applications.get(draft.subject)
    rules.check_can_reply(application)
    reply = forms.parse_combined_reply(f"{application.reply}\n{draft.answers['text']}")
    scan = draft.answers.get("scan")
    answers = {**application.answers, "scan": scan} if scan else None
    request.store.applications.save_reply(application.id, request.actor.id, reply, answers=answers)
    answered = request.store.applications.get(application.id)
    key = f"{answered.id}:{request.now.isoformat()}"
    notice = applicant_replied_notice(answered)
    notify_reviewers(request, answered, notice, kind="application replied", key=key)
    return services.build_application_screen(answered).prepend(Text("application-replied"))


def list_applicant_tasks(request: Request) -> list[Task]:
    """Return a task if the user's latest application needs a reply or a correction."""
    latest = request.store.applications.find_latest_for_person(request.actor.id)
    return views.applicant_tasks(latest) if latest else []


def applications_personal_data(request: Request) -> PersonalData:
    paragraphs: list[Block] = []
    for application in request.store.applications.list_for_person(request.actor.id):
        paragraphs += services.build_application_screen(application).blocks
    return PersonalData("data-applications", paragraphs)


_start_route = partial(Route, permission=Permission.USE_OWN_DATA, refresh=show_open_form)
_application_route = partial(
    Route, permission=Permission.USE_OWN_DATA, refresh=show_own_application
)

FEATURE = Feature(
    routes=(
        _start_route(callbacks.StartApplication, start_application),
        _start_route(callbacks.StartAnotherApplication, start_another_application),
        _start_route(callbacks.ClaimOrganisation, start_claim),
        _start_route(callbacks.JoinOrganisation, start_joining),
        Route(callbacks.ShowOwnApplication, show_own_application, Permission.USE_OWN_DATA),
        _application_route(callbacks.CorrectApplication, start_correction),
        _application_route(callbacks.AskToWithdrawApplication, ask_to_withdraw),
        _application_route(callbacks.WithdrawApplication, withdraw_application),
        _application_route(callbacks.WithdrawAndCorrectApplication, withdraw_and_correct),
        _application_route(callbacks.ReplyToReviewer, start_reply),
    ),
    forms=(
        *(
            FormRoute(
                form,
                Permission.USE_OWN_DATA,
                submit_application,
                _show_latest,
                subject="organisation",
                checks={"inn": check_inn},
            )
            for form in (APPLICATION_FORM, forms.SHORT_APPLICATION_FORM)
        ),
        FormRoute(
            forms.JOINING_FORM,
            Permission.USE_OWN_DATA,
            submit_joining,
            _show_latest,
            subject="organisation",
        ),
        *(
            FormRoute(
                form,
                Permission.USE_OWN_DATA,
                submit_reply,
                show_own_application_by_id,
                subject="application",
            )
            for form in (forms.REPLY_FORM, forms.REPLY_SUPPLEMENT_FORM)
        ),
    ),
    jobs={services.DRAFT_REMINDER: services.send_draft_reminder},
    before_send={services.DRAFT_REMINDER: services.is_draft_unchanged},
    message_handlers=(start_application_from_message, handle_free_text_reply),
    menu=(
        MenuEntry(
            "menu-apply",
            callbacks.StartApplication(),
            Permission.USE_OWN_DATA,
            10,
            is_hidden=_is_member,
        ),
    ),
    tasks=(list_applicant_tasks,),
    reply_handlers=(handle_quoted_reply,),
    personal_data=(applications_personal_data,),
)
