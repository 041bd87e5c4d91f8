"""What the form of a new ballot shows: its echo above each question, and its review."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.features.assembly.counting.majorities import apply_body_terms, quorum_needed
from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    LegalForce,
    Meeting,
    Option,
    Procedure,
    select_voter_ids,
)
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.operations.roll import build_roll, get_meeting_terms
from bot.features.assembly.views import body_name, sentences
from bot.features.ballots import election_form, forms
from bot.features.ballots.election_form import CANDIDATES
from bot.features.ballots.legal_form import OFFERED, OWN_LEGAL_FORMS
from bot.features.ballots.milestones import list_milestone_titles
from bot.features.ballots.question_heading import always_states_rules
from bot.features.ballots.sending_to_phones import voting_notice
from bot.features.ballots.status_and_terms import describe_majority
from bot.features.bodies import force_question
from bot.features.decisions.wording import voted_resolution
from bot.features.people.reachability import list_unable_to_vote
from bot.framework import dates
from bot.framework.forms.callbacks import ChangeAnswer
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.rehearsal import Rehearsal
from bot.framework.forms.reviews import FIRST_EDIT_ROW, Review
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Screen, Text, Value, joined, lines

QUOTED_KEYS = (
    forms.KIND,
    forms.ELECTS,
    *election_form.KEYS,
    forms.QUESTION,
    forms.OPTIONS,
    OFFERED,
    OWN_LEGAL_FORMS,
    forms.ELECTED_SEATS,
    forms.RESOLUTION,
    forms.PROCEDURE,
    forms.MAJORITY,
    forms.IS_PROCEDURAL,
    forms.MILESTONE,
    forms.LEAVES_OUT,
    forms.LEFT_OUT,
    forms.LEFT_OUT_REASON,
)
"""The questions whose answers the voter's card and the summary state."""

_EDITS = (
    {
        forms.QUESTION: Text("label-ballot_question"),
        forms.OPTIONS: Text("label-ballot_options"),
        OFFERED: Text("label-offered_legal_forms"),
        CANDIDATES: Text("label-ballot_candidates"),
        forms.RESOLUTION: Text("label-ballot_resolution"),
    },
    {
        OWN_LEGAL_FORMS: Text("label-own_legal_forms"),
        forms.ELECTED_SEATS: Text("label-ballot_elected_seats"),
        forms.MAJORITY: Text("label-ballot_majority"),
    },
)
"""The named buttons. Each kind of ballot has those of its own questions."""
_LEGAL_FORCES = {
    LegalForce.ADVISORY: Text("ballot-is-advisory"),
    LegalForce.FOUNDING_PREPARATORY: Text("ballot-review-force-founding_preparatory"),
    LegalForce.STATUTORY: Text("ballot-review-force-statutory"),
}


def echo(context: Context, draft: Draft, voting_body: Value = None) -> Value:
    """Return what has been understood so far, such as "Election · Council".

    Words that cannot be changed, such as those on a document's version, stand in for the kind.
    """
    answers = draft.answers
    if draft.step == forms.KIND or forms.QUESTION in draft.control.hidden:
        return shorten(answers.get(forms.QUESTION, ""))
    kind = forms.KIND_NAMES.get(answers.get(forms.KIND, ""))
    if forms.elects_organisations(answers):
        return joined(kind, election_form.read_body_name(context, answers))
    return joined(kind, voting_body)


def list_voter_ids(context: Context, meeting: Meeting, ballot: Ballot) -> list[int]:
    roll = build_roll(context, meeting, ballot)
    return select_voter_ids(roll)


def build_review(
    request: Request, meeting: Meeting, ballot: Ballot, answers: Answers, question: Text
) -> Review:
    """Return what every ballot's review has: the rules, the warnings and the first named buttons.

    The caller adds the cards, and who votes and when. `answers` are those that will be submitted.
    """
    body = request.store.bodies.get(meeting.body_id)
    legal_force = (
        meeting.legal_force or force_question.apply_answer(body, answers).terms.legal_force
    )
    may_change_force = request.actor.is_organiser and not (
        meeting.legal_force or body.cancel_reason
    )
    is_motion = answers.get(forms.KIND) == BallotKind.MOTION

    def list_buttons(draft: Draft) -> list[Button]:
        buttons = _offer_options(draft) if is_motion else []
        if may_change_force and not ballot.is_procedural:
            buttons.append(force_question.change_button(body, draft))
        return buttons

    review = Review(
        question,
        summary=_describe_rules(request, meeting, ballot, legal_force),
        buttons=list_buttons,
        under_answers=_describe_usual_resolution(ballot, answers),
        edits=_EDITS,
        quoted_keys=QUOTED_KEYS,
        warnings=_list_warnings(request, meeting, ballot),
    )
    if not is_motion:
        return review
    if "?" in ballot.question or "\n" in ballot.question:  # it may have been meant as a choice
        review = replace(review, warnings=[*review.warnings, Text("ballot-warn-no-options")])
    return review


