"""Handlers for the decision register, roll-call results, their exports and rewording."""

from __future__ import annotations

from functools import partial

from bot.ballots import callbacks
from bot.ballots.overview.rules import BallotKind, Option
from bot.ballots.results import selections, views
from bot.ballots.results.rules import Decision
from bot.ballots.results.services import list_remarks
from bot.ballots.verification.comparison import compute_commitments
from bot.ballots.voting.handlers import show_ballot
from bot.ballots.voting.views import ballot_text, choice_text, option_text
from bot.people.non_responders.services import reachable_ids, with_unreachable
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Answer, Feature, FormRoute, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.i18n import Language
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen, Text

MAX_EXPORT_ROWS = 10_000
MAX_EXPORTED_BALLOTS = 20


_PERMISSION = Permission.MANAGE


MAX_RESOLUTION_CHARS = 1000
RESOLUTION_FORM = single_question_form("resolution", paragraph_parser(MAX_RESOLUTION_CHARS))
"""For a decision taken at a meeting, while the minutes are still a draft."""

ANNOUNCED_RESOLUTION_FORM = single_question_form(
    "told_resolution", paragraph_parser(MAX_RESOLUTION_CHARS), is_irreversible=True
)
"""For a decision without a meeting; needs confirmation because everyone is notified."""


def show_decisions(request: Request, _trigger: object) -> Screen:
    decisions = request.store.decisions.list_recent(request.app.zone, limit=MAX_EXPORT_ROWS)
    return views.decision_list_screen(decisions, partial(list_remarks, request))


def show_votes(request: Request, callback: callbacks.ShowVotes) -> Screen:
    """Show how each organisation voted.

    Raises:
        Refusal: Before the count, so as not to influence voters, or for a paper ballot.
    """
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not ballot.verdict:
        raise Refusal("votes-only-after-the-end")
    if ballot.is_on_paper:
        raise Refusal("ballot-publicity-paper")
    return views.roll_call_screen(ballot, request.store.ballots.list_roll_call(ballot.id))


def show_pairwise(request: Request, callback: callbacks.ShowPairwise) -> Screen:
    ballot = request.store.ballots.get(callback.ballot_id)
    if ballot.kind is not BallotKind.RANKED or not ballot.verdict:
        raise Refusal("result-pairwise-missing")
    return selections.pairwise_screen(ballot, request.store.ballots.get_outcome(ballot))


def export_decisions(context: Context, language: Language) -> Table:
    """Build a table of the newest MAX_EXPORT_ROWS decisions, with or without a ballot."""
    store, rows = context.store, []
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    for decision in store.decisions.list_recent(context.app.zone, limit=MAX_EXPORT_ROWS):
        votes = adopted = ""
        if decision.ballot_id:
            ballot = store.ballots.get(decision.ballot_id)
            tallies = views.format_tallies(ballot, store.ballots.get_outcome(ballot), translate)
            votes = "\n".join([tallies, *map(translate, list_remarks(context, ballot.id))])
            option = Option(decision.option_key, decision.option_title)
            adopted = translate(option_text(option) if option.key else Text("ballot-choice-for"))
        number, text = str(decision.number or ""), translate(views.decision_text(decision))
        meeting_day = decision.meeting and decision.meeting.astimezone(context.app.zone).date()
        minutes = str(decision.minutes or "")
        rows.append(
            (number, decision.on, decision.topic, text, adopted, votes, meeting_day, minutes)
        )
    columns = ("number", "on", "title", "text", "option", "votes", "meeting", "minutes")
    header = tuple(translate(Text(f"table-decision-{column}")) for column in columns)
    return Table(translate(Text("table-decisions")), header, tuple(rows), context.local_now)


def export_votes(context: Context, language: Language) -> Table:
    """Build a row per organisation, voting or not, for each of the latest counted ballots."""
    store, rows = context.store, []
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    ballots = map(store.ballots.get, store.ballots.list_published_ids())
    counted = [each for each in ballots if each.verdict]
    for ballot in counted[:MAX_EXPORTED_BALLOTS]:
        lines = (ballot_text("table-vote-title", ballot), *list_remarks(context, ballot.id))
        title = "\n".join(map(translate, lines))
        for vote in () if ballot.is_on_paper else store.ballots.list_roll_call(ballot.id):
            choice = choice_text(ballot, vote.choice) if vote.choice else Text("table-vote-none")
            how = translate(Text(f"minutes-source-{vote.manual_source}")) if vote.is_manual else ""
            rows.append((title, vote.name, translate(choice), how))
    columns = ("ballot", "name", "choice", "how")
    header = tuple(translate(Text(f"table-vote-{column}")) for column in columns)
    return Table(translate(Text("table-votes")), header, tuple(rows), context.local_now)


