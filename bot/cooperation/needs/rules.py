"""Needs: the lines of the text `needs` of an organisation's card or of a project."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import blake2b

from bot.people.organisations.rules import MAX_NEEDS_CHARS, list_added_needs, split_needs
from bot.refusal import Refusal


@dataclass(frozen=True)
class Need:
    text: str
    owner_id: int
    """The organisation that has the need, or leads the project that has it."""
    owner_name: str
    project_id: int = 0
    """0 for a need on the organisation's card."""
    project_title: str | None = None

    @property
    def fingerprint(self) -> int:
        """A 56-bit number that identifies the need while other lines come and go."""
        source = f"project {self.project_id}" if self.project_id else f"card {self.owner_id}"
        digest = blake2b(f"{source} {self.text.casefold()}".encode(), digest_size=7).digest()
        return int.from_bytes(digest)


def with_needs(current: str | None, typed: str) -> str:
    """Return the text with the typed lines added.

    Raises:
        Refusal: If none of them is new, or the text would exceed MAX_NEEDS_CHARS.
    """
    added = list_added_needs(current, typed)
    if not added:
        raise Refusal("need-exists")
    text = "\n".join([*split_needs(current), *added])
    if len(text) > MAX_NEEDS_CHARS:
        raise Refusal("need-no-room", excess=len(text) - MAX_NEEDS_CHARS)
    return text


def without_need(current: str | None, need: Need) -> str:
    """Return the text without the need's line; "" if it was the last."""
    return "\n".join(line for line in split_needs(current) if line != need.text)
