"""Whether somebody may press a button: by the table of rights, and by their role at a meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.ui.access import Role, has_part, is_allowed
from bot.ui.feature import Route
from bot.ui.presses import Press
from bot.ui.request import Request
from bot.ui.screen import Screen


def may_press(request: Request, route: Route, press: Press) -> bool:
    """Tell whether somebody may press it; one about a meeting is for its officers too."""
    meeting_id = getattr(press, "meeting_id", 0)
    return is_allowed(request.actor, route.action, meeting_id=meeting_id)


def offered(request: Request, answer: Screen) -> Screen:
    """Leave out the buttons of a door that the cluster does not have.

    Whoever has a part of the organisers' does not see those that only organisers may press.
    """
    is_helper = Role.ORGANISER not in request.actor.roles and has_part(request.actor)

    def is_offered(press: Press | None) -> bool:
        if press is None:
            return True
        route = request.house.routes[type(press)]
        has_door = not route.door or route.door in request.house.doors
        return has_door and (not is_helper or may_press(request, route, press))

    rows = (tuple(b for b in row if is_offered(b.press)) for row in answer.buttons)
    return replace(answer, buttons=tuple(row for row in rows if row))
