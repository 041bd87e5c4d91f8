"""The buttons of meetings that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowPastMeetings(Callback, tag="mtgspast"):
    pass


class ShowNextMeeting(Callback, tag="mtgnext"):
    pass


class NoteMessage(Callback, tag="mtgtypednote"):
    agenda_item_id: int
    inbox_item_id: int


class ChangeAfterMessage(Callback, tag="mtgtypedmove"):
    inbox_item_id: int
    is_cancelling: int = 0


class AskWhereToVote(Callback, tag="votewhere"):
    pass
