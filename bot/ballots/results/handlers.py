"""Handlers for the decision register, roll-call results, their exports and rewording."""

from __future__ import annotations

from functools import partial

from bot.ballots import callbacks
from bot.ballots.results import views
from bot.ballots.results.forms import RESOLUTION, TOLD_RESOLUTION
from bot.ballots.results.rules import Decision
from bot.ballots.results.services import close_ballot
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

MOST = 10_000


_MAY = Permission.CALL_BALLOTS


def open_register(request: Request, callback: callbacks.OpenRegister) -> Screen:
    skipped = callback.page * views.DECISIONS
    found = request.store.decisions.list_page(many=views.DECISIONS + 1, skipped=skipped)
    may_word = request.may(Permission.CALL_BALLOTS)
    return views.register(found, page=callback.page, may_word=may_word)


def list_votes(request: Request, callback: callbacks.OpenVotes) -> Screen:
    """Show a page of how each organisation voted.

    Raises:
        Refusal: Before the count, so as not to influence voters, or for an anonymous head count.
    """
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    if request.store.headcounts.find(ballot.id):
        raise Refusal("votes-have-no-names")
    found = request.store.ballots.list_votes_by_name(
        ballot.id, many=views.NAMES + 1, skipped=callback.page * views.NAMES
    )
    return views.votes_by_name(ballot, found, page=callback.page)


def tabulate(context: Context, language: Language) -> Table:
    """Build a table of all decisions, including those without a ballot, newest first."""
    say, store = partial(context.app.renderer.texts.plain, language=language), context.store

    def votes(decision: Decision) -> str:
        if not decision.ballot_id:
            return ""
        ballot = store.ballots.get(decision.ballot_id)
        return views.in_words(ballot, store.ballots.get_outcome(ballot), say)

    found = [(each, votes(each)) for each in list_decided(context, many=MOST)]
    return views.table(found, say, context.local_now)


def list_decided(context: Context, *, many: int) -> list[Decision]:
    """Return decisions newest first, including those minuted without a ballot."""
    store, zone = context.store.decisions, context.app.zone
    found = [*store.list_page(many=many), *store.list_in_minutes(zone, many=many)]
    return sorted(found, key=lambda one: (one.on, one.number), reverse=True)[:many]


def tabulate_votes(context: Context, language: Language) -> Table:
    """Build a table of how each organisation voted in the latest counted ballots."""
    store, say = context.store, partial(context.app.renderer.texts.plain, language=language)
    ballots = [store.ballots.get(id_) for id_ in store.ballots.list_order()]
    named = [b for b in ballots if b.verdict and not store.headcounts.find(b.id)]
    found = [
        (ballot, store.ballots.list_votes_by_name(ballot.id, many=MOST, skipped=0))
        for ballot in named[: views.BALLOTS]
    ]
    return views.table_of_votes(found, say, context.local_now)


def open_decision(request: Request, callback: callbacks.OfBallot) -> Screen:
    return show(request, callback.ballot_id)


def show(request: Request, ballot_id: int) -> Screen:
    return views.card(request.store.decisions.get_of(ballot_id))


def ask_for_words(request: Request, callback: callbacks.OfBallot) -> Screen:
    """Open a form prefilled with the decision's wording; refuse if its minutes are approved."""
    decision = _changeable(request, callback.ballot_id)
    form = RESOLUTION if decision.meeting_id else TOLD_RESOLUTION
    words = request.app.renderer.texts.plain(views.resolution_of(decision), request.language)
    return open_form(request, form, subject=callback.ballot_id, given={"text": words})


def _changeable(request: Request, ballot_id: int) -> Decision:
    """Return the ballot's decision; refuse if it is in approved minutes."""
    decision = request.store.decisions.get_of(ballot_id)
    minutes = decision.meeting_id and request.store.minutes.find(decision.meeting_id)
    if minutes and minutes.is_approved:
        raise Refusal("minutes-are-approved", number=minutes.number or 0)
    return decision


def submit(request: Request, draft: Draft) -> Screen:
    """Save the new wording of a meeting's decision without notifying anyone."""
    _keep(request, draft)
    return show(request, draft.subject)


def _keep(request: Request, draft: Draft) -> str:
    """Save the wording and return the hash of the journal entry."""
    decision = _changeable(request, draft.subject)
    request.store.decisions.word(decision.ballot_id, draft.answers["text"])
    return request.audit("decision worded", year=decision.year, number=decision.number)


def warn(request: Request, draft: Draft) -> Text:
    """Return the confirmation text: the new wording and how many people will be notified."""
    decision = _changeable(request, draft.subject)
    people = len(request.store.ballots.list_members())
    return views.sure_to_tell(decision, draft.answers["text"], people)


def submit_and_tell(request: Request, draft: Draft) -> Screen:
    """Save a decision's new wording and notify all representatives and organisers."""
    link = _keep(request, draft)
    said = views.reworded(request.store.decisions.get_of(draft.subject))
    members = request.store.ballots.list_members()
    request.notify_all(members, said, kind="decision worded", key=link, exclude_id=request.actor.id)
    request.notify_organisers(said, kind="decision worded", key=link, exclude_id=request.actor.id)
    return request.give_receipt(said, key=link)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenRegister, open_register, Permission.SEE_BALLOTS),
        Route(callbacks.OpenVotes, list_votes, Permission.SEE_BALLOTS),
        Route(callbacks.OpenDecision, open_decision, _MAY),
        Route(callbacks.Word, ask_for_words, _MAY, refresh=open_decision),
    ),
    jobs={"ballot closing": close_ballot},
    before_send={"ballot result": always_send, "decision worded": always_send},
    exports={"decisions": tabulate, "votes": tabulate_votes},
    forms=(
        FormRoute(RESOLUTION, _MAY, submit, show, precondition=_changeable),
        FormRoute(
            TOLD_RESOLUTION, _MAY, submit_and_tell, show, warning=warn, precondition=_changeable
        ),
    ),
)
