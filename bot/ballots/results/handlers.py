"""The register of decisions and the votes by name, for everybody who takes part."""

from __future__ import annotations

from functools import partial

from bot.ballots.results import views
from bot.ballots.results.due_work import close_ballot
from bot.ballots.results.rules import Decision
from bot.papers.table import Table
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Route, always
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen
from bot.ui.texts import Language

MOST = 10_000


def open_register(request: Request, press: views.OpenRegister) -> Screen:
    skipped = press.page * views.DECISIONS
    found = request.store.decisions.list_page(many=views.DECISIONS + 1, skipped=skipped)
    may_word = request.may(Action.CALL_BALLOTS)
    return views.register(found, page=press.page, may_word=may_word)


def list_votes(request: Request, press: views.OpenVotes) -> Screen:
    """List who voted how; not before the end, so that nobody follows the crowd."""
    ballot = request.store.ballots.find(press.ballot_id)
    if ballot is None or not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    if request.store.headcounts.find(ballot.id):
        raise Refusal("votes-have-no-names")
    found = request.store.ballots.list_votes_by_name(
        ballot.id, many=views.NAMES + 1, skipped=press.page * views.NAMES
    )
    return views.votes_by_name(ballot, found, page=press.page)


def tabulate(occasion: Occasion, language: Language) -> Table:
    """Return the whole register, with what was resolved without a ballot, the latest first."""
    say, store = partial(occasion.house.voice.texts.plain, language=language), occasion.store

    def votes(decision: Decision) -> str:
        if not decision.ballot_id:
            return ""
        ballot = store.ballots.get(decision.ballot_id)
        return views.in_words(ballot, store.ballots.get_outcome(ballot), say)

    found = [(each, votes(each)) for each in list_decided(occasion, many=MOST)]
    return views.table(found, say, occasion.local_now)


def list_decided(occasion: Occasion, *, many: int) -> list[Decision]:
    """Return the latest decisions, also those that only stand in minutes."""
    store, zone = occasion.store.decisions, occasion.house.zone
    found = [*store.list_page(many=many), *store.list_in_minutes(zone, many=many)]
    return sorted(found, key=lambda one: (one.on, one.number), reverse=True)[:many]


def tabulate_votes(occasion: Occasion, language: Language) -> Table:
    """Return the votes by name of the latest ballots that have ended."""
    store, say = occasion.store, partial(occasion.house.voice.texts.plain, language=language)
    ballots = [store.ballots.get(id_) for id_ in store.ballots.list_order()]
    named = [b for b in ballots if b.verdict and not store.headcounts.find(b.id)]
    found = [
        (ballot, store.ballots.list_votes_by_name(ballot.id, many=MOST, skipped=0))
        for ballot in named[: views.BALLOTS]
    ]
    return views.table_of_votes(found, say, occasion.local_now)


FEATURE = Feature(
    routes=(
        Route(views.OpenRegister, open_register, Action.SEE_BALLOTS),
        Route(views.OpenVotes, list_votes, Action.SEE_BALLOTS),
    ),
    jobs={"ballot closing": close_ballot},
    before_send={"ballot result": always},
    exports={"decisions": tabulate, "votes": tabulate_votes},
)
