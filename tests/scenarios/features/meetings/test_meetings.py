"""Calling, editing, copying and cancelling a meeting."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from bot.features.assembly.callbacks import ShowBodies
from bot.features.assembly.models import MEETING_START_KEY, Meeting
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.meetings import (
    LINK,
    PLACE,
    TITLE,
    call_meeting,
    edit_meeting,
    fill_meeting_form,
    open_meeting,
)
from tests.support.steps.people import register_organisers
from tests.support.steps.records import attach, file_names, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRST, SECOND, THIRD = (VOTER_BASE + number for number in (2, 3, 4))
"""They represent the organisations 1, 2 and 3. The first two are the council."""
COUNCIL = "Совет"
INVITATION = "В повестке"
SHORT_LINK = LINK.removeprefix("https://")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await assembly.add_body(world, COUNCIL, [1, 2], notice_days=3)
    return world


async def load(world: World, meeting_id: int = 1) -> Meeting:
    return await world.app.database.read(lambda store: store.meetings.get(meeting_id))


async def calendar_lines(world: World, label: str = ru("meeting-calendar")) -> set[str]:
    await wait(world)  # or it would be a double tap
    await world.presses(FIRST, label)
    stored = world.telegram.find_file(world.messages(FIRST)[-1]["document"]["file_id"])
    return set(stored.content.decode().replace("\r\n ", "").split("\r\n"))


# Calling


@pytest.mark.essential
async def test_notice_has_the_plan_the_agenda_and_rsvp_buttons(cluster: World) -> None:
    review = await fill_meeting_form(cluster)
    assert "Общее собрание: 3 организации, сразу. Кворум — 2." in review
    assert "По правилам" not in review
    assert len(cluster.messages(ORGANISER)[-1]["buttons"]) <= 6
    card = await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert "Секретарь: Ольга Секретарёва" in card
    notice = cluster.screen(FIRST)
    for fact in (TITLE, "16 марта, 10:00", f"\n{PLACE}\n", SHORT_LINK, "О создании кластера"):
        assert fact in notice
    assert {
        ru("rsvp-coming"),
        ru("rsvp-online"),
        ru("rsvp-not_coming"),
        ru("meeting-calendar"),
    } <= set(cluster.labels(FIRST))
    assert not texts(cluster, ORGANISER, ru("rsvp-question"))
    assert TITLE in await cluster.says(FIRST, "/desk")


@pytest.mark.essential
async def test_only_the_members_of_a_body_are_invited_but_all_can_read(cluster: World) -> None:
    assert f"{COUNCIL}: 2 организации" in await fill_meeting_form(cluster, body=COUNCIL)
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert [len(texts(cluster, each, INVITATION)) for each in (FIRST, SECOND, THIRD)] == [1, 1, 0]
    assert PLACE in await open_meeting(cluster, THIRD)
    assert ru("rsvp-coming") not in await cluster.all_labels(THIRD)
    assert TITLE not in await cluster.says(THIRD, "/desk")


@pytest.mark.parametrize(
    ("when", "start", "end"),
    [
        ("17 марта с 10:00 до 16:00", "20260317T030000Z", "20260317T090000Z"),
        ("16 апреля 2026г.17-00ч.", "20260416T100000Z", "20260416T120000Z"),
    ],
)
@pytest.mark.essential
async def test_calendar_file_has_the_typed_times(
    cluster: World, when: str, start: str, end: str
) -> None:
    await call_meeting(cluster, when=when)
    assert {f"DTSTART:{start}", f"DTEND:{end}"} <= await calendar_lines(cluster)


async def test_a_caption_answers_no_question_unless_it_is_an_agenda(cluster: World) -> None:
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, ru("meeting-new"), ru("body-assembly"))
    assert "Как назовём" in await attach(cluster, "Устав.pdf", caption="Проект устава")
    await cluster.says(ORGANISER, TITLE, "16 марта 10:00", ru("meeting-mode-online"), LINK)
    assert "Каждый вопрос" in await attach(cluster, "Смета.pdf", caption="Смета на год")
    review = await attach(cluster, "План.pdf", caption="1. Об уставе\n2. О плане")
    assert f" {TITLE}\n" in review
    assert "2. О плане" in review
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    await wait(cluster)
    assert file_names(cluster, FIRST) == ["Устав.pdf", "Смета.pdf", "План.pdf"]


async def test_pasted_notice_is_shown_and_corrected_item_by_item(cluster: World) -> None:
    notice = "Коллеги!\n1. Отчёт – докл. ревизор\n2. Смета\n3. Сайт\n\nЯвка <обязательна>."
    left_out = "Не вошло:\nКоллеги!\nЯвка <обязательна>."
    review = await fill_meeting_form(cluster, agenda=notice)
    assert "1. Отчёт — ревизор\n2. Смета\n3. Сайт\n" in review
    assert left_out in review
    await cluster.presses(ORGANISER, ru("label-meeting_agenda"))
    assert "Напишите номер от 1 до 3" in await cluster.says(ORGANISER, "убрать 4")
    assert "Повестка осталась прежней" in await cluster.says(ORGANISER, "второй не нужен")
    await cluster.says(ORGANISER, "+ Устав")
    for text in ("+ Разное", "убрать пункты 4, 5", "3. Взнос – 5000 руб.", "Убрать 2", "+ Выборы"):
        await cluster.presses(ORGANISER, ru("label-meeting_agenda"))
        review = await cluster.says(ORGANISER, text)
    assert "ревизор\n2. Взнос – 5000 руб.\n3. Выборы\n" in review
    assert left_out in review
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert "Взнос – 5000 руб." in cluster.screen(FIRST)
    assert "Смета" not in cluster.screen(FIRST)


async def test_invalid_answers_are_refused_with_guidance(cluster: World) -> None:
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, ru("meeting-new"), ru("body-assembly"))
    assert "одну строку" in await cluster.says(ORGANISER, "1\n2")
    await cluster.says(ORGANISER, TITLE, "16 марта 10:00", ru("meeting-mode-both"), PLACE)
    assert ru("meeting-link-shape") in await cluster.says(ORGANISER, "в зуме")
    assert "Онлайн: zoom.us/j/1" in await cluster.says(ORGANISER, "zoom.us/j/1", "Отчёт")
    await cluster.presses(ORGANISER, ru("label-meeting_until"))
    assert "позже начала" in await cluster.says(ORGANISER, "9:30")
    assert "10:00–13:00" in await cluster.says(ORGANISER, "до 13:00")


async def test_short_notice_is_said_and_does_not_wait_for_the_morning(cluster: World) -> None:
    cluster.clock.tick(hours=13)
    review = await fill_meeting_form(cluster, when="завтра в 9:00")
    assert "извещают за 14 дней, а до него остался 1 день." in review
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert texts(cluster, FIRST, INVITATION)


async def test_a_past_meeting_is_closed_at_once_and_sends_nothing(cluster: World) -> None:
    before = texts(cluster, FIRST)
    assert "дата уже прошла" in await fill_meeting_form(cluster, when="20 февраля 10:00")
    await cluster.presses(ORGANISER, ru("meeting-record-past"))
    assert (await load(cluster)).closed_at
    await edit_meeting(cluster, ru("label-meeting_place"), "Зал 2")
    await wait(cluster, days=1)
    assert texts(cluster, FIRST) == before


async def test_a_date_that_was_past_by_mistake_can_be_mended(cluster: World) -> None:
    await call_meeting(cluster, when="20 февраля 10:00")
    await edit_meeting(cluster, ru("label-meeting_start"), "20 марта 10:00")
    await wait(cluster, minutes=11)
    assert cluster.screen(FIRST).startswith(f"{TITLE}\nПятница, 20 марта")
    assert ru("rsvp-receipt-coming") in await cluster.presses(FIRST, ru("rsvp-coming"))


async def test_a_council_meeting_like_the_last_one_takes_five_actions(cluster: World) -> None:
    await call_meeting(cluster, title="Заседание", body=COUNCIL, when="20 февраля с 10:00 до 13:00")
    await open_meeting(cluster, title="Заседание")
    assert ru("meeting-copy") in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("meeting-copy"))
    await cluster.says(ORGANISER, "20 марта 15:00")
    await cluster.presses(ORGANISER, ru("label-meeting_agenda"))
    await cluster.says(ORGANISER, "1. Об итогах\n2. О смете")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    for fact in ("Заседание", COUNCIL, PLACE, "15:00", "15:00–17:00", "2. О смете"):
        assert fact in cluster.screen(FIRST)
    assert not texts(cluster, THIRD, INVITATION)


async def test_the_card_of_a_body_opens_the_form_for_it(cluster: World) -> None:
    await press(cluster, ORGANISER, ShowBodies())
    await cluster.presses(ORGANISER, COUNCIL, ru("body-call-meeting"))
    await cluster.says(ORGANISER, TITLE, "20 марта 15:00", ru("meeting-mode-hall"))
    assert f"{COUNCIL}: созвать на 20 марта?" in await cluster.says(ORGANISER, PLACE, "Смета")


@pytest.mark.essential
async def test_a_meeting_is_called_and_moved_on_the_page(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/meetings")
    await page.presses(ru("meeting-new"))
    page.unfolds(ru("form-defaults"))
    await page.fills(
        meeting_title=TITLE,
        meeting_start="2026-03-17T10:00",
        meeting_until="2026-03-17T16:00",
        meeting_agenda="Отчёт\nСмета",
    )
    assert page.errors.keys() == {"meeting_body", "meeting_format"}
    review = await page.fills(meeting_body="1", meeting_format="hall")
    assert ru("meeting-place-later") in review
    assert "Смета" in await page.presses(ru("meeting-invite", count=3))
    await page.presses(ru("record-edit"))
    assert "19 марта, 10:00–16:00" in await page.saves(meeting_start="2026-03-19T10:00")


# Editing


async def test_a_typo_in_the_title_is_mended_quietly_at_any_stage(cluster: World) -> None:
    await call_meeting(cluster, title="Общее сорбание")
    await cluster.presses(FIRST, ru("rsvp-coming"))
    await edit_meeting(cluster, ru("label-meeting_title"), "Общее собрине", title="сорбание")
    await wait(cluster, minutes=11)
    assert texts(cluster, SECOND, "Общее") == texts(cluster, SECOND, "собрине") != []

    await wait(cluster, days=14, minutes=30)
    meeting = await load(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, dict.fromkeys([1, 2, 3], "for"))
    await assembly.finalise(cluster, await assembly.close_ballot(cluster, ballot))
    await wait(cluster, days=1)
    assert TITLE in await edit_meeting(cluster, ru("label-meeting_title"), TITLE, title="собрине")
    assert not {ru("record-delete"), ru("meeting-cancel")} & set(
        await cluster.all_labels(ORGANISER)
    )
    assert "перенести его нельзя" in await edit_meeting(
        cluster, ru("label-meeting_start"), "1 апреля 10:00"
    ) + (cluster.alert(ORGANISER))


@pytest.mark.essential
async def test_a_new_date_is_told_with_the_rsvp_that_stands(cluster: World) -> None:
    await call_meeting(cluster, when="16 марта с 10:00 до 16:00")
    await cluster.presses(FIRST, ru("rsvp-coming"))
    await edit_meeting(cluster, ru("label-meeting_start"), "18 марта 11:00")
    await wait(cluster, minutes=10)
    assert ru("rsvp-receipt-coming") in cluster.screen(FIRST)
    assert not texts(cluster, FIRST, "Ответьте, пожалуйста")
    assert ru("rsvp-if-changed") in cluster.screen(FIRST)
    assert ru("rsvp-if-changed") not in cluster.screen(SECOND)
    assert "перенесено" in cluster.screen(FIRST)
    assert ru("rsvp-not_coming") in cluster.labels(FIRST)
    assert "DTEND:20260318T100000Z" in await calendar_lines(cluster)
    assert TITLE not in await cluster.says(FIRST, "/desk")
    assert await cluster.rows("SELECT rsvp FROM seats") == [("coming",)]


async def test_a_new_place_or_hour_is_told_and_keeps_rsvps(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(FIRST, ru("rsvp-coming"))
    await edit_meeting(cluster, ru("label-meeting_place"), "Зал 2")
    await edit_meeting(cluster, ru("label-meeting_start"), "16 марта 11:00")
    await wait(cluster, minutes=10)
    [message] = texts(cluster, FIRST, "Собрание перенесено")
    assert message.splitlines()[0].endswith("16 марта, 11:00")
    assert "Новое место: Зал 2" in message
    assert ru("rsvp-receipt-coming") in message
    assert TITLE not in await cluster.says(FIRST, "/desk")


@pytest.mark.essential
async def test_editing_the_agenda_keeps_ballots_and_marks_late_items(cluster: World) -> None:
    await call_meeting(cluster)
    ballot = await assembly.add_ballot(cluster, await load(cluster), item=2, is_open=False)
    await edit_meeting(
        cluster, ru("label-meeting_agenda"), "1. Устав\n2. Разное\n3. О создании Кластера — Ким Б."
    )
    await wait(cluster)
    [notice] = texts(cluster, FIRST, INVITATION)
    assert "1. Устав (включено или изменено после извещения)" in notice
    assert "\n2. Разное\n3. О создании Кластера —" in notice
    sql = f"SELECT number FROM agenda_items WHERE id = {ballot.agenda_item_id}"
    assert await cluster.rows(sql) == [(3,)]

    shown = await edit_meeting(cluster, ru("label-meeting_agenda"), "убрать 3")
    assert "Верните его в повестку" in shown + cluster.alert(ORGANISER)
    assert await cluster.rows(sql) == [(3,)]


async def test_a_new_date_reaches_somebody_who_had_blocked_the_bot(cluster: World) -> None:
    await call_meeting(cluster)
    cluster.telegram.block(FIRST)
    await edit_meeting(cluster, ru("label-meeting_start"), "19.03.2026 11:00")
    await wait(cluster, minutes=11)
    cluster.telegram.unblock(FIRST)
    await wait(cluster)
    notice, correction = texts(cluster, FIRST, TITLE)
    assert notice.endswith("ниже")
    assert correction.startswith("Собрание перенесено на четверг, 19 марта, 11:00")


async def test_a_file_of_the_same_name_replaces_and_recalls_the_old_one(cluster: World) -> None:
    await fill_meeting_form(cluster)
    await attach(cluster, "Смета.pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    await wait(cluster)
    await open_meeting(cluster, ORGANISER, ru("record-edit"))
    await cluster.sends_file(ORGANISER, "смета.pdf", b"%PDF-1.7 new", mime="application/pdf")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster)
    assert file_names(cluster, FIRST) == ["смета.pdf"]
    assert await cluster.rows("SELECT name FROM files") == [("смета.pdf",)]
    assert "смета.pdf" in await open_meeting(cluster, FIRST, ru("meeting-agenda-and-files"))


async def test_a_deleted_material_is_recalled_and_people_are_told(cluster: World) -> None:
    await fill_meeting_form(cluster)
    assert "Зарплаты.pdf" in await attach(cluster, "Зарплаты.pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    await wait(cluster)
    assert file_names(cluster, FIRST) == ["Зарплаты.pdf"]

    await open_meeting(
        cluster,
        ORGANISER,
        ru("record-edit"),
        ru("label-meeting_files"),
        ru("files-remove", name="Зарплаты.pdf"),
        ru("form-complete"),
        ru("record-save"),
    )
    await wait(cluster, minutes=11)

    assert file_names(cluster, FIRST) == []
    assert await cluster.rows("SELECT name FROM files") == []
    assert "Файл отозван" in cluster.messages(FIRST)[-2]["text"]
    assert "Убрано из чатов" in cluster.screen(ORGANISER)


async def test_a_new_date_is_told_although_a_new_file_resends_the_notice(cluster: World) -> None:
    await fill_meeting_form(cluster)
    await attach(cluster, "Смета.pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    await wait(cluster, minutes=30)
    await open_meeting(cluster, ORGANISER, ru("record-edit"))
    await cluster.sends_file(ORGANISER, "смета.pdf", b"%PDF-1.7 new", mime="application/pdf")
    await cluster.presses(ORGANISER, ru("label-meeting_start"))
    await cluster.says(ORGANISER, "18 марта 10:00")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=10)
    [message] = texts(cluster, FIRST, "Собрание перенесено")
    assert "Было: понедельник, 16 марта" in message
    assert "Было:" in message


async def test_a_form_on_the_page_leaves_the_chat_card_its_buttons(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await call_meeting(cluster)
    await page.opens("/meetings/1")
    await page.presses(ru("record-edit"))
    await page.saves(meeting_place="Зал 2")
    await wait(cluster)
    assert "Зал 2" in cluster.screen(ORGANISER)
    assert ru("record-edit") in cluster.labels(ORGANISER)


# Removing


async def test_after_an_rsvp_it_is_cancelled_with_its_ballots_and_its_event(cluster: World) -> None:
    await call_meeting(cluster)
    assert ru("record-delete") in await cluster.all_labels(ORGANISER)
    ballot = await assembly.add_ballot(cluster, await load(cluster), is_open=False)
    calendars = [await calendar_lines(cluster)]
    await edit_meeting(cluster, ru("label-meeting_start"), "17.03.2026 11:00")
    calendars.append(await calendar_lines(cluster))
    await cluster.presses(SECOND, ru("rsvp-coming"))
    await open_meeting(cluster, ORGANISER, ru("meeting-cancel"))
    await cluster.says(ORGANISER, "Зал занят")
    card = await cluster.presses(ORGANISER, ru("meeting-cancel-yes"))
    assert "Зал занят" in card
    assert ru("history-title") not in card
    await wait(cluster)
    await open_meeting(cluster, FIRST)
    calendars.append(await calendar_lines(cluster, ru("meeting-calendar-remove")))

    assert len({line for lines in calendars for line in lines if line.startswith("UID:")}) == 1
    versions = [line for lines in calendars for line in lines if line.startswith("SEQUENCE:")]
    assert versions == ["SEQUENCE:0", "SEQUENCE:1", "SEQUENCE:2"]
    assert {"METHOD:CANCEL", "STATUS:CANCELLED"} <= calendars[2]
    assert (await assembly.load_ballot(cluster, ballot.id)).cancel_reason == "Зал занят"
    await wait(cluster, days=11, hours=7)
    assert cluster.screen(SECOND).startswith(f"Собрание 17 марта отменено\n{TITLE}")
    assert "Зал занят" in await open_meeting(cluster, SECOND)


@pytest.mark.parametrize(("minutes", "is_move_told"), [(2, False), (11, True)])
async def test_cancellation_after_a_move_names_the_day_that_people_were_told(
    cluster: World, minutes: int, *, is_move_told: bool
) -> None:
    await call_meeting(cluster)
    await cluster.presses(SECOND, ru("rsvp-coming"))
    await edit_meeting(cluster, ru("label-meeting_start"), "27.03.2026 11:00")
    await wait(cluster, minutes=minutes)
    await open_meeting(cluster, ORGANISER, ru("meeting-cancel"))
    await cluster.says(ORGANISER, "Зал занят")
    await cluster.presses(ORGANISER, ru("meeting-cancel-yes"))
    await wait(cluster, minutes=11)
    assert cluster.screen(SECOND).startswith("Собрание 27 марта отменено")
    assert ("объявлено на 16 марта" in cluster.screen(SECOND)) is not is_move_told


async def test_cancelling_deletes_the_files_of_its_items(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(SECOND, ru("rsvp-coming"))
    [(item_id,)] = await cluster.rows("SELECT min(id) FROM agenda_items")
    await press(cluster, ORGANISER, EditRecord(item_id, "agenda_item"))
    await attach(cluster, "Зарплаты.pdf")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert await cluster.rows("SELECT name FROM files") == [("Зарплаты.pdf",)]
    await open_meeting(cluster, ORGANISER, ru("meeting-cancel"))
    await cluster.says(ORGANISER, "Зал занят")
    await cluster.presses(ORGANISER, ru("meeting-cancel-yes"))
    assert await cluster.rows("SELECT name FROM files") == []


# Later


async def test_those_coming_get_one_reminder_and_the_meeting_closes_itself(cluster: World) -> None:
    await call_meeting(cluster, when="18 марта 10:00")
    await cluster.all_press({FIRST: ru("rsvp-online"), SECOND: ru("rsvp-not_coming")})
    for _ in range(16 * 4 - 1):
        cluster.clock.tick(hours=6)
        await cluster.settle()
    await wait(cluster, hours=5)
    [reminder] = texts(cluster, FIRST, "Ждём вас в среду, 18 марта, в 10:00")
    assert ru("rsvp-receipt-online") in reminder
    assert SHORT_LINK in reminder
    assert not texts(cluster, SECOND, "Ждём")
    assert len(texts(cluster, THIRD, "см. ниже")) == 2, "the invitation and the first reminder"
    [last] = texts(cluster, THIRD, "Ждём ответа")
    assert PLACE in last
    assert not (await load(cluster)).closed_at
    await wait(cluster, hours=10)
    assert (await load(cluster)).closed_at
    assert ru("task-empty") in await cluster.says(THIRD, "/desk")


async def test_whoever_joins_later_gets_the_notice_once(cluster: World) -> None:
    await call_meeting(cluster)
    await add_representative(cluster, 5, VOTER_BASE + 5)
    for _ in range(3):
        await wait(cluster, hours=1)
    assert [len(texts(cluster, each, INVITATION)) for each in (FIRST, VOTER_BASE + 5)] == [1, 1]
    assert TITLE in await cluster.says(VOTER_BASE + 5, "/desk")


# Reading


async def test_list_has_the_nearest_first_and_then_the_past(cluster: World) -> None:
    for title, days in (("Давнее", -9), ("Дальнее", 9), ("Недавнее", -2), ("Ближнее", 2)):
        starts_at = cluster.clock.now() + timedelta(days=days)
        await assembly.add_meeting(cluster, title=title, starts_at=starts_at)
    await assembly.add_meeting(cluster, is_remote=True)
    await cluster.says(FIRST, "/meetings")
    assert cluster.labels(FIRST)[:3] == ["Ближнее", "Дальнее", ru("meetings-past")]
    assert "Заочное" not in cluster.screen(FIRST)
    await cluster.presses(FIRST, ru("meetings-past"))
    assert cluster.labels(FIRST)[:3] == ["Недавнее", "Давнее", ru("meetings-upcoming")]


async def test_list_has_the_readers_own_answer(cluster: World) -> None:
    assert ru("meetings-none") in await cluster.says(FIRST, "/meetings")
    await call_meeting(cluster)
    await cluster.presses(FIRST, ru("rsvp-online"))
    assert f"10:00 · {ru('rsvp-online')}" in await cluster.says(FIRST, "/meetings")
    assert f"10:00 · {ru('meeting-awaits-rsvp')}" in await cluster.says(SECOND, "/meetings")


async def test_page_has_the_agendas_times_and_only_staff_see_who_refused(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(SECOND, ru("rsvp-not_coming"))
    shown = await (await telegram_user_browser(cluster, FIRST)).opens("/meetings/1")
    assert "О создании кластера ЦКР 10:15" in shown
    assert ru("rsvp-is-not_coming") not in shown
    assert "Не смогут 1" in await (await telegram_user_browser(cluster, ORGANISER)).opens(
        "/meetings/1"
    )


async def test_a_meeting_without_voters_has_no_zero_of_zero(world: World) -> None:
    await register_organisers(world)
    card = await call_meeting(world)
    assert ru("attendance-no-voters") in card
    assert "из 0" not in card


async def test_card_fits_six_rows_for_every_role_at_every_stage(cluster: World) -> None:
    await add_representative(cluster, 3, SECOND_ORGANISER)
    await fill_meeting_form(cluster, body=COUNCIL)
    await attach(cluster, "1.pdf", "2.pdf", "3.pdf")
    await cluster.presses(
        ORGANISER, ru("label-meeting_chair"), f"Человек {FIRST}", ru("form-send-meeting")
    )
    for delta in ({}, {"days": 14, "minutes": 30}, {"days": 1}):
        await wait(cluster, **delta)
        for person in (ORGANISER, SECOND_ORGANISER, FIRST, SECOND, THIRD):
            await open_meeting(cluster, person)
            # An organiser who answers the invitation herself has both kinds of button.
            limit = 7 if person == SECOND_ORGANISER and not delta else 6
            assert len(cluster.keyboard(person)) <= limit, cluster.labels(person)


async def test_past_meeting_shows_neither_its_planned_hours_nor_its_link(cluster: World) -> None:
    planned_hours = re.compile(r"\d\d:\d\d–\d\d:\d\d")
    card = await call_meeting(cluster)
    assert SHORT_LINK in card
    assert planned_hours.search(card)

    cluster.clock.tick(days=60)
    await cluster.settle()
    card = await open_meeting(cluster)

    assert PLACE in card
    assert SHORT_LINK not in card
    assert not planned_hours.search(card)


async def test_the_form_says_where_an_end_that_nobody_typed_comes_from(cluster: World) -> None:
    await call_meeting(cluster)
    answers = await open_meeting(cluster, ORGANISER, ru("record-edit"))
    if ru("meeting-default-end") not in answers:
        answers = await cluster.presses(ORGANISER, ru("page-later-arrow"))
    assert ru("meeting-default-end") in answers


async def test_time_alone_keeps_the_day_of_the_meeting(cluster: World) -> None:
    await call_meeting(cluster, when="25.03.2026 10:00")
    before = await load(cluster)
    await edit_meeting(cluster, ru(f"label-{MEETING_START_KEY}"), "16:00")
    assert (await load(cluster)).starts_at == before.starts_at + timedelta(hours=6)


async def test_move_shows_the_answer_for_one_of_two_organisations(cluster: World) -> None:
    await add_representative(cluster, 3, FIRST)
    await call_meeting(cluster)
    await wait(cluster, hours=1)
    await cluster.presses(FIRST, ru("rsvp-coming"), "Обь-Имплант")
    await edit_meeting(cluster, ru(f"label-{MEETING_START_KEY}"), "17.03.2026 10:00")
    await wait(cluster, hours=1)
    notice = cluster.screen(FIRST)
    assert f"Обь-Имплант» · {ru('rsvp-receipt-coming')}" in notice
    assert ru("rsvp-question") in notice


async def test_organisers_typed_text_leads_to_calling_or_changing_a_meeting(cluster: World) -> None:
    await cluster.says(ORGANISER, "Собираемся в четверг")
    assert ru("shortcut-meeting") in cluster.labels(ORGANISER)
    assert ru("typed-change-meeting") not in await cluster.all_labels(ORGANISER)

    await call_meeting(cluster)
    await cluster.says(ORGANISER, "Перенесём на час позже")
    await cluster.presses_keys(ORGANISER, "typed-change-meeting")
    assert "на понедельник, 16 марта, 11:00" in await cluster.presses(ORGANISER, TITLE)

    await cluster.says(ORGANISER, "/menu", "Собрание 16 марта отменяется")
    await cluster.presses(ORGANISER, ru("typed-change-meeting"), ru("typed-cancel-instead"), TITLE)
    assert ru("record-edit") in cluster.labels(ORGANISER)


async def test_typed_text_does_not_replace_the_draft_of_a_meeting(cluster: World) -> None:
    await cluster.says(ORGANISER, "Собираемся в четверг")
    await cluster.presses_keys(ORGANISER, "shortcut-meeting")
    await cluster.presses(ORGANISER, "Совет · 2")
    await cluster.says(ORGANISER, TITLE, "/menu", "И ещё в пятницу")
    assert ru("form-draft-found") in await cluster.presses_keys(ORGANISER, "shortcut-meeting")


async def test_title_is_corrected_straight_from_the_review(cluster: World) -> None:
    await fill_meeting_form(cluster, title="Коллеги, ждём вас в четверг")
    assert ru("label-meeting_title") in cluster.labels(ORGANISER)
    await cluster.presses_keys(ORGANISER, "label-meeting_title")
    review = await cluster.says(ORGANISER, TITLE)
    assert TITLE in review
    assert "ждём вас в четверг" not in review
