"""Forms for an announcement's content and for choosing its audience by competence.

An announcement is assembled from source messages: the chat messages that its author sent. They are
passed around as a mapping of message id (a string) to `RichText` JSON.
"""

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
    """Decode a form answer that holds `RichText` JSON; raise Refusal for anything else."""
    try:
        return RichText.from_kept(text)
    except ValueError:
        raise Refusal("form-expects-message") from None


def as_typed(kept: str) -> str:
    """Convert a `RichText` JSON answer to plain text that the user can copy and edit."""
    return for_a_letter(read_message(kept).html)


def put_together(messages: Mapping[str, str]) -> RichText:
    """Join messages (id to `RichText` JSON) in id order into one sanitised announcement.

    Raises:
        Refusal: If the text is empty or too long, or there are too many files.
    """
    parts = [RichText.from_kept(messages[number]) for number in sorted(messages, key=int)]
    return _checked(_joined(parts))


def without_earlier_words(messages: Mapping[str, str]) -> dict[str, str]:
    """Return the messages (id to `RichText` JSON) with all files but only the last text."""
    *earlier, last = sorted(messages, key=int)
    files = {number: RichText("", RichText.from_kept(messages[number]).file) for number in earlier}
    return {n: part.kept() for n, part in files.items() if part.file} | {last: messages[last]}


def _written(text: str, _asked: Asked) -> str:
    return _checked(read_message(text)).kept()


def _checked(written: RichText) -> RichText:
    characters = length(written.html)
    if written.file and not characters:
        raise Refusal("writing-files-need-words")
    check_length(characters)
    return replace(written, html=safe(written.html))


def cleaned(messages: Mapping[str, str]) -> dict[str, str]:
    """Return the messages (id to `RichText` JSON) with unsafe markup removed."""
    written = {number: RichText.from_kept(kept) for number, kept in messages.items()}
    return {n: replace(each, html=safe(each.html)).kept() for n, each in written.items()}


def _joined(parts: Sequence[RichText]) -> RichText:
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
