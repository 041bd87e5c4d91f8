"""Collects what minutes would say if they were issued now."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from zlib import crc32
from zoneinfo import ZoneInfo

from bot.features.assembly.counting.ballot_file import file_sha256, write_ballot_file
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.counting.rules import count_box
from bot.features.assembly.minutes.models import (
    Assignment,
    Attendance,
    Content,
    NamedVote,
    Participant,
    Result,
    Section,
)
from bot.features.assembly.models import Ballot, BallotBox, Dissent, Meeting, Seat
from bot.features.assembly.operations.ballots import count
from bot.features.assembly.operations.roll import list_seats
from bot.framework.request import Context
from bot.lib.parsing.person_names import surname_with_initials


def collect(context: Context, meeting: Meeting, previous: Content | None = None) -> Content:
    """Return the content as the records stand. It writes nothing.

    Args:
        previous: The last edition. It supplies who counted and who signs, a secretary whom the
            meeting does not name, the people who have been erased since, and the time zone.
    """
    store, body = context.store, context.store.bodies.get(meeting.body_id)
    boxes = _load_counted(context, meeting)
    results = [_to_result(context, ballot, box) for ballot, box in boxes]
    seats = list_seats(context, meeting)
    if meeting.is_remote:
        seats = _mark_voters(seats, [box for ballot, box in boxes if not ballot.cancel_reason])
    guest_ids = [g.person_id for g in store.meetings.list_guests(meeting.id) if g.is_present]
    people = _People(context, meeting, seats, guest_ids, previous)

    assignments = _list_assignments(context, meeting)
    sections = [
        Section(
            replace(item, files="", duration_minutes=None),
            tuple(result for result in results if result.ballot.agenda_item_id == item.id),
            tuple(assignments.get(item.id, ())),
        )
        for item in store.agenda.list_for(meeting.id)
    ]
    secretary = people.find_officer(meeting.secretary_id)
    zone = context.app.zone
    if previous and previous.starts_at == meeting.starts_at:
        zone = ZoneInfo(previous.time_zone)
    return Content(
        cluster=context.app.cluster_name,
        time_zone=zone.key,
        body=body.name,
        title=meeting.title,
        is_remote=meeting.is_remote,
        starts_at=meeting.starts_at,
        ends_at=_end_time(meeting),
        day=minutes_date(meeting, zone),
        place=meeting.place,
        chair=people.find_officer(meeting.chair_id),
        secretary=secretary or (previous.secretary if previous else None),
        signer_name=previous.signer_name if previous else None,
        counters=previous.counters if previous else None,
        quorum=quorum_needed(meeting.quorum or body.terms.quorum, sum(s.votes for s in seats)),
        attendance=tuple(_to_attendance(seat, people) for seat in seats),
        guests=tuple(filter(None, map(people.find_officer, guest_ids))),
        sections=tuple(section for section in sections if section.results or not meeting.is_remote),
        dissents=tuple(list_dissents(context, meeting.id, results)),
    )


def _end_time(meeting: Meeting) -> datetime:
    """Return when it was closed, if that was early. Closing it late says nothing of its end."""
    closed_at = meeting.closed_at or meeting.ends_at
    return closed_at if meeting.starts_at < closed_at < meeting.ends_at else meeting.ends_at


def minutes_date(meeting: Meeting, zone: ZoneInfo) -> date:
    """Return the day of a meeting, or the last day of an absentee vote."""
    return (_end_time(meeting) if meeting.is_remote else meeting.starts_at).astimezone(zone).date()


def list_results(context: Context, meeting: Meeting) -> list[Result]:
    """Return the counted ballots as they stand, by agenda item."""
    return [_to_result(context, ballot, box) for ballot, box in _load_counted(context, meeting)]


def list_dissents(context: Context, meeting_id: int, results: Sequence[Result]) -> list[Dissent]:
    """Return the dissents to these results as they stand, oldest first."""
    ids = {result.ballot.id for result in results}
    return [d for d in context.store.dissents.list_for_meeting(meeting_id) if d.ballot_id in ids]


def fingerprint(dissents: Sequence[Dissent]) -> int:
    """Return a number that changes when a dissent is added, reworded or withdrawn."""
    return crc32(repr([(d.ballot_id, d.organisation_id, d.text) for d in dissents]).encode())


def _load_counted(context: Context, meeting: Meeting) -> list[tuple[Ballot, BallotBox]]:
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    return [(ballot, context.store.votes.load_box(ballot)) for ballot in ballots if ballot.verdict]


def _to_result(context: Context, ballot: Ballot, box: BallotBox) -> Result:
    votes = []
    for entry in () if ballot.is_secret else box.voters:
        if vote := box.votes.get(entry.organisation_id):
            votes.append(NamedVote(entry.organisation_id, entry.name, vote.choice, vote.source))
        elif entry.is_present:
            votes.append(NamedVote(entry.organisation_id, entry.name, None, None))
    outcome, sha256 = count_box(ballot, box), file_sha256(write_ballot_file(ballot, box))
    earlier = _list_earlier_rounds(context, ballot)
    return Result(
        replace(ballot, final_at=None, file_sha256=sha256),
        replace(outcome, pairwise={}),
        tuple(votes),
        left_out=tuple(entry.name for entry in box.roll if entry.is_left_out),
        own_count=0 if outcome.is_withheld else sum(vote.is_own for vote in box.votes.values()),
        present_ids=tuple(sorted(entry.organisation_id for entry in box.roll if entry.is_present)),
        round_number=len(earlier) + 1,
        earlier_winners=tuple(
            option.title
            for each in earlier
            if not each.cancel_reason
            for option in winning_options(each, count(context, each))
        ),
    )


def _list_earlier_rounds(context: Context, ballot: Ballot) -> list[Ballot]:
    """Return them from the first. Those of an absentee vote are in other minutes."""
    if ballot.previous_id is None:
        return []
    previous = context.store.ballots.get(ballot.previous_id)
    return [*_list_earlier_rounds(context, previous), previous]


def _mark_voters(seats: Sequence[Seat], boxes: Sequence[BallotBox]) -> list[Seat]:
    """Return the seats of an absentee vote: its rolls, with those who voted as present."""
    if not boxes:
        return [seat for seat in seats if seat.votes]
    voters = {
        entry.organisation_id: Seat(entry.organisation_id, entry.name, votes=True)
        for box in boxes
        for entry in box.roll
    }
    for vote in (vote for box in boxes for vote in box.votes.values()):
        seat = voters[vote.organisation_id]
        person_id = vote.person_id if vote.source.is_pressed else seat.attendee_id
        voters[vote.organisation_id] = replace(seat, is_present=True, attendee_id=person_id)
    return list(voters.values())


def _to_attendance(seat: Seat, people: _People) -> Attendance:
    attendee = None
    if seat.is_present and seat.attendee_id:
        attendee = people.find_attendee(seat.attendee_id, seat.organisation_id)
    elif seat.is_present and seat.attendee_name:
        attendee = Participant(None, seat.attendee_name, seat.attendee_position)
    return Attendance(
        seat.organisation_id,
        seat.name,
        seat.votes,
        seat.is_present,
        attendee,
        is_online=seat.is_online,
        has_left=seat.has_left,
        is_entered=seat.is_entered,
    )


def _list_assignments(context: Context, meeting: Meeting) -> dict[int, list[Assignment]]:
    """Return the action items by agenda item id."""
    by_item: dict[int, list[Assignment]] = {}
    for each in context.store.action_items.list_for_meeting(meeting.id):
        person = surname_with_initials(each.person) if each.person else None
        assignee = ", ".join(filter(None, (person, each.organisation)))
        assignment = Assignment(
            each.text, None if each.is_for_everybody else assignee or "—", each.due
        )
        by_item.setdefault(each.agenda_item_id or 0, []).append(assignment)
    return by_item


class _People:
    """Names the people of a meeting with one query. One who was erased stays as last printed."""

    def __init__(
        self,
        context: Context,
        meeting: Meeting,
        seats: Sequence[Seat],
        guest_ids: Sequence[int],
        previous: Content | None,
    ) -> None:
        ids = [meeting.chair_id, meeting.secretary_id, *guest_ids, *(s.attendee_id for s in seats)]
        self._roles = context.store.minutes.list_participants({id_ for id_ in ids if id_})
        self._attended_for = {seat.attendee_id: seat.organisation_id for seat in seats}
        printed: list[Participant | None] = []
        if previous:
            printed += [each.attendee for each in previous.attendance]
            printed += [previous.chair, previous.secretary, *previous.guests]
        self._printed = {person.person_id: person for person in printed if person}

    def find_attendee(self, person_id: int, organisation_id: int | None) -> Participant | None:
        roles = self._roles[person_id]
        person = roles.get(organisation_id, roles[None])
        return person if person.name else self._printed.get(person_id)

    def find_officer(self, person_id: int | None) -> Participant | None:
        """Name them with the organisation for which they came, or else with their first."""
        if person_id is None:
            return None
        organisation_id = self._attended_for.get(person_id, next(iter(self._roles[person_id])))
        return self.find_attendee(person_id, organisation_id)
