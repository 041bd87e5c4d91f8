"""Adding, changing and withdrawing a dissent, which is the only kind of objection."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.decisions.views import dissent_text, list_dissents
from bot.features.assembly.models import Ballot, Dissent, Meeting, VoteSource
from bot.features.assembly.operations.votes import find_source
from bot.features.assembly.views import show_meeting
from bot.framework.acting import Acting, ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.forms.questions import single_question_form
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.models import Audience, Subject
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Row, Screen, Table, Text, screen
from bot.lib.parsing.text import paragraph_parser
from bot.lib.refusal import Refusal

MAX_DISSENT_CHARS = 1000
DISSENT_FORM = single_question_form("dissent", paragraph_parser(MAX_DISSENT_CHARS))


def _has_dissent(context: Context, _person_id: int, subject: Subject) -> bool:
    ballot = context.store.ballots.get(subject.id)
    return bool(list_dissents(context, ballot.meeting_id, ballot.id))


DISSENT = MessageKind("dissent", before_send=_has_dissent)

routes = Routes(Permission.REPRESENT)


def _list_roll_ids(request: Request, ballot: Ballot) -> list[int]:
    return [entry.organisation_id for entry in request.store.votes.list_roll(ballot.id)]


_ON_ROLL = Acting(among=_list_roll_ids)


@routes.page(callbacks.ChooseDissent)
def choose_ballot(request: Request, minutes: Meeting) -> Screen:
    all_ballots = request.store.ballots.list_for_meeting(minutes.id)
    ballots = [ballot for ballot in all_ballots if ballot.opened_at]
    prompt = Text("dissent-to-which") if ballots else Text("dissent-to-nothing")

    def to_row(ballot: Ballot) -> Row:
        return Row(ballot.question, link=callbacks.AddDissent(ballot.id, 0))

    return screen(
        Heading(Text("dissent-button")),
        prompt,
        Table(ballots, to_row),
        buttons=[Button(Text("form-back"), show_meeting(minutes)).as_back()],
        source=callbacks.ChooseDissent(minutes.id),
    )


def show_ballot(request: Request, ballot: Ballot) -> Screen:
    """Show the ballot's card through its route, since this package may not import `ballots`."""
    callback = callbacks.ShowBallot(ballot.id)
    return request.app.routes[type(callback)].handler(request, callback)


def _find_changeable(request: Request, ballot: Ballot, organisation_id: int) -> Dissent | None:
    """Return an organisation's dissent, if it has one, after checking that the user may change it.

    A dissent that the organisation wrote itself can be changed by its author, and by whoever could
    cast the organisation's own vote. So staff cannot remove it by listing somebody new.

    Raises:
        Refusal: If the user may not change it.
    """
    dissents = list_dissents(request, ballot.meeting_id, ballot.id)
    dissents_by_organisation = {dissent.organisation_id: dissent for dissent in dissents}
    dissent = dissents_by_organisation.get(organisation_id)
    if dissent is None or dissent.is_entered or dissent.author_id == request.actor.id:
        return dissent
    box = request.store.votes.load_box(ballot)
    [entry] = [entry for entry in box.roll if entry.organisation_id == organisation_id]
    if find_source(request, box, entry) is not VoteSource.OWN:
        raise Refusal("dissent-is-own", name=dissent.organisation)
    return dissent


def prefill_dissent(request: Request, ballot: Ballot, acting_for: ActingFor) -> Answers:
    dissent = _find_changeable(request, ballot, acting_for.organisation_id)
    return {"text": dissent.text} if dissent else {}


@routes.form(
    callbacks.AddDissent,
    DISSENT_FORM,
    refresh=show_ballot,
    initial=prefill_dissent,
    acting=_ON_ROLL,
)
def save_dissent(
    request: Request, ballot: Ballot, acting_for: ActingFor, answers: Answers
) -> Screen:
    """Save a dissent, replacing the organisation's earlier one.

    The organisation's people, the meeting's chair and secretary, and staff are told.
    """
    store = request.store
    organisation_id = acting_for.organisation_id
    _find_changeable(request, ballot, organisation_id)
    dissent = Dissent(
        ballot_id=ballot.id,
        organisation_id=organisation_id,
        organisation=acting_for.name,
        text=answers["text"],
        author_id=request.actor.id,
        is_entered=acting_for.is_entered,
        at=request.now,
    )
    store.dissents.save(dissent)
    key = request.audit("dissent saved", ballot=ballot.id, organisation=organisation_id)

    meeting = store.meetings.get(ballot.meeting_id)
    officers = (meeting.chair_id, meeting.secretary_id)
    officer_ids = [person_id for person_id in officers if person_id is not None]
    audience = Audience([organisation_id], [*officer_ids, *store.organisers.list_ids()])
    notice = screen(
        Heading(Text.of("dissent-notice", question=ballot.question)),
        dissent_text(dissent),
        buttons=[Button(Text("record-open"), callbacks.ShowBallot(ballot.id))],
    )
    request.notify_all(
        store.copies.list_addressees(audience),
        notice,
        kind=DISSENT,
        key=key,
        about=ballot,
        exclude_id=request.actor.id,
        not_before=request.app.calendar.next_sending_time(request.now),
    )
    return show_ballot(request, ballot).prepend(Text("dissent-saved"))


@routes.button(callbacks.WithdrawDissent, refresh=show_ballot, acting=_ON_ROLL)
def withdraw_dissent(request: Request, ballot: Ballot, acting_for: ActingFor) -> Screen:
    if _find_changeable(request, ballot, acting_for.organisation_id):
        request.store.dissents.delete(ballot.id, acting_for.organisation_id)
        request.audit(
            "dissent withdrawn", ballot=ballot.id, organisation=acting_for.organisation_id
        )
    return show_ballot(request, ballot).prepend(Text("dissent-withdrawn"))


FEATURE = routes.feature()
