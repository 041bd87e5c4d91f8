"""Chooses the page that shows the reply to a POST."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import replace
from urllib.parse import unquote, urlsplit

from starlette.requests import Request as HttpRequest

from bot.channels.web import urls
from bot.channels.web.cards import find_way_back, load_screen
from bot.features.home.callbacks import ShowMenu
from bot.framework.callbacks import CallbackCodec
from bot.framework.policies import decode_and_authorise
from bot.framework.rendered import RenderedButton
from bot.framework.request import Request
from bot.framework.screen import ButtonKind, Screen, Section
from bot.lib.refusal import Refusal, is_refused
from bot.runtime.inbound.reply import Reply
from storage.database import suppress_write_attempt

_MAX_RECEIPT_CHARS = 300


def referring_url(request: HttpRequest) -> str:
    """Return the local path and query of the page that a form was posted from; "/" if unknown."""
    if request.method != "POST":
        return "/"
    return local_referrer(request)


def local_referrer(request: HttpRequest) -> str:
    """Return the path and query of the referring page, never its host; "/" if unknown."""
    pattern = r"https?://[^/]+(/(?:\w[\w/:=%.-]*)?(?:\?[\w=&%+*./~-]{0,1000})?)"
    match = re.fullmatch(pattern, request.headers.get("referer", ""), re.ASCII)
    if match is None:
        return "/"
    return match[1]


def find_destination(request: Request, reply: Reply, origin: str) -> str | None:
    """Return the local URL that shows a reply as its status; None if it needs its own page.

    The user returns to `origin`, with its query and page number, if the reply is that screen, one
    of its sections, a screen that it or such a section replaces, or a short receipt.
    Any other card or list is shown at its own address.
    """
    codec = request.app.renderer.codec
    source = reply.rendered.source
    if source:
        needs_own_page = not reply.rendered.title
    else:
        needs_own_page = not _is_receipt(request, reply)
    if needs_own_page:
        return None
    path, separator, query = origin.partition("?")
    screen = _load_or_empty(request, path)
    if screen.source:
        url = urls.to_path(codec, codec.encode(screen.source)) + separator + query
        if not source or codec.decode(source) in (screen.source, *screen.replaces):
            return url
        if codec.decode(source) in screen.section_callbacks:
            return f"{url}#{urls.to_anchor(codec, source)}"
        for block in screen.flat_blocks:
            if isinstance(block, Section) and codec.decode(source) in block.replaces:
                return f"{url}#{urls.to_anchor(codec, codec.encode(block.callback))}"
    if not source:
        return None
    return urls.to_path(codec, source)


def find_open_page(request: Request, url: str, reply: Reply, origin: str) -> str:
    """Return `url`, or the nearest page that the user may open if an action has closed it to them.

    That is `origin`, then the way back from the reply, then the start page.
    """
    candidates = [url, origin]
    if way_back := find_way_back(reply.rendered):
        candidates.append(urls.to_path(request.app.renderer.codec, way_back.data))
    return next((each for each in candidates if _may_open(request, each)), "/")


def _may_open(request: Request, url: str) -> bool:
    data = urls.to_callback_data(request.app.renderer.codec, unquote(urlsplit(url).path))
    if not data:  # a form or a command, whose page checks that itself
        return True
    return not is_refused(lambda: decode_and_authorise(request, data))


def returns_to_origin(request: Request, reply: Reply, origin: str) -> bool:
    """Return whether the card with which an edit ends gives way to the page where it was begun.

    It does to a checklist, and to another form that is still to be sent.
    """
    if not (reply.rendered.source and reply.rendered.title):
        return False
    if origin.startswith("/forms/"):
        return True
    return _load_or_empty(request, origin.partition("?")[0]).is_checklist


def is_replaced(codec: CallbackCodec, reply: Reply, url: str) -> bool:
    """Return whether the URL names a page or a section that stands in for the reply's screen."""
    source = reply.rendered.source
    if not source:
        return False
    address, _, anchor = url.partition("#")
    if anchor:
        return anchor != urls.to_anchor(codec, source)
    return address.partition("?")[0] != urls.to_path(codec, source)


def _load_or_empty(request: Request, path: str) -> Screen:
    with suppress(Refusal), suppress_write_attempt(request.store):
        return load_screen(request, unquote(path))
    return Screen(())


def _is_receipt(request: Request, reply: Reply) -> bool:
    """Return whether the reply is a short text that does not wait for an answer."""
    rendered = reply.rendered
    if reply.file or rendered.files or any(block.kind == "table" for block in rendered.blocks):
        return False
    has_only_links = all(_is_link(request, button) for button in rendered.actions)
    is_final = reply.kind.is_permanent or (has_only_links and not rendered.title)
    return is_final and len(rendered.html) <= _MAX_RECEIPT_CHARS


def _is_link(request: Request, button: RenderedButton) -> bool:
    callback = request.app.renderer.codec.find(button.data)
    return callback is None or request.app.routes[type(callback)].is_read_only


def to_status(reply: Reply) -> Reply:
    """Reduce a card or list to its actions and the text above its heading; keep a receipt."""
    rendered = reply.rendered
    if not rendered.source:
        return reply
    if rendered.source == ShowMenu.TAG:
        navigation_kinds = set(ButtonKind)
    else:
        navigation_kinds = {ButtonKind.SECTION, ButtonKind.TAB, ButtonKind.BACK}
    actions = []
    for button in rendered.actions:
        if not (button.is_in_block or button.kind in navigation_kinds):
            actions.append(button)
    return replace(
        reply, rendered=replace(rendered, blocks=rendered.status, actions=tuple(actions))
    )


def without_actions(reply: Reply) -> Reply:
    """Drop a card's actions, which would mislead in the status of another page."""
    return replace(reply, rendered=replace(reply.rendered, actions=()))
