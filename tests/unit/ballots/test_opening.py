"""Creating and opening ballots: validation, definition hash, agenda items, titles."""

from __future__ import annotations

from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from hashlib import sha256

import pytest

from bot.ballots.opening.forms import BALLOT_FORM, answers_from_ballot, ballot_from_answers
from bot.ballots.opening.rules import (
    MAX_TITLE_CHARS,
    AgendaSlot,
    build_options,
    build_roll,
    check_agenda_slot,
    check_belongs_to_meeting,
    check_is_unpublished,
    check_may_open,
    check_may_put_to_vote,
    check_run_off_schedule,
    closing_time,
    definition_hash,
    find_late_item_without_reason,
    keep_derived_fields,
    parse_agenda_slot,
    parse_meeting_id,
    unique_motion_title,
)
from bot.ballots.overview.rules import BallotKind, Option, Procedure
from bot.ballots.quorum_and_counting.majorities import (
    ClusterRules,
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingPlan, MeetingStatus
from bot.refusal import Refusal
from tests.support.samples.ballots import (
    CLOSES_AT,
    FOR_AGAINST_BALLOT,
    LEGAL_FORM_OPTIONS,
    MEETING_BALLOT,
    MICROSECOND,
    OPENS_AT,
    SINGLE_CHOICE_BALLOT,
    ZONE,
)

LATE_ITEM = AgendaItem(MEETING_BALLOT.item, "О бюджете", is_added=True)

HOUR = timedelta(hours=1)
MEETING = Meeting(
    id=3,
    ref="ref",
    title="Собрание",
    plan=MeetingPlan(OPENS_AT, "Технопарк", "", OPENS_AT - timedelta(days=5)),
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=OPENS_AT - timedelta(days=14),
)
ITEMS = (AgendaItem(1, "Открытие"), AgendaItem(2, "О дорожной карте"))
SLOT = AgendaSlot(3, 2, OPENS_AT)


def test_item_added_after_the_notice_requires_a_reason():
    assert find_late_item_without_reason(MEETING_BALLOT.item, [LATE_ITEM]) == LATE_ITEM
    assert (
        find_late_item_without_reason(
            MEETING_BALLOT.item, [replace(LATE_ITEM, reason="Все согласны")]
        )
        is None
    )
    assert (
        find_late_item_without_reason(MEETING_BALLOT.item, [replace(LATE_ITEM, is_added=False)])
        is None
    )
    assert find_late_item_without_reason(7, [LATE_ITEM]) is None


def opening_refusal_key(ballot, *, eligible: int = 20, now=OPENS_AT) -> str:
    with pytest.raises(Refusal) as refusal:
        check_may_open(ballot, eligible=eligible, now=now)
    return refusal.value.key


def test_valid_ballot_opens_unless_its_roll_is_empty():
    for ballot in (FOR_AGAINST_BALLOT, SINGLE_CHOICE_BALLOT, MEETING_BALLOT):
        check_may_open(ballot, eligible=1, now=OPENS_AT)
        assert opening_refusal_key(ballot, eligible=0) == "ballot-roll-empty"


def test_closing_time_must_be_after_the_opening_and_in_the_future():
    assert (
        opening_refusal_key(replace(FOR_AGAINST_BALLOT, closes_at=OPENS_AT))
        == "ballot-closes-too-early"
    )
    assert opening_refusal_key(FOR_AGAINST_BALLOT, now=CLOSES_AT) == "ballot-closes-too-early"


def test_single_choice_needs_two_or_more_distinct_options():
    single, duplicated = (
        LEGAL_FORM_OPTIONS[:1],
        (LEGAL_FORM_OPTIONS[0], Option("other", " ассоциация ")),
    )

    assert (
        opening_refusal_key(replace(SINGLE_CHOICE_BALLOT, options=single))
        == "ballot-too-few-options"
    )
    assert (
        opening_refusal_key(replace(SINGLE_CHOICE_BALLOT, options=duplicated))
        == "ballot-same-options"
    )


def test_definition_hash_is_the_sha256_of_canonical_json():
    """The hash does not depend on the order of the roll or on the time zone."""
    canonical = (
        '{"closes_at":"2016-10-14T11:00:00+00:00","kind":"single_choice","may_change":true,'
        '"meeting":null,"number":7,"opens_at":"2016-10-10T02:00:00+00:00",'
        '"options":[["association","Ассоциация"],["ano","АНО"],["ooo","ООО"]],'
        '"question":"Согласовать проект соглашения об участии в кластере?","roll":[1,2,3],'
        '"run_off_of":null,"terms":["gte_half","majority","participating","advisory"],'
        '"title":"Соглашение об участии"}'
    )
    in_utc = replace(SINGLE_CHOICE_BALLOT, closes_at=CLOSES_AT.astimezone(UTC))
    expected = sha256(canonical.encode()).hexdigest()

    assert build_roll(SINGLE_CHOICE_BALLOT, [3, 1, 2]).hash == expected
    assert definition_hash(in_utc, [2, 3, 1]) == expected


def test_closing_does_not_change_the_hash():
    closed = replace(FOR_AGAINST_BALLOT, closed_at=CLOSES_AT)

    assert definition_hash(closed, [1]) == definition_hash(FOR_AGAINST_BALLOT, [1])


@pytest.mark.parametrize(
    "change",
    [
        {"number": 8},
        {"title": "Соглашение"},
        {"question": "Согласовать?"},
        {"kind": BallotKind.SINGLE_CHOICE},
        {"options": LEGAL_FORM_OPTIONS},
        {"terms": replace(FOR_AGAINST_BALLOT.terms, quorum=QuorumRule.NONE)},
        {"terms": replace(FOR_AGAINST_BALLOT.terms, threshold=Threshold.UNANIMOUS)},
        {"terms": replace(FOR_AGAINST_BALLOT.terms, whole=ThresholdBase.ELIGIBLE)},
        {"terms": replace(FOR_AGAINST_BALLOT.terms, decision_class=DecisionClass.STATUTORY)},
        {"opens_at": OPENS_AT - MICROSECOND},
        {"opens_at": None},
        {"closes_at": CLOSES_AT + MICROSECOND},
        {"closes_at": None},
        {"meeting_id": 3},
        {"run_off_of": 10},
        {"may_change": False},
    ],
)
def test_any_change_to_the_definition_changes_the_hash(change):
    assert definition_hash(replace(FOR_AGAINST_BALLOT, **change), [1]) != definition_hash(
        FOR_AGAINST_BALLOT, [1]
    )


def test_different_roll_changes_the_hash():
    assert definition_hash(FOR_AGAINST_BALLOT, [1, 23]) != definition_hash(
        FOR_AGAINST_BALLOT, [12, 3]
    )


def test_options_get_sequential_keys():
    assert [(o.key, o.title) for o in build_options(["Бердск", "Кольцово"])] == [
        ("1", "Бердск"),
        ("2", "Кольцово"),
    ]


def test_announced_or_discarded_ballot_cannot_be_edited():
    assert check_is_unpublished(FOR_AGAINST_BALLOT) is FOR_AGAINST_BALLOT
    with pytest.raises(Refusal, match="ballot-discarded"):
        check_is_unpublished(None)
    with pytest.raises(Refusal, match="ballot-not-draft"):
        check_is_unpublished(replace(FOR_AGAINST_BALLOT, called_at=OPENS_AT))


@pytest.mark.parametrize(
    "ballot",
    [
        FOR_AGAINST_BALLOT,
        replace(FOR_AGAINST_BALLOT, opens_at=None, closes_at=None),
        replace(MEETING_BALLOT, item=2),
        replace(MEETING_BALLOT, item=2, minutes=15),
        replace(SINGLE_CHOICE_BALLOT, options=build_options(o.title for o in LEGAL_FORM_OPTIONS)),
    ],
)
def test_ballot_round_trips_through_form_answers(ballot):
    restored = ballot_from_answers(
        answers_from_ballot(
            ballot, MEETING if ballot.meeting_id else None, ZONE, ClusterRules().terms
        ),
        str,
        ClusterRules().terms,
    )

    assert restored == replace(ballot, id=0, number=0)


def test_agenda_slot_round_trips_through_a_short_string():
    slot = parse_agenda_slot(SLOT.answer)

    assert (slot.meeting_id, slot.item, slot.starts) == (3, 2, OPENS_AT)
    assert len(AgendaSlot(999_999, 30, OPENS_AT).answer) < 46
    assert parse_agenda_slot("at_meeting:3") is None
    assert parse_meeting_id("at_meeting:3") == 3
    assert parse_meeting_id(SLOT.answer) is None
    assert parse_agenda_slot("at_meeting:9999999999:1:1") is None


def test_agenda_slot_is_refused_if_the_meeting_changed_or_ended():
    for status in (MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION):
        check_agenda_slot(SLOT, replace(MEETING, status=status), ITEMS)
    moved = replace(MEETING, plan=replace(MEETING.plan, starts=OPENS_AT + HOUR))
    cases_by_key = {
        "ballot-meeting-over": [
            (SLOT, None),
            (SLOT, replace(MEETING, status=MeetingStatus.CLOSED)),
            (SLOT, replace(MEETING, status=MeetingStatus.CANCELLED)),
        ],
        "ballot-meeting-changed": [(SLOT, moved), (replace(SLOT, item=3), MEETING)],
    }
    for key, cases in cases_by_key.items():
        for slot, meeting in cases:
            with pytest.raises(Refusal, match=key):
                check_agenda_slot(slot, meeting, ITEMS)


def test_meeting_ballot_opens_only_during_the_meeting():
    running, start = replace(MEETING, status=MeetingStatus.REGISTRATION), MEETING.plan.starts
    check_may_put_to_vote(running, start, Procedure.SECRET)
    with pytest.raises(Refusal, match="ballot-meeting-not-begun"):
        check_may_put_to_vote(running, start - timedelta(seconds=1))
    check_may_put_to_vote(running, start + timedelta(days=1), Procedure.PAPER)
    with pytest.raises(Refusal, match="ballot-secret-too-late"):
        check_may_put_to_vote(running, start + timedelta(days=1), Procedure.SECRET)
    key_by_status = {
        MeetingStatus.ANNOUNCED: "ballot-meeting-not-begun",
        MeetingStatus.CLOSED: "ballot-meeting-over",
        MeetingStatus.CANCELLED: "ballot-meeting-over",
    }
    for status, key in key_by_status.items():
        with pytest.raises(Refusal, match=key):
            check_may_put_to_vote(replace(MEETING, status=status), start)
    with pytest.raises(Refusal, match="ballot-meeting-over"):
        check_may_put_to_vote(None, start)


def test_ballot_opens_only_from_its_own_meeting():
    check_belongs_to_meeting(FOR_AGAINST_BALLOT, meeting_id=None)
    check_belongs_to_meeting(MEETING_BALLOT, meeting_id=MEETING_BALLOT.meeting_id)
    for ballot, meeting_id in (
        (FOR_AGAINST_BALLOT, 3),
        (MEETING_BALLOT, None),
        (MEETING_BALLOT, 4),
    ):
        with pytest.raises(Refusal, match="ballot-rescheduled"):
            check_belongs_to_meeting(ballot, meeting_id=meeting_id)


def test_duration_counts_from_the_opening():
    timed = replace(MEETING_BALLOT, minutes=10)

    assert closing_time(timed, OPENS_AT) == OPENS_AT + timedelta(minutes=10)
    assert closing_time(MEETING_BALLOT, OPENS_AT) is None
    assert closing_time(FOR_AGAINST_BALLOT, OPENS_AT) == CLOSES_AT


def test_ballot_gets_the_item_title_with_a_number_if_taken():
    assert unique_motion_title("Разное", ()) == "Разное"
    assert unique_motion_title("Разное", {"Разное", "Разное (2)"}) == "Разное (3)"


def test_long_title_is_cut_between_words_and_keeps_its_number():
    item = "О создании " + "специализированной организации " * 5
    first = unique_motion_title(item, ())
    second = unique_motion_title(item, {first})
    assert max(len(first), len(second)) <= MAX_TITLE_CHARS
    assert first.removesuffix("…").split()[-1] in {"специализированной", "организации"}
    assert second.endswith("… (2)")


def test_pasted_options_lose_list_markers_but_keep_their_own_numbers():
    [question] = [each for each in BALLOT_FORM.questions if each.key == "ballot_options"]
    pasted = "1. Петров П. П.;\n4) Орлова Е. Н.\n• Дальний\n- А. Б. Иванов\n5. 2.5 million"
    expected = "Петров П. П.\nОрлова Е. Н.\nДальний\nА. Б. Иванов\n2.5 million"
    assert question.parse(pasted, None) == expected
    numbers = "1.5 million\n12.03.2026\n5 мая\n-5\n-2,5 %"
    assert question.parse(numbers, None) == numbers


def test_only_the_schedule_of_a_run_off_can_be_edited():
    run_off = replace(FOR_AGAINST_BALLOT, run_off_of=1)
    terms = replace(run_off.terms, threshold=Threshold.PLURALITY)
    edited = replace(FOR_AGAINST_BALLOT, terms=terms, procedure=Procedure.SECRET, minutes=5)
    assert keep_derived_fields(edited, run_off) == replace(run_off, minutes=5)
    assert keep_derived_fields(edited, FOR_AGAINST_BALLOT) == edited
    with pytest.raises(Refusal, match="ballot-subject-fixed"):
        keep_derived_fields(replace(edited, question="Другой вопрос"), run_off)


@pytest.mark.parametrize(
    ("opens", "closes", "meeting_id", "is_allowed"),
    [
        (2, 6, None, True),
        (2, 7, None, True),
        (3, 7, None, True),
        (3, None, None, True),
        (1, 7, None, False),
        (2, 5, None, False),
        (3, 6, None, False),
        (2, 6, 1, False),
    ],
)
def test_run_off_may_only_be_postponed_or_lengthened(opens, closes, meeting_id, is_allowed):
    def day(number):
        return number and datetime(2026, 3, number, tzinfo=UTC)

    run_off = replace(
        FOR_AGAINST_BALLOT, opens_at=day(opens), closes_at=day(closes), meeting_id=meeting_id
    )
    with nullcontext() if is_allowed else pytest.raises(Refusal, match="run-off-announced"):
        check_run_off_schedule(run_off, (day(2), day(6)), day(1))
