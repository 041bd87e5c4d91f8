"""What the journal says about a ballot, and how typed tracking codes are recognised."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import StrEnum
from hashlib import sha256
from typing import Any

COMMITMENT_SUFFIX = "_sha256"
"""A journal detail "<part>_sha256" commits to that part of a ballot, until a later one does."""

_CHECK_IN_ACTIONS = {"organisation registered", "registration withdrawn", "attendance corrected"}
_ANSWERS = {"entry confirmed": "confirmed", "entry disputed": "disputed"}
_LOOKALIKES = str.maketrans("OILАВСЕНКМОРТХУ–—‑", "011ABCEHKM0PTXY---")
_CODE_CHARS = 12
_GROUP = "([0-9A-HJKMNP-TV-Z]{4})"
_WHOLE_CODE = re.compile(_GROUP * 3)
_CODE_IN_TEXT = re.compile(rf"\b{_GROUP}-{_GROUP}-{_GROUP}\b")


class VoidReason(StrEnum):
    """Why a ballot ended without a result."""

    MISMATCH = "mismatch"
    DISPUTE = "dispute"
    RESTORE = "restore"


@dataclass(frozen=True)
class JournalEntry:
    number: int
    at: datetime
    action: str
    details: Mapping[str, Any]
    actor_ref: str


@dataclass(frozen=True)
class StoredEntry:
    """A staff entry exactly as it is stored, for comparison with the journal."""

    id: int
    organisation_id: int
    kind: str
    meeting_id: int | None
    ballot_id: int | None
    vote_id: int | None
    author_id: int
    at: datetime
    was_notified: int
    state: str
    answered_by_ref: str | None

    @property
    def commitment(self) -> str:
        """The digest of the fields that never change."""
        subject = [self.organisation_id, self.kind, self.meeting_id, self.vote_id]
        return digest([*subject, self.author_id, self.at, self.was_notified])

    @property
    def journal_details(self) -> dict[str, str | int | None]:
        """The details that identify it in each journal entry about it."""
        subject = {"ballot": self.ballot_id} if self.ballot_id else {"meeting": self.meeting_id}
        return {
            **subject,
            "entry": self.id,
            "organisation": self.organisation_id,
            "kind": self.kind,
        }


@dataclass
class JournalledBallot:
    """The state in which the journal's entries leave a ballot."""

    opening: JournalEntry | None = None
    """None for a poll, and for a ballot that is not opened or was withdrawn."""
    extended_until: datetime | None = None
    votes: dict[tuple[int, int], tuple[str | None, str]] = field(default_factory=dict)
    """(organisation id, version) -> (commitment, source). A secret vote has no commitment."""
    commitments: dict[str, str] = field(default_factory=dict)
    """The latest `digest` of each part."""
    verdict: str = ""
    is_stopped: bool = False
    is_void: bool = False

    @property
    def is_final(self) -> bool:
        return self.is_void or self.commitments["final"] != digest(None)


def digest(value: object) -> str:
    """Return the hex SHA-256 of JSON data, which may also contain aware datetimes."""
    text = json.dumps(value, sort_keys=True, default=lambda at: at.astimezone(UTC).isoformat())
    return sha256(text.encode()).hexdigest()


def replay_ballot(entries: Iterable[JournalEntry]) -> JournalledBallot:
    """Apply the entries about one ballot, oldest first."""
    initially_empty = ("closing", "paper", "decision", "wording", "final")
    state = JournalledBallot(commitments=dict.fromkeys(initially_empty, digest(None)))
    for entry in entries:
        details = entry.details
        match entry.action:
            case "ballot opened" if details.get("number"):
                state.opening = entry
            case "ballot taken back":
                state.opening = state.extended_until = None
            case "ballot extended":
                state.extended_until = datetime.fromisoformat(details["until"])
            case "vote" | "vote entered":
                vote = details.get("commitment"), details.get("ground", "")
                state.votes[details["organisation"], details["version"]] = vote
            case "ballot closed":
                state.commitments["closing"] = digest(entry.at)
            case "ballot counted":
                state.verdict = details["verdict"]
        state.is_stopped |= entry.action == "ballot stopped"
        state.is_void |= entry.action == "ballot voided"
        state.commitments |= {
            name.removesuffix(COMMITMENT_SUFFIX): value
            for name, value in details.items()
            if name.endswith(COMMITMENT_SUFFIX)
        }
    return state


def select_attendance(entries: Iterable[JournalEntry]) -> list[JournalEntry]:
    """Return a meeting's check-ins and removals, and what is journalled of those made by staff."""
    actions = {*_CHECK_IN_ACTIONS, "entry made", *_ANSWERS}
    return [entry for entry in entries if entry.action in actions]


def match_staff_entries(stored: Iterable[StoredEntry], entries: Sequence[JournalEntry]) -> bool:
    """Return whether exactly these staff entries were journalled, each with its latest answer."""
    commitments = {
        entry.details["entry"]: entry.details["commitment"]
        for entry in entries
        if entry.action == "entry made"
    }
    answers = {
        entry.details["entry"]: (_ANSWERS[entry.action], entry.actor_ref)
        for entry in entries
        if entry.action in _ANSWERS
    }
    return {row.id: (row.commitment, row.state, row.answered_by_ref) for row in stored} == {
        id_: (commitment, *answers.get(id_, ("open", None)))
        for id_, commitment in commitments.items()
    }


def replay_attendance(entries: Sequence[JournalEntry], at: datetime) -> set[int]:
    """Return the organisations that were checked in at a time."""
    check_ins = [entry for entry in entries if entry.action in _CHECK_IN_ACTIONS]
    last = {entry.details["organisation"]: entry for entry in check_ins if entry.at <= at}
    return {
        organisation_id
        for organisation_id, entry in last.items()
        if entry.action != "registration withdrawn" and entry.details.get("was") != "away"
    }


def find_tracking_code(text: str) -> str:
    """Return what could be a tracking code, in its printed form, or "".

    Case and look-alike letters are forgiven; so are dashes and spaces if the text is only a code.
    """
    text = text.upper().translate(_LOOKALIKES)
    match = _WHOLE_CODE.fullmatch(re.sub(r"[\W_]", "", text)) or _CODE_IN_TEXT.search(text)
    return "-".join(match.groups()) if match else ""


def looks_like_only_a_code(text: str) -> bool:
    """Tell a mistyped or unknown code from a word, a number or a short phrase."""
    is_one_code = re.fullmatch(r"\w{4}([-\s]?)\w{4}\1\w{4}", text.strip()) is not None
    return is_one_code and any(map(str.isdigit, text)) and any(map(str.isalpha, text))


def mask_tracking_codes(text: str, load_codes: Callable[[], Container[str]]) -> str:
    """Replace each of the codes with an ellipsis, whatever its case, look-alikes and separators.

    `load_codes` returns them without dashes, and is called only if the text could hold one.
    """
    positions = [index for index, char in enumerate(text) if char.isalnum()]
    folded = "".join(text[index].upper()[0] for index in positions).translate(_LOOKALIKES)
    if not _WHOLE_CODE.search(folded):
        return text
    codes, chars = load_codes(), list(text)
    for start in range(len(folded) - _CODE_CHARS + 1):
        if folded[start : start + _CODE_CHARS] in codes:
            first, last = positions[start], positions[start + _CODE_CHARS - 1]
            chars[first : last + 1] = ["…", *[""] * (last - first)]
    return "".join(chars)
