"""Shared operations on an announcement's audience, source messages and extra copies."""

from __future__ import annotations

from bot.ui.request import Context


def ask_again(context: Context, announcement_id: int) -> None:
    """Deselect organisations that no longer match the `Audience` that selected them.

    Called before sending: those who "have not acknowledged announcement 1" may have done so since.
    Organisations selected by hand stay, and none are added.
    """
    store = context.store.announcements
    for source in store.list_sources(announcement_id):
        key, _, option = source.partition(":")
        for audience in context.app.features.audiences:
            if audience.key == key:
                named = audience.organisations(context, int(option))
                store.leave_out_others(announcement_id, source, named)
