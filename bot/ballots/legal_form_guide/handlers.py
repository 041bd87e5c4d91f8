"""Handlers of the reference guide to legal forms."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.legal_form_guide import views
from bot.ballots.legal_form_guide.rules import load_guide
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_guide(
    request: Request, callback: callbacks.ShowGuide | callbacks.ShowGuideFromBallot
) -> Screen:
    """List the legal forms that the guide describes."""
    return views.guide_screen(load_guide(), request.language, ballot_id=_origin_ballot_id(callback))


def show_legal_form(
    request: Request, callback: callbacks.ShowLegalForm | callbacks.ShowLegalFormFromBallot
) -> Screen:
    guide = load_guide()
    if callback.index >= len(guide.forms):
        raise Refusal("guide-no-such-form")
    form = guide.forms[callback.index]
    ballot_id = _origin_ballot_id(callback)
    return views.legal_form_screen(guide, form, request.language, ballot_id=ballot_id)


def _origin_ballot_id(callback: Callback) -> int:
    """Return the id of the ballot from which the guide was opened, or 0."""
    if isinstance(callback, callbacks.ShowGuideFromBallot | callbacks.ShowLegalFormFromBallot):
        return callback.ballot_id
    return 0


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowGuide, show_guide, Permission.READ_GUIDE),
        Route(callbacks.ShowLegalForm, show_legal_form, Permission.READ_GUIDE),
        Route(callbacks.ShowGuideFromBallot, show_guide, Permission.READ_GUIDE),
        Route(callbacks.ShowLegalFormFromBallot, show_legal_form, Permission.READ_GUIDE),
    )
)
