"""What has become of an agenda, and when people hear of it."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.agenda.rules import (
    MOST,
    Difference,
    Material,
    Readers,
    answer_of,
    attached,
    check_may_add,
    check_may_add_items,
    check_may_change_agenda,
    difference,
    moved,
    moved_along,
    placed,
    readers,
    rewritten,
    told_at,
    with_new,
    without,
)
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, Plan, Seat
from bot.refusal import Refusal

NSK = ZoneInfo("Asia/Novosibirsk")
OPENING, REPORT, REST = (
    Item(n, title, id=n) for n, title in enumerate(("Открытие", "Доклад", "Разное"), 1)
)

NOW = datetime(2016, 7, 1, 10, tzinfo=ZoneInfo("Asia/Novosibirsk"))
FIRST, SECOND, THIRD = (Seat(n, f"Участник {n}", votes=True) for n in (1, 2, 3))
AGENDA = [OPENING, REPORT, REST]


def at(day: int, hour: int, minute: int = 0) -> datetime:
    """Return a moment of July 2016; the 5th is a Tuesday."""
    return datetime(2016, 7, day, hour, minute, tzinfo=NSK)


PLAN = Plan(at(5, 10), "Технопарк", "", at(4, 10))
MEETING = Meeting(1, "ref", "Собрание", PLAN, MeetingStatus.ANNOUNCED, 0, at(1, 10))


def titles(agenda: list[Item]) -> list[tuple[int, str]]:
    return [(item.number, item.title) for item in agenda]


def test_new_items_stand_before_any_other_business():
    found = with_new(AGENDA, [Item(1, "О бюджете")])
    assert titles(found) == [(1, "Открытие"), (2, "Доклад"), (3, "О бюджете"), (4, "Разное")]
    assert [item.is_added for item in found] == [False, False, True, False]
    assert titles(with_new(AGENDA[:2], [Item(1, "О бюджете")]))[-1] == (3, "О бюджете")


def test_an_agenda_has_a_last_item_and_an_end():
    with pytest.raises(Refusal, match="agenda-last-item"):
        without([REPORT], REPORT.id)
    with pytest.raises(Refusal, match="agenda-too-many"):
        with_new([REPORT] * 30, [REST])


def test_an_item_moves_and_stays_at_the_ends():
    assert titles(moved(AGENDA, 2, by=-1))[0] == (1, "Доклад")
    assert titles(moved(AGENDA, 1, by=-1)) == titles(AGENDA)
    assert titles(moved(AGENDA, 3, by=1)) == titles(AGENDA)


def test_the_difference_names_what_people_must_know():
    now = without(rewritten(AGENDA, 2, Item(1, "Доклад ЦКР")), 1)
    found = difference(AGENDA, now)
    assert found.taken_out == (OPENING,)
    assert [(was.title, is_.title) for was, is_ in found.changed] == [("Доклад", "Доклад ЦКР")]
    assert found.order == ()


def test_only_items_that_have_moved_make_another_order():
    assert difference(AGENDA, moved(AGENDA, 2, by=-1)).order
    assert difference(AGENDA, moved(moved(AGENDA, 2, by=-1), 2, by=1)) == Difference()
    assert not difference(AGENDA, AGENDA)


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
    assert told_at(PLAN, now, NSK) == told


def test_before_an_early_meeting_they_hear_of_it_at_once():
    early = replace(PLAN, starts=at(5, 9, 30))
    assert told_at(early, at(4, 21), NSK) == at(4, 21, 5)


def test_a_meeting_that_has_begun_keeps_its_agenda():
    check_may_change_agenda(MEETING, at(5, 9), is_voted=False)
    open_ = replace(MEETING, status=MeetingStatus.REGISTRATION)
    check_may_change_agenda(open_, at(5, 9, 50), is_voted=False)
    for meeting, now, is_voted in (
        (MEETING, at(5, 10), False),
        (open_, at(5, 9, 50), True),
        (replace(MEETING, status=MeetingStatus.CLOSED), at(5, 9), False),
    ):
        with pytest.raises(Refusal, match="agenda-began"):
            check_may_change_agenda(meeting, now, is_voted=is_voted)
    check_may_add_items(open_, at(5, 11), is_voted=True)
    with pytest.raises(Refusal, match="agenda-open-first"):
        check_may_add_items(MEETING, at(5, 11), is_voted=False)


def test_what_a_meeting_adds_stands_last():
    agenda = [Item(1, "Отчёт", id=1), Item(2, "Разное", id=2)]
    before, during = (with_new(agenda, [Item(1, "Бюджет")], has_begun=b) for b in (False, True))
    assert [item.title for item in before] == ["Отчёт", "Бюджет", "Разное"]
    assert [item.title for item in during] == ["Отчёт", "Разное", "Бюджет"]


PLAN_MATERIALS = Plan(NOW + timedelta(days=4), "Технопарк", "", NOW + timedelta(days=3))
MEETING_MATERIALS = Meeting(1, "ref", "Собрание", PLAN_MATERIALS, MeetingStatus.CLOSED, 0, NOW)


def test_a_meeting_that_is_over_takes_files_and_a_cancelled_one_does_not():
    check_may_add(MEETING_MATERIALS, has=MOST - 1, more=1)
    with pytest.raises(Refusal, match="materials-too-many"):
        check_may_add(MEETING_MATERIALS, has=MOST - 1, more=2)
    with pytest.raises(Refusal, match="meeting-is-cancelled"):
        check_may_add(replace(MEETING_MATERIALS, status=MeetingStatus.CANCELLED), has=0, more=1)


def test_who_took_them_before_the_last_one_came_has_earlier_ones():
    files = [Material(1, 1, 0, 2, "document:1", "Устав.pdf", "", NOW)]
    taken = {1: NOW, 2: NOW - timedelta(minutes=1)}
    found = readers([FIRST, SECOND, THIRD], taken, files)
    assert found == Readers((FIRST,), (SECOND,), (THIRD,))
    assert readers([FIRST], taken, []).newest == (FIRST,)


def test_files_are_put_to_items_one_by_one_or_the_rest_together():
    first = placed(attached("document:1 document:2 photo:3"), 2)
    assert answer_of(first) == "document:1@2 document:2 photo:3"
    assert answer_of(placed(first, 0, rest=True)) == "document:1@2 document:2@0 photo:3@0"


def test_files_follow_their_items_to_another_agenda_and_wait_where_that_is_gone():
    files = attached("document:1@2 document:2@0 document:3@3 document:4")
    before = [Item(2, "О бюджете"), Item(3, "О планах")]
    now = [Item(1, "О бюджете"), Item(2, "Разное")]
    moved = "document:1@1 document:2@0 document:3 document:4"
    assert answer_of(moved_along(files, before, now)) == moved
