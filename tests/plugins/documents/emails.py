"""Causes the kinds of email of this plug-in that the demo has not sent."""

from __future__ import annotations

from bot.framework.request import Request
from bot.plugins.documents import handlers as documents
from tests.support.email_samples import load_latest, queue_message


def _upload_draft(request: Request) -> None:
    version_id = load_latest(request, "review").version_id
    version = documents.VERSION.get(request, version_id)
    queue_message(request, documents.upload_notice(version), documents.UPLOADED, version)


STEPS = [_upload_draft]

WITHOUT_REVIEW = {
    "review news": "One fixed line that points to the comments, and quotes none.",
    "version uploaded": "It goes only to staff, and the drafter's form says so.",
}
