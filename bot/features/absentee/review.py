"""The review of a remote ballot: the voters' cards, who gets them, when, and by which rules."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bot.features.absentee import forms, services, views
from bot.features.assembly.models import AbsenteeVote, Ballot
from bot.features.assembly.views import body_name
from bot.features.ballots import forms as ballot_forms
from bot.features.ballots import review as ballot_review
from bot.features.bodies.force_question import FORCE
from bot.features.people.reachability import describe_audience, warn_of_missed
from bot.framework import sending_time
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.engine import answers_to_submit
from bot.framework.forms.rehearsal import Rehearsal
from bot.framework.forms.reviews import Review
from bot.framework.i18n import refusal_text
from bot.framework.request import Context, Request
from bot.framework.screen import Marker, Screen, Text, lines

_QUOTED_KEYS = (
    *ballot_review.QUOTED_KEYS,
    forms.BODY,
    FORCE,
    forms.ITEM,
    forms.DEADLINE,
    forms.OPENS_AT,
    forms.COVERING_TEXT,
)


def review_vote(request: Request, draft: Draft) -> Review:
    """Return the review of a new vote, or of a proposal, which may go to a meeting instead."""
    answers = answers_to_submit(forms.PROPOSAL_FORM, draft.state)
    vote = services.draft_vote(request, answers, draft.control.preset)
    if answers.get(forms.ITEM):
        item = request.store.agenda.get(int(answers[forms.ITEM]))
        review = ballot_review.review_for_item(request, item, vote.ballots[0], answers)
        return replace(review, quoted_keys=_QUOTED_KEYS)

    first = vote.ballots[0]
    question = Text.of("absentee-review", count=len(vote.ballots))
    review = _build_review(request, vote, first, answers, question)
    review = replace(review, cards=_list_cards_of_new_vote)
    if refusal := services.find_length_refusal(request, vote):
        warnings = [*review.warnings, refusal_text(refusal)]
        return replace(review, warnings=warnings, refused_key=forms.DEADLINE)
    return review


def review_question(request: Request, absentee_vote: AbsenteeVote, draft: Draft) -> Review:
    """Return the review of a question that is added to an unsent vote."""
    answers = answers_to_submit(forms.QUESTION_FORM, draft.state)
    ballot = forms.read_ballots(request, answers)[0]
    question = Text("absentee-review-addition")
    review = _build_review(request, absentee_vote, ballot, answers, question)
    return replace(review, cards=partial(_list_added_cards, absentee_vote))


def _build_review(
    request: Request, vote: AbsenteeVote, ballot: Ballot, answers: Answers, question: Text
) -> Review:
    review = ballot_review.build_review(request, vote, ballot, answers, question)
    body = request.store.bodies.get(vote.body_id)
    voter_ids = set(ballot_review.list_voter_ids(request, vote, ballot))
    name = Text.of("absentee-review-body", body=body_name(body), procedure=ballot.procedure.value)
    audience = describe_audience(request, name, len(voter_ids), vote.starts_at)

    warnings = list(review.warnings)
    able_ids = request.store.organisations.filter_answering(voter_ids, request.app.channels)
    warnings += warn_of_missed(request, voter_ids - able_ids)
    if ballot.question in [each.question for each in request.store.ballots.list_unfinished()]:
        warnings.append(Text("absentee-review-same-question"))

    rules = {
        forms.DEADLINE: Text("label-absentee_open_until"),
        ballot_forms.PROCEDURE: Text("label-ballot_procedure"),
    }
    return replace(
        review,
        summary=lines(review.summary, audience),
        edits=[*review.edits, rules],
        quoted_keys=_QUOTED_KEYS,
        warnings=warnings,
    )


def _list_cards_of_new_vote(rehearsal: Rehearsal) -> list[Screen]:
    request = rehearsal.request
    vote_id = max(vote.id for vote in request.store.meetings.list_all(is_remote=True))
    vote = services.get(request, vote_id)
    return _list_cards(request, vote, vote.ballots)


def _list_added_cards(unsent: AbsenteeVote, rehearsal: Rehearsal) -> list[Screen]:
    request = rehearsal.request
    vote = services.open_vote(request, services.get(request, unsent.id))
    return _list_cards(request, vote, vote.ballots[len(unsent.ballots) :])


def _list_cards(context: Context, vote: AbsenteeVote, ballots: Sequence[Ballot]) -> list[Screen]:
    """Return the notice of a single question. Each of several has such a card of its own."""
    cards = [views.notice(context, replace(vote, ballots=(ballot,))) for ballot in ballots]
    return [card.marked(Marker.BALLOT) for card in cards]


def label_submit_button(request: Request, state: FormState) -> Text:
    """Name the act, so that even somebody who reads only the button sees what will go."""
    if state.get(forms.ITEM):
        return Text("form-send-ballot")
    answers = answers_to_submit(forms.PROPOSAL_FORM, state)
    vote = services.draft_vote(request, answers, state.control.preset)
    label = Text("absentee-start-choice")
    if vote.ballots[0].is_for_or_against:
        label = Text("absentee-start-motion")
    return sending_time.label_button(request, vote.starts_at, label)
