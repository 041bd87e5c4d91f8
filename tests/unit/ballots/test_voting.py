"""Who may vote, until when, and when a vote may be changed."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.ballots.overview.rules import is_open_at
from bot.ballots.voting.rules import VoteChange, check_choice, check_may_vote, is_typed_vote
from bot.people.models import Basis, OrganisationStatus
from bot.refusal import Refusal
from bot.ui.i18n import Language, Translator, refusal_text
from tests.support.samples.ballots import (
    CLOSES_AT,
    FOR_AGAINST_BALLOT,
    MEETING_BALLOT,
    MICROSECOND,
    NOON,
    OPENS_AT,
    SINGLE_CHOICE_BALLOT,
    VOTER,
    ZONE,
    make_organisation,
    make_vote,
)

ONE_SECOND = timedelta(seconds=1)
TEXTS = Translator(ZONE)


def catch_vote_refusal(ballot, voter, now=NOON) -> Refusal:
    with pytest.raises(Refusal) as refusal:
        check_may_vote(ballot, voter, now=now)
    return refusal.value


# Voting period


def test_ballot_closed_early_accepts_no_votes():
    closed = replace(FOR_AGAINST_BALLOT, closed_at=NOON)

    assert not is_open_at(closed, NOON)
    assert catch_vote_refusal(closed, VOTER).details == {"at": NOON}


def test_meeting_ballot_waits_for_its_item_and_has_no_deadline():
    opened = replace(MEETING_BALLOT, opens_at=NOON)

    assert not is_open_at(MEETING_BALLOT, NOON)
    assert is_open_at(opened, NOON + timedelta(days=30))
    assert catch_vote_refusal(MEETING_BALLOT, VOTER).key == "ballot-awaits-item"


def test_early_vote_is_refused_with_the_opening_time():
    refusal = catch_vote_refusal(FOR_AGAINST_BALLOT, VOTER, now=OPENS_AT - MICROSECOND)

    assert (refusal.key, refusal.details) == ("ballot-not-open-yet", {"at": OPENS_AT})


def test_late_closing_job_does_not_move_the_closing_time():
    late = replace(FOR_AGAINST_BALLOT, closed_at=CLOSES_AT + timedelta(hours=5))
    refusal = catch_vote_refusal(late, VOTER, now=CLOSES_AT + timedelta(hours=6))

    assert (refusal.key, refusal.details) == ("ballot-closed", {"at": CLOSES_AT})


# Eligibility


def test_a_confirmed_organisation_on_the_roll_votes():
    check_may_vote(FOR_AGAINST_BALLOT, VOTER, now=NOON)


def test_person_without_an_organisation_cannot_vote():
    assert catch_vote_refusal(FOR_AGAINST_BALLOT, None).key == "ballot-for-participants"


@pytest.mark.parametrize("status", [OrganisationStatus.FORMER])
def test_organisation_on_the_roll_cannot_vote_once_it_has_left(
    status: OrganisationStatus,
):
    former_member = replace(VOTER, organisation=make_organisation(status=status))

    assert (
        catch_vote_refusal(FOR_AGAINST_BALLOT, former_member).key == f"ballot-organisation-{status}"
    )


def test_an_observer_does_not_vote():
    observer = replace(
        VOTER, organisation=make_organisation(status=OrganisationStatus.OBSERVES), on_roll=False
    )

    assert catch_vote_refusal(FOR_AGAINST_BALLOT, observer).key == "ballot-observer"


def test_becoming_an_observer_after_the_opening_keeps_the_vote():
    observer = replace(VOTER, organisation=make_organisation(status=OrganisationStatus.OBSERVES))

    check_may_vote(FOR_AGAINST_BALLOT, observer, now=NOON)


def test_organisation_confirmed_after_the_opening_cannot_vote():
    assert (
        catch_vote_refusal(FOR_AGAINST_BALLOT, replace(VOTER, on_roll=False)).key
        == "ballot-not-on-roll"
    )


def test_voting_at_a_meeting_requires_check_in():
    opened = replace(MEETING_BALLOT, opens_at=NOON)
    check_may_vote(opened, replace(VOTER, checked_in=True), now=NOON)

    assert catch_vote_refusal(opened, VOTER).key == "ballot-not-checked-in"
    late = replace(VOTER, checked_in=True, is_meeting_past=True)
    assert catch_vote_refusal(opened, late).key == "ballot-meeting-past"
    expired = replace(late.authority, basis=Basis.POWER_OF_ATTORNEY, valid_until=date(2020, 1, 1))
    assert catch_vote_refusal(opened, replace(late, authority=expired)).key == "ballot-meeting-past"


@pytest.mark.parametrize("language", Language)
def test_every_vote_refusal_fits_a_telegram_alert(language: Language):
    observer = replace(
        VOTER, organisation=make_organisation(status=OrganisationStatus.OBSERVES), on_roll=False
    )
    refusals = [
        catch_vote_refusal(FOR_AGAINST_BALLOT, VOTER, now=OPENS_AT - MICROSECOND),
        catch_vote_refusal(FOR_AGAINST_BALLOT, VOTER, now=CLOSES_AT + ONE_SECOND),
        catch_vote_refusal(MEETING_BALLOT, VOTER),
        catch_vote_refusal(replace(MEETING_BALLOT, opens_at=NOON), VOTER),
        *(catch_vote_refusal(FOR_AGAINST_BALLOT, voter) for voter in (None, observer)),
        catch_vote_refusal(FOR_AGAINST_BALLOT, replace(VOTER, on_roll=False)),
        *(
            catch_vote_refusal(
                FOR_AGAINST_BALLOT, replace(VOTER, organisation=make_organisation(status=status))
            )
            for status in [OrganisationStatus.FORMER]
        ),
    ]
    messages = {
        refusal.key: TEXTS.to_plain_text(refusal_text(refusal), language) for refusal in refusals
    }

    assert len(messages) == 8
    assert max(len(message) for message in messages.values()) <= 200


# Choices


@pytest.mark.parametrize(
    ("ballot", "choice"), [(FOR_AGAINST_BALLOT, "ooo"), (SINGLE_CHOICE_BALLOT, "for")]
)
def test_unknown_choice_is_refused(ballot, choice: str):
    with pytest.raises(Refusal, match="ballot-no-such-choice"):
        check_choice(ballot, choice, previous=None, ref="p-chair")


@pytest.mark.parametrize(
    ("choice", "ref", "change"),
    [
        ("for", "p-chair", VoteChange.REPEATED),
        ("for", "p-colleague", VoteChange.REPEATED),
        ("against", "p-chair", VoteChange.CHANGED),
        ("against", "p-colleague", VoteChange.CHANGED_BY_COLLEAGUE),
    ],
)
def test_a_second_vote_repeats_or_changes_the_first(choice: str, ref: str, change: VoteChange):
    assert check_choice(FOR_AGAINST_BALLOT, choice, previous=make_vote(1, "for"), ref=ref) is change
    assert check_choice(FOR_AGAINST_BALLOT, choice, previous=None, ref=ref) is VoteChange.FIRST


def test_final_vote_can_be_repeated_but_not_changed():
    final = replace(FOR_AGAINST_BALLOT, may_change=False)
    repeated = check_choice(final, "for", previous=make_vote(1, "for"), ref="p-chair")

    assert repeated is VoteChange.REPEATED
    with pytest.raises(Refusal, match="ballot-vote-is-final"):
        check_choice(final, "against", previous=make_vote(1, "for"), ref="p-chair")


def test_only_an_unambiguous_message_is_recognised_as_a_vote():
    assert all(map(is_typed_vote, ("за", "Мы — за!", "Голосую против.", "воздерживаюсь", "for")))
    assert not any(map(is_typed_vote, ("за что?", "спасибо за ответ", "против ветра", "")))
