"""Whom the issue form offers and proposes as the chair.

A meeting's chair may sign its minutes. So the form offers only those who could sign anyway, and to
staff also people whom they could name on the meeting's card. The chair of an absentee vote is only
a name in the minutes, and gains no right.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import Meeting
from bot.features.minutes import signers
from bot.features.minutes.models import Content
from bot.features.minutes.state import MinutesState
from bot.framework.request import Context


def list_candidates(context: Context, meeting: Meeting, content: Content) -> dict[int, str]:
    """Return {id: label} of those whom the user can name, beginning with the present chair."""
    labels = {}
    if meeting.chair_id:
        labels[meeting.chair_id] = "—"  # somebody who has been erased
        if content.chair and content.chair.name:
            labels[meeting.chair_id] = content.chair.name
    representatives = signers.list_representatives(context, content)
    labels.update(signers.label_representatives(context, representatives))
    if context.actor_id not in context.store.organisers.list_ids():
        return labels

    present_ids = _list_present_ids(content)
    others = []
    for person in context.store.meetings.list_possible_officers():
        if meeting.is_remote:
            is_offered = person.is_insider
        else:
            was_there = person.id in present_ids or person.id == context.actor_id
            is_offered = was_there and (person.is_insider or person.is_guest)
        if is_offered:
            others.append(person)
    names = context.store.minutes.list_participants([person.id for person in others])
    for person in others:
        name = names[person.id][None].name
        labels.setdefault(person.id, signers.label(name, person.organisation))
    return labels


def _list_present_ids(content: Content) -> set[int | None]:
    """Return the attendees and guests of a meeting."""
    ids = {guest.person_id for guest in content.guests}
    for attendance in content.attendance:
        if attendance.attendee:
            ids.add(attendance.attendee.person_id)
    return ids


def propose(context: Context, state: MinutesState, content: Content) -> int | None:
    """Return the id of the chair with whom the form opens.

    Without a named chair, that is whoever the body's signed minutes named last, if they can still
    be chosen and, at a meeting, were there. Nobody is proposed once an issuer has left the blank.
    """
    meeting = state.meeting
    if meeting.chair_id:
        return meeting.chair_id
    if state.edition and state.edition.issued_by:
        return None
    chair_id = _find_last_chair_id(context, meeting.body_id)
    if chair_id not in list_candidates(context, meeting, content):
        return None
    if meeting.is_remote or chair_id in _list_present_ids(content):
        return chair_id
    return None


def _find_last_chair_id(context: Context, body_id: int) -> int | None:
    for edition, content in reversed(context.store.minutes.list_valid()):
        if edition.body_id == body_id and edition.is_signed and content.chair:
            return content.chair.person_id
    return None


def save(context: Context, meeting: Meeting, chair_id: int | None) -> Meeting:
    """Store the chair whom the issuer has chosen, and return the meeting with them."""
    if chair_id == meeting.chair_id:
        return meeting
    meeting = replace(meeting, chair_id=chair_id)
    context.store.meetings.update(meeting)
    if chair_id:
        context.audit("chair named", meeting=meeting.id, person=chair_id)
    else:
        context.audit("chair removed", meeting=meeting.id)
    return meeting
