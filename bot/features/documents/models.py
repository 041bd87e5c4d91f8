"""Documents, their versions, reviews of a version, and the comments made in a review."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from bot.features.documents.word.rules import Readability


@dataclass(frozen=True)
class Document:
    id: int
    title: str
    drafter_id: int | None
    """The organisation that uploads versions and answers comments; None for the staff."""
    drafter: str | None
    cancel_reason: str | None


class VersionStatus(StrEnum):
    """The most advanced first. A document has the most advanced status of its versions."""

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
    drafter_id: int | None
    drafter: str | None
    edition: int
    """The version's number, from 1."""
    file: str
    """The reference; "" once it is cancelled."""
    note: str
    uploaded_at: datetime
    is_sent: bool
    """Whether all participants get its own notice."""
    is_public: bool
    """Whether members may read it: it was sent, is reviewed, or a ballot on it has opened."""
    readability: Readability | None
    """None while it waits to be read."""
    compared_id: int | None
    """The version that its stored changes are from."""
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
        conditions = {
            VersionStatus.CANCELLED: self.cancel_reason,
            VersionStatus.DRAFT: not self.is_public,
            VersionStatus.SUPERSEDED: self.is_outdated,
            VersionStatus.IN_FORCE: self.adopted_by_id,
            VersionStatus.ON_BALLOT: self.is_on_ballot,
            VersionStatus.IN_REVIEW: self.is_in_review,
        }
        return next((each for each in conditions if conditions[each]), VersionStatus.PUBLISHED)


@dataclass(frozen=True)
class AdoptedDocument:
    """A version that a final decision adopted."""

    title: str
    file: str
    """The reference."""
    decision_number: int
    decided_on: date
    is_in_force: bool
    """False once a later version is adopted or the decision is repealed."""


@dataclass(frozen=True)
class Review:
    """A request for comments on one version. It takes them until it is closed, even if late."""

    id: int
    version_id: int
    document_id: int
    title: str
    edition: int
    drafter_id: int | None
    drafter: str | None
    file: str
    """The reference of the version's file."""
    has_earlier: bool
    """Whether members may read an earlier version, to compare this one with."""
    note: str
    due: date
    """The last local day for comments."""
    asked_ids: tuple[int, ...]
    commenter_ids: tuple[int, ...]
    """The organisations that have comments."""
    is_closed: bool
    cancel_reason: str | None

    @property
    def is_open(self) -> bool:
        return not (self.is_closed or self.cancel_reason)


class Conclusion(StrEnum):
    ACCEPTED = "accepted"
    NOTED = "noted"
    PARTLY = "partly"
    REJECTED = "rejected"

    @property
    def needs_explanation(self) -> bool:
        return self in {Conclusion.PARTLY, Conclusion.REJECTED}


@dataclass(frozen=True, kw_only=True)
class Comment:
    """What an organisation sent (a text, files or both), or one remark found in such a file."""

    id: int = 0
    review_id: int
    organisation_id: int
    organisation: str = ""
    html: str
    """Sanitised Telegram HTML. For a change it is the new wording."""
    files: str = ""
    """References, separated by spaces."""
    is_entered: bool
    """Whether staff entered it for the organisation."""
    is_read: bool = True
    """False while its files wait to be searched for remarks."""
    is_cut: bool = False
    """Whether its files have more remarks, or longer ones, than were listed."""
    source_id: int | None = None
    """The comment in whose file it was found."""
    section: str = ""
    """The heading above it in the reviewed version; "" for a general comment."""
    section_index: int | None = None
    quotation: str = ""
    """The passage commented on or, for a change, the old wording."""
    is_change: bool = False
    is_only_source: bool = False
    """It has no text, and the remarks found in its files stand for it."""
    conclusion: Conclusion | None = None
    """The drafter's answer."""
    explanation: str = ""
    revision: int = 0
    """How many times it has been answered."""
