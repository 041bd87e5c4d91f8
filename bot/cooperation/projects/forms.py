"""Forms for a project, a role in it and its milestones."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.cooperation.projects.rules import Project, Stage
from bot.roadmap.planning.forms import MILESTONE_FORM
from bot.ui.forms.engine import Answers, Form, Question, Widget
from bot.ui.forms.questions import choice_question, single_question_form, text_question
from bot.ui.parsing.document_dates import parse_document_date
from bot.ui.parsing.text import line_parser, name_parser, paragraph_parser

_parse_role = name_parser(100)


def _date_question(key: str) -> Question:
    return Question(
        key,
        lambda text, context: parse_document_date(text, context.today).isoformat(),
        display=date.fromisoformat,
        optional=True,
        widget=Widget.DATE,
    )


NEW_PROJECT_FORM = Form(
    "project",
    (
        text_question("project_title", name_parser(120)),
        text_question("project_goal", paragraph_parser(500), Widget.TEXTAREA),
    ),
)
EDIT_PROJECT_FORM = Form(
    "project_edit",
    (
        *NEW_PROJECT_FORM.questions,
        choice_question("project_stage", tuple(Stage)),
        text_question("project_role", _parse_role, optional=True),
        text_question("project_budget", line_parser(60), optional=True),
        _date_question("project_start"),
        _date_question("project_end"),
        text_question("project_result", paragraph_parser(500), Widget.TEXTAREA, optional=True),
    ),
)
INVITATION_FORM = single_question_form("project_invite", _parse_role, Widget.LINE)
JOIN_FORM = single_question_form("project_join", _parse_role, Widget.LINE)
PROJECT_MILESTONE_FORM = Form(
    "project_milestone",
    tuple(
        replace(question, on_demand=question.optional)
        for question in MILESTONE_FORM.questions
        if question.key not in {"phase", "offsets"}
    ),
)


def answers_from_project(project: Project) -> dict[str, str]:
    """Return the EDIT_PROJECT_FORM answers that reproduce a project."""
    lead = project.find_role(project.lead_id)
    values = {
        "project_title": project.title,
        "project_goal": project.goal,
        "project_stage": project.stage,
        "project_role": lead.description if lead else None,
        "project_budget": project.budget,
        "project_start": project.starts_on,
        "project_end": project.ends_on,
        "project_result": project.result,
    }
    return {key: str(value or "") for key, value in values.items()}


def apply_answers(project: Project, answers: Answers) -> Project:
    """Invert `answers_from_project`, except for the lead's role."""
    start, end = answers["project_start"], answers["project_end"]
    return replace(
        project,
        title=answers["project_title"],
        goal=answers["project_goal"],
        stage=Stage(answers["project_stage"]),
        budget=answers["project_budget"] or None,
        starts_on=date.fromisoformat(start) if start else None,
        ends_on=date.fromisoformat(end) if end else None,
        result=answers["project_result"] or None,
    )
