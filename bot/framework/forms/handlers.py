"""Handlers of the buttons that all forms share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.framework.confirmation import Confirmation
from bot.framework.feature import FormRoute
from bot.framework.forms import (
    callbacks,
    corrections,
    engine,
    pickers,
    reading,
    reviews,
    services,
    views,
)
from bot.framework.forms.draft import Draft
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.framework.forms.questions import NO, YES
from bot.framework.permissions import Permission
from bot.framework.policies import authorise_form, form_object_ids
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Screen, Text
from bot.framework.stamps import list_wordings
from bot.lib.refusal import Refusal

routes = Routes(Permission.USE_OWN_DATA)
"""The shared routes. Any registered user may press them: each handler authorises the form."""


def _get_draft(request: Request, callback: callbacks.StepCallback) -> Draft:
    """Return the draft that a button belongs to, open or not; raise Refusal if it has changed."""
    for draft in services.list_resumable_drafts(request):
        if draft.version == callback.version:
            return draft
    stored = request.store.drafts.find_by_version(request.actor.id, callback.version)
    if stored is not None:
        authorise_form(request, stored.form, stored.subject)  # says why it cannot be resumed
    raise Refusal("form-out-of-date")


@routes.button(callbacks.ChooseAnswer, refresh=services.show_open_form)
def choose_answer(request: Request, callback: callbacks.ChooseAnswer) -> Screen:
    """Answer the current question with the choice or suggestion on the pressed button."""
    draft = _get_draft(request, callback)
    question = engine.current_question(services.load_route(request, draft).form, draft)
    if question is None or question.accepts_files:
        raise Refusal("form-out-of-date")
    if suggestion := views.index_suggestions(question, draft).get(callback.value):
        _label, answer = suggestion
        return services.handle_answer(request, draft, answer)
    return services.handle_answer(request, draft, callback.value)


@routes.button(callbacks.TakeOffer, refresh=services.show_open_form)
def take_offer(request: Request, callback: callbacks.TakeOffer) -> Screen:
    draft = _get_draft(request, callback)
    form = services.load_route(request, draft).form
    return services.continue_form(
        request, reading.take_offer(request, form, draft, callback.number)
    )


@routes.button(callbacks.AddUnusedWords, refresh=services.show_open_form)
def add_unused_words(request: Request, callback: callbacks.AddUnusedWords) -> Screen:
    draft = _get_draft(request, callback)
    form = services.load_route(request, draft).form
    question = reading.find_covering_question(form, draft)
    if question is None:
        raise Refusal("form-out-of-date")
    draft = engine.jump_to_question(form, draft, question.key)
    return services.handle_answer(request, draft, reading.with_unused(form, draft, question))


def _get_picker(request: Request, callback: callbacks.StepCallback) -> tuple[Draft, Question]:
    draft = _get_draft(request, callback)
    question = engine.current_question(services.load_route(request, draft).form, draft)
    if question is None or not (question.is_picker or question.is_file_list):
        raise Refusal("form-out-of-date")
    return draft, question


@routes.button(callbacks.PickOption, refresh=services.show_open_form)
def pick_option(request: Request, callback: callbacks.PickOption) -> Screen:
    """Tick or untick a picker's option, or take a file out of a list."""
    draft, question = _get_picker(request, callback)
    if question.is_file_list:
        draft = pickers.without_file(request, question, draft, callback.option)
        return services.save_and_show_step(request, draft)
    options = pickers.list_offered(request, question, draft)
    if callback.is_ticked and callback.option not in options:
        raise Refusal("pick-gone")
    return services.pick_options(
        request, draft, question, [callback.option], is_ticked=bool(callback.is_ticked)
    )


@routes.button(callbacks.ShowOptions, only_opens=True, refresh=services.show_open_form)
def show_options(request: Request, callback: callbacks.ShowOptions) -> Screen:
    draft, _ = _get_picker(request, callback)
    return services.show_step(request, draft)


