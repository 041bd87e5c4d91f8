"""Chooses the page that shows the reply to a POST."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from urllib.parse import unquote

from starlette.requests import Request as HttpRequest

from bot.channels.web import urls
from bot.channels.web.cards import load_screen
from bot.features.home.callbacks import ShowMenu
from bot.framework.request import Request
from bot.framework.screen import ButtonKind, Screen
from bot.lib.refusal import Refusal
from bot.runtime.inbound.reply import Reply
from storage.database import suppress_write_attempt

_MAX_RECEIPT_CHARS = 300


def referring_url(request: HttpRequest) -> str:
    """Return the local path and query of the page that a form was posted from; "/" if unknown."""
    pattern = r"https?://[^/]+(/(?:\w[\w/:=%.-]*)?(?:\?[\w=&%+*.~-]{0,1000})?)"
    match = re.fullmatch(pattern, request.headers.get("referer", ""), re.ASCII)
    return match[1] if match and request.method == "POST" else "/"


def find_destination(request: Request, reply: Reply, origin: str) -> str | None:
    """Return the local URL that shows a reply as its status; None if it needs its own page.

    The user returns to `origin`, with its query and page number, if the reply is that screen, one
    of its sections or a short receipt. Any other card or list is shown at its own address.
    """
    codec, source = request.app.renderer.codec, reply.rendered.source
    if not (reply.rendered.title if source else _is_receipt(request, reply)):
        return None
    path, separator, query = origin.partition("?")
    screen = Screen(())
    with suppress(Refusal), suppress_write_attempt(request.store):
        screen = load_screen(request, unquote(path))
    if screen.source:
        url = urls.to_path(codec, codec.encode(screen.source)) + separator + query
        sections = [each.callback for each in screen.buttons if each.kind is ButtonKind.SECTION]
        if not source or codec.decode(source) == screen.source:
            return url
        if codec.decode(source) in sections:
            return f"{url}#{urls.to_anchor(codec, source)}"
    return urls.to_path(codec, source) if source else None


def _is_receipt(request: Request, reply: Reply) -> bool:
    """Return whether the reply is a short text that does not wait for an answer."""
    rendered = reply.rendered
    if reply.file or rendered.files or any(block.kind == "table" for block in rendered.blocks):
        return False
    callbacks = filter(
        None, (request.app.renderer.codec.find(each.data) for each in rendered.actions)
    )
    has_only_links = all(request.app.routes[type(each)].is_read_only for each in callbacks)
    is_final = reply.permanent or (has_only_links and not rendered.title)
    return is_final and len(rendered.html) <= _MAX_RECEIPT_CHARS


def to_status(reply: Reply) -> Reply:
    """Reduce a card or list to its actions and the text above its heading; keep a receipt."""
    rendered = reply.rendered
    if not rendered.source:
        return reply
    is_menu = rendered.source == ShowMenu.TAG
    navigation = set(ButtonKind) if is_menu else {ButtonKind.SECTION, ButtonKind.BACK}
    actions = tuple(each for each in rendered.actions if each.kind not in navigation)
    return replace(reply, rendered=replace(rendered, blocks=rendered.status, actions=actions))
