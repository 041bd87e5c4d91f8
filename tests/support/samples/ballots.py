"""A ballot, its voters and their votes, from which the tests of ballots start."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.ballots.overview.rules import (
    Ballot,
    BallotKind,
    DecisionClass,
    Option,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.voting.rules import Vote, Voter
from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)

ZONE = ZoneInfo("Asia/Novosibirsk")
OPENING = datetime(2016, 10, 10, 9, 0, tzinfo=ZONE)
CLOSING = datetime(2016, 10, 14, 18, 0, tzinfo=ZONE)
NOON = datetime(2016, 10, 11, 12, 0, tzinfo=ZONE)
TODAY = NOON.date()
MOMENT = timedelta(microseconds=1)

PROPOSAL = Ballot(
    id=11,
    number=7,
    title="Соглашение об участии",
    question="Согласовать проект соглашения об участии в кластере?",
    kind=BallotKind.FOR_AGAINST,
    options=(),
    terms=VotingTerms(
        QuorumRule.GTE_HALF, Threshold.MAJORITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
    ),
    opens_at=OPENING,
    closes_at=CLOSING,
    may_change=True,
)
FORMS = (Option("association", "Ассоциация"), Option("ano", "АНО"), Option("ooo", "ООО"))
WHICH_FORM = replace(PROPOSAL, kind=BallotKind.SINGLE_CHOICE, options=FORMS)
AT_MEETING = replace(PROPOSAL, meeting_id=3, opens_at=None, closes_at=None)


def organisation(id_: int = 5, **changes: object) -> Organisation:
    particulars = OrganisationDetails(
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
    known = {
        "id": id_,
        "details": particulars,
        "votes": True,
        "status": OrganisationStatus.CONFIRMED,
    }
    return Organisation(**(known | changes))


def proxy(until: date, number: str = "7") -> Authority:
    return Authority(Basis.PROXY, number=number, issued=date(2016, 6, 27), valid_until=until)


VOTER = Voter(organisation(), Authority(Basis.HEAD), on_roll=True)


def vote(id_: int, choice: str, *, of: int = 5, at: datetime = NOON, ref: str = "p-chair") -> Vote:
    return Vote(id_, of, choice, ref, at)
