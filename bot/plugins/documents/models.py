"""Documents, their versions, reviews of a version, and the comments made in a review."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum


@dataclass(frozen=True)
class Document:
    """A text that the cluster drafts and adopts, such as its charter. Each file is a version."""

    id: int
    title: str
    drafter_id: int | None
    """The organisation that uploads versions and answers comments; None for the staff."""
    drafter: str | None
    """The drafter's name."""
    cancel_reason: str | None


class VersionStatus(StrEnum):
    """How far a version has got.

    The members are in order, the most advanced first. A document has the most advanced status of
    its versions.
    """

    IN_FORCE = "in_force"
    ON_BALLOT = "on_ballot"
    IN_REVIEW = "in_review"
    SUPERSEDED = "superseded"
    PUBLISHED = "published"
    DRAFT = "draft"
    CANCELLED = "cancelled"


@dataclass(frozen=True)
class DocumentVersion:
    """A file of any format, with the title and drafter of its document."""

    id: int
    document_id: int
    title: str
    """The document's title or, once it is on a ballot or adopted, the one that was voted on."""
    drafter_id: int | None
    drafter: str | None
    edition: int
    """The version's number, from 1."""
    file: str
    """The reference of its file; "" once the version is cancelled."""
    note: str
    uploaded_at: datetime
    is_sent: bool
    """Whether all participants get its own notice."""
    is_public: bool
    """Whether members may read it: it was sent, is reviewed, or a ballot on it has opened."""
    review_id: int | None
    """Its review, unless that is cancelled."""
    is_in_review: bool
    has_ballot: bool
    """Whether a ballot on it has ever opened."""
    is_on_ballot: bool
    """Whether a ballot is open, or has adopted it and awaits a signature."""
    adopted_by_id: int | None
    """The ballot whose final result adopted it."""
    is_outdated: bool
    """Whether a later version was adopted, or its own adoption repealed."""
    cancel_reason: str | None

    @property
    def is_undecided(self) -> bool:
        return not (self.adopted_by_id or self.is_outdated or self.cancel_reason)

    @property
    def status(self) -> VersionStatus:
        if self.cancel_reason:
            status = VersionStatus.CANCELLED
        elif not self.is_public:
            status = VersionStatus.DRAFT
        elif self.is_outdated:
            status = VersionStatus.SUPERSEDED
        elif self.adopted_by_id:
            status = VersionStatus.IN_FORCE
        elif self.is_on_ballot:
            status = VersionStatus.ON_BALLOT
        elif self.is_in_review:
            status = VersionStatus.IN_REVIEW
        else:
            status = VersionStatus.PUBLISHED
        return status


@dataclass(frozen=True)
class UnreadVersion:
    """A version whose text is still to be extracted for the search."""

    id: int
    file: str


@dataclass(frozen=True)
class AdoptedDocument:
    """A version that a final decision adopted."""

    version_id: int
    title: str
    file: str
    """The reference of the adopted file."""
    decision_id: int


@dataclass(frozen=True)
class Review:
    """A request for comments on one version. It takes them until it is closed, even if late."""

    id: int
    version_id: int
    document_id: int
    title: str
    """The version's title. A review that has ended keeps it, and `drafter`, as they were then."""
    edition: int
    drafter_id: int | None
    drafter: str | None
    file: str
    """The reference of the version's file."""
    note: str
    due: date
    """The last local day for comments."""
    asked_ids: tuple[int, ...]
    """The organisations that were asked for comments, without those that left before the close."""
    commenter_ids: tuple[int, ...]
    """The organisations that have comments."""
    is_closed: bool
    cancel_reason: str | None

    @property
    def is_open(self) -> bool:
        return not (self.is_closed or self.cancel_reason)


class Conclusion(StrEnum):
    """The drafter's answer to a comment."""

    ACCEPTED = "accepted"
    NOTED = "noted"
    PARTLY = "partly"
    REJECTED = "rejected"

    @property
    def needs_explanation(self) -> bool:
        return self in {Conclusion.PARTLY, Conclusion.REJECTED}


@dataclass(frozen=True, kw_only=True)
class Comment:
    """What an organisation sent in a review: a text, files or both."""

    id: int = 0
    review_id: int
    organisation_id: int
    organisation: str = ""
    html: str
    """The text, as sanitised Telegram HTML."""
    files: str = ""
    """The references of its files, separated by spaces."""
    is_entered: bool
    """Whether staff entered it for the organisation."""
    conclusion: Conclusion | None = None
    """The drafter's answer."""
    explanation: str = ""
    revision: int = 0
    """How many times it has been answered."""
