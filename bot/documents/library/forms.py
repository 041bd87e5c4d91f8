"""Forms for adding a document, renaming it and uploading a new version."""

from __future__ import annotations

from dataclasses import replace

from bot.documents.library.rules import MAX_TITLE_CHARS, DocumentKind
from bot.meetings.agenda_and_materials.forms import REPLACE_MATERIAL_FORM
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import choice_question, file_question, text_question
from bot.ui.parsing.text import line_parser

TEXT_EXTENSIONS = (".docx", ".doc", ".odt", ".rtf", ".pdf")

_KIND = choice_question("document_kind", tuple(DocumentKind))
_TITLE = text_question("document_title", line_parser(MAX_TITLE_CHARS))

NEW_DOCUMENT_FORM = Form(
    "document",
    (
        _KIND,
        file_question("document_file", extensions=TEXT_EXTENSIONS, optional=False),
        replace(_TITLE, optional=True, on_demand=True),
    ),
    has_own_preview=True,
)
"""A chat does not ask for the title, which is then taken from the file name."""

DETAILS_FORM = Form("document_details", (_TITLE, _KIND))
VERSION_FORM = replace(REPLACE_MATERIAL_FORM, name="document_version")
