"""Whatever a form tells others stood in its review, word for word and with the same answers."""

from __future__ import annotations

import re
from itertools import chain

import pytest

from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.i18n import html_to_plain_text
from bot.framework.records.callbacks import CancelRecord
from bot.framework.records.declaration import RecordType
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import ButtonKind
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.every_type import Connect, find_text_question, list_other_answers
from tests.support.records.samples import Sample
from tests.support.steps.records import wait
from tests.support.users import ORGANISER

pytestmark = pytest.mark.parametrize(
    "record_type",
    [pytest.param(record_type, id=name) for name, record_type in ALL_FEATURES.record_types.items()],
)


def as_words(text: str) -> str:
    """Return a text without the spaces and signs in which the channels differ."""
    return " ".join(re.findall(r"[^\W_]+", text))


class Reviewing(Client):
    """Remembers the review of the form that was sent last, and where the outbox then ended."""

    review = ""
    last_message_id = 0

    async def send(self, callback: Callback) -> str:
        if type(callback) is SubmitForm:
            self.review = as_words(self.text)
            [(last_id,)] = await self.world.rows("SELECT COALESCE(max(id), 0) FROM outbox")
            self.last_message_id = last_id
        return await super().send(callback)

    async def assert_sent_as_reviewed(self, record_type: RecordType) -> None:
        await wait(self.world, minutes=11)
        rows = await self.world.rows(
            f"""SELECT DISTINCT body FROM outbox
            WHERE id > {self.last_message_id} AND subject_type = '{record_type.name}'
                AND person_id NOT IN (SELECT person_id FROM organisers)
                AND person_id NOT IN (SELECT id FROM group_chats)
                AND replaces_message_id IS NULL AND body <> ''"""
        )
        for (body,) in rows if self.review else ():
            message = RenderedScreen.from_json(body)
            assert as_words(html_to_plain_text(message.html)) in self.review
            buttons = chain.from_iterable(message.buttons)
            if answers := [each.label for each in buttons if each.kind == ButtonKind.OPTION]:
                assert as_words(ru("review-answers", answers=" ".join(answers))) in self.review
        is_conversation = record_type.name in {"inbox_item", "inbox_answer"}
        assert self.review or is_conversation or not rows, "It went without a review."
        self.review = ""


class InChat(Reviewing, ChatClient):
    pass


class OnPage(Reviewing, PageClient):
    pass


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
