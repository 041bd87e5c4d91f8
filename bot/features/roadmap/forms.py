"""The forms of an action item, a report and the template, and their conversion to records."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time
from enum import StrEnum

from bot.features.roadmap import past_events
from bot.features.roadmap.assignees import Assignees
from bot.features.roadmap.labels import PHASE_LABELS
from bot.features.roadmap.models import ActionItem, Phase, Report
from bot.features.roadmap.rows import MAX_ROWS, Row, read_rows, split_rows
from bot.features.roadmap.rules import TemplateRole
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Control, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import (
    Choices,
    ParseContext,
    Question,
    Suggestions,
    Tell,
    TextRules,
    Widget,
)
from bot.framework.forms.questions import in_user_language, to_picked_id
from bot.framework.forms.reading import TEXTS_KEY
from bot.framework.request import Context, Request
from bot.framework.screen import Text, Value
from bot.lib.parsing import moves
from bot.lib.parsing.clauses import capitalise
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.sentences import list_dates, to_sentences
from bot.lib.parsing.text import has_letters, line_parser, paragraph_parser
from bot.lib.parsing.unused_words import list_unused
from bot.lib.refusal import Refusal

MAX_TEXT_CHARS = 500
MAX_RESULT_CHARS = 1000
MAX_REPORT_CHARS = 3000
MAX_SUGGESTED_DAYS = 3

TEXT = "action_text"
DUE = "action_due"
RESULT = "action_result"
ACHIEVED_RESULT = "action_achieved_result"
PHASE = "action_phase"
ASSIGNEE = "action_for"
ORGANISATION = "action_organisation"
PERSON = "action_person"
DONE_ON = "action_done_on"

REPORT_TEXT = "report_text"
REPORT_FILES = "report_files"
ASSEMBLY_DATE = "template_date"
LEGAL_FORM_BALLOT = "template_ballot"
TEMPLATE_OWNERS = {
    TemplateRole.HOST: "template_host",
    TemplateRole.CENTRE: "template_centre",
    TemplateRole.AUTHORITY: "template_authority",
}
"""The keys of the questions that ask which organisation has each role."""

PUBLIC_REPORT = "public"
"""The preset of the draft of a report that all members will read."""

REPORTED_DAY = "reported_day"
"""An entry of the draft that closes a milestone, not a question: the day in its latest report."""

_MEETING_DAYS = "general_meeting_days"
"""An entry of the template's draft, not a question: the days of the first general meetings."""

DEFAULT_PHASE = Phase.DEVELOPMENT
"""The phase of a new milestone, unless staff choose another."""

_PHASES = (None, *Phase)
"""The options of the picker of phases, whose answer is an index into this tuple."""


class AssigneeKind(StrEnum):
    """The answers to the question ASSIGNEE."""

    ORGANISATION = "organisation"
    PERSON = "person"
    EVERYBODY = "everybody"
    STAFF = "staff"
    NOBODY = "nobody"


def _list_phases(context: Context) -> dict[int, str]:
    options = {}
    for index, phase in enumerate(_PHASES):
        label = PHASE_LABELS[phase] if phase else Text("phase-none")
        options[index] = in_user_language(context, label)
    return options


def _list_people(context: Context) -> dict[int, str]:
    """Return {person id: name} of the staff and of those who act for a participant, by name."""
    names = {}
    for listing in context.store.listings.list_of_participants():
        if listing.name and not listing.is_contact:
            names[listing.person_id] = listing.name
    for organiser in context.store.organisers.list_all():
        if organiser.name:
            names[organiser.person_id] = organiser.name
    return dict(sorted(names.items(), key=lambda pair: pair[1]))


def _list_people_with_organisations(context: Context) -> dict[int, str]:
    """Add their organisations to the names, so that typing one finds its people."""
    labels = _list_people(context)
    names = questions.list_participants(context)
    for listing in context.store.listings.list_of_participants():
        if listing.person_id in labels:
            labels[listing.person_id] += f", {names[listing.organisation_id]}"
    return labels


def _ask_for_assignee(kinds: tuple[str, ...]) -> Question:
    pickers = {AssigneeKind.ORGANISATION.value: ORGANISATION, AssigneeKind.PERSON.value: PERSON}
    return questions.choice_question(ASSIGNEE, Choices(kinds, pickers=pickers), tell=Tell.NEVER)


def _parse_any_date(text: str, context: ParseContext) -> str:
    """Accept "yesterday" too, and a past date with its year. One without is its next occurrence."""
    with suppress(Refusal):
        day = parse_document_date(text, context.today)
        if day < context.today:
            return day.isoformat()
    try:
        return questions.parse_future_date_answer(text, context)
    except Refusal:
        if "shift" not in tokenise(text):
            raise
        return DONE_ON_QUESTION.parse(text, context)


