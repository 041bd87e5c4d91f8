"""The signatures that are expected, among the coming events of staff."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_question
from bot.features.minutes import services
from bot.features.minutes.content import name_person
from bot.features.minutes.state import load_state
from bot.framework.dates import local_day
from bot.framework.feature import Overview
from bot.framework.request import Request
from bot.framework.screen import Row, Text, joined


def build_overview(request: Request) -> Overview:
    """List the minutes whose signer still has time. After that they become a task."""
    if not request.actor.is_organiser:
        return Overview()
    coming = []
    for meeting in request.store.minutes.list_unfinished_meetings():
        edition = request.store.minutes.find_latest(meeting.id)
        if edition is None or edition.asked_id is None:
            continue
        due_at = services.signature_due_at(request, edition)
        if due_at <= request.now:
            continue
        if not services.is_asked_to_sign(request, load_state(request, meeting), edition.asked_id):
            continue
        signer = Text.of("minutes-coming-signer", name=name_person(request, edition.asked_id).name)
        detail = joined(show_question(meeting.title), signer)
        row = Row(Text("minutes-coming"), [detail], link=callbacks.ShowMinutes(meeting.id))
        coming.append((local_day(request, due_at), row))
    return Overview(coming=coming)
