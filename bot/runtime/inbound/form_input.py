"""Turns incoming texts and files into answers to the user's open form."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime, timedelta

from bot.framework.forms import corrections, engine, reading
from bot.framework.forms.callbacks import ResumeForm, StepCallback
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, ParseContext, Question, Widget
from bot.framework.forms.services import (
    handle_answer,
    handle_typed_navigation,
    resolve_answer,
    save_and_show_step,
    save_draft,
)
from bot.framework.forms.typed_messages import TypedMessage, fingerprint
from bot.framework.permissions import is_outsider
from bot.framework.request import Request
from bot.framework.screen import Screen
from bot.lib.parsing.date_checks import fix_days
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.rich_text import html_to_text_with_urls, sanitise_html, strip_html
from bot.lib.refusal import Refusal
from bot.runtime.file_quota import remaining_bytes
from bot.runtime.file_store import MAX_FILE_BYTES
from bot.runtime.inbound.events import (
    FileMessage,
    InboundEvent,
    OtherContent,
    TextMessage,
)
from bot.runtime.inbound.free_messages import to_free_message
from storage.files import NewFile

FORGOTTEN_REVIEW_AGE = timedelta(days=1)
LATE_ANSWER_AGE = timedelta(hours=1)
_FREE_TEXT_WIDGETS = frozenset({Widget.LINE, Widget.TEXTAREA, Widget.URL})


class WrongKindError(Refusal):
    """The form cannot take this kind of message at its present step, but the inbox can."""


def is_late(request: Request, asked_at: datetime) -> bool:
    """Return whether a chat message comes so long after a question that it may not answer it.

    It is then saved only through a review (product rule 6).
    """
    return request.now - asked_at > LATE_ANSWER_AGE


def mark_if_late(request: Request, draft: Draft) -> Draft:
    """Return the stored draft as a message finds it: marked if the message `is_late`.

    A marked draft is submitted only from its review. A screen that takes text without a form, such
    as a cell of the register, gets the same verdict as `FreeMessage.is_late`.
    """
    if draft.changed_at and is_late(request, draft.changed_at):
        return replace(draft, control=replace(draft.control, is_late=True))
    return draft


def leave_forgotten_review(request: Request, draft: Draft | None, *, is_new: bool) -> Draft | None:
    """Close a form that has long waited for its last button; return the draft if it stays open.

    Otherwise it would add whatever the user writes, for weeks, to a text that nobody gets.
    """
    if draft is None or draft.step != engine.REVIEW_STEP or draft.changed_at is None:
        return draft
    if request.now - draft.changed_at < FORGOTTEN_REVIEW_AGE:
        return draft
    if is_new:
        request.store.drafts.leave(request.actor.id, draft)
    return None


def leave_abandoned_prompt(
    request: Request, draft: Draft | None, pressed_data: str, response: Screen
) -> None:
    """Close a one-step text form if a button outside it has led to another screen.

    Otherwise it would take, and often act on, a text that was meant for that screen. A review
    likewise gives way to a screen that asks for a text.
    """
    if draft is None or draft.form not in request.app.forms:
        return
    form = request.app.forms[draft.form].form
    is_prompt = form.has_single_step and not form.questions[0].accepts_files
    is_review_in_the_way = draft.step == engine.REVIEW_STEP and response.text_input is not None
    if not (is_prompt or is_review_in_the_way):
        return
    callback = request.app.renderer.codec.find(pressed_data)
    is_own_button = isinstance(callback, StepCallback) and callback.version == draft.version
    is_in_view = not response.blocks or response.source == ResumeForm(draft.subject, draft.form)
    if not (is_own_button or is_in_view):
        request.store.drafts.leave(request.actor.id, draft)


@contextmanager
def tracking_answer(
    request: Request, event: InboundEvent, form: Form, draft: Draft
) -> Iterator[None]:
    """Record what a message does to a draft within the block, for `message_edits`.

    A refused message is recorded too, since people mend it by editing.
    """
    question = _find_text_to_continue(form, draft) or engine.current_question(form, draft)
    text_key = ""
    if question and question.input_kind is InputKind.FORMATTED:
        text_key = question.key
    match event:
        case TextMessage(paste=None):
            html = sanitise_html(event.html)
        case FileMessage() if text_key or form.read:
            html = sanitise_html(event.caption)
        case _:  # an edit could not replace what it gives
            yield
            return

    typed_messages = request.store.typed_messages
    typed = TypedMessage(request.message_id, draft.form, draft.subject, draft.step)
    typed_messages.save(request.actor.id, typed, request.now)  # the block may submit the draft
    try:
        yield
    finally:
        if updated := request.store.drafts.find(request.actor.id, draft.form, draft.subject):
            typed = _with_effect(typed, form, draft.state, updated.state)
            index = len(reading.list_texts(draft.answers))
            if reading.list_texts(updated.answers)[index:]:
                typed = replace(typed, step=reading.step_of(index), fingerprints=fingerprint(html))
            elif html and (typed.given.get(text_key) or "").endswith(html):
                typed = replace(typed, step=text_key, fingerprints=fingerprint(html))
            typed_messages.save(request.actor.id, typed, request.now)


def _with_effect(
    typed: TypedMessage, form: Form, before: FormState, after: FormState
) -> TypedMessage:
    """Add what a message has set, apart from files; if nothing, the answer to its question."""
    file_keys = {question.key for question in form.questions if question.is_file_list}
    keys = [key for key in after.keys() - file_keys if after[key] != before.get(key)]
    given_control = after.control.without(before.control)
    if not (keys or given_control.to_dict()):
        keys = [typed.step]
    given = {key: after.get(key) for key in keys}
    earlier = {key: before.get(key) for key in [*keys, *(before.keys() - after.keys())]}
    return replace(
        typed,
        given=given,
        earlier=earlier,
        given_control=given_control,
        earlier_control=before.control.without(after.control),
    )


def apply_form_input(request: Request, event: InboundEvent, form: Form, draft: Draft) -> Screen:
    """Use a message as an answer to the form and return the next screen.

    A file sent during a text question goes to the form's attachment question, if it has one, and
    its caption may answer that question; without one, an optional text is skipped. A caption that
    comes later continues the form's formatted text; so does a message sent at the review of a new
    record.

    Raises:
        Refusal: If the question does not accept this input.
    """
    question = engine.current_question(form, draft)
    if isinstance(event, OtherContent):
        if event.phone and question and question.widget is Widget.PHONE:
            return handle_answer(request, draft, event.phone)
        raise WrongKindError(_wrong_input_key(question))
    if isinstance(event, TextMessage) and event.forwarded_from and event.text.startswith("/"):
        raise WrongKindError(_wrong_input_key(question))
    return _read_whole_message(request, event, form, draft) or _apply_message(
        request, event, form, draft
    )


def _read_whole_message(
    request: Request, event: InboundEvent, form: Form, draft: Draft
) -> Screen | None:
    """Fill the form from a message that says more than the present question asks; else None."""
    question = engine.current_question(form, draft)
    if not (form.read and question and isinstance(event, TextMessage | FileMessage)):
        return None
    if isinstance(event, TextMessage):
        html, files = sanitise_html(event.html), event.files
        if navigated := _follow_typed_navigation(request, draft, event):
            return navigated
    else:
        html, files = sanitise_html(event.caption), (event,)
    is_choice = resolve_answer(request, question, draft, strip_html(html)) in question.choices
    if not html or is_choice:
        return None
    written_at = event.written_at or request.received_at
    if not reading.is_more_than_answer(request, form, draft, html, written_at):
        return None
    for file in files:
        check_file(file, ())
        queue_download(request, file, owner_id=request.actor.id)
    references = " ".join(file.reference for file in files)
    draft = reading.add_files(form, draft, references, request.local_now)
    draft = reading.add_text(request, form, draft, html, written_at)
    return save_and_show_step(request, draft)


def _apply_message(request: Request, event: InboundEvent, form: Form, draft: Draft) -> Screen:
    if (
        isinstance(event, TextMessage)
        and event.files
        and _is_answered_by_caption(form, draft, event.html)
    ):
        draft = _attach_all(request, event.files, form, draft)
    if isinstance(event, FileMessage) and _is_answered_by_caption(form, draft, event.caption):
        return _apply_file_and_caption(request, event, form, draft)
    if isinstance(event, FileMessage) and _is_answered_by_file(form, draft):
        draft = engine.skip_question(form, draft)
    text_question = _find_text_to_continue(form, draft)
    if text_question and isinstance(event, FileMessage) and event.caption:
        return _apply_file_and_caption(request, event, form, draft, continued=text_question)
    if draft.step == engine.REVIEW_STEP and isinstance(event, TextMessage):
        return _apply_at_review(request, event, form, draft)
    return _apply_answer(request, event, form, draft)


def _apply_at_review(request: Request, event: TextMessage, form: Form, draft: Draft) -> Screen:
    """Add a message to a new record's formatted text, or else take it for a correction."""
    if next_screen := _follow_typed_navigation(request, draft, event):
        return next_screen
    text_question = _find_text_to_continue(form, draft)
    if text_question and not form.is_edit:
        return _continue_text(request, form, draft, text_question, event.html)
    text = write_out_links(event.text, event.html)
    if tokenise(text):
        text = _count_from_its_day(request, event, text)
    if form.has_single_question:
        return handle_answer(request, draft, text)
    return corrections.ask_which_answer(request, draft, text)


