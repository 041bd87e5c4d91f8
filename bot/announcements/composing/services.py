"""When an announcement goes out: organisations that a feature named are asked about once more."""

from __future__ import annotations

from bot.ui.request import Context


def ask_again(context: Context, announcement_id: int) -> None:
    """Leave out organisations that their audience does not name any more.

    Those who «have not acknowledged № 1» may have done so since they were ticked. Organisations
    that somebody ticked one at a time stay.
    """
    store = context.store.announcements
    for source in store.list_sources(announcement_id):
        key, _, option = source.partition(":")
        for audience in context.app.features.audiences:
            if audience.key == key:
                named = audience.organisations(context, int(option))
                store.leave_out_others(announcement_id, source, named)
