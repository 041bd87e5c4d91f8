"""Form operations for features and the router: open, answer, submit, leave and resume."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import FormRoute
from bot.ui.forms import engine
from bot.ui.forms.engine import Draft, Form, place_in
from bot.ui.forms.multi_message import holding, joined, parts_kept, takes_messages, with_part
from bot.ui.forms.typed_choices import answer_meant, button_meant
from bot.ui.forms.views import Resume, confirmation, question_screen, review_screen, waiting_screen
from bot.ui.i18n import refused
from bot.ui.parsing.rich_text import RichText
from bot.ui.request import Request
from bot.ui.screen import Button, Screen, Text


def open_form(
    request: Request,
    form: Form,
    *,
    subject: int = 0,
    answers: Mapping[str, str] | None = None,
    given: Mapping[str, str] | None = None,
) -> Screen:
    """Start a form, or continue the user's draft of it, and return the screen to show.

    If a draft with answers was left earlier, the user is asked whether to resume it or start over.
    Passing `answers` or `initial` replaces any such draft.

    Args:
        request: The current request.
        form: The form to open.
        subject_id: The id of the object that the form is about. If set, the question is sent as a
            new message, so that the object's card stays visible.
        answers: Answers that the user has already given.
        initial: Current values to edit; they do not count as unsaved changes. A single-question
            form still opens at its question.
    """
    begun = engine.started(form, subject=subject, answers=answers, given=given)
    if given and form.is_single and begun.step == engine.REVIEW:
        begun = engine.jumped(form, begun, form.questions[0].key)
    opened = _opened(request, form, begun)
    return replace(opened, send_as_new=True) if subject else opened


def _opened(request: Request, form: Form, begun: Draft) -> Screen:
    found = request.store.drafts.find(request.actor.id, form.name, begun.subject)
    if found is None or begun.answers:
        draft = replace(begun, version=_first_version(request))
    elif found.is_begun and not _is_open(request, found):
        return waiting_screen(form, found)
    else:
        draft = found
    return ask(request, draft)


def ask(request: Request, draft: Draft, *, refusal: Refusal | None = None) -> Screen:
    """Save the draft as the user's open one and show its step, with `refusal` above it.

    If this interrupts another form, the step is sent as a new message, because people answer the
    latest question in the chat.
    """
    interrupts = request.store.drafts.keep(request.actor.id, draft, request.now)
    shown = show_step(request, draft, refusal=refusal)
    return replace(shown, send_as_new=True) if interrupts else shown


def show_step(request: Request, draft: Draft, *, refusal: Refusal | None = None) -> Screen:
    """Return the screen of the draft's current question or review, without saving anything."""
    route = request.app.forms[draft.form]
    question = engine.question_at(route.form, draft)
    if question is not None:
        ask_ = confirmation if question.confirms else question_screen
        return ask_(route.form, draft, question, refusal=refusal)
    warning = route.warning(request, draft) if route.warning else None
    return review_screen(route.form, draft, warning, refusal=refusal)


def _is_open(request: Request, draft: Draft) -> bool:
    return request.store.drafts.find_open(request.actor.id) == draft


def _first_version(request: Request) -> int:
    """Return a version above those of all earlier drafts, whose buttons may still be in the chat.

    It starts as a timestamp in microseconds and grows by one per change, so it never reaches the
    versions of a later draft.
    """
    versions = [draft.version for draft in request.store.drafts.list_of(request.actor.id)]
    return max([int(request.now.timestamp() * 1_000_000), *(v + 1 for v in versions)])


def take_answer(request: Request, draft: Draft, text: str) -> Screen:
    """Validate and save an answer, then show the next step or submit a form that has no review.

    An invalid answer repeats the question with the reason. If the form's precondition fails, the
    draft is deleted.
    """
    route = request.app.forms[draft.form]
    if refusal := _gone(request, draft):
        return _given_up(request, draft, refusal)
    question = engine.question_at(route.form, draft)
    try:
        typed = answer_meant(request, question, draft, text) if question else text
        after = engine.answered(route.form, draft, typed, now=request.local_now)
    except Refusal as refusal:
        return show_step(request, draft, refusal=refusal)
    instead = (_checked(request, route, after, key) for key in _changed(route, draft, after))
    return next(filter(None, instead), None) or go_to(request, after)


