"""Editing an agenda, timing of change notices, and meeting materials."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.agenda_and_materials.rules import (
    MAX_MATERIALS_PER_MEETING,
    AgendaDiff,
    Material,
    add_items,
    assign_attachments,
    change_notice_time,
    check_can_add_items,
    check_can_add_materials,
    check_can_edit_agenda,
    decode_attachments,
    diff_agendas,
    edit_item,
    encode_attachments,
    group_by_download_status,
    move_item,
    remap_attachments,
    remove_item,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingPlan, MeetingStatus, Seat
from bot.refusal import Refusal
from tests.support.samples.calendar import CALENDAR

NSK = ZoneInfo("Asia/Novosibirsk")
OPENING, REPORT, OTHER_BUSINESS = (
    AgendaItem(n, title, id=n) for n, title in enumerate(("Открытие", "Доклад", "Разное"), 1)
)

NOW = datetime(2016, 7, 1, 10, tzinfo=ZoneInfo("Asia/Novosibirsk"))
FIRST, SECOND, THIRD = (Seat(n, f"Участник {n}", votes=True) for n in (1, 2, 3))
AGENDA = [OPENING, REPORT, OTHER_BUSINESS]


def at(day: int, hour: int, minute: int = 0) -> datetime:
    """Return a datetime in July 2016; the 5th is a Tuesday."""
    return datetime(2016, 7, day, hour, minute, tzinfo=NSK)


PLAN = MeetingPlan(at(5, 10), "Технопарк", None, at(4, 10))
MEETING = Meeting(1, "ref", "Собрание", PLAN, MeetingStatus.ANNOUNCED, 0, at(1, 10))


def titles(agenda: list[AgendaItem]) -> list[tuple[int, str]]:
    return [(item.number, item.title) for item in agenda]


def test_new_items_are_inserted_before_any_other_business():
    result = add_items(AGENDA, [AgendaItem(1, "О бюджете")])
    assert titles(result) == [(1, "Открытие"), (2, "Доклад"), (3, "О бюджете"), (4, "Разное")]
    assert [item.is_added for item in result] == [False, False, True, False]
    assert titles(add_items(AGENDA[:2], [AgendaItem(1, "О бюджете")]))[-1] == (3, "О бюджете")


def test_agenda_must_have_between_one_and_thirty_items():
    with pytest.raises(Refusal, match="agenda-last-item"):
        remove_item([REPORT], REPORT.id)
    with pytest.raises(Refusal, match="agenda-too-many"):
        add_items([REPORT] * 30, [OTHER_BUSINESS])


def test_item_can_be_moved_but_not_past_either_end():
    assert titles(move_item(AGENDA, 2, offset=-1))[0] == (1, "Доклад")
    assert titles(move_item(AGENDA, 1, offset=-1)) == titles(AGENDA)
    assert titles(move_item(AGENDA, 3, offset=1)) == titles(AGENDA)


def test_diff_lists_removed_and_changed_items():
    edited = remove_item(edit_item(AGENDA, 2, AgendaItem(1, "Доклад ЦКР")), 1)
    result = diff_agendas(AGENDA, edited)
    assert result.removed == (OPENING,)
    assert [(old.title, new.title) for old, new in result.changed] == [("Доклад", "Доклад ЦКР")]
    assert result.new_order == ()


def test_diff_reports_the_order_only_if_it_changed():
    assert diff_agendas(AGENDA, move_item(AGENDA, 2, offset=-1)).new_order
    assert (
        diff_agendas(AGENDA, move_item(move_item(AGENDA, 2, offset=-1), 2, offset=1))
        == AgendaDiff()
    )
    assert not diff_agendas(AGENDA, AGENDA)


@pytest.mark.parametrize(
    ("now", "expected"),
    [
        (at(4, 12), at(4, 12, 5)),
        (at(3, 12), at(4, 9)),  # a Sunday
        (at(4, 21), at(5, 9)),  # an hour before the start
        (at(5, 9, 53), at(5, 9, 55)),
        (at(5, 9, 58), at(5, 9, 58)),
    ],
)
def test_change_notice_is_sent_outside_quiet_hours_by_the_start(now: datetime, expected: datetime):
    assert change_notice_time(PLAN, now, CALENDAR) == expected


def test_change_notice_ignores_quiet_hours_before_an_early_meeting():
    early = replace(PLAN, starts=at(5, 9, 30))
    assert change_notice_time(early, at(4, 21), CALENDAR) == at(4, 21, 5)


def test_items_can_only_be_added_once_the_meeting_has_begun():
    check_can_edit_agenda(MEETING, at(5, 9), has_voting_started=False)
    opened = replace(MEETING, status=MeetingStatus.REGISTRATION)
    check_can_edit_agenda(opened, at(5, 9, 50), has_voting_started=False)
    for meeting, now, is_voted in (
        (MEETING, at(5, 10), False),
        (opened, at(5, 9, 50), True),
        (replace(MEETING, status=MeetingStatus.CLOSED), at(5, 9), False),
    ):
        with pytest.raises(Refusal, match="agenda-began"):
            check_can_edit_agenda(meeting, now, has_voting_started=is_voted)
    check_can_add_items(opened, at(5, 11), has_voting_started=True)
    with pytest.raises(Refusal, match="agenda-open-first"):
        check_can_add_items(MEETING, at(5, 11), has_voting_started=False)


def test_item_added_during_the_meeting_goes_last():
    agenda = [AgendaItem(1, "Отчёт", id=1), AgendaItem(2, "Разное", id=2)]
    before, during = (
        add_items(agenda, [AgendaItem(1, "Бюджет")], has_started=b) for b in (False, True)
    )
    assert [item.title for item in before] == ["Отчёт", "Бюджет", "Разное"]
    assert [item.title for item in during] == ["Отчёт", "Разное", "Бюджет"]


CLOSED_MEETING_PLAN = MeetingPlan(
    NOW + timedelta(days=4), "Технопарк", None, NOW + timedelta(days=3)
)
CLOSED_MEETING = Meeting(1, "ref", "Собрание", CLOSED_MEETING_PLAN, MeetingStatus.CLOSED, 0, NOW)


def test_closed_meeting_accepts_materials_but_a_cancelled_one_does_not():
    check_can_add_materials(
        CLOSED_MEETING, existing_count=MAX_MATERIALS_PER_MEETING - 1, new_count=1
    )
    with pytest.raises(Refusal, match="materials-too-many"):
        check_can_add_materials(
            CLOSED_MEETING, existing_count=MAX_MATERIALS_PER_MEETING - 1, new_count=2
        )
    with pytest.raises(Refusal, match="meeting-is-cancelled"):
        check_can_add_materials(
            replace(CLOSED_MEETING, status=MeetingStatus.CANCELLED),
            existing_count=0,
            new_count=1,
        )


def test_download_before_the_latest_upload_counts_as_outdated():
    files = [Material(2, "document:1", "Устав.pdf", "", NOW, id=1, meeting_id=1, item=0)]
    downloaded_at = {1: NOW, 2: NOW - timedelta(minutes=1)}
    result = group_by_download_status([FIRST, SECOND, THIRD], downloaded_at, files)
    assert result == {"newest": [FIRST], "earlier": [SECOND], "none": [THIRD]}
    assert group_by_download_status([FIRST], downloaded_at, [])["newest"] == [FIRST]


def test_files_are_assigned_to_items_singly_or_all_at_once():
    first = assign_attachments(decode_attachments("document:1 document:2 photo:3"), 2)
    assert encode_attachments(first) == "document:1@2 document:2 photo:3"
    assert (
        encode_attachments(assign_attachments(first, 0, all_remaining=True))
        == "document:1@2 document:2@0 photo:3@0"
    )


def test_files_follow_moved_items_and_are_unassigned_from_removed_ones():
    files = decode_attachments("document:1@2 document:2@0 document:3@3 document:4")
    before = [AgendaItem(2, "О бюджете"), AgendaItem(3, "О планах")]
    after = [AgendaItem(1, "О бюджете"), AgendaItem(2, "Разное")]
    expected = "document:1@1 document:2@0 document:3 document:4"
    assert encode_attachments(remap_attachments(files, before, after)) == expected
