"""Says that a button which was pressed in an email has not acted yet."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.callbacks import CastVote
from bot.features.ballots.callbacks import Choose
from bot.features.minutes.callbacks import SignMinutes
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.rendered import RenderedBlock
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.runtime.inbound.reply import Reply

_NOTES: dict[type[Callback], Text] = {
    CastVote: Text("page-vote-not-cast"),
    Choose: Text("page-vote-not-cast"),
    SignMinutes: Text("page-not-signed"),
}


def describe_unfinished(app: AppContext, data: str) -> Text | None:
    """Return what an encoded callback has yet to do; None if it only opens something."""
    callback = app.renderer.codec.find(data)
    if callback is None or not app.routes[type(callback)].acts:
        return None
    return _NOTES.get(type(callback), Text("page-not-saved"))


def with_outcome_on_top(request: Request, reply: Reply, data: str) -> Reply:
    """Say at the top of a page what came of the press that had waited for the sign-in.

    A card says so beside its options, which a phone shows only further down.
    """
    if reply.refused:
        return reply
    rendered = reply.rendered
    renderer = request.app.renderer
    if isinstance(renderer.codec.find(data), Choose):
        alert = renderer.translator.to_plain_text(Text("page-vote-to-confirm"), request.language)
        return replace(reply, rendered=replace(rendered, alert=alert), refused=True)
    receipts = []
    for block in rendered.blocks:
        if block.kind == "options" and block.status and rendered.source:
            receipts.append(RenderedBlock("text", block.status))
    return replace(reply, rendered=replace(rendered, blocks=(*receipts, *rendered.blocks)))
