"""The commands available to each role, and those that people only try."""

from __future__ import annotations

from bot.features.home.callbacks import ShowMenu
from bot.framework.callbacks import Callback
from bot.framework.feature import Feature, MenuSection
from bot.framework.menu import group_tabs, list_entries
from bot.framework.permissions import ROLES_BY_PERMISSION, Role
from bot.framework.request import Request
from bot.framework.screen import Text

_TRIED_COMMANDS = {
    MenuSection.HOME: ("task", "mytask", "todo"),
    MenuSection.MEETINGS: ("meet", "agenda", "assembly", "rsvp", "event", "calendar", "schedule"),
    MenuSection.BALLOTS: ("vot", "ballot", "poll", "survey", "elect", "result"),
    MenuSection.DECISIONS: ("decision", "resolution", "minutes", "protocol"),
    MenuSection.ROADMAP: ("road", "milestone", "plan", "progress"),
    MenuSection.PARTICIPANTS: ("reg", "join", "apply", "signup", "member", "participant", "compan"),
    MenuSection.DOCUMENTS: ("doc", "file", "strategy", "charter"),
    MenuSection.MESSAGES: ("news", "announcement", "message", "inbox", "notif"),
}
"""The beginnings of commands that other bots have: "vot" stands for /vote, /votes and /voting."""


def find_nearest_page(request: Request, command: str) -> Callback | None:
    """Return the section for a command that the user does not have; None if it suggests none.

    A command that is the address of one of the user's pages in the menu opens that page.
    If the section is closed to them or has no tabs, return the menu, from which they can join.
    """
    entries = list_entries(request)
    for entry in entries:
        if request.app.routes[type(entry.callback)].path == f"/{command}":
            return entry.callback

    tabs_by_section = group_tabs(entries)
    for section, beginnings in _TRIED_COMMANDS.items():
        if not command.startswith(beginnings):
            continue
        if section in tabs_by_section:
            return tabs_by_section[section][0].callback
        return ShowMenu()
    return None


def describe_command(name: str) -> Text:
    """Return what a command does, for Telegram's menu and for the help."""
    return Text(f"command-{name}")


def list_commands_for_roles(features: Feature, roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the command names, without "/", for these roles in Telegram's menu order."""
    positions = {}
    for route in features.routes:
        place = route.command_place
        if place and roles.intersection(place.roles, ROLES_BY_PERMISSION[route.permission]):
            positions[str(route.trigger)] = place.position
    return tuple(sorted(positions, key=lambda name: positions[name]))
