"""Asks "Are you sure?" for any button whose route has `confirm`.

The "Yes" button carries a checksum of the warning. If the warning would read differently by the
time of the press, because the situation has changed, the user is asked again.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any
from zlib import crc32

from bot.framework.callbacks import Callback
from bot.framework.email_preview import preview_button
from bot.framework.feature import Route
from bot.framework.request import Request
from bot.framework.screen import Block, Button, Marker, Screen, Text, screen
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class Confirmation:
    """What an action will do, for the user to agree to."""

    blocks: Sequence[Block | None]
    yes: Text | None
    """The label of the button that agrees; None if something else must be done first."""
    no: Text | None = None
    """Replaces "Back", as "Keep it" does beside "Delete"."""
    is_destructive: bool = True
    """False for an act that destroys nothing, such as sending. Its button is not red."""
    marker: Marker | None = None
    """Replaces that of the route."""
    instead: Sequence[Button] = ()
    """What else the user can do. Each has a row above "Yes"."""


class Confirm(Callback, tag="yes"):
    digest: int
    """The CRC-32 of the confirmation that was shown."""
    action: Annotated[str, 44]
    """The encoded callback."""


class UnconfirmedError(Refusal):
    """Undoes an action, so that its button or form can ask first."""

    def __init__(self, confirmation: Confirmation, digest: int) -> None:
        super().__init__("confirm-needed")
        self.confirmation = confirmation
        self.digest = digest

    def to_screen(self, yes: Callback, marker: Marker | None = None) -> Screen:
        """Return the question with its answers, given the callback that agrees."""
        confirmation = self.confirmation
        buttons = [button.in_row(row) for row, button in enumerate(confirmation.instead, 1)]
        question = screen(*confirmation.blocks, buttons=buttons).marked(
            confirmation.marker or marker
        )
        if confirmation.yes is None:
            return replace(question, is_refusal=True)
        agree = Button(confirmation.yes, yes).as_confirmation()
        if buttons:  # it is one of several answers, which stand together above "Back"
            agree = agree.in_row(len(buttons) + 1)
        if not confirmation.is_destructive:
            agree = agree.as_primary()
        return question.append_buttons(agree)


def require_agreement(request: Request, confirmation: Confirmation) -> None:
    """Raise UnconfirmedError unless the user has just agreed to these very words.

    A handler may call it after its changes, if only they show what there is to warn of.
    """
    question = screen(*confirmation.blocks)
    words = request.app.renderer.render_page(question, request.app.default_language).html
    digest = crc32(words.encode())
    is_agreed = digest == request.agreed_digest or request.rehearsed is not None
    if not (is_agreed and confirmation.yes):
        raise UnconfirmedError(confirmation, digest)


def if_required(_request: Request) -> None:
    """Stand for `confirm` in a route whose handler itself calls `require_agreement`."""


def run_if_agreed(
    route: Route,
    warn: Callable[[Request, Any], Confirmation | None],
    request: Request,
    callback: Callback,
    agreed_digest: int | None = None,
) -> Screen:
    """Show `warn`'s confirmation; act instead if there is none, or the user has agreed to it."""
    if agreed_digest is not None:
        request = replace(request, agreed_digest=agreed_digest)
    try:
        with request.savepoint():
            if confirmation := warn(request, callback):
                require_agreement(request, confirmation)
            return route.handler(request, callback)
    except UnconfirmedError as error:
        return _ask(route, request, callback, error)


def _ask(route: Route, request: Request, callback: Callback, error: UnconfirmedError) -> Screen:
    renderer = request.app.renderer
    confirmation = error.confirmation
    yes = Confirm(error.digest, renderer.codec.encode(callback))
    question = error.to_screen(yes, route.marker)
    if request.agreed_digest is not None:
        question = question.prepend(Text("confirm-changed"))
    if route.email_preview:
        question = question.append_buttons(preview_button(renderer.codec, yes))
    if origin := route.read_only_handler(request, callback).source:
        question = question.append_buttons(
            Button(confirmation.no or Text("form-back"), origin).as_back()
        )
    return question
