"""Which items are decided for a reason alone."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, timedelta
from hashlib import sha256

import pytest

from bot.ballots.opening.forms import answers_from_ballot, ballot_from_answers
from bot.ballots.opening.rules import (
    MAX_TITLE_CHARS,
    AgendaItemRef,
    AgendaSlot,
    build_options,
    build_roll,
    check_agenda_slot,
    check_belongs_to_meeting,
    check_is_unpublished,
    check_may_open,
    check_may_put_to_vote,
    closing_time,
    definition_hash,
    find_late_item_without_reason,
    parse_agenda_slot,
    parse_meeting_id,
    unique_motion_title,
)
from bot.ballots.overview.rules import (
    BallotKind,
    DecisionClass,
    Option,
    QuorumRule,
    Threshold,
    ThresholdBase,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingPlan, MeetingStatus
from bot.refusal import Refusal
from tests.support.samples.ballots import (
    AT_MEETING,
    CLOSING,
    FORMS,
    MOMENT,
    OPENING,
    PROPOSAL,
    WHICH_FORM,
    ZONE,
)

LATE = AgendaItem(AT_MEETING.item, "О бюджете", is_added=True)

HOUR = timedelta(hours=1)
MEETING = Meeting(
    id=3,
    ref="ref",
    title="Собрание",
    plan=MeetingPlan(OPENING, "Технопарк", "", OPENING - timedelta(days=5)),
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=OPENING - timedelta(days=14),
)
ITEMS = (AgendaItem(1, "Открытие"), AgendaItem(2, "О дорожной карте"))
SLOT = AgendaSlot(3, 2, OPENING)


def test_an_item_that_came_after_the_notice_wants_a_reason():
    assert find_late_item_without_reason(AT_MEETING.item, [LATE]) == LATE
    assert (
        find_late_item_without_reason(AT_MEETING.item, [replace(LATE, reason="Все согласны")])
        is None
    )
    assert find_late_item_without_reason(AT_MEETING.item, [replace(LATE, is_added=False)]) is None
    assert find_late_item_without_reason(7, [LATE]) is None


def opening_refused(ballot, *, eligible: int = 20, now=OPENING) -> str:
    with pytest.raises(Refusal) as refusal:
        check_may_open(ballot, eligible=eligible, now=now)
    return refusal.value.key


def test_a_sound_ballot_may_open_and_one_without_voters_may_not():
    for ballot in (PROPOSAL, WHICH_FORM, AT_MEETING):
        check_may_open(ballot, eligible=1, now=OPENING)
        assert opening_refused(ballot, eligible=0) == "ballot-roll-empty"


def test_a_ballot_closes_after_it_opens_and_after_now():
    assert opening_refused(replace(PROPOSAL, closes_at=OPENING)) == "ballot-closes-too-early"
    assert opening_refused(PROPOSAL, now=CLOSING) == "ballot-closes-too-early"


def test_a_choice_has_two_options_at_least_and_all_different():
    one, twice = FORMS[:1], (FORMS[0], Option("other", " ассоциация "))

    assert opening_refused(replace(WHICH_FORM, options=one)) == "ballot-too-few-options"
    assert opening_refused(replace(WHICH_FORM, options=twice)) == "ballot-same-options"


def test_anybody_can_take_the_hash_again_of_the_definition_and_the_roll():
    """Neither the order of the roll nor the zone of the times matters."""
    canonical = (
        '{"closes_at":"2016-10-14T11:00:00+00:00","kind":"single_choice","may_change":true,'
        '"meeting":null,"number":7,"opens_at":"2016-10-10T02:00:00+00:00",'
        '"options":[["association","Ассоциация"],["ano","АНО"],["ooo","ООО"]],'
        '"question":"Согласовать проект соглашения об участии в кластере?","roll":[1,2,3],'
        '"run_off_of":null,"terms":["gte_half","majority","participating","advisory"],'
        '"title":"Соглашение об участии"}'
    )
    in_utc = replace(WHICH_FORM, closes_at=CLOSING.astimezone(UTC))
    expected = sha256(canonical.encode()).hexdigest()

    assert build_roll(WHICH_FORM, [3, 1, 2]).hash == expected
    assert definition_hash(in_utc, [2, 3, 1]) == expected


def test_closing_does_not_change_the_hash():
    closed = replace(PROPOSAL, closed_at=CLOSING)

    assert definition_hash(closed, [1]) == definition_hash(PROPOSAL, [1])


@pytest.mark.parametrize(
    "change",
    [
        {"number": 8},
        {"title": "Соглашение"},
        {"question": "Согласовать?"},
        {"kind": BallotKind.SINGLE_CHOICE},
        {"options": FORMS},
        {"terms": replace(PROPOSAL.terms, quorum=QuorumRule.NONE)},
        {"terms": replace(PROPOSAL.terms, threshold=Threshold.UNANIMOUS)},
        {"terms": replace(PROPOSAL.terms, whole=ThresholdBase.ELIGIBLE)},
        {"terms": replace(PROPOSAL.terms, decision_class=DecisionClass.STATUTORY)},
        {"opens_at": OPENING - MOMENT},
        {"opens_at": None},
        {"closes_at": CLOSING + MOMENT},
        {"closes_at": None},
        {"meeting_id": 3},
        {"run_off_of": 10},
        {"may_change": False},
    ],
)
def test_whatever_is_changed_in_a_definition_changes_its_hash(change):
    assert definition_hash(replace(PROPOSAL, **change), [1]) != definition_hash(PROPOSAL, [1])


def test_another_roll_is_another_hash():
    assert definition_hash(PROPOSAL, [1, 23]) != definition_hash(PROPOSAL, [12, 3])


def test_options_get_keys_of_their_own_in_their_order():
    assert [(o.key, o.title) for o in build_options(["Бердск", "Кольцово"])] == [
        ("1", "Бердск"),
        ("2", "Кольцово"),
    ]


def test_what_is_called_or_gone_cannot_be_changed():
    assert check_is_unpublished(PROPOSAL) is PROPOSAL
    with pytest.raises(Refusal, match="ballot-discarded"):
        check_is_unpublished(None)
    with pytest.raises(Refusal, match="ballot-called-already"):
        check_is_unpublished(replace(PROPOSAL, called_at=OPENING))


@pytest.mark.parametrize(
    "ballot",
    [
        PROPOSAL,
        replace(PROPOSAL, opens_at=None, closes_at=None),
        replace(AT_MEETING, item=2),
        replace(AT_MEETING, item=2, minutes=15),
        replace(WHICH_FORM, options=build_options(o.title for o in FORMS)),
    ],
)
def test_the_answers_of_a_ballot_make_the_same_ballot_again(ballot):
    again = ballot_from_answers(
        answers_from_ballot(ballot, MEETING if ballot.meeting_id else None, ZONE), str
    )

    assert again == replace(ballot, id=0, number=0)


def test_a_place_at_a_meeting_is_one_short_word_that_is_read_back():
    slot = parse_agenda_slot(SLOT.answer)

    assert (slot.meeting_id, slot.item, slot.starts) == (3, 2, OPENING)
    assert len(AgendaSlot(999_999, 30, OPENING).answer) < 46
    assert parse_agenda_slot("at_meeting:3") is None
    assert parse_meeting_id("at_meeting:3") == 3
    assert parse_meeting_id(SLOT.answer) is None
    assert parse_agenda_slot("at_meeting:9999999999:1:1") is None


def test_the_item_that_was_chosen_must_be_there_as_it_was():
    for status in (MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION):
        check_agenda_slot(SLOT, replace(MEETING, status=status), ITEMS)
    moved = replace(MEETING, plan=replace(MEETING.plan, starts=OPENING + HOUR))
    refused = {
        "ballot-meeting-over": [
            (SLOT, None),
            (SLOT, replace(MEETING, status=MeetingStatus.CLOSED)),
            (SLOT, replace(MEETING, status=MeetingStatus.CANCELLED)),
        ],
        "ballot-meeting-changed": [(SLOT, moved), (replace(SLOT, item=3), MEETING)],
    }
    for key, cases in refused.items():
        for slot, meeting in cases:
            with pytest.raises(Refusal, match=key):
                check_agenda_slot(slot, meeting, ITEMS)


def test_a_ballot_of_a_meeting_opens_while_the_meeting_goes_on():
    check_may_put_to_vote(replace(MEETING, status=MeetingStatus.REGISTRATION))
    refused = {
        MeetingStatus.ANNOUNCED: "ballot-meeting-not-begun",
        MeetingStatus.CLOSED: "ballot-meeting-over",
        MeetingStatus.CANCELLED: "ballot-meeting-over",
    }
    for status, key in refused.items():
        with pytest.raises(Refusal, match=key):
            check_may_put_to_vote(replace(MEETING, status=status))
    with pytest.raises(Refusal, match="ballot-meeting-over"):
        check_may_put_to_vote(None)


def test_a_button_opens_a_ballot_only_where_it_waits():
    check_belongs_to_meeting(PROPOSAL, meeting_id=None)
    check_belongs_to_meeting(AT_MEETING, meeting_id=AT_MEETING.meeting_id)
    for ballot, meeting in ((PROPOSAL, 3), (AT_MEETING, None), (AT_MEETING, 4)):
        with pytest.raises(Refusal, match="ballot-waits-elsewhere"):
            check_belongs_to_meeting(ballot, meeting_id=meeting)


def test_minutes_count_from_the_opening():
    timed = replace(AT_MEETING, minutes=10)

    assert closing_time(timed, OPENING) == OPENING + timedelta(minutes=10)
    assert closing_time(AT_MEETING, OPENING) is None
    assert closing_time(PROPOSAL, OPENING) == CLOSING


def test_a_place_is_kept_as_one_number():
    place = AgendaItemRef(meeting_id=17, item=30)
    assert AgendaItemRef.from_subject(place.subject) == place


def test_a_ballot_is_named_after_its_item():
    assert unique_motion_title("Разное", ()) == "Разное"
    assert unique_motion_title("Разное", {"Разное", "Разное (2)"}) == "Разное (3)"


def test_a_long_name_is_cut_between_words_and_keeps_its_number():
    item = "О создании " + "специализированной организации " * 5
    first = unique_motion_title(item, ())
    second = unique_motion_title(item, {first})
    assert max(len(first), len(second)) <= MAX_TITLE_CHARS
    assert first.removesuffix("…").split()[-1] in {"специализированной", "организации"}
    assert second.endswith("… (2)")
