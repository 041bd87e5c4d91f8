"""Answers a typed tracking code, which is never stored with its sender."""

from __future__ import annotations

from bot.features.assembly.counting.tracking_codes import find_tracking_code, looks_like_only_a_code
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations.ballots import check_may_be_shown, count
from bot.features.ballots import status_and_terms
from bot.features.ballots.links import card_button
from bot.framework.feature import FreeMessage
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import Marker, Screen, Text, lines, screen
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal


def look_up_tracking_code(request: Request, message: FreeMessage) -> Screen | None:
    """Answer a message that holds a tracking code, so that nothing stores it with its sender.

    An unknown code is recognised only by its looks, and so not while a form awaits an answer.
    """
    store = request.store
    text = strip_html(message.content.html)
    code = find_tracking_code(text)
    if not code:
        return None
    ballot_id = store.votes.find_ballot_id_by_code(code)
    if ballot_id is None:
        if not looks_like_only_a_code(text) or store.drafts.find_open(request.actor.id):
            return None
        return screen(Text("ballot-code-not-published"))
    ballot = store.ballots.get(ballot_id)
    if not (ballot.verdict and request.has_permission(Permission.READ)):
        return screen(Text("ballot-code-not-published"))
    return _show_vote_with_code(request, ballot, code)


def _show_vote_with_code(request: Request, ballot: Ballot, code: str) -> Screen:
    check_may_be_shown(ballot)
    if count(request, ballot).is_withheld:
        choice = Text("result-withheld")
    else:
        stored = request.store.votes.get_choice_by_code(ballot, code)
        choice = status_and_terms.choice_text(ballot, stored)
    heading = Text.of("ballot-code-found", question=status_and_terms.short_question(ballot))
    return screen(lines(heading, choice), buttons=[card_button(ballot)]).marked(Marker.BALLOT)


def refuse_other_than_code(_request: Request, _target: object, message: FreeMessage) -> None:
    """Refuse a text that was typed into the code field of the details page.

    A real code never gets here, because `look_up_tracking_code` takes it first.
    """
    if message.is_from_field:
        raise Refusal("ballot-code-not-published")
