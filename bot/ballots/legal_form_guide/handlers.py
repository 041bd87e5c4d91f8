"""The guide to legal forms, for everybody who has agreed: facts, no advice."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.legal_form_guide import views
from bot.ballots.legal_form_guide.rules import guide
from bot.refusal import Refusal
from bot.ui.callbacks import Press
from bot.ui.feature import Feature, Route
from bot.ui.permissions import Action
from bot.ui.request import Request
from bot.ui.screen import Screen


def open_guide(request: Request, press: callbacks.OpenGuide | callbacks.OpenGuideFor) -> Screen:
    return views.forms(guide(), request.language, ballot_id=_ballot_of(press))


def open_form_page(request: Request, press: callbacks.OpenForm | callbacks.OpenFormFor) -> Screen:
    found = guide()
    if press.place >= len(found.forms):
        raise Refusal("guide-no-such-form")
    form = found.forms[press.place]
    return views.page(found, form, request.language, ballot_id=_ballot_of(press))


def _ballot_of(press: Press) -> int:
    """Return the ballot from which the guide was opened, 0 for none."""
    return (
        press.ballot_id if isinstance(press, callbacks.OpenGuideFor | callbacks.OpenFormFor) else 0
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenGuide, open_guide, Action.READ_GUIDE),
        Route(callbacks.OpenForm, open_form_page, Action.READ_GUIDE),
        Route(callbacks.OpenGuideFor, open_guide, Action.READ_GUIDE),
        Route(callbacks.OpenFormFor, open_form_page, Action.READ_GUIDE),
    ),
)
