"""The dates, default deadline and answers of a poll, and which answers survive an edit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time, timedelta, tzinfo
from itertools import zip_longest

from bot.features.assembly.polls.models import NONE_SUITS, DroppedAnswer, Poll, PollOption
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal

DURATION = timedelta(days=7)
DEFAULT_MEETING_TIME = time(10)
MIN_MISTYPED_LETTERS = 5
"""In a shorter word one letter changes the meaning, as from «июне» to «июле»."""
END_OF_DAY = time(18)


def date_title(day: date) -> str:
    """Return the stored title of a date, or of a datetime in the cluster's time zone."""
    return f"{day:%d.%m.%Y %H:%M}" if isinstance(day, datetime) else f"{day:%d.%m.%Y}"


def read_date_title(title: str) -> date | None:
    """Reverse `date_title`, giving a date or a naive datetime; None for any other text."""
    for pattern in ("%d.%m.%Y", "%d.%m.%Y %H:%M"):
        with suppress(ValueError):
            parsed = datetime.strptime(title, pattern)  # noqa: DTZ007 - local wall time
            day = parsed if "%H" in pattern else parsed.date()
            return day if date_title(day) == title else None
    return None


def read_dates(titles: Sequence[str]) -> list[date]:
    """Return the date of each title; [] unless all are dates."""
    dates = [day for title in titles if (day := read_date_title(title))]
    return dates if len(dates) == len(titles) else []


def option_dates(poll: Poll) -> dict[int, date]:
    """Return the dates by key; {} unless it is a poll on dates."""
    dates = read_dates([option.title for option in poll.options])
    return {option.key: day for option, day in zip(poll.options, dates, strict=False)}


def takes_several(poll: Poll) -> bool:
    return poll.allows_several or bool(option_dates(poll))


def list_keys(poll: Poll) -> list[int]:
    """Return the keys of everything that can be marked, in the order of the buttons."""
    return [option.key for option in poll.options] + ([NONE_SUITS] if option_dates(poll) else [])


def to_instant(day: date, default: time, zone: tzinfo | None) -> datetime:
    return datetime.combine(day, day.time() if isinstance(day, datetime) else default, zone)


def default_deadline(titles: Sequence[str], local_now: datetime) -> datetime:
    """Return when a poll sent now closes: in a week, or once its last date has passed."""
    ends = [to_instant(day, END_OF_DAY, local_now.tzinfo) for day in read_dates(titles)]
    latest = to_instant(local_now.date() + DURATION, END_OF_DAY, local_now.tzinfo)
    return min(latest, max((end for end in ends if end > local_now), default=latest))


def updated_marks(
    poll: Poll, marks: frozenset[int], key: int, *, is_ticked: bool
) -> frozenset[int]:
    """Return an answer after a press. "None suits" excludes the dates.

    Raises:
        Refusal: If the poll has no such option.
    """
    if key not in list_keys(poll):
        raise Refusal("poll-no-such-option")
    if not is_ticked:
        return marks - {key}
    is_exclusive = key == NONE_SUITS or not takes_several(poll)
    return frozenset({key}) if is_exclusive else marks - {NONE_SUITS} | {key}


def with_options(poll: Poll, titles: Sequence[str]) -> Poll:
    """Return the poll with these options. One that stays, or has a typo mended, keeps its key."""
    old_keys = {fold_case(option.title): option.key for option in poll.options}
    kept = [old_keys.pop(fold_case(title), None) for title in titles]
    options, last_key = [], poll.last_key
    for title, kept_key in zip(titles, kept, strict=True):
        mistyped = [old for old in old_keys if _is_typo(old, fold_case(title))]
        key = kept_key or (old_keys.pop(mistyped[0]) if len(mistyped) == 1 else last_key + 1)
        last_key = max(last_key, key)
        options.append(PollOption(key, title))
    return replace(poll, options=tuple(options), last_key=last_key)


def _is_typo(old: str, new: str) -> bool:
    """Return whether one word differs by one character or a swap of two, and no digit does."""
    old_words, new_words = old.split(), new.split()
    pairs = [(a, b) for a, b in zip(old_words, new_words, strict=False) if a != b]
    if len(old_words) != len(new_words) or len(pairs) != 1:
        return False
    [(a, b)] = pairs
    if any(map(str.isdigit, a + b)):
        return False
    is_long = len(a) >= MIN_MISTYPED_LETTERS
    start = next(index for index, (x, y) in enumerate(zip_longest(a, b)) if x != y)
    a, b = a[start:], b[start:]
    is_swap = a == b[1::-1] + b[2:]
    return is_swap or a[1:] == b or a == b[1:] or (is_long and a[1:] == b[1:])


def surviving_marks(old: Poll, new: Poll, marks: frozenset[int]) -> frozenset[int]:
    """Return what is left of an answer after an edit. "None suits" says nothing of a new date."""
    kept = marks & set(list_keys(new))
    return kept - {NONE_SUITS} if new.last_key > old.last_key else kept


def folded_titles(poll: Poll) -> dict[int, str]:
    return {option.key: fold_case(option.title) for option in poll.options}


def restored_marks(poll: Poll, dropped: DroppedAnswer) -> frozenset[int]:
    """Return the marks of an earlier answer that apply to the present options."""
    titles = folded_titles(poll)
    if dropped.marked:
        return frozenset(key for key, title in titles.items() if title in dropped.marked)
    has_no_new_date = option_dates(poll) and {*titles.values()} <= {*dropped.offered}
    return frozenset({NONE_SUITS} if has_no_new_date else ())


def best_meeting_starts(
    poll: Poll, voter_counts: Mapping[int, int], *, quorum: int, local_now: datetime
) -> dict[int, datetime]:
    """Return by key the future dates that would reach the quorum or else come closest, best first.

    Args:
        voter_counts: By key, how many organisations that count for the quorum have marked it.
    """
    starts = {
        key: to_instant(day, DEFAULT_MEETING_TIME, local_now.tzinfo)
        for key, day in option_dates(poll).items()
    }
    ahead = [key for key, start in starts.items() if voter_counts.get(key) and start > local_now]
    ahead.sort(key=lambda key: -voter_counts[key])
    return {
        key: starts[key]
        for key in ahead
        if voter_counts[key] >= min(quorum, voter_counts[ahead[0]])
    }
