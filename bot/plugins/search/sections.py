"""The screens that a typed text can open at once, and the words that name them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from bot.features.assembly import callbacks as assembly
from bot.features.meetings.callbacks import ShowNextMeeting
from bot.features.meetings.services import list_visible_upcoming
from bot.framework.callbacks import Callback
from bot.framework.feature import MenuSection
from bot.framework.i18n import Language
from bot.framework.menu import SECTION_ICONS, SECTION_LABELS, group_tabs, list_entries
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import Icon, Text
from bot.plugins.search import rules
from bot.plugins.search.matching import list_words

_NEXT_MEETING_KEY = "meeting-next"
_AGENDA_KEY = "label-meeting_agenda"


@dataclass(frozen=True)
class FindableScreen:
    """A screen that can be found by its name."""

    label: str
    """Its name in the user's language."""
    callback: Callback
    names: str
    """Its label and its synonyms, in all languages."""
    details: str = ""
    """Other words that may be said of it."""
    parent: str = ""
    """The name of the menu's section, if this is one of its later tabs."""
    icon: Icon = Icon.INFO


def list_names(request: Request, key: str) -> str:
    """Return a locale message and its synonyms, `search-words-<key>`, in all languages."""
    translator = request.app.renderer.translator
    keys = {key, translator.choose_key(f"search-words-{key}", key)}
    names = []
    for name_key in keys:
        for language in Language:
            names.append(translator.to_plain_text(Text(name_key), language))
    return " ".join(names)


def list_named_pages(request: Request) -> dict[str, Callback]:
    """Return the pages that have a `Route.found_as`, in order, by the keys of their labels."""
    pages = []
    for route in request.app.features.routes:
        if route.found_as and not isinstance(route.trigger, str):
            label, position = route.found_as
            pages.append((position, label, route.trigger))
    return {label: page() for _position, label, page in sorted(pages)}


def list_sections(request: Request) -> list[FindableScreen]:
    """Return the user's sections, tabs and other menu entries, and the lists a step further.

    A page that goes by several names, as a section and its first tab do, is listed once.
    """
    translate = request.app.renderer.translator.for_language(request.language)
    sections: dict[Callback, FindableScreen] = {}

    def add(key: str, callback: Callback) -> None:
        if not request.has_permission(request.app.routes[type(callback)].permission):
            return
        names = list_names(request, key)
        if known := sections.get(callback):
            sections[callback] = replace(known, names=f"{known.names} {names}")
        else:
            sections[callback] = FindableScreen(translate(key), callback, names)

    entries = list_entries(request)
    tabs_by_section = group_tabs(entries)
    tabs_by_section.pop(MenuSection.HOME, None)  # its only tab has a name of its own
    for key, callback in list_named_pages(request).items():
        add(key, callback)
    for menu_section, tabs in tabs_by_section.items():
        add(SECTION_LABELS[menu_section].key, tabs[0].callback)
    for entry in entries:
        add(entry.label, entry.callback)

    for menu_section, tabs in tabs_by_section.items():
        key = SECTION_LABELS[menu_section].key
        for tab in tabs:
            section = replace(sections[tab.callback], icon=SECTION_ICONS[menu_section])
            if tab is not tabs[0]:
                section = replace(section, parent=translate(key), details=list_names(request, key))
            sections[tab.callback] = section
    return list(sections.values())


def _list_coming_meetings(request: Request) -> Iterator[FindableScreen]:
    """Yield each meeting and its agenda, the nearest first."""
    if not request.has_permission(Permission.SEE_MEETINGS):
        return
    names = list_names(request, _NEXT_MEETING_KEY)
    agenda_names = list_names(request, _AGENDA_KEY)
    for position, meeting in enumerate(list_visible_upcoming(request)):
        card = ShowNextMeeting() if position == 0 else assembly.ShowMeeting(meeting.id)
        yield FindableScreen("", card, names, meeting.title)
        yield FindableScreen(
            "", assembly.ShowAgenda(meeting.id), agenda_names, f"{names} {meeting.title}"
        )


def find_asked(
    request: Request, text: str, sections: list[FindableScreen], results: rules.Results
) -> FindableScreen | None:
    """Return the page whose label was typed, or else the first that covers all the keywords.

    A section that only has a similar name does not hide the records that have all the words.
    """
    if rules.asks_for(text, list_names(request, "search-common-word")):
        return None  # several labels have it, and it names none of them
    words = list_words(text)
    candidates = [section for section in sections if list_words(section.label) == words]
    candidates += _list_coming_meetings(request)
    if not results.has_record_with_all_words:
        candidates += sections
    for section in candidates:
        is_page = request.app.routes[type(section.callback)].is_read_only
        if is_page and rules.asks_for(text, section.names, section.details):
            return section
    return None
