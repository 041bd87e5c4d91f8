"""Staff's tasks for listed email addresses that were stopped, do not exist or refuse emails."""

from __future__ import annotations

from bot.features.home.my_tasks import staff_only
from bot.features.people.callbacks import ShowListing
from bot.framework.feature import Feature, Task
from bot.framework.records.call_list import describe_refusal
from bot.framework.request import Request
from bot.framework.screen import Button, Icon, Text, joined


@staff_only
def list_tasks(request: Request) -> list[Task]:
    """Return a task for each closed address. It lasts until its listing ends or is corrected."""
    tasks = []
    for closed in request.store.emails.list_closed_addresses():
        if closed.is_stopped:
            text = Text.of("email-stopped-task", address=closed.address)
        else:
            text = Text.of("email-bounced-task", address=closed.address)
        detail = joined(closed.organisation, Text("email-closed-task-hint"))
        button = Button(Text("email-closed-open"), ShowListing(closed.listing_id))
        tasks.append(Task(None, text, button, detail=detail, icon=Icon.MAIL))
    return tasks


@staff_only
def list_refusal_tasks(request: Request) -> list[Task]:
    """Return a task for each address that has refused an email. It ends when one arrives."""
    tasks = []
    for refused in request.store.emails.list_refused_addresses(request.now):
        text = Text.of("email-refused-task", address=refused.address)
        detail = joined(refused.organisation, describe_refusal(refused))
        button = Button(Text("email-closed-open"), ShowListing(refused.listing_id))
        tasks.append(Task(None, text, button, detail=detail, icon=Icon.MAIL))
    return tasks


FEATURE = Feature(tasks=(list_tasks, list_refusal_tasks))
