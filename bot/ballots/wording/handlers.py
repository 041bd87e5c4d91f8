"""Organisers word a decision as a resolution; the votes and the result stay as they are."""

from __future__ import annotations

from bot.ballots.results.rules import Decision
from bot.ballots.results.views import OpenDecision, resolution_of
from bot.ballots.voting.views import OfBallot
from bot.ballots.wording import views
from bot.ballots.wording.forms import RESOLUTION, TOLD_RESOLUTION
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def open_decision(request: Request, press: OfBallot) -> Screen:
    return show(request, press.ballot_id)


def show(request: Request, ballot_id: int) -> Screen:
    return views.card(request.store.decisions.get_of(ballot_id))


def ask_for_words(request: Request, press: OfBallot) -> Screen:
    """Ask how it is to be written down; everybody is told where no minutes will say it."""
    decision = _changeable(request, press.ballot_id)
    form = RESOLUTION if decision.meeting_id else TOLD_RESOLUTION
    words = request.house.voice.texts.plain(resolution_of(decision), request.language)
    return open_form(request, form, subject=press.ballot_id, given={"text": words})


def _changeable(request: Request, ballot_id: int) -> Decision:
    """Return a decision; refuse one that stands in approved minutes."""
    decision = request.store.decisions.get_of(ballot_id)
    minutes = decision.meeting_id and request.store.minutes.find(decision.meeting_id)
    if minutes and minutes.is_approved:
        raise Refusal("minutes-are-approved", number=minutes.number or 0)
    return decision


def submit(request: Request, draft: Draft) -> Screen:
    _keep(request, draft)
    return show(request, draft.subject)


def _keep(request: Request, draft: Draft) -> str:
    decision = _changeable(request, draft.subject)
    request.store.decisions.word(decision.ballot_id, draft.answers["text"])
    return request.enter("decision worded", year=decision.year, number=decision.number)


def warn(request: Request, draft: Draft) -> Text:
    decision = _changeable(request, draft.subject)
    people = len(request.store.ballots.list_members())
    return views.sure_to_tell(decision, draft.answers["text"], people)


def submit_and_tell(request: Request, draft: Draft) -> Screen:
    link = _keep(request, draft)
    said = views.reworded(request.store.decisions.get_of(draft.subject))
    members = request.store.ballots.list_members()
    request.tell_all(members, said, kind="decision worded", about=link, but=request.actor.id)
    request.tell_organisers(said, kind="decision worded", about=link, but=request.actor.id)
    return request.give_receipt(said, about=link)


_MAY = Action.CALL_BALLOTS
FEATURE = Feature(
    routes=(
        Route(OpenDecision, open_decision, _MAY),
        Route(views.Word, ask_for_words, _MAY, fresh=open_decision),
    ),
    forms=(
        FormRoute(RESOLUTION, _MAY, submit, show, allows=_changeable),
        FormRoute(TOLD_RESOLUTION, _MAY, submit_and_tell, show, warns=warn, allows=_changeable),
    ),
    before_send={"decision worded": always},
)
