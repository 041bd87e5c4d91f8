"""The wording and links that all parts of the assembly share."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.models import Body, Meeting
from bot.framework.callbacks import Callback
from bot.framework.screen import Text


def body_name(body: Body) -> str | Text:
    return body.name or Text("body-assembly")


def show_meeting(meeting: Meeting) -> Callback:
    """Return the callback of the card of a meeting or an absentee vote."""
    if meeting.is_remote:
        return callbacks.ShowAbsenteeVote(meeting.id)
    return callbacks.ShowMeeting(meeting.id)
