"""The announcement model and checks of its state."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.announcements.composing.rules import AudienceScope, Importance, Topic
from bot.refusal import Refusal


class AnnouncementState(StrEnum):
    DRAFT = "composed"
    SCHEDULED = "planned"
    SENT = "sent"
    """Sending has started; messages may still be queued."""
    WITHDRAWN = "withdrawn"
    DISCARDED = "dropped"


@dataclass(frozen=True)
class Announcement:
    """A message that staff broadcast to the representatives of participants."""

    id: int
    html: str
    """The text as sanitised Telegram HTML."""
    file: str
    """Attachments in the format of `Screen.attachments`, separated by spaces; "" for none."""
    audience: AudienceScope | None
    """None until the audience is chosen."""
    cluster_role: str
    """The addressed role if the audience is ROLE, otherwise ""."""
    selected_count: int
    """Number of selected organisations. List queries leave it at 0."""
    version: int
    """Incremented by each change of text, audience or options."""
    state: AnnouncementState
    sender_id: int
    """The person who sent or scheduled it; until then, its author."""
    due_at: datetime | None = None
    """The scheduled send time; None in any other state."""
    sent_at: datetime | None = None
    withdrawn_at: datetime | None = None
    voting_only: bool = False
    """Whether only voting representatives of voting organisations receive it."""
    corrected_at: datetime | None = None
    asks_acknowledgement: bool = False
    stopped_at: datetime | None = None
    """When sending was stopped and the queued messages were cancelled."""
    importance: Importance = Importance.NORMAL
    topic: Topic = Topic.GENERAL
    opens_at: datetime | None = None
    """End of the quiet hours for which delivery was held; None if it was not held."""
    meant_for: datetime | None = None
    """The originally scheduled time, set only if it was sent late."""

    @property
    def number(self) -> str:
        """The id as a string, so that it is displayed without thousands separators."""
        return str(self.id)

    @property
    def is_for_all_members(self) -> bool:
        """Whether it went to everybody and still stands, so that later members may read it."""
        return (
            self.state is AnnouncementState.SENT
            and self.audience is AudienceScope.EVERYBODY
            and not self.voting_only
            and self.stopped_at is None
        )


def check_is_draft(announcement: Announcement) -> None:
    """Raise Refusal unless the announcement is a draft: neither scheduled nor sent."""
    if announcement.state is AnnouncementState.SCHEDULED:
        raise Refusal("announcements-is-planned")
    if announcement.state is not AnnouncementState.DRAFT:
        raise Refusal("announcements-already-sent")


def check_is_unsent(announcement: Announcement) -> None:
    """Raise Refusal unless the announcement is a draft or scheduled."""
    if announcement.state not in {AnnouncementState.DRAFT, AnnouncementState.SCHEDULED}:
        raise Refusal("announcements-already-sent")
