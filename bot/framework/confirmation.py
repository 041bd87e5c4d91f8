"""Asks "Are you sure?" for any button whose route has `confirm`.

The "Yes" button carries a checksum of the warning. If the warning would read differently by the
time of the press, because the situation has changed, the user is asked again.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, Any
from zlib import crc32

from bot.framework.callbacks import Callback
from bot.framework.email_preview import preview_button
from bot.framework.feature import Route
from bot.framework.request import Request
from bot.framework.screen import Block, Button, Marker, Screen, Text, screen


@dataclass(frozen=True)
class Confirmation:
    """What an action will do, for the user to agree to."""

    blocks: Sequence[Block | None]
    yes: Text
    """The label of the button that agrees."""
    no: Text | None = None
    """Replaces "Back", as "Keep it" does beside "Delete"."""
    is_destructive: bool = True
    """False for an act that destroys nothing, such as sending. Its button is not red."""
    marker: Marker | None = None
    """Replaces that of the route."""


class Confirm(Callback, tag="yes"):
    digest: int
    """The CRC-32 of the confirmation that was shown."""
    action: Annotated[str, 44]
    """The encoded callback."""


def run_if_agreed(
    route: Route,
    warn: Callable[[Request, Any], Confirmation | None],
    request: Request,
    callback: Callback,
    agreed_digest: int | None = None,
) -> Screen:
    """Show `warn`'s confirmation; act instead if there is none, or the user has agreed to it."""
    confirmation = warn(request, callback)
    if confirmation is None:
        return route.handler(request, callback)
    question = screen(*confirmation.blocks).marked(confirmation.marker or route.marker)
    renderer = request.app.renderer
    digest = crc32(renderer.render_page(question, request.app.default_language).html.encode())
    if digest == agreed_digest:
        return route.handler(request, callback)
    if agreed_digest is not None:
        question = question.prepend(Text("confirm-changed"))
    yes = Confirm(digest, renderer.codec.encode(callback))
    agree = Button(confirmation.yes, yes).as_confirmation()
    if not confirmation.is_destructive:
        agree = agree.as_primary()
    question = question.append_buttons(agree)
    if route.email_preview:
        question = question.append_buttons(preview_button(renderer.codec, yes))
    if origin := route.read_only_handler(request, callback).source:
        question = question.append_buttons(
            Button(confirmation.no or Text("form-back"), origin).as_back()
        )
    return question
