"""Rules for creating and opening a ballot: preset terms, options, agenda slots and the roll."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from itertools import count

from bot.ballots.overview.rules import Ballot, BallotKind, Option, Procedure
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingStatus
from bot.refusal import Refusal

MIN_OPTIONS = 2
MAX_OPTIONS = 20
MAX_TITLE_CHARS = 80
MAX_QUESTION_CHARS = 500
MAX_OPTION_CHARS = 60
MAX_DURATION_MINUTES = 60
DEFAULT_DURATION = timedelta(days=7)
"""For a remote ballot drafted without a deadline, such as one left over from a meeting."""
AT_MEETING = "at_meeting"

_MINUTE = timedelta(minutes=1)
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_SLOT_PATTERN = re.compile(rf"{AT_MEETING}:([0-9]{{1,9}}):([0-9]{{1,3}}):([0-9]{{1,9}})")
_MEETING_PATTERN = re.compile(rf"{AT_MEETING}:([0-9]{{1,9}})")


@dataclass(frozen=True)
class AgendaSlot:
    """The meeting and agenda item chosen in the ballot form."""

    meeting_id: int
    item: int
    starts: datetime
    """When the meeting was to start; used to detect that it has been rescheduled."""

    @property
    def answer(self) -> str:
        """The form answer "at_meeting:<meeting id>:<item>:<start in Unix minutes>"."""
        return f"{AT_MEETING}:{self.meeting_id}:{self.item}:{(self.starts - _EPOCH) // _MINUTE}"


def parse_agenda_slot(answer: str) -> AgendaSlot | None:
    """Parse an `AgendaSlot.answer`; return None for any other text."""
    match = _SLOT_PATTERN.fullmatch(answer)
    if match is None:
        return None
    meeting_id, item, minutes = map(int, match.groups())
    return AgendaSlot(meeting_id, item, _EPOCH + minutes * _MINUTE)


def parse_meeting_id(answer: str) -> int | None:
    """Return the id in the form answer "at_meeting:<id>", or None for any other text."""
    match = _MEETING_PATTERN.fullmatch(answer)
    return int(match[1]) if match else None


def check_agenda_slot(
    slot: AgendaSlot, meeting: Meeting | None, items: Iterable[AgendaItem]
) -> None:
    """Raise Refusal if the meeting is over, was rescheduled or no longer has the item."""
    active_statuses = {MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION}
    if meeting is None or meeting.status not in active_statuses:
        raise Refusal("ballot-meeting-over")
    has_same_start = AgendaSlot(meeting.id, slot.item, meeting.plan.starts).answer == slot.answer
    if not has_same_start or slot.item not in {item.number for item in items}:
        raise Refusal("ballot-meeting-changed")


def build_options(titles: Iterable[str]) -> tuple[Option, ...]:
    """Return options with the keys "1", "2", …; raise Refusal if too many or too long."""
    options = tuple(Option(str(number), title) for number, title in enumerate(titles, 1))
    if len(options) > MAX_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MAX_OPTIONS)
    if any(len(option.title) > MAX_OPTION_CHARS for option in options):
        raise Refusal("ballot-option-too-long", longest=MAX_OPTION_CHARS)
    return options


def check_is_unpublished(ballot: Ballot | None) -> Ballot:
    """Return the ballot; raise Refusal if it is published or was discarded (None)."""
    if ballot is None:
        raise Refusal("ballot-discarded")
    if ballot.called_at is not None:
        raise Refusal("ballot-not-draft")
    return ballot


def keep_derived_fields(edited: Ballot, original: Ballot) -> Ballot:
    """Carry over to an edited copy what follows from the ballot's subject or previous round.

    A run-off completes its first round, so only its schedule can change.

    Raises:
        Refusal: If the edit changes what is asked, so that the result could mean something else.
    """
    edited = replace(edited, repeats=original.repeats, run_off_of=original.run_off_of)
    if edited.is_on_legal_form and original.is_on_legal_form:  # the form does not list these
        edited = replace(edited, options=original.options)
    if not original.is_derived:
        return edited

    def content(ballot: Ballot) -> object:
        titles = [option.title for option in ballot.options]
        return ballot.kind, ballot.question, ballot.seats, titles

    if content(edited) != content(original):
        raise Refusal("ballot-subject-fixed")
    fixed_fields = ["options", "max_marks", "subject_kind", "subject_id"]
    if original.run_off_of:
        fixed_fields += ["title", "terms", "procedure", "may_change"]
    return replace(edited, **{name: getattr(original, name) for name in fixed_fields})


def check_run_off_schedule(
    run_off: Ballot, announced: tuple[datetime, datetime], now: datetime
) -> None:
    """Raise Refusal if a run-off published now would open earlier or be shorter than announced.

    A vote at a meeting counts as shorter. `announced` is (opening, closing).
    """
    earliest, duration = announced[0], announced[1] - announced[0]
    opens_at = max(now, run_off.opens_at or now)
    closes_at = closing_time(run_off, opens_at) if run_off.needs_deadline else None
    if opens_at < earliest or closes_at is None or closes_at - opens_at < duration:
        raise Refusal(
            "ballot-run-off-announced", opens=earliest, closes=max(opens_at, earliest) + duration
        )


def check_belongs_to_meeting(ballot: Ballot, *, meeting_id: int | None) -> None:
    """Raise Refusal if the ballot's meeting is not `meeting_id` (None for no meeting)."""
    if ballot.meeting_id != meeting_id:
        raise Refusal("ballot-rescheduled")


