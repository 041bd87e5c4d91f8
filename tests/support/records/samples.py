"""Valid answers to any question, found from its kind, so that tests need not know a form."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta

from bot.features.ballots import election_form
from bot.features.ballots import forms as ballot_forms
from bot.features.meetings.keys import REPLY_BY
from bot.framework.feature import Route
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.fields import as_typed, find_condition
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, ParseContext, Question, Widget
from bot.framework.forms.questions import to_picked
from bot.framework.records.declaration import RecordType
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.plugins import collect_items
from tests.support.users import participant

SAMPLE_WORD = "SampleWording"
"""Every sample of free text begins with it."""
FIRST_SAMPLE_PASSED_AFTER = timedelta(days=3)
"""By then the first sample of a date has passed."""
DISTINCT_PICKERS = collect_items("samples", "DISTINCT_PICKERS")
"""Pairs of questions whose answers must differ, whichever samples are combined."""

_ORDINALS = ("First", "Second", "Third")
_FORMATS = (
    "sample{}@example.org",
    "+7 913 123-45-6{}",
    "https://example.org/room{}",
    "{}",
    "Иван Петров{}",
    "202{}",
)
"""Typed answers for parsers that take neither free text nor a date. "{}" is 1, 2 or 3."""
_NUMBERS = [
    getattr(participant(number), field) for field in ("inn", "ogrn") for number in (18, 19, 20)
] + ["540101001", "540201001", "540301001"]
"""Registration numbers that nobody in the cluster under test has."""
_FILE_HEADERS = {".pdf": b"%PDF-1.7 ", ".png": b"\x89PNG\r\n\x1a\n", ".docx": b"PK\x03\x04"}


@dataclass(frozen=True)
class Sample:
    """One valid answer to a question."""

    value: str
    """As `read_answers` returns it from a record."""
    entered: str
    """As in the field of a page: a text, an ISO date, a choice, ids or the name of a file."""


Samples = Mapping[str, Sample]
"""By question key."""


def find_opener(request: Request, record_type: RecordType) -> Route:
    """Return the route of the button that opens the form which creates such a record."""
    routes = [
        route
        for route in request.app.features.routes
        if route.opens_form
        and route.opens_form.name == record_type.editing.form.name
        and not isinstance(route.trigger, str)
    ]
    assert routes, f"Declare the form that creates a {record_type.name} with `Routes.form`."
    return routes[0]


def look_up_facts(request: Request, form: Form) -> dict[str, str]:
    """Return what a form looks up to decide what it asks, such as whether bodies exist."""
    facts: dict[str, str] = {}
    for question in form.questions:
        if question.look_up:
            facts.update(question.look_up(request))
    return facts


def read_answers(request: Request, record_type: RecordType, record_id: int) -> dict[str, str]:
    """Return a record's `to_answers`, with the names of its files instead of their references."""
    answers = dict(record_type.read_answers(request, record_type.get(request, record_id)))
    for question in record_type.editing.form.questions:
        if question.input_kind is InputKind.FILE and question.key in answers:
            files = request.store.files.list_by_reference(answers[question.key].split())
            answers[question.key] = " ".join(file.name for file in files)
    return answers | look_up_facts(request, record_type.editing.form)


def file_content(name: str) -> bytes:
    """Return content that suits a file's extension and differs from that of any other name."""
    return _FILE_HEADERS[name[name.rindex(".") :]] + name.encode()


def list_samples(request: Request, question: Question, answers: Answers) -> list[Sample]:
    """Return two or three different answers that a question accepts after `answers`."""
    samples: dict[str, Sample] = {}
    for sample in _list_candidates(request, question, answers):
        samples.setdefault(sample.value, sample)
    assert len(samples) > 1, (
        f"Found no two valid answers to the question {question.key!r}. Give a picker more options "
        f"in the cluster under test, or add a format that the parser accepts to {__file__}."
    )
    return list(samples.values())[: len(_ORDINALS)]


