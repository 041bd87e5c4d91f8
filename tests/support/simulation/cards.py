"""Compares the buttons of every message in every chat with the database."""

from __future__ import annotations

from collections.abc import Iterator

from tests.support.simulation.cluster import Cluster
from tests.support.true_buttons import HeldButton, list_acting

_AWAITS_RETRY = "SELECT count(*) FROM cards WHERE message_id = ? AND due_at IS NOT NULL"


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
            texts |= dict.fromkeys(list_acting(cluster.context, user, message), message.html)
    for button, reason in cluster.find_untrue(texts).items():
        callback = cluster.codec.decode(button.data)
        yield f"{reason}: {button.user} has {callback} under {texts[button]}"