def _changed(route: FormRoute, before: Draft, after: Draft) -> list[str]:
    """Return the keys with a check that were just answered; one text may answer several."""
    new = {key for key, value in after.answers.items() if value != before.answers.get(key)}
    return [key for key in route.checks if key in new | {before.step}]


def take_part(request: Request, draft: Draft, part: RichText, *, message_id: int) -> Screen:
    """Save one message of a multi-message answer and show what has been collected so far.

    Raises:
        Refusal: If the current step cannot take the message.
    """
    if refusal := _gone(request, draft):
        return _given_up(request, draft, refusal)
    form = request.app.forms[draft.form].form
    question = engine.question_at(form, draft)
    if question is None:
        raise Refusal("form-review-takes-buttons")
    after = with_part(question, draft, part, message_id=message_id)
    return ask(request, after)


def gather_more(
    request: Request, form: Form, messages: Mapping[str, str], *, subject: int
) -> Draft:
    """Save and return a new open draft that already holds some messages and accepts more.

    `messages` is {message id: `RichText` JSON}. The form must have one multi-message question.
    """
    begun = replace(engine.started(form, subject=subject), version=_first_version(request))
    draft = holding(begun, messages)
    request.store.drafts.keep(request.actor.id, draft, request.now)
    return draft


def take_gathered(request: Request, draft: Draft) -> Screen:
    """Answer the current question with the collected messages; raise Refusal if there are none."""
    question = engine.question_at(request.app.forms[draft.form].form, draft)
    if question is None:
        raise Refusal("form-out-of-date")
    return take_answer(request, draft, joined(question, draft).kept())


def take_navigation(request: Request, draft: Draft, text: str) -> Screen | None:
    """Act on a typed button label such as "Back", "Skip" or "Cancel"; None for any other text."""
    form = request.app.forms[draft.form].form
    word = button_meant(request, form, text)
    if word is None:
        return None
    if word in {"form-back", "form-keep"} and form.is_single:
        return left(request, draft)
    steps = {
        "form-back": engine.stepped_back,
        "form-keep": engine.kept,
        "form-skip": engine.skipped,
    }
    steps["form-remove"] = engine.skipped
    return move(request, draft, steps[word]) if word in steps else left(request, draft)


def _checked(request: Request, route: FormRoute, after: Draft, key: str) -> Screen | None:
    check = route.checks.get(key)
    return check(request, after, after.answers.get(key, "")) if check else None


def move(request: Request, draft: Draft, step: Callable[[Form, Draft], Draft]) -> Screen:
    """Apply an engine function such as `step_back` to the draft, then `continue_form`."""
    form = request.app.forms[draft.form].form
    return go_to(request, step(form, draft))


def go_to(request: Request, draft: Draft) -> Screen:
    """Save the draft and show its step, or submit it if it is complete and needs no review."""
    route = request.app.forms[draft.form]
    if draft.step == engine.REVIEW and not route.form.reviewed:
        return _said_at_once(request, route, draft)
    return ask(request, draft)


