"""Forms for adding and editing agenda items and for uploading materials."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.meetings.agenda.rules import MOST_AT_ONCE
from bot.meetings.scheduling.forms import LONGEST_AGENDA
from bot.meetings.scheduling.rules import agenda_of, written
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question, Takes
from bot.ui.forms.questions import one_question
from bot.ui.parsing.rich_text import RichText, words
from bot.ui.parsing.text import line, paragraph

LONGEST_NOTE = 300


def _items(text: str) -> str:
    return written(agenda_of(paragraph(LONGEST_AGENDA)(text)))


def _one_item(text: str) -> str:
    items = agenda_of(paragraph(LONGEST_AGENDA)(text))
    if len(items) > 1:
        raise Refusal("agenda-one-item", count=len(items))
    return written(items)


NEW_ITEMS = one_question("agenda_add", _items)
ITEM = one_question("agenda_item", _one_item)


def note_of(written: RichText) -> str:
    """Return an upload's caption as one plain line, or ""; raise Refusal if too long."""
    said = words(written.html)
    return line(LONGEST_NOTE)(said) if said.strip() else ""


def _joined(parts: Sequence[RichText]) -> RichText:
    found = [file for part in parts for file in part.files]
    if len(found) > MOST_AT_ONCE:
        raise Refusal("materials-too-many-at-once", most=MOST_AT_ONCE)
    return RichText(" ".join(part.html for part in parts if part.html), " ".join(found))


def _files(text: str, _asked: Asked) -> str:
    try:
        written = RichText.from_kept(text)
    except ValueError:
        raise Refusal("materials-no-file") from None
    if not written.file:
        raise Refusal("materials-no-file")
    note_of(written)
    return written.kept()


def _one_file(text: str, asked: Asked) -> str:
    written = RichText.from_kept(_files(text, asked))
    if len(written.files) > 1:
        raise Refusal("materials-one-file", count=len(written.files))
    return written.kept()


_QUESTION = Question("text", _files, takes=Takes.MESSAGE, joins=_joined, needs_words=False)
OF_MEETING = Form("files_of_meeting", (_QUESTION,))
OF_ITEM = Form("files_of_item", (_QUESTION,))
AGAIN = Form("file_again", (replace(_QUESTION, parse=_one_file),))