def _attach_all(request: Request, files: Sequence[FileMessage], form: Form, draft: Draft) -> Draft:
    """Attach the files of a rich message; return the draft, back at its present question."""
    step = draft.step
    for file in files:
        _apply_answer(request, file, form, draft)
        updated_draft = request.store.drafts.find_open(request.actor.id) or draft
        draft = engine.jump_to_question(form, updated_draft, step)
    return draft


def _follow_typed_navigation(request: Request, draft: Draft, event: TextMessage) -> Screen | None:
    """Obey a word such as "cancel", unless somebody else wrote it."""
    if event.forwarded_from:
        return None
    return handle_typed_navigation(request, draft, event.text)


def _is_answered_by_caption(form: Form, draft: Draft, caption: str) -> bool:
    """Return whether a file's caption answers the current question.

    It does for a formatted text, and for a list if it has several lines. Otherwise a caption is
    taken to describe its file, not to be a title or a date.
    """
    question = engine.current_question(form, draft)
    if not (caption and question and _find_attachment_question(form, draft)):
        return False
    is_list = question.widget is Widget.TEXTAREA and "\n" in caption.strip()
    return is_list or question.input_kind is InputKind.FORMATTED


def _is_answered_by_file(form: Form, draft: Draft) -> bool:
    """Return whether a file may stand in for the text that is asked for, as in a comment."""
    question = engine.current_question(form, draft)
    if question is None or question.key in draft.answers:
        return False
    is_message = question.optional and question.input_kind is InputKind.FORMATTED
    return is_message and _find_attachment_question(form, draft) is not None


