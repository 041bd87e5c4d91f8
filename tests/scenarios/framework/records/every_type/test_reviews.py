"""Whatever a form tells others stood in its review, word for word and with the same answers."""

from __future__ import annotations

import pytest

from bot.framework.records.callbacks import CancelRecord
from bot.framework.records.declaration import RecordType
from tests.support.plugins import ALL_FEATURES
from tests.support.records.clients import Client
from tests.support.records.every_type import Connect, find_text_question, list_other_answers
from tests.support.records.reviews import InChat, OnPage
from tests.support.records.samples import Sample
from tests.support.users import ORGANISER

pytestmark = pytest.mark.parametrize(
    "record_type",
    [pytest.param(record_type, id=name) for name, record_type in ALL_FEATURES.record_types.items()],
)


@pytest.fixture(params=[InChat, OnPage], ids=["chat", "page"])
def channel(request: pytest.FixtureRequest) -> type[Client]:
    return request.param


async def test_notice_correction_and_cancellation_stood_in_their_reviews(
    connect: Connect, record_type: RecordType
) -> None:
    author = await connect(ORGANISER)
    record_id = await author.create(record_type)
    await author.assert_sent_as_reviewed(record_type)

    answers = await author.read_answers(record_type, record_id)
    question = find_text_question(record_type, answers)
    [new, *_] = await list_other_answers(author, question, answers)
    clock = author.world.clock
    clock.tick(seconds=60 - clock.now().second)  # a correction states its minute
    await author.edit(record_type, record_id, {question.key: new}, tell=True)
    await author.assert_sent_as_reviewed(record_type)

    await author.send(record_type.show(record_id))
    if author.find(CancelRecord, record_type=record_type.name):
        await author.press(CancelRecord, record_type=record_type.name)
        [reason] = author.world.app.context.forms[(await author.find_draft()).form].form.questions
        await author.fill({reason.key: Sample("Планы изменились", "Планы изменились")})
        await author.submit()
        await author.assert_sent_as_reviewed(record_type)
