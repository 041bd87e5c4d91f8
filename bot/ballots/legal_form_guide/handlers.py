"""Handlers of the reference guide to legal forms."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.legal_form_guide import views
from bot.ballots.legal_form_guide.rules import guide
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def open_guide(request: Request, callback: callbacks.OpenGuide | callbacks.OpenGuideFor) -> Screen:
    """List the legal forms that the guide describes."""
    return views.forms(guide(), request.language, ballot_id=_ballot_of(callback))


def open_form_page(
    request: Request, callback: callbacks.OpenForm | callbacks.OpenFormFor
) -> Screen:
    found = guide()
    if callback.place >= len(found.forms):
        raise Refusal("guide-no-such-form")
    form = found.forms[callback.place]
    return views.page(found, form, request.language, ballot_id=_ballot_of(callback))


def _ballot_of(callback: Callback) -> int:
    """Return the id of the ballot from which the guide was opened, or 0."""
    return (
        callback.ballot_id
        if isinstance(callback, callbacks.OpenGuideFor | callbacks.OpenFormFor)
        else 0
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenGuide, open_guide, Permission.READ_GUIDE),
        Route(callbacks.OpenForm, open_form_page, Permission.READ_GUIDE),
        Route(callbacks.OpenGuideFor, open_guide, Permission.READ_GUIDE),
        Route(callbacks.OpenFormFor, open_form_page, Permission.READ_GUIDE),
    ),
)
