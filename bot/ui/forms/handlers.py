"""Handlers of the buttons that all forms share."""

from __future__ import annotations

from dataclasses import replace

from bot.refusal import Refusal
from bot.ui.feature import Route
from bot.ui.forms import engine
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import without_parts
from bot.ui.forms.services import (
    ask,
    go_to,
    if_allowed,
    left,
    move,
    open_form,
    resumed,
    show_open_form,
    show_step,
    submitted,
    take_answer,
    take_gathered,
)
from bot.ui.forms.views import (
    Answer,
    AskToDelete,
    Back,
    ChangeAnswer,
    Complete,
    Delete,
    GatherAgain,
    Keep,
    Leave,
    Resume,
    Send,
    ShowLines,
    Skip,
    StartOver,
    ThrowAway,
    lines_to_change,
    sure_to_delete,
    sure_to_start_over,
)
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_NOT_CHOSEN = frozenset({engine.Takes.FILE, engine.Takes.MESSAGE})


def _pressed(request: Request, version: int) -> Draft:
    """Return the draft that a button belongs to, open or not; raise Refusal if it has changed."""
    found = request.store.drafts.find_by_version(request.actor.id, version)
    draft = if_allowed(request, found)
    if draft is None:
        raise Refusal("form-out-of-date")
    return draft


def choose_answer(request: Request, callback: Answer) -> Screen:
    """Answer the current question with the choice or suggestion on the pressed button."""
    draft = _pressed(request, callback.version)
    question = engine.question_at(request.app.forms[draft.form].form, draft)
    if question is None or question.takes in _NOT_CHOSEN:
        raise Refusal("form-out-of-date")
    return take_answer(request, draft, callback.value)


def complete(request: Request, callback: Complete) -> Screen:
    """Answer the current question with the messages collected so far."""
    return take_gathered(request, _pressed(request, callback.version))


def gather_again(request: Request, callback: GatherAgain) -> Screen:
    """Discard the messages collected for an answer and ask the question again."""
    return ask(request, without_parts(_pressed(request, callback.version)))


def step_back(request: Request, callback: Back) -> Screen:
    """Go back to the form's previous question, or to the review if the form is complete."""
    return move(request, _pressed(request, callback.version), engine.stepped_back)


def skip_question(request: Request, callback: Skip) -> Screen:
    return move(request, _pressed(request, callback.version), engine.skipped)


def keep_answer(request: Request, callback: Keep) -> Screen:
    """Continue the form without changing the current question's answer."""
    return move(request, _pressed(request, callback.version), engine.kept)


def leave_form(request: Request, callback: Leave) -> Screen:
    """Close the form without submitting it; a multi-question draft with changes is saved."""
    return left(request, _pressed(request, callback.version))


def show_lines(request: Request, callback: ShowLines) -> Screen:
    """Ask which answer of the form to edit."""
    draft = _pressed(request, callback.version)
    return lines_to_change(request.app.forms[draft.form].form, draft)


def lines_as_they_stand(request: Request, callback: ShowLines) -> Screen:
    """Show the edit menu again, or the open form's step if the draft has changed since."""
    found = request.store.drafts.find_by_version(request.actor.id, callback.version)
    return show_lines(request, callback) if found else show_open_form(request, callback)


def change_answer(request: Request, callback: ChangeAnswer) -> Screen:
    """Reopen the selected question, so that the user can answer it again."""
    draft = _pressed(request, callback.version)
    form = request.app.forms[draft.form].form
    return go_to(request, engine.jumped(form, draft, callback.question))


def send_form(request: Request, callback: Send) -> Screen:
    """Submit a form from its review screen.

    If an answer is no longer valid, such as a time that has passed, ask for it again instead.
    """
    draft = _pressed(request, callback.version)
    route = request.app.forms[draft.form]
    checked = engine.rechecked(route.form, draft, now=request.local_now)
    if checked.step != engine.REVIEW:
        why = engine.outdated(route.form, draft, now=request.local_now)
        return ask(request, checked, refusal=why)
    return submitted(request, route, checked)


def resume_form(request: Request, callback: Resume) -> Screen:
    return resumed(request, _draft_of(request, callback.form, callback.subject))


def ask_to_start_over(request: Request, callback: StartOver) -> Screen:
    return sure_to_start_over(_draft_of(request, callback.form, callback.subject))


def start_over(request: Request, callback: ThrowAway) -> Screen:
    """Delete the draft and open the same form with no answers."""
    draft = _draft_of(request, callback.form, callback.subject)
    request.store.drafts.drop(request.actor.id, draft)
    return open_form(request, request.app.forms[draft.form].form, subject=draft.subject)


def ask_to_delete(request: Request, callback: AskToDelete) -> Screen:
    return sure_to_delete(_draft_of(request, callback.form, callback.subject))


def delete_draft(request: Request, callback: Delete) -> Screen:
    draft = _draft_of(request, callback.form, callback.subject)
    request.store.drafts.drop(request.actor.id, draft)
    home = request.app.home(request, None)
    return replace(home, paragraphs=(Text("form-deleted"), *home.paragraphs))


def show_sent_form(request: Request, callback: Send) -> Screen:
    """Answer an outdated submit button: show the draft if it still exists, else its subject."""
    route = request.app.forms.get(callback.form)
    if route is None or not request.may(route.permission):
        return show_open_form(request, callback)
    draft = request.store.drafts.find(request.actor.id, callback.form, callback.subject)
    return show_step(request, draft) if draft else route.refresh(request, callback.subject)


def _draft_of(request: Request, form: str, subject: int) -> Draft:
    route = request.app.forms.get(form)
    draft = request.store.drafts.find(request.actor.id, form, subject)
    if draft is None or route is None or not request.may(route.permission):
        raise Refusal("form-out-of-date")
    return draft


ROUTES = (
    Route(Answer, choose_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Complete, complete, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(GatherAgain, gather_again, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Back, step_back, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Keep, keep_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Skip, skip_question, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Leave, leave_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(ShowLines, show_lines, Permission.USE_OWN_DATA, refresh=lines_as_they_stand),
    Route(ChangeAnswer, change_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Send, send_form, Permission.USE_OWN_DATA, refresh=show_sent_form),
    Route(Resume, resume_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(StartOver, ask_to_start_over, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(ThrowAway, start_over, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(AskToDelete, ask_to_delete, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(Delete, delete_draft, Permission.USE_OWN_DATA, refresh=show_open_form),
)
