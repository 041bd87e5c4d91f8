"""One search: the website's box, and the button under a text that was typed in the chat."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home.callbacks import ShowHelp
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.inbox.views import send_button, write_button
from bot.framework.feature import QueryBox
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Icon, ReplyKind, Row, Screen, Text, screen
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.lib.refusal import Refusal
from bot.plugins.search import services, views
from bot.plugins.search.callbacks import SearchForItem, ShowSearch
from bot.plugins.search.groups import list_groups
from bot.plugins.search.sections import FindableScreen, find_asked, list_sections

_BOX = QueryBox(
    label="search",
    hint="page-search-hint",
    help_topic=Row(Text("help-search"), [Text("help-search-text")], lead=Icon.EYE),
)

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(ShowSearch, path="/search", query_box=_BOX)
def show_search(request: Request) -> Screen:
    sections = list_sections(request)
    results = services.search(request, request.query, sections)
    section = find_asked(request, request.query, sections, results)
    if section is not None:
        return _show_section(request, section)
    shown = views.results_screen(
        request.query, results, sections, list_groups(request.app.features)
    )
    has_full_match = any(hit.word_count == len(results.terms) for hit in results.hits)
    if request.query and not has_full_match and not request.actor.is_organiser:
        shown = shown.prepend_buttons(write_button().as_primary())
    return replace(shown.append_buttons(menu_button()), source=ShowSearch())


def _show_section(request: Request, section: FindableScreen) -> Screen:
    return request.app.routes[type(section.callback)].handler(request, section.callback)


@routes.page(SearchForItem, permission=Permission.USE_OWN_DATA)
def show_results(request: Request, inbox_item: InboxItem, callback: SearchForItem) -> Screen:
    """Open the section that a typed text names, or show its results in place of the offer."""
    if inbox_item.email_ids:  # it may be forged, and so not the user's own words
        raise Refusal("button-expired")
    text = strip_html(inbox_item.html)[:MAX_MESSAGE_UTF16_UNITS]  # only its first keywords count
    sections = list_sections(request)
    results = services.search(request, text, sections)
    section = find_asked(request, text, sections, results)
    if section is not None:
        return _show_section(request, section)
    shown = views.results_screen(text, results, sections, list_groups(request.app.features))
    if inbox_item.state is ItemState.HELD:
        shown = shown.append_buttons(send_button(inbox_item).as_fallback())
    # The offer that it replaces is permanent, and such a message has no row for the way back.
    shown = shown.append_buttons(menu_button().as_fallback())
    return replace(shown, source=callback, kind=ReplyKind.CARD)


@routes.part(SendToOrganisers)
def offer_search(_request: Request, inbox_item: InboxItem) -> Screen:
    """Add "Search for it" to the offer under a typed text."""
    if not inbox_item.html:
        return screen()
    search = SearchForItem(inbox_item.id)
    return screen(buttons=[Button(Text("inbox-search"), search).as_fallback()])


@routes.part(ShowHelp)
def explain_search(_request: Request) -> Screen:
    return screen(Text("search-help"))


FEATURE = routes.feature()
