"""The dates, default deadline and answers of a poll, and which answers survive an edit."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time, timedelta, tzinfo
from itertools import product

from bot.features.polls.models import (
    NONE_SUITS,
    DroppedAnswer,
    Poll,
    PollAnswer,
    PollOption,
    Withheld,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.lib.work_calendar import WorkCalendar

USUAL_WORKING_DAYS = 5
MIN_PEOPLE_FOR_TOTALS = 3
"""In an anonymous poll, the totals of fewer people's answers would give them away.

Organisers do not count: one who knows her own answers could subtract them (product rule 5).
"""
DEFAULT_MEETING_TIME = time(10)
END_OF_DAY = time(18)
_END_IN_TITLE = re.compile(r"(?<= \d\d:\d\d)-((?:[01]\d|2[0-3]):[0-5]\d)$")


def date_title(day: date, end: datetime | None = None) -> str:
    """Return the stored title of a date, or of a datetime and any end in the cluster's zone."""
    if end:
        return f"{day:%d.%m.%Y %H:%M}-{end:%H:%M}"
    if isinstance(day, datetime):
        return f"{day:%d.%m.%Y %H:%M}"
    return f"{day:%d.%m.%Y}"


def read_date_title(title: str) -> date | None:
    """Reverse `date_title`, giving a date or a naive start; None for any other text."""
    title = _END_IN_TITLE.sub("", title)
    for pattern in ("%d.%m.%Y", "%d.%m.%Y %H:%M"):
        with suppress(ValueError):
            parsed = datetime.strptime(title, pattern)  # noqa: DTZ007 - local wall time
            day = parsed if "%H" in pattern else parsed.date()
            return day if date_title(day) == title else None
    return None


def read_end(title: str) -> str | None:
    """Return the end, such as "17:30", from the title of a date; None if it has none."""
    match = _END_IN_TITLE.search(title)
    return match[1] if match else None


def read_dates(titles: Sequence[str]) -> list[date]:
    """Return the date of each title; [] unless all are dates."""
    dates = []
    for title in titles:
        day = read_date_title(title)
        if day is None:
            return []
        dates.append(day)
    return dates


def sort_dates(titles: Sequence[str]) -> list[str]:
    """Return the titles of dates, the earliest first. A whole day comes before its hours."""
    # A date and a datetime cannot be compared, but their ISO texts can.
    return sorted(titles, key=lambda title: str(read_date_title(title)))


def option_dates(poll: Poll) -> dict[int, date]:
    """Return the dates by key; {} unless it is a poll on dates."""
    if not poll.is_on_dates:
        return {}
    dates = read_dates(poll.titles)
    return {option.key: day for option, day in zip(poll.options, dates, strict=False)}


def repeats_a_day(poll: Poll) -> bool:
    """Return whether a day is offered more than once, at different times."""
    dates = option_dates(poll).values()
    return len({day.toordinal() for day in dates}) < len(dates)


def takes_several(poll: Poll) -> bool:
    return poll.allows_several or poll.is_on_dates


def list_keys(poll: Poll) -> list[int]:
    """Return the keys of everything that can be marked, in the order of the buttons."""
    keys = [option.key for option in poll.options]
    if option_dates(poll):
        keys.append(NONE_SUITS)
    return keys


def to_instant(day: date, default: time, zone: tzinfo | None) -> datetime:
    """Return an option's date as a moment in `zone`, at the `default` time if it names none."""
    time_of_day = day.time() if isinstance(day, datetime) else default
    return datetime.combine(day, time_of_day, zone)


def _last_moment_to_choose(day: date, local_now: datetime) -> datetime:
    """Return when a meeting on this date would start. Today, without a time, lasts till evening."""
    if day == local_now.date():
        return to_instant(day, END_OF_DAY, local_now.tzinfo)
    return to_instant(day, DEFAULT_MEETING_TIME, local_now.tzinfo)


def find_first_start(date_titles: Sequence[str], local_now: datetime) -> datetime | None:
    """Return until when all the coming dates can be chosen; None if there is no such date."""
    ends = [_last_moment_to_choose(day, local_now) for day in read_dates(date_titles)]
    return min((end for end in ends if end > local_now), default=None)


def default_deadline(
    date_titles: Sequence[str], local_now: datetime, calendar: WorkCalendar
) -> datetime:
    """Return when a poll sent now closes: in five working days, or on the eve of its first date.

    If that eve is today or has passed, people have until a meeting on that date would start.
    """
    last_day = calendar.add_working_days(local_now.date(), USUAL_WORKING_DAYS)
    usual = to_instant(last_day, END_OF_DAY, local_now.tzinfo)
    first = find_first_start(date_titles, local_now)
    if first is None:
        return usual
    eve = first.date() - timedelta(days=1)
    if eve <= local_now.date():
        return first
    return min(usual, to_instant(eve, END_OF_DAY, local_now.tzinfo))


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
    if key == NONE_SUITS or not takes_several(poll):
        return frozenset({key})
    return (marks - {NONE_SUITS}) | {key}


