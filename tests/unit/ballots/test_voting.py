"""Rules of voting: who may vote and until when, and when a vote may be changed."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.ballots.overview.rules import is_open_at
from bot.ballots.voting.rules import VoteChange, check_choice, check_may_vote, is_typed_vote
from bot.people.organisations.rules import OrganisationStatus
from bot.refusal import Refusal
from bot.ui.i18n import Language, Translator, refusal_text
from tests.support.samples.ballots import (
    AT_MEETING,
    CLOSING,
    MOMENT,
    NOON,
    OPENING,
    PROPOSAL,
    TODAY,
    VOTER,
    WHICH_FORM,
    ZONE,
    organisation,
    proxy,
    vote,
)

A_SECOND = timedelta(seconds=1)
TEXTS = Translator(ZONE)


def vote_refused(ballot, voter, now=NOON, today=TODAY) -> Refusal:
    with pytest.raises(Refusal) as refusal:
        check_may_vote(ballot, voter, now=now, today=today)
    return refusal.value


# Until when


def test_what_is_closed_by_hand_takes_no_vote_any_more_even_within_its_time():
    closed = replace(PROPOSAL, closed_at=NOON)

    assert not is_open_at(closed, NOON)
    assert vote_refused(closed, VOTER).details == {"at": NOON}


def test_a_ballot_of_a_meeting_waits_for_its_item_and_stays_open_until_it_is_closed():
    opened = replace(AT_MEETING, opens_at=NOON)

    assert not is_open_at(AT_MEETING, NOON)
    assert is_open_at(opened, NOON + timedelta(days=30))
    assert vote_refused(AT_MEETING, VOTER).key == "ballot-waits-for-item"


def test_before_the_opening_a_voter_is_told_when_it_is():
    refusal = vote_refused(PROPOSAL, VOTER, now=OPENING - MOMENT)

    assert (refusal.key, refusal.details) == ("ballot-not-open-yet", {"at": OPENING})


def test_a_closing_served_late_does_not_move_the_end():
    late = replace(PROPOSAL, closed_at=CLOSING + timedelta(hours=5))
    refusal = vote_refused(late, VOTER, now=CLOSING + timedelta(hours=6))

    assert (refusal.key, refusal.details) == ("ballot-closed", {"at": CLOSING})


# Who


def test_a_confirmed_organisation_on_the_roll_votes():
    check_may_vote(PROPOSAL, VOTER, now=NOON, today=TODAY)


def test_who_represents_no_participant_does_not_vote():
    assert vote_refused(PROPOSAL, None).key == "ballot-for-participants"


@pytest.mark.parametrize("status", sorted(set(OrganisationStatus) - {OrganisationStatus.CONFIRMED}))
def test_who_left_since_the_opening_does_not_vote_though_it_is_on_the_roll(
    status: OrganisationStatus,
):
    gone = replace(VOTER, organisation=organisation(status=status))

    assert vote_refused(PROPOSAL, gone).key == f"ballot-organisation-{status}"


def test_an_observer_does_not_vote():
    observer = replace(VOTER, organisation=organisation(votes=False), on_roll=False)

    assert vote_refused(PROPOSAL, observer).key == "ballot-observer"


def test_who_became_an_observer_since_the_opening_keeps_the_vote_of_the_frozen_roll():
    observer = replace(VOTER, organisation=organisation(votes=False))

    check_may_vote(PROPOSAL, observer, now=NOON, today=TODAY)


def test_who_was_confirmed_after_the_opening_does_not_vote():
    assert vote_refused(PROPOSAL, replace(VOTER, on_roll=False)).key == "ballot-not-on-roll"


def test_at_a_meeting_those_vote_who_are_checked_in():
    opened = replace(AT_MEETING, opens_at=NOON)
    check_may_vote(opened, replace(VOTER, checked_in=True), now=NOON, today=TODAY)

    assert vote_refused(opened, VOTER).key == "ballot-not-checked-in"


def test_a_power_of_attorney_serves_to_the_end_of_its_last_day():
    voter = replace(VOTER, authority=proxy(date(2016, 10, 11)))
    check_may_vote(PROPOSAL, voter, now=NOON, today=date(2016, 10, 11))
    refusal = vote_refused(PROPOSAL, voter, today=date(2016, 10, 12))

    assert refusal.key == "ballot-authority-expired"
    assert refusal.details == {"name": "ООО «Ромашка»", "until": date(2016, 10, 11)}


@pytest.mark.parametrize("language", Language)
def test_every_refusal_to_vote_is_a_sentence_that_fits_an_alert(language: Language):
    expired = replace(VOTER, authority=proxy(date(2016, 10, 1)))
    observer = replace(VOTER, organisation=organisation(votes=False), on_roll=False)
    refusals = [
        vote_refused(PROPOSAL, VOTER, now=OPENING - MOMENT),
        vote_refused(PROPOSAL, VOTER, now=CLOSING + A_SECOND),
        vote_refused(AT_MEETING, VOTER),
        vote_refused(replace(AT_MEETING, opens_at=NOON), VOTER),
        *(vote_refused(PROPOSAL, voter) for voter in (None, expired, observer)),
        vote_refused(PROPOSAL, replace(VOTER, on_roll=False)),
        *(
            vote_refused(PROPOSAL, replace(VOTER, organisation=organisation(status=status)))
            for status in set(OrganisationStatus) - {OrganisationStatus.CONFIRMED}
        ),
    ]
    words = {
        refusal.key: TEXTS.to_plain_text(refusal_text(refusal), language) for refusal in refusals
    }

    assert len(words) == 11
    assert max(len(said) for said in words.values()) <= 200


# What


@pytest.mark.parametrize(("ballot", "choice"), [(PROPOSAL, "ooo"), (WHICH_FORM, "for")])
def test_what_a_ballot_does_not_offer_cannot_be_chosen(ballot, choice: str):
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
    assert check_choice(PROPOSAL, choice, previous=vote(1, "for"), ref=ref) is change
    assert check_choice(PROPOSAL, choice, previous=None, ref=ref) is VoteChange.FIRST


def test_where_votes_are_final_they_may_be_repeated_and_not_changed():
    final = replace(PROPOSAL, may_change=False)
    repeated = check_choice(final, "for", previous=vote(1, "for"), ref="p-chair")

    assert repeated is VoteChange.REPEATED
    with pytest.raises(Refusal, match="ballot-vote-is-final"):
        check_choice(final, "against", previous=vote(1, "for"), ref="p-chair")


def test_only_a_bare_vote_is_taken_for_one():
    assert all(map(is_typed_vote, ("за", "Мы — за!", "Голосую против.", "воздерживаюсь", "for")))
    assert not any(map(is_typed_vote, ("за что?", "спасибо за ответ", "против ветра", "")))