def show_ballot_by_id(request: Request, ballot_id: int) -> Screen:
    return show_ballot(request, callbacks.ShowBallot(ballot_id))


def start_rewording(request: Request, callback: callbacks.BallotCallback) -> Screen:
    """Open a form prefilled with the decision's wording; refuse if its minutes are approved."""
    decision = _get_editable_decision(request, callback.ballot_id)
    form = RESOLUTION_FORM if decision.meeting_id else ANNOUNCED_RESOLUTION_FORM
    wording = decision.resolution or _voted_words(request, decision)
    return open_form(request, form, subject_id=callback.ballot_id, initial={"text": wording})


def _voted_words(request: Request, decision: Decision) -> str:
    translator = request.app.renderer.translator
    return translator.to_plain_text(views.voted_text(decision), request.language)


def _get_editable_decision(request: Request, ballot_id: int) -> Decision:
    """Return the ballot's decision; refuse if it is in approved minutes."""
    decision = request.store.decisions.get_for_ballot(ballot_id)
    minutes = decision.meeting_id and request.store.minutes.find(decision.meeting_id)
    if minutes and minutes.is_approved:
        raise Refusal("minutes-are-approved", number=minutes.number or 0)
    return decision


def submit_resolution(request: Request, draft: Draft) -> Screen:
    """Save the wording, and announce it unless minutes will. The words voted on remove an edit."""
    decisions, ballot_id, text = request.store.decisions, draft.subject, draft.answers["text"]
    decision = _get_editable_decision(request, ballot_id)
    decisions.update_resolution(ballot_id, "" if text == _voted_words(request, decision) else text)
    reference = {"ballot": ballot_id, "year": decision.year, "number": decision.number}
    commitment = compute_commitments(request.store, ballot_id, "wording")
    key = request.audit("decision worded", **reference, **commitment)
    if draft.form == RESOLUTION_FORM.name:
        return show_ballot_by_id(request, ballot_id)
    notice = views.decision_reworded_notice(decisions.get_for_ballot(ballot_id))
    request.notify_all(_list_rewording_recipients(request), notice, kind="decision worded", key=key)
    return notice


def rewording_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation text: the new wording and how many people will be notified."""
    decision, text = _get_editable_decision(request, draft.subject), draft.answers["text"]
    count = len(reachable_ids(request, _list_rewording_recipients(request)))
    preview = Text.of("decision-word-sure", number=decision.number, text=text, people=count)
    return with_unreachable(request, preview)


def _list_rewording_recipients(request: Request) -> list[Recipient]:
    store = request.store
    people: list[Recipient] = [
        *store.ballots.list_result_recipients(),
        *store.organisers.list_all(),
    ]
    return [person for person in people if person.person_id != request.actor.id]


_wording_form = partial(
    FormRoute,
    permission=_PERMISSION,
    submit=submit_resolution,
    refresh=show_ballot_by_id,
    subject="ballot",
    precondition=_get_editable_decision,
)
FEATURE = Feature(
    routes=(
        Route(callbacks.ShowDecisions, show_decisions, Permission.READ),
        Route(callbacks.ShowVotes, show_votes, Permission.READ),
        Route(callbacks.ShowPairwise, show_pairwise, Permission.READ),
        Route(callbacks.RewordDecision, start_rewording, _PERMISSION, refresh=show_ballot),
    ),
    answers=(
        Answer(r"решени[яй]|решили|решено|decisions?|decided?", Permission.READ, show_decisions),
    ),
    before_send={"decision worded": always_send},
    exports={"decisions": export_decisions, "votes": export_votes},
    forms=(
        _wording_form(RESOLUTION_FORM),
        _wording_form(ANNOUNCED_RESOLUTION_FORM, warning=rewording_warning),
    ),
)
