"""Screens that applicants see about their own application."""

from __future__ import annotations

from dataclasses import replace

from bot.home.inquiries import rules as inquiries_rules
from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.forms import FORMS_BY_KIND
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationStatus,
    is_correctable,
)
from bot.people.organisations.rules import Organisation
from bot.ui.feature import Task
from bot.ui.forms.engine import Draft
from bot.ui.forms.views import answer_lines, delete_draft_button, resume_draft_button
from bot.ui.screen import Button, Linkified, Screen, Text, screen


def already_registered_screen(organisation: Organisation) -> Screen:
    """Say that the INN is already registered, and offer to join or claim the organisation."""
    join = Button(Text("application-join"), callbacks.JoinOrganisation(organisation.id))
    claim = Button(Text("application-claim"), callbacks.ClaimOrganisation(organisation.id))
    other_inn = Button(Text("application-other-inn"), callbacks.StartApplication())
    text = Text.of("application-known", inn=organisation.details.inn)
    return screen(text, buttons=[[join], [claim], [other_inn], [menu_button()]])


def with_already_representative_note(card: Screen) -> Screen:
    """Prepend a note that the user already represents an organisation."""
    return replace(card, paragraphs=(Text("application-you-act"), *card.paragraphs))


def another_application_button() -> Button:
    return Button(Text("application-another"), callbacks.StartAnotherApplication())


def draft_reminder_notice(draft: Draft) -> Screen:
    """Remind a person of an unsent form, with buttons to resume or delete it."""
    text = Text.of("application-draft-waits", form=Text(f"form-name-{draft.form}"))
    return screen(text, buttons=[[resume_draft_button(draft), delete_draft_button(draft)]])


def application_receipt(application: Application, *, has_reviewers: bool = True) -> Screen:
    """Confirm the submission, with a warning if nobody is able to review it."""
    text = Text.of(
        "application-sent",
        kind=application.kind,
        name=organisation_label(application),
        number=application.id,
    )
    warning = [] if has_reviewers else [Text("application-nobody-decides")]
    return screen(text, *warning, buttons=[[own_application_button(application)], [menu_button()]])


def own_application_screen(application: Application) -> Screen:
    """Show applicants their application's status, answers and available actions."""
    heading = Text.of(
        "application-mine",
        kind=application.kind,
        number=application.id,
        name=organisation_label(application),
        status=Text(f"application-status-{application.status}"),
        at=application.sent_at,
    )
    reason_text = Linkified(application.reason)
    reason = [Text.of("application-reason", reason=reason_text)] if application.reason else []
    question = (
        [Text.of("application-question", question=Linkified(application.question))]
        if application.question
        else []
    )
    reply = [Text.of("application-reply", reply=application.reply)] if application.reply else []
    lines = answer_paragraphs(application)
    ask = ask_organisers_button(inquiries_rules.TopicKind.APPLICATION, application.id)
    return screen(
        *(heading, *reason, *question, *reply, *lines),
        buttons=[
            _correction_buttons(application),
            _action_buttons(application),
            [ask],
            [menu_button()],
        ],
    )


def with_withdrawn_note(application: Application, form_screen: Screen) -> Screen:
    """Prepend a note that the application is withdrawn until it is submitted again."""
    note = Text.of("application-withdrawn-to-correct", number=application.id)
    return replace(form_screen, paragraphs=(note, *form_screen.paragraphs))


def reply_sent_screen(application: Application) -> Screen:
    """Show the application under a confirmation that the reviewers have the reply."""
    card = own_application_screen(application)
    return replace(card, paragraphs=(Text("application-replied"), *card.paragraphs))


def answer_paragraphs(application: Application) -> list[Text]:
    """Return the form answers as a single paragraph, or [] if they were erased."""
    if not application.answers:
        return []
    return [
        Text.of("lines", lines=answer_lines(FORMS_BY_KIND[application.kind], application.answers))
    ]


def _correction_buttons(application: Application) -> list[Button]:
    if application.status in PENDING_STATUSES:
        return [
            Button(
                Text("application-withdraw-correct"),
                callbacks.WithdrawAndCorrectApplication(application.id),
            )
        ]
    if is_correctable(application):
        return [Button(Text("application-correct"), callbacks.CorrectApplication(application.id))]
    return []


def _action_buttons(application: Application) -> list[Button]:
    application_id = application.id
    is_pending = application.status in PENDING_STATUSES
    label = "application-add-to-reply" if application.reply else "application-give-reply"
    has_question = is_pending and application.question
    reply = [Button(Text(label), callbacks.ReplyToReviewer(application_id))] if has_question else []
    withdraw = (
        [Button(Text("application-withdraw"), callbacks.AskToWithdrawApplication(application_id))]
        if is_pending
        else []
    )
    return [*reply, *withdraw, *_reapply_buttons(application)]


def _reapply_buttons(application: Application) -> list[Button]:
    if application.status is ApplicationStatus.WITHDRAWN:
        return [Button(Text("application-new"), callbacks.StartAnotherApplication())]
    is_refused = application.status is ApplicationStatus.REFUSED
    return [Button(Text("menu-apply"), callbacks.StartApplication())] if is_refused else []


def applicant_tasks(application: Application) -> list[Task]:
    """Return the task to reply to a question or to correct the application, or []."""
    application_id = application.id
    if application.status is ApplicationStatus.ASKED:
        text = Text.of("desk-reply", number=application_id)
        return [
            Task(
                None,
                text,
                Button(Text("application-give-reply"), callbacks.ReplyToReviewer(application_id)),
            )
        ]
    if application.status is ApplicationStatus.RETURNED:
        text = Text.of("desk-correct", number=application_id)
        return [
            Task(
                None,
                text,
                Button(Text("application-correct"), callbacks.CorrectApplication(application_id)),
            )
        ]
    return []


def confirm_withdrawal_screen(application: Application) -> Screen:
    yes = Button(Text("application-withdraw-yes"), callbacks.WithdrawApplication(application.id))
    text = Text.of("application-withdraw-sure", number=application.id)
    back = Button(Text("form-back"), callbacks.ShowOwnApplication(application.id))
    return screen(text, buttons=[[yes], [back]])


def organisation_label(application: Application) -> Text | str:
    """Return the organisation's short name, or its INN if the answers were erased."""
    name = application.answers.get("short_name", "")
    return name or Text.of("application-subject-inn", inn=application.inn)


def own_application_button(application: Application) -> Button:
    return Button(Text("application-open"), callbacks.ShowOwnApplication(application.id))
