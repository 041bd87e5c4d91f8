"""An adopted document and a finished review, which must outlast a new title and a new drafter."""

from __future__ import annotations

from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import FOR
from bot.framework.records.editing import edit_record
from bot.framework.request import Request
from bot.plugins.documents import forms
from bot.plugins.documents.callbacks import PutVersionToBallot
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.support.past.changes import MARK, Change
from tests.support.world import World

CLOSED = {
    "document": None,
    "document_version": lambda _request, version: bool(version.adopted_by_id),
    "review": lambda _request, review: not review.is_open,
    "comment": lambda request, comment: (
        not request.store.use(ReviewRepository).find(comment.review_id).is_open
    ),
}


async def prepare(world: World) -> None:
    """Put the demo's strategy to a ballot, which ends its review, and vote for it."""
    await world.all_trigger({ORGANISERS[0]: PutVersionToBallot(1)})
    await world.presses_keys(ORGANISERS[0], "body-assembly", "form-send-absentee_vote")
    [(ballot_id,)] = await world.rows("SELECT id FROM ballots WHERE subject_kind = 'document'")
    accounts = [each.person for each in load_participants(world.language)]
    people = world.telegram.data.people
    voters = [account for account in accounts if account in people and world.messages(account)]
    await world.all_trigger(dict.fromkeys(voters, CastVote(ballot_id, 0, 0, FOR)))


def _rename(request: Request) -> None:
    for document in request.store.use(DocumentRepository).list_all():
        edit_record(request, document, {forms.TITLE: document.title + MARK})


def _change_drafter(request: Request) -> None:
    drafter_id = request.store.organisations.list_voter_ids()[-1]
    for document in request.store.use(DocumentRepository).list_all():
        edit_record(request, document, {forms.DRAFTER: str(drafter_id)})


CHANGES = {
    "titles of documents": Change(_rename, changes_present=False),
    "drafters of documents": Change(_change_drafter),
}
OF_THE_PRESENT = {"ShowVersion": r"Готов[ия]т .*"}
"""Who drafts the document now."""
