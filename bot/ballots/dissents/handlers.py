"""Handlers for recording and reading dissenting opinions, which go into the minutes."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.dissents import services
from bot.ballots.dissents.rules import Dissent
from bot.ballots.dissents.views import author_text
from bot.ballots.overview.rules import Ballot
from bot.ballots.results.views import result_button
from bot.ballots.voting.handlers import show_ballot
from bot.ballots.voting.views import ballot_text
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.forms.subjects import ids_by_type, pack_ids, unpack_ids
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

MAX_DISSENT_CHARS = 1000
DISSENT_FORM = single_question_form("dissent", paragraph_parser(MAX_DISSENT_CHARS))


def _check_subject(request: Request, subject: int) -> None:
    ballot_id, organisation_id = unpack_ids(subject)
    services.check_can_dissent(request, request.store.ballots.get(ballot_id), organisation_id)


def start_dissent(request: Request, callback: callbacks.StartDissent) -> Screen:
    """Open the dissent form, prefilled with the organisation's current opinion if any."""
    subject = pack_ids(callback.ballot_id, callback.organisation_id)
    _check_subject(request, subject)
    dissents = request.store.dissents.list_for_ballot(callback.ballot_id)
    texts = [item.text for item in dissents if item.organisation_id == callback.organisation_id]
    initial = {"text": texts[0]} if texts else None
    return open_form(request, DISSENT_FORM, subject_id=subject, initial=initial)


def choose_dissenter(request: Request, callback: callbacks.ChooseDissenter) -> Screen:
    """Ask an organiser whose dissent to enter."""
    ballot = request.store.ballots.get(callback.ballot_id)
    if not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    if ballot.is_provisional:
        raise Refusal("provisional-not-final")
    names = services.list_possible_dissenters(request, ballot)

    def to_row(organisation_id: int) -> Row:
        return Row(names[organisation_id], link=callbacks.StartDissent(ballot.id, organisation_id))

    return screen(
        Heading(Text("dissent-whose")),
        ballot_text("ballot-head", ballot),
        Table(list(names), to_row),
        buttons=[result_button(ballot.id).as_back()],
        source=callbacks.ChooseDissenter(ballot.id),
    )


def submit_dissent(request: Request, draft: Draft) -> Screen:
    """Replace the organisation's dissent, and notify its representatives and the organisers."""
    _check_subject(request, draft.subject)
    ballot_id, organisation_id = unpack_ids(draft.subject)
    ballot, text = request.store.ballots.get(ballot_id), draft.answers["text"]
    dissent = request.store.dissents.save(
        ballot_id, organisation_id, text, ref=request.actor.ref, now=request.now
    )
    key = request.audit("dissent recorded", ballot=ballot_id, organisation=organisation_id)
    notice = dissent_notice(ballot, dissent)
    request.notify_representatives_and_organisers(
        organisation_id, notice, kind="dissent", key=key, mentions_id=request.actor.id
    )
    change = Button(Text("dissent-change"), callbacks.StartDissent(ballot_id, organisation_id))
    return dissent_notice(ballot, dissent, "dissent-recorded").prepend_buttons(change)


def show_dissents_by_subject(request: Request, subject: int) -> Screen:
    """Show the ballot of a form's subject, with its dissents."""
    return show_ballot(request, callbacks.ShowBallot(unpack_ids(subject)[0]))


def dissent_notice(ballot: Ballot, dissent: Dissent, heading_key: str = "dissent-notice") -> Screen:
    return screen(
        Heading(Text.of(heading_key, name=author_text(dissent))),
        ballot_text("ballot-head", ballot),
        Text.of("as-is", text=dissent.text),
        buttons=[result_button(ballot.id)],
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.StartDissent, start_dissent, Permission.REPRESENT, refresh=show_ballot),
        Route(callbacks.ChooseDissenter, choose_dissenter, Permission.MANAGE),
    ),
    forms=(
        FormRoute(
            DISSENT_FORM,
            Permission.REPRESENT,
            submit_dissent,
            show_dissents_by_subject,
            subject=ids_by_type("ballot", "organisation"),
            precondition=_check_subject,
        ),
    ),
    before_send={"dissent": always_send},
)
