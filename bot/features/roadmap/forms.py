"""The forms of an action item, a report and the template, and their conversion to records."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot.features.roadmap.models import ActionItem, Phase
from bot.features.roadmap.rules import TemplateRole
from bot.framework.forms import questions
from bot.framework.forms.engine import (
    PRESET_KEY,
    Answers,
    Form,
    ParseContext,
    Question,
    Tell,
    Widget,
)
from bot.framework.forms.questions import in_user_language
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.text import line_parser, paragraph_parser
from bot.lib.refusal import Refusal

MAX_TEXT_CHARS = 500
MAX_RESULT_CHARS = 1000
MAX_REPORT_CHARS = 3000

TEXT, DUE, RESULT, PHASE = "action_text", "action_due", "action_result", "action_phase"
ASSIGNEE, ORGANISATION, PERSON = "action_for", "action_organisation", "action_person"
DONE_ON = "action_done_on"
REPORT_TEXT, REPORT_FILES = "report_text", "report_files"
ASSEMBLY_DATE = "template_date"
TEMPLATE_OWNERS = tuple(f"template_{role}" for role in TemplateRole)

_PHASES = (None, *Phase)
"""The index is the option of the picker."""


def _list_phases(context: Context) -> dict[int, str]:
    labels = (Text(f"phase-{phase or 'none'}") for phase in _PHASES)
    return {index: in_user_language(context, label) for index, label in enumerate(labels)}


def _list_people(context: Context) -> dict[int, str]:
    """Return {person id: name} of the staff and of those who act for a participant, by name."""
    acting = [each for each in context.store.listings.list_of_participants() if not each.is_contact]
    names = {each.person_id: each.name for each in acting if each.name}
    staff = context.store.organisers.list_all()
    names |= {each.person_id: each.name for each in staff if each.name}
    return dict(sorted(names.items(), key=lambda pair: pair[1]))


def _parse_any_date(text: str, context: ParseContext) -> str:
    """Accept a past date too, if it has a year. One without means its next occurrence."""
    with suppress(Refusal):
        if (day := parse_document_date(text, context.today)) < context.today:
            return day.isoformat()
    return questions.parse_future_date_answer(text, context)


def _parse_done_on(text: str, context: ParseContext) -> str:
    day = parse_document_date(text, context.today)
    if day > context.today:
        raise Refusal("date-day-ahead")
    return day.isoformat()


def _any_date_question(key: str) -> Question:
    return replace(questions.future_date_question(key), parse=_parse_any_date)


# A new owner or date is always told, but by `bot.features.roadmap.news`, which joins several items.
DUE_QUESTION = replace(_any_date_question(DUE), tell=Tell.NEVER)
_QUESTIONS = (
    questions.text_question(TEXT, line_parser(MAX_TEXT_CHARS)),
    questions.choice_question(
        ASSIGNEE, ("organisation", "person", "everybody", "staff"), tell=Tell.NEVER
    ),
    questions.pick_organisation(
        ORGANISATION, when=lambda answers: answers.get(ASSIGNEE) == "organisation", tell=Tell.NEVER
    ),
    questions.pick(
        PERSON,
        options=_list_people,
        when=lambda answers: answers.get(ASSIGNEE) == "person",
        tell=Tell.NEVER,
    ),
    DUE_QUESTION,
    replace(
        questions.text_question(
            RESULT, paragraph_parser(MAX_RESULT_CHARS), Widget.TEXTAREA, optional=True
        ),
        default="",
    ),
)

ITEM_FORM = Form(
    "action_item",
    (
        *_QUESTIONS,
        questions.pick(PHASE, options=_list_phases),
        Question(DONE_ON, _parse_done_on, widget=Widget.DATE, display=date.fromisoformat),
    ),
)
"""Its last question is only for editing an item that is done."""
MEETING_ITEM_FORM = Form("meeting_action_item", _QUESTIONS)
PROJECT_MILESTONE_FORM = Form("project_milestone", _QUESTIONS)
REPORT_FORM = Form(
    "report",
    (questions.formatted_text(REPORT_TEXT, limit=MAX_REPORT_CHARS), questions.files(REPORT_FILES)),
)
TEMPLATE_FORM = Form(
    "roadmap_template",
    (
        _any_date_question(ASSEMBLY_DATE),
        *(
            replace(questions.pick_organisation(key, optional=True), default=None)
            for key in TEMPLATE_OWNERS
        ),
    ),
)


def answers_for_everybody(text: str, result: str, code: str) -> Answers:
    """Return the answers of an action item for all participants, but for its date."""
    no_phase = str(_PHASES.index(None))
    return {TEXT: text, RESULT: result, ASSIGNEE: "everybody", PHASE: no_phase, PRESET_KEY: code}


def _assignee_kind(item: ActionItem) -> str:
    if item.person_id:
        return "person"
    if item.organisation_id:
        return "organisation"
    return "everybody" if item.is_for_everybody else "staff"


def to_answers(item: ActionItem) -> Answers:
    """A project's milestone has no phase, and neither has an item that awaits the minutes."""
    kind = _assignee_kind(item)
    answers = {
        TEXT: item.text,
        ASSIGNEE: kind,
        ORGANISATION: str(item.organisation_id) if kind == "organisation" else "",
        PERSON: str(item.person_id or ""),
        DUE: item.due.isoformat(),
        RESULT: item.result or "",
    }
    if item.done_on:
        answers[DONE_ON] = item.done_on.isoformat()
    has_phase = item.published_on and not item.project_id
    return answers | {PHASE: str(_PHASES.index(item.phase))} if has_phase else answers


def from_answers(context: Context, answers: Answers, old: ActionItem | None = None) -> ActionItem:
    """Return a new or edited item, unsaved. A representative's is their organisation's too."""
    kind, text, due = answers[ASSIGNEE], answers[TEXT], date.fromisoformat(answers[DUE])
    person_id = int(answers[PERSON]) if kind == "person" else None
    organisation_id = int(answers[ORGANISATION]) if kind == "organisation" else None
    if old and person_id and person_id == old.person_id:
        organisation_id = old.organisation_id
    elif person_id:
        organisation_id = next(iter(context.store.organisations.list_acting_ids(person_id)), None)
    return replace(
        old or ActionItem(text=text, due=due, code=answers.get(PRESET_KEY)),
        text=text,
        due=due,
        done_on=date.fromisoformat(answers[DONE_ON]) if DONE_ON in answers else None,
        result=answers.get(RESULT) or None,
        phase=_PHASES[int(answers.get(PHASE, 0))],
        person_id=person_id,
        organisation_id=organisation_id,
        is_for_everybody=kind == "everybody",
    )
