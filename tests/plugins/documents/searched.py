"""Documents for the tests of what a search finds, and for whom."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.records.models import Void
from bot.framework.request import Request
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.plugins.documents.services import ballot_question, get_version
from tests.plugins.documents.steps import add_document, add_version
from tests.support.labels import ru
from tests.support.samples.word import word_file
from tests.support.searched_cluster import (
    KEYWORD,
    LEFT,
    OBSERVING,
    OWN,
    Records,
    add_meeting,
    adopt,
)
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.world import World


async def add_records(world: World, records: Records) -> None:
    reference = await world.app.file_store.add("text.pdf", b"%PDF- %%EOF", "document")

    def add(
        request: Request, name: str, drafter_id: int | None = OWN, *, is_sent: bool = False
    ) -> int:
        """Add a document with one version, and return the version's id."""
        document_id = request.store.use(DocumentRepository).add(KEYWORD, drafter_id)
        records["document", document_id] = name
        return request.store.use(DocumentRepository).add_version(
            document_id, reference, "", request.now, is_sent=is_sent
        )

    def add_all(request: Request) -> tuple[int, int]:
        documents = request.store.use(DocumentRepository)
        records["document", documents.add(KEYWORD, OWN)] = "without a version"
        add(request, "draft")
        add(request, "draft of the staff", None)
        add(request, "draft of an observer", OBSERVING)
        add(request, "draft of a former participant", LEFT)
        add(request, "sent", is_sent=True)
        request.store.use(ReviewRepository).add(add(request, "in review"), "", request.today)

        review_id = request.store.use(ReviewRepository).add(
            add(request, "review cancelled"), "", request.today
        )
        review = request.store.use(ReviewRepository).find(review_id)
        request.store.use(ReviewRepository).update(replace(review, cancel_reason="Mistake"))

        recalled = documents.find_version(add(request, "version cancelled", is_sent=True))
        documents.update_version(replace(recalled, file="", cancel_reason="Mistake"))

        cancelled = documents.find_version(add(request, "cancelled", is_sent=True))
        documents.update_version(replace(cancelled, file="", cancel_reason="Mistake"))
        documents.update(replace(documents.find(cancelled.document_id), cancel_reason="Mistake"))

        deleted = documents.find_version(add(request, "deleted", is_sent=True))
        documents.delete_version(deleted.id)
        documents.delete(deleted.document_id)
        return add(request, "adopted"), add(request, "on a prepared ballot")

    adopted_id, proposed_id = await as_organiser(world, add_all)
    meeting = await add_meeting(world, records, "on documents", has_guests=True)
    await assembly.check_in(world, meeting)
    prepared = await assembly.add_ballot(
        world, meeting, KEYWORD, is_open=False, subject_kind="document", subject_id=proposed_id
    )
    records["ballot", prepared.id] = "prepared, on a document"
    question = await as_organiser(
        world, lambda request: ballot_question(request, get_version(request, adopted_id))
    )
    await adopt(
        world,
        records,
        meeting,
        "on a document",
        question,
        subject_kind="document",
        subject_id=adopted_id,
    )


VOID_RECORDS = {
    ("decision", "on a document"): Void.REPEALED,
    ("document", "adopted"): Void.SUPERSEDED,
    ("document", "cancelled"): Void.WITHDRAWN,
    ("document", "version cancelled"): Void.WITHDRAWN,
}

WORDS_FOR_MEMBERS = ("земляника",)
WORDS_FOR_OWNER = ("кабачок", "лаванда")
WORDS_FOR_STAFF = ("облепиха",)


async def add_words(world: World, member: int, organisation: str) -> None:
    """Put each of the words above in one document. The member's organisation is the drafter."""
    await add_document(world, word_file("Земляника"), drafter=organisation)
    await world.presses(ORGANISER, ru("version-publish"), ru("version-publish-yes"))
    await add_version(world, word_file("Земляника", "Кабачок"), person=member)
    await add_document(world, word_file("Текст"), name="Лаванда.docx", drafter=organisation)
    await add_document(world, word_file("Облепиха"), name="Устав.docx")


async def mention_exhibition(world: World, _member: int) -> dict[str, str]:
    """Return the passage that a search for the word should quote, by the caption of its group."""
    content = word_file("Общие положения.", "Расходы на выставки делятся поровну.")
    await add_document(world, content, name="Положение.docx")
    await world.presses(ORGANISER, ru("version-publish"), ru("version-publish-yes"))
    return {"Документы (1)": "Положение\nРасходы на выставки делятся поровну."}
