"""Tells whoever is about to outdate issued minutes, by whatever button or form (product rule 3)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

from bot.features.assembly.models import Meeting
from bot.features.minutes.differences import name_topics
from bot.features.minutes.models import Topic
from bot.features.minutes.state import find_differences
from bot.features.minutes.views import title
from bot.framework.policies import ObjectIds
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.screen import Text


def watch_minutes(request: Request, objects: ObjectIds) -> Callable[[], list[Text]] | None:
    """Note how the minutes that an action may reach stand; see `Feature.watches`.

    Those are all unsigned minutes of meetings that the user runs, and those of the meeting that the
    action names, even if they are signed. An action on a listing may reach any unsigned minutes,
    whoever takes it: members edit their own positions and powers of attorney.
    """
    person_id = request.actor.person_id
    if person_id is None:
        return None
    meetings = request.store.minutes.list_meetings_to_watch(
        officer_id=person_id,
        reaches_all=request.actor.is_organiser or "listing" in objects,
        meeting_id=objects.get("meeting", 0),
        agenda_item_id=objects.get("agenda_item", 0),
        ballot_id=objects.get("ballot", 0),
    )
    if not meetings:
        return None
    before = {meeting.id: find_differences(request, meeting) for meeting in meetings}
    return partial(_list_consequences, request, before)


def _list_consequences(request: Request, before: Mapping[int, tuple[Topic, ...]]) -> list[Text]:
    consequences = []
    for meeting_id, old_topics in before.items():
        meeting = request.store.meetings.get(meeting_id)
        topics = find_differences(request, meeting)
        if topics != old_topics:  # whoever was asked to sign sees why she cannot, or that she can
            request.redraw_cards(Subject("minutes", meeting_id))
        if consequence := _describe(request, meeting, old_topics, topics):
            consequences.append(consequence)
    return consequences


def _describe(
    request: Request, meeting: Meeting, old_topics: tuple[Topic, ...], topics: tuple[Topic, ...]
) -> Text | None:
    edition = request.store.minutes.get_latest(meeting.id)
    minutes = title(edition, request.store.minutes.load_content(edition).day)
    if meeting.cancel_reason:
        return Text.of("minutes-will-be-void", minutes=minutes)
    new_topics = tuple(topic for topic in topics if topic not in old_topics)
    if not new_topics:
        return None
    if not edition.awaits_signature:
        return Text.of("minutes-will-keep", minutes=minutes, topics=name_topics(new_topics))
    if old_topics:  # they are outdated already
        return None
    return Text.of("minutes-will-be-outdated", minutes=minutes, topics=name_topics(new_topics))
