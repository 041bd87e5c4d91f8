"""The form of a body, and the question by which other forms choose one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.features.assembly.models import (
    ASSEMBLY_ID,
    Body,
    LegalForce,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices, ParseContext, Question, Tell
from bot.framework.forms.questions import YES, in_user_language, picked_ids, to_picked, yes_or_no
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.parsing.text import name_parser
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.ballots import DAY_WORD_PREFIXES

MAX_NAME_CHARS = 80
MAX_NOTICE_DAYS = 90
MAX_BALLOT_DAYS = 30

NAME = "body_name"
MEMBERS = "body_members"
QUORUM = "body_quorum"
THRESHOLD = "body_threshold"
BASE = "body_base"
NOTICE_DAYS = "body_notice_days"
BALLOT_DAYS = "body_ballot_days"
LEGAL_FORCE = "body_legal_force"
_HAS_OTHER_BODIES = "has_other_bodies"


def list_body_names(context: Context) -> dict[int, str]:
    """Return {id: name}, with the dissolved ones."""
    assembly = in_user_language(context, Text("body-assembly"))
    return {body.id: body.name or assembly for body in context.store.bodies.list_all()}


def ask_body(key: str, *, counts_voters: bool, tell: Tell = Tell.ON_REQUEST) -> Question:
    """Build "Who meets?" or "Who votes?"; read its answer with `picked_body_id`.

    It is the assembly while no other body has members. After that it is asked, with no answer
    chosen beforehand (product rules 5 and 10).

    Args:
        counts_voters: Whether the number beside each name leaves out the observers.
    """

    def list_options(context: Context) -> dict[int, str]:
        count = partial(context.store.bodies.count_members, only_voters=counts_voters)
        names = list_body_names(context)
        options = {ASSEMBLY_ID: f"{names[ASSEMBLY_ID]} · {count(ASSEMBLY_ID)}"}
        for body in _list_other_bodies(context):
            options[body.id] = f"{body.name} · {count(body.id)}"
        return options

    picker = questions.pick(
        key,
        options=list_options,
        labels=list_body_names,
        when=lambda answers: answers.get(_HAS_OTHER_BODIES) == YES,
        tell=tell,
    )
    return replace(
        picker,
        look_up=lambda context: {_HAS_OTHER_BODIES: yes_or_no(_list_other_bodies(context))},
        is_always_submitted=True,
    )


def _list_other_bodies(context: Context) -> list[Body]:
    """Return the councils and groups that have members and are not dissolved."""
    bodies = context.store.bodies.list_all()
    return [body for body in bodies if body.is_electable and body.member_ids]


def picked_body_id(answers: Answers, key: str) -> int:
    return int(answers.get(key) or ASSEMBLY_ID)


def _rule_question(
    key: str, choices: tuple[str, ...], default: str, hints: Mapping[str, Text] = {}
) -> Question:
    return questions.choice_question(
        key, Choices(tuple(map(str, choices)), hints=hints), default=str(default), tell=Tell.ALWAYS
    )


def _days_question(key: str, least: int, most: int, default: int) -> Question:
    """Build a question that takes a number of days, typed as "14" or "14 days"."""
    numbers = [str(number) for number in range(least, most + 1)]

    def parse(text: str) -> str:
        words = text.split()
        if not words or words[0] not in numbers or not _is_days(words[1:]):
            raise Refusal("body-days-shape", least=least, most=most)
        return words[0]

    return replace(questions.text_question(key, parse), default=str(default), tell=Tell.ALWAYS)


def _is_days(words: list[str]) -> bool:
    """Return whether the words after a number, if any, say "days" and not, say, "weeks"."""
    return not words or words[-1].casefold().startswith(DAY_WORD_PREFIXES)


def _legal_force_question(default: LegalForce) -> Question:
    """Build the question on what decisions are. Choosing the charter proposes a larger quorum.

    It does so only at the moment of choosing, so that the user can change the quorum back.

    Source: Federal Law 7-FZ, art. 29.
    """
    question = _rule_question(LEGAL_FORCE, tuple(LegalForce), default)

    def parse_with_quorum(text: str, context: ParseContext) -> dict[str, str]:
        answers = {LEGAL_FORCE: question.parse(text, context)}
        is_changed = text != context.answers.get(LEGAL_FORCE)
        has_small_quorum = context.answers.get(QUORUM) in {QuorumRule.NONE, QuorumRule.GTE_HALF}
        if text == LegalForce.STATUTORY and is_changed and has_small_quorum:
            answers[QUORUM] = str(QuorumRule.GT_HALF)
        return answers

    def list_notes(answers: Answers) -> list[Text]:
        if answers.get(LEGAL_FORCE) == LegalForce.STATUTORY:
            return [Text("body-charter-note")]
        return []

    return replace(question, parse_many=parse_with_quorum, notes=list_notes)


_DEFAULTS = Body(name=None)
_BASE_HINTS: dict[str, Text] = {
    ThresholdBase.PARTICIPATING: Text("body-hint-participating"),
    ThresholdBase.ELIGIBLE: Text("body-hint-eligible"),
}


def _has_members_to_tell(_request: Request, draft: Draft) -> bool:
    return bool(draft.answers.get(MEMBERS))


BODY_FORM = Form(
    "body",
    (
        replace(questions.text_question(NAME, name_parser(MAX_NAME_CHARS)), tell=Tell.NEVER),
        # Asked, but it may stay empty until an election.
        replace(
            questions.pick_organisation(MEMBERS, many=True, optional=True, tell=Tell.NEVER),
            default=None,
        ),
        _rule_question(QUORUM, tuple(QuorumRule), _DEFAULTS.terms.quorum),
        _rule_question(
            THRESHOLD,
            (
                Threshold.MAJORITY,
                Threshold.TWO_THIRDS,
                Threshold.UNANIMOUS,
                Threshold.THREE_QUARTERS,
            ),
            _DEFAULTS.terms.threshold,
        ),
        _rule_question(BASE, tuple(ThresholdBase), _DEFAULTS.terms.base, _BASE_HINTS),
        _days_question(NOTICE_DAYS, 0, MAX_NOTICE_DAYS, _DEFAULTS.notice_days),
        _days_question(BALLOT_DAYS, 1, MAX_BALLOT_DAYS, _DEFAULTS.min_ballot_days),
        _legal_force_question(_DEFAULTS.terms.legal_force),
    ),
    summary=Text("body-form-summary"),
    is_reviewed_if=_has_members_to_tell,
)


def to_answers(body: Body) -> Answers:
    """Return the answers that can be edited.

    The general assembly has only rules: its name is built in, and its list is the register.
    """
    rules = {
        QUORUM: str(body.terms.quorum),
        THRESHOLD: str(body.terms.threshold),
        BASE: str(body.terms.base),
        NOTICE_DAYS: str(body.notice_days),
        BALLOT_DAYS: str(body.min_ballot_days),
        LEGAL_FORCE: str(body.terms.legal_force),
    }
    if body.is_assembly:
        return rules
    return {NAME: body.name or "", MEMBERS: to_picked(body.member_ids), **rules}


def apply_answers(body: Body, answers: Answers) -> Body:
    legal_force = LegalForce(answers[LEGAL_FORCE])
    return replace(
        body,
        has_chosen_force=body.has_chosen_force or legal_force is not body.terms.legal_force,
        name=answers.get(NAME, body.name),
        member_ids=tuple(picked_ids(answers.get(MEMBERS, ""))),
        terms=VotingTerms(
            QuorumRule(answers[QUORUM]),
            Threshold(answers[THRESHOLD]),
            ThresholdBase(answers[BASE]),
            legal_force,
        ),
        notice_days=int(answers[NOTICE_DAYS]),
        min_ballot_days=int(answers[BALLOT_DAYS]),
    )
