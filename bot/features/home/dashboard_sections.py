"""The screens that features declare as summaries for the start page; see `DashboardSection`."""

from __future__ import annotations

from contextlib import suppress

from bot.framework.feature import URGENT, DashboardSection, Task
from bot.framework.request import Request
from bot.framework.screen import Icon, Marker, Row, Screen, Text
from bot.lib.refusal import Refusal


def list_allowed(request: Request) -> list[DashboardSection]:
    """Return the sections that the user may open, in their order."""
    sections = []
    for section in request.app.features.dashboard:
        route = request.app.routes[type(section.callback)]
        if request.has_permission(route.permission):
            sections.append(section)
    return sorted(sections, key=lambda section: section.position)


def find_urgent(request: Request) -> Screen | None:
    """Return the first urgent summary that has something to show, such as the set-up checklist."""
    for section in list_allowed(request):
        if section.position == URGENT:
            with suppress(Refusal):
                return request.app.routes[type(section.callback)].handler(request, section.callback)
    return None


def list_urgent_tasks(request: Request) -> list[Task]:
    section = find_urgent(request)
    if section is None or section.primary_button is None:
        return []
    text = Text("task-next-step")
    button = section.primary_button
    in_chat = Row(text, [button.label], link=section.source)
    return [
        Task(
            None,
            text,
            button,
            icon=Icon.HOME,
            is_optional=True,
            in_chat=in_chat,
            marker=Marker.ORGANISATION,
        )
    ]
