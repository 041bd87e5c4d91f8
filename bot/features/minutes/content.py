"""Collects what minutes would say if they were issued now."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from zlib import crc32
from zoneinfo import ZoneInfo

from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import (
    MEETING_PLACE_KEY,
    MEETING_START_KEY,
    Ballot,
    BallotBox,
    Dissent,
    Meeting,
    Seat,
    filter_standing,
)
from bot.features.assembly.operations.ballots import (
    count,
    decision_date,
    get_summary,
    list_earlier_rounds,
)
from bot.features.assembly.operations.roll import get_meeting_terms, list_roll
from bot.features.minutes.clauses import add_resolutions
from bot.features.minutes.models import (
    FORMAT,
    Assignment,
    Attendance,
    Content,
    EarlierRound,
    MinutedItem,
    NamedVote,
    Participant,
    Result,
)
from bot.features.minutes.printed import NO_CORRECTIONS, Corrections, find_basis, keep_printed
from bot.features.people.listings.rules import filter_representatives
from bot.features.people.models import PowerOfAttorney
from bot.features.roadmap.models import ActionItem
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.lib.parsing.person_names import is_full_name
from bot.lib.parsing.text import join_filled
from bot.lib.zone_history import zone_at

_LONG_TEXT_CHARS = 200
"""A text above this length adds to the `fingerprint`."""


def collect(
    context: Context,
    meeting: Meeting,
    previous: Content | None = None,
    corrections: Corrections = NO_CORRECTIONS,
) -> Content:
    """Return what the edition after `previous` would say. It writes nothing."""
    return with_voters(context, collect_outline(context, meeting, previous, corrections))


def collect_outline(
    context: Context,
    meeting: Meeting,
    previous: Content | None = None,
    corrections: Corrections = NO_CORRECTIONS,
) -> Content:
    """Return what `collect` would, without each result's voters, whom few screens show."""
    present = collect_present(context, meeting, previous)
    if basis := find_basis(context, meeting.id, previous):
        return keep_printed(context, meeting.id, present, basis, corrections)
    return present


def collect_present(context: Context, meeting: Meeting, previous: Content | None) -> Content:
    """Return the outline as the records and people's cards stand.

    Args:
        previous: The last edition. It supplies who counted and who signs, a secretary whom the
            meeting does not name, the people who have been erased since, and the time zone.
    """
    key = ("minutes outline", meeting, id(previous), context.now)
    # `previous` is kept too, so that Python cannot give its id to another one.
    content, _previous = context.store.load_once(
        key, lambda: (_collect_anew(context, meeting, previous), previous)
    )
    return content


def _collect_anew(context: Context, meeting: Meeting, previous: Content | None) -> Content:
    results = list_results(context, meeting)
    seats = list_roll(context, meeting)
    if meeting.is_remote:
        standing = filter_standing([result.ballot for result in results])
        seats = _mark_voters(seats, [context.store.votes.load_box(each) for each in standing])
    content = compose(context, meeting, previous, results=results, seats=seats)
    return replace(content, dissents=tuple(list_dissents(context, meeting.id, content)))


