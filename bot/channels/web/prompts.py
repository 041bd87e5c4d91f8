"""Divides a form's question into the label and the hint of a field on a page."""

from __future__ import annotations

import re
from dataclasses import dataclass

from markupsafe import Markup

_LINE_WITH_UNIT = re.compile(r"<b>[^<]*, [^<,]{1,20}\.</b>\n")
_BOLD_START = re.compile(r"<b>(?P<label>.*?)</b>\s*(?P<rest>.*)", re.DOTALL)
_SENTENCE_END = re.compile(r"(?<=[.?!])\s|\n")


@dataclass(frozen=True)
class Prompt:
    """A form's question as a page shows it."""

    label: Markup
    hint: Markup


def split_prompt(html: Markup) -> Prompt:
    """Divide the safe HTML of a question, which a chat shows as one paragraph.

    The label is the bold start. If the sentence goes on after that, or nothing is bold, it is the
    first sentence. A label that ends with an abbreviated unit keeps its full stop.
    """
    text = str(html).strip()
    match = _BOLD_START.fullmatch(text)
    if match and (not match["rest"] or match["rest"][0].isupper()):
        label = match["label"]
        hint = match["rest"]
        if _LINE_WITH_UNIT.match(text):
            return Prompt(Markup(label), Markup(hint))  # noqa: S704 - parts of safe HTML
    else:
        if match:
            text = text.replace("<b>", "", 1).replace("</b>", "", 1)
        label, *rest = _SENTENCE_END.split(text, maxsplit=1)
        hint = "".join(rest).strip()
    return Prompt(Markup(label.rstrip(".:,")), Markup(hint))  # noqa: S704 - parts of safe HTML
