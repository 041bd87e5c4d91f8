"""Asks "Are you sure?" before an action is kept.

Every button that acts and every form runs inside `asking_first`. The action is carried out, and is
then undone if there is something to ask: the route's `confirm`, a question that the handler has
left with `require_agreement`, or a consequence that one of `Feature.watches` has seen. So no route
can forget to warn, and the user gets one question with all of it.

The "Yes" button carries a checksum of the warning. If the warning would read differently by the
time of the press, because the situation has changed, the user is asked again.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Annotated, Any
from zlib import crc32

from bot.framework.callbacks import Callback
from bot.framework.feature import Route
from bot.framework.policies import ObjectIds, object_ids
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Closing,
    Heading,
    Marker,
    Screen,
    Text,
    lines,
    screen,
)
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


_USUAL_QUESTION = Confirmation(
    [Heading(Text("correction-question"))], Text("correction-yes"), marker=Marker.ERROR
)


def require_agreement(request: Request, confirmation: Confirmation) -> None:
    """Have the user agree to these words before the action is kept.

    A handler may call it after its changes, if only they show what there is to warn of.

    Raises:
        UnconfirmedError: At once, if the confirmation offers no way to agree.
    """
    if confirmation.yes is None:
        raise UnconfirmedError(confirmation, digest=0)
    request.confirmations.append(confirmation)


def start_watches(request: Request, objects: ObjectIds) -> list[Callable[[], Sequence[Text]]]:
    """Call `Feature.watches` before an action, and keep those that have something to watch."""
    return list(filter(None, (watch(request, objects) for watch in request.app.features.watches)))


@contextmanager
def asking_first(
    request: Request,
    objects: ObjectIds,
    agreed_digest: int | None = None,
    *,
    is_reviewed: bool = False,
) -> Iterator[None]:
    """Run an action in a savepoint, and keep it only if the user has agreed to its warnings.

    Args:
        objects: What the action names.
        agreed_digest: That of the question to which the user has just said yes.
        is_reviewed: Whether the user has read the watches' warnings on a form's review.

    Raises:
        UnconfirmedError: If there is a question, and it is not that one.
    """
    watches = start_watches(request, objects)
    with request.savepoint():
        yield
        consequences = [text for list_consequences in watches for text in list_consequences()]
        is_unwarned = bool(consequences) and not is_reviewed
        if not (request.confirmations or is_unwarned):
            return
        confirmation = next(iter(request.confirmations), _USUAL_QUESTION)
        request.confirmations.clear()
        if consequences:
            blocks = [*confirmation.blocks, Closing(lines(*consequences))]
            confirmation = replace(confirmation, blocks=blocks)
        question = screen(*confirmation.blocks)
        words = request.app.renderer.render_page(question, request.app.default_language).html
        digest = crc32(words.encode())
        if digest != agreed_digest:
            raise UnconfirmedError(confirmation, digest)


def run_if_agreed(
    route: Route,
    warn: Callable[[Request, Any], Confirmation | None] | None,
    request: Request,
    callback: Callback,
    agreed_digest: int | None = None,
) -> Screen:
    """Run a button's handler, or return what the user must agree to first.

    `warn` is the route's `confirm`, which is called before the handler.
    """
    try:
        with asking_first(request, object_ids(callback), agreed_digest):
            if warn and (confirmation := warn(request, callback)):
                require_agreement(request, confirmation)
            reply = route.handler(request, callback)
    except UnconfirmedError as error:
        question = _ask(route, request, callback, error)
        if agreed_digest is None:
            return question
        return question.prepend(Text("confirm-changed"))
    if agreed_digest is not None and reply == screen():  # a browser would stay on the question
        return route.read_only_handler(request, callback)
    return reply


def _ask(route: Route, request: Request, callback: Callback, error: UnconfirmedError) -> Screen:
    renderer = request.app.renderer
    confirmation = error.confirmation
    yes = Confirm(error.digest, renderer.codec.encode(callback))
    question = error.to_screen(yes, route.marker)
    if origin := route.read_only_handler(request, callback).source:
        question = question.append_buttons(
            Button(confirmation.no or Text("form-back"), origin).as_back()
        )
    return question
