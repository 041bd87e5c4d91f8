"""Who may vote for an organisation, and when a vote may be changed."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import StrEnum
from hashlib import sha256
from string import ascii_uppercase

from bot.ballots.overview.rules import Ballot, BallotKind, Choice, check_is_open
from bot.people.models import Authority, Listing, Organisation
from bot.people.organisations.rules import check_not_contact
from bot.refusal import Refusal

UNDISCLOSED_CHOICE = "secret"
"""Stored with the voter in place of the choice in a secret ballot."""

_CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
"""Crockford's Base32, which has no letters that look like digits."""
_TYPED_VOTE = re.compile(
    r"(?:(?:я|мы|голосу\w+|наш голос|i|we|vote)\W+)*"
    r"(?:за|против|воздерж\w+|for|against|abstain)\W*",
    re.IGNORECASE,
)


class VoteSource(StrEnum):
    """Why a vote is not the organisation's own: mostly, how the staff who entered it got it."""

    HAND = "hand"
    PAPER = "paper"
    PHONE = "phone"
    EXPIRED_POWER = "expired"
    """Pressed by a representative whose power of attorney had ended."""


@dataclass(frozen=True)
class Vote:
    """An organisation's vote. A change adds a new vote; ids follow commit order."""

    id: int
    organisation_id: int
    choice: str
    ref: str
    """Who cast or entered the vote, as a reference that survives erasure of personal data."""
    at: datetime
    version: int = 1
    """Counts the organisation's votes in this ballot, from 1."""
    manual_source: str = ""
    """A `VoteSource` value if staff entered the vote; "" if a representative cast it."""
    tracking_code: str | None = None
    """Identifies the vote in the published file. Stored with the vote only in an open ballot."""
    salt: str | None = None
    """Keeps readers of the journal from guessing the choice behind `vote_commitment`."""

    @property
    def is_manual(self) -> bool:
        """Whether staff entered the vote on the organisation's behalf."""
        return self.manual_source != ""


@dataclass(frozen=True)
class Voter:
    """An organisation and the authority of the person who wants to vote for it."""

    organisation: Organisation
    authority: Authority
    on_roll: bool
    checked_in: bool = False
    """Relevant only to ballots at a meeting."""
    is_meeting_past: bool = False
    """Whether those who are absent can no longer check in."""


class VoteChange(StrEnum):
    """How a vote relates to the organisation's previous one. REPEATED is not saved."""

    FIRST = "first"
    CHANGED = "changed"
    CHANGED_BY_COLLEAGUE = "changed_by_colleague"
    REPEATED = "repeated"


def make_tracking_code(random_hex: str) -> str:
    """Turn 60 random bits into a code such as "7KQ2-M9XD-04TB"."""
    bits = int(random_hex, 16)
    code = "".join(_CODE_ALPHABET[bits >> shift & 31] for shift in range(0, 60, 5))
    return f"{code[:4]}-{code[4:8]}-{code[8:]}"


def vote_commitment(ballot_id: int, vote: Vote) -> str:
    """Return the salted hex SHA-256 by which the journal commits to an open vote."""
    voter = [ballot_id, vote.organisation_id, vote.version, vote.ref, vote.manual_source]
    content = [vote.choice, vote.tracking_code, vote.at.astimezone(UTC).isoformat()]
    return sha256(json.dumps([vote.salt, *voter, *content]).encode()).hexdigest()


def selected_keys(ballot: Ballot, choice: str) -> tuple[str, ...]:
    """Return the keys from `Ballot.choices` that a valid choice names, a ranking's best first.

    Where `Ballot.has_selection`, a choice other than abstention is a letter for each option, so
    that twenty fit into a button: "CA" is the third option and the first. Otherwise it is the key.
    """
    if not ballot.has_selection or choice == Choice.ABSTAIN:
        return (choice,)
    return tuple(ballot.options[ascii_uppercase.index(letter)].key for letter in choice)


def choice_from_keys(ballot: Ballot, keys: Iterable[str]) -> str:
    """Invert `selected_keys`. Marks are sorted, so that their order reveals nothing.

    Raises:
        ValueError: If a key is not in `Ballot.choices`.
    """
    keys = list(keys)
    letters = [ascii_uppercase[ballot.choices.index(key)] for key in keys]
    if not ballot.has_selection or keys == [Choice.ABSTAIN]:
        return "".join(keys)
    return "".join(letters if ballot.kind is BallotKind.RANKED else sorted(letters))


