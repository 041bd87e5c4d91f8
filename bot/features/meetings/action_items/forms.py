"""The form that takes several action items as pasted lines."""

from __future__ import annotations

from bot.features.meetings.action_items.parser import ActionItemLine, parse_action_item_lines
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, TextRules, Widget
from bot.framework.forms.questions import parse_future_date_answer
from bot.framework.request import Request
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal

MAX_INPUT_CHARS = 3000
LINES = "action_lines"


def _normalise_lines(text: str, context: ParseContext) -> str:
    """Return dash-separated lines with ISO dates, to be parsed again on submission."""
    text = paragraph_parser(MAX_INPUT_CHARS)(text)
    normalised = []
    for number, line in enumerate(parse_action_item_lines(text), 1):
        due = _parse_due_date(number, line, context)
        normalised.append(f"{line.assignee} — {line.text} — {due}")
    return "\n".join(normalised)


def _parse_due_date(number: int, line: ActionItemLine, context: ParseContext) -> str:
    try:
        return parse_future_date_answer(line.due, context)
    except Refusal as refusal:
        raise Refusal("action-day-shape", number=number, due=line.due) from refusal


def is_published_at_once(request: Request, draft: Draft) -> bool:
    """Return False until the minutes are issued: the items then go out with them."""
    agenda_item = request.store.agenda.find(draft.subject)
    if agenda_item is None:  # it was deleted while the form was open
        return False
    return request.store.minutes.find_latest(agenda_item.meeting_id) is not None


PASTE_FORM = Form(
    "action_items",
    (
        Question(
            LINES, _normalise_lines, widget=Widget.TEXTAREA, text=TextRules(is_dated_list=True)
        ),
    ),
    is_reviewed_if=is_published_at_once,
)
