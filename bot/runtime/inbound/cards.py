"""Draws a message that is already in a chat as its reader should see it now.

A change marks the messages that show a record as stale, with `redraw_cards`. A worker then redraws
each with its reader's present rights. That can fail, so no rule may rest on it.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.framework.callbacks import is_marked_permanent
from bot.framework.email_links import find_subject_page
from bot.framework.messages import MessageKind, load_sent
from bot.framework.policies import authorise_callback, decode_and_authorise
from bot.framework.records import access
from bot.framework.records.corrections import describe_correction, redraw_correction
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Record
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.rendering import Viewport
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.parsing.splitting import split_html
from bot.lib.refusal import Refusal, require_target
from bot.runtime.inbound.events import ButtonPress, InboundEvent
from storage.cards import ChatCard, NewCard


def draw_card(request: Request, card: ChatCard) -> RenderedScreen:
    """Return a card's content, or one line if its record is gone or closed to the reader."""
    if card.has_secret_code:
        return _draw_remark_as_button(request, card)
    try:
        render = partial(_render_in_parts, request, card)
        whole, parts = request.load_once(("card", card.identify_text()), render)
        rendered = _take_part(request, card, whole, parts)
    except Refusal:
        return request.render(screen(Text("card-unavailable")), request.language)
    if card.is_permanent:
        return rendered.as_permanent()
    return rendered


def keep_receipt(request: Request, card: NewCard) -> NewCard:
    """Give a form's reply the digest of its bare page, so that its receipt stays until a change."""
    if card.has_marks:
        return card
    try:
        rendered = _lay_out(request, card, _show_page(request, card.page))
    except Refusal:
        return card
    return replace(card, digest=rendered.content_hash())


def _draw_remark_as_button(request: Request, card: ChatCard) -> RenderedScreen:
    if not card.remark:
        return RenderedScreen("")
    button = Button(Text(card.remark.strip()), type_of(request, card.subject).show(card.subject_id))
    return _lay_out(request, card, screen(buttons=[button])).as_permanent()


def _render_in_parts(request: Request, card: ChatCard) -> tuple[RenderedScreen, list[str]]:
    """Return a card's whole content, and the HTML of each message that it needs."""
    whole = _render(request, card)
    parts = split_html(whole.html)
    if len(parts) > card.part_count:
        whole = request.render(_point_to_page(request, card), request.language)
        parts = split_html(whole.html)
    return whole, parts


def _take_part(
    request: Request, card: ChatCard, whole: RenderedScreen, parts: list[str]
) -> RenderedScreen:
    """Return what falls to this message. A text that has become shorter fills the last ones."""
    later_count = card.part_count - card.part_number
    if later_count >= len(parts):
        return request.render(screen(Text("card-see-below")), request.language)
    if later_count:
        return RenderedScreen(parts[-1 - later_count])
    return replace(whole, html=parts[-1])


def _fits(card: ChatCard, html: str) -> bool:
    return len(split_html(html)) <= card.part_count


def _point_to_page(request: Request, card: ChatCard) -> Screen:
    """Stand in for a card that has outgrown its messages."""
    app = request.app
    page = app.renderer.codec.find(card.page)
    if page is None and card.subject_type in app.features.record_types:
        page = type_of(request, card.subject).show(card.subject_id)
    page = page or find_subject_page(app, card.subject) or app.menu
    return screen(Text("card-changed"), buttons=[Button(Text("record-open"), page)])


def _render(request: Request, card: ChatCard) -> RenderedScreen:
    """Draw a message by the table "How a sent message is redrawn" in docs/framework.md."""
    if card.is_superseded:
        return _lay_out(request, card, _with_news(request, card, _shrink(request, card)))
    if card.page and not _is_restated_until_pressed(card):
        return _lay_out(request, card, _with_news(request, card, _show_page(request, card.page)))

    kind = require_target(MessageKind.DECLARED.get(card.kind))
    if kind.redraw:
        record = _load_for_reader(request, card)
        notice = redraw_correction(request, record, card) or kind.redraw(request, record)
        if notice is None:
            page = request.app.renderer.codec.encode(type_of(request, record).show(record.id))
            return _lay_out(request, card, _with_news(request, card, _show_page(request, page)))
        return _lay_out(request, card, notice)

    if not kind.keeps_words:
        access.check_may_receive(request, kind, card.subject)
    if kind.restate and (restated := kind.restate(request, card)):
        return _lay_out(request, card, restated)
    return _with_remark(request, card)


