"""The forms of a link and of a project, and their conversion to and from the records."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date

from bot.features.people.organisations.rules import MAX_NEEDS_CHARS
from bot.features.roadmap import forms as item_forms
from bot.features.roadmap.rows import MAX_ROWS, split_table
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError, format_answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices, ParseContext, Question, Tell, Widget
from bot.framework.forms.questions import picked_ids, to_picked
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.text import line_parser, name_parser, paragraph_parser
from bot.lib.refusal import Refusal
from bot.plugins.cooperation.models import Link, LinkKind, Project, ProjectStage

SUPPLIER = "link_supplier"
CUSTOMER = "link_customer"
ACTIVE = "active"
PLANNED = "planned"
HAS_CONTRACT = "link_has_contract"
TABLE = "link_table"
LEAD = "project_lead"
PARTICIPANTS = "project_participants"
STAGE = "project_stage"
BUDGET = "project_budget"
END = "project_until"
NEEDS = "project_needs"
PRIORITY = "project_priority"

_HAS_CONTRACT_BY_ANSWER = {"yes": True, "no": False, "unstated": None}
_ANSWER_BY_HAS_CONTRACT = {True: "yes", False: "no", None: "unstated"}

parse_subject = name_parser(150)


def _select_own(context: Context, names: dict[int, str]) -> dict[int, str]:
    own_ids = context.store.organisations.list_acting_ids(context.actor_id)
    return {id_: name for id_, name in names.items() if id_ in own_ids}


def _list_own_first(context: Context) -> dict[int, str]:
    """Return the participants' names by id, first those for which the user acts."""
    names = questions.list_participants(context)
    return _select_own(context, names) | names


def _list_possible_leads(context: Context) -> dict[int, str]:
    """Offer staff every participant, and a member only those for which they act."""
    if context.actor_id in context.store.organisers.list_ids():
        return _list_own_first(context)
    return _select_own(context, questions.list_participants(context))


def _parse_date(text: str, context: ParseContext) -> str:
    return parse_document_date(text, context.today).isoformat()


def _optional_date(key: str) -> Question:
    return Question(
        key,
        _parse_date,
        display=date.fromisoformat,
        optional=True,
        widget=Widget.DATE,
        default="",
    )


def _parse_priority(text: str) -> str:
    if not re.fullmatch("[1-9][0-9]{0,2}", text.strip()):
        raise Refusal("project-priority-shape")
    return text.strip()


def _parse_table(text: str) -> str:
    rows = split_table(text)
    if not rows:
        raise Refusal("answers-empty")
    if len(rows) > MAX_ROWS:
        raise Refusal("links-too-many", limit=MAX_ROWS)
    return "\n".join(rows)


def _offer_contract(answers: Answers) -> list[Text]:
    """Mention the contract in the chat's review, which would otherwise hide the empty field."""
    if answers.get("link_contract") or answers.get(HAS_CONTRACT) != "yes":
        return []
    return [Text("link-contract-offer")]


LINK_FORM = Form(
    "link",
    (
        questions.pick_organisation(SUPPLIER, options=_list_own_first, tell=Tell.ALWAYS),
        questions.pick_organisation(CUSTOMER, options=_list_own_first, tell=Tell.ALWAYS),
        replace(questions.text_question("link_subject", parse_subject), tell=Tell.ALWAYS),
        questions.choice_question("link_kind", tuple(LinkKind), tell=Tell.ALWAYS),
        questions.choice_question(
            "link_status", (ACTIVE, PLANNED), default=ACTIVE, tell=Tell.ALWAYS
        ),
        questions.choice_question(
            HAS_CONTRACT,
            Choices(tuple(_HAS_CONTRACT_BY_ANSWER), preselected="unstated"),
            tell=Tell.ALWAYS,
        ),
        replace(questions.optional_text("link_contract", line_parser(100)), notes=_offer_contract),
    ),
)

LINK_TABLE_FORM = Form(
    "link_table",
    (
        questions.text_question(TABLE, _parse_table, Widget.TEXTAREA),
        questions.choice_question("link_kind", tuple(LinkKind), default=LinkKind.SUPPLY),
        questions.choice_question("link_status", (ACTIVE, PLANNED), default=ACTIVE),
    ),
)

