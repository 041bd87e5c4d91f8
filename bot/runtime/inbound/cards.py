"""Draws a message that is already in a chat as its reader should see it now."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.messages import MessageKind
from bot.framework.policies import decode_and_authorise
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.rendering import Viewport
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.parsing.rich_text import fits_in_message
from bot.lib.refusal import Refusal, require_target
from storage.cards import Card


def draw_card(request: Request, card: Card) -> RenderedScreen:
    """Return a card's content, or one line if its record is gone or closed to the reader."""
    try:
        rendered = _render(request, card)
        if not fits_in_message(rendered.html):
            rendered = request.render(_point_to_page(request, card), request.language)
    except Refusal:
        return request.render(screen(Text("card-unavailable")), request.language)
    if card.is_permanent:
        return rendered.as_permanent()
    return rendered


def _point_to_page(request: Request, card: Card) -> Screen:
    """Stand in for a card that no longer fits in one message."""
    page = request.app.renderer.codec.find(card.page)
    if page is None:
        page = type_of(request, card.subject).show(card.subject_id)
    return screen(Text("card-changed"), buttons=[Button(Text("record-open"), page)])


def _render(request: Request, card: Card) -> RenderedScreen:
    if card.page and not card.is_superseded:
        content = _show_page(request, card.page)
    else:
        kind = require_target(MessageKind.DECLARED.get(card.kind))
        if kind.redraw is None:
            return _with_remark(request, card)
        record_type = type_of(request, card.subject)
        page = request.app.renderer.codec.encode(record_type.show(card.subject_id))
        decode_and_authorise(request, page)
        record = record_type.get(request, card.subject_id)
        if card.is_superseded:
            line = Text.of("card-superseded", title=record_type.title(record))
            content = screen(line).marked(marker_of(request, record_type))
        else:
            content = kind.redraw(request, record) or _show_page(request, page)
    return request.render(content, request.language, Viewport(is_notice=card.is_permanent))


def _show_page(request: Request, page: str) -> Screen:
    callback = decode_and_authorise(request, page)
    return request.app.routes[type(callback)].read_only_handler(request, callback)


def _with_remark(request: Request, card: Card) -> RenderedScreen:
    """Return a message as it was sent. Under a remark, it loses the buttons that act."""
    sent = RenderedScreen.from_json(require_target(card.body or None))
    if not card.remark:
        return sent

    def only_shows(button: RenderedButton) -> bool:
        callback = request.app.renderer.codec.find(button.data)
        return callback is None or request.app.routes[type(callback)].is_read_only

    rows = [tuple(filter(only_shows, row)) for row in sent.buttons]
    remark = request.app.renderer.translator.to_html(Text(card.remark), request.language)
    html = f"{remark}\n\n{sent.html}"
    if not fits_in_message(html):
        html = sent.html
    return replace(sent, html=html, buttons=tuple(filter(None, rows)))
