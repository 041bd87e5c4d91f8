"""The menu's sections and their tabs, which are the same in the chat and on the website.

A feature declares its list pages with `Routes.tab`. A user has a section if they have a tab of it.
"""

from __future__ import annotations

from bot.framework.callbacks import Callback
from bot.framework.feature import MenuEntry, MenuSection
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Icon, Text
from bot.lib.vocabulary.alphabet import NOUN_ENDING_LETTERS

SECTION_LABELS = {
    MenuSection.HOME: Text("page-home"),
    MenuSection.MEETINGS: Text("menu-meetings"),
    MenuSection.BALLOTS: Text("menu-ballots"),
    MenuSection.DECISIONS: Text("menu-decisions"),
    MenuSection.ROADMAP: Text("menu-roadmap"),
    MenuSection.PARTICIPANTS: Text("menu-participants"),
    MenuSection.DOCUMENTS: Text("menu-documents"),
    MenuSection.MESSAGES: Text("menu-messages"),
}

SECTION_ICONS = {
    MenuSection.HOME: Icon.HOME,
    MenuSection.MEETINGS: Icon.CALENDAR,
    MenuSection.BALLOTS: Icon.VOTE,
    MenuSection.DECISIONS: Icon.DECISION,
    MenuSection.ROADMAP: Icon.MILESTONE,
    MenuSection.PARTICIPANTS: Icon.PEOPLE,
    MenuSection.DOCUMENTS: Icon.FILE,
    MenuSection.MESSAGES: Icon.MAIL,
}

_SECTIONS_SPLIT_BY_TIME = {MenuSection.MEETINGS, MenuSection.BALLOTS}


def list_entries(request: Request) -> list[MenuEntry]:
    """Return the user's tabs, settings and other entries, by position."""
    entries = [entry for entry in request.app.features.menu if entry.is_visible_to(request)]
    return sorted(entries, key=lambda entry: entry.position)


def group_tabs(entries: list[MenuEntry]) -> dict[MenuSection, list[MenuEntry]]:
    """Return the tabs among the entries by section, in the menu's order. No list is empty."""
    tabs_by_section = {}
    for section in MenuSection:
        tabs = [entry for entry in entries if entry.section is section]
        if tabs:
            tabs_by_section[section] = tabs
    return tabs_by_section


def find_tab(context: Context, page: type[Callback] | None) -> MenuEntry | None:
    """Return the first tab that shows a page of this type, whether or not the user has it."""
    for entry in context.app.features.menu:
        if entry.section and type(entry.callback) is page:
            return entry
    return None


def find_section_icon(context: Context, page: Callback) -> Icon:
    """Return the icon of the section under which a page belongs."""
    tab = find_tab(context, context.app.routes[type(page)].section)
    if tab is None or tab.section is None:
        return Icon.INFO
    return SECTION_ICONS[tab.section]


def name_tab_page(request: Request, tab: MenuEntry) -> Text:
    """Return what a breadcrumb calls a tab: "Meetings" for "Past", but "Bodies" for "Bodies"."""
    is_first = tab.position == min(
        entry.position for entry in request.app.features.menu if entry.section is tab.section
    )
    if tab.section and (is_first or tab.section in _SECTIONS_SPLIT_BY_TIME):
        return SECTION_LABELS[tab.section]
    return Text(tab.label)


def list_tabs(request: Request, current: Callback) -> list[Button]:
    """Return the user's tabs of the section that has `current`; [] if there is only one.

    Raises:
        ValueError: If `current` was not declared as a tab.
    """
    current_tab = find_tab(request, type(current))
    if current_tab is None:
        raise ValueError(f"{type(current).__name__} is not a tab")
    tabs = []
    for entry in sorted(request.app.features.menu, key=lambda entry: entry.position):
        if entry.section is current_tab.section and entry.is_visible_to(request):
            button = Button(Text(entry.label), entry.callback, count=entry.count(request))
            tabs.append(button.as_tab(is_chosen=entry.callback == current))
    if len(tabs) == 1:
        return []
    return tabs


def is_menu_label(request: Request, text: str) -> bool:
    """Return whether the user typed the name of a section, a tab or another entry of the menu.

    Case, final punctuation and the word ending are ignored: «собрание?» (meeting) is «Собрания»
    (Meetings). Permissions are not checked.
    """
    labels = [Text(entry.label) for entry in request.app.features.menu]
    labels += SECTION_LABELS.values()
    translate = request.app.renderer.translator.to_plain_text
    return any(_stem(translate(label, request.language)) == _stem(text) for label in labels)


def _stem(text: str) -> str:
    return text.strip(" .!?").lower().rstrip(NOUN_ENDING_LETTERS)
