"""Review rounds, comments, and turning the remarks of a returned file into comments."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from itertools import takewhile
from operator import eq
from zoneinfo import ZoneInfo

from bot.documents.word.rules import RemarkKind, Section, WordContent
from bot.quiet_hours import is_sending_time, move_out_of_quiet_hours, next_sending_start
from bot.text_folding import fold_case

MAX_COMMENT_CHARS = 3000
CONTEXT_WORDS = 4
"""Unchanged words shown on each side of a change."""
REMINDER_DAYS_BEFORE = (3, 1)
REMINDER_TIME = time(10)

_SECTION_NUMBER = re.compile(r"^(?:\d+(?:\.\d+)*[.)]?|[IVXLC]+[.)])\s+")


@dataclass(frozen=True)
class Review:
    """A round of comments on one version of a document."""

    id: int
    document_id: int
    version_id: int
    edition: int
    title: str
    """The document's title."""
    owner_id: int | None
    """The document's owner, which is not asked for comments."""
    due: date
    """The last local day for comments."""
    closed_at: datetime | None
    unanswered: int
    """How many comments await the owner's answer."""

    def is_open_on(self, day: date) -> bool:
        return self.closed_at is None and day <= self.due


class ResponseState(StrEnum):
    NONE = "none"
    NO_COMMENTS = "no_comments"
    COMMENTED = "commented"


@dataclass(frozen=True)
class Response:
    """Where one organisation stands in a round."""

    organisation_id: int
    name: str
    state: ResponseState
    source: str
    """How staff received a "no comments" that they entered; otherwise ""."""

    @property
    def is_missing(self) -> bool:
        return self.state is ResponseState.NONE


class Conclusion(StrEnum):
    ACCEPTED = "accepted"
    PARTLY = "partly"
    REJECTED = "rejected"
    NOTED = "noted"


@dataclass(frozen=True)
class CommentContent:
    """What a comment says, and about which place. See `Remark` for the texts of a change."""

    text: str
    section: str = ""
    """The heading; "" for a general comment."""
    section_index: int | None = None
    """Among the reviewed version's sections; None if that version has no such heading."""
    kind: RemarkKind = RemarkKind.COMMENT
    quotation: str = ""
    file: str = ""
    """The reference of the returned file that it came from, if any."""


@dataclass(frozen=True)
class Comment:
    id: int
    review_id: int
    organisation_id: int
    organisation: str
    author_id: int
    content: CommentContent
    conclusion: Conclusion | None
    explanation: str
    """The accepted part, or the reason for a rejection."""
    answered_by: int | None
    revision: int
    """How many times it has been answered."""


def closing_time(due: date, zone: ZoneInfo) -> datetime:
    """Return, in UTC, the midnight that ends the last day."""
    return datetime.combine(due + timedelta(days=1), time(), zone).astimezone(UTC)


def last_minute(due: date, zone: ZoneInfo) -> datetime:
    """Return 23:59 of the last day, which reads better as a deadline than the next midnight."""
    return closing_time(due, zone) - timedelta(minutes=1)


def next_reminder_time(due: date, now: datetime, zone: ZoneInfo) -> datetime | None:
    """Return when to remind next: 3 days and 1 day before the last, outside quiet hours."""
    days = (due - timedelta(days=count) for count in REMINDER_DAYS_BEFORE)
    planned = (datetime.combine(day, REMINDER_TIME, zone) for day in days)
    times = (move_out_of_quiet_hours(at, closing_time(due, zone), zone) for at in planned)
    today = now.astimezone(zone).date()  # nobody is asked twice in one day
    return min((at for at in times if at.astimezone(zone).date() > today), default=None)


def answer_notice_time(now: datetime, zone: ZoneInfo) -> datetime:
    """Return the next full hour outside quiet hours, so that a series of answers is one message."""
    at = now.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
    return at if is_sending_time(at, zone) else next_sending_start(at, zone)


def next_unanswered(comments: Sequence[Comment], after_id: int = 0) -> Comment | None:
    """Return the first unanswered comment after the given one, going round to the start."""
    start = next((index + 1 for index, each in enumerate(comments) if each.id == after_id), 0)
    rotated = (*comments[start:], *comments[:start])
    return next((each for each in rotated if not each.conclusion and each.id != after_id), None)


def narrow_change(old: str, new: str) -> tuple[str, str]:
    """Replace what two wordings begin and end with by "…", except a few words of context."""
    old_words, new_words = old.split(" "), new.split(" ")
    same_start = _count_same(old_words, new_words)
    same_end = _count_same(old_words[same_start:][::-1], new_words[same_start:][::-1])
    start, end = max(same_start - CONTEXT_WORDS, 0), max(same_end - CONTEXT_WORDS, 0)

    def narrow(words: list[str]) -> str:
        kept = " ".join(words[start : len(words) - end])
        return f"{'…' if start else ''}{kept}{'…' if end else ''}"

    return narrow(old_words), narrow(new_words)


def _count_same(first: Sequence[str], second: Sequence[str]) -> int:
    return sum(1 for _ in takewhile(bool, map(eq, first, second)))


def new_comments(
    returned: WordContent,
    sections: Sequence[Section],
    *,
    sent: Iterable[WordContent],
    submitted: Iterable[CommentContent],
) -> list[CommentContent]:
    """Return the remarks of a returned file that are new, in document order.

    Args:
        sections: Those of the reviewed version, to which the remarks are attached by title.
        sent: The owner's files that the sender may have started from.
        submitted: What the organisation has already said in this round.
    """
    known = Counter(replace(content, file="") for content in submitted)
    inherited: Counter[tuple[str, str, str]] = Counter()
    for content in sent:
        inherited |= Counter((each.kind, each.quotation, each.text) for each in content.remarks)
    places = _match_sections(returned.sections, sections)
    comments = []
    for remark in returned.remarks:
        title, index = ("", None) if remark.section is None else places[remark.section]
        comment = CommentContent(remark.text, title, index, remark.kind, remark.quotation)
        wording = (remark.kind, remark.quotation, remark.text)
        if known[comment]:
            known[comment] -= 1
        elif inherited[wording]:
            inherited[wording] -= 1
        else:
            comments.append(comment)
    return comments


def _match_sections(
    returned: Sequence[Section], sent: Sequence[Section]
) -> list[tuple[str, int | None]]:
    """Return (title, index in `sent`) for each returned section; an unknown one keeps its title.

    Numbers are ignored, because inserting a section shifts them. Equal titles match in order.
    """
    indexes = defaultdict(list)
    for index, section in enumerate(sent):
        indexes[_plain_title(section)].append(index)
    places: list[tuple[str, int | None]] = []
    for section in returned:
        if candidates := indexes[_plain_title(section)]:
            index = candidates.pop(0)
            places.append((sent[index].title, index))
        else:
            places.append((section.title, None))
    return places


def _plain_title(section: Section) -> str:
    return " ".join(fold_case(_SECTION_NUMBER.sub("", section.title)).split())
