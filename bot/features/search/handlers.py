"""One search: the website's box, and any text in the chat that nothing else takes."""

from __future__ import annotations

from dataclasses import replace

from bot.features.inbox import services as inbox
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.search import callbacks, rules, services, views
from bot.features.search.sections import Section, find_asked, list_sections
from bot.framework.feature import Feature, FreeMessage
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen
from bot.lib.parsing.rich_text import sanitise_html, strip_html
from bot.lib.refusal import Refusal

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(callbacks.ShowSearch, path="/search")
def show_search(request: Request) -> Screen:
    sections = list_sections(request)
    section_screen = _open_section(request, request.query, sections)
    if section_screen is not None:
        return section_screen
    results = _results(request, request.query, sections)
    return replace(results, source=callbacks.ShowSearch())


def _open_section(request: Request, text: str, sections: list[Section]) -> Screen | None:
    """Return the screen of the section that a text asks for, if it asks for one."""
    callback = find_asked(request, text, sections)
    if callback is None:
        return None
    return request.app.routes[type(callback)].handler(request, callback)


def _results(request: Request, text: str, sections: list[Section]) -> Screen:
    return views.results_screen(request, text, services.search(request, text, sections), sections)


def answer_text(request: Request, message: FreeMessage) -> Screen | None:
    """Open the section that a typed text asks for, or else search for it and offer to send it.

    The results stay in the chat, so that several of them can be opened in turn. A text that may
    be a statement gets the offer under its section too.
    """
    if message.content.file or message.forwarded_from is not None:
        return None
    html = sanitise_html(message.content.html).strip()
    text = strip_html(html)
    sections = list_sections(request)
    section_screen = _open_section(request, text, sections)
    if section_screen is not None and not rules.may_be_statement(text):
        return section_screen
    if not request.has_permission(Permission.SEE_MEETINGS):
        return section_screen

    item = inbox.hold(request, message)
    if section_screen is not None:
        return inbox.with_offer(request, section_screen, item)
    source = callbacks.ShowResults(item.id, index=len(item.html) - len(html), count=len(html))
    return replace(_chat_results(request, item, source, sections), permanent=True)


@routes.page(callbacks.ShowResults, permission=Permission.USE_OWN_DATA)
def show_results(
    request: Request, inbox_item: InboxItem, callback: callbacks.ShowResults
) -> Screen:
    if inbox_item.email_ids:  # it may be forged, and so not the user's own words
        raise Refusal("button-expired")
    results = _chat_results(request, inbox_item, callback, list_sections(request))
    return replace(results, edit_in_place=True)


def _chat_results(
    request: Request, item: InboxItem, source: callbacks.ShowResults, sections: list[Section]
) -> Screen:
    text = strip_html(item.html[source.index : source.index + source.count])
    results = replace(_results(request, text, sections), source=source)
    if item.state is ItemState.HELD:
        return inbox.with_offer(request, results, item)
    return results


FEATURE = routes.feature(hooks=Feature(message_handlers=(answer_text,)))
