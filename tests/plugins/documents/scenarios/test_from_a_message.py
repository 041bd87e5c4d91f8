"""A file that staff send to the chat goes round for comments."""

from __future__ import annotations

import pytest

from tests.plugins.documents.steps import STRATEGY_TITLE, add_document
from tests.support.labels import ru
from tests.support.samples.word import DOCX_MIME, word_file
from tests.support.steps.records import wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

pytestmark = pytest.mark.essential

MEMBER = 502
SEND_ROUND, SEND = ru("review-new"), ru("form-send-document_review")


async def send_file(world: World, name: str, caption: str = "", person: int = ORGANISER) -> None:
    await world.says(person, "/menu")
    world.telegram.send_file(person, name, word_file(name), mime=DOCX_MIME, caption=caption)
    await world.settle()


async def test_her_file_and_words_reach_the_members(world: World) -> None:
    await add_voters(world, 2, 7)
    words = "Посмотрите раздел о кадрах. Срок — до 20 марта."
    await send_file(world, "Устав_союза.docx", words)
    review = await world.presses(ORGANISER, SEND_ROUND, "Устав союза")
    assert words in review
    assert await world.rows("SELECT 1 FROM documents") == []

    await world.presses(ORGANISER, SEND)
    await wait(world, minutes=1)
    assert words in str(world.messages(MEMBER))
    assert await world.rows("SELECT title FROM documents") == [("Устав союза",)]
    assert await world.rows("SELECT due FROM document_reviews") == [("2026-03-20",)]


async def test_a_typed_title_and_deadline_leave_her_words_alone(world: World) -> None:
    await add_voters(world, 2, 7)
    await send_file(world, "1.docx", "Посмотрите раздел о кадрах, у вас неделя")
    await world.presses(ORGANISER, SEND_ROUND)
    await world.says(ORGANISER, "Устав")
    await world.says(ORGANISER, "до 20 марта")
    await world.presses(ORGANISER, SEND)
    assert await world.rows("SELECT note, due FROM document_reviews") == [
        ("Посмотрите раздел о кадрах, у вас неделя", "2026-03-20")
    ]


async def test_under_a_known_title_it_is_a_new_version(world: World) -> None:
    await add_voters(world, 2, 7)
    await add_document(world, word_file("Первая"))
    await send_file(world, "правки.docx")
    review = await world.presses(ORGANISER, SEND_ROUND, STRATEGY_TITLE)
    assert ru("review-adds-version", title=STRATEGY_TITLE) in review
    await world.presses(ORGANISER, SEND)
    assert await world.rows("SELECT document_id FROM document_versions") == [(1,), (1,)]


@pytest.mark.parametrize(
    "words",
    [
        "Коллеги, направляю устав. Замечания просим прислать до 27 марта.",
        "Ждём ваших замечаний и предложений до 27 марта",
        "Please send your comments by 27 March",
    ],
)
async def test_a_corrected_version_keeps_the_deadline_for_comments(
    world: World, words: str
) -> None:
    await add_voters(world, 2, 7)
    await send_file(world, "Устав.docx", words)
    await world.presses(ORGANISER, SEND_ROUND, "Устав", SEND)

    await send_file(world, "Устав_2.docx", "Ушла не та версия, срок тот же")
    await world.presses(ORGANISER, SEND_ROUND)
    assert world.labels(ORGANISER)[:2] == ["Устав", "Устав 2"]
    assert "27 марта" in await world.presses(ORGANISER, "Устав")
    await world.presses(ORGANISER, SEND)
    await send_file(world, "Смета.docx")
    await world.presses(ORGANISER, SEND_ROUND, "Смета", SEND)

    dues = await world.rows("SELECT due FROM document_reviews ORDER BY id")
    assert dues == [("2026-03-27",), ("2026-03-27",), ("2026-03-17",)]


async def test_only_staff_are_offered_it_and_only_for_a_file(world: World) -> None:
    await add_voters(world, 2, 7)
    await send_file(world, "Устав.docx", person=MEMBER)
    await world.says(ORGANISER, "Устав")
    assert SEND_ROUND not in [*await world.all_labels(MEMBER), *await world.all_labels(ORGANISER)]
