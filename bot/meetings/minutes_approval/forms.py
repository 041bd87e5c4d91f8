"""Forms for the signatories, edited and signed files, and corrections of minutes."""

from __future__ import annotations

from bot.meetings.minutes_approval.rules import parse_signatories
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import SCAN_EXTENSIONS, file_question, single_question_form
from bot.ui.parsing.text import name_parser, paragraph_parser

_MAX_NAME_CHARS = 150


def validate_signatories(text: str) -> str:
    """Return the stripped text; raise Refusal if any name in it is invalid."""
    names = [entry for lines in parse_signatories(text).values() for entry in lines]
    for entry in names or [text]:
        name_parser(_MAX_NAME_CHARS)(entry)
    return text.strip()


SIGNATORIES_FORM = single_question_form("minutes_heads", validate_signatories)
EDITED_FILE_EXTENSIONS = (".docx", ".doc", ".odt", ".rtf", ".pdf")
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
