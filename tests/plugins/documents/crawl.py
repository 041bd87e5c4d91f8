"""What the route crawl needs to know about documents and their reviews."""

from __future__ import annotations

from functools import partial

from bot.features.ballots.callbacks import ShowBallotSubject
from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.documents import callbacks as documents
from bot.plugins.documents.models import Conclusion
from tests.plugins.documents import steps
from tests.support.crawl.assembly import PREPARED_BALLOTS
from tests.support.crawl.cluster import Cluster, Stage
from tests.support.crawl.rights import (
    BY_MEMBERS,
    BY_STAFF,
    INSIDERS,
    MEMBERS,
    MY_ORGANISATION,
    OWN_PEOPLE,
    STAFF,
    Grant,
)
from tests.support.crawl.roles import (
    DRAFT_NOTE,
    OWN,
    Role,
)
from tests.support.crawl.steps import State
from tests.support.samples import word
from tests.support.samples.word import strategy_file
from tests.support.world import World


async def _add_documents(cluster: Cluster) -> None:
    """OWN drafts a private document, and one in review whose first version stayed a draft."""
    act = partial(cluster.act, Role.ORGANISER)
    private = word.word_file("PrivateWording")
    for title in ("PrivateDocument", "ReviewedDocument"):
        file = await cluster.file("PrivateWording.docx", content=private + title.encode())
        await act(documents.NewDocument(), title, file, SubmitForm)
    await cluster.execute(f"UPDATE documents SET drafter_id = {OWN}")
    sent = word.word_file("ReviewedWording")
    for name, content in (
        ("ReviewedFile ReviewedWording", sent),
        ("NextFile", word.word_file("Текст")),
    ):
        file = await cluster.file(f"{name}.docx", content=content)
        await cluster.act(Role.MAIN, documents.NewVersion(2), file, "Правки", SubmitForm)
    await act(documents.NewReview(3), SubmitForm)
    returned = await cluster.file("Замечания.docx", content=word.word_file("Нет"))
    comment = documents.NewComment(1, 0), "ReviewComment", returned, SubmitForm
    await cluster.act(Role.THIRD_MEMBER, *comment)
    await cluster.settle()


async def add_linked_records(world: World) -> None:
    """The owner of the emailed link drafts a document, whose latest version is not sent."""
    await steps.add_document(world, strategy_file())
    await steps.open_review(world)
    await steps.add_version(world, strategy_file() + b" ", note=DRAFT_NOTE)
    await world.execute("UPDATE documents SET drafter_id = 1")


STEPS = {Stage.RECORDS_ADDED: _add_documents}
STATES = (
    *(
        State(
            [ShowBallotSubject(PREPARED_BALLOTS[0])],
            sql=f"""UPDATE ballots SET subject_kind = 'document', subject_id = {version_id}
                WHERE id = {PREPARED_BALLOTS[0]}""",
        )
        for version_id in (1, 3)  # a private draft, and a version in review
    ),
    State([documents.AnswerComment(1, 0, Conclusion.ACCEPTED)]),
    State([documents.ExplainAnswer(1, 0, Conclusion.REJECTED)]),
)
OBJECTS = {
    "comment": "SELECT id FROM review_comments",
    "document": "SELECT id FROM documents",
    "document_version": "SELECT id FROM document_versions",
    "review": "SELECT id FROM document_reviews",
}
NEEDED_ANSWERS = {
    "comment_text": "Замечание",
}
OPEN_TO_LINKS = {"ShowDocument", "ShowVersion", "ShowReview"}
LINKED_TITLES = [steps.STRATEGY_TITLE]
UNCOPIED_TABLES = {"documents"}  # the library does not grow with the register

SECRETS = {
    # A draft is for its drafter and the staff.
    "PrivateDocument PrivateWording": STAFF | OWN_PEOPLE,
    "ReviewedDocument ReviewedFile ReviewedWording ReviewComment": INSIDERS,
}
_SENDING_A_VERSION = (
    *("form review", "form document_version", "form document_version_edit"),
    *("PublishVersion", "form proposal"),
)
PUBLICATIONS = [
    ((*_SENDING_A_VERSION, "form document_review"), "PrivateDocument PrivateWording", INSIDERS),
    (["form document_review"], "StaffJotting", INSIDERS),
]
_MY_DOCUMENTS = f"SELECT id FROM documents WHERE drafter_id IN ({MY_ORGANISATION})"
OWNED = {
    "document": _MY_DOCUMENTS,
    "review": f"""SELECT review_id FROM titled_document_versions
        WHERE document_id IN ({_MY_DOCUMENTS})""",
}
TABLES = {
    "documents document_reviews": [BY_STAFF],
    "document_versions": [BY_STAFF, Grant(MEMBERS, "document")],
    "review_comments": [BY_STAFF, BY_MEMBERS, Grant(MEMBERS, "review")],
}

TICKS = {
    documents.ConfirmNoComments: """responses WHERE subject_type = 'review'
        AND subject_id = :review_id AND organisation_id IN acting AND answered_at IS NOT NULL""",
    documents.AnswerComment: "review_comments WHERE id = :comment_id AND conclusion = :conclusion",
}


UNCHECKED = ("UndoNoComments",)
"""These change no record in the crawl of cards."""
