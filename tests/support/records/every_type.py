"""What the tests of every record type share: their parameters, exceptions and steps.

Those tests check what Edit, Delete and History promise, in the chat and on the website. They take
their answers from the questions of each type's form, so they cover a new type or field at once.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

import pytest

from bot.framework.forms import pickers
from bot.framework.forms.question_types import InputKind, Question
from bot.framework.records import history
from bot.framework.records.declaration import RecordType
from bot.framework.request import Request
from bot.framework.screen import Text
from tests.support.plugins import ALL_FEATURES, collect_entries
from tests.support.records import samples
from tests.support.records.clients import ChatClient, Client
from tests.support.records.samples import SAMPLE_WORD, Sample
from tests.support.snapshots import cached_step
from tests.support.users import ORGANISER
from tests.support.world import World

FIXED_FIELDS = {
    "absentee_split": "It decides how many questions there are. Each is then edited by itself.",
    "ballot_elects": "Once saved, an election of people is a choice, and is edited as one.",
    "offered_legal_forms": "Once saved, they are edited as the options of a choice.",
    "own_legal_forms": "Once saved, they are edited as the options of a choice.",
    "action_achieved_result": "A new item is not done. The road map's scenarios enter it later.",
    "action_done_on": "A new item is not done. The road map's scenarios correct it afterwards.",
    "first_legal_force": "It is saved in the rules of the body, and is edited there.",
    "organisation_same": "It decides whether a record is added at all. A merge corrects it.",
    "organisation_vote": '"Change status" changes it later.',
    "poll_kind": "Answers about dates mean nothing in an opinion poll. Such a poll is sent anew.",
    **collect_entries("samples", "FIXED_FIELDS"),
}
"""Question key -> the product's rule by which no state of the record lets it be edited."""
REPLACING_FIELDS = {"listing_email", "listing_holder", "listing_renamed", "listing_old_address"}
"""Another address or a successor opens a new listing: see people/test_listings.py."""
ELECTION_FIELDS = {
    "ballot_new_body",
    "ballot_election_effect",
    "ballot_elects",
    "offered_legal_forms",
    "own_legal_forms",
}
"""They create a body, need candidates from outside it, or are asked only of a new ballot.

See features/bodies/test_elections.py and features/absentee/test_starting_a_vote.py.
"""
ONCE_FIELDS = {"first_legal_force"}
"""Asked only of a body that never chose: see features/bodies/test_force.py."""
LATER_FIELDS = {"ballot_correction"}
"""Asked only once somebody has voted: see features/absentee/test_absentee.py."""

Connect = Callable[[int], Awaitable[Client]]
Create = Callable[..., Awaitable[tuple[int, dict[str, str]]]]


every_type = pytest.mark.parametrize(
    "record_type",
    [pytest.param(record_type, id=name) for name, record_type in ALL_FEATURES.record_types.items()],
)


def has_members_words(record_type: RecordType) -> bool:
    """Return whether such a record is a text under the name of a person or an organisation."""
    fields = record_type.model.__annotations__.keys()
    return "html" in fields and not fields.isdisjoint({"organisation_id", "person_id"})


def _parametrise_by_field() -> pytest.MarkDecorator:
    params = []
    seen_kinds = set()
    for name, record_type in ALL_FEATURES.record_types.items():
        for position, question in enumerate(record_type.editing.form.questions):
            if question.key in REPLACING_FIELDS | ELECTION_FIELDS | ONCE_FIELDS | LATER_FIELDS:
                continue
            kind = (question.widget, question.input_kind, question.is_picker)
            marks = []
            if position > 0 and kind in seen_kinds:
                marks.append(pytest.mark.nightly)
            seen_kinds.add(kind)
            params.append(
                pytest.param(record_type, question, id=f"{name}-{question.key}", marks=marks)
            )
    return pytest.mark.parametrize(("record_type", "question"), params)


every_kind_of_field = _parametrise_by_field()
"""The first field of each type of record and of each kind of input. The others are `nightly`."""


async def create_with(
    world: World,
    channel: type[Client],
    record_type: RecordType,
    question: Question,
    *,
    is_full: bool,
) -> tuple[int, dict[str, str]]:
    client, form = ChatClient(world, ORGANISER), record_type.editing.form
    plan = await client.read(partial(samples.plan_answers, form=form, is_full=is_full, given={}))
    answers = {
        q.key: plan[q.key].value if q.key in plan else q.default or "" for q in form.questions
    }
    answers |= await client.read(partial(samples.look_up_facts, form=form))
    given = samples.plan_choices_for(form, question, answers)
    record_id = await create_once(world, channel, record_type.name, *given.items(), is_full=is_full)
    return record_id, await client.read_answers(record_type, record_id)


@cached_step
async def create_once(
    world: World, channel: type[Client], type_name: str, *given: tuple[str, Sample], is_full: bool
) -> int:
    author, record_type = (
        await channel.connect(world, ORGANISER),
        ALL_FEATURES.record_types[type_name],
    )
    return await author.create(record_type, is_full=is_full, given=dict(given))


async def list_other_answers(
    client: Client, question: Question, current: dict[str, str]
) -> list[Sample]:
    valid = await client.read(lambda request: samples.list_samples(request, question, current))
    return [sample for sample in valid if sample.value != current[question.key]]


async def plan_change(
    client: Client, record_type: RecordType, current: dict[str, str], key: str, sample: Sample
) -> dict[str, Sample]:
    return await client.read(
        lambda request: samples.plan_edit(request, record_type.editing.form, current, {key: sample})
    )


async def in_words(client: Client, question: Question, value: str) -> str:
    """Return an answer as screens show it."""

    def describe(request: Request) -> str:
        is_file = question.input_kind is InputKind.FILE  # `read_answers` gives names
        words = value if is_file else pickers.in_words(request, question, value)
        text = Text.of("as-is", text=history.display(question, words))
        translator = request.app.renderer.translator
        if isinstance(client, ChatClient):
            translator = translator.for_chat(request.today)
        return translator.to_plain_text(text, request.language)

    return " ".join((await client.read(describe)).replace("\N{WORD JOINER}", "").split())


def find_text_question(record_type: RecordType, answers: dict[str, str]) -> Question:
    questions = [
        q for q in record_type.editing.form.questions if SAMPLE_WORD in answers.get(q.key, "")
    ]
    assert questions, f"A {record_type.name} has no free text by which to recognise it."
    return questions[0]


async def correct_text(client: Client, record_type: RecordType, record_id: int) -> str:
    """Replace a text of a record, and return the old one."""
    answers = await client.read_answers(record_type, record_id)
    question = find_text_question(record_type, answers)
    [new, *_] = await list_other_answers(client, question, answers)
    await client.edit(record_type, record_id, {question.key: new})
    return answers[question.key]
