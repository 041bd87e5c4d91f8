"""Size limits, audience, importance and topics of an announcement, and recipients' preferences."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum

from bot.refusal import Refusal

MAX_TEXT_CHARS = 3900
"""Telegram's 4096 UTF-16 units, less room for the footer and the duplicate marker."""
MAX_CAPTION_CHARS = 900
"""Telegram's 1024 UTF-16 units, less room for the footer and the duplicate marker."""

TELEGRAM_MESSAGE_CHARS = 4096
"""Telegram splits longer input, so a text of this length is probably truncated."""

MAX_FILES = 10

FOLLOW_UP_WINDOW = timedelta(hours=1)
"""An author's message this soon after writing a draft is treated as an addition to it."""


def check_text_length(characters: int, *, is_caption: bool = False) -> None:
    """Raise Refusal if a length in UTF-16 units is 0 or too long for a message or caption."""
    limit = MAX_CAPTION_CHARS if is_caption else MAX_TEXT_CHARS
    if characters == 0:
        raise Refusal("answers-empty")
    if characters >= TELEGRAM_MESSAGE_CHARS:
        raise Refusal("compose-cut", limit=limit)
    if characters > limit:
        raise Refusal("compose-too-long", limit=limit, excess=characters - limit)


def check_file_count(count: int) -> None:
    """Raise Refusal if there are more files than fit in one Telegram album."""
    if count > MAX_FILES:
        raise Refusal("compose-too-many-files", most=MAX_FILES)


class Importance(StrEnum):
    """A normal announcement waits for the end of quiet hours; an urgent one does not."""

    NORMAL = "normal"
    URGENT = "urgent"


class Topic(StrEnum):
    """A category that recipients can mute. Meeting and ballot notices have none."""

    GENERAL = "general"
    EVENTS = "events"
    PROJECTS = "projects"


class AudienceScope(StrEnum):
    """Which confirmed organisations an announcement is addressed to.

    The query `list_announcement_audience` resolves a scope. To offer a new kind of audience, add
    an `Audience` to `audiences.py`: it fills the CHOSEN selection and needs no new scope.
    """

    EVERYBODY = "everybody"
    ROLE = "role"
    CHOSEN = "chosen"


@dataclass(frozen=True)
class Reach:
    """How many recipients an announcement would have if it were sent now."""

    people: int
    """People who would receive it; excludes those counted in the fields below."""
    organisations: int
    """Organisations with at least one such person."""
    unreachable: int = 0
    """People with no working channel, for example because they blocked the bot."""
    never_signed_in: int = 0
    """Representatives who have never signed in."""
    unreachable_names: tuple[str, ...] = ()
    """Addressed organisations without a reachable recipient."""
    muted: int = 0
    """People who have muted the topic."""


@dataclass(frozen=True)
class Preferences:
    """When a person receives announcements, and on which topics.

    Notices of meetings, ballots, cancellations and withdrawals are always delivered.
    """

    keeps_quiet_hours: bool = True
    """Whether normal announcements wait for the end of quiet hours."""
    muted_topics: tuple[Topic, ...] = ()
