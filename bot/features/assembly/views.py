"""The wording and links that all parts of the assembly share."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.models import (
    AgendaItem,
    Body,
    Meeting,
    MeetingStage,
)
from bot.framework.callbacks import Callback
from bot.framework.request import Context
from bot.framework.screen import (
    Callout,
    Icon,
    Linkified,
    Meta,
    Status,
    Text,
    by_channel,
)
from bot.lib.vocabulary.ballots import UNDECLINED_BODY_PATTERN


def covering_text(meeting: Meeting) -> Text | None:
    """Return the covering text of a meeting or an absentee vote; None unless staff typed one."""
    if not meeting.covering_text:
        return None
    return Text.of("as-is", text=Linkified(meeting.covering_text))


def body_name(body: Body) -> str | Text:
    return body.name or Text("body-assembly")


def as_named_at(meeting: Meeting, body: Body) -> Body:
    """Return a meeting's body under the name that its minutes have fixed, if they are issued."""
    return replace(body, name=meeting.minutes_body or body.name)


def load_named_body(context: Context, meeting: Meeting) -> Body:
    """Return a meeting's body for showing; see `as_named_at`."""
    return as_named_at(meeting, context.store.bodies.get(meeting.body_id))


def meeting_status(meeting: Meeting, now: datetime) -> Status | None:
    """Return the state of a meeting; None while it is still to come."""
    if meeting.cancel_reason:
        return Status(Text("meeting-status-cancelled"))
    stage = meeting.stage(now)
    if stage is MeetingStage.AFTER:
        return Status(Text("meeting-status-over"))
    if stage is MeetingStage.BEFORE:
        return None
    if now < meeting.starts_at and not meeting.began_at:
        return Status(Text("meeting-status-check-in"), "active")
    return Status(Text("meeting-status-running"), "active")


def card_status(meeting: Meeting, now: datetime) -> Status | None:
    """Return `meeting_status` for a heading. In a chat, the current item shows that it runs."""
    status = meeting_status(meeting, now)
    if status and status.tone == "active":
        return Status(by_channel(elsewhere=status.text), status.tone)
    return status


def name_meeting(meeting: Meeting) -> Meta:
    """Return the second line of a chat screen that a page shows as a part of the meeting."""
    return Meta(Icon.CALENDAR, by_channel(chat=meeting.title))


def speaker_meta(item: AgendaItem) -> list[Meta]:
    """Return who presents an agenda item, for under its title; nothing if nobody is named."""
    if not item.speaker:
        return []
    return [Meta(Icon.PERSON, Text.of("item-speaker", name=item.speaker))]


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


def sentences(*texts: Text | None) -> Text | None:
    """Return the texts that are not None, separated by spaces; None if there are none."""
    paragraph = None
    for text in texts:
        if paragraph is None:
            paragraph = text
        elif text is not None:
            paragraph = Text.of("ballot-sentences", first=paragraph, second=text)
    return paragraph


def join_texts(texts: Iterable[Text], key: str = "minutes-semicolon") -> Text:
    """Join at least one text, by default with semicolons, since titles may contain commas.

    The message `key` joins two of them, `first` and `second`.
    """
    items = list(texts)
    if len(items) <= 1:
        return items[0]
    middle = len(items) // 2  # halving keeps the nesting shallow for a long list
    return Text.of(
        key, first=join_texts(items[:middle], key), second=join_texts(items[middle:], key)
    )


def altered_callout() -> Callout:
    """Return what stands in place of a verdict while a ballot has `mismatches`."""
    return Callout("bad", Text("ballot-altered-title"), text=Text("ballot-altered"))


def describe_unnamed(organisations: list[str], limit: int = 3) -> Text:
    """Name the first few organisations whose attendee is unknown, and count the others."""
    names = ", ".join(organisations[:limit])
    return Text.of("attendance-unnamed", names=names, others=len(organisations[limit:]))