def compose(
    context: Context,
    meeting: Meeting,
    previous: Content | None,
    *,
    results: Sequence[Result],
    seats: Sequence[Seat],
) -> Content:
    """Return the content with these results and seats, and without dissents. No vote is read.

    Beside a person or an action item, an organisation has the name of its seat, even if it has been
    renamed since.
    """
    body = context.store.bodies.get(meeting.body_id)
    guests = context.store.meetings.list_guests(meeting.id)
    guest_ids = [guest.person_id for guest in guests if guest.is_present]
    roll_names: dict[int | None, str] = {seat.organisation_id: seat.name for seat in seats}
    zone = zone_at(context.app.zone, _dating_moment(meeting))
    if previous and previous.starts_at == meeting.starts_at:
        zone = ZoneInfo(previous.time_zone)
    day = minutes_date(meeting, zone)
    people = _People(context, meeting, seats, roll_names, guest_ids, previous, day=day)

    secretary = people.find_officer(meeting.secretary_id)
    signer_name = None
    counters = None
    if previous:
        secretary = secretary or _find_previous_secretary(context, previous)
        signer_name = previous.signer_name
        counters = previous.counters
    notified_at = _find_notice_time(context, meeting)
    move_notified_at = _find_move_notice_time(context, meeting, MEETING_START_KEY)
    place_notified_at = _find_move_notice_time(context, meeting, MEETING_PLACE_KEY)
    country: str | None = context.app.cluster.get().country
    legal_force = meeting.legal_force or body.terms.legal_force
    if previous and previous.has_clauses:  # later changes of the settings do not reach back
        notified_at = previous.notified_at
        move_notified_at = previous.move_notified_at
        place_notified_at = previous.place_notified_at
        country = previous.country
        legal_force = meeting.legal_force or previous.legal_force
    rule = get_meeting_terms(context, meeting).quorum
    quorums = []
    for version in range(max((seat.roll_version for seat in seats), default=0) + 1):
        voter_count = sum(seat.votes and seat.roll_version <= version for seat in seats)
        quorums.append(quorum_needed(rule, voter_count))

    content = Content(
        format=FORMAT,
        cluster=context.app.cluster_name,
        time_zone=zone.key,
        body=body.name,
        title=meeting.title,
        is_remote=meeting.is_remote,
        starts_at=meeting.starts_at,
        ends_at=_end_time(meeting),
        day=day,
        notified_at=notified_at,
        move_notified_at=move_notified_at,
        place_notified_at=place_notified_at,
        began_at=meeting.began_at,
        ended_at=meeting.ended_at,
        country=country,
        legal_force=legal_force,
        place="" if meeting.lacks_place else meeting.place,
        chair=people.find_officer(meeting.chair_id),
        secretary=secretary,
        signer_name=signer_name,
        counters=counters,
        is_counted_by_system=bool(previous and previous.is_counted_by_system),
        quorum=quorums[-1],
        earlier_quorums=tuple(quorums[:-1]),
        attendance=tuple(_to_attendance(seat, people) for seat in seats),
        guests=people.list_guests(guest_ids),
        sections=_list_sections(context, meeting, results, roll_names, previous),
    )
    return add_resolutions(content, previous, list_final_texts(context, meeting.id))


def list_final_texts(context: Context, meeting_id: int) -> dict[str, str]:
    """Return the signed words of a meeting's typed resolutions that are final, by clause."""
    decisions = context.store.decisions.list_typed(meeting_id)
    return {str(decision.clause): str(decision.text) for decision in decisions}


def _list_sections(
    context: Context,
    meeting: Meeting,
    results: Sequence[Result],
    roll_names: Mapping[int | None, str],
    previous: Content | None,
) -> tuple[MinutedItem, ...]:
    """Return a section for each agenda item; in an absentee vote, only for those with a result."""
    assignments = _list_assignments(context, meeting, roll_names, previous)
    sections = []
    for item in context.store.agenda.list_for(meeting.id):
        item_results = [result for result in results if result.ballot.agenda_item_id == item.id]
        if meeting.is_remote and not item_results:
            continue
        printed_item = replace(item, files="", duration_minutes=None)
        item_assignments = assignments.get(item.id, [])
        sections.append(MinutedItem(printed_item, tuple(item_results), tuple(item_assignments)))
    return tuple(sections)


def _find_previous_secretary(context: Context, previous: Content) -> Participant | None:
    """Return the secretary of the last edition, with the full name if it has been given since."""
    secretary = previous.secretary
    if secretary and secretary.person_id and not is_full_name(secretary.name):
        name = name_person(context, secretary.person_id).name
        return replace(secretary, name=name or secretary.name)
    return secretary


def _find_notice_time(context: Context, meeting: Meeting) -> datetime | None:
    """Return when the notice went out; None if the meeting was recorded after the event."""
    if meeting.called_at is None:
        return None
    return context.store.copies.find_notice_time(Subject.of(meeting), meeting.called_at)


