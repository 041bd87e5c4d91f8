"""Handlers of the buttons that all forms share."""

from __future__ import annotations

from dataclasses import replace

from bot.refusal import Refusal
from bot.ui.feature import Route
from bot.ui.forms import engine
from bot.ui.forms.callbacks import (
    AskToDeleteDraft,
    AskToRestartForm,
    ChooseAnswer,
    DeleteDraft,
    DiscardParts,
    EditAnswer,
    FinishParts,
    KeepAnswer,
    LeaveForm,
    RestartForm,
    ResumeForm,
    ShowEditMenu,
    SkipQuestion,
    StepBack,
    SubmitForm,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import clear_parts
from bot.ui.forms.services import (
    apply_transition,
    continue_form,
    draft_if_permitted,
    handle_answer,
    handle_collected_parts,
    leave_draft,
    open_form,
    resume_draft,
    save_and_show_step,
    show_open_form,
    show_step,
    submit_draft,
)
from bot.ui.forms.views import confirm_delete_draft_screen, confirm_restart_screen, edit_menu_screen
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_INPUTS_WITHOUT_BUTTONS = frozenset({engine.InputKind.FILE, engine.InputKind.MESSAGE})


def _get_draft_by_version(request: Request, version: int) -> Draft:
    """Return the draft that a button belongs to, open or not; raise Refusal if it has changed."""
    saved_draft = request.store.drafts.find_by_version(request.actor.id, version)
    draft = draft_if_permitted(request, saved_draft)
    if draft is None:
        raise Refusal("form-out-of-date")
    return draft


def choose_answer(request: Request, callback: ChooseAnswer) -> Screen:
    """Answer the current question with the choice or suggestion on the pressed button."""
    draft = _get_draft_by_version(request, callback.version)
    question = engine.current_question(request.app.forms[draft.form].form, draft)
    if question is None or question.input_kind in _INPUTS_WITHOUT_BUTTONS:
        raise Refusal("form-out-of-date")
    return handle_answer(request, draft, callback.value)


def finish_parts(request: Request, callback: FinishParts) -> Screen:
    """Answer the current question with the messages collected so far."""
    return handle_collected_parts(request, _get_draft_by_version(request, callback.version))


def discard_parts(request: Request, callback: DiscardParts) -> Screen:
    """Discard the messages collected for an answer and ask the question again."""
    return save_and_show_step(
        request, clear_parts(_get_draft_by_version(request, callback.version))
    )


def step_back(request: Request, callback: StepBack) -> Screen:
    """Go back to the form's previous question, or to the review if the form is complete."""
    return apply_transition(
        request, _get_draft_by_version(request, callback.version), engine.step_back
    )


def skip_question(request: Request, callback: SkipQuestion) -> Screen:
    return apply_transition(
        request, _get_draft_by_version(request, callback.version), engine.skip_question
    )


def keep_answer(request: Request, callback: KeepAnswer) -> Screen:
    """Continue the form without changing the current question's answer."""
    return apply_transition(
        request, _get_draft_by_version(request, callback.version), engine.keep_answer
    )


def leave_form(request: Request, callback: LeaveForm) -> Screen:
    """Close the form without submitting it; a multi-question draft with changes is saved."""
    return leave_draft(request, _get_draft_by_version(request, callback.version))


def show_edit_menu(request: Request, callback: ShowEditMenu) -> Screen:
    """Ask which answer of the form to edit."""
    draft = _get_draft_by_version(request, callback.version)
    return edit_menu_screen(request.app.forms[draft.form].form, draft)


def refresh_edit_menu(request: Request, callback: ShowEditMenu) -> Screen:
    """Show the edit menu again, or the open form's step if the draft has changed since."""
    draft = request.store.drafts.find_by_version(request.actor.id, callback.version)
    return show_edit_menu(request, callback) if draft else show_open_form(request, callback)


def edit_answer(request: Request, callback: EditAnswer) -> Screen:
    """Reopen the selected question, so that the user can answer it again."""
    draft = _get_draft_by_version(request, callback.version)
    form = request.app.forms[draft.form].form
    return continue_form(request, engine.jump_to_question(form, draft, callback.question_key))


def submit_form(request: Request, callback: SubmitForm) -> Screen:
    """Submit a form from its review screen.

    If an answer is no longer valid, such as a time that has passed, ask for it again instead.
    """
    draft = _get_draft_by_version(request, callback.version)
    route = request.app.forms[draft.form]
    revalidated = engine.revalidate(route.form, draft, now=request.local_now)
    if revalidated.step != engine.REVIEW_STEP:
        refusal = engine.find_validation_error(route.form, draft, now=request.local_now)
        return save_and_show_step(request, revalidated, refusal=refusal)
    return submit_draft(request, route, revalidated)


def resume_form(request: Request, callback: ResumeForm) -> Screen:
    return resume_draft(request, _get_draft(request, callback.form_name, callback.subject_id))


def ask_to_restart_form(request: Request, callback: AskToRestartForm) -> Screen:
    return confirm_restart_screen(_get_draft(request, callback.form_name, callback.subject_id))


def restart_form(request: Request, callback: RestartForm) -> Screen:
    """Delete the draft and open the same form with no answers."""
    draft = _get_draft(request, callback.form_name, callback.subject_id)
    request.store.drafts.delete(request.actor.id, draft)
    return open_form(request, request.app.forms[draft.form].form, subject_id=draft.subject)


def ask_to_delete_draft(request: Request, callback: AskToDeleteDraft) -> Screen:
    return confirm_delete_draft_screen(_get_draft(request, callback.form_name, callback.subject_id))


def delete_draft(request: Request, callback: DeleteDraft) -> Screen:
    draft = _get_draft(request, callback.form_name, callback.subject_id)
    request.store.drafts.delete(request.actor.id, draft)
    home = request.app.show_home(request, None)
    return replace(home, paragraphs=(Text("form-deleted"), *home.paragraphs))


def show_draft_or_subject(request: Request, callback: SubmitForm) -> Screen:
    """Answer an outdated submit button: show the draft if it still exists, else its subject."""
    route = request.app.forms.get(callback.form_name)
    if route is None or not request.has_permission(route.permission):
        return show_open_form(request, callback)
    draft = request.store.drafts.find(request.actor.id, callback.form_name, callback.subject_id)
    return show_step(request, draft) if draft else route.refresh(request, callback.subject_id)


def _get_draft(request: Request, form_name: str, subject_id: int) -> Draft:
    route = request.app.forms.get(form_name)
    draft = request.store.drafts.find(request.actor.id, form_name, subject_id)
    if draft is None or route is None or not request.has_permission(route.permission):
        raise Refusal("form-out-of-date")
    return draft


ROUTES = (
    Route(ChooseAnswer, choose_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(FinishParts, finish_parts, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(DiscardParts, discard_parts, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(StepBack, step_back, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(KeepAnswer, keep_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(SkipQuestion, skip_question, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(LeaveForm, leave_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(ShowEditMenu, show_edit_menu, Permission.USE_OWN_DATA, refresh=refresh_edit_menu),
    Route(EditAnswer, edit_answer, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(SubmitForm, submit_form, Permission.USE_OWN_DATA, refresh=show_draft_or_subject),
    Route(ResumeForm, resume_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(AskToRestartForm, ask_to_restart_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(RestartForm, restart_form, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(AskToDeleteDraft, ask_to_delete_draft, Permission.USE_OWN_DATA, refresh=show_open_form),
    Route(DeleteDraft, delete_draft, Permission.USE_OWN_DATA, refresh=show_open_form),
)
