"""What an announcement says: one message, its formatting kept, perhaps with files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.announcements.composing.rules import check_files, check_length
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question, Takes
from bot.ui.forms.questions import one_question
from bot.ui.parsing.rich_text import RichText, for_a_letter, length, safe
from bot.ui.parsing.text import paragraph

LONGEST = 60


def read_message(text: str) -> RichText:
    """Return the message that an answer holds; refuse an answer that is none."""
    try:
        return RichText.from_kept(text)
    except ValueError:
        raise Refusal("form-expects-message") from None


def as_typed(kept: str) -> str:
    """Return the words of an answer for somebody who is to change a few of them."""
    return for_a_letter(read_message(kept).html)


def put_together(messages: Mapping[str, str]) -> RichText:
    """Return what an announcement of these messages says; refuse what would not fit."""
    parts = [RichText.from_kept(messages[number]) for number in sorted(messages, key=int)]
    return _checked(_joined(parts))


def without_earlier_words(messages: Mapping[str, str]) -> dict[str, str]:
    """Keep the words of the last message alone, and every file."""
    *earlier, last = sorted(messages, key=int)
    files = {number: RichText("", RichText.from_kept(messages[number]).file) for number in earlier}
    return {n: part.kept() for n, part in files.items() if part.file} | {last: messages[last]}


def _written(text: str, _asked: Asked) -> str:
    return _checked(read_message(text)).kept()


def _checked(written: RichText) -> RichText:
    """Check the length and clean the markup."""
    characters = length(written.html)
    if written.file and not characters:
        raise Refusal("writing-files-need-words")
    check_length(characters)
    return replace(written, html=safe(written.html))


def cleaned(messages: Mapping[str, str]) -> dict[str, str]:
    """Return messages as they are kept with an announcement."""
    written = {number: RichText.from_kept(kept) for number, kept in messages.items()}
    return {n: replace(each, html=safe(each.html)).kept() for n, each in written.items()}


def _joined(parts: Sequence[RichText]) -> RichText:
    """Make one of several messages: texts and captions stand one below the other."""
    files = [part.file for part in parts if part.file]
    check_files(len(files))
    html = "\n\n".join(part.html for part in parts if part.html)
    if html:
        check_length(length(html))
    return RichText(html, " ".join(files))


ANNOUNCEMENT = Form(
    "announcement",
    (Question("text", _written, takes=Takes.MESSAGE, joins=_joined, shown=as_typed),),
)

COMPETENCE = one_question("competence", paragraph(LONGEST))
