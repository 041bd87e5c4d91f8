"""A correction or a recall says what it is about, and makes sense without the first message."""

from __future__ import annotations

import pytest

from bot.framework.forms.draft import Draft
from bot.framework.records.declaration import RecordType
from bot.framework.records.editing import save_edit
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import ButtonKind
from bot.lib.parsing.rich_text import strip_html
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.records import samples
from tests.support.records.clients import ChatClient, Client
from tests.support.records.every_type import Connect, find_text_question, list_other_answers
from tests.support.records.samples import SAMPLE_WORD
from tests.support.steps.people import as_organiser
from tests.support.steps.records import pass_time, wait
from tests.support.users import ORGANISER
from tests.support.world import World

every_type_with_notice = pytest.mark.parametrize(
    "record_type",
    [
        pytest.param(record_type, id=name)
        for name, record_type in ALL_FEATURES.record_types.items()
        if record_type.messages.notice
    ],
)


@pytest.fixture
def channel() -> type[Client]:
    """The messages do not depend on where their author works."""
    return ChatClient


async def read_messages(
    world: World, record_type: RecordType, kind: str
) -> dict[int, RenderedScreen]:
    """Return the messages of one kind about records of this type, by recipient."""
    rows = await world.rows(
        "SELECT person_id, body FROM outbox"
        f" WHERE kind = '{kind}' AND subject_type = '{record_type.name}' AND body <> ''"
    )
    return {person_id: RenderedScreen.from_json(body) for person_id, body in rows}


async def send(author: Client, record_type: RecordType) -> int:
    record_id = await author.create(record_type, is_full=True)
    if not await read_messages(author.world, record_type, "notice"):  # it is scheduled
        await pass_time(author.world, days=samples.FIRST_SAMPLE_PASSED_AFTER.days)
    await wait(author.world, minutes=1)
    return record_id


def list_answers(message: RenderedScreen) -> set[str]:
    kinds = {ButtonKind.PRIMARY, ButtonKind.OPTION}
    return {button.data for button in message.actions if button.kind in kinds}


@every_type_with_notice
async def test_correction_names_the_record_and_has_its_facts_and_answers(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author = await connect(ORGANISER)
    record_id = await send(author, record_type)
    answers = await author.read_answers(record_type, record_id)
    question = find_text_question(record_type, answers)
    [new, *_] = await list_other_answers(author, question, answers)
    edit = Draft(record_type.edit_form_name, record_id, answers={question.key: new.value})
    await as_organiser(world, lambda request: save_edit(record_type, request, edit))
    await wait(world, minutes=11)

    notices = await read_messages(world, record_type, "notice")
    corrections = await read_messages(world, record_type, "notice changed")
    assert corrections
    for person_id, correction in corrections.items():
        notice = notices[person_id]
        assert correction.title.startswith("Уточнение: ")
        assert ru(f"record-name-{record_type.name}") in correction.heading.eyebrow
        assert ru("record-changed-opening") in correction.body[0].html
        assert new.value in plain_spaces(strip_html(correction.html))
        assert correction.heading.rows == notice.heading.rows
        assert list_answers(correction) == list_answers(notice)


@every_type_with_notice
async def test_recall_names_the_notice_by_its_title_and_only_to_its_readers(
    world: World, connect: Connect, record_type: RecordType
) -> None:
    author = await connect(ORGANISER)
    record_id = await send(author, record_type)
    notices = await read_messages(world, record_type, "notice")
    await author.delete(record_type, record_id)

    rows = await world.rows("SELECT person_id, body FROM outbox WHERE kind = 'notice recalled'")
    recalls = {person_id: RenderedScreen.from_json(body) for person_id, body in rows}
    assert recalls.keys() == notices.keys() != set()
    for person_id, recall in recalls.items():
        notice = notices[person_id]
        assert recall.title == f"Отзываем сообщение «{notice.email_subject or notice.title}»"
        assert recall.heading.eyebrow == ru(f"record-name-{record_type.name}")
        assert "Мы направили вам сообщение " in plain_spaces(recall.html)
        assert ru("record-recalled") in plain_spaces(recall.html)
        _news, _title, text = recall.html.split("\n", 2)
        assert SAMPLE_WORD not in text
