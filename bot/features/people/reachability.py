"""Who will not get a message, for previews."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.framework.request import Context
from bot.framework.screen import Text

MAX_NAMES = 12


def unreachable_lines(
    context: Context, organisation_ids: Collection[int] | None = None
) -> tuple[Text, ...]:
    """Name the participants, of all by default, where nobody gets messages; () if none."""
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    return unreachable_names_lines(
        [
            name
            for organisation_id, name in unreachable.items()
            if organisation_ids is None or organisation_id in organisation_ids
        ]
    )


def list_unable_to_vote(context: Context, organisation_ids: Collection[int]) -> list[str]:
    """Return the names of those where no representative gets messages, though a contact may."""
    repository = context.store.organisations
    able_ids = repository.filter_answering(organisation_ids, context.app.channels)
    return [
        each.name
        for each in repository.list_all()
        if each.is_participant and each.id in organisation_ids and each.id not in able_ids
    ]


def unreachable_names_lines(names: Sequence[str]) -> tuple[Text, ...]:
    """Return one line with the first organisations that a message will miss, or ()."""
    listed, others = names[:MAX_NAMES], names[MAX_NAMES:]
    line = Text.of(
        "pending-unreachable", count=len(names), names=", ".join(listed), more=len(others)
    )
    return (line,) if names else ()