def submitted(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Run the form's submit handler, delete the draft and return the handler's screen.

    If the form interrupted another one, a button to resume that one is added. Nothing is submitted
    if the precondition fails (the draft is deleted) or a check returns a screen (it is shown).
    """
    if refusal := _gone(request, draft):
        return _given_up(request, draft, refusal)
    answers = engine.relevant(route.form, draft.answers) | parts_kept(draft)
    sent = replace(draft, answers=answers)
    instead = (_checked(request, route, sent, key) for key in route.checks)
    if shown := next(filter(None, instead), None):
        return shown
    before = open_draft(request)
    result = route.submit(request, sent)
    asks_on = open_draft(request) not in (None, before)
    request.store.drafts.drop(request.actor.id, draft)
    if not takes_messages(route.form):
        request.store.drafts.note_sent(request.actor.id, draft, request.now)
    if asks_on:
        return result
    return with_begun(request, result) if route.is_aside else _with_interrupted(request, result)


def _with_interrupted(request: Request, shown: Screen) -> Screen:
    """Add a button to the draft that was reopened when the form interrupting it ended."""
    return _leading_back(shown, open_draft(request))


def with_begun(request: Request, shown: Screen) -> Screen:
    """Add a button that resumes the user's open or latest unfinished draft, if there is one."""
    return _leading_back(shown, open_draft(request) or find_unfinished(request))


def _leading_back(shown: Screen, begun: Draft | None) -> Screen:
    if begun is None or shown.keys:
        return shown
    resume = Button(Text("form-back-to-begun"), Resume(begun.subject, begun.form))
    return replace(shown, buttons=((resume,), *shown.buttons))


def _said_at_once(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Submit; on a refusal, roll back and show the reason. A one-step draft is then deleted."""
    try:
        with request.store.undoable():
            return submitted(request, route, draft)
    except Refusal as refusal:
        request.receipts.clear()
        if not route.form.asks_one:
            return ask(request, draft, refusal=refusal)
        return _given_up(request, draft, refusal)


def _given_up(request: Request, draft: Draft, why: Refusal) -> Screen:
    """Delete a draft that cannot be submitted, and show the reason above the form's subject."""
    request.store.drafts.drop(request.actor.id, draft)
    shown = request.app.forms[draft.form].refresh(request, draft.subject)
    fresh = _with_interrupted(request, shown)
    return replace(fresh, paragraphs=(refused(why), *fresh.paragraphs), refused=True)


def resumed(request: Request, draft: Draft) -> Screen:
    """Reopen a draft at its step; if its precondition now fails, delete it and say why."""
    if refusal := _gone(request, draft):
        return _given_up(request, draft, refusal)
    return ask(request, draft)


def _gone(request: Request, draft: Draft) -> Refusal | None:
    allows = request.app.forms[draft.form].precondition
    try:
        if allows and draft.subject:
            allows(request, draft.subject)
    except Refusal as refusal:
        return refusal
    return None


def list_begun(request: Request) -> list[Draft]:
    """Return the user's drafts that may still be submitted: the open one, then latest first."""
    drafts = request.store.drafts.list_of(request.actor.id)
    return [d for d in drafts if if_allowed(request, d) and not _gone(request, d)]


def open_draft(request: Request) -> Draft | None:
    """Return the draft that the user is filling in; None if none, or if no longer permitted."""
    if request.actor.person_id is None:
        return None
    return if_allowed(request, request.store.drafts.find_open(request.actor.id))


def if_allowed(request: Request, draft: Draft | None) -> Draft | None:
    """Return the draft if its form exists and the user has its permission, otherwise None."""
    route = request.app.forms.get(draft.form) if draft else None
    return draft if route and request.may(route.permission) else None


def find_unfinished(request: Request) -> Draft | None:
    """Return the open or else latest resumable draft in which the user entered something."""
    return next((draft for draft in list_begun(request) if draft.is_begun), None)


def show_open_form(request: Request, _callback: Callback) -> Screen:
    """Show the open form's current step, or the home screen. Answers outdated form buttons."""
    draft = open_draft(request)
    if draft is None:
        return request.app.home(request, None)
    return show_step(request, draft)


def left(request: Request, draft: Draft) -> Screen:
    """Close a form without submitting it.

    A single-question draft is deleted and its subject is shown. For other forms the home screen is
    shown, and the draft is saved for later if it has changes.
    """
    route = request.app.forms[draft.form]
    if route.form.is_single:
        request.store.drafts.drop(request.actor.id, draft)
        return _with_interrupted(request, route.refresh(request, draft.subject))
    if draft.is_begun:
        request.store.drafts.leave(request.actor.id, draft)
        step, total = place_in(route.form, draft)
        said = Text.of("form-left", step=step, total=total)
    else:
        request.store.drafts.drop(request.actor.id, draft)
        said = Text("form-left-empty")
    home = request.app.home(request, None)
    return replace(home, paragraphs=(said, *home.paragraphs))