def _find_move_notice_time(context: Context, meeting: Meeting, field: str) -> datetime | None:
    """Return when people were last told of a new start or place, whichever `field` names.

    An edit that was undone before anybody was told is no move, nor is one made before the first
    notice went out or after the event. Nor is the naming of a hall that the notice left open.
    """
    first_notice_at = _find_notice_time(context, meeting)
    if first_notice_at is None:
        return None
    subject = Subject.of(meeting)
    untold = [
        change
        for change in reversed(context.store.changes.list_for(subject))
        if change.field == field and first_notice_at <= change.at < meeting.held_at
    ]
    notified_at = None
    for queued_at, sent_at in context.store.copies.list_correction_times(subject):
        told = [change for change in untold if change.at <= queued_at]
        untold = untold[len(told) :]
        if told and (told[0].is_erased or told[0].old_value not in {None, "", told[-1].new_value}):
            notified_at = sent_at
    return notified_at


def _end_time(meeting: Meeting) -> datetime:
    """Return when an absentee vote was closed if that was early, and otherwise its deadline.

    Votes are refused after the deadline, even if the job that closes the vote runs late.
    """
    if meeting.closed_at and meeting.starts_at <= meeting.closed_at < meeting.ends_at:
        return meeting.closed_at
    return meeting.ends_at


def minutes_date(meeting: Meeting, zone: ZoneInfo) -> date:
    """Return the day on which a meeting began, or the last day of an absentee vote."""
    return _dating_moment(meeting).astimezone(zone).date()


def _dating_moment(meeting: Meeting) -> datetime:
    return _end_time(meeting) if meeting.is_remote else meeting.held_at


def name_person(context: Context, person_id: int) -> Participant:
    """Return a person with only their name, as minutes print it: the full one if it is known."""
    return context.store.minutes.list_participants([person_id])[person_id][None]


def list_results(context: Context, meeting: Meeting) -> list[Result]:
    """Return the counted ballots as they stand, by agenda item, without their voters."""

    def load() -> list[Result]:
        return [_to_result(context, ballot) for ballot in list_minuted_ballots(context, meeting)]

    return list(context.store.load_once(("minutes results", meeting.id), load))


def list_minuted_ballots(context: Context, meeting: Meeting) -> list[Ballot]:
    """Return the ballots that minutes print: those counted, even if cancelled since."""
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    return [ballot for ballot in ballots if ballot.verdict]


def list_dissents(context: Context, meeting_id: int, content: Content) -> list[Dissent]:
    """Return the dissents to the content's results and items as they stand now.

    One to typed resolutions stays even if they are gone, since they may only have been moved.
    """
    ballot_ids = {result.ballot.id for result in content.results}
    item_ids = {section.item.id for section in content.sections}
    dissents = []
    for dissent in context.store.dissents.list_for_meeting(meeting_id):
        if dissent.ballot_id in ballot_ids or dissent.agenda_item_id in item_ids:
            dissents.append(dissent)
    return dissents


def with_current_dissents(context: Context, meeting_id: int, content: Content) -> Content:
    """Return the content for a message after the issue, which must say what the card says."""
    return replace(content, dissents=tuple(list_dissents(context, meeting_id, content)))


def fingerprint(content: Content, dissents: Sequence[Dissent]) -> int:
    """Return a number for what a signer is shown, which the Sign button carries.

    It changes when a dissent is added, reworded or withdrawn. It also covers typed resolutions and
    long texts, so that a button under a shortened message does not sign. Any change to the formula
    stops the Sign buttons that are already sent or queued.
    """
    shown: list[object] = []
    for dissent in dissents:
        shown.append((dissent.ballot_id, dissent.organisation_id, dissent.text))
        if len(dissent.text) > _LONG_TEXT_CHARS:
            shown.append(dissent.text)
    for section in content.sections:
        if section.item.decided:
            shown.append(section.item.decided)
    for result in content.results:
        if len(result.ballot.question) > _LONG_TEXT_CHARS:
            shown.append(result.ballot.question)
    return crc32(repr(shown).encode())


def with_voters(context: Context, outline: Content) -> Content:
    """Add to each result its roll, its hall and its named votes, which the Word file prints."""
    sections = []
    for section in outline.sections:
        results = tuple(_add_voters(context, result) for result in section.results)
        sections.append(replace(section, results=results))
    return replace(outline, sections=tuple(sections))