def _any_date_question(key: str) -> Question:
    return replace(questions.future_date_question(key), parse=_parse_any_date)


def _look_up_meeting_days(context: Context) -> Answers:
    meetings = past_events.list_general_meetings(context)
    days = {past_events.meeting_day(context, meeting).isoformat() for meeting in meetings}
    return {_MEETING_DAYS: " ".join(sorted(days)[:MAX_SUGGESTED_DAYS])}


def _suggest_meeting_days(answers: Answers) -> Suggestions:
    suggested = []
    for day in answers.get(_MEETING_DAYS, "").split():
        label = Text.of("template-meeting-day", day=date.fromisoformat(day))
        suggested.append((label, day))
    return Suggestions(tuple(suggested))


def _list_legal_form_ballots(context: Context) -> dict[int, str]:
    options = {}
    for ballot_id in past_events.list_legal_form_ballots(context):
        ballot = context.store.ballots.get(ballot_id)
        day = past_events.meeting_day(context, context.store.meetings.get(ballot.meeting_id))
        label = Text.of("template-ballot", day=day, question=ballot.question)
        options[ballot_id] = in_user_language(context, label)
    return options


def _suggest_expected_result(state: FormState) -> Suggestions:
    """Offer the draft's preset, which is the expected result. Only a press makes it the answer."""
    expected = state.control.preset
    if not expected:
        return Suggestions()
    hint = Text.of("action-was-expected", result=expected)
    return Suggestions(((Text("action-as-expected"), expected),), hint)


def _suggest_days(answers: Answers) -> Suggestions:
    suggested = [(Text("action-today"), "today"), (Text("action-yesterday"), "yesterday")]
    if day := answers.get(REPORTED_DAY):
        suggested.append((Text.of("action-as-reported", day=date.fromisoformat(day)), day))
    return Suggestions(tuple(suggested))


def _echo_result(_request: Request, draft: Draft) -> Value:
    """Name the milestone, and keep her own words in view while she gives the day."""
    title = draft.answers[TEXT]
    if draft.step == DONE_ON and draft.answers.get(ACHIEVED_RESULT):
        return Text.of("action-result-echo", title=title, result=draft.answers[ACHIEVED_RESULT])
    return title


def _warn_of_public_report(state: FormState) -> Suggestions:
    if state.control.preset == PUBLIC_REPORT:
        return Suggestions(hint=Text("report-is-public"))
    return Suggestions()


def _is_for_organisation(answers: Answers) -> bool:
    return answers.get(ASSIGNEE) == AssigneeKind.ORGANISATION


def _is_done(answers: Answers) -> bool:
    return bool(answers.get(DONE_ON))


def _is_for_person(answers: Answers) -> bool:
    return answers.get(ASSIGNEE) == AssigneeKind.PERSON


def is_list(answers: Answers) -> bool:
    return "\n" in answers.get(TEXT, "")


def _unless_list(question: Question) -> Question:
    return replace(question, when=lambda answers: question.when(answers) and not is_list(answers))


def _parse_text_or_rows(text: str, context: ParseContext) -> str:
    """Return one line for an item, and a line for each row of a list (product rule 6)."""
    rows = read_rows(text, context.now)
    has_milestones = any(map(is_milestone, rows))
    if not has_milestones and any(row.has_several_dates for row in rows):
        raise Refusal("roadmap-row-several-dates")
    if len(rows) <= 1:
        return line_parser(MAX_TEXT_CHARS)(text)
    if len(rows) > MAX_ROWS:
        raise Refusal("action-too-many", limit=MAX_ROWS)
    if not has_milestones:
        raise Refusal("roadmap-rows-without-dates")
    return "\n".join(split_rows(text))


def is_milestone(row: Row) -> bool:
    return bool(row.due) and 0 < len(row.title) <= MAX_TEXT_CHARS


def to_item(row: Row, assignees: Assignees) -> tuple[ActionItem, list[str]]:
    """Return a row's unsaved milestone, and the cells that went nowhere.

    It has an owner only if exactly one cell names exactly one participant or person.
    """
    if row.names and assignees.is_person(row.title):  # «Орлов — до 15 мая — смета»
        first, *others = row.names
        turned = replace(row, title=capitalise(first), names=[row.title, *others])
        if is_milestone(turned):
            row = turned
    item = ActionItem(text=row.title, due=row.due or date.min, phase=DEFAULT_PHASE)
    owned = {}
    for name in filter(has_letters, row.names):  # a sum could pass for the start of an INN
        with suppress(Refusal):
            owned[name] = assignees.assign(item, name)
    unused = [name for name in row.names if name not in row.title]
    if len(owned) != 1:
        return replace(item, is_unassigned=True), unused
    [(name, item)] = owned.items()
    return item, [other for other in unused if other != name]


