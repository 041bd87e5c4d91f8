"""RSVP rules: deadlines, allowed answers, answers in free text, the quorum forecast."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.meetings.overview.rules import (
    Meeting,
    MeetingPlan,
    check_not_cancelled,
    is_before_start,
)
from bot.refusal import Refusal

RSVP_WARNING_PERIOD = timedelta(days=2)
"""How long before the RSVP deadline staff are warned about non-responders."""

_PHRASE_END = r"(?=\W*(?:$|очно|онлайн|на\s|вдво|втро|вместе|лично|there))"
_ATTEND_VERB = (
    r"(?:при(?:йти|ехать|быть|соединиться|сутствовать)|быть|(?:по)?участвовать|подключиться"
    r"|подъехать|подойти|попасть)\b"
)
_ONLINE = re.compile(r"онлайн|подключ|дистанц|удал[её]нно|online|remote", re.IGNORECASE)


class RsvpAnswer(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"
    DEPUTY = "deputy"
    """A colleague will attend instead."""
    DECLINED = "declined"


def is_rsvp_deadline_near(plan: MeetingPlan, now: datetime) -> bool:
    """Return whether RSVPs are due within RSVP_WARNING_PERIOD."""
    return timedelta(0) <= plan.rsvp_due_at(now) - now <= RSVP_WARNING_PERIOD


ATTENDING_ANSWERS = frozenset({RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE, RsvpAnswer.DEPUTY})
_OTHER_VERB = rf"(?:\s+\w+){{0,2}}\s+(?!{_ATTEND_VERB})[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b"
"""A verb after «не смогу» that is not about attending, as in «открыть файл»."""

_DECLINES = re.compile(
    rf"\bне\s+(?:при(?:ду|д[её]м|еду|едем)|участву(?:ю|ем)|буд(?:у|ем)(?:\s+{_ATTEND_VERB}|{_PHRASE_END})"
    rf"|(?:смо(?:гу|жем)|получится|успе(?:ю|ем|ваю|ваем))\b(?:\s+{_ATTEND_VERB}|(?!{_OTHER_VERB})))"
    r"|\b(?:can(?: ?not|'t)|won't|unable to|not)(?: be able to)?"
    r" (?:com(?:e|ing)|attend(?:ing)?|join|participate|make it|be there)\b"
    r"|\b(?:can(?:not|'t)|won't)(?=\W*$)",
    re.IGNORECASE,
)
_SENDS_DEPUTY = re.compile(
    r"\bвместо\s+меня\b|\b(?:прид[её]т|приедет|будет)\s+(?:мой\s+)?(?:зам(?:еститель)?|коллега)\b"
    r"|\b(?:instead of me|in my place|my (?:deputy|colleague) will (?:come|attend))\b",
    re.IGNORECASE,
)
_ACCEPTS = re.compile(
    rf"\b(?:при(?:ду|д[её]м|еду|едем)|подключ(?:усь|имся)|участву(?:ю|ем)|буд(?:у|ем){_PHRASE_END})\b"
    r"|\b(?:i|we)(?:'ll| will| are|'re|'m| am) (?:com|attend|join|be there)",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class QuorumForecast:
    """Expected turnout, counting only organisations with a vote."""

    promised: int
    eligible: int
    needed: int
    """How many must attend for a quorum."""


@dataclass(frozen=True)
class Rsvp:
    """An organisation's answer to a meeting notice."""

    answer: RsvpAnswer
    source: str
    """How staff received the answer, if they entered it; otherwise empty."""
    person_id: int | None
    """Who recorded it."""


def possible_answers(plan: MeetingPlan) -> tuple[RsvpAnswer, ...]:
    """Return the answers on offer: IN_PERSON needs a place and ONLINE a link."""
    in_person = (RsvpAnswer.IN_PERSON,) if plan.place else ()
    online = (RsvpAnswer.ONLINE,) if plan.link else ()
    return (*in_person, *online, RsvpAnswer.DEPUTY, RsvpAnswer.DECLINED)


def guess_rsvp_answers(text: str) -> tuple[RsvpAnswer, ...]:
    """Return the answers that Russian or English free text («не приду») may mean.

    The result is empty for a question, and for text that does not read like an RSVP.
    """
    text = text.replace("’", "'")
    if "?" in text:
        return ()
    if _DECLINES.search(text):
        return (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)
    if _SENDS_DEPUTY.search(text):
        return (RsvpAnswer.DEPUTY,)
    if not _ACCEPTS.search(text):
        return ()
    if _ONLINE.search(text):
        return (RsvpAnswer.ONLINE,)
    return (RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE)


def check_can_rsvp(meeting: Meeting, answer: RsvpAnswer, *, now: datetime) -> None:
    """Raise Refusal if the meeting has started or does not offer this answer."""
    check_not_cancelled(meeting)
    if not is_before_start(meeting, now):
        raise Refusal("meeting-replies-closed")
    if answer not in possible_answers(meeting.plan):
        raise Refusal("meeting-answer-impossible")


def check_rsvp_deadline(plan: MeetingPlan, now: datetime) -> None:
    """Raise Refusal if the RSVP deadline has passed or is not before the start."""
    if plan.reply_by and plan.reply_by <= now:
        raise Refusal("meeting-reply-by-past", at=plan.reply_by)
    if plan.reply_by and plan.reply_by >= plan.starts:
        raise Refusal("meeting-reply-by-late", at=plan.starts)


def invalidated_answers(old: MeetingPlan, new: MeetingPlan) -> frozenset[RsvpAnswer]:
    """Return the kinds of RSVP that must be given again after a change of plan.

    A new time invalidates all of them, including declines. A changed or removed place invalidates
    IN_PERSON and DEPUTY; a removed link invalidates ONLINE.
    """
    if old.starts != new.starts:
        return frozenset(RsvpAnswer)
    has_moved = old.place and old.place != new.place
    in_person = {RsvpAnswer.IN_PERSON, RsvpAnswer.DEPUTY} if has_moved else set()
    online = {RsvpAnswer.ONLINE} if old.link and not new.link else set()
    return frozenset(in_person | online)
