"""The menu, the start page, "My tasks", help, and the user's settings."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home import (
    after_restore,
    callbacks,
    chat_menu,
    cluster_settings,
    dashboard_sections,
    my_tasks,
    start_page,
    status,
    views,
    weekly_note,
)
from bot.features.home.commands import list_commands_for_roles
from bot.framework.feature import (
    CommandPlace,
    Feature,
    MenuSection,
    merge_features,
)
from bot.framework.i18n import Language
from bot.framework.menu import list_entries
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Screen, Text

routes = Routes(Permission.USE_OWN_DATA)
routes.tab(
    MenuSection.HOME,
    callbacks.ShowTasks(),
    "menu-tasks",
    1,
    permission=Permission.READ,
    count=my_tasks.count_tasks,
)


def _find_write_button(request: Request) -> Button | None:
    for entry in list_entries(request):
        # The inbox is above this package, so its entry is borrowed.
        if entry.label == "inbox-write":
            return Button(Text("inbox-write"), entry.callback)
    return None


def list_ways_out(request: Request) -> tuple[Button, ...]:
    return tuple(filter(None, [_find_write_button(request), views.menu_button()]))


@routes.page(callbacks.ShowDashboard, path="/")
def show_dashboard(request: Request) -> Screen:
    return start_page.start_screen(request)


@routes.page(
    callbacks.ShowMenu, permission=Permission.PUBLIC, path="/", found_as=("menu-button", 80)
)
def show_home(request: Request) -> Screen:
    """Answer the Menu button: with `show_menu`, or the greeting if the user has not registered."""
    return request.app.show_home(request, None)


@routes.command("menu", place=CommandPlace(90))
def show_menu(request: Request) -> Screen:
    return chat_menu.menu_screen(request)


@routes.command("cancel", place=CommandPlace(93))
def cancel(request: Request) -> Screen:
    """Confirm leaving the form and show the menu. The draft stays, as with any command."""
    return show_menu(request).prepend(Text("menu-cancelled"))


@routes.page(
    callbacks.ShowTasks,
    permission=Permission.READ,
    path="/tasks",
    command="desk",
    command_place=CommandPlace(10),
)
def show_tasks(request: Request) -> Screen:
    """List the tasks. If setting up the cluster is the only one, a chat shows its steps at once."""
    tasks = my_tasks.tasks_screen(request)
    if tasks.task_count == 1 and not request.sender.session:
        return dashboard_sections.find_urgent(request) or tasks
    return tasks


@routes.page(
    callbacks.ShowHelp,
    permission=Permission.PUBLIC,
    path="/help",
    command="help",
    command_place=CommandPlace(91),
)
def show_help(request: Request) -> Screen:
    write_button = _find_write_button(request)
    if request.sender.session:
        return views.website_help_screen(request.app, write_button)
    commands = list_commands_for_roles(request.app.features, request.actor.roles)
    parts = page_parts(request, callbacks.ShowHelp())
    return views.chat_help_screen(commands, parts, write_button)


routes.menu_entry(callbacks.ShowHelp(), "menu-help", 90)


@routes.page(callbacks.ShowSettingsMenu, path="/settings", menu=("menu-preferences", 85))
def show_settings_menu(request: Request) -> Screen:
    return views.settings_screen(list_entries(request))


@routes.page(
    callbacks.ShowLanguages,
    path="/language",
    command="language",
    command_place=CommandPlace(92),
    setting=("menu-language", 91),
)
def show_languages(request: Request) -> Screen:
    return views.languages_screen(request.language)


@routes.button(callbacks.SwitchLanguage, refresh=show_menu)
def switch_language(request: Request, language: Language) -> Screen:
    request.store.people.set_language(request.actor.id, language)
    if request.sender.session:  # every page has the switch, and stays open
        return Screen((), alert=Text("language-switched"), language=language)
    return replace(show_menu(request), language=language)


_HOOKS = Feature(tasks=(dashboard_sections.list_urgent_tasks, my_tasks.list_draft_tasks))
FEATURE = merge_features(
    [
        routes.feature(hooks=_HOOKS),
        cluster_settings.FEATURE,
        after_restore.FEATURE,
        status.FEATURE,
        weekly_note.FEATURE,
    ]
)