def _is_restated_until_pressed(card: ChatCard) -> bool:
    """Return whether a message has a builder of its own, and a page only from `Screen.live`.

    That callback was stored with the mark of a notice. A press stores its page without the mark.
    """
    kind = MessageKind.DECLARED.get(card.kind)
    return bool(kind and kind.restate) and is_marked_permanent(card.page)


def _load_for_reader(request: Request, card: ChatCard) -> Record:
    """Return a message's record; raise Refusal if it is gone or closed to the reader."""
    record_type = type_of(request, card.subject)
    page = request.app.renderer.codec.encode(record_type.show(card.subject_id))
    decode_and_authorise(request, page)
    record: Record = record_type.get(request, card.subject_id)
    return record


def _shrink(request: Request, card: ChatCard) -> Screen:
    record_type = type_of(request, card.subject)
    line = Text.of("card-superseded", title=record_type.title(_load_for_reader(request, card)))
    return screen(line).marked(marker_of(request, record_type))


def keep_news(request: Request, press: InboundEvent | None, response: Screen) -> Screen:
    """Return the answer to a press, with the news of the pressed message if it takes its place."""
    if not (isinstance(press, ButtonPress) and press.is_on_permanent and response.kind.redraws):
        return response
    card = request.store.cards.find_queued(request.actor_id, press.message_id)
    if card is None or response.heading is None:
        return response
    return _with_news(request, card, response)


def _with_news(request: Request, card: ChatCard, content: Screen) -> Screen:
    """Return what replaces a message, with that message's news above its title."""
    kind = MessageKind.DECLARED.get(card.kind)
    if kind is None or kind.redraw is None:
        return content
    record = request.find_record(type_of(request, card.subject), card.subject_id)
    if record is None:
        return content
    news = describe_correction(request, record, card) or kind.news(request, record)
    if news is None:
        return content
    position = 1 if content.is_refusal else 0  # the reason for a refusal comes first
    return replace(content, blocks=(*content.blocks[:position], news, *content.blocks[position:]))


def _lay_out(request: Request, card: NewCard, content: Screen) -> RenderedScreen:
    viewport = Viewport(start=card.first_item, is_notice=card.is_permanent)
    return request.render(content, request.language, viewport)


def _show_page(request: Request, page: str) -> Screen:
    callback = decode_and_authorise(request, page)
    return request.app.routes[type(callback)].read_only_handler(request, callback)


def _with_remark(request: Request, card: ChatCard) -> RenderedScreen:
    """Return a message as it was sent, under its remark, with the buttons that still serve."""
    sent = load_sent(card)
    rows = [tuple(filter(partial(_keeps_button, request, card), row)) for row in sent.buttons]
    sent = replace(sent, buttons=tuple(filter(None, rows)))
    if not card.remark:
        return sent
    to_html = request.app.renderer.translator.to_html
    remark = "\n".join(to_html(Text(key), request.language) for key in card.remark.split())
    html = f"{remark}\n\n{sent.html}"
    if not _fits(card, html):
        return sent
    return replace(sent, html=html)


def _keeps_button(request: Request, card: ChatCard, button: RenderedButton) -> bool:
    """Return whether a button stays under a message that keeps its words.

    One that only shows something always stays. One that acts, such as "Sign", goes if the message
    has a remark, or if its reader has lost the right to press it.
    """
    callback = request.app.renderer.codec.find(button.data)
    if callback is None or request.app.routes[type(callback)].is_read_only:
        return True
    try:
        authorise_callback(request, callback)
    except Refusal:
        return False
    return not card.remark
