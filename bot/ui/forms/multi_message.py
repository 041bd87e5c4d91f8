"""Form answers made of several messages (parts), such as a photo album.

The messages of an album arrive separately, in any order and possibly twice, and nothing marks the
last one. They are collected in the draft until the user presses "Done".
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace

from bot.refusal import Refusal
from bot.ui.forms.engine import Draft, Form, Question, Takes
from bot.ui.parsing.rich_text import RichText

PARTS = "parts"
"""The entry of `Draft.answers` that holds {message id: `RichText` JSON}, itself as JSON."""


def takes_messages(form: Form) -> bool:
    """Return whether any question takes a formatted message (`InputKind.MESSAGE`).

    The feature that owns such a form handles later edits of those messages itself.
    """
    return any(question.takes is Takes.MESSAGE for question in form.questions)


def gathered(draft: Draft) -> list[RichText]:
    """Return the messages collected for a multi-message answer, in the order they were sent."""
    kept: dict[str, str] = json.loads(draft.answers.get(PARTS, "{}"))
    return [RichText.from_kept(kept[number]) for number in sorted(kept, key=int)]


def parts_kept(draft: Draft) -> dict[str, str]:
    """Return only the PARTS_KEY entry of the draft's answers, or {} if there is none."""
    return {PARTS: draft.answers[PARTS]} if PARTS in draft.answers else {}


def messages_of(draft: Draft, key: str) -> dict[str, str]:
    """Return {message id: `RichText` JSON} for the messages behind the answer to question `key`.

    These are the collected parts, otherwise the latest message sent for the question, otherwise {}.
    """
    if PARTS in draft.answers:
        return dict(json.loads(draft.answers[PARTS]))
    newest = max((int(number) for number, of in draft.messages.items() if of == key), default=0)
    return {str(newest): draft.answers[key]} if newest else {}


def holding(draft: Draft, messages: Mapping[str, str]) -> Draft:
    """Return the draft with exactly these collected messages ({message id: `RichText` JSON})."""
    answers = {**draft.answers, PARTS: json.dumps(dict(messages), ensure_ascii=False)}
    known = dict.fromkeys(messages, draft.step)
    return replace(draft, answers=answers, messages=known, version=draft.version + 1)


def with_part(question: Question, draft: Draft, part: RichText, *, message_id: int) -> Draft:
    """Return the draft with a message added to its parts, replacing one with the same id.

    Raises:
        Refusal: If the question takes only one message, or the parts cannot be combined.
    """
    if question.joins is None:
        raise Refusal("form-album")
    kept = json.loads(draft.answers.get(PARTS, "{}"))
    after = holding(draft, kept | {str(message_id): part.kept()})
    question.joins(gathered(after))
    return after


def joined(question: Question, draft: Draft) -> RichText:
    """Combine the collected messages into one answer; raise Refusal if there are none."""
    parts = gathered(draft)
    if question.joins is None or not parts:
        raise Refusal("form-out-of-date")
    return question.joins(parts)


def without_parts(draft: Draft) -> Draft:
    """Return the draft without the messages collected for a multi-message answer."""
    answers = {key: value for key, value in draft.answers.items() if key != PARTS}
    return replace(draft, answers=answers, version=draft.version + 1)
