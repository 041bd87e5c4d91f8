"""Scenario steps for the document library and reviews."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.samples.word import DOCX_MIME
from tests.support.users import ORGANISER
from tests.support.world import World

STRATEGY_TITLE = "Стратегия кластера"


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