def check_may_put_to_vote(
    meeting: Meeting | None, now: datetime, procedure: Procedure = Procedure.OPEN
) -> None:
    """Raise Refusal unless check-in is open and the announced start has come.

    Once the meeting is past, a ballot only records what staff enter, so it cannot be a secret one
    in the bot.
    """
    if meeting is None or meeting.is_over:
        raise Refusal("ballot-meeting-over")
    if meeting.status is MeetingStatus.ANNOUNCED or now < meeting.plan.starts:
        raise Refusal("ballot-meeting-not-begun", at=meeting.plan.starts)
    if procedure is Procedure.SECRET and meeting.plan.is_past(now):
        raise Refusal("ballot-secret-too-late")


def closing_time(ballot: Ballot, opens_at: datetime) -> datetime | None:
    """Return the deadline if the ballot opens at `opens_at`; None if it closes manually."""
    if ballot.is_on_paper:
        return None
    if ballot.needs_deadline:
        return ballot.closes_at or opens_at + DEFAULT_DURATION
    return opens_at + ballot.minutes * _MINUTE if ballot.minutes else ballot.closes_at


@dataclass(frozen=True)
class Roll:
    """The organisations entitled to vote, fixed when the ballot opens."""

    organisation_ids: frozenset[int]
    hash: str
    """The ballot's `definition_hash` at the opening."""


def check_may_open(ballot: Ballot, *, eligible: int, now: datetime) -> None:
    """Raise Refusal if nobody may vote, no voting time is left or the options are invalid."""
    if eligible == 0:
        raise Refusal("ballot-roll-empty")
    if ballot.closes_at is not None and ballot.closes_at <= max(now, ballot.opens_at or now):
        raise Refusal("ballot-closes-too-early", at=ballot.closes_at)
    if ballot.kind is not BallotKind.FOR_AGAINST:
        check_options(ballot.options)


def check_options(options: Collection[Option]) -> None:
    """Raise Refusal for fewer than two options, or duplicates ignoring case and spacing."""
    if len(options) < MIN_OPTIONS:
        raise Refusal("ballot-too-few-options", fewest=MIN_OPTIONS)
    if len({" ".join(option.title.casefold().split()) for option in options}) < len(options):
        raise Refusal("ballot-same-options")


def can_choose_legal_forms(ballot: Ballot) -> bool:
    """Return whether organisers pick the options. Those of a later round are fixed."""
    return ballot.is_on_legal_form and not ballot.is_derived


def build_roll(ballot: Ballot, organisation_ids: Iterable[int]) -> Roll:
    """Return a roll of these organisations with the ballot's definition hash."""
    roll = frozenset(organisation_ids)
    return Roll(roll, definition_hash(ballot, roll))


def definition_hash(ballot: Ballot, organisation_ids: Collection[int]) -> str:
    """Return the hex SHA-256 of the question, terms, schedule and roll, to detect changes.

    The input is compact UTF-8 JSON with sorted keys and UTC times. It uses the original deadline,
    so an extension does not change the hash.
    """
    terms = ballot.terms
    definition = {
        "number": ballot.number,
        "title": ballot.title,
        "question": ballot.question,
        "kind": ballot.kind,
        "options": [[option.key, option.title] for option in ballot.options],
        "terms": [terms.quorum, terms.threshold, terms.whole, terms.decision_class],
        "opens_at": _utc_isoformat(ballot.opens_at),
        "closes_at": _utc_isoformat(ballot.first_closes_at or ballot.closes_at),
        "meeting": ballot.meeting_id and [ballot.meeting_id, ballot.item],
        "run_off_of": ballot.run_off_of,
        "may_change": ballot.may_change,
        "roll": sorted(organisation_ids),
    }
    added_later = ("seats", "max_marks", "procedure", "may_close_early", "has_weaker_terms")
    # Defaults are left out, so that older hashes stay valid.
    for name in (*added_later, "subject_kind", "subject_id"):
        if getattr(ballot, name) != getattr(Ballot, name):
            definition[name] = getattr(ballot, name)
    canonical = json.dumps(definition, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return sha256(canonical.encode()).hexdigest()


def _utc_isoformat(at: datetime | None) -> str | None:
    return None if at is None else at.astimezone(UTC).isoformat()


def find_late_item_without_reason(number: int, agenda: Iterable[AgendaItem]) -> AgendaItem | None:
    """Return agenda item `number` if it was added late and no reason to decide it is recorded."""
    unexplained = (item for item in agenda if item.is_added and not item.reason)
    return next((item for item in unexplained if item.number == number), None)


def unique_motion_title(item_title: str, used_titles: Collection[str]) -> str:
    """Return the item's title, shortened to fit, with " (2)", " (3)", … if already used."""
    suffixes = (f" ({number})" if number > 1 else "" for number in count(1))
    candidates = (_truncate_with_suffix(item_title, suffix) for suffix in suffixes)
    return next(title for title in candidates if title not in used_titles)


def _truncate_with_suffix(title: str, suffix: str) -> str:
    """Append the suffix, cutting the title between words to fit MAX_TITLE_CHARS."""
    max_chars = MAX_TITLE_CHARS - len(suffix)
    if len(title) <= max_chars:
        return f"{title}{suffix}"
    return f"{title[: max_chars - 1].rsplit(' ', 1)[0].rstrip(' ,;:—–-')}…{suffix}"
