"""The buttons of documents.

Those for Edit, Delete, History and files serve every record, and are in `bot.framework.records`.
"""

from __future__ import annotations

from bot.framework.callbacks import Callback
from bot.plugins.documents.models import Conclusion


class ShowDocuments(Callback, tag="docs"):
    pass


class ShowDocument(Callback, tag="doc"):
    document_id: int


class NewDocument(Callback, tag="docn"):
    pass


class ShowVersion(Callback, tag="ver"):
    document_version_id: int


class NewVersion(Callback, tag="vern"):
    document_id: int


class PublishVersion(Callback, tag="verp"):
    document_version_id: int


class PutVersionToBallot(Callback, tag="verb"):
    document_version_id: int


class ShowReview(Callback, tag="rev"):
    review_id: int


class NewReview(Callback, tag="revn"):
    document_version_id: int


class NewDocumentReview(Callback, tag="revdoc"):
    """Add a file and send it round for comments, in one form."""


class CloseReview(Callback, tag="revc"):
    review_id: int


class ConfirmNoComments(Callback, tag="revk"):
    review_id: int
    acting_for: int


class UndoNoComments(Callback, tag="revu"):
    """Take back what staff entered for an organisation."""

    review_id: int
    acting_for: int


class ShowComments(Callback, tag="revcoms"):
    review_id: int


class ShowComment(Callback, tag="com"):
    comment_id: int


class NewComment(Callback, tag="comn"):
    review_id: int
    acting_for: int


class AnswerComment(Callback, tag="coma"):
    """Answer with a conclusion that needs no explanation."""

    comment_id: int
    version: int
    """The comment's revision when it was shown."""
    conclusion: Conclusion


class ExplainAnswer(Callback, tag="come"):
    """Answer with a conclusion that needs an explanation."""

    comment_id: int
    version: int
    conclusion: Conclusion
