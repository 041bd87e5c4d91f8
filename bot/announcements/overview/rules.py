"""An announcement: what it says, whom it is for, and where it stands."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.announcements.composing.rules import Importance, Scope, Topic
from bot.refusal import Refusal


class State(StrEnum):
    COMPOSED = "composed"
    PLANNED = "planned"
    SENT = "sent"
    WITHDRAWN = "withdrawn"
    DROPPED = "dropped"


@dataclass(frozen=True)
class Announcement:
    """A text as Telegram HTML, perhaps with files, and an audience (None until it is chosen).

    `version` grows with every change of text or audience. `by` is the row of the person who wrote
    it, later of the one who sent or planned it. `chosen` counts the chosen organisations. Unsent
    messages were cancelled at `stopped_at`. What
    was sent in quiet hours reaches people who keep them at `opens_at`. One that went out late was
    `meant_for` an earlier moment.
    """

    id: int
    html: str
    file: str
    audience: Scope | None
    cluster_role: str
    chosen: int
    version: int
    state: State
    by: int
    due_at: datetime | None = None
    sent_at: datetime | None = None
    withdrawn_at: datetime | None = None
    voting_only: bool = False
    corrected_at: datetime | None = None
    asks_acknowledgement: bool = False
    stopped_at: datetime | None = None
    importance: Importance = Importance.NORMAL
    topic: Topic = Topic.GENERAL
    opens_at: datetime | None = None
    meant_for: datetime | None = None

    @property
    def number(self) -> str:
        """Its id as people read it, without spaces between the thousands."""
        return str(self.id)


def check_is_composed(announcement: Announcement) -> None:
    """Refuse to change an announcement that is planned or sent."""
    if announcement.state is State.PLANNED:
        raise Refusal("announcements-is-planned")
    if announcement.state is not State.COMPOSED:
        raise Refusal("announcements-already-sent")


def check_is_unsent(announcement: Announcement) -> None:
    if announcement.state not in {State.COMPOSED, State.PLANNED}:
        raise Refusal("announcements-already-sent")
