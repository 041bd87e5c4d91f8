"""The documents of a past year."""

from __future__ import annotations

from bot.framework.request import Request
from tests.support.years import Texts, insert

VERSIONS_PER_DOCUMENT = 3
DOCUMENT_SENTENCES = 300
"""About 15 pages."""


def _add_document(request: Request, texts: Texts) -> None:
    document_id = insert(request, "documents", title=texts.sentence(4))
    for edition in range(1, VERSIONS_PER_DOCUMENT + 1):
        insert(
            request,
            "document_versions",
            document_id=document_id,
            edition=edition,
            file=f"document:past-{document_id}-{edition}",
            note=texts.sentence(),
            uploaded_at=request.now,
            is_sent=1,
            is_read=1,
            text=texts.paragraphs(DOCUMENT_SENTENCES),
        )


EACH_YEAR = [(8, _add_document)]
