"""The cluster's profile, and what the dossier can lack."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class ClusterType(StrEnum):
    """The official track on which a cluster is formalised."""

    INDUSTRIAL = "industrial"
    """Federal Law 488-FZ and Government decree 779."""
    INNOVATIVE = "innovative"
    REGIONAL = "regional"
    """Entered in a region's register of clusters."""


@dataclass(frozen=True)
class ClusterProfile:
    """What organisers state about the cluster. The field names are those of table columns."""

    cluster_type: ClusterType | None = None
    specialisation: str | None = None
    legal_form: str | None = None
    """As staff name it. The general assembly's decision on it comes first."""
    specialised_organisation: str | None = None
    """The name of the legal entity that runs the cluster."""
    registration_number: str | None = None
    """Its OGRN or foreign equivalent; None until it is registered."""
    addressee: str | None = None
    """The authority that the dossier's title page is addressed to."""
    about: str | None = None
    """The paragraph that opens the dossier's summary."""
    proposals: str | None = None
    """What the cluster asks of the addressee. It closes the summary."""
    signer_post: str | None = None
    """The post of the person who signs the dossier."""
    signer_name: str | None = None


class GapKind(StrEnum):
    """What the dossier can lack, the most important first. Buttons carry the values."""

    PARTICIPANTS = "participants"
    MINUTES = "minutes"
    FILES = "files"
    DOCUMENTS = "documents"
    """A document went round for comments or is on a ballot, and so is not annexed yet."""
    LETTERHEAD = "letterhead"
    TEXTS = "texts"
    SIGNER = "signer"
    REGISTRATION = "registration"
    """The registered organisation lacks its name or its number."""
    INN = "inn"
    ROLE = "role"
    FULL_NAME = "full-name"
    ROAD_MAP = "road-map"
    LATE_MILESTONES = "late"
    LINKS = "links"
    UNCONFIRMED_LINKS = "unconfirmed"
    TOTALS = "totals"
    """A printed column has too few values for a total."""
    VALUES = "values"
    """A printed column lacks the values of some voters."""
    CONTRACTS = "contracts"
    """Something is typed as a link's contract, but nobody has said whether it is signed."""
    ADDRESS = "address"


@dataclass(frozen=True)
class MinutesScan:
    """The scan of a meeting's signed minutes."""

    meeting_id: int
    title: str
    """That of the meeting."""
    files: str
    """The references of its files, separated by spaces."""
