"""Voting: who may vote for an organisation, and when a vote may still be changed."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from bot.ballots.overview.rules import Ballot, check_is_open
from bot.people.organisations.rules import (
    Authority,
    Organisation,
    OrganisationStatus,
    check_acts,
    is_in_force,
)
from bot.refusal import Refusal

MAY_CHANGE = True
"""Whether a vote may be changed until the closing, in the ballots that are prepared from now on."""


class Ground(StrEnum):
    """By what an organiser knows the vote that they enter for an organisation."""

    HAND = "hand"
    PAPER = "paper"
    PHONE = "phone"


@dataclass(frozen=True)
class Vote:
    """One vote; votes are numbered as they were committed, and none is ever overwritten.

    `ref` is whoever voted, by the name that outlives the person's own data; `version` counts the
    votes of the organisation in this ballot. `ground` is that of a vote which an organiser entered,
    "" for one that a representative cast.
    """

    id: int
    organisation_id: int
    choice: str
    ref: str
    at: datetime
    version: int = 1
    ground: str = ""

    @property
    def is_entered(self) -> bool:
        return self.ground != ""


@dataclass(frozen=True)
class OwnVote:
    """A vote as the person finds it who cast it."""

    ballot_id: int
    organisation: str
    choice: str
    at: datetime


@dataclass(frozen=True)
class Voter:
    """An organisation that somebody would vote for, and by what authority, at this moment.

    `checked_in` matters only at a meeting.
    """

    organisation: Organisation
    authority: Authority
    on_roll: bool
    checked_in: bool = False


class Change(StrEnum):
    """What a vote is to the organisation's earlier one; REPEATED needs no new row."""

    FIRST = "first"
    CHANGED = "changed"
    CHANGED_BY_COLLEAGUE = "changed_by_colleague"
    REPEATED = "repeated"


_SAYS_A_VOTE = re.compile(
    r"(?:(?:я|мы|голосу\w+|наш голос|i|we|vote)\W+)*"
    r"(?:за|против|воздерж\w+|for|against|abstain)\W*",
    re.IGNORECASE,
)


def says_a_vote(text: str) -> bool:
    """Tell whether loose words are nothing but a vote: «за», «Мы против!»."""
    return _SAYS_A_VOTE.fullmatch(text.strip()) is not None


def check_may_vote(ballot: Ballot, voter: Voter | None, *, now: datetime, today: date) -> None:
    """Refuse whoever may not vote at this moment, and say why.

    `voter` is None for anyone who represents no participant; `today` is the day in the cluster's
    zone.
    """
    check_is_open(ballot, now)
    if voter is None:
        raise Refusal("ballot-for-participants")
    _check_has_vote(voter)
    check_may_act(voter, today)
    if ballot.meeting_id is not None and not voter.checked_in:
        raise Refusal("ballot-not-checked-in", name=voter.organisation.particulars.short_name)


def check_may_act(voter: Voter, today: date) -> None:
    """Refuse before the registration at a meeting, which would mend nothing here."""
    check_acts(voter.authority)
    if not is_in_force(voter.authority, today):
        name, until = voter.organisation.particulars.short_name, voter.authority.valid_until
        raise Refusal("ballot-authority-expired", name=name, until=until)


def _check_has_vote(voter: Voter) -> None:
    status, name = voter.organisation.status, voter.organisation.particulars.short_name
    if status is not OrganisationStatus.CONFIRMED:
        raise Refusal(f"ballot-organisation-{status}", name=name)
    if not voter.on_roll and not voter.organisation.votes:
        raise Refusal("ballot-observer", name=name)
    if not voter.on_roll:
        raise Refusal("ballot-not-on-roll", name=name)


def check_may_choose(ballot: Ballot, choice: str, *, earlier: Vote | None, ref: str) -> Change:
    """Return what this vote of `ref` is to the organisation's `earlier` one.

    Refuse a choice that the ballot does not offer, and a change where votes are final.
    """
    if choice not in ballot.choices:
        raise Refusal("ballot-no-such-choice")
    if earlier is None:
        return Change.FIRST
    if earlier.choice == choice and not earlier.is_entered:
        return Change.REPEATED
    if not ballot.may_change:
        raise Refusal("ballot-vote-is-final")
    return Change.CHANGED if earlier.ref == ref else Change.CHANGED_BY_COLLEAGUE
