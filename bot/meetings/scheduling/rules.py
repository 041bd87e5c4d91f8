"""Rules for scheduling, changing and cancelling a meeting, and for meeting roles."""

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
"""A final full stop that is not part of an abbreviation."""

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
"""In display order. A meeting has at most one chair and one minute taker."""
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
"""Rewrite endings such as «(Кластеров П., 20 мин)» into the dash-separated format."""


def check_plan(plan: Plan, now: datetime) -> None:
    """Raise Refusal unless now < RSVP deadline < start."""
    if plan.starts <= now:
        raise Refusal("meeting-starts-past", at=plan.starts)
    check_reply_by(plan, now)


def check_reply_by(plan: Plan, now: datetime) -> None:
    """Raise Refusal if the RSVP deadline has passed or is not before the start."""
    if plan.reply_by <= now:
        raise Refusal("meeting-reply-by-past", at=plan.reply_by)
    if plan.reply_by >= plan.starts:
        raise Refusal("meeting-reply-by-late", at=plan.starts)


def check_may_change(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled or check-in has been opened."""
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("meeting-began")


def check_change(old: Plan, new: Plan, now: datetime) -> None:
    """Raise Refusal if nothing changed, or the new start or RSVP deadline is invalid.

    An expired deadline may stay as it is if the change invalidates no RSVPs.
    """
    if new == old:
        raise Refusal("meeting-nothing-changed")
    if new.starts <= now:
        raise Refusal("meeting-starts-past", at=new.starts)
    if outdated(old, new) or new.reply_by != old.reply_by:
        check_reply_by(new, now)


def outdated(old: Plan, new: Plan) -> frozenset[Answer]:
    """Return the kinds of RSVP that must be given again after a change of plan.

    A new time invalidates all of them, including declines. A changed or removed place invalidates
    IN_PERSON and DEPUTY; a removed link invalidates ONLINE.
    """
    if old.starts != new.starts:
        return frozenset(Answer)
    there = {Answer.IN_PERSON, Answer.DEPUTY} if old.place and old.place != new.place else set()
    online = {Answer.ONLINE} if old.link and not new.link else set()
    return frozenset(there | online)


def needs_deadline(old: Plan, new: Plan, now: datetime) -> bool:
    """Return whether the change invalidates RSVPs although their deadline has passed."""
    return bool(outdated(old, new)) and new.reply_by <= now


def agenda_of(text: str) -> tuple[Item, ...]:
    """Parse text with one "title — speaker — minutes" per line into numbered items.

    The speaker and duration are optional, and may also be in brackets or on the next line. Text
    above an agenda heading or below a sign-off («С уважением») is ignored, so a whole email can be
    pasted.

    Raises:
        Refusal: If there are no items or too many, or an item is invalid.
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
    """Remove a leading time; a range such as "10:00–10:15" becomes the duration."""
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
    """Return one "title — speaker — minutes" line per item, as `parse_agenda` reads it."""
    return "\n".join(
        " — ".join(filter(None, (item.title, item.speaker, str(item.minutes or ""))))
        for item in agenda
    )


def reply_by(before: Plan, starts: datetime, now: datetime, zone: ZoneInfo) -> datetime:
    """Return a deadline with the same lead in days and time of day as in `previous`.

    Falls back to halfway to the start if that is not between `now` and `starts`.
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
    person_id: int
    language: str
    name: str
    role: str
    """One of MEETING_ROLES."""


def of_role(officers: Sequence[Officer], role: str) -> list[Officer]:
    return [officer for officer in officers if officer.role == role]


def check_may_name(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled, or closed: the minutes name the roles."""
    if meeting.status in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}:
        raise Refusal("offices-over")
