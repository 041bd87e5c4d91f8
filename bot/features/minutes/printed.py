"""Keeps in a new edition what the minutes have already printed (product rule 3).

An edition is *settled* once it is signed, or if it needs no signature. From then on only the
meeting's own records reach a new edition. People's cards, action items, names and settings go on
changing for years, and that says nothing about the meeting.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import partial

from bot.features.minutes.models import Assignment, Content, MinutedItem, Participant, Result
from bot.framework.request import Context

Role = tuple[int | None, int | None]
"""The id of the organisation for which somebody came, or None for an office, and their own id."""


@dataclass(frozen=True, kw_only=True)
class Corrections:
    """What the issuer changes of that which would otherwise stay as printed."""

    takes_cards: bool | None = None
    """Whether positions and powers of attorney come from the cards, or from the settled edition.

    None keeps the choice that was made for the last edition.
    """
    takes_action_items: bool = False
    """Whether action items are printed as they now stand."""
    full_names: Mapping[int, str] = field(default_factory=dict)
    """The names that were typed for officers, by person id."""
    mend: Callable[[str], str] = str
    """Replaces words in a text."""


NO_CORRECTIONS = Corrections()


def find_basis(context: Context, meeting_id: int, previous: Content | None) -> Content | None:
    """Return the settled edition with what staff have corrected since; None if none is settled."""
    if previous is None or previous.is_based_on_settled:
        return previous
    return load_settled(context, meeting_id)


def load_settled(context: Context, meeting_id: int) -> Content | None:
    edition = context.store.minutes.find_last_settled(meeting_id)
    return context.store.minutes.load_content(edition) if edition else None


def keep_printed(
    context: Context,
    meeting_id: int,
    present: Content,
    basis: Content,
    corrections: Corrections = NO_CORRECTIONS,
) -> Content:
    """Return the present content with all that is no record of the meeting as `basis` has it."""
    joined_ids = context.store.minutes.list_joined_ids()
    printed_people = index_people(basis, joined_ids)
    credentials: Mapping[Role, Participant] = {}
    if corrections.takes_cards:
        credentials = index_people(present, joined_ids)
    elif corrections.takes_cards is False:
        credentials = index_people(load_settled(context, meeting_id) or basis, joined_ids)

    def keep_person(organisation_id: int | None, person: Participant) -> Participant:
        role = (organisation_id, joined_ids.get(person.person_id, person.person_id))
        printed = printed_people.get(role)
        if printed is None:
            return person
        name = corrections.full_names.get(person.person_id or 0, printed.name)
        kept = credentials.get(role, printed)
        return replace(
            kept,
            person_id=person.person_id,
            name=name and corrections.mend(name),
            position=kept.position and corrections.mend(kept.position),
        )

    printed_sections = {section.item.id: section for section in basis.sections}
    sections = []
    for section in present.sections:
        earlier = printed_sections.get(section.item.id, MinutedItem(section.item))
        results = tuple(_keep_references(result, earlier) for result in section.results)
        assignments = _keep_assignments(section, earlier, corrections)
        sections.append(replace(section, results=results, assignments=assignments))
    return replace(
        _map_people(present, keep_person),
        cluster=basis.cluster,
        body=basis.body,
        time_zone=basis.time_zone,
        day=basis.day,
        sections=tuple(sections),
        is_based_on_settled=True,
    )


def index_people(content: Content, joined_ids: Mapping[int | None, int]) -> dict[Role, Participant]:
    """Return the people as they are printed, without those whose name was only typed.

    An attendee is also found as an officer, and an officer as an attendee of their organisation.

    Args:
        joined_ids: The present id of each person whose two accounts have been joined.
    """
    attendees = [(each.organisation_id, each.attendee) for each in content.attendance]
    others = filter(None, (content.chair, content.secretary, *content.guests))
    as_others: list[tuple[int | None, Participant | None]] = []
    as_printed: list[tuple[int | None, Participant | None]] = [*attendees]
    for other in others:
        as_printed.append((None, other))
        as_others.append((other.organisation_id, other))
    as_others += [(None, attendee) for _organisation_id, attendee in attendees]

    people: dict[Role, Participant] = {}
    for organisation_id, person in (*as_others, *as_printed):  # the later entry wins
        if person and person.person_id:
            people[organisation_id, joined_ids.get(person.person_id, person.person_id)] = person
    return people


def _map_people(
    content: Content, change: Callable[[int | None, Participant], Participant]
) -> Content:
    """Return the content with each person changed, given the organisation that they came for."""
    change_officer = partial(change, None)
    attendance = [
        replace(each, attendee=each.attendee and change(each.organisation_id, each.attendee))
        for each in content.attendance
    ]
    return replace(
        content,
        chair=content.chair and change_officer(content.chair),
        secretary=content.secretary and change_officer(content.secretary),
        attendance=tuple(attendance),
        guests=tuple(map(change_officer, content.guests)),
    )


def _keep_references(result: Result, earlier: MinutedItem) -> Result:
    """Keep the name of the body that a ballot filled, and the reference to its earlier round."""
    for printed in earlier.results:
        if printed.ballot.id == result.ballot.id:
            return replace(
                result, elected_body=printed.elected_body, earlier_round=printed.earlier_round
            )
    return result


def _keep_assignments(
    section: MinutedItem, earlier: MinutedItem, corrections: Corrections
) -> tuple[Assignment, ...]:
    """Return the action items as they were printed, and those that have been added since."""
    printed = {each.action_item_id: each for each in earlier.assignments}
    if corrections.takes_action_items:
        return tuple(
            _keep_assignee(each, printed.get(each.action_item_id)) for each in section.assignments
        )
    mend = corrections.mend
    kept = [
        replace(each, text=mend(each.text), assignee=each.assignee and mend(each.assignee))
        for each in earlier.assignments
    ]
    if None not in printed:  # without their ids, the printed ones cannot be told from new ones
        kept += [each for each in section.assignments if each.action_item_id not in printed]
    return tuple(kept)


def _keep_assignee(assignment: Assignment, printed: Assignment | None) -> Assignment:
    """Keep the name under which the same assignee was printed."""
    if printed and printed.assignee_ids == assignment.assignee_ids:
        return replace(assignment, assignee=printed.assignee)
    return assignment