PROJECT_FORM = Form(
    "project",
    (
        questions.text_question("project_title", name_parser(120)),
        replace(
            questions.text_question("project_goal", paragraph_parser(500), Widget.TEXTAREA),
            tell=Tell.ALWAYS,
        ),
        questions.pick_organisation(LEAD, options=_list_possible_leads, tell=Tell.ALWAYS),
        replace(
            questions.pick_organisation(PARTICIPANTS, many=True, optional=True, tell=Tell.NEVER),
            default=None,  # a joint project has partners, so the question is not folded
        ),
        replace(
            questions.optional_text("project_roles", paragraph_parser(1000), Widget.TEXTAREA),
            tell=Tell.ALWAYS,
        ),
        questions.choice_question(STAGE, tuple(ProjectStage), default=ProjectStage.IDEA),
        questions.optional_text(BUDGET, line_parser(60)),
        _optional_date("project_start"),
        _optional_date(END),
        questions.optional_text("project_result", paragraph_parser(500), Widget.TEXTAREA),
        questions.optional_text(NEEDS, paragraph_parser(MAX_NEEDS_CHARS), Widget.TEXTAREA),
        questions.optional_text(PRIORITY, _parse_priority),
    ),
)
"""A partner takes part unless it leaves, so it always hears of a new goal or new roles."""
MILESTONE_FORM = Form("project_milestone", item_forms.BASIC_QUESTIONS)


def link_to_answers(link: Link) -> Answers:
    status = ACTIVE if link.is_active else PLANNED
    return {
        SUPPLIER: str(link.supplier_id),
        CUSTOMER: str(link.customer_id),
        "link_subject": link.subject,
        "link_kind": link.kind,
        "link_status": status,
        HAS_CONTRACT: _ANSWER_BY_HAS_CONTRACT[link.has_contract],
        "link_contract": link.contract or "",
    }


def link_from_answers(answers: Answers, link_id: int = 0) -> Link:
    """Return a link without its state; ask for the customer again if it is the supplier."""
    if answers[SUPPLIER] == answers[CUSTOMER]:
        raise QuestionNeededError(Refusal("link-same-sides"), {CUSTOMER: None})
    return Link(
        id=link_id,
        supplier_id=int(answers[SUPPLIER]),
        customer_id=int(answers[CUSTOMER]),
        subject=answers["link_subject"],
        kind=LinkKind(answers["link_kind"]),
        is_active=answers["link_status"] == ACTIVE,
        has_contract=_HAS_CONTRACT_BY_ANSWER[answers[HAS_CONTRACT]],
        contract=answers["link_contract"] or None,
    )


def project_to_answers(project: Project) -> Answers:
    values = {
        "project_title": project.title,
        "project_goal": project.goal,
        LEAD: project.lead_id,
        PARTICIPANTS: to_picked(project.ticked),
        "project_roles": project.roles,
        STAGE: project.stage,
        BUDGET: project.budget,
        "project_start": project.starts_on,
        END: project.ends_on,
        "project_result": project.result,
        NEEDS: project.needs,
        PRIORITY: project.priority,
    }
    return format_answers(values)


def project_from_answers(answers: Answers, project_id: int = 0) -> Project:
    """Return a project without names; ask for its end again if that is before its start."""
    starts_on = questions.optional_date(answers["project_start"])
    ends_on = questions.optional_date(answers[END])
    if starts_on and ends_on and ends_on < starts_on:
        reason = Refusal("project-ends-too-early", start=starts_on, end=ends_on)
        raise QuestionNeededError(reason, {END: None})
    priority = int(answers[PRIORITY]) if answers.get(PRIORITY) else None
    return Project(
        id=project_id,
        title=answers["project_title"],
        goal=answers["project_goal"],
        lead_id=int(answers[LEAD]),
        ticked=dict.fromkeys(picked_ids(answers.get(PARTICIPANTS, "")), ""),
        roles=answers["project_roles"] or None,
        stage=ProjectStage(answers[STAGE]),
        budget=answers[BUDGET] or None,
        starts_on=starts_on,
        ends_on=ends_on,
        result=answers["project_result"] or None,
        needs=answers[NEEDS] or None,
        priority=priority,
    )
