"""Screens that applicants see about their own application."""

from __future__ import annotations

from collections.abc import Iterator
from typing import cast

from bot.home.inquiries import rules as inquiries_rules
from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationStatus,
    is_correctable,
)
from bot.ui.feature import Task
from bot.ui.forms.engine import Draft, Form, review_questions
from bot.ui.forms.views import delete_draft_button, resume_draft_button
from bot.ui.screen import Button, Facts, Heading, Linkified, Screen, Text, Value, screen


def already_registered_screen(inn: str) -> Screen:
    """Say that the INN is already registered, and offer to join or claim the organisation."""
    join = Button(Text("application-join"), callbacks.JoinOrganisation(inn))
    claim = Button(Text("application-claim"), callbacks.ClaimOrganisation(inn))
    other_inn = Button(Text("application-other-inn"), callbacks.StartApplication())
    return notice_screen("application-known", join.as_primary(), claim, other_inn, inn=inn)


def similar_name_screen(name: str, *, can_join: bool) -> Screen:
    """Ask an applicant without an INN whether the participant with this name is theirs."""
    join = Button(Text("application-join"), callbacks.JoinOrganisation("")).as_primary()
    other = Button(Text("application-namesake-other"), callbacks.ClaimOrganisation(""))
    return screen(
        Heading(Text.of("application-namesake", name=name)),
        Text("application-namesake-details" if can_join else "application-you-act"),
        buttons=[join if can_join else None, other, menu_button()],
    )


def inn_required_screen() -> Screen:
    back = Button(Text("form-back"), callbacks.StartApplication()).as_back()
    return screen(
        Text("application-needs-inn"), buttons=[ask_organisers_button().as_primary(), back]
    )


def another_application_button() -> Button:
    return Button(Text("application-another"), callbacks.StartAnotherApplication())


def draft_reminder_notice(draft: Draft) -> Screen:
    """Remind a person of an unsent form, with buttons to resume or delete it."""
    buttons = resume_draft_button(draft).as_primary(), delete_draft_button(draft)
    return notice_screen(
        "application-draft-pending", *buttons, form=Text(f"form-name-{draft.form}")
    )


def application_receipt(application: Application, *, has_reviewers: bool = True) -> Screen:
    """Confirm the submission, with a warning if nobody is able to review it."""
    text = application_text("application-sent", application, kind=application.kind)
    warning = [] if has_reviewers else [Text("application-nobody-decides")]
    return screen(text, *warning, buttons=[own_application_button(application), menu_button()])


def own_application_screen(application: Application, form: Form) -> Screen:
    """Show applicants their application's status, answers and available actions."""
    status = Text(f"application-status-{application.status}")
    facts: dict[str, Value] = {
        f"application-kind-{application.kind}": organisation_label(application),
        "application-sent-at": application.sent_at,
        "application-reason": Linkified(application.reason) if application.reason else None,
        "application-question": Linkified(application.question) if application.question else None,
        "application-reply": application.reply or None,
    }
    ask = ask_organisers_button(inquiries_rules.TopicKind.APPLICATION, application.id)
    return screen(
        Heading(Text.of("application-mine", number=application.id, status=status)),
        Facts(facts),
        answer_facts(application, form),
        buttons=[*_actions(application), ask, menu_button()],
        source=callbacks.ShowOwnApplication(application.id),
    )


def _actions(application: Application) -> Iterator[Button]:
    if application.status in PENDING_STATUSES:
        if application.question:
            yield reply_button(application).as_primary()
        correct = callbacks.WithdrawAndCorrectApplication(application.id)
        withdraw = callbacks.AskToWithdrawApplication(application.id)
        yield Button(Text("application-withdraw-correct"), correct)
        yield Button(Text("application-withdraw"), withdraw).as_destructive()
    if is_correctable(application):
        yield correct_button(application).as_primary()
    if application.status is ApplicationStatus.WITHDRAWN:
        yield Button(Text("application-new"), callbacks.StartAnotherApplication())
    if application.status is ApplicationStatus.REFUSED:
        yield Button(Text("menu-apply"), callbacks.StartApplication())


def reply_button(application: Application) -> Button:
    key = "application-add-to-reply" if application.reply else "application-give-reply"
    return Button(Text(key), callbacks.ReplyToReviewer(application.id))


def correct_button(application: Application) -> Button:
    return Button(Text("application-correct"), callbacks.CorrectApplication(application.id))


def answer_facts(application: Application, form: Form) -> Facts:
    """Return the answers that were given; none if they were erased."""
    answers = application.answers
    return Facts(
        {
            f"label-{question.key}": cast("Value", question.display(answers[question.key]))
            for question in review_questions(form, answers)
            if answers.get(question.key)
        }
    )


def applicant_tasks(application: Application) -> list[Task]:
    """Return the task to reply to a question or to correct the application, or []."""
    if application.status is ApplicationStatus.ASKED:
        text = Text.of("task-reply", number=application.id)
        return [Task(None, text, reply_button(application))]
    if application.status is ApplicationStatus.RETURNED:
        text = Text.of("task-correct", number=application.id)
        return [Task(None, text, correct_button(application))]
    return []


def confirm_withdrawal_screen(application: Application) -> Screen:
    yes = Button(Text("application-withdraw-yes"), callbacks.WithdrawApplication(application.id))
    text = Text.of("application-withdraw-sure", number=application.id)
    back = Button(Text("form-back"), callbacks.ShowOwnApplication(application.id))
    return screen(text, buttons=[yes.as_destructive(), back.as_back()])


def application_text(key: str, application: Application, **params: object) -> Text:
    """Return the message `key` with the application's `$number` and organisation `$name`."""
    return Text.of(key, number=application.id, name=organisation_label(application), **params)


def organisation_label(application: Application) -> Text | str:
    """Return the organisation's short name, or its INN if the answers were erased."""
    name = application.answers.get("short_name", "")
    return name or Text.of("application-subject-inn", inn=application.inn)


def own_application_button(application: Application) -> Button:
    return Button(Text("application-open"), callbacks.ShowOwnApplication(application.id))
