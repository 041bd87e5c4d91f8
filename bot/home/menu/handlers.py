"""The main menu, help, language choice, `/cancel` and "My tasks"."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.home import callbacks
from bot.home.inquiries.views import ask_button
from bot.home.menu import rules, views
from bot.home.menu.rules import WEEK
from bot.home.menu.services import begin_week, say_week
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, FreeMessage, MenuEntry, PersonalData, Route, Task
from bot.ui.forms.services import find_unfinished, list_begun
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Permission, Role
from bot.ui.request import Request
from bot.ui.screen import Screen, Text

_ROLES_SHOWN = (
    Role.ORGANISER,
    Role.SECRETARY,
    Role.REPRESENTATIVE,
    Role.OBSERVER,
    Role.GUEST,
    Role.APPLICANT,
    Role.PERSON,
)
_WAITS = timedelta(days=1)


def open_menu(request: Request, command: Command) -> Screen:
    """Show the menu, preserving the buttons offered for a recent unsent free message."""
    since = request.pressed_at or request.now - _WAITS
    waits = request.store.unaddressed.find_fresh(request.actor.id, since)
    return replace(show_menu(request, command), send_as_new=waits is not None)


def show_menu(request: Request, _trigger: Callback | Command | None) -> Screen:
    """Show the menu entries available to the user, and any unfinished form."""
    entries = [entry for entry in request.app.entries if entry.is_for(request.actor)]
    entries.sort(key=lambda entry: entry.place)
    draft = find_unfinished(request)
    role = next(role for role in _ROLES_SHOWN if role in request.actor.roles)
    line = views.standing(request.app.cluster_name, request.actor.name, role)
    is_new = role is Role.PERSON and draft is None
    advice = [Text("menu-newcomer")] if is_new else []
    return views.menu(line, entries, draft, advice=advice, page=request.app.mini_app)


def lead_to_section(request: Request, said: FreeMessage) -> Screen | None:
    """Open the menu entry whose name the user typed; None if it is not one of theirs."""
    if said.is_edited or said.written.file:
        return None
    entry = request.app.find_entry(words(said.written.html), request.language)
    if entry is None or not entry.is_for(request.actor):
        return None
    return request.app.routes[type(entry.callback)].shows(request, entry.callback)


def go_home(request: Request, callback: callbacks.OpenMenu) -> Screen:
    """Show the menu, or the greeting if the user has not registered."""
    return request.app.home(request, callback)


def show_help(request: Request, _trigger: Callback | Command) -> Screen:
    ask = [ask_button()] if request.may(Permission.ASK_ORGANISERS) else []
    return views.help_screen(commands_for(request.actor.roles), ask)


def show_languages(_request: Request, _trigger: Callback | Command) -> Screen:
    return views.languages()


def switch_language(request: Request, callback: callbacks.SwitchLanguage) -> Screen:
    """Save the user's interface language and show the menu in it."""
    request.store.people.choose_language(request.actor.id, callback.language)
    return replace(show_menu(request, callback), language=callback.language)


def leave(request: Request, command: Command) -> Screen:
    """Confirm leaving the form and show the menu. The draft stays, as with any command."""
    menu = show_menu(request, command)
    return replace(menu, paragraphs=(Text("menu-cancelled"), *menu.paragraphs))


def commands_for(roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the command names, without "/", for these roles in Telegram's menu order."""
    if Role.STRANGER in roles:
        return rules.STRANGER
    acts, office = {Role.REPRESENTATIVE, Role.OBSERVER}, {Role.ORGANISER, Role.SECRETARY}
    desk = rules.DESK if roles & {Role.APPLICANT, *office, *acts} else ()
    own = rules.APPLICANT if roles & {Role.APPLICANT, *acts} else ()
    invited = rules.GUEST if Role.GUEST in roles else ()
    members = rules.MEMBER if roles & {*office, *acts} else invited
    paperwork = rules.SECRETARY if Role.SECRETARY in roles else ()
    organisers = rules.ORGANISER if Role.ORGANISER in roles else paperwork
    return (*desk, *own, *members, *organisers, *rules.EVERYBODY)


def show_desk(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's open tasks from all features, by priority and then deadline."""
    rows = [row for source in request.app.features.tasks for row in source(request)]
    return views.desk(views.in_order(rows), now=request.now)


def list_unfinished(request: Request) -> list[Task]:
    """Return a task for each form that the user has partly filled in."""
    forms = request.app.forms
    begun = [draft for draft in list_begun(request) if draft.is_begun]
    return [views.unfinished_desk(forms[draft.form].form, draft) for draft in begun]


def list_drafts(request: Request) -> PersonalData:
    """Return the `/mydata` section with the answers in the user's unsubmitted forms."""
    drafts = request.store.drafts.list_of(request.actor.id)
    forms = request.app.forms
    known = [views.draft(forms[draft.form].form, draft) for draft in drafts if draft.form in forms]
    return PersonalData("kept-drafts", known)


FEATURE = Feature(
    routes=(
        Route("menu", open_menu, Permission.USE_OWN_DATA),
        Route("help", show_help, Permission.ENTER),
        Route("language", show_languages, Permission.USE_OWN_DATA),
        Route("cancel", leave, Permission.USE_OWN_DATA),
        Route(callbacks.OpenMenu, go_home, Permission.ENTER),
        Route(callbacks.OpenHelp, show_help, Permission.ENTER),
        Route(callbacks.OpenLanguages, show_languages, Permission.USE_OWN_DATA),
        Route(
            callbacks.SwitchLanguage, switch_language, Permission.USE_OWN_DATA, refresh=show_menu
        ),
        Route("desk", show_desk, Permission.SEE_DESK),
        Route(callbacks.OpenDesk, show_desk, Permission.SEE_DESK),
    ),
    menu=(
        MenuEntry("menu-help", callbacks.OpenHelp(), Permission.USE_OWN_DATA, 90),
        MenuEntry("menu-language", callbacks.OpenLanguages(), Permission.USE_OWN_DATA, 91),
        MenuEntry("menu-desk", callbacks.OpenDesk(), Permission.SEE_DESK, 1),
    ),
    message_handlers=(lead_to_section,),
    tasks=(list_unfinished,),
    jobs={WEEK: begin_week},
    before_send={WEEK: say_week},
    personal_data=(list_drafts,),
)
