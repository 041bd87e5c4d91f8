"""Collects what other features, and plug-ins above all, add to a page or a notice."""

from __future__ import annotations

from collections.abc import Iterable

from bot.framework.callbacks import Callback
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, screen


def page_parts(request: Request, page: Callback) -> Screen:
    """Return the blocks and buttons of the page's `PagePart`s. The caller places them."""
    parts = request.app.features.page_parts
    return _join(part.build(request, page) for part in parts if part.page is type(page))


def notice_parts(context: Context, record: object) -> Screen:
    """Return the blocks and buttons of the record's `NoticePart`s. The caller places them."""
    parts = context.app.features.notice_parts
    return _join(part.build(context, record) for part in parts if part.model is type(record))


def _join(parts: Iterable[Screen]) -> Screen:
    joined = screen()
    for part in parts:
        joined = joined.append(*part.blocks).append_buttons(*part.buttons)
    return joined
