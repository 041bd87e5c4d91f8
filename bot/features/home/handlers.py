"""The menu, the start page, "My tasks", help, and the user's settings."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bot.features.home import after_restore, callbacks, cluster_settings, my_tasks, status, views
from bot.features.home.commands import list_commands_for_roles
from bot.framework.feature import (
    URGENT,
    DashboardSection,
    Feature,
    MenuEntry,
    Task,
    merge_features,
)
from bot.framework.forms.services import find_unfinished_draft
from bot.framework.i18n import Language
from bot.framework.permissions import Permission, Role
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Screen, Text, screen
from bot.lib.refusal import Refusal

_ROLE_DISPLAY_PRIORITY = (
    Role.ORGANISER,
    Role.REPRESENTATIVE,
    Role.OBSERVER,
    Role.GUEST,
    Role.APPLICANT,
    Role.PERSON,
)

routes = Routes(Permission.USE_OWN_DATA)


@routes.page(callbacks.ShowDashboard, permission=Permission.READ, path="/")
def show_dashboard(request: Request) -> Screen:
    buttons = [
        Button(Text(section.label), section.callback).as_section()
        for section in _list_sections(request)
    ]
    return screen(Heading(Text("dashboard")), buttons=buttons, source=callbacks.ShowDashboard())


def _list_sections(request: Request) -> list[DashboardSection]:
    return [
        section
        for section in sorted(request.app.features.dashboard, key=lambda section: section.position)
        if request.has_permission(request.app.routes[type(section.callback)].permission)
    ]


def _find_urgent_section(request: Request) -> Screen | None:
    """Return the first urgent summary that has something to show, such as the set-up checklist."""
    for section in _list_sections(request):
        if section.position == URGENT:
            with suppress(Refusal):
                return request.app.routes[type(section.callback)].handler(request, section.callback)
    return None


def _list_urgent_tasks(request: Request) -> list[Task]:
    section = _find_urgent_section(request)
    button = section.primary_button if section else None
    return [Task(None, Text("task-next-step"), button)] if button else []


@routes.page(callbacks.ShowMenu, permission=Permission.PUBLIC, path="/")
def show_home(request: Request) -> Screen:
    """Show the menu, or the greeting if the user has not registered."""
    return request.app.show_home(request, None)


@routes.command("menu")
def show_menu(request: Request) -> Screen:
    """Show the menu entries available to the user, anything urgent and any unfinished form."""
    draft = find_unfinished_draft(request)
    role = next(role for role in _ROLE_DISPLAY_PRIORITY if role in request.actor.roles)
    standing, needs_inn = Text(f"role-{role}"), False
    if role is Role.PERSON:
        if inactive := request.store.organisations.list_for_person(request.actor.id):
            status = Text(f"organisation-status-{inactive[0].status}")
            standing = Text.of("menu-inactive", name=inactive[0].name, status=status)
        else:
            needs_inn = request.store.cluster_settings.get().requires_identifiers
    menu = screen(
        Heading(request.app.cluster_name),
        Text.of("menu-standing", name=request.actor.name, role=standing),
        Text("menu-newcomer") if needs_inn and draft is None else None,
        buttons=views.menu_buttons(_list_entries(request)),
        source=callbacks.ShowMenu(),
    )
    if (urgent := _find_urgent_section(request)) and urgent.primary_button:
        menu = menu.append(*urgent.blocks).prepend_buttons(urgent.primary_button.as_option())
    return views.with_unfinished_form(request, menu, draft)


def _list_entries(request: Request) -> list[MenuEntry]:
    entries = [entry for entry in request.app.features.menu if entry.is_visible_to(request)]
    return sorted(entries, key=lambda entry: entry.position)


@routes.command("cancel")
def cancel(request: Request) -> Screen:
    """Confirm leaving the form and show the menu. The draft stays, as with any command."""
    return show_menu(request).prepend(Text("menu-cancelled"))


@routes.page(
    callbacks.ShowTasks,
    permission=Permission.READ,
    path="/tasks",
    command="desk",
    menu=("menu-tasks", 0),
    dashboard=("menu-tasks", 10),
)
def show_tasks(request: Request) -> Screen:
    tasks = [task for provider in request.app.features.tasks for task in provider(request)]
    return my_tasks.tasks_screen(tasks, now=request.now)


@routes.page(callbacks.ShowHelp, permission=Permission.PUBLIC, path="/help", command="help")
def show_help(request: Request) -> Screen:
    entries = [entry for entry in _list_entries(request) if entry.label == "inbox-write"]
    ask = Button(Text("inbox-write"), entries[0].callback) if entries else None
    return views.help_screen(list_commands_for_roles(request.actor.roles), ask)


routes.menu_entry(callbacks.ShowHelp(), "menu-help", 90)


@routes.page(callbacks.ShowSettingsMenu, path="/settings", menu=("menu-preferences", 85))
def show_settings_menu(request: Request) -> Screen:
    return views.settings_screen(_list_entries(request))


@routes.page(
    callbacks.ShowLanguages, path="/language", command="language", setting=("menu-language", 91)
)
def show_languages(_request: Request) -> Screen:
    return views.languages_screen()


@routes.button(callbacks.SwitchLanguage, refresh=show_menu)
def switch_language(request: Request, language: Language) -> Screen:
    request.store.people.set_language(request.actor.id, language)
    return replace(show_menu(request), language=language)


_HOOKS = Feature(tasks=(_list_urgent_tasks, my_tasks.list_draft_tasks))
FEATURE = merge_features(
    [routes.feature(hooks=_HOOKS), cluster_settings.FEATURE, after_restore.FEATURE, status.FEATURE]
)
