"""Results: the decision as the register keeps it, and the run-off that may follow."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from bot.ballots.overview.rules import Ballot, Option

_OPENS = time(9)


@dataclass(frozen=True)
class Decision:
    """A line of the register: `number` counts within the year; the option is "" for a proposal.

    `resolution` is how an organiser worded it, "" where the question says it. `meeting` is when the
    meeting began at which it was taken, None for a ballot without one; `minutes` is the number of
    its minutes once they are approved. What was resolved there without a ballot has no number here.
    """

    year: int
    number: int
    ballot_id: int
    on: date
    title: str
    text: str
    option_key: str
    option_title: str
    resolution: str = ""
    meeting_id: int | None = None
    meeting: datetime | None = None
    item: int = 0
    item_title: str = ""
    minutes: int | None = None

    @property
    def matter(self) -> str:
        """Return what it is about, as the agenda has it if there was one."""
        return self.item_title or matter_of(self.title)


@dataclass(frozen=True)
class ByName:
    """An organisation of the roll and its choice, "" for none; whether it was at the meeting.

    `ground` is that of a vote which an organiser entered, "" for its own.
    """

    name: str
    choice: str
    was_there: bool
    ground: str = ""

    @property
    def is_entered(self) -> bool:
        return self.ground != ""


def resolution(question: str) -> str:
    """Return what was adopted as a resolution: «Утвердить план?» becomes «Утвердить план».

    It is "" for what can only be read as a question: a resolution must then be made of other words.
    """
    last = re.split(r"(?<=[.!?])\s+", question.strip())[-1]
    if _ASKS.match(last):
        return ""
    if not question.rstrip().endswith("?"):
        return question
    return f"{question.rstrip('? ')}." if _RESOLVES.match(last) else ""


def matter_of(title: str) -> str:
    """Return what a ballot was about: its title without «(повторное)» and «(второй тур)»."""
    return _ROUND.sub("", title)


_ROUND = re.compile(
    r"(?<!\s)(?:\s+\((?:повторное|repeated|второй тур|run-off)(?:\s\d+)?\))+$", re.IGNORECASE
)

_ASKS = re.compile(
    r"(?:(?:в|на|к|о|об|с|по|для|из|за|от)\s+)?(?:кто|кого|кому|кем|что|как|как[а-я]{2,3}|чей|где|когда)\s"
    r"|(?:do|does|did|is|are|shall|should|will|would|can|could|may|must|has|have|which|what|who|whom"
    r"|whose|how|when|where|why)\s",
    re.IGNORECASE,
)
"""How a question begins, with or without its mark."""

_RESOLVES = re.compile(r"(?:не\s+)?[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b(?!\s+ли\b)|[a-z]", re.IGNORECASE)
"""«Утвердить», «Не переносить»: in Russian a resolution begins with what is to be done."""


def run_off_options(ballot: Ballot, leaders: Collection[str]) -> tuple[Option, ...]:
    """Return the options that stand again, in the order they had."""
    return tuple(option for option in ballot.options if option.key in leaders)


def run_off_times(
    closed: datetime, days_off: Callable[[date, date], Collection[date]]
) -> tuple[datetime, datetime]:
    """Return when a run-off opens and closes: the next Monday 09:00 to its Friday 18:00.

    A week with a day off is passed over. `closed` is in the cluster's zone, and so are the two,
    across a change of the clocks as well.
    """
    monday = closed.date() + timedelta(days=7 - closed.weekday())
    while days_off(monday, monday + timedelta(days=4)):
        monday += timedelta(days=7)
    opens = datetime.combine(monday, _OPENS, closed.tzinfo)
    return opens, datetime.combine(monday + timedelta(days=4), time(18), closed.tzinfo)


def is_put_off(closed: datetime, opens: datetime) -> bool:
    """Tell whether a run-off opens later than on the Monday after the first round."""
    return opens - closed > timedelta(days=7, hours=_OPENS.hour)
