"""Scenario steps for the document library and reviews."""

from __future__ import annotations

import re
from functools import cache
from io import BytesIO
from zipfile import ZipFile

from bot.framework.callbacks import Callback
from tests.support.labels import ru
from tests.support.samples.word import Heading, word_file
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.users import ORGANISER
from tests.support.world import World

DOCX_MIME = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
STRATEGY_TITLE = "Стратегия кластера"


@cache
def strategy_file(fee: int = 100) -> bytes:
    """Return a DOCX with three sections and a table."""
    return word_file(
        Heading("1. Цели"),
        "Кластер удваивает выпуск медицинских изделий к 2030 году.",
        Heading("2. Взносы"),
        f"Ежегодный взнос участника составляет {fee} тыс. руб. и вносится до 1 марта.",
        Heading("3. Показатели"),
        [["Показатель", "2030"], ["Выручка", "12 млрд руб."]],
    )


async def add_document(
    world: World,
    content: bytes,
    *,
    name: str = f"{STRATEGY_TITLE}.docx",
    drafter: str | None = None,
) -> str:
    """Add a document as the organiser, titled after its file, and return its card."""
    await world.says(ORGANISER, "/documents")
    await world.presses(ORGANISER, ru("document-new"))
    await world.says(ORGANISER, name.rpartition(".")[0])
    await world.sends_file(ORGANISER, name, content, mime=DOCX_MIME)
    return await world.presses(
        ORGANISER,
        *([ru("label-document_drafter"), drafter] if drafter else []),
        ru("form-send-document"),
    )


async def open_document(world: World, person: int = ORGANISER, title: str = STRATEGY_TITLE) -> str:
    await world.says(person, "/documents")
    return await world.presses(person, title)


async def open_version(world: World, person: int, edition: int, title: str = STRATEGY_TITLE) -> str:
    await open_document(world, person, title)
    return await world.presses(person, ru("version-number", edition=edition))


async def add_version(
    world: World,
    content: bytes,
    *,
    name: str | None = None,
    note: str = "Учтены замечания",
    title: str = STRATEGY_TITLE,
    person: int = ORGANISER,
) -> str:
    """Upload the next version as a draft and return its card."""
    await open_document(world, person, title)
    await world.presses(person, ru("version-new"))
    await world.sends_file(person, name or f"{title}.docx", content, mime=DOCX_MIME)
    await world.says(person, note)
    return await world.presses(person, ru("form-send-document_version"))


async def open_review(world: World, due: str = "13.03.2026", *, title: str = STRATEGY_TITLE) -> str:
    """Send the latest version for review as the organiser and return the review's card."""
    await open_document(world, ORGANISER, title)
    await world.presses(ORGANISER, ru("review-new"), ru("label-review_due"))
    await world.says(ORGANISER, due)
    return await world.presses(ORGANISER, ru("form-send-review"))


async def show_review(world: World, person: int = ORGANISER, title: str = STRATEGY_TITLE) -> str:
    """Open the latest review of a document."""
    await open_document(world, person, title)
    return await world.presses(person, ru("review-show"))


async def write_comment(world: World, person: int, text: str) -> str:
    """Comment from the review's notice and return the comment's card."""
    await world.presses(person, ru("comment-new"))
    await world.says(person, text)
    return await world.presses(person, ru("form-send-comment"))


async def return_file(
    world: World, person: int, content: bytes, name: str = "Замечания.docx"
) -> str:
    """Send a file as a comment from the review's notice, and return the comment's card."""
    await world.presses(person, ru("comment-new"))
    await world.sends_file(person, name, content, mime=DOCX_MIME)
    return await world.presses(person, ru("form-send-comment"))


async def answer_comments(
    world: World,
    *answers: str | tuple[str, str],
    title: str = STRATEGY_TITLE,
    person: int = ORGANISER,
) -> str:
    """Answer the open comments in order, each with a label or with (label, explanation)."""
    await show_review(world, person, title)
    await world.presses(person, ru("review-answer"))
    for answer in answers:
        label, *explanation = (answer,) if isinstance(answer, str) else answer
        await world.presses(person, label)
        await world.says(person, *explanation)
    return world.screen(person)


async def draft_adoption(world: World, title: str = STRATEGY_TITLE) -> str:
    """Open the form of the ballot on the latest version as the organiser; return its review."""
    await open_document(world, ORGANISER, title)
    return await world.presses(ORGANISER, ru("version-to-ballot"))


async def press_old(world: World, person: int, callback: Callback) -> str:
    """Press a button that is no longer offered, and return the reply with its alert."""
    [reply] = await dispatch_callbacks(
        world, person, [world.app.context.renderer.codec.encode(callback)]
    )
    return " ".join(reply)


def last_file(world: World, person: int) -> bytes:
    """Return the content of the newest file that the bot sent to a person."""
    document = next(m["document"] for m in reversed(world.messages(person)) if m.get("document"))
    return world.telegram.find_file(document["file_id"]).content


def docx_text(content: bytes) -> str:
    """Return the body of a DOCX file without markup, with plain spaces."""
    with ZipFile(BytesIO(content)) as archive:
        return " ".join(re.sub("<[^>]+>", "", archive.read("word/document.xml").decode()).split())
