"""The start screen of the cooperation section."""

from __future__ import annotations

from bot.cooperation import callbacks
from bot.cooperation.links.handlers import list_link_buttons
from bot.home.menu.views import menu_button
from bot.ui.feature import Feature, MenuEntry, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Heading, Screen, Text, screen


def show_cooperation(request: Request, _trigger: object) -> Screen:
    return screen(
        Heading(Text("menu-cooperation")),
        Text.of("links-summary", count=request.store.links.count_confirmed()),
        Text.of(
            "cooperation-projects-and-needs",
            projects=len(request.store.projects.list_all()),
            needs=len(request.store.needs.list_all()),
        ),
        buttons=[
            *list_link_buttons(request),
            Button(Text("needs"), callbacks.ShowNeeds()),
            Button(Text("projects"), callbacks.ShowProjects()),
            menu_button(),
        ],
        source=callbacks.ShowCooperation(),
    )


FEATURE = Feature(
    routes=(
        Route("cooperation", show_cooperation, Permission.SEE_COOPERATION),
        Route(callbacks.ShowCooperation, show_cooperation, Permission.SEE_COOPERATION),
    ),
    menu=(
        MenuEntry("menu-cooperation", callbacks.ShowCooperation(), Permission.SEE_COOPERATION, 6),
    ),
)
