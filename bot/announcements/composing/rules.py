"""How long the text of an announcement may be, and how many files may go with it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo
from enum import StrEnum

from bot.quiet_hours import is_open, next_opening
from bot.refusal import Refusal

LONGEST_TEXT = 3900
LONGEST_CAPTION = 900
"""In Telegram's units: 4096 and 1024, less the heading and the mark of a repeat."""

WHOLE_MESSAGE = 4096
"""One message of Telegram holds no more: a longer text comes in parts, and we get the first."""

MOST_FILES = 10

JOINS_WITHIN = timedelta(hours=1)
"""A message that comes so soon after an announcement that nobody has got yet belongs to it."""

MOST_ORGANISATIONS = 10_000
"""All organisations of a cluster: an audience is never cut short at a page."""


def check_length(characters: int, *, is_caption: bool = False) -> None:
    """Refuse a text that is empty or would not fit into one message; in UTF-16 units."""
    limit = LONGEST_CAPTION if is_caption else LONGEST_TEXT
    if characters == 0:
        raise Refusal("answers-empty")
    if characters >= WHOLE_MESSAGE:
        raise Refusal("writing-cut", limit=limit)
    if characters > limit:
        raise Refusal("writing-too-long", limit=limit, excess=characters - limit)


def check_files(many: int) -> None:
    """Refuse more files than one album of Telegram holds."""
    if many > MOST_FILES:
        raise Refusal("writing-too-many-files", most=MOST_FILES)


class Scope(StrEnum):
    """Whom it is for: always the people who act for confirmed organisations."""

    EVERYBODY = "everybody"
    ROLE = "role"
    CHOSEN = "chosen"


@dataclass(frozen=True)
class Reach:
    """How many people of how many organisations would get it.

    These are not among `people`: the `unreachable`, who have blocked the bot, the `absent`, whom a
    card names and who have never opened it, and those who have `muted` its topic. `silent` counts
    organisations for which nobody is in the bot.
    """

    people: int
    organisations: int
    unreachable: int = 0
    absent: int = 0
    silent: int = 0
    muted: int = 0


class Importance(StrEnum):
    """Whether it waits for the end of quiet hours: an urgent one does not."""

    NORMAL = "normal"
    URGENT = "urgent"


class Topic(StrEnum):
    """What it is about; people may mute a topic. Notices of meetings and ballots have none."""

    GENERAL = "general"
    EVENTS = "events"
    PROJECTS = "projects"


def opening(importance: Importance, moment: datetime, zone: tzinfo) -> datetime | None:
    """Return when the quiet hours end that it has to wait for, or None when it goes at once."""
    if importance is Importance.URGENT or is_open(moment, zone):
        return None
    return next_opening(moment, zone)
