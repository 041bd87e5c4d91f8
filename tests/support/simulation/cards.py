"""Compares the buttons of every message in every chat with the database."""

from __future__ import annotations

from collections.abc import Iterator

from bot.features.meetings.attendance.callbacks import CheckIn
from bot.features.meetings.callbacks import NoteMessage
from tests.support.simulation.cluster import Cluster
from tests.support.true_buttons import HeldButton, list_acting

_AWAITS_RETRY = "SELECT count(*) FROM cards WHERE message_id = ? AND due_at IS NOT NULL"
_FOLLOWS_OTHER_MEETING = """
SELECT count(*) FROM cards WHERE message_id = ? AND subject_type = 'meeting' AND subject_id <> ?
"""


def find_untrue_cards(cluster: Cluster) -> Iterator[str]:
    """Let the cards be redrawn, and yield what is wrong, unless a failed edit awaits its retry."""
    if not cluster.follows_cards:
        return
    cluster.run_workers()
    cluster.redraw_cards()
    texts: dict[HeldButton, str] = {}
    for (user, message_id), message in cluster.chats.contents.items():
        has_failed = (user, message_id) in cluster.chats.failed_edits
        if not (has_failed and cluster.value(_AWAITS_RETRY, message_id)):
            for button in list_acting(cluster.context, user, message):
                if not _is_known_gap(cluster, message_id, button):
                    texts[button] = message.html
    for button, reason in cluster.find_untrue(texts).items():
        callback = cluster.codec.decode(button.data)
        yield f"{reason}: {button.user} has {callback} under {texts[button]}"


def _is_known_gap(cluster: Cluster, message_id: int, button: HeldButton) -> bool:
    """Return whether it offers to note a typed text, or another meeting's check-in.

    The offer is a question about one message, and follows no record. It is checked when answered.

    An old menu follows only the meeting whose check-in it offered first. If two overlap, it can
    come to offer the second one's, and keep that after its end. The refusal then says so.
    """
    callback = cluster.codec.decode(button.data)
    if isinstance(callback, NoteMessage):
        return True
    if not isinstance(callback, CheckIn):
        return False
    return bool(cluster.value(_FOLLOWS_OTHER_MEETING, message_id, callback.meeting_id))