def _find_text_to_continue(form: Form, draft: Draft) -> Question | None:
    """Return the formatted text of a draft that is at its review or at its files."""
    current = engine.current_question(form, draft)
    if current and not current.is_file_list:
        return None
    for question in engine.applicable_questions(form, draft.state):
        if question.input_kind is InputKind.FORMATTED:
            return question
    return None


def _continue_text(
    request: Request, form: Form, draft: Draft, question: Question, markup: str
) -> Screen:
    """Add a paragraph to a text; raise Refusal if that makes it too long."""
    text = draft.answers.get(question.key, "")
    text = question.parse(f"{text}\n\n{markup}".strip(), ParseContext({}, request.local_now))
    draft = replace(draft, control=replace(draft.control, added=sanitise_html(markup)))
    draft = engine.jump_to_question(form, draft, question.key)
    return handle_answer(request, draft, text)


def _apply_answer(request: Request, event: InboundEvent, form: Form, draft: Draft) -> Screen:
    if isinstance(event, FileMessage):
        file_question = _find_attachment_question(form, draft)
        if file_question is not None:
            draft = engine.jump_to_question(form, draft, file_question.key)
            save_draft(request, draft)
    elif isinstance(event, TextMessage):
        next_screen = _follow_typed_navigation(request, draft, event)
        if next_screen is not None:
            return next_screen

    question = engine.current_question(form, draft)
    if question is None:
        raise WrongKindError(_wrong_input_key(question))
    return _answer_question(request, event, question, draft)


def _answer_question(
    request: Request, event: InboundEvent, question: Question, draft: Draft
) -> Screen:
    input_kind = question.input_kind
    match event:
        case TextMessage() | FileMessage() if input_kind is InputKind.MESSAGE:
            return _apply_message_answer(request, event, question, draft)
        case TextMessage() if input_kind is InputKind.FORMATTED:
            return handle_answer(request, draft, event.html)
        case TextMessage() if input_kind is not InputKind.FILE:
            return handle_answer(request, draft, _to_plain_answer(request, event, question))
        case FileMessage() as file if input_kind is InputKind.FILE:
            check_file(file, question.files.extensions)
            queue_download(request, file, owner_id=request.actor.id)
            return handle_answer(request, draft, file.reference)
        case TextMessage(forwarded_from=None):
            raise Refusal(_wrong_input_key(question))
    raise WrongKindError(_wrong_input_key(question))


