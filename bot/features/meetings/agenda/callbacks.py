"""The buttons of an agenda item that no other subpackage shows."""

from __future__ import annotations

from typing import Annotated

from bot.framework.callbacks import Callback

NoteLengths = Annotated[str, 23]
"""The lengths of an item's four sections of notes, separated by spaces."""


class GoToItem(Callback, tag="itemgo"):
    agenda_item_id: int
    number: int
    """The number of the item that was the current one when the button was shown."""


class UndoNote(Callback, tag="itemundo"):
    agenda_item_id: int
    digest: int
    """A digest of the notes, including the one that is to be undone."""
    lengths: NoteLengths
    """The lengths that the notes had before that one was added."""


class MarkNoteDecided(Callback, tag="itemdec"):
    """Names the last note as `UndoNote` does."""

    agenda_item_id: int
    digest: int
    lengths: NoteLengths


class FinishMeeting(Callback, tag="mtgend"):
    meeting_id: int
