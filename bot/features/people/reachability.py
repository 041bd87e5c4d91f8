"""Who will and will not get a message, for previews."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.framework.request import Context
from bot.framework.screen import Text, by_channel

MAX_NAMES = 12
MAX_NAMES_CHARS_IN_CHAT = 80


def count_reached(
    context: Context, organisation_ids: Collection[int]
) -> tuple[int, tuple[Text, ...]]:
    """Return how many of these participants get messages, and a warning that names the others."""
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    names = []
    for organisation_id, name in unreachable.items():
        if organisation_id in organisation_ids:
            names.append(name)
    return len(organisation_ids) - len(names), unreachable_names_lines(names)


def list_unable_to_vote(context: Context, organisation_ids: Collection[int]) -> list[str]:
    """Return the names of those where no representative gets messages, though a contact may."""
    repository = context.store.organisations
    able_ids = repository.filter_answering(organisation_ids, context.app.channels)
    names = []
    for organisation in repository.list_participants():
        if organisation.id in organisation_ids and organisation.id not in able_ids:
            names.append(organisation.name)
    return names


def unreachable_names_lines(names: Sequence[str]) -> tuple[Text, ...]:
    """Return one line with the first organisations that a message will miss, or ()."""
    if not names:
        return ()
    return (Text.of("pending-unreachable", count=len(names), names=names_after_count(names)),)


def names_after_count(names: Sequence[str]) -> Text:
    """Return ": A, B and 3 more". A chat leaves it out if it would crowd the review."""
    listed = ", ".join(names[:MAX_NAMES])
    text = Text.of("pending-names", names=listed, more=len(names[MAX_NAMES:]))
    if len(listed) > MAX_NAMES_CHARS_IN_CHAT:
        return by_channel(chat="", elsewhere=text)
    return text
