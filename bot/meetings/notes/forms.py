"""Forms for the notes on an agenda item. Their subject is an encoded `NotesLocation`."""

from __future__ import annotations

from dataclasses import replace

from bot.ui.forms.engine import Form, Widget
from bot.ui.forms.questions import single_question_form, text_question
from bot.ui.parsing.text import paragraph_parser, reason_parser

MAX_NOTES_CHARS = 2000


_QUESTION = text_question("minutes_part", paragraph_parser(MAX_NOTES_CHARS), Widget.TEXTAREA)
ADD_NOTES_FORM = Form("minutes_part", (_QUESTION,))
EDIT_NOTES_FORM = Form("minutes_part_again", (replace(_QUESTION, optional=True),))
"""For a section that already has text, which may also be deleted."""

LATE_ITEM_REASON_FORM = single_question_form("item_added", reason_parser(300))
"""Asks why the chair allows a decision on an item that was not in the meeting notice."""
