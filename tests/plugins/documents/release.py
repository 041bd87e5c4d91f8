"""What this plug-in stores, which a later version must be able to take over."""

from __future__ import annotations

from bot.features.assembly.models import FOR
from bot.framework.forms.questions import YES
from bot.plugins.documents.callbacks import NewDocument, NewVersion, PutVersionToBallot
from tests.support.releases.activity import (
    SECRETARY,
    Activity,
    Answers,
)
from tests.support.samples.word import DOCX_MIME, strategy_file


async def hold_votes(activity: Activity, timing: Answers) -> None:
    version_id = await _add_document(activity, "Положение о взносах")
    adoption = await activity.send_vote(PutVersionToBallot(version_id), timing)
    await activity.vote(adoption, [FOR] * 6)


async def add_records(activity: Activity) -> None:
    version_id = await _add_document(activity, "Положение о площадках")
    await activity.vote(await activity.send_vote(PutVersionToBallot(version_id), {}), [FOR])


async def _add_document(activity: Activity, title: str) -> int:
    """Add a document with two versions, and return the id of the second."""
    await activity.press(NewDocument())
    await activity.world.says(SECRETARY, title)
    await activity.world.sends_file(SECRETARY, f"{title}.docx", strategy_file(), mime=DOCX_MIME)
    await activity.submit_open_form({})
    await activity.press(NewVersion(await activity.find_latest_id("documents")))
    await activity.world.sends_file(SECRETARY, f"{title}.docx", strategy_file(200), mime=DOCX_MIME)
    await activity.submit_open_form({"version_note": "Взнос увеличен", "version_send": YES})
    await activity.settle()
    return await activity.find_latest_id("document_versions")