def _add_voters(context: Context, result: Result) -> Result:
    box = context.store.votes.load_box(result.ballot)
    present_ids = tuple(sorted(entry.organisation_id for entry in box.roll if entry.is_present))
    roll_ids = tuple(sorted(entry.organisation_id for entry in box.roll))
    votes = _list_named_votes(result.ballot, box)
    return replace(result, votes=votes, present_ids=present_ids, roll_ids=roll_ids)


def _to_result(context: Context, ballot: Ballot) -> Result:
    summary = get_summary(context, ballot)
    outcome = summary.outcome
    own_count = 0
    if not outcome.is_withheld:
        own_count = summary.own_count

    earlier_rounds = list_earlier_rounds(context, ballot)
    earlier_winners = []
    for earlier in filter_standing(earlier_rounds):
        winners = winning_options(earlier, count(context, earlier))
        earlier_winners += [option.title for option in winners]

    return Result(
        replace(ballot, final_at=None, file_sha256=summary.file_sha256, mismatches=None),
        replace(outcome, pairwise={}),
        left_out=tuple(context.store.votes.list_left_out_names(ballot.id)),
        own_count=own_count,
        round_number=len(earlier_rounds) + 1,
        earlier_winners=tuple(earlier_winners),
        earlier_round=_find_earlier_round(context, ballot),
        elected_body=_name_elected_body(context, ballot),
    )


def _name_elected_body(context: Context, ballot: Ballot) -> str | None:
    if not ballot.is_election or ballot.is_procedural or ballot.subject_id is None:
        return None
    return context.store.bodies.get(ballot.subject_id).name


def _find_earlier_round(context: Context, ballot: Ballot) -> EarlierRound | None:
    if ballot.previous_id is None:
        return None
    previous = context.store.ballots.get(ballot.previous_id)
    if previous.meeting_id == ballot.meeting_id:
        return None
    edition = context.store.minutes.find_latest(previous.meeting_id)
    if edition is None:
        return EarlierRound(decision_date(context, previous), minutes_number=None)
    return EarlierRound(context.store.minutes.load_content(edition).day, edition.number)


def _list_named_votes(ballot: Ballot, box: BallotBox) -> tuple[NamedVote, ...]:
    """Return what each voter that voted or was in the hall did; nothing if it names nobody."""
    if not ballot.names_voters:
        return ()
    votes = []
    for entry in box.voters:
        vote = box.votes.get(entry.organisation_id)
        if vote:
            votes.append(
                NamedVote(entry.organisation_id, entry.name, vote.choice, vote.source, vote.at)
            )
        elif entry.is_present:
            votes.append(NamedVote(entry.organisation_id, entry.name, choice=None, source=None))
    return tuple(votes)


def _mark_voters(seats: Sequence[Seat], boxes: Sequence[BallotBox]) -> list[Seat]:
    """Return the seats of an absentee vote: its rolls, with those who voted as present."""
    if not boxes:
        return [seat for seat in seats if seat.votes]
    voters = {}
    for box in boxes:
        for entry in box.roll:
            voters[entry.organisation_id] = Seat(entry.organisation_id, entry.name, votes=True)
    for box in boxes:
        for vote in box.votes.values():
            seat = replace(voters[vote.organisation_id], is_present=True)
            if vote.source.is_pressed:
                seat = replace(seat, attendee_id=vote.person_id)
            voters[vote.organisation_id] = seat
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
        is_online=seat.is_present and seat.is_online,
        has_left=seat.has_left,
        is_entered=seat.is_entered,
        roll_version=seat.roll_version,
    )


def _list_assignments(
    context: Context,
    meeting: Meeting,
    roll_names: Mapping[int | None, str],
    previous: Content | None,
) -> dict[int, list[Assignment]]:
    """Return the action items by agenda item id."""
    printed: dict[int | None, Assignment] = {}
    for section in previous.sections if previous else ():
        printed |= {assignment.action_item_id: assignment for assignment in section.assignments}

    by_item: dict[int, list[Assignment]] = {}
    for action_item in context.store.action_items.list_for_meeting(meeting.id):
        assignment = Assignment(
            action_item.text,
            _name_assignee(action_item, roll_names),
            action_item.due,
            action_item.id,
            action_item.organisation_id,
            action_item.person_id,
        )
        earlier = printed.get(action_item.id)
        if earlier and _has_passed_to_successor(context, earlier, assignment):
            assignment = replace(assignment, assignee=earlier.assignee, person_id=earlier.person_id)
        by_item.setdefault(action_item.agenda_item_id or 0, []).append(assignment)
    return by_item


