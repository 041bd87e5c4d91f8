"""The menu by role, the help, the language, and leaving a form."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.home import callbacks
from bot.home.inquiries.views import ask_button
from bot.home.menu import rules, views
from bot.home.menu.rules import WEEK
from bot.home.menu.services import begin_week, say_week
from bot.ui.callbacks import Press
from bot.ui.feature import Command, DeskRow, Feature, Kept, MenuEntry, Route, Unasked
from bot.ui.forms.services import find_unfinished, list_begun
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Action, Role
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
    """Show the menu; a text just written that waits for a word of its writer keeps its buttons."""
    since = request.pressed_at or request.now - _WAITS
    waits = request.store.unaddressed.find_fresh(request.actor.id, since)
    return replace(show_menu(request, command), kept=waits is not None)


def show_menu(request: Request, _trigger: Press | Command | None) -> Screen:
    """Show what this person may do, an unfinished form first."""
    entries = [entry for entry in request.house.entries if entry.is_for(request.actor)]
    entries.sort(key=lambda entry: entry.place)
    draft = find_unfinished(request)
    role = next(role for role in _ROLES_SHOWN if role in request.actor.roles)
    line = views.standing(request.house.cluster_name, request.actor.name, role)
    is_new = role is Role.PERSON and draft is None
    advice = [Text("menu-newcomer")] if is_new else []
    return views.menu(line, entries, draft, advice=advice, page=request.house.mini_app)


def lead_to_section(request: Request, said: Unasked) -> Screen | None:
    """Open the section whose name somebody writes instead of pressing it."""
    if said.is_edited or said.written.file:
        return None
    entry = request.house.find_entry(words(said.written.html), request.language)
    if entry is None or not entry.is_for(request.actor):
        return None
    return request.house.routes[type(entry.press)].shows(request, entry.press)


def go_home(request: Request, press: callbacks.OpenMenu) -> Screen:
    """Show the menu, or the greeting to a stranger who read the help."""
    return request.house.home(request, press)


def show_help(request: Request, _trigger: Press | Command) -> Screen:
    ask = [ask_button()] if request.may(Action.ASK_ORGANISERS) else []
    return views.help_screen(commands_for(request.actor.roles), ask)


def show_languages(_request: Request, _trigger: Press | Command) -> Screen:
    return views.languages()


def switch_language(request: Request, press: callbacks.SwitchLanguage) -> Screen:
    request.store.people.choose_language(request.actor.id, press.language)
    return replace(show_menu(request, press), language=press.language)


def leave(request: Request, command: Command) -> Screen:
    """Say that the form was left; its draft is kept, as after every command."""
    menu = show_menu(request, command)
    return replace(menu, paragraphs=(Text("menu-cancelled"), *menu.paragraphs))


def commands_for(roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the commands of a person's menu in Telegram, in order."""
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


def show_desk(request: Request, _trigger: Press | Command) -> Screen:
    """Show everything that waits for the person, the nearest deadline first."""
    rows = [row for source in request.house.features.tasks for row in source(request)]
    return views.desk(views.in_order(rows), now=request.now)


def list_unfinished(request: Request) -> list[DeskRow]:
    """Return the forms in which something was answered and that were not sent."""
    forms = request.house.forms
    begun = [draft for draft in list_begun(request) if draft.is_begun]
    return [views.unfinished_desk(forms[draft.form].form, draft) for draft in begun]


def list_drafts(request: Request) -> Kept:
    """Return what was answered in forms that were not sent."""
    drafts = request.store.drafts.list_of(request.actor.id)
    forms = request.house.forms
    known = [views.draft(forms[draft.form].form, draft) for draft in drafts if draft.form in forms]
    return Kept("kept-drafts", known)


FEATURE = Feature(
    routes=(
        Route("menu", open_menu, Action.USE_OWN_DATA),
        Route("help", show_help, Action.ENTER),
        Route("language", show_languages, Action.USE_OWN_DATA),
        Route("cancel", leave, Action.USE_OWN_DATA),
        Route(callbacks.OpenMenu, go_home, Action.ENTER),
        Route(callbacks.OpenHelp, show_help, Action.ENTER),
        Route(callbacks.OpenLanguages, show_languages, Action.USE_OWN_DATA),
        Route(callbacks.SwitchLanguage, switch_language, Action.USE_OWN_DATA, fresh=show_menu),
        Route("desk", show_desk, Action.SEE_DESK),
        Route(callbacks.OpenDesk, show_desk, Action.SEE_DESK),
    ),
    menu=(
        MenuEntry("menu-help", callbacks.OpenHelp(), Action.USE_OWN_DATA, 90),
        MenuEntry("menu-language", callbacks.OpenLanguages(), Action.USE_OWN_DATA, 91),
        MenuEntry("menu-desk", callbacks.OpenDesk(), Action.SEE_DESK, 1),
    ),
    message_handlers=(lead_to_section,),
    tasks=(list_unfinished,),
    jobs={WEEK: begin_week},
    before_send={WEEK: say_week},
    personal_data=(list_drafts,),
)
