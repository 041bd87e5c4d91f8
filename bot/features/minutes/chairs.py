"""Whom the issue form offers as the chair and the secretary.

A meeting's chair may sign its minutes. So the form offers only those who could sign anyway, and to
staff also people whom they could name on the meeting's card. The chair of an absentee vote is only
a name in the minutes, and gains no right.
"""

from __future__ import annotations

from bot.features.assembly.models import Meeting
from bot.features.minutes import signers
from bot.features.minutes.models import Content
from bot.framework.forms.questions import in_user_language
from bot.framework.request import Context
from bot.framework.screen import Text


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


def list_chairs(context: Context, meeting: Meeting, content: Content) -> dict[int, str]:
    """Return `list_candidates`, with those who are not checked in marked so and put last.

    They stay on offer because a check-in names only one person of an organisation. The meeting's
    own chair, who need not check in, is marked too but stays first.
    """
    labels = list_candidates(context, meeting, content)
    if meeting.is_remote:
        return labels
    present_ids = _list_present_ids(content) | {context.actor_id}
    for person_id in list(labels):
        if person_id not in present_ids:
            label = Text.of("minutes-not-checked-in", name=labels.pop(person_id))
            labels[person_id] = in_user_language(context, label)
    if meeting.chair_id:
        return {meeting.chair_id: labels[meeting.chair_id], **labels}
    return labels


def _list_present_ids(content: Content) -> set[int | None]:
    """Return the attendees and guests of a meeting."""
    ids = {guest.person_id for guest in content.guests}
    for attendance in content.attendance:
        if attendance.attendee:
            ids.add(attendance.attendee.person_id)
    return ids


def save_officers(context: Context, old: Meeting, meeting: Meeting) -> None:
    """Store the chair and the secretary whom the issuer has chosen."""
    context.store.meetings.update(meeting)
    if meeting.secretary_id != old.secretary_id:
        context.audit("secretary named", meeting=meeting.id, person=meeting.secretary_id)
    if meeting.chair_id == old.chair_id:
        return
    if meeting.chair_id:
        context.audit("chair named", meeting=meeting.id, person=meeting.chair_id)
    else:
        context.audit("chair removed", meeting=meeting.id)
