"""RSVP rules: deadlines, allowed answers, answers in free text, the quorum forecast."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.ballots.counting.rules import needed_for_quorum
from bot.meetings.overview.rules import (
    Meeting,
    MeetingStatus,
    Plan,
    Seat,
    check_not_cancelled,
    is_ahead,
)
from bot.refusal import Refusal


class Answer(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"
    DEPUTY = "deputy"
    """A colleague will attend instead."""
    DECLINED = "declined"


COMING = frozenset({Answer.IN_PERSON, Answer.ONLINE, Answer.DEPUTY})

_END = r"(?=\W*(?:$|очно|онлайн|на\s|вдво|втро|вместе|лично|there))"
_TO_COME = (
    r"(?:при(?:йти|ехать|быть|соединиться|сутствовать)|быть|(?:по)?участвовать|подключиться"
    r"|подъехать|подойти|попасть)\b"
)
_TO_DO_ELSE = rf"(?:\s+\w+){{0,2}}\s+(?!{_TO_COME})[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b"
"""A verb after «не смогу» that is not about attending, as in «открыть файл»."""

_DECLINES = re.compile(
    rf"\bне\s+(?:при(?:ду|д[её]м|еду|едем)|участву(?:ю|ем)|буд(?:у|ем)(?:\s+{_TO_COME}|{_END})"
    rf"|(?:смо(?:гу|жем)|получится|успе(?:ю|ем|ваю|ваем))\b(?:\s+{_TO_COME}|(?!{_TO_DO_ELSE})))"
    r"|\b(?:can(?: ?not|'t)|won't|unable to|not)(?: be able to)?"
    r" (?:com(?:e|ing)|attend(?:ing)?|join|participate|make it|be there)\b"
    r"|\b(?:can(?:not|'t)|won't)(?=\W*$)",
    re.IGNORECASE,
)
_ONLINE = re.compile(r"онлайн|подключ|дистанц|удал[её]нно|online|remote", re.IGNORECASE)
_COMES = re.compile(
    rf"\b(?:при(?:ду|д[её]м|еду|едем)|подключ(?:усь|имся)|участву(?:ю|ем)|буд(?:у|ем){_END})\b"
    r"|\b(?:i|we)(?:'ll| will| are|'re|'m| am) (?:com|attend|join|be there)",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Forecast:
    """Expected turnout, counting only organisations with a vote."""

    promised: int
    eligible: int
    needed: int
    """How many must attend for a quorum."""


@dataclass(frozen=True)
class Replied:
    """An organisation's answer to a meeting notice."""

    seat: Seat
    answer: Answer
    source: str = ""
    """How staff received the answer, if they entered it; otherwise empty."""


def possible_answers(plan: Plan) -> tuple[Answer, ...]:
    """Return the answers on offer: IN_PERSON needs a place and ONLINE a link."""
    in_person = (Answer.IN_PERSON,) if plan.place else ()
    online = (Answer.ONLINE,) if plan.link else ()
    return (*in_person, *online, Answer.DEPUTY, Answer.DECLINED)


def meant(text: str) -> tuple[Answer, ...]:
    """Return the answers that Russian or English free text («не приду») may mean.

    The result is empty for a question, and for text that does not read like an RSVP.
    """
    text = text.replace("’", "'")
    if "?" in text:
        return ()
    if _DECLINES.search(text):
        return (Answer.DECLINED, Answer.DEPUTY)
    if not _COMES.search(text):
        return ()
    return (Answer.ONLINE,) if _ONLINE.search(text) else (Answer.IN_PERSON, Answer.ONLINE)


def takes_replies(meeting: Meeting, now: datetime) -> bool:
    """Return whether the meeting is announced and its RSVP deadline has not passed."""
    return meeting.status is MeetingStatus.ANNOUNCED and now <= meeting.plan.reply_by


def check_may_reply(meeting: Meeting, answer: Answer, *, now: datetime) -> None:
    """Raise Refusal if RSVPs are closed or the meeting does not offer this answer."""
    check_not_cancelled(meeting)
    if not takes_replies(meeting, now):
        raise Refusal("meeting-replies-closed", at=meeting.plan.reply_by)
    if answer not in possible_answers(meeting.plan):
        raise Refusal("meeting-answer-impossible")


def check_may_enter(meeting: Meeting, answer: Answer, *, now: datetime) -> None:
    """Raise Refusal unless the meeting is upcoming and offers this answer.

    Staff may enter an RSVP for an organisation even after the deadline.
    """
    check_not_cancelled(meeting)
    if not is_ahead(meeting, now):
        raise Refusal("silent-nothing-to-enter")
    if answer not in possible_answers(meeting.plan):
        raise Refusal("meeting-answer-impossible")


def forecast(seats: Sequence[Seat], replies: Mapping[int, Answer]) -> Forecast:
    """Count the voting organisations that promised to attend; observers are ignored."""
    voting = [seat for seat in seats if seat.votes]
    promised = sum(replies.get(seat.organisation_id) in COMING for seat in voting)
    return Forecast(promised, len(voting), needed_for_quorum(len(voting)))


def replied(
    seats: Sequence[Seat], replies: Mapping[int, Answer], sources: Mapping[int, str]
) -> list[Replied]:
    """Return an entry for each seat that has answered, sorted by kind of answer.

    Both mappings are keyed by organisation id.
    """
    order = list(Answer)
    found = [
        Replied(seat, replies[seat.organisation_id], sources.get(seat.organisation_id, ""))
        for seat in seats
        if seat.organisation_id in replies
    ]
    return sorted(found, key=lambda each: order.index(each.answer))


def silent(seats: Sequence[Seat], replies: Mapping[int, Answer]) -> tuple[Seat, ...]:
    return tuple(seat for seat in seats if seat.organisation_id not in replies)


def counted(seats: Sequence[Seat], replies: Mapping[int, Answer]) -> Mapping[Answer | None, int]:
    """Return the number of seats per answer; the key None counts non-responders."""
    return Counter(replies.get(seat.organisation_id) for seat in seats)
