"""One search: the website's box, and any text in the chat that nothing else takes."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.features.assembly.discussion.handlers import show_discussion
from bot.features.assembly.models import Ballot
from bot.features.inbox import services as inbox
from bot.features.inbox.models import InboxItem, ItemState
from bot.features.inbox.views import write_button
from bot.features.search import callbacks, services, shapes, typed_comments, typed_text, views
from bot.features.search.open_questions import list_open_questions
from bot.features.search.rules import Results
from bot.features.search.sections import Section, find_asked, list_sections
from bot.framework.feature import Feature, FreeMessage
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Screen, Text
from bot.lib.parsing.rich_text import sanitise_html, strip_html
from bot.lib.refusal import Refusal

_MAX_WORDS_OF_ASSENT = 3
"""A text this short, such as "we agree", may be meant as a vote without naming one."""

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(callbacks.ShowSearch, path="/search")
def show_search(request: Request) -> Screen:
    sections = list_sections(request)
    section = find_asked(request, request.query, sections)
    if section is not None:
        return _show_section(request, section)
    results = services.search(request, request.query, sections)
    reading = shapes.read(request.query)
    is_statement = reading.shape is shapes.Shape.STATEMENT
    if is_statement:  # nearly everything has some word of a sentence
        results = replace(results, hits=typed_text.list_good_hits(results))
    shown = views.results_screen(request.query, results, sections)
    may_be_message = request.query and (is_statement or reading.possible_verbs)
    if may_be_message and not request.actor.is_organiser:
        shown = shown.prepend_buttons(write_button().as_primary())
    return replace(shown, source=callbacks.ShowSearch())


def _show_section(request: Request, section: Section) -> Screen:
    return request.app.routes[type(section.callback)].handler(request, section.callback)


def answer_text(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a typed text as the name of a section, as a query or as a message.

    Results stay in the chat, so that several of them can be opened in turn.
    """
    if message.content.file or message.forwarded_from is not None:
        return None
    html = sanitise_html(message.content.html).strip()
    text = strip_html(html)
    reading = shapes.read(text)
    sections = list_sections(request)
    section = find_asked(request, text, sections)
    if section is not None and typed_text.opens_section(text, reading, section):
        shown = _show_section(request, section)
        if reading.is_personal:
            return inbox.with_offer(request, shown, inbox.hold(request, message))
        return shown
    if not request.has_permission(Permission.SEE_MEETINGS):
        return None

    results = services.search(request, text, sections)
    questions = list_open_questions(request, text)
    is_query = typed_text.is_query(text, reading, results, questions)
    if is_query and results.hits:
        item = inbox.hold(request, message, may_follow=partial(_may_be_message, request, sections))
    else:
        item = inbox.hold(request, message)
    source = callbacks.ShowResults(item.id, index=len(item.html) - len(html), count=len(html))
    comment_button = typed_comments.find_comment_button(request)
    if is_query and (results.hits or not comment_button):
        shown = _chat_results(request, text, results, sections, item)
        return replace(shown, source=source, permanent=True)
    shown = typed_text.asked_part(request, text, questions)
    is_answer = any(question.is_answered_by(text) for question in questions)
    if comment_button:  # it takes the row of the results
        shown = shown.prepend(Text("search-may-be-comment")).prepend_buttons(comment_button)
    elif not is_answer or reading.shape is shapes.Shape.PHRASE:
        found = typed_text.found_part(reading, results, sections, source)
        shown = shown.append(*found.blocks).append_buttons(*found.buttons)
    return inbox.with_offer_first(request, shown, item)


@routes.button(callbacks.CommentWithMessage, permission=Permission.READ, refresh=show_discussion)
def comment_with_message(request: Request, ballot: Ballot) -> Screen:
    return typed_comments.move_to_comment_form(request, ballot.id)


def _may_be_message(request: Request, sections: list[Section], text: str) -> bool:
    """Return whether a text is anything but a name or a topic that the search finds well."""
    if shapes.read(text) != shapes.Reading(shapes.Shape.PHRASE):
        return True
    return not typed_text.list_good_hits(services.search(request, text, sections))


def hint_at_questions(request: Request, message: FreeMessage) -> Screen:
    """Return the open questions that a message names, although it has gone to the organisers.

    A reply stands under its notice's buttons, so it is only warned that words cast no vote.
    """
    text = strip_html(message.content.html)
    is_short = 0 < len(text.split()) <= _MAX_WORDS_OF_ASSENT
    questions = []
    for question in list_open_questions(request, text):
        may_be_vote = is_short and question.is_ballot and question.is_awaited and not message.quote
        is_named = question.is_named_in(text) and (question.is_ballot or not message.quote)
        if may_be_vote or is_named:
            questions.append(question)
    return typed_text.asked_part(request, text, questions)


@routes.page(callbacks.ShowResults, permission=Permission.USE_OWN_DATA)
def show_results(
    request: Request, inbox_item: InboxItem, callback: callbacks.ShowResults
) -> Screen:
    if inbox_item.email_ids:  # it may be forged, and so not the user's own words
        raise Refusal("button-expired")
    text = strip_html(inbox_item.html[callback.index : callback.index + callback.count])
    sections = list_sections(request)
    results = services.search(request, text, sections)
    shown = _chat_results(request, text, results, sections, inbox_item)
    return replace(shown, source=callback, edit_in_place=True)


def _chat_results(
    request: Request, text: str, results: Results, sections: list[Section], item: InboxItem
) -> Screen:
    """Return the results, and offer to send the text unless it is plainly an organiser's search."""
    shown = views.results_screen(text, results, sections)
    is_staff_search = request.actor.is_organiser and results.hits and not item.answered_item_id
    if item.state is not ItemState.HELD or is_staff_search:
        return shown
    return inbox.with_offer(request, shown, item)


FEATURE = routes.feature(
    hooks=Feature(message_handlers=(answer_text,), reply_hints=(hint_at_questions,))
)
