"""Says in people's words what a scheduled job that failed was meant to do, and to which record."""

from __future__ import annotations

from dataclasses import dataclass

from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

TYPE_IN_KEY = "*"
"""The `record_type` of a job for records of any type, whose key is a `Subject.key`."""


@dataclass(frozen=True)
class Description:
    """How to describe one kind of job."""

    action: Text
    """What the job does."""
    record_type: str = ""
    """The type of the record whose id begins the job's key; "" if it is about no single record."""


DESCRIPTIONS = {
    "catch up with absentee votes": Description(Text("failed-job-send-votes-to-newcomers")),
    "close meeting": Description(Text("failed-job-close-meeting"), "meeting"),
    "close poll": Description(Text("failed-job-close-poll"), "poll"),
    "invite to meeting": Description(Text("failed-job-invite"), "meeting"),
    "notify of action items": Description(Text("failed-job-tell-action-items")),
    "notify of changes": Description(Text("failed-job-tell-changes"), TYPE_IN_KEY),
    "notify of entered votes": Description(Text("failed-job-tell-entered-votes"), "absentee_vote"),
    "notify of inbox item": Description(Text("failed-job-tell-inbox-item"), "inbox_item"),
    "notify of restore": Description(Text("failed-job-tell-restore")),
    "notify of review deadline": Description(Text("failed-job-tell-review-deadline"), "review"),
    "open absentee vote": Description(Text("failed-job-open-vote"), "absentee_vote"),
    "queue weekly notes": Description(Text("failed-job-weekly-note")),
    "refresh poll": Description(Text("failed-job-update-copies"), "poll"),
    "remind of meeting": Description(Text("failed-job-remind-of-meeting"), "meeting"),
    "remind of milestones": Description(Text("failed-job-tell-action-items")),
    "remind of minutes": Description(Text("failed-job-remind-of-minutes"), "meeting"),
    "remind of request": Description(Text("failed-job-remind-of-request"), TYPE_IN_KEY),
    "send absentee result": Description(Text("failed-job-tell-result"), "absentee_vote"),
    "send announcement": Description(Text("failed-job-send-announcement"), "announcement"),
    "take scan of minutes": Description(Text("failed-job-take-scan"), "meeting"),
    "update copies": Description(Text("failed-job-update-copies"), TYPE_IN_KEY),
    "update figure request members": Description(
        Text("failed-job-send-figure-request"), "figure_request"
    ),
    "update owners of action items": Description(Text("failed-job-update-owners")),
    "update poll members": Description(Text("failed-job-send-poll"), "poll"),
    "update posts": Description(Text("failed-job-update-posts"), TYPE_IN_KEY),
    "warn of power of attorney": Description(Text("failed-job-warn-of-power"), "listing"),
    "watch absentee vote": Description(Text("failed-job-close-vote"), "absentee_vote"),
}
"""By kind of job. Kinds are stored names, so they never change. A test checks that all are here."""

_UNKNOWN = Description(Text("failed-job-unknown"))


def describe(context: Context, kind: str, key: str) -> Text:
    """Return a line such as "Remind of the meeting: General meeting"."""
    description = DESCRIPTIONS.get(kind, _UNKNOWN)
    if not description.record_type:
        return description.action
    try:
        title = _find_title(context, _parse_subject(description, key))
    except (Refusal, ValueError, LookupError, TypeError):  # a damaged record may be why it failed
        return description.action
    if title is None:
        return Text.of("failed-job-about-deleted", action=description.action)
    return Text.of("failed-job-about", action=description.action, title=title)


def _parse_subject(description: Description, key: str) -> Subject:
    if description.record_type == TYPE_IN_KEY:
        return Subject.from_key(key)
    return Subject.from_key(f"{description.record_type}:{key}")


def _find_title(context: Context, subject: Subject) -> str | Text | None:
    """Return the record's title, or None if it has been deleted."""
    record_type = context.app.features.record_types[subject.type]
    record = record_type.load(context, subject.id)
    if record is not None:
        return record_type.title(record)
    if subject.type == "meeting":  # an absentee vote has minutes too, and shares its ids
        return _find_title(context, Subject("absentee_vote", subject.id))
    return None
