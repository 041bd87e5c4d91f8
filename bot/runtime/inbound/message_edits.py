"""Answers an edited message: it mends a draft or an unsent offer, and never a saved thing."""

from __future__ import annotations

from dataclasses import replace

from bot.features.inbox import services as inbox
from bot.framework.forms import engine, reading
from bot.framework.forms.draft import Draft
from bot.framework.forms.services import (
    get_resumable_draft,
    handle_answer,
    load_route,
    save_and_show_step,
    save_draft,
    show_step,
)
from bot.framework.forms.typed_messages import TypedMessage, fingerprint
from bot.framework.records import access
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record
from bot.framework.request import Request
from bot.framework.screen import Button, Closing, Heading, Screen, Text, screen
from bot.lib.parsing.rich_text import sanitise_html
from bot.lib.refusal import Refusal
from bot.runtime.inbound import form_input
from bot.runtime.inbound.events import TextMessage
from bot.runtime.inbound.message_parts import Part, find_part

_INCLUDED = Closing(Text("edit-included"))


def handle_edit(request: Request, message: TextMessage) -> Screen:
    """Return the answer to the new words of the message `Request.message_id`.

    Raises:
        Refusal: If they change nothing, with the reason.
    """
    typed = request.store.typed_messages.find(request.actor.id, request.message_id)
    if typed is None:
        raise Refusal("edit-ignored")
    if typed.form is None:
        return _edit_saved(request, typed, message).as_note()

    try:
        draft = get_resumable_draft(request, typed.form, typed.subject or 0)
    except Refusal:  # it has been discarded
        raise Refusal("edit-ignored") from None
    draft = form_input.mark_if_late(request, draft)
    index = reading.find_index(typed.step)
    if index is not None:
        response = _read_again(request, typed, draft, message, index)
    elif typed.fingerprints:
        response = _replace_part(request, typed, draft, message)
    else:
        response = _answer_again(request, typed, draft, message)
    if not response.is_refusal:
        return response.append(_INCLUDED)
    # The question may be far above, so the reason alone would not do.
    refused = request.store.drafts.find_open(request.actor.id)
    if refused is None:
        return response
    return replace(show_step(request, refused).prepend(response.blocks[0]), is_refusal=True)


def _reopen(request: Request, draft: Draft, key: str) -> Draft:
    if draft.step != key:
        draft = engine.jump_to_question(load_route(request, draft).form, draft, key)
    save_draft(request, draft)
    return draft


def _replace_part(
    request: Request, typed: TypedMessage, draft: Draft, message: TextMessage
) -> Screen:
    """Replace the paragraphs that the message gave to a formatted text."""
    part = _find_part(request, typed, draft.answers.get(typed.step, ""))
    if part is None:
        raise Refusal("edit-replaced")
    words = sanitise_html(message.html)
    _remember(request, typed, words)  # first, since the answer may submit the draft
    draft = _reopen(request, draft, typed.step)
    response = handle_answer(request, draft, part.replaced_with(words))
    if response.is_refusal:
        _remember(request, typed, part.words)
    return response


def _read_again(
    request: Request, typed: TypedMessage, draft: Draft, message: TextMessage, index: int
) -> Screen:
    """Fill the form anew from the message, which gave the text with this index or a part of it."""
    texts = dict(enumerate(html for html, _written_at in reading.list_texts(draft.answers)))
    part = _find_part(request, typed, texts.get(index, ""))
    if part is None:
        raise Refusal("edit-replaced")
    words = sanitise_html(message.html)
    _remember(request, typed, words)
    form = load_route(request, draft).form
    draft = reading.replace_text(request, form, draft, index, part.replaced_with(words))
    return save_and_show_step(request, draft)


def _answer_again(
    request: Request, typed: TypedMessage, draft: Draft, message: TextMessage
) -> Screen:
    """Take back the answers that the message gave, and answer its question with the new words."""
    if not typed.is_in_force(draft.state):
        raise Refusal("edit-replaced")
    draft = _reopen(request, draft, typed.step)
    earlier = typed.take_back(draft.state)
    draft = replace(draft, answers=earlier.answers, control=earlier.control)
    save_draft(request, draft)
    form = load_route(request, draft).form
    with form_input.tracking_answer(request, message, form, draft):
        return form_input.apply_form_input(request, message, form, draft)


def _find_part(request: Request, typed: TypedMessage, html: str) -> Part | None:
    later = request.store.typed_messages.list_later(request.actor.id, typed.message_id)
    return find_part(html, typed, later)


def _remember(request: Request, typed: TypedMessage, *versions: str) -> None:
    """Note which words the text now has from this message, or may have."""
    remembered = replace(typed, fingerprints=" ".join(map(fingerprint, versions)))
    request.store.typed_messages.save(request.actor.id, remembered, request.now)


def _edit_saved(request: Request, typed: TypedMessage, message: TextMessage) -> Screen:
    """Say that the message is saved already, and offer the ordinary way to correct that."""
    heading = Heading(Text("edit-already-saved"))
    record_type = request.app.features.record_types.get(typed.record_type)
    if record_type is None:
        return screen(heading, buttons=request.app.list_ways_out(request))
    record = record_type.get(request, typed.record_id)
    if inbox.is_held(record):
        part = _find_part(request, typed, record.html)
        if part is None:
            raise Refusal("edit-ignored")
        words = sanitise_html(message.html)
        _remember(request, typed, words)
        return inbox.mend_held(request, record, part.replaced_with(words)).append(_INCLUDED)
    if not access.may_edit(request, record) or access.is_cancelled(request, record):
        return screen(heading, buttons=request.app.list_ways_out(request))
    if offer := _offer_new_text(request, typed, record, message):
        return offer
    correct = Button(Text("edit-correct"), EditRecord.of(record)).as_primary()
    return screen(replace(heading, summary=record_type.title(record)), buttons=[correct])


def _offer_new_text(
    request: Request, typed: TypedMessage, record: Record, message: TextMessage
) -> Screen | None:
    """Offer the edited words as a record's correction, if its type can and it has the old ones."""
    record_type = type_of(request, record)
    old_text = record_type.read_answers(request, record).get(typed.step, "")
    part = _find_part(request, typed, old_text)
    words = sanitise_html(message.html)
    if part is None or part.words == words:
        return None
    _remember(request, typed, part.words, words)
    return record_type.editing.offer_new_text(request, record, part.replaced_with(words))
