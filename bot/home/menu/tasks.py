"""The "My tasks" screen, and the open tasks of an organisation."""

from __future__ import annotations

from bot.home.menu import views
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Task
from bot.ui.forms.services import list_resumable_drafts
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def show_tasks(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's open tasks from all features, by priority and then deadline."""
    tasks = [task for provider in request.app.features.tasks for task in provider(request)]
    return views.tasks_screen(tasks, now=request.now)


def list_draft_tasks(request: Request) -> list[Task]:
    """Return a task for each form that the user has partly filled in."""
    forms = request.app.forms
    drafts = [draft for draft in list_resumable_drafts(request) if draft.has_changes]
    return [views.draft_task(forms[draft.form].form, draft) for draft in drafts]


def list_organisation_tasks(context: Context, organisation_id: int) -> list[Task]:
    """Return an organisation's open tasks from all features, most urgent first."""
    hooks = context.app.features.organisation_tasks
    return views.sort_tasks([task for hook in hooks for task in hook(context, organisation_id)])


def with_organisation_tasks(context: Context, organisation_id: int, base_screen: Screen) -> Screen:
    """Add an organisation's open tasks, if any, to a screen such as its welcome."""
    tasks = list_organisation_tasks(context, organisation_id)
    return views.with_tasks(base_screen, tasks, now=context.now) if tasks else base_screen
