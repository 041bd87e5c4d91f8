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
    MenuSection,
    Task,
    merge_features,
)
from bot.framework.forms.services import find_unfinished_draft
from bot.framework.i18n import Language
from bot.framework.menu import list_entries
from bot.framework.permissions import Permission, Role
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Block, Button, Heading, Screen, Text, screen
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal

_ROLE_LABELS = {
    Role.ORGANISER: Text("role-organiser"),
    Role.REPRESENTATIVE: Text("role-representative"),
    Role.OBSERVER: Text("role-observer"),
    Role.GUEST: Text("role-guest"),
    Role.APPLICANT: Text("role-applicant"),
    Role.PERSON: Text("role-person"),
    Role.STRANGER: Text("role-stranger"),
}
"""The names of the roles. The menu shows the first one here that the user has."""

_STATUS_LABELS = {
    "votes": Text("organisation-status-votes"),
    "observes": Text("organisation-status-observes"),
    "former": Text("organisation-status-former"),
}
"""The names of the values of `OrganisationStatus`, whose package this one may not import."""

routes = Routes(Permission.USE_OWN_DATA)
routes.tab(
    MenuSection.HOME,
    callbacks.ShowTasks(),
    "menu-tasks",
    1,
    permission=Permission.READ,
    count=my_tasks.count_tasks,
)


@routes.page(callbacks.ShowDashboard, permission=Permission.READ, path="/")
def show_dashboard(request: Request) -> Screen:
    buttons = [
        Button(Text(section.label), section.callback).as_section()
        for section in _list_sections(request)
    ]
    return screen(Heading(Text("dashboard")), buttons=buttons, source=callbacks.ShowDashboard())


def _list_sections(request: Request) -> list[DashboardSection]:
    """Return the sections of the start page that the user may open, in their order."""
    sections = []
    for section in request.app.features.dashboard:
        route = request.app.routes[type(section.callback)]
        if request.has_permission(route.permission):
            sections.append(section)
    return sorted(sections, key=lambda section: section.position)


def _find_urgent_section(request: Request) -> Screen | None:
    """Return the first urgent summary that has something to show, such as the set-up checklist."""
    for section in _list_sections(request):
        if section.position == URGENT:
            with suppress(Refusal):
                return request.app.routes[type(section.callback)].handler(request, section.callback)
    return None


def _list_urgent_tasks(request: Request) -> list[Task]:
    section = _find_urgent_section(request)
    if section is None or section.primary_button is None:
        return []
    return [Task(None, Text("task-next-step"), section.primary_button)]


@routes.page(callbacks.ShowMenu, permission=Permission.PUBLIC, path="/")
def show_home(request: Request) -> Screen:
    """Answer the Menu button: with `show_menu`, or the greeting if the user has not registered."""
    return request.app.show_home(request, None)


@routes.command("menu")
def show_menu(request: Request) -> Screen:
    """Show the menu entries available to the user, anything urgent and any unfinished form."""
    draft = find_unfinished_draft(request)
    role = min(request.actor.roles, key=list(_ROLE_LABELS).index)
    standing = _ROLE_LABELS[role]
    needs_inn = False
    is_unlisted_email = False
    if role is Role.PERSON:
        # Whoever is listed and still has no other role is listed only for former participants.
        organisations = request.store.organisations.list_for_person(request.actor.id)
        if organisations:
            former = organisations[0]
            standing = Text.of(
                "menu-inactive", name=former.name, status=_STATUS_LABELS[former.status]
            )
        else:
            needs_inn = request.store.cluster_settings.get().requires_identifiers
            is_unlisted_email = request.actor.address.channel == EMAIL

    blocks: list[Block] = [
        Heading(request.app.cluster_name),
        Text.of("menu-standing", name=request.actor.name, role=standing),
    ]
    if needs_inn and draft is None:
        blocks.append(Text("menu-newcomer"))
    if is_unlisted_email and draft is None:
        blocks.append(Text.of("menu-email-not-listed", email=request.actor.address.value))
    buttons = views.menu_buttons(list_entries(request))
    urgent = _find_urgent_section(request)
    if urgent is not None and urgent.primary_button is not None:
        blocks += urgent.blocks
        buttons.insert(0, urgent.primary_button.as_option())
    menu = screen(*blocks, buttons=buttons, source=callbacks.ShowMenu())
    return views.with_unfinished_form(request, menu, draft)


@routes.command("cancel")
def cancel(request: Request) -> Screen:
    """Confirm leaving the form and show the menu. The draft stays, as with any command."""
    return show_menu(request).prepend(Text("menu-cancelled"))


@routes.page(
    callbacks.ShowTasks,
    permission=Permission.READ,
    path="/tasks",
    command="desk",
    dashboard=("menu-tasks", 10),
)
def show_tasks(request: Request) -> Screen:
    return my_tasks.tasks_screen(request)


@routes.page(callbacks.ShowHelp, permission=Permission.PUBLIC, path="/help", command="help")
def show_help(request: Request) -> Screen:
    write_button = None
    for entry in list_entries(request):
        if (
            entry.label == "inbox-write"
        ):  # the inbox is above this package, so its entry is borrowed
            write_button = Button(Text("inbox-write"), entry.callback)
            break
    return views.help_screen(list_commands_for_roles(request.actor.roles), write_button)


routes.menu_entry(callbacks.ShowHelp(), "menu-help", 90)


@routes.page(callbacks.ShowSettingsMenu, path="/settings", menu=("menu-preferences", 85))
def show_settings_menu(request: Request) -> Screen:
    return views.settings_screen(list_entries(request))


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