def check_is_valid_choice(ballot: Ballot, choice: str) -> None:
    """Raise Refusal unless the choice is one that `choice_from_keys` gives for a valid vote."""
    if not ballot.has_selection or choice == Choice.ABSTAIN:
        if choice not in ballot.choices:
            raise Refusal("ballot-no-such-choice")
        return
    if not choice:
        raise Refusal("ballot-nothing-marked")
    offered = set(choice) & set(ascii_uppercase[: len(ballot.options)])
    is_in_order = ballot.kind is BallotKind.RANKED or list(choice) == sorted(choice)
    if len(offered) < len(choice) or not is_in_order:
        raise Refusal("ballot-no-such-choice")
    if len(choice) > ballot.max_marks:
        raise Refusal("ballot-too-many-marks", most=ballot.max_marks)


def accept_marks(ballot: Ballot, marks: str) -> str:
    """Turn letters in the order of pressing into a choice, without any beyond the limit.

    Returns "" for no marks. Raises Refusal if a letter is repeated or names no option.
    """
    counted = marks[: ballot.max_marks]
    choice = counted if ballot.kind is BallotKind.RANKED else "".join(sorted(counted))
    if choice:
        check_is_valid_choice(ballot, choice)
    return choice


def is_typed_vote(text: str) -> bool:
    """Return whether the whole text is just a vote, such as «за» or "We vote against!"."""
    return _TYPED_VOTE.fullmatch(text.strip()) is not None


def check_may_vote(ballot: Ballot, voter: Voter | None, *, now: datetime) -> None:
    """Raise Refusal unless the ballot is open and this voter may vote in it.

    The organisation must be confirmed, on the roll and, at a meeting, checked in. Voting there ends
    with self check-in, or staff could choose the voters. The person's authority is checked before
    the check-in, since checking in would not fix it.

    Args:
        voter: None if the person represents no participant.
    """
    check_is_open(ballot, now)
    if voter is None:
        raise Refusal("ballot-for-participants")
    _check_organisation_may_vote(voter)
    if voter.is_meeting_past:
        raise Refusal("ballot-meeting-past")
    check_not_contact(voter.authority)
    if ballot.meeting_id is not None and not voter.checked_in:
        raise Refusal("ballot-not-checked-in", name=voter.organisation.details.short_name)
    if ballot.is_on_paper:
        raise Refusal("ballot-take-paper")


def check_is_not_secret(ballot: Ballot) -> None:
    """Raise Refusal if staff may not enter votes for organisations in this ballot."""
    if ballot.is_secret:
        raise Refusal("ballot-secret-no-entry")


def reads_like_secret_vote(ballot: Ballot, text: str) -> bool:
    """Return whether storing a text would tell how its author votes in this ballot."""
    titles = {option.title.casefold() for option in ballot.options}
    is_choice = is_typed_vote(text) or text.strip(" .!«»").casefold() in titles
    return ballot.is_secret and is_choice


def check_is_participant(organisation: Organisation) -> None:
    """Raise Refusal if the organisation has left, or was merged or deleted."""
    if not organisation.is_participant:
        name = organisation.details.short_name
        raise Refusal("ballot-organisation-former", name=name)


def _check_organisation_may_vote(voter: Voter) -> None:
    check_is_participant(voter.organisation)
    name = voter.organisation.details.short_name
    if not voter.on_roll and not voter.organisation.votes:
        raise Refusal("ballot-observer", name=name)
    if not voter.on_roll:
        raise Refusal("ballot-not-on-roll", name=name)


def check_choice(
    ballot: Ballot, choice: str, *, previous: Vote | None, ref: str, source: str = ""
) -> VoteChange:
    """Validate a choice by the person `ref` and classify it against the previous vote.

    Args:
        source: `VoteSource.EXPIRED_POWER` if their power of attorney has ended, else "".

    Raises:
        Refusal: If the ballot does not offer the choice, or it would change a final vote.
    """
    check_is_valid_choice(ballot, choice)
    if previous is None:
        return VoteChange.FIRST
    if previous.choice == choice and previous.manual_source == source:
        return VoteChange.REPEATED
    if not ballot.may_change and previous.manual_source in {"", source}:
        raise Refusal("ballot-vote-is-final")
    return VoteChange.CHANGED if previous.ref == ref else VoteChange.CHANGED_BY_COLLEAGUE


@dataclass(frozen=True)
class BallotSeat:
    """One of the user's organisations in a ballot, with its current vote."""

    organisation: Organisation
    vote: Vote | None
    refusal: Refusal | None
    """Why the user cannot vote for the organisation now; None if they can."""
    representatives: Sequence[Listing] = ()
    """All the organisation's people, if the user can vote."""
    source: str = ""
    """The `Vote.manual_source` that the user's vote would get."""

    @property
    def name(self) -> str:
        return self.organisation.details.short_name
