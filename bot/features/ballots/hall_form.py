"""The form that adds a ballot to an agenda item. It also edits a ballot on its own card."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import AgendaItem, BallotKind, Meeting
from bot.features.ballots import forms, review
from bot.features.ballots.reading import read_ballot
from bot.features.bodies.force import is_asked_in_hall
from bot.features.bodies.force_question import HALL_BODY, ask_force_in_hall
from bot.features.decisions.wording import starts_with_verb
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Suggestions
from bot.framework.request import Request
from bot.framework.screen import Text, Value, lines

ITEM_TITLE = "title"


def initial_answers(request: Request, meeting: Meeting, item: AgendaItem) -> FormState:
    answers = {
        **forms.offer_former_members(request, meeting),
        ITEM_TITLE: item.title,
    }
    if is_asked_in_hall(request, meeting):
        answers[HALL_BODY] = str(meeting.body_id)
    return forms.initial_answers(request).updated(answers)


def suggest_title(answers: Answers) -> Suggestions:
    """Offer the item's subject as a motion, but only if it can stand after "Resolved:"."""
    title = answers.get(ITEM_TITLE)
    if not title or answers.get(forms.KIND, BallotKind.MOTION) != BallotKind.MOTION:
        return Suggestions()
    hint = Text.of("hall-title", title=title)
    if not starts_with_verb(title):
        return Suggestions(hint=hint)
    use_title = (Text("hall-use-title"), title)
    return Suggestions((use_title,), hint)


def _echo(request: Request, draft: Draft) -> Value:
    echo = review.echo(request, draft)
    if draft.step != forms.KIND:
        return echo
    item = request.store.agenda.get(draft.subject)
    return lines(Text.of("ballot-echo-item", number=item.number, title=item.title), echo)


BALLOT_FORM = Form(
    "ballot",
    (
        forms.build_kind_question(),
        *forms.ELECTION_QUESTIONS,
        replace(forms.build_text_question(), suggest=suggest_title),
        forms.CORRECTION_QUESTION,
        *forms.CONTENT_QUESTIONS,
        replace(
            forms.HALL_PROCEDURE_QUESTION,
            choices=replace(
                forms.HALL_PROCEDURE_QUESTION.choices,
                labels={"secret": Text("ballot-secret-by-phone")},
            ),
        ),
        questions.switch(forms.IS_PROCEDURAL, default=False),
        *forms.RULE_QUESTIONS,
        ask_force_in_hall(),
    ),
    echo=_echo,
    find_unusable_choices=forms.find_unusable_choices,
    read=read_ballot,
)
