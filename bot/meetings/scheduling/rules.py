"""Convening: when a meeting may be called, changed and called off, and how its agenda is read."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, Plan, check_not_cancelled
from bot.meetings.rsvp.rules import Answer
from bot.quiet_hours import halfway
from bot.refusal import Refusal

MOST_ITEMS = 30
LONGEST_TITLE = 300
LONGEST_SPEAKER = 150
LONGEST_MINUTES = 600

_DASH = re.compile(r"(?<!\s)\s+(?:[—–-]|--)\s+")
_LENGTH = r"[0-9]{1,4}\s*(?:мин|min)[а-яa-z]*\.?"
_MINUTES = re.compile(r"([0-9]{1,4})\s*(?:мин(?:ут[аы]?)?|min(?:utes?)?)?\.?", re.IGNORECASE)
_REPORTS = r"(?:(?:со)?докладчик[иа]?|докладывает|выступает|speaker|presented by)\s*[:—–-]?\s+"
_NAME = r"[А-ЯЁA-Z][\w-]+ [А-ЯЁA-Z]\.(?: ?[А-ЯЁA-Z]\.)?"

_FULL_STOP = re.compile(
    r"(?<=[\w»”\")])(?<!\b\w)(?<!\b(?:гг|др|пр|кв|ул|co))(?<!\b(?:руб|тыс|млн|стр|коп|etc|inc|ltd))\.$",
    re.IGNORECASE,
)
"""What ends a title like a sentence, and no abbreviation."""

_HEADING = re.compile(
    r"(?:проект повестки|повестка|agenda)(?: дня)?"
    r"(?: (?:(?:вне)?очередного |общего )*(?:собрания|заседания)\b.*)?\s*[:.]?",
    re.IGNORECASE,
)
_NUMBERING = re.compile(r"^(?:[0-9]{1,2}\s*[.)](?:\s+|(?=[^\W\d]))|[IVX]{1,5}[.)]\s+|[—–•·*-]\s+)*")
_REGARDS = re.compile(r"(?:с уважением|(?:best|kind) regards)\b.*", re.IGNORECASE)
_HOURS = re.compile(r"^(\d{1,2})[:.](\d\d)\s*[—–-]\s*(\d{1,2})[:.](\d\d)[.:)]?\s+(?:[—–-]\s+)?")
_HOUR = re.compile(r"^\d{1,2}:\d\d\s+(?:[—–-]\s+)?")

OFFICES = ("chair", "minute_taker", "teller", "invited")
"""In the order in which cards and minutes name them; of the first two there is one each."""
_SPEAKER_LINE = re.compile(
    rf"\(?{_REPORTS}([^()]+?)\)?;?|\((?-i:({_NAME}))(,[^()]+)?\)[.;]?", re.IGNORECASE
)
_THEN_SPEAKER = rf"(?:[.;]\s+{_REPORTS}|[,.;]?\s+(?:со)?докладчик[иа]?\s*[:—–-]\s*)"
_AT_END = {
    rf"{_THEN_SPEAKER}([^()]+?),\s*({_LENGTH})[.;]?$": r" — \1 — \2",
    rf"{_THEN_SPEAKER}([^()]+?);?$": r" — \1",
    rf"\s*\((?:{_REPORTS})?([^()]+?)\)?,\s*({_LENGTH})\)?[.;]?$": r" — \1 — \2",
    rf"\s*\(({_LENGTH})\)[.;]?$": r" — \1",
    rf"\s*\({_REPORTS}([^()]+)\)[.;]?$": r" — \1",
    rf"\s*\((?-i:({_NAME}))(,[^()]+)?\)[.;]?$": r" — \1\2",
}
"""How letters end an item, «(Кластеров П., 20 мин)», and how we write the same."""


def check_plan(plan: Plan, now: datetime) -> None:
    """Refuse a meeting in the past, and an impossible deadline for replies."""
    if plan.starts <= now:
        raise Refusal("meeting-starts-past", at=plan.starts)
    check_reply_by(plan, now)


def check_reply_by(plan: Plan, now: datetime) -> None:
    """Refuse a deadline for replies that has passed, or is not before the meeting."""
    if plan.reply_by <= now:
        raise Refusal("meeting-reply-by-past", at=plan.reply_by)
    if plan.reply_by >= plan.starts:
        raise Refusal("meeting-reply-by-late", at=plan.starts)


def check_may_change(meeting: Meeting) -> None:
    """Refuse to change or cancel a meeting once its registration has begun."""
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("meeting-began")


def check_change(old: Plan, new: Plan, now: datetime) -> None:
    """Refuse a change that changes nothing, or whose dates are impossible.

    A deadline for replies that has passed may stay where nobody is asked again.
    """
    if new == old:
        raise Refusal("meeting-nothing-changed")
    if new.starts <= now:
        raise Refusal("meeting-starts-past", at=new.starts)
    if outdated(old, new) or new.reply_by != old.reply_by:
        check_reply_by(new, now)


def outdated(old: Plan, new: Plan) -> frozenset[Answer]:
    """Return the replies to the old plan that say nothing about the new one.

    Another time concerns everybody, also those who declined; another place, or none, those who
    come there; no link any more those who join online. All others have said what still holds.
    """
    if old.starts != new.starts:
        return frozenset(Answer)
    there = {Answer.IN_PERSON, Answer.DEPUTY} if old.place and old.place != new.place else set()
    online = {Answer.ONLINE} if old.link and not new.link else set()
    return frozenset(there | online)


def needs_deadline(old: Plan, new: Plan, now: datetime) -> bool:
    """Tell whether somebody is asked again though the deadline for replies has passed."""
    return bool(outdated(old, new)) and new.reply_by <= now


def agenda_of(text: str) -> tuple[Item, ...]:
    """Read an agenda of one item a line: «Тема — докладчик — 15», or as letters have it.

    The speaker and the minutes may be left out, or stand in brackets or on the next line. What
    stands above its heading or below «С уважением» is no item. Raises Refusal that names the line.
    """
    lines = _lines_of_items(text)
    if not lines:
        raise Refusal("agenda-no-title", number=1)
    if len(lines) > MOST_ITEMS:
        raise Refusal("agenda-too-many", count=len(lines), limit=MOST_ITEMS)
    return tuple(_item(number, line) for number, line in enumerate(lines, start=1))


def _lines_of_items(text: str) -> list[str]:
    found: list[str] = []
    is_numbered = False
    for typed in map(str.strip, text.splitlines()):
        unnumbered = _NUMBERING.sub("", typed)
        line = _without_hours(unnumbered)
        if _HEADING.fullmatch(line):
            found = []
        elif found and _REGARDS.fullmatch(line):
            break
        elif found and (speaker := _SPEAKER_LINE.fullmatch(line)):
            said = speaker[1] or speaker[2] + (speaker[3] or "")
            found[-1] += " — " + re.sub(rf",\s*({_LENGTH})$", r" — \1", said)
        elif is_numbered and found and typed == line and line[:1].islower():
            found[-1] += f" {line}"
        elif line:
            found.append(line)
            is_numbered = unnumbered != typed
    return found


def _without_hours(line: str) -> str:
    """Take the hours away with which a programme begins a line: «10:00–10:15» is 15 minutes."""
    hours = _HOURS.match(line)
    if hours is None:
        return _HOUR.sub("", line)
    begins, begun, ends, ended = map(int, hours.groups())
    minutes, rest = (ends - begins) * 60 + ended - begun, line[hours.end() :]
    return f"{rest} — {minutes}" if minutes > 0 and not _item(1, rest).minutes else rest


def _item(number: int, line: str) -> Item:
    for at_end, ours in _AT_END.items():
        line = re.sub(at_end, ours, line, flags=re.IGNORECASE)
    parts = [part.strip() for part in _DASH.split(line.removesuffix(";"))]
    timed = _MINUTES.fullmatch(parts[-1]) if len(parts) > 1 else None
    minutes = int(timed[1]) if timed else 0
    said = parts[:-1] if timed else parts
    speaker = said[-1] if len(said) > 1 else ""
    title = _FULL_STOP.sub("", " — ".join(said[:-1] if speaker else said))
    _check_item(number, title, speaker, is_timed=timed is not None, minutes=minutes)
    return Item(number, title, speaker, minutes)


def _check_item(number: int, title: str, speaker: str, *, is_timed: bool, minutes: int) -> None:
    if not any(map(str.isalpha, title)):
        raise Refusal("agenda-no-title", number=number)
    if len(title) > LONGEST_TITLE:
        raise Refusal("agenda-long-title", number=number, limit=LONGEST_TITLE)
    if len(speaker) > LONGEST_SPEAKER:
        raise Refusal("agenda-long-speaker", number=number, limit=LONGEST_SPEAKER)
    if is_timed and not 1 <= minutes <= LONGEST_MINUTES:
        raise Refusal("agenda-minutes", number=number, limit=LONGEST_MINUTES)


def written(agenda: Sequence[Item]) -> str:
    """Write an agenda as `agenda_of` reads it."""
    return "\n".join(
        " — ".join(filter(None, (item.title, item.speaker, str(item.minutes or ""))))
        for item in agenda
    )


def reply_by(before: Plan, starts: datetime, now: datetime, zone: ZoneInfo) -> datetime:
    """Return a deadline for replies: as many days before as then, at the same hour.

    Where that has passed it is half-way to the meeting.
    """
    then = before.reply_by.astimezone(zone)
    days = (before.day(zone) - then.date()).days
    day = starts.astimezone(zone).date() - timedelta(days=days)
    wanted = datetime.combine(day, then.time(), tzinfo=zone)
    if now < wanted < starts:
        return wanted
    return halfway(now, starts, zone).astimezone(zone)


@dataclass(frozen=True)
class Officer:
    """Somebody with a role at a meeting."""

    person_id: int
    language: str
    name: str
    role: str


def of_role(officers: Sequence[Officer], role: str) -> list[Officer]:
    return [officer for officer in officers if officer.role == role]


def check_may_name(meeting: Meeting) -> None:
    """Refuse once the minutes are written, which name them, or the meeting is cancelled."""
    if meeting.status in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}:
        raise Refusal("offices-over")