def _to_plain_answer(request: Request, event: TextMessage, question: Question) -> str:
    text = event.text
    if question.widget in _FREE_TEXT_WIDGETS:
        text = write_out_links(event.text, event.html)
    return _count_from_its_day(request, event, text) if question.has_dates else text


def _count_from_its_day(request: Request, event: TextMessage, text: str) -> str:
    """Write out the days of a forward, whose "tomorrow" counts from the day it was written."""
    written_at = (event.written_at or request.now).astimezone(request.app.zone)
    return fix_days(text, written_at, request.local_now)


def write_out_links(text: str, html: str) -> str:
    """Return a message's plain text, with each link under a word as "word (URL)"."""
    return html_to_text_with_urls(html) if '<a href="http' in html else text


def _apply_file_and_caption(
    request: Request,
    event: FileMessage,
    form: Form,
    draft: Draft,
    continued: Question | None = None,
) -> Screen:
    """Attach a file, then add its caption to the text `continued` or answer the step with it."""
    file_screen = _apply_answer(request, replace(event, caption=""), form, draft)
    updated_draft = request.store.drafts.find_open(request.actor.id)
    if file_screen.is_refusal or updated_draft is None:
        return file_screen
    if continued and event.caption in draft.answers.get(continued.key, ""):
        return file_screen  # every file of an album may carry the same caption
    if continued:
        return _continue_text(request, form, updated_draft, continued, event.caption)
    updated_draft = engine.jump_to_question(form, updated_draft, draft.step)
    if form.questions_by_key[draft.step].input_kind is InputKind.FORMATTED:
        return handle_answer(request, updated_draft, event.caption)
    return handle_answer(request, updated_draft, html_to_text_with_urls(event.caption))


def _find_attachment_question(form: Form, draft: Draft) -> Question | None:
    """Return the question that collects files sent during the review or a text question."""
    current = engine.current_question(form, draft)
    if current is None or current.input_kind in {InputKind.TEXT, InputKind.FORMATTED}:
        for question in engine.applicable_questions(form, draft.state):
            if question.is_review_only and question.input_kind is InputKind.FILE:
                return question
    return None


def _apply_message_answer(
    request: Request, event: TextMessage | FileMessage, question: Question, draft: Draft
) -> Screen:
    """Use a formatted message as the answer."""
    if isinstance(event, FileMessage):
        check_file(event, question.files.extensions)
        queue_download(request, event, owner_id=None)
    return handle_answer(request, draft, to_free_message(event).content.to_json())


def queue_download(request: Request, file: FileMessage, *, owner_id: int | None) -> None:
    """Register a file; refuse a personal one over the quota. Web uploads are already counted."""
    new_file = NewFile(file.reference, file.name, file.size, request.now, owner_id)
    store = request.store
    sender = request.actor.address
    is_counted = owner_id is not None and store.files.find(file.reference, channel="") is None
    if is_counted and file.size > remaining_bytes(store, sender, request.now):
        raise Refusal("form-file-over-quota")
    new_file = replace(new_file, is_from_outsider=is_outsider(store, sender))
    store.files.queue_download(new_file, sender_id=request.actor.id)


def _wrong_input_key(question: Question | None) -> str:
    """Return the key of the message that explains what input this step needs."""
    if question is None:
        return "form-review-takes-buttons"
    if question.input_kind is InputKind.FILE:
        return "form-expects-file"
    if question.input_kind is InputKind.MESSAGE:
        return "form-expects-message"
    if question.choices:
        return "form-choose-button"
    return "form-expects-text"


def check_file(file: FileMessage, extensions: tuple[str, ...]) -> None:
    """Raise Refusal unless the file is usable. Without `extensions`, any kind is accepted."""
    if file.rejection_key:
        raise Refusal(file.rejection_key, name=file.name)
    if file.size > MAX_FILE_BYTES:
        raise Refusal("form-file-too-large")
    if file.size == 0:
        raise Refusal("form-file-empty")
    if extensions and not file.name.lower().endswith(extensions):
        kinds = [extension.removeprefix(".").upper() for extension in extensions]
        raise Refusal("form-file-kind", kinds=", ".join(kinds))
