"""One search: the website's box, and the button under a text that was typed in the chat."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import SearchForItem
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.inbox.views import send_button, write_button
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal
from bot.plugins.search import callbacks, services, views
from bot.plugins.search.sections import Section, find_asked, list_sections

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(callbacks.ShowSearch, path="/search")
def show_search(request: Request) -> Screen:
    sections = list_sections(request)
    section = find_asked(request, request.query, sections)
    if section is not None:
        return _show_section(request, section)
    results = services.search(request, request.query, sections)
    shown = views.results_screen(request.query, results, sections)
    has_full_match = any(hit.word_count == len(results.terms) for hit in results.hits)
    if request.query and not has_full_match and not request.actor.is_organiser:
        shown = shown.prepend_buttons(write_button().as_primary())
    # The offer that it replaces is permanent, and such a message has no row for the way back.
    shown = shown.append_buttons(menu_button().as_fallback())
    return replace(shown.append_buttons(menu_button()), source=callbacks.ShowSearch())


def _show_section(request: Request, section: Section) -> Screen:
    return request.app.routes[type(section.callback)].handler(request, section.callback)


@routes.page(SearchForItem, permission=Permission.USE_OWN_DATA)
def show_results(request: Request, inbox_item: InboxItem, callback: SearchForItem) -> Screen:
    """Open the section that a typed text names, or show its results in place of the offer."""
    if inbox_item.email_ids:  # it may be forged, and so not the user's own words
        raise Refusal("button-expired")
    text = strip_html(inbox_item.html[callback.index : callback.index + callback.count])
    sections = list_sections(request)
    section = find_asked(request, text, sections)
    if section is not None:
        return _show_section(request, section)
    shown = views.results_screen(text, services.search(request, text, sections), sections)
    if inbox_item.state is ItemState.HELD and inbox_item.answered_item_id is None:
        shown = shown.append_buttons(send_button(inbox_item).as_fallback())
    # The offer that it replaces is permanent, and such a message has no row for the way back.
    shown = shown.append_buttons(menu_button().as_fallback())
    return replace(shown, source=callback, edit_in_place=True)


FEATURE = routes.feature()