@routes.button(callbacks.StepBack, only_opens=True, refresh=services.show_open_form)
def step_back(request: Request, callback: callbacks.StepBack) -> Screen:
    """Go back to the form's previous question, or to the review if the form is complete."""
    return services.apply_transition(request, _get_draft(request, callback), engine.step_back)


@routes.button(callbacks.SkipQuestion, refresh=services.show_open_form)
def skip_question(request: Request, callback: callbacks.SkipQuestion) -> Screen:
    return services.apply_transition(request, _get_draft(request, callback), engine.skip_question)


@routes.button(callbacks.KeepAnswer, refresh=services.show_open_form)
def keep_answer(request: Request, callback: callbacks.KeepAnswer) -> Screen:
    """Continue the form with the current question's answer, or with a picker's ticks."""
    draft = _get_draft(request, callback)
    question = engine.current_question(services.load_route(request, draft).form, draft)
    if question and question.is_picker and draft.answers.get(question.key):
        context = ParseContext(draft.answers, request.local_now, draft.control)
        question.parse(draft.answers[question.key], context)  # it may refuse too few ticks
    return services.apply_transition(request, draft, engine.keep_answer)


@routes.button(callbacks.LeaveForm, refresh=services.show_open_form)
def leave_form(request: Request, callback: callbacks.LeaveForm) -> Screen:
    return services.leave_draft(request, _get_draft(request, callback))


def show_answers(request: Request, callback: callbacks.ShowAnswers) -> Screen:
    """List the draft's answers or, if it has changed since, show where it stands."""
    try:
        return list_answers(request, callback)
    except Refusal:
        return services.show_open_form(request)


@routes.button(callbacks.ShowAnswers, only_opens=True, refresh=show_answers)
def list_answers(request: Request, callback: callbacks.ShowAnswers) -> Screen:
    draft = _get_draft(request, callback)
    route = services.load_route(request, draft)
    done = Button(Text("form-complete"), callbacks.ResumeForm(draft.subject, draft.form))
    listing = reviews.answers_screen(request, route.form, draft)
    listing = listing.append_buttons(done.as_primary())
    return replace(listing, source=callback, marker=route.marker(request))


@routes.button(callbacks.EditAnswer, refresh=services.show_open_form)
def edit_answer(request: Request, callback: callbacks.EditAnswer) -> Screen:
    """Reopen the selected question, so that the user can answer it again; flip a switch."""
    draft = _get_draft(request, callback)
    form = services.load_route(request, draft).form
    draft = engine.jump_to_question(form, draft, callback.question_key)
    question = form.questions_by_key[draft.step]
    if question.widget is Widget.SWITCH:
        flipped = NO if draft.answers.get(question.key) == YES else YES
        draft = replace(draft, answers={**draft.answers, question.key: flipped})
        draft = engine.advance(form, draft)
    return services.continue_form(request, draft)


@routes.button(callbacks.UseCorrection, refresh=services.show_open_form)
def use_correction(request: Request, callback: callbacks.UseCorrection) -> Screen:
    return corrections.use_correction(request, _get_draft(request, callback), callback.question_key)


@routes.button(callbacks.ChangeAnswer, refresh=services.show_open_form)
def change_answer(request: Request, callback: callbacks.ChangeAnswer) -> Screen:
    draft = _get_draft(request, callback)
    form = services.load_route(request, draft).form
    key, _, choice = callback.key_and_choice.partition(" ")
    return services.handle_answer(request, engine.jump_to_question(form, draft, key), choice)


def show_draft_or_subject(
    request: Request, callback: callbacks.SubmitForm | callbacks.SubmitSilently
) -> Screen:
    """Answer an outdated submit button: show the draft if it still exists, else its subject."""
    route = authorise_form(request, callback.form_name, callback.form_subject)
    draft = request.store.drafts.find(request.actor.id, callback.form_name, callback.form_subject)
    if draft is None:
        return route.refresh(request, callback.form_subject)
    return services.show_step(request, services.fit_to_form(request, draft))


