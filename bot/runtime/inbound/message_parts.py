"""Finds the part of a formatted text that one chat message gave."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.framework.forms.typed_messages import TypedMessage, fingerprint
from bot.lib.parsing.text import join_filled

_SEPARATOR = "\n\n"
"""What stands between the parts of a text that several messages gave."""


@dataclass(frozen=True)
class Part:
    """The words that one message gave to a text, with the text before and after them."""

    before: str
    words: str
    after: str

    def replaced_with(self, words: str) -> str:
        """Return the whole text with other words in this place."""
        return join_filled(_SEPARATOR, [self.before, words, self.after])


def find_part(html: str, message: TypedMessage, later: Sequence[TypedMessage]) -> Part | None:
    """Return the part of a text that a message gave; None if it has changed in another way.

    A message is only ever added at the end, so the part ends where those of later messages begin.
    Nothing is searched for, and the same words elsewhere in the text do not matter.

    Args:
        later: Its sender's later messages, newest first.
    """
    same_text = [each for each in later if each.destination == message.destination]
    followers = [each for each in same_text if each.fingerprints]
    part = Part(before=html, words="", after="")
    for each in [*followers, message]:
        words = _find_ending(part.before, each.fingerprints)
        if words is None:
            return None
        before = part.before.removesuffix(words).removesuffix(_SEPARATOR)
        part = Part(before, words, after=join_filled(_SEPARATOR, [part.words, part.after]))
    return part


def _find_ending(html: str, fingerprints: str) -> str | None:
    """Return the last paragraphs of a text, if exactly one of the fingerprints is theirs."""
    endings = set()
    for wanted in fingerprints.split():
        length = int(wanted.partition(":")[0])
        ending = html[len(html) - length :]
        is_whole = ending in {"", html} or html.endswith(_SEPARATOR + ending)
        if is_whole and fingerprint(ending) == wanted:
            endings.add(ending)
    if len(endings) != 1:
        return None
    return endings.pop()
