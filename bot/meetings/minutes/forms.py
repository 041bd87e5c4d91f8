"""Forms for the notes, signatories, uploaded files and corrections of minutes."""

from __future__ import annotations

from dataclasses import replace

from bot.meetings.minutes.rules import parse_signatories
from bot.ui.forms.engine import Form, Widget
from bot.ui.forms.questions import (
    SCAN_EXTENSIONS,
    file_question,
    single_question_form,
    text_question,
)
from bot.ui.parsing.text import name_parser, paragraph_parser, reason_parser

_MAX_NAME_CHARS = 150
EDITED_FILE_EXTENSIONS = (".docx", ".doc", ".odt", ".rtf", ".pdf")
MAX_NOTES_CHARS = 2000

_QUESTION = text_question("minutes_part", paragraph_parser(MAX_NOTES_CHARS), Widget.TEXTAREA)
ADD_NOTES_FORM = Form("minutes_part", (_QUESTION,))
"""Its subject, like that of the next two forms, is an encoded `NotesLocation`."""
EDIT_NOTES_FORM = Form("minutes_part_again", (replace(_QUESTION, optional=True),))
"""For a section that already has text, which may also be deleted."""
LATE_ITEM_REASON_FORM = single_question_form("item_added", reason_parser(300))
"""Asks why the chair allows a decision on an item that was not in the meeting notice."""


def validate_signatories(text: str) -> str:
    """Return the stripped text; raise Refusal if any name in it is invalid."""
    names = [entry for lines in parse_signatories(text).values() for entry in lines]
    for entry in names or [text]:
        name_parser(_MAX_NAME_CHARS)(entry)
    return text.strip()


SIGNATORIES_FORM = single_question_form("minutes_heads", validate_signatories)
EDITED_MINUTES_FORM = Form(
    "minutes_file",
    (file_question("minutes_file", extensions=EDITED_FILE_EXTENSIONS, optional=False),),
)
SIGNED_MINUTES_FORM = Form(
    "minutes_scan", (file_question("minutes_scan", extensions=SCAN_EXTENSIONS, optional=False),)
)
CORRECTION_FORM = single_question_form(
    "minutes_correction", paragraph_parser(1000), is_irreversible=True
)