def list_review(request: Request, version: int) -> list[int]:
    """Tie a button to the review last shown, which its handler then compares with the present."""
    shown = request.store.drafts.find_review(request.actor.id, version)
    return [shown.digest] if shown else []


def _list_review_and_subject(request: Request, callback: callbacks.SubmitForm) -> list[object]:
    """Add the words of the form's subject, which a short review does not repeat.

    An edit needs none: it asks again for each field that has changed meanwhile.
    """
    route = authorise_form(request, callback.form_name, callback.form_subject)
    grounds: list[object] = [*list_review(request, callback.version)]
    if not route.form.is_edit:
        grounds += list_wordings(request, form_object_ids(route, callback.form_subject))
    return grounds


@routes.button(
    callbacks.SubmitForm, refresh=show_draft_or_subject, rests_on=_list_review_and_subject
)
def submit_form(request: Request, callback: callbacks.SubmitForm) -> Screen:
    """Submit a form from its review screen."""
    return finish_form(request, callback, services.submit_reviewed)


@routes.button(callbacks.SubmitSilently, refresh=show_draft_or_subject, rests_on=list_review)
def submit_silently(request: Request, callback: callbacks.SubmitSilently) -> Screen:
    return finish_form(request, callback, partial(services.submit_reviewed, is_silent=True))


def finish_form(
    request: Request,
    callback: callbacks.StepCallback,
    finish: Callable[[Request, FormRoute, Draft], Screen],
) -> Screen:
    """Call `finish`, or ask again for an answer that is no longer valid, such as a past time."""
    draft = _get_draft(request, callback)
    route = services.load_route(request, draft)
    revalidated = engine.revalidate(route.form, draft, now=request.local_now)
    if revalidated.step != engine.REVIEW_STEP:
        refusal = engine.find_validation_error(route.form, draft, now=request.local_now)
        return services.save_and_show_step(request, revalidated, refusal=refusal)
    return finish(request, route, revalidated)


def show_named_draft(request: Request, callback: callbacks.ResumeForm) -> Screen:
    """Show a draft's step, even if another form has been opened since."""
    for draft in services.list_resumable_drafts(request):
        if draft.form == callback.form_name and draft.subject == callback.form_subject:
            return services.show_step(request, draft)
    return services.show_open_form(request)


@routes.button(callbacks.ResumeForm, only_opens=True, refresh=show_named_draft)
def resume_form(request: Request, callback: callbacks.ResumeForm) -> Screen:
    draft = request.store.drafts.find(request.actor.id, callback.form_name, callback.form_subject)
    if draft is None:
        raise Refusal("form-out-of-date")
    authorise_form(request, draft.form, draft.subject)
    draft = replace(draft, control=replace(draft.control, waiting=None, correction=""))
    return services.save_and_show_step(request, services.fit_to_form(request, draft))


def show_draft(request: Request, callback: callbacks.StepCallback) -> Screen:
    return services.show_step(request, _get_draft(request, callback))


def _confirm_restart(request: Request, callback: callbacks.RestartForm) -> Confirmation | None:
    """Ask, unless the button itself has said that a new message replaces the draft."""
    if _get_draft(request, callback).control.waiting:
        return None
    question = Heading(Text("form-start-over-sure"), summary=Text("form-answers-will-go"))
    return Confirmation([question], Text("form-yes-start-over"))


@routes.button(callbacks.RestartForm, refresh=show_draft, confirm=_confirm_restart)
def restart_form(request: Request, callback: callbacks.RestartForm) -> Screen:
    return services.start_over(request, _get_draft(request, callback))


@routes.button(callbacks.RestoreDraft, refresh=services.show_open_form)
def restore_draft(request: Request, callback: callbacks.RestoreDraft) -> Screen:
    """Undo "Cancel", unless another form has begun since."""
    request.store.drafts.restore(request.actor.id, callback.version)
    return services.save_and_show_step(request, _get_draft(request, callback))


FEATURE = routes.feature()
