"""Screens that applicants see about their own application."""

from __future__ import annotations

from dataclasses import replace

from bot.home.inquiries import rules as inquiries_rules
from bot.home.inquiries.views import ask_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.forms import FORMS
from bot.people.applications.rules import WAITING, Application, ApplicationStatus, is_correctable
from bot.people.organisations.rules import Organisation
from bot.ui.feature import Task
from bot.ui.forms.engine import Draft
from bot.ui.forms.views import answer_lines, delete_button, resume_button
from bot.ui.screen import Button, Screen, Tappable, Text, screen


def already_known(organisation: Organisation) -> Screen:
    """Say that the INN is already registered, and offer to join or claim the organisation."""
    join = Button(Text("application-join"), callbacks.AskToJoin(organisation.id))
    claim = Button(Text("application-claim"), callbacks.Claim(organisation.id))
    other = Button(Text("application-other-inn"), callbacks.Apply())
    text = Text.of("application-known", inn=organisation.particulars.inn)
    return screen(text, buttons=[[join], [claim], [other], [menu_button()]])


def acts_already(card: Screen) -> Screen:
    """Prepend a note that the user already represents an organisation."""
    return replace(card, paragraphs=(Text("application-you-act"), *card.paragraphs))


def another_button() -> Button:
    return Button(Text("application-another"), callbacks.ApplyForAnother())


def draft_waits(draft: Draft) -> Screen:
    """Remind a person of an unsent form, with buttons to resume or delete it."""
    text = Text.of("application-draft-waits", form=Text(f"form-name-{draft.form}"))
    return screen(text, buttons=[[resume_button(draft), delete_button(draft)]])


def sent(application: Application, *, is_heard: bool = True) -> Screen:
    """Confirm the submission, with a warning if nobody is able to review it."""
    text = Text.of(
        "application-sent", kind=application.kind, name=subject(application), number=application.id
    )
    unheard = [] if is_heard else [Text("application-nobody-decides")]
    return screen(text, *unheard, buttons=[[open_button(application)], [menu_button()]])


def my_application(application: Application) -> Screen:
    """Show applicants their application's status, answers and available actions."""
    head = Text.of(
        "application-mine",
        kind=application.kind,
        number=application.id,
        name=subject(application),
        status=Text(f"application-status-{application.status}"),
        at=application.sent_at,
    )
    why = Tappable(application.reason)
    reason = [Text.of("application-reason", reason=why)] if application.reason else []
    question = (
        [Text.of("application-question", question=Tappable(application.question))]
        if application.question
        else []
    )
    reply = [Text.of("application-reply", reply=application.reply)] if application.reply else []
    lines = answers_given(application)
    ask = ask_button(inquiries_rules.Kind.APPLICATION, application.id)
    return screen(
        *(head, *reason, *question, *reply, *lines),
        buttons=[_correction(application), _steps(application), [ask], [menu_button()]],
    )


def withdrawn_to_correct(application: Application, form: Screen) -> Screen:
    """Prepend a note that the application is withdrawn until it is submitted again."""
    said = Text.of("application-withdrawn-to-correct", number=application.id)
    return replace(form, paragraphs=(said, *form.paragraphs))


def replied(application: Application) -> Screen:
    """Show the application under a confirmation that the reviewers have the reply."""
    card = my_application(application)
    return replace(card, paragraphs=(Text("application-replied"), *card.paragraphs))


def answers_given(application: Application) -> list[Text]:
    """Return the form answers as a single paragraph, or [] if they were erased."""
    if not application.answers:
        return []
    return [Text.of("lines", lines=answer_lines(FORMS[application.kind], application.answers))]


def _correction(application: Application) -> list[Button]:
    if application.status in WAITING:
        return [
            Button(
                Text("application-withdraw-correct"), callbacks.WithdrawToCorrect(application.id)
            )
        ]
    if is_correctable(application):
        return [Button(Text("application-correct"), callbacks.Correct(application.id))]
    return []


def _steps(application: Application) -> list[Button]:
    number = application.id
    is_waiting = application.status in WAITING
    label = "application-add-to-reply" if application.reply else "application-give-reply"
    is_asked = is_waiting and application.question
    reply = [Button(Text(label), callbacks.GiveReply(number))] if is_asked else []
    back = (
        [Button(Text("application-withdraw"), callbacks.AskToWithdraw(number))]
        if is_waiting
        else []
    )
    return [*reply, *back, *_another(application)]


def _another(application: Application) -> list[Button]:
    if application.status is ApplicationStatus.WITHDRAWN:
        return [Button(Text("application-new"), callbacks.ApplyForAnother())]
    is_refused = application.status is ApplicationStatus.REFUSED
    return [Button(Text("menu-apply"), callbacks.Apply())] if is_refused else []


def owed(application: Application) -> list[Task]:
    """Return the task to reply to a question or to correct the application, or []."""
    number = application.id
    if application.status is ApplicationStatus.ASKED:
        text = Text.of("desk-reply", number=number)
        return [
            Task(None, text, Button(Text("application-give-reply"), callbacks.GiveReply(number)))
        ]
    if application.status is ApplicationStatus.RETURNED:
        text = Text.of("desk-correct", number=number)
        return [Task(None, text, Button(Text("application-correct"), callbacks.Correct(number)))]
    return []


def sure_to_withdraw(application: Application) -> Screen:
    yes = Button(Text("application-withdraw-yes"), callbacks.Withdraw(application.id))
    text = Text.of("application-withdraw-sure", number=application.id)
    back = Button(Text("form-back"), callbacks.OpenApplication(application.id))
    return screen(text, buttons=[[yes], [back]])


def subject(application: Application) -> Text | str:
    """Return the organisation's short name, or its INN if the answers were erased."""
    name = application.answers.get("short_name", "")
    return name or Text.of("application-subject-inn", inn=application.inn)


def open_button(application: Application) -> Button:
    return Button(Text("application-open"), callbacks.OpenApplication(application.id))


def decided(application: Application, card: Screen) -> Screen:
    """Add a pop-up alert with the application's new status to its review card."""
    named = {"number": application.id, "name": subject(application)}
    return replace(card, alert=Text(f"application-now-{application.status}", named))