def _describe_usual_resolution(ballot: Ballot, answers: Answers) -> Text | None:
    """Return the words that the minutes will have if none are typed. No card shows them."""
    if answers.get(forms.RESOLUTION) != "" or ballot.is_on_legal_form:
        return None
    resolution = voted_resolution(ballot, [Option("", "…")])
    return Text.of("ballot-captioned", caption=Text("ballot-draft"), text=resolution)


def _offer_options(draft: Draft) -> list[Button]:
    make_choice = ChangeAnswer(draft.version, f"{forms.KIND} {BallotKind.CHOICE}")
    return [Button(Text("ballot-give-options"), make_choice, row=FIRST_EDIT_ROW)]


def _describe_rules(
    context: Context, meeting: Meeting, ballot: Ballot, legal_force: LegalForce
) -> Value:
    """State the legal force that papers will print, the quorum, the majority and the milestone."""
    terms = apply_body_terms(ballot, get_meeting_terms(context, meeting))
    eligible = len(list_voter_ids(context, meeting, ballot))
    needed = quorum_needed(terms.quorum, eligible)
    effects = []
    is_on_card = meeting.is_remote and legal_force is LegalForce.ADVISORY
    if not (ballot.is_procedural or is_on_card):
        effects.append(_LEGAL_FORCES[legal_force])
    if ballot.milestone_id:
        title = list_milestone_titles(context).get(ballot.milestone_id, "")
        effects.append(Text.of("ballot-review-milestone", title=title))
    rules = []
    if not always_states_rules(meeting, ballot):
        rules.append(Text.of("ballot-quorum", needed=needed, eligible=eligible))
        if ballot.seats:
            majority = describe_majority(replace(ballot, terms=terms))
            rules.append(Text.of("ballot-review-majority", seats=ballot.seats, majority=majority))
    return lines(sentences(*rules), sentences(*effects))


def _list_warnings(request: Request, meeting: Meeting, ballot: Ballot) -> list[Text]:
    warnings = []
    subject = ballots.find_subject(request, ballot)
    if subject:
        warnings += subject.list_preview_notes(request, ballot)
    if 0 < len(ballot.options) < ballot.seats:
        warnings.append(Text.of("ballot-warn-few-candidates", seats=ballot.seats))
    if ballot.is_election and ballot.subject_id == meeting.body_id:
        warnings.append(Text("ballot-warn-elects-itself"))
    if names := _list_unseated_names(request, ballot):
        warnings.append(Text.of("ballot-warn-unseated", names="; ".join(names)))
    return warnings


def _list_unseated_names(context: Context, ballot: Ballot) -> list[str]:
    """Return the members who do not stand in an election that replaces their whole body."""
    replaces_members = ballot.subject_kind == BallotSubjectKind.BODY and not ballot.previous_id
    if not replaces_members or ballot.subject_id is None:
        return []
    members = context.store.bodies.list_members(ballot.subject_id)
    return [each.name for each in members if str(each.organisation_id) not in ballot.option_keys]


def review_for_item(request: Request, item: AgendaItem, ballot: Ballot, answers: Answers) -> Review:
    """Return the review of an unsaved ballot that will wait under an item of a meeting."""
    meeting = request.store.meetings.get(item.meeting_id)
    question = Text.of(
        "ballot-review-for-item",
        body=body_name(request.store.bodies.get(meeting.body_id)),
        day=dates.local_day(request, meeting.starts_at),
        number=item.number,
    )
    if answers.get(force_question.FORCE):  # the first choice also reaches a meeting that has begun
        meeting = replace(meeting, legal_force=None)
    review = build_review(request, meeting, ballot, answers, question)
    warnings = list(review.warnings)
    if ballot.procedure is Procedure.SECRET:
        names = list_unable_to_vote(request, list_voter_ids(request, meeting, ballot))
        if names:
            warnings.append(Text.of("ballot-warn-no-phone", names="; ".join(names)))
    saved_ids = {each.id for each in request.store.ballots.list_for_meeting(meeting.id)}
    return replace(
        review,
        cards=partial(_open_in_hall, meeting, saved_ids),
        quoted_keys={*review.quoted_keys, force_question.FORCE},
        edits=[*review.edits, {forms.PROCEDURE: Text("label-ballot_procedure")}],
        warnings=warnings,
    )


def _open_in_hall(meeting: Meeting, old_ids: set[int], rehearsal: Rehearsal) -> list[Screen]:
    """Return what voters will get when the ballots that the form has added are put to the vote."""
    request = rehearsal.request
    cards = []
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.id not in old_ids:
            cards.append(voting_notice(request, ballots.open_ballot(request, ballot)))
    return cards
