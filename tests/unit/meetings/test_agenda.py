"""What has become of an agenda, and when people hear of it."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.agenda.rules import (
    MAX_MATERIALS_PER_MEETING,
    AgendaDiff,
    DownloadStatus,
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

NSK = ZoneInfo("Asia/Novosibirsk")
OPENING, REPORT, REST = (
    AgendaItem(n, title, id=n) for n, title in enumerate(("Открытие", "Доклад", "Разное"), 1)
)

NOW = datetime(2016, 7, 1, 10, tzinfo=ZoneInfo("Asia/Novosibirsk"))
FIRST, SECOND, THIRD = (Seat(n, f"Участник {n}", votes=True) for n in (1, 2, 3))
AGENDA = [OPENING, REPORT, REST]


def at(day: int, hour: int, minute: int = 0) -> datetime:
    """Return a moment of July 2016; the 5th is a Tuesday."""
    return datetime(2016, 7, day, hour, minute, tzinfo=NSK)


PLAN = MeetingPlan(at(5, 10), "Технопарк", "", at(4, 10))
MEETING = Meeting(1, "ref", "Собрание", PLAN, MeetingStatus.ANNOUNCED, 0, at(1, 10))


def titles(agenda: list[AgendaItem]) -> list[tuple[int, str]]:
    return [(item.number, item.title) for item in agenda]


def test_new_items_stand_before_any_other_business():
    found = add_items(AGENDA, [AgendaItem(1, "О бюджете")])
    assert titles(found) == [(1, "Открытие"), (2, "Доклад"), (3, "О бюджете"), (4, "Разное")]
    assert [item.is_added for item in found] == [False, False, True, False]
    assert titles(add_items(AGENDA[:2], [AgendaItem(1, "О бюджете")]))[-1] == (3, "О бюджете")


def test_an_agenda_has_a_last_item_and_an_end():
    with pytest.raises(Refusal, match="agenda-last-item"):
        remove_item([REPORT], REPORT.id)
    with pytest.raises(Refusal, match="agenda-too-many"):
        add_items([REPORT] * 30, [REST])


def test_an_item_moves_and_stays_at_the_ends():
    assert titles(move_item(AGENDA, 2, offset=-1))[0] == (1, "Доклад")
    assert titles(move_item(AGENDA, 1, offset=-1)) == titles(AGENDA)
    assert titles(move_item(AGENDA, 3, offset=1)) == titles(AGENDA)


def test_the_difference_names_what_people_must_know():
    now = remove_item(edit_item(AGENDA, 2, AgendaItem(1, "Доклад ЦКР")), 1)
    found = diff_agendas(AGENDA, now)
    assert found.removed == (OPENING,)
    assert [(was.title, is_.title) for was, is_ in found.changed] == [("Доклад", "Доклад ЦКР")]
    assert found.new_order == ()


def test_only_items_that_have_moved_make_another_order():
    assert diff_agendas(AGENDA, move_item(AGENDA, 2, offset=-1)).new_order
    assert (
        diff_agendas(AGENDA, move_item(move_item(AGENDA, 2, offset=-1), 2, offset=1))
        == AgendaDiff()
    )
    assert not diff_agendas(AGENDA, AGENDA)


@pytest.mark.parametrize(
    ("now", "told"),
    [
        (at(4, 12), at(4, 12, 5)),
        (at(3, 12), at(4, 9)),  # a Sunday
        (at(4, 21), at(5, 9)),  # there is an hour left then
        (at(5, 9, 58), at(5, 10)),
    ],
)
def test_people_hear_of_it_by_day_and_before_it_begins(now: datetime, told: datetime):
    assert change_notice_time(PLAN, now, NSK) == told


def test_before_an_early_meeting_they_hear_of_it_at_once():
    early = replace(PLAN, starts=at(5, 9, 30))
    assert change_notice_time(early, at(4, 21), NSK) == at(4, 21, 5)


def test_a_meeting_that_has_begun_keeps_its_agenda():
    check_can_edit_agenda(MEETING, at(5, 9), has_voting_started=False)
    open_ = replace(MEETING, status=MeetingStatus.REGISTRATION)
    check_can_edit_agenda(open_, at(5, 9, 50), has_voting_started=False)
    for meeting, now, is_voted in (
        (MEETING, at(5, 10), False),
        (open_, at(5, 9, 50), True),
        (replace(MEETING, status=MeetingStatus.CLOSED), at(5, 9), False),
    ):
        with pytest.raises(Refusal, match="agenda-began"):
            check_can_edit_agenda(meeting, now, has_voting_started=is_voted)
    check_can_add_items(open_, at(5, 11), has_voting_started=True)
    with pytest.raises(Refusal, match="agenda-open-first"):
        check_can_add_items(MEETING, at(5, 11), has_voting_started=False)


def test_what_a_meeting_adds_stands_last():
    agenda = [AgendaItem(1, "Отчёт", id=1), AgendaItem(2, "Разное", id=2)]
    before, during = (
        add_items(agenda, [AgendaItem(1, "Бюджет")], has_started=b) for b in (False, True)
    )
    assert [item.title for item in before] == ["Отчёт", "Бюджет", "Разное"]
    assert [item.title for item in during] == ["Отчёт", "Разное", "Бюджет"]


PLAN_MATERIALS = MeetingPlan(NOW + timedelta(days=4), "Технопарк", "", NOW + timedelta(days=3))
MEETING_MATERIALS = Meeting(1, "ref", "Собрание", PLAN_MATERIALS, MeetingStatus.CLOSED, 0, NOW)


def test_a_meeting_that_is_over_takes_files_and_a_cancelled_one_does_not():
    check_can_add_materials(
        MEETING_MATERIALS, existing_count=MAX_MATERIALS_PER_MEETING - 1, new_count=1
    )
    with pytest.raises(Refusal, match="materials-too-many"):
        check_can_add_materials(
            MEETING_MATERIALS, existing_count=MAX_MATERIALS_PER_MEETING - 1, new_count=2
        )
    with pytest.raises(Refusal, match="meeting-is-cancelled"):
        check_can_add_materials(
            replace(MEETING_MATERIALS, status=MeetingStatus.CANCELLED),
            existing_count=0,
            new_count=1,
        )


def test_who_took_them_before_the_last_one_came_has_earlier_ones():
    files = [Material(1, 1, 0, 2, "document:1", "Устав.pdf", "", NOW)]
    taken = {1: NOW, 2: NOW - timedelta(minutes=1)}
    found = group_by_download_status([FIRST, SECOND, THIRD], taken, files)
    assert found == DownloadStatus((FIRST,), (SECOND,), (THIRD,))
    assert group_by_download_status([FIRST], taken, []).up_to_date == (FIRST,)


def test_files_are_put_to_items_one_by_one_or_the_rest_together():
    first = assign_attachments(decode_attachments("document:1 document:2 photo:3"), 2)
    assert encode_attachments(first) == "document:1@2 document:2 photo:3"
    assert (
        encode_attachments(assign_attachments(first, 0, all_remaining=True))
        == "document:1@2 document:2@0 photo:3@0"
    )


def test_files_follow_their_items_to_another_agenda_and_wait_where_that_is_gone():
    files = decode_attachments("document:1@2 document:2@0 document:3@3 document:4")
    before = [AgendaItem(2, "О бюджете"), AgendaItem(3, "О планах")]
    now = [AgendaItem(1, "О бюджете"), AgendaItem(2, "Разное")]
    moved = "document:1@1 document:2@0 document:3 document:4"
    assert encode_attachments(remap_attachments(files, before, now)) == moved
