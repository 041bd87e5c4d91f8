"""The question that takes a pasted agenda, and after that corrections of single items."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.features.assembly.models import AgendaLine
from bot.features.meetings.agenda.parser import (
    MAX_AGENDA_ITEMS,
    decode_agenda,
    format_agenda,
    parse_agenda,
    parse_edited_agenda,
    parse_item,
)
from bot.framework.forms.draft import Answers
from bot.framework.forms.question_types import ParseContext, Question, TextRules, Widget
from bot.framework.forms.questions import ORIGINAL_TEXT_KEY, left_out_text
from bot.framework.screen import Text
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary

AGENDA = "meeting_agenda"
MAX_AGENDA_CHARS = 2500
"""The longest stored agenda. With the other answers, its review must fit one chat message."""
MAX_PASTED_CHARS = 4000

_CORRECTION = re.compile(
    rf"(?:[−–—-]|{vocabulary.REMOVE}) ?(?:(?:{vocabulary.ITEMS}) ?)?(?:№ ?)?"
    rf"(?P<removed>[0-9]{{1,2}}(?:(?:, ?|{vocabulary.AND_BETWEEN_SPACES})[0-9]{{1,2}}){{0,30}})\.?$"
    r"|(?!1[.)].*\s2[.)])[0-9]{1,2}[.)](?![0-9])"
    r"|\+",
    re.IGNORECASE | re.DOTALL,
)
"""The start of "remove 2", "2. New text" or "+ New item", but not of a whole numbered agenda."""


def _apply_text(text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers that a new agenda or a correction changes; raise Refusal if invalid."""
    paragraph_parser(MAX_PASTED_CHARS)(text)  # refuses a text that is too long
    stored = context.answers.get(AGENDA, "")
    if context.is_whole_answer:  # a page sends the whole field, never a correction
        edited = parse_edited_agenda(text, stored)
        if edited:
            return {AGENDA: _format_within_limits(edited)}
        old_lines: Sequence[AgendaLine] = ()
    else:
        old_lines = decode_agenda(stored)

    correction = _CORRECTION.match(text)
    if old_lines and correction:
        return {AGENDA: _format_within_limits(_apply_correction(old_lines, text, correction))}

    if not re.search(r"[\n:]|^\d", text):  # "first; second; third"
        text = "\n".join(text.split("; "))
    agenda = parse_agenda(text).items
    if len(old_lines) > 1 and len(agenda) == 1 and "\n" not in text:
        # One line is more likely a correction without its number than a whole new agenda.
        raise Refusal("meeting-agenda-not-a-correction")
    return {AGENDA: _format_within_limits(agenda), ORIGINAL_TEXT_KEY: text}


def _apply_correction(
    old_lines: Sequence[AgendaLine], text: str, correction: re.Match[str]
) -> list[AgendaLine]:
    """Return the agenda after removing, replacing or adding items as `text` asks."""
    lines = list(old_lines)
    numbers = {int(number) for number in re.findall("[0-9]+", correction[0])}
    if not numbers:  # "+" adds an item at the end
        numbers = {len(lines) + 1}
    item_text = paragraph_parser(MAX_AGENDA_CHARS)(text.removeprefix("+"))
    new_lines = [] if correction["removed"] else [parse_item(item_text)]

    for number in sorted(numbers, reverse=True):  # from the end, so that no number shifts
        if not 1 <= number <= len(lines) + len(new_lines):
            raise Refusal("meeting-agenda-no-such-number", number=number, count=len(lines))
        lines[number - 1 : number] = new_lines
    return lines


def _format_within_limits(lines: Sequence[AgendaLine]) -> str:
    if not lines:
        return ""
    if len(lines) > MAX_AGENDA_ITEMS:
        raise Refusal("agenda-too-many", count=len(lines), limit=MAX_AGENDA_ITEMS)
    return paragraph_parser(MAX_AGENDA_CHARS)(format_agenda(lines))


def _list_left_out(answers: Answers) -> list[Text]:
    """Tell the user which of the pasted lines are not in the agenda."""
    original = answers.get(ORIGINAL_TEXT_KEY)
    left_out = parse_agenda(original).left_out if original else ()
    return left_out_text([line for line in left_out if line not in answers[AGENDA]])


def describe_line(number: int, line: AgendaLine) -> Text:
    """Return the line of an item in the form's review.

    The speaker is labelled, so that a wrong guess of the parser cannot pass for part of the title.
    """
    speaker = Text.of("meeting-agenda-speaker", name=line.speaker) if line.speaker else ""
    return Text.of(
        "meeting-agenda-line",
        number=number,
        title=line.title,
        speaker=speaker,
        minutes=line.duration_minutes or 0,
        is_late=0,
    )


def describe_lines(stored: str) -> list[Text]:
    return [describe_line(number, line) for number, line in enumerate(decode_agenda(stored), 1)]


def _display(stored: str) -> Text:
    return Text.of("meeting-agenda-lines", lines=tuple(describe_lines(stored)))


AGENDA_QUESTION = Question(
    AGENDA,
    lambda stored, _context: stored,
    widget=Widget.TEXTAREA,
    optional=True,
    skip_key="meeting-agenda-add-later",
    parse_many=_apply_text,
    display=_display,
    notes=_list_left_out,
    text=TextRules(correction_hint=Text("meeting-agenda-how-to-correct")),
)
