"""Compares the buttons of every notice in every chat with the database."""

from __future__ import annotations

from collections.abc import Iterator

from bot.features.assembly.callbacks import CastVote
from bot.features.ballots.callbacks import Choose
from bot.features.minutes.callbacks import SignMinutes
from bot.framework.rendered import RenderedButton
from tests.support.simulation.cluster import Cluster

_IS_OPEN = (
    "SELECT count(*) FROM ballots WHERE id = ? AND closed_at IS NULL AND cancel_reason IS NULL"
)
_IS_CAST = (
    "SELECT count(*) FROM votes WHERE ballot_id = ? AND ? IN (0, organisation_id) AND choice = ?"
)
_IS_UNSIGNED = "SELECT signed_at IS NULL FROM minutes WHERE meeting_id = ? ORDER BY edition DESC"


def find_untrue_cards(cluster: Cluster) -> Iterator[str]:
    """Let the cards be redrawn, and yield what is wrong on those whose edits did not fail."""
    cluster.run_workers()
    cluster.redraw_cards()
    holders: dict[RenderedButton, tuple[int, int]] = {}
    for message, notice in cluster.chats.notices.items():
        if message not in cluster.chats.failed_edits:
            holders |= {button: message for row in notice.buttons for button in row}
    for button, message in holders.items():
        if not _is_true(cluster, button):
            yield f"{message} has {button} under {cluster.chats.notices[message].html}"


def _is_true(cluster: Cluster, button: RenderedButton) -> bool:
    callback = cluster.codec.find(button.data)
    if isinstance(callback, SignMinutes):
        return cluster.value(_IS_UNSIGNED, callback.minutes_id)
    if not isinstance(callback, CastVote | Choose):
        return True
    if not cluster.value(_IS_OPEN, callback.ballot_id):
        return False
    if isinstance(callback, CastVote) and button.is_chosen:
        return cluster.value(_IS_CAST, callback.ballot_id, callback.acting_for, callback.choice)
    return True
