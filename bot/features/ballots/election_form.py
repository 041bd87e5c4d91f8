"""The questions by which a ballot's form asks whom an election puts on which body."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.features.assembly.models import Ballot, BallotSubjectKind, Body
from bot.features.assembly.views import body_as_object
from bot.features.bodies import winners
from bot.features.bodies.forms import MAX_NAME_CHARS, list_body_names
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.question_types import Exclusion, ParseContext, Question, Suggestions
from bot.framework.forms.questions import NO, YES, Condition, in_user_language, to_picked, yes_or_no
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.parsing.text import name_parser

ELECTED_BODY = "ballot_elected_body"
NEW_BODY_NAME = "ballot_new_body"
EFFECT = "ballot_election_effect"
CANDIDATES = "ballot_candidates"
KEYS = (ELECTED_BODY, NEW_BODY_NAME, EFFECT, CANDIDATES)

NEW_BODY = "0"
"""The answer to ELECTED_BODY for a body that is created together with the ballot."""
ADD = "add"
REPLACE = "replace"
"""The answers to EFFECT: the winners are added to the body's members, or replace them."""

# What the form looks up, each time that its draft is loaded.
_HAS_BODIES = "ballot_has_bodies"
_MAY_ADD_BODY = "ballot_may_add_body"
_FILLED_BODY_IDS = "ballot_filled_bodies"
_USUAL_NAME = "ballot_usual_body_name"

_parse_name = name_parser(MAX_NAME_CHARS)


def build_questions(is_election: Condition) -> tuple[Question, Question, Question]:
    """Build the questions about the body, its name if it is new, and the effect on its list.

    The chat asks for the body first. A page shows all that may apply until the body is chosen.
    """

    def asks_body(answers: FormState) -> bool:
        return is_election(answers) and answers.get(_HAS_BODIES) == YES

    def asks_name(answers: FormState) -> bool:
        if not is_election(answers) or answers.get(_MAY_ADD_BODY) != YES:
            return False
        return not asks_body(answers) or answers.get(ELECTED_BODY, NEW_BODY) == NEW_BODY

    def asks_effect(answers: FormState) -> bool:
        filled_ids = answers.get(_FILLED_BODY_IDS, "").split()
        if not is_election(answers) or not filled_ids:
            return False
        return ELECTED_BODY not in answers or answers[ELECTED_BODY] in filled_ids

    def take_body(text: str, context: ParseContext) -> Answers:
        """Take a page's id, or the typed name of a body that does not exist yet."""
        if context.is_whole_answer or context.answers.get(_MAY_ADD_BODY) != YES:
            return {ELECTED_BODY: body.parse(text, context)}
        return {ELECTED_BODY: NEW_BODY, NEW_BODY_NAME: _parse_name(text)}

    body = questions.pick(ELECTED_BODY, options=_list_options, labels=_list_labels, when=asks_body)
    name = questions.text_question(NEW_BODY_NAME, _parse_name, when=asks_name)
    return (
        replace(body, look_up=_look_up_bodies, parse_many=take_body),
        replace(name, suggest=_suggest_name),
        questions.choice_question(EFFECT, (ADD, REPLACE), when=asks_effect),
    )


def build_candidates_question(is_election: Condition) -> Question:
    return questions.pick_organisation(
        CANDIDATES, many=True, when=is_election, exclusions=_exclude_sitting_members
    )


def _suggest_name(answers: Answers) -> Suggestions:
    """Propose a council as the cluster's first body."""
    if answers.get(_HAS_BODIES) != NO:
        return Suggestions()
    name = answers[_USUAL_NAME]
    return Suggestions(((Text.of("as-is", text=name), name),))


def is_possible(answers: Answers) -> bool:
    """Return whether there is a body to elect, or the user may add one."""
    return YES in {answers.get(_HAS_BODIES), answers.get(_MAY_ADD_BODY)}


def list_electable_bodies(context: Context) -> list[Body]:
    """Return the bodies that an election can fill; none to a guest, who may not read of them."""
    if isinstance(context, Request) and not context.has_permission(Permission.READ):
        return []
    bodies = context.store.bodies.list_all()
    return [body for body in bodies if body.is_electable]


def _may_add_body(context: Context) -> bool:
    return isinstance(context, Request) and context.has_permission(Permission.MANAGE)


def _look_up_bodies(context: Context) -> Answers:
    """Return the facts. A body is filled once its election is counted, even if not yet signed."""
    bodies = list_electable_bodies(context)
    filled_ids = [body.id for body in bodies if body.member_ids]
    empty_ids = {body.id for body in bodies if not body.member_ids}
    if empty_ids:
        filled_ids += empty_ids & winners.list_awaited_body_ids(context)
    return {
        _HAS_BODIES: yes_or_no(bodies),
        _MAY_ADD_BODY: yes_or_no(_may_add_body(context)),
        _FILLED_BODY_IDS: to_picked(filled_ids),
        _USUAL_NAME: context.app.in_default_language(Text("ballot-usual-body-name")),
    }


def _list_options(context: Context) -> dict[int, str]:
    """Return {id: name}. While there is no body to choose, the form only asks for a name."""
    options = {body.id: body.name or "" for body in list_electable_bodies(context)}
    if options and _may_add_body(context):
        options[int(NEW_BODY)] = in_user_language(context, Text("ballot-another-body"))
    return options


def _list_labels(context: Context) -> dict[int, str]:
    return list_body_names(context) | _list_options(context)


def _exclude_sitting_members(context: Context) -> list[Exclusion]:
    exclusions = []
    for body in list_electable_bodies(context):
        by_election = {ELECTED_BODY: str(body.id), EFFECT: ADD}
        exclusions.append(Exclusion(by_election, body.member_ids, "ballot-candidate-is-member"))
    return exclusions


def to_answers(ballot: Ballot) -> dict[str, str]:
    """Return the answers of an election, or blank ones for any other ballot."""
    if not ballot.is_election:
        return dict.fromkeys(KEYS, "")
    return {
        ELECTED_BODY: str(ballot.subject_id),
        NEW_BODY_NAME: "",
        EFFECT: ADD if ballot.is_by_election else REPLACE,
        CANDIDATES: to_picked(int(option.key) for option in ballot.options),
    }


def follow_merges(context: Context, candidate_ids: Iterable[int]) -> set[int]:
    """Return the candidates, with its successor in the place of each that has been merged."""
    successor_ids = set()
    for candidate_id in candidate_ids:
        organisation = context.store.organisations.get(candidate_id)
        while organisation.merged_into_id is not None:
            organisation = context.store.organisations.get(organisation.merged_into_id)
        successor_ids.add(organisation.id)
    return successor_ids


def read_subject_kind(answers: Answers) -> BallotSubjectKind:
    if answers.get(EFFECT) == ADD:
        return BallotSubjectKind.BY_ELECTION
    return BallotSubjectKind.BODY


def read_body_id(answers: Answers) -> int | None:
    """Return None for a new body that `add_new_body` has not created yet, as in a preview."""
    return int(answers.get(ELECTED_BODY) or NEW_BODY) or None


def read_body_name(context: Context, answers: Answers) -> str:
    """Return the name of the body to elect, which may be a new one; "" while it is not known."""
    body_id = read_body_id(answers)
    if body_id is None:
        return answers.get(NEW_BODY_NAME, "")
    return list_body_names(context).get(body_id, "")


def word_question(context: Context, answers: Answers) -> Text:
    """Return the ready-made title of an election."""
    return Text.of("absentee-election", body=body_as_object(read_body_name(context, answers)))