def _list_candidates(request: Request, question: Question, answers: Answers) -> Iterator[Sample]:
    if question.picker and question.picker.options:
        ids = list(question.picker.options(request))
        for pair in DISTINCT_PICKERS:
            if question.key in pair:
                ids = sorted(ids)[pair.index(question.key) :: 2]
        if question.key == election_form.ELECTED_BODY:  # this answer would become another id
            ids.remove(int(election_form.NEW_BODY))
        picks = [[id_] for id_ in ids]
        if question.widget is Widget.CHECKBOXES:
            picks.insert(0, ids[:2])
        values = [*map(to_picked, picks), *([""] if question.optional else [])]
        yield from (Sample(value, value) for value in values)
    elif question.input_kind is InputKind.FILE:
        extensions = [
            each for each in _FILE_HEADERS if each in (question.files.extensions or [each])
        ]
        names = [f"{word}{ext}" for ext in extensions for word in _list_words(question)]
        yield from (Sample(name, name) for name in names)
    elif question.widget in {Widget.RADIO, Widget.SWITCH}:
        yield from (Sample(choice, choice) for choice in _list_choices(question, answers))
    else:
        context = ParseContext(answers, request.local_now, is_whole_answer=True)
        for text in _list_texts(request, question):
            with suppress(Refusal):
                yield Sample(question.parse(as_typed(question, text), context), text)


def _list_choices(question: Question, answers: Answers) -> list[str]:
    if question.key == ballot_forms.KIND:  # the others are polls, or are saved as one of these
        return ["motion", "choice"]
    choices = [
        choice for choice in question.choices if question.choices.offers(choice, FormState(answers))
    ]
    # No sample could join a body, as all are members. An election of people is saved as a choice.
    if question.key in {election_form.EFFECT, ballot_forms.ELECTS}:
        choices.reverse()
    return choices


def _list_words(question: Question) -> list[str]:
    """The words differ by question, so that an answer saved in the wrong field is noticed."""
    return [f"{ordinal}{question.key.title().replace('_', '')}" for ordinal in _ORDINALS]


def _list_texts(request: Request, question: Question) -> list[str]:
    if question.key == REPLY_BY:  # before any sample of the meeting's start
        return [f"{request.today + timedelta(days=2)}T{hour}:00" for hour in ("09", "10", "11")]
    if question.widget in {Widget.DATE, Widget.DATETIME}:
        time = "T12:00" if question.widget is Widget.DATETIME else ""
        offsets = (2, 3, 4, -2, -3, -4)  # some questions ask for the past
        if question.key.endswith("_until"):  # after any sample of the date that it follows
            offsets = (20, 21, 22)
        return [f"{request.today + timedelta(days=days)}{time}" for days in offsets]
    texts = [f"{SAMPLE_WORD} {word}" for word in _list_words(question)]
    formatted = [format_.format(number) for format_ in _FORMATS for number in (1, 2, 3)]
    lists = [f"{word} one\n{word} two" for word in _list_words(question)]
    days = [f"{request.today + timedelta(days=days):%d.%m.%Y}" for days in (30, 31, 32, 33)]
    lists += [f"{days[0]}\n{day}" for day in days[1:]]
    return texts + formatted + _NUMBERS + lists


def plan_answers(
    request: Request, form: Form, *, is_full: bool, given: Samples
) -> dict[str, Sample]:
    """Return what to enter in a new form: `given`, and the first sample of other questions.

    Unless `is_full`, only the first answer, the first free text and what the form insists on
    are entered, and defaults are accepted.
    """
    planned = {}
    answers = look_up_facts(request, form)
    for question in form.questions:
        if not question.when(FormState(answers)):
            continue
        has_text = bool(given) or any(SAMPLE_WORD in each.value for each in planned.values())
        is_first = not planned or (question.widget is Widget.TEXTAREA and not has_text)
        if question.key in given:
            planned[question.key] = given[question.key]
        elif is_full or is_first or not (question.optional or question.is_review_only):
            planned[question.key] = list_samples(request, question, answers)[0]
        sample = planned.get(question.key)
        answers[question.key] = sample.value if sample else question.default or ""
    return planned


def plan_choices_for(form: Form, question: Question, answers: Answers) -> dict[str, Sample]:
    """Return the earlier choice, if any, without which a question would not be asked."""
    one_page = replace(form, is_edit=True)  # on which every question is a field
    state = FormState(answers)
    condition = {} if question.when(state) else find_condition(one_page, question, state)
    return {key: Sample(choices[0], choices[0]) for key, choices in condition.items()}


def plan_edit(
    request: Request, form: Form, current: Answers, changes: Samples
) -> dict[str, Sample]:
    """Return `changes` with answers to the required questions that they make applicable."""
    planned = dict(changes)
    for question in form.questions:
        answers = {**current, **{key: sample.value for key, sample in planned.items()}}
        if question.when(FormState(answers)) and not (
            question.when(FormState(current)) or question.optional
        ):
            planned.setdefault(question.key, list_samples(request, question, answers)[0])
    return planned
