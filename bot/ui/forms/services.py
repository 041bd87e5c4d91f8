"""Filling a form in: drafts are loaded, moved by the engine and kept."""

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
    """Begin a form or go on with its draft; `answers` of the person replace an older draft.

    So do those that are `given`, as the plan of a meeting that is to change: nothing waits for the
    person until they have changed one. A draft that was left is offered: to go on with it, or to
    start over. What the form is about stays on the screen, above the question. A single answer that
    is given is there to be corrected: its question opens.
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
    """Keep a draft as the open one and show its step.

    Where it interrupts another form it comes below that one's question: people answer the newest.
    """
    interrupts = request.store.drafts.keep(request.actor.id, draft, request.now)
    shown = show_step(request, draft, refusal=refusal)
    return replace(shown, send_as_new=True) if interrupts else shown


def show_step(request: Request, draft: Draft, *, refusal: Refusal | None = None) -> Screen:
    """Show where a draft stands: its question, or the review."""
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
    """Begin above the versions of all earlier drafts, whose buttons may still be in the chat.

    A version counts microseconds and grows by one with each answer, so it never reaches a later
    form.
    """
    versions = [draft.version for draft in request.store.drafts.list_of(request.actor.id)]
    return max([int(request.now.timestamp() * 1_000_000), *(v + 1 for v in versions)])


def take_answer(request: Request, draft: Draft, text: str) -> Screen:
    """Take an answer, or show the same question again with what is wrong."""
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
    """Return the checked questions that were answered: one text may answer several."""
    new = {key for key, value in after.answers.items() if value != before.answers.get(key)}
    return [key for key in route.checks if key in new | {before.step}]


def take_part(request: Request, draft: Draft, part: RichText, *, message_id: int) -> Screen:
    """Keep one of several messages that make up an answer."""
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
    """Open a form of one question whose answer is made of these messages and of more to come."""
    begun = replace(engine.started(form, subject=subject), version=_first_version(request))
    draft = holding(begun, messages)
    request.store.drafts.keep(request.actor.id, draft, request.now)
    return draft


def take_gathered(request: Request, draft: Draft) -> Screen:
    """Take the messages that have gathered as the answer."""
    question = engine.question_at(request.app.forms[draft.form].form, draft)
    if question is None:
        raise Refusal("form-out-of-date")
    return take_answer(request, draft, joined(question, draft).kept())


def take_navigation(request: Request, draft: Draft, text: str) -> Screen | None:
    """Understand the words of the buttons, such as Back and Cancel, where they are typed."""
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
    """Take a step of the engine, such as going back or skipping a question."""
    form = request.app.forms[draft.form].form
    return go_to(request, step(form, draft))


def go_to(request: Request, draft: Draft) -> Screen:
    """Keep the draft and show its question; a complete form without a review is sent."""
    route = request.app.forms[draft.form]
    if draft.step == engine.REVIEW and not route.form.reviewed:
        return _said_at_once(request, route, draft)
    return ask(request, draft)


def submitted(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Send the form with the messages of its answers, unless a check has something to say first."""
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
    """Offer the form that the one that has just ended interrupted; it takes the next answer."""
    return _leading_back(shown, open_draft(request))


def with_begun(request: Request, shown: Screen) -> Screen:
    """Offer the form that is open, or else the one that was left last."""
    return _leading_back(shown, open_draft(request) or find_unfinished(request))


def _leading_back(shown: Screen, begun: Draft | None) -> Screen:
    if begun is None or shown.keys:
        return shown
    resume = Button(Text("form-back-to-begun"), Resume(begun.subject, begun.form))
    return replace(shown, buttons=((resume,), *shown.buttons))


def _said_at_once(request: Request, route: FormRoute, draft: Draft) -> Screen:
    """Send a form without a review; where that is refused, a single answer is dropped."""
    try:
        with request.store.undoable():
            return submitted(request, route, draft)
    except Refusal as refusal:
        request.receipts.clear()
        if not route.form.asks_one:
            return ask(request, draft, refusal=refusal)
        return _given_up(request, draft, refusal)


def _given_up(request: Request, draft: Draft, why: Refusal) -> Screen:
    """Drop a draft that can come to nothing any more; say why, above what it was about."""
    request.store.drafts.drop(request.actor.id, draft)
    shown = request.app.forms[draft.form].refresh(request, draft.subject)
    fresh = _with_interrupted(request, shown)
    return replace(fresh, paragraphs=(refused(why), *fresh.paragraphs), refused=True)


def resumed(request: Request, draft: Draft) -> Screen:
    """Open a draft that was left, and show where it stands."""
    if refusal := _gone(request, draft):
        return _given_up(request, draft, refusal)
    return ask(request, draft)


def _gone(request: Request, draft: Draft) -> Refusal | None:
    """Return why what a form is about does not take it any more, or None."""
    allows = request.app.forms[draft.form].precondition
    try:
        if allows and draft.subject:
            allows(request, draft.subject)
    except Refusal as refusal:
        return refusal
    return None


def list_begun(request: Request) -> list[Draft]:
    """Return the forms that were begun and may still be sent, the open or the latest first."""
    drafts = request.store.drafts.list_of(request.actor.id)
    return [d for d in drafts if if_allowed(request, d) and not _gone(request, d)]


def open_draft(request: Request) -> Draft | None:
    """Return the draft that is open, unless the right to its form was lost since it was begun."""
    if request.actor.person_id is None:
        return None
    return if_allowed(request, request.store.drafts.find_open(request.actor.id))


def if_allowed(request: Request, draft: Draft | None) -> Draft | None:
    """Return a draft whose form its person may still fill in."""
    route = request.app.forms.get(draft.form) if draft else None
    return draft if route and request.may(route.permission) else None


def find_unfinished(request: Request) -> Draft | None:
    """Return the open form, or else the one that was touched last, once it has an answer."""
    return next((draft for draft in list_begun(request) if draft.is_begun), None)


def show_open_form(request: Request, _callback: Callback) -> Screen:
    """Show the step of the open form, or the menu: what old buttons of a form lead to."""
    draft = open_draft(request)
    if draft is None:
        return request.app.home(request, None)
    return show_step(request, draft)


def left(request: Request, draft: Draft) -> Screen:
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
