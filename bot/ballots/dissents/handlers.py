"""Handlers for recording and reading dissenting opinions, which go into the minutes."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.counting.rules import Verdict, counted
from bot.ballots.dissents import views
from bot.ballots.dissents.forms import DISSENT
from bot.ballots.dissents.rules import Objector, Stand, check_may_dissent
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.voting.rules import Voter, check_may_act
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask_for_opinion(request: Request, callback: callbacks.Object) -> Screen:
    """Open the dissent form, prefilled with the organisation's current opinion if any."""
    number = Objector(callback.ballot_id, callback.organisation_id).number
    ballot, objector = _check(request, number)
    found = request.store.dissents.list_of_ballot(ballot.id)
    known = [one.text for one in found if one.organisation_id == objector.organisation_id]
    return open_form(request, DISSENT, subject=number, given={"text": known[0]} if known else None)


def _check(request: Request, number: int) -> tuple[Ballot, Objector]:
    """Return the ballot and the dissenter that a `Dissenter.subject` number identifies.

    Raises:
        Refusal: If the user cannot speak for the organisation, or it may not dissent now.
    """
    objector = Objector.of_number(number)
    _check_acts(request, objector.organisation_id)
    ballot = request.store.ballots.get(objector.ballot_id)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    check_may_dissent(ballot, _stand(request, ballot, objector), meeting, now=request.now)
    return ballot, objector


def _check_acts(request: Request, organisation_id: int) -> None:
    """Raise Refusal unless the user is an authorised representative or an organiser."""
    if request.may(Permission.CALL_MEETINGS):
        return
    store = request.store.organisations
    people = store.list_representatives(organisation_id)
    own = next((one for one in people if one.person_id == request.actor.id), None)
    if own is None:
        raise Refusal("dissent-only-against")
    organisation = store.get(organisation_id)
    voter = Voter(organisation, own.authority, on_roll=True)
    check_may_act(voter, request.today)


def _stand(request: Request, ballot: Ballot, objector: Objector) -> Stand:
    store, organisation = request.store, objector.organisation_id
    present = store.attendance.list_present(ballot.meeting_id, ballot.closed_at)
    roll = store.ballots.get_roll(ballot).organisations
    dissents = store.dissents.list_of_ballot(ballot.id)
    return Stand(
        store.ballots.find_vote(ballot.id, organisation),
        store.headcounts.find(ballot.id),
        was_there=organisation in present & roll,
        others=sum(each.organisation_id != organisation for each in dissents),
    )


def objectors(request: Request, ballot: Ballot) -> dict[int, str]:
    """Return the names of the organisations that voted against, by id.

    For an anonymous head count with votes against, this is everyone on the roll who was present.
    """
    if hands := request.store.headcounts.find(ballot.id):
        present = request.store.attendance.list_present(ballot.meeting_id, ballot.closed_at)
        roll = request.store.ballots.get_roll(ballot).organisations
        found = present & roll if hands.against else frozenset[int]()
    else:
        votes = counted(ballot, request.store.ballots.list_votes(ballot.id))
        found = frozenset(id_ for id_, vote in votes.items() if vote.choice == Choice.AGAINST)
    organisations = request.store.organisations.list_all()
    return {o.id: o.particulars.short_name for o in organisations if o.id in found}


def choose_objector(request: Request, callback: callbacks.ChooseObjector) -> Screen:
    """Ask an organiser whose dissent to enter; open the form if there is one candidate."""
    ballot = request.store.ballots.get(callback.ballot_id)
    if not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    found = objectors(request, ballot)
    if len(found) == 1:
        return ask_for_opinion(request, callbacks.Object(ballot.id, next(iter(found))))
    return views.whose(ballot, found, page=callback.page)


def record_opinion(request: Request, draft: Draft) -> Screen:
    return record(request, Objector.of_number(draft.subject), draft.answers["text"])


def record(request: Request, objector: Objector, text: str) -> Screen:
    """Save a dissent in place of the organisation's previous one and return a receipt.

    Notifies the organisers and the organisation's representatives.

    Raises:
        Refusal: If the user cannot speak for the organisation, or it may not dissent now.
    """
    ballot, objector = _check(request, objector.number)
    ref, now = request.actor.ref, request.now
    dissent = request.store.dissents.record(objector, text, ref=ref, now=now)
    about = {"ballot": ballot.id, "organisation": objector.organisation_id}
    link = request.audit("dissent recorded", **about)
    said = views.told(ballot, dissent)
    request.notify_representatives_and_organisers(
        objector.organisation_id, said, kind="dissent", key=link
    )
    return request.give_receipt(views.recorded(ballot, dissent), key=link)


def with_dissents(request: Request, ballot: Ballot, shown: Screen) -> Screen:
    """Add the recorded dissents to a result screen.

    If the decision was adopted, also add a button for each of the user's organisations that may
    still dissent.
    """
    shown = views.with_opinions(shown, request.store.dissents.list_of_ballot(ballot.id))
    if ballot.verdict != Verdict.ADOPTED:
        return shown
    own = {
        o.id: o.particulars.short_name
        for o in request.store.organisations.list_of(request.actor_id)
    }
    may = {id_: name for id_, name in own.items() if _may_object(request, ballot, id_)}
    return views.with_way(shown, ballot, may)


def _may_object(request: Request, ballot: Ballot, organisation_id: int) -> bool:
    try:
        _check(request, Objector(ballot.id, organisation_id).number)
    except Refusal:
        return False
    return True


def show_opinions(request: Request, callback: callbacks.OfBallot) -> Screen:
    return _opinions(request, callback.ballot_id)


def show_after(request: Request, number: int) -> Screen:
    """Show the dissents of the ballot that a `Dissenter.subject` number refers to."""
    return _opinions(request, Objector.of_number(number).ballot_id)


def _opinions(request: Request, ballot_id: int) -> Screen:
    ballot = request.store.ballots.get(ballot_id)
    if not request.may(Permission.SEE_BALLOTS) or ballot.called_at is None:
        raise Refusal("ballot-none-such")
    return views.opinions(ballot, request.store.dissents.list_of_ballot(ballot.id))


def list_own(request: Request) -> PersonalData:
    """Return the dissents that the user wrote, for `/mydata`."""
    store = request.store
    found = store.dissents.list_by(request.actor.ref)
    return PersonalData(
        "kept-dissents", [views.own(store.ballots.get(d.ballot_id), d) for d in found]
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.Object, ask_for_opinion, Permission.VOTE, refresh=show_opinions),
        Route(
            callbacks.ChooseObjector,
            choose_objector,
            Permission.CALL_MEETINGS,
            refresh=show_opinions,
        ),
    ),
    forms=(FormRoute(DISSENT, Permission.VOTE, record_opinion, show_after, precondition=_check),),
    before_send={"dissent": always_send},
    personal_data=(list_own,),
)
