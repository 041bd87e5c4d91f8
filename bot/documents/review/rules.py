"""Review rounds, comments, and turning the remarks of a returned file into comments."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from itertools import takewhile
from operator import eq
from zoneinfo import ZoneInfo

from bot.documents.word.rules import (
    CELL_SEPARATOR,
    Readability,
    Remark,
    RemarkKind,
    Section,
    WordContent,
    match_sections,
)
from bot.work_calendar import WorkCalendar

MAX_COMMENT_CHARS = 3000
MAX_COMMENTS = 300
"""From one organisation in one round."""
MAX_DURATION = timedelta(days=184)
"""Six months: how far ahead the last day may be."""
DAILY_MAILINGS = 2
"""How many times a day an organisation may open or extend a round."""
CONTEXT_WORDS = 4
"""Unchanged words shown on each side of a change."""
REMINDER_DAYS_BEFORE = (3, 1)
REMINDER_TIME = time(10)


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
    """Among the reviewed version's sections; None for a general comment.

    A comment under a heading that cannot be identified there is general, but keeps its `section`.
    """
    kind: RemarkKind = RemarkKind.COMMENT
    quotation: str = ""
    file: str = ""
    """The reference of the returned file that it came from, if any."""

    @property
    def is_shortened(self) -> bool:
        """Whether a text was cut to MAX_COMMENT_CHARS, so that only the file has all of it."""
        return any(text[MAX_COMMENT_CHARS - 1 :] == "…" for text in (self.text, self.quotation))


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


def next_reminder_time(due: date, now: datetime, calendar: WorkCalendar) -> datetime | None:
    """Return when to remind next: 3 days and 1 day before the last, outside quiet hours."""
    zone = calendar.zone
    days = (due - timedelta(days=count) for count in REMINDER_DAYS_BEFORE)
    planned = (datetime.combine(day, REMINDER_TIME, zone) for day in days)
    times = (calendar.reminder_time(at, closing_time(due, zone)) for at in planned)
    today = now.astimezone(zone).date()  # nobody is asked twice in one day
    return min((at for at in times if at.astimezone(zone).date() > today), default=None)


def request_time(due: date, now: datetime, calendar: WorkCalendar) -> datetime:
    """Return when to ask for comments: after quiet hours, unless the round ends before that."""
    at = calendar.next_sending_time(now)
    return at if at < closing_time(due, calendar.zone) else now


def answer_notice_time(now: datetime, calendar: WorkCalendar) -> datetime:
    """Return the next full hour outside quiet hours, so that a series of answers is one message."""
    at = now.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
    return calendar.next_sending_time(at)


def next_unanswered(comments: Sequence[Comment], after_id: int = 0) -> Comment | None:
    """Return the first unanswered comment after the given one, going round to the start."""
    start = next((index + 1 for index, each in enumerate(comments) if each.id == after_id), 0)
    rotated = (*comments[start:], *comments[:start])
    return next((each for each in rotated if not each.conclusion and each.id != after_id), None)


def narrow_change(old: str, new: str) -> tuple[str, str]:
    """Replace what two wordings begin and end with by "…", except a few words of context.

    The beginning of a table row is kept, because it says which row is meant.
    """
    old_words, new_words = old.split(" "), new.split(" ")
    same_start = _count_same(old_words, new_words)
    same_end = _count_same(old_words[same_start:][::-1], new_words[same_start:][::-1])
    start, end = max(same_start - CONTEXT_WORDS, 0), max(same_end - CONTEXT_WORDS, 0)
    if CELL_SEPARATOR in " ".join(old_words[: same_start + 1]):
        start = 0

    def narrow(words: list[str]) -> str:
        middle = " ".join(words[start : len(words) - end])
        return f"{'…' if start else ''}{middle}{'…' if end else ''}"

    return narrow(old_words), narrow(new_words)


def _count_same(first: Sequence[str], second: Sequence[str]) -> int:
    return sum(1 for _ in takewhile(bool, map(eq, first, second)))


def resembles(returned: WordContent, sent: WordContent) -> bool:
    """Whether at least half of a file's headings are in the text sent out; True if unknowable."""
    if not (returned.readability is sent.readability is Readability.READ):
        return True
    if not returned.sections:
        return not sent.sections
    return 2 * len(match_sections(returned.sections, sent.sections)) >= len(returned.sections)


def new_comments(
    returned: WordContent,
    sections: Sequence[Section],
    *,
    sent: Iterable[WordContent],
    submitted: Iterable[CommentContent],
) -> list[CommentContent]:
    """Return the remarks of a returned file that are new, in document order and shortened.

    Args:
        sections: Those of the reviewed version, to which the remarks are attached.
        sent: The owner's files that the sender may have started from.
        submitted: What the organisation has already said in this round.
    """
    known = Counter(replace(content, file="") for content in submitted)
    inherited: Counter[tuple[RemarkKind, str, str]] = Counter()
    for content in sent:
        inherited |= Counter(map(_wording, content.remarks))
    matches = match_sections(returned.sections, sections)
    comments = []
    for remark in returned.remarks:
        title, index = "", None
        if remark.section is not None:
            index = matches.get(remark.section)
            title = (returned.sections[remark.section] if index is None else sections[index]).title
        kind, quotation, text = wording = _wording(remark)
        comment = CommentContent(text, title, index, kind, quotation)
        if known[comment]:
            known[comment] -= 1
        elif inherited[wording]:
            inherited[wording] -= 1
        else:
            comments.append(comment)
    return comments


def _wording(remark: Remark) -> tuple[RemarkKind, str, str]:
    return remark.kind, _shorten(remark.quotation), _shorten(remark.text)


def _shorten(text: str) -> str:
    return text if len(text) <= MAX_COMMENT_CHARS else f"{text[: MAX_COMMENT_CHARS - 1]}…"
