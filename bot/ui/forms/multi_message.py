"""An answer made of several messages, as an album is: they gather in the draft.

The messages of an album arrive separately, in any order, perhaps twice, and nothing marks the last.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace

from bot.refusal import Refusal
from bot.ui.forms.engine import Draft, Form, Question, Takes
from bot.ui.parsing.rich_text import RichText

PARTS = "parts"


def takes_messages(form: Form) -> bool:
    """Tell whether it makes something of whole messages, which follows their changes by itself."""
    return any(question.takes is Takes.MESSAGE for question in form.questions)


def gathered(draft: Draft) -> list[RichText]:
    """Return the parts so far, in the order in which they were sent."""
    kept: dict[str, str] = json.loads(draft.answers.get(PARTS, "{}"))
    return [RichText.from_kept(kept[number]) for number in sorted(kept, key=int)]


def parts_kept(draft: Draft) -> dict[str, str]:
    """Return the parts as they stand among the answers; nothing for a form that gathers none."""
    return {PARTS: draft.answers[PARTS]} if PARTS in draft.answers else {}


def messages_of(draft: Draft, key: str) -> dict[str, str]:
    """Return the messages that gave an answer, as they are kept, by their ids."""
    if PARTS in draft.answers:
        return dict(json.loads(draft.answers[PARTS]))
    newest = max((int(number) for number, of in draft.messages.items() if of == key), default=0)
    return {str(newest): draft.answers[key]} if newest else {}


def holding(draft: Draft, messages: Mapping[str, str]) -> Draft:
    """Return a draft in which these messages have gathered, and no others."""
    answers = {**draft.answers, PARTS: json.dumps(dict(messages), ensure_ascii=False)}
    known = dict.fromkeys(messages, draft.step)
    return replace(draft, answers=answers, messages=known, version=draft.version + 1)


def with_part(question: Question, draft: Draft, part: RichText, *, message_id: int) -> Draft:
    """Add a message; raises Refusal when it does not fit the others."""
    if question.joins is None:
        raise Refusal("form-album")
    kept = json.loads(draft.answers.get(PARTS, "{}"))
    after = holding(draft, kept | {str(message_id): part.kept()})
    question.joins(gathered(after))
    return after


def joined(question: Question, draft: Draft) -> RichText:
    """Return the parts as one answer."""
    parts = gathered(draft)
    if question.joins is None or not parts:
        raise Refusal("form-out-of-date")
    return question.joins(parts)


def without_parts(draft: Draft) -> Draft:
    answers = {key: value for key, value in draft.answers.items() if key != PARTS}
    return replace(draft, answers=answers, version=draft.version + 1)
