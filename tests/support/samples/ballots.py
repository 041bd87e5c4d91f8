"""Sample ballots, voters and votes for unit tests."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.ballots.overview.rules import Ballot, BallotKind, Choice, Option
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.quorum_and_counting.rules import Outcome, outcome_from_choices
from bot.ballots.voting.rules import Vote, Voter
from bot.people.models import (
    Authority,
    Basis,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)

ZONE = ZoneInfo("Asia/Novosibirsk")
OPENS_AT = datetime(2016, 10, 10, 9, 0, tzinfo=ZONE)
CLOSES_AT = datetime(2016, 10, 14, 18, 0, tzinfo=ZONE)
NOON = datetime(2016, 10, 11, 12, 0, tzinfo=ZONE)
TODAY = NOON.date()
MICROSECOND = timedelta(microseconds=1)

FOR_AGAINST_BALLOT = Ballot(
    id=11,
    number=7,
    title="Соглашение об участии",
    question="Согласовать проект соглашения об участии в кластере?",
    kind=BallotKind.FOR_AGAINST,
    options=(),
    terms=VotingTerms(
        QuorumRule.GTE_HALF, Threshold.MAJORITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
    ),
    opens_at=OPENS_AT,
    closes_at=CLOSES_AT,
    may_change=True,
)
LEGAL_FORM_OPTIONS = (
    Option("association", "Ассоциация"),
    Option("ano", "АНО"),
    Option("ooo", "ООО"),
)
SINGLE_CHOICE_BALLOT = replace(
    FOR_AGAINST_BALLOT, kind=BallotKind.SINGLE_CHOICE, options=LEGAL_FORM_OPTIONS
)
MEETING_BALLOT = replace(FOR_AGAINST_BALLOT, meeting_id=3, opens_at=None, closes_at=None)


def make_organisation(id_: int = 5, **overrides: object) -> Organisation:
    details = OrganisationDetails(
        inn="5499000018",
        ogrn="1165499000017",
        kpp="549901001",
        full_name="Общество с ограниченной ответственностью «Ромашка»",
        short_name="ООО «Ромашка»",
        legal_form="ooo",
        cluster_role="supplier",
        specialisation="Корпуса приборов",
        offers="",
        needs="",
        address="Новосибирск",
    )
    defaults = {
        "id": id_,
        "details": details,
        "status": OrganisationStatus.VOTES,
    }
    return Organisation(**(defaults | overrides))


def make_power_of_attorney(until: date, number: str = "7") -> Authority:
    return Authority(
        Basis.POWER_OF_ATTORNEY, number=number, issued=date(2016, 6, 27), valid_until=until
    )


VOTER = Voter(make_organisation(), Authority(Basis.HEAD), on_roll=True)


def make_vote(
    id_: int, choice: str, *, organisation_id: int = 5, at: datetime = NOON, ref: str = "p-chair"
) -> Vote:
    return Vote(id_, organisation_id, choice, ref, at)


def outcome_from_tallies(
    kind: BallotKind,
    terms: VotingTerms,
    tallies: Mapping[str, int],
    *,
    eligible: int,
    took_part: int,
) -> Outcome:
    """Count a motion, or a single choice among the keys of `tallies`."""
    options = tuple(Option(key, key) for key in tallies if key not in tuple(Choice))
    ballot = replace(FOR_AGAINST_BALLOT, kind=kind, terms=terms, options=options)
    return outcome_from_choices(ballot, tallies, eligible=eligible, took_part=took_part)
