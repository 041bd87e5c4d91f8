"""The form for the corrected text of a sent announcement."""

from __future__ import annotations

from bot.announcements.composing.forms import as_typed, read_message
from bot.announcements.composing.rules import check_length
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question, Takes
from bot.ui.parsing.rich_text import RichText, length, safe


def _text(text: str, _asked: Asked) -> str:
    written = read_message(text)
    if written.file:
        raise Refusal("corrections-text-only")
    check_length(length(written.html))
    return RichText(safe(written.html)).kept()


CORRECTION = Form("correction", (Question("text", _text, takes=Takes.MESSAGE, shown=as_typed),))
