"""Who will and will not get a message, for previews."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from bot.framework import dates, sending_time
from bot.framework.phones import phone_text
from bot.framework.request import Context
from bot.framework.screen import Text, Value, by_channel, joined, lines

MAX_NAMES = 12
MAX_NAMES_CHARS_IN_CHAT = 80


def describe_audience(context: Context, name: Value, count: int, at: datetime) -> Text:
    """Return a review's line such as "To all participants: 24 organisations, at once".

    Args:
        name: The bold beginning, with its colon or full stop.
        at: When the message goes.
    """
    when = Text("review-at-once")
    if at > context.now:
        when = Text.of("as-is", text=dates.weekday_and_time(context, at))
    line = Text.of("review-audience", name=name, count=count, when=when)
    return sending_time.note_silence(context, at, line)


def warn_of_unreached(context: Context, organisation_ids: Collection[int]) -> list[Text]:
    """Return a review's warning that names those who get no messages, with their telephones."""
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    return warn_of_missed(context, unreachable.keys() & organisation_ids)


def warn_of_missed(context: Context, organisation_ids: Collection[int]) -> list[Text]:
    """Return "Will not get it:" with these organisations and their telephones; [] for none."""
    contacts = context.store.responses.list_contacts(organisation_ids)
    if not contacts:
        return []
    named: list[Value] = []
    for contact in contacts[:MAX_NAMES]:
        phone = phone_text(contact.phone) if contact.phone else None
        named.append(joined(contact.organisation, phone))
    if more := len(contacts[MAX_NAMES:]):
        named.append(Text.of("pending-more", count=more))
    return [Text.of("review-unreached", count=len(contacts), names=lines(*named))]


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
