"""What the tests of every record type and form cannot guess about this plug-in."""

from __future__ import annotations

from bot.framework.forms.questions import YES

FIXED_FIELDS = {
    "document_file": "It becomes version 1, whose own form replaces it.",
}
FILES_OF_PARENT = {"review": 1}
SENT_TO_MANY = {"review": {}, "document_version": {"version_send": YES}}
EDITED_FIELDS = {"comment_text", "document_title", "version_note", "review_note"}