def _has_passed_to_successor(context: Context, earlier: Assignment, later: Assignment) -> bool:
    """Return whether the person to whom an item was given has left the organisation that has it.

    That happened after the meeting, so its minutes go on naming them.
    """
    if earlier.person_id is None or earlier.person_id == later.person_id:
        return False
    if later.organisation_id is None or later.organisation_id != earlier.organisation_id:
        return False
    listings = filter_representatives(context.store.listings.list_for_person(earlier.person_id))
    return all(listing.organisation_id != later.organisation_id for listing in listings)


def _name_assignee(action_item: ActionItem, roll_names: Mapping[int | None, str]) -> str | None:
    """Return "person, organisation", or a dash if it has neither; None if it is for everybody."""
    if action_item.is_for_everybody:
        return None
    organisation = roll_names.get(action_item.organisation_id, action_item.organisation)
    return join_filled(", ", (action_item.person, organisation)) or "—"


class _People:
    """Names the people of a meeting with one query. One who was erased stays as last printed."""

    def __init__(
        self,
        context: Context,
        meeting: Meeting,
        seats: Sequence[Seat],
        roll_names: Mapping[int | None, str],
        guest_ids: Sequence[int],
        previous: Content | None,
        *,
        day: date,
    ) -> None:
        self._day = day
        self._printed_attendance = previous.attendance if previous else ()
        self._roll_names = roll_names
        self._printed = previous.people if previous else {}
        self._printed_guests = previous.guests if previous else ()
        attendee_ids = [seat.attendee_id for seat in seats]
        ids = [meeting.chair_id, meeting.secretary_id, *guest_ids, *attendee_ids, *self._printed]
        person_ids = {person_id for person_id in ids if person_id}
        # {person id: {id of one of their organisations, or None: how they are named for it}}
        self._roles = context.store.minutes.list_participants(person_ids)
        self._attended_for = {seat.attendee_id: seat.organisation_id for seat in seats}

    def find_attendee(self, person_id: int, organisation_id: int | None) -> Participant | None:
        roles = self._roles[person_id]
        person = roles.get(organisation_id, roles[None])
        if not person.name:
            return self._printed.get(person_id)
        if person.power and person.power.issued and person.power.issued > self._day:
            # It was renewed after the meeting, so it is not the one by which they acted there.
            person = replace(person, power=self._find_printed_power(person_id, organisation_id))
        if person.organisation and organisation_id in self._roll_names:
            return replace(person, organisation=self._roll_names[organisation_id])
        return person

    def _find_printed_power(
        self, person_id: int, organisation_id: int | None
    ) -> PowerOfAttorney | None:
        attendees = {each.organisation_id: each.attendee for each in self._printed_attendance}
        printed = attendees.get(organisation_id or 0)
        return printed.power if printed and printed.person_id == person_id else None

    def find_officer(self, person_id: int | None) -> Participant | None:
        """Name a person with the organisation for which they came, or else with their first one."""
        if person_id is None:
            return None
        first_organisation_id = next(iter(self._roles[person_id]))
        organisation_id = self._attended_for.get(person_id, first_organisation_id)
        return self.find_attendee(person_id, organisation_id)

    def list_guests(self, person_ids: Sequence[int]) -> tuple[Participant, ...]:
        """Name the guests in the same way as officers, leaving out any whose name is unknown."""
        guests = [self.find_officer(person_id) for person_id in person_ids]
        for printed in self._printed_guests:  # an erasure also strikes a guest off the list
            if printed.person_id and not self._roles[printed.person_id][None].name:
                guests.append(printed)
        return tuple(dict.fromkeys(guest for guest in guests if guest))
