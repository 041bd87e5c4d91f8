"""The wording and links that all parts of the assembly share."""

from __future__ import annotations

import re

from bot.features.assembly import callbacks
from bot.features.assembly.models import Body, Meeting
from bot.framework.callbacks import Callback
from bot.framework.screen import Text
from bot.lib.vocabulary.ballots import UNDECLINED_BODY_PATTERN


def body_name(body: Body) -> str | Text:
    return body.name or Text("body-assembly")


def show_meeting(meeting: Meeting) -> Callback:
    """Return the callback of the card of a meeting or an absentee vote."""
    if meeting.is_remote:
        return callbacks.ShowAbsenteeVote(meeting.id)
    return callbacks.ShowMeeting(meeting.id)


def body_as_object(name: str) -> Text:
    """Return a body's name as it stands after "to elect".

    Names are never declined. So Russian has it plainly only if it needs no other ending there, as
    in «избрать совет кластера», and otherwise in quotes after the word for "body".
    """
    quoted = Text.of("body-in-quotes", name=name)
    if not re.match(UNDECLINED_BODY_PATTERN, name):
        return quoted
    return Text.of("in-own-language", ru=name[0].lower() + name[1:], en=quoted)
