"""Staff's tasks for listed email addresses that were stopped or do not exist."""

from __future__ import annotations

from bot.features.people.callbacks import ShowListing
from bot.framework.feature import Feature, Task
from bot.framework.request import Request
from bot.framework.screen import Button, Text


def list_tasks(request: Request) -> list[Task]:
    """A task lasts until its listing ends, which a corrected address does too."""
    if not request.actor.is_organiser:
        return []
    return [
        Task(
            None,
            Text.of(
                "email-stopped-task" if closed.is_stopped else "email-bounced-task",
                organisation=closed.organisation,
                address=closed.address,
            ),
            Button(Text("email-closed-open"), ShowListing(closed.listing_id)),
        )
        for closed in request.store.emails.list_closed_addresses()
    ]


FEATURE = Feature(tasks=(list_tasks,))
