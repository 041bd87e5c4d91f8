"""Forms for editing a representative's personal details and for ending a mandate."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from bot.people.organisations.rules import Detail
from bot.ui.forms.questions import one_question
from bot.ui.parsing.contacts import email, phone
from bot.ui.parsing.text import line, name, paragraph

_PARSERS: Mapping[Detail, Callable[[str], str]] = {
    Detail.POSITION: name(100),
    Detail.PHONE: phone,
    Detail.EMAIL: email,
    Detail.NAME: name(100),
}


DETAIL = one_question("own_detail", line(300))

REASON = one_question("mandate_end", paragraph(500), is_final=True)


def read(detail: Detail, text: str) -> str:
    """Return a normalised name, position, phone or email; raise Refusal if invalid."""
    return _PARSERS[detail](text)