def _read_item(request: Request, text: str, context: ParseContext) -> Reading:
    """Read "what, by when, who". A list stays whole: the review shows its rows."""
    rows = read_rows(text, context.now)
    if len(rows) != 1 or not is_milestone(rows[0]):
        is_due_unclear = len(rows) == 1 and list_dates(to_sentences([rows[0].line]))
        return Reading({TEXT: text}, doubts={DUE: text} if is_due_unclear else {}, is_plain=True)
    item, unused = to_item(rows[0], Assignees(request))
    values = {key: answer for key, answer in to_answers(item).items() if answer}
    return Reading(values, unused=unused)


def _needs_review(_request: Request, draft: Draft) -> bool:
    """Return whether somebody will be told, or a text was read (product rule 10)."""
    has_owner = draft.answers.get(ASSIGNEE) != AssigneeKind.NOBODY
    return has_owner or is_list(draft.answers) or TEXTS_KEY in draft.answers


def _read_move(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read a new due date, also one such as "two weeks later"."""
    old = datetime.combine(date.fromisoformat(context.answers[DUE]), time(), context.now.tzinfo)
    sentences = moves.split_move(text, old)
    move = moves.read_move(sentences, context.now, old)
    reading = Reading(unused=list_unused(sentences), asked=[DUE], is_plain=True)
    replace(move, readings=[day.split()[0] for day in move.readings]).add_to(reading, DUE)
    return reading


# A new owner or date is always told, but by `bot.features.roadmap.news`, which joins several items.
DUE_QUESTION = replace(_any_date_question(DUE), tell=Tell.NEVER)
DONE_ON_QUESTION = replace(
    questions.past_date_question(DONE_ON), suggest=_suggest_days, tell=Tell.NEVER
)
_TEXT_QUESTION = questions.text_question(TEXT, line_parser(MAX_TEXT_CHARS))
_OWNER_KINDS = tuple(kind.value for kind in AssigneeKind if kind is not AssigneeKind.NOBODY)
_DETAIL_QUESTIONS = (
    questions.pick_organisation(ORGANISATION, when=_is_for_organisation, tell=Tell.NEVER),
    questions.pick(
        PERSON,
        options=_list_people_with_organisations,
        labels=_list_people,
        when=_is_for_person,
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
_OWNER_QUESTION = _ask_for_assignee((*_OWNER_KINDS, AssigneeKind.NOBODY.value))
_PHASE_QUESTION = questions.pick(PHASE, options=_list_phases)
BASIC_QUESTIONS = (
    _TEXT_QUESTION,
    _ask_for_assignee(_OWNER_KINDS),
    *_DETAIL_QUESTIONS,
)

EDITED_FORM = Form(
    "action_item",
    (
        _TEXT_QUESTION,
        _OWNER_QUESTION,
        *_DETAIL_QUESTIONS,
        _PHASE_QUESTION,
        DONE_ON_QUESTION,
        replace(
            questions.optional_text(
                ACHIEVED_RESULT, paragraph_parser(MAX_RESULT_CHARS), Widget.TEXTAREA
            ),
            when=_is_done,
            tell=Tell.NEVER,
        ),
    ),
    read=_read_move,
)
"""The form that edits an item. Its last two questions are only for one that is done."""
ITEM_FORM = Form(
    "action_item",
    (
        Question(
            TEXT,
            _parse_text_or_rows,
            widget=Widget.TEXTAREA,
            text=TextRules(is_dated_list=True),
            prompt_key=lambda _: "action_rows",
        ),
        _unless_list(replace(_OWNER_QUESTION, default=AssigneeKind.NOBODY.value)),
        *map(_unless_list, _DETAIL_QUESTIONS),
        _unless_list(replace(_PHASE_QUESTION, default=str(_PHASES.index(DEFAULT_PHASE)))),
    ),
    is_sent_at_once=True,
    is_reviewed_if=_needs_review,
    read=_read_item,
    read_uses_store=True,
)
"""The form that adds to the road map: one item, or all the rows of a pasted list."""
MEETING_ITEM_FORM = Form("meeting_action_item", BASIC_QUESTIONS)
RESULT_FORM = Form(
    "milestone_result",
    (
        replace(
            questions.text_question(
                ACHIEVED_RESULT, paragraph_parser(MAX_RESULT_CHARS), Widget.TEXTAREA, optional=True
            ),
            suggest=_suggest_expected_result,
        ),
        DONE_ON_QUESTION,
    ),
    echo=_echo_result,
)
REACHED_FORM = Form(
    "reached_milestone",
    (replace(_TEXT_QUESTION, prompt=Text("action-ask-what-is-done")), *RESULT_FORM.questions),
)
"""The form for something that was never planned, and is done already."""
REPORT_FORM = Form(
    "report",
    (
        replace(
            questions.formatted_text(REPORT_TEXT, limit=MAX_REPORT_CHARS),
            suggest=_warn_of_public_report,
        ),
        DONE_ON_QUESTION,
        questions.files(REPORT_FILES),
    ),
)
TEMPLATE_FORM = Form(
    "roadmap_template",
    (
        replace(
            _any_date_question(ASSEMBLY_DATE),
            look_up=_look_up_meeting_days,
            suggest=_suggest_meeting_days,
        ),
        *(
            replace(questions.pick_organisation(key, optional=True), default=None)
            for key in TEMPLATE_OWNERS.values()
        ),
        replace(
            questions.pick(LEGAL_FORM_BALLOT, options=_list_legal_form_ballots, optional=True),
            default=None,
        ),
    ),
)


def to_unplanned(context: Context, answers: Answers) -> ActionItem:
    """Return the unsaved milestone of `REACHED_FORM`, still open and due today."""
    return ActionItem(
        text=answers[TEXT],
        due=context.today,
        published_on=context.today,
        phase=DEFAULT_PHASE,
        is_unassigned=True,
    )


def answers_for_everybody(text: str, result: str, code: str) -> FormState:
    """Return the answers of an action item for all participants, but for its date."""
    no_phase = str(_PHASES.index(None))
    answers = {TEXT: text, RESULT: result, ASSIGNEE: AssigneeKind.EVERYBODY.value, PHASE: no_phase}
    return FormState(answers, Control(preset=code))


def _assignee_kind(item: ActionItem) -> AssigneeKind:
    if item.person_id:
        return AssigneeKind.PERSON
    if item.organisation_id:
        return AssigneeKind.ORGANISATION
    if item.is_for_everybody:
        return AssigneeKind.EVERYBODY
    if item.is_unassigned:
        return AssigneeKind.NOBODY
    return AssigneeKind.STAFF


def to_answers(item: ActionItem) -> Answers:
    """Return the answers with which the form opens to edit an item.

    The phase is left out for a project's milestone, and for an item that awaits the minutes.
    """
    kind = _assignee_kind(item)
    organisation = str(item.organisation_id) if kind is AssigneeKind.ORGANISATION else ""
    answers = {
        TEXT: item.text,
        ASSIGNEE: kind.value,
        ORGANISATION: organisation,
        PERSON: to_picked_id(item.person_id),
        DUE: item.due.isoformat(),
        RESULT: item.result or "",
    }
    if item.done_on:
        answers[DONE_ON] = item.done_on.isoformat()
        answers[ACHIEVED_RESULT] = item.achieved_result or ""
    if item.published_on and not item.project_id:
        answers[PHASE] = str(_PHASES.index(item.phase))
    return answers


def read_done_on(answers: Answers) -> date | None:
    return questions.optional_date(answers.get(DONE_ON))


def from_answers(context: Context, answers: Answers, old: ActionItem | None = None) -> ActionItem:
    """Return a new or edited item, unsaved.

    An item that is given to a representative belongs to their organisation too.
    """
    kind = answers[ASSIGNEE]
    person_id = None
    organisation_id = None
    if kind == AssigneeKind.ORGANISATION:
        organisation_id = int(answers[ORGANISATION])
    elif kind == AssigneeKind.PERSON:
        person_id = int(answers[PERSON])
        if old and person_id == old.person_id:
            organisation_id = old.organisation_id
        else:
            acting_ids = context.store.organisations.list_acting_ids(person_id)
            organisation_id = next(iter(acting_ids), None)

    text = answers[TEXT]
    due = date.fromisoformat(answers[DUE])
    item = old or ActionItem(text=text, due=due)
    return replace(
        item,
        text=text,
        due=due,
        done_on=read_done_on(answers),
        result=answers.get(RESULT) or None,
        achieved_result=answers.get(ACHIEVED_RESULT) or None,
        phase=_PHASES[int(answers.get(PHASE, 0))],
        person_id=person_id,
        organisation_id=organisation_id,
        is_for_everybody=kind == AssigneeKind.EVERYBODY,
        is_unassigned=kind == AssigneeKind.NOBODY,
    )


def report_to_answers(report: Report) -> Answers:
    answers = {REPORT_TEXT: report.html, REPORT_FILES: report.files}
    if report.done_on:
        answers[DONE_ON] = report.done_on.isoformat()
    return answers