def with_options(poll: Poll, titles: Sequence[str]) -> Poll:
    """Return the poll with these options. Only one whose words stay keeps its key."""
    old_keys = {fold_case(option.title): option.key for option in poll.options}
    options = []
    last_key = poll.last_key
    for title in titles:
        key = old_keys.pop(fold_case(title), last_key + 1)
        last_key = max(last_key, key)
        options.append(PollOption(key, title))
    return replace(poll, options=tuple(options), last_key=last_key)


def surviving_marks(old: Poll, new: Poll, marks: frozenset[int]) -> frozenset[int]:
    """Return what is left of an answer after an edit.

    "None suits" is lost if the edit adds a date, since that date may suit.
    """
    surviving = marks & set(list_keys(new))
    has_new_option = new.last_key > old.last_key
    if has_new_option:
        return surviving - {NONE_SUITS}
    return surviving


def folded_titles(poll: Poll) -> dict[int, str]:
    return {option.key: fold_case(option.title) for option in poll.options}


def restored_marks(poll: Poll, dropped: DroppedAnswer) -> frozenset[int]:
    """Return the marks of an earlier answer that apply to the present options."""
    titles = folded_titles(poll)
    if dropped.marked:
        return frozenset(key for key, title in titles.items() if title in dropped.marked)
    # The answer was "None suits", which applies again if all present dates were offered then.
    if option_dates(poll) and set(titles.values()) <= set(dropped.offered):
        return frozenset({NONE_SUITS})
    return frozenset()


def count_answered(answers: Sequence[PollAnswer]) -> int:
    return sum(bool(answer.keys) for answer in answers)


def as_shown_to(poll: Poll, answer: PollAnswer, person_id: int, *, is_by_link: bool) -> PollAnswer:
    """Return an answer without its marks, if the poll is anonymous and they are not the user's."""
    if not (poll.is_anonymous and answer.keys):
        return answer
    if answer.given_by != person_id:
        return replace(answer, keys=frozenset(), withheld=Withheld.GIVEN_BY_ANOTHER)
    if is_by_link:
        return replace(answer, keys=frozenset(), withheld=Withheld.EMAILED_LINK)
    return answer


def can_have_totals(people_by_organisation: Iterable[Collection[int]]) -> bool:
    """Return whether enough different people could each answer for an organisation of their own.

    For example, [{1}, {1}, {2, 3}] has three organisations and three people. But person 1 gives
    two of the answers, and only one of the other two gives the third.
    """
    groups: set[frozenset[int]] = {frozenset()}  # who could have answered for those seen so far
    for person_ids in people_by_organisation:
        groups |= {group | {person_id} for group, person_id in product(groups, person_ids)}
        if max(map(len, groups)) >= MIN_PEOPLE_FOR_TOTALS:
            return True
    return False


def count_marks(answers: Sequence[PollAnswer]) -> Counter[int]:
    """Return by key how many of these organisations have marked it."""
    counts = Counter[int]()
    for answer in answers:
        counts.update(answer.keys)
    return counts


def best_date_keys(
    poll: Poll, counts: Mapping[int, int], voter_counts: Mapping[int, int], *, local_now: datetime
) -> list[int]:
    """Return the marked dates that suit most voters and, among those, most organisations.

    A date that has passed counts only if all the marked ones have.
    """
    scores = {}
    future_keys = []
    for key, day in option_dates(poll).items():
        if not counts.get(key):
            continue
        scores[key] = (voter_counts.get(key, 0), counts[key])
        if to_instant(day, END_OF_DAY, local_now.tzinfo) > local_now:
            future_keys.append(key)
    keys = future_keys or list(scores)
    best_score = max((scores[key] for key in keys), default=None)
    return [key for key in keys if scores[key] == best_score]


def result_useful_until(poll: Poll, local_now: datetime) -> datetime | None:
    """Return the nearest of a poll's dates that is still ahead; None if it has no such date."""
    days = option_dates(poll).values()
    starts = [to_instant(day, DEFAULT_MEETING_TIME, local_now.tzinfo) for day in days]
    return min((start for start in starts if start > local_now), default=None)


def future_starts(poll: Poll, keys: Collection[int], local_now: datetime) -> dict[int, datetime]:
    """Return by key when a meeting would begin on each of these dates that is still ahead."""
    starts = {}
    for key, day in option_dates(poll).items():
        start = to_instant(day, DEFAULT_MEETING_TIME, local_now.tzinfo)
        if key in keys and start > local_now:
            starts[key] = start
    return starts
