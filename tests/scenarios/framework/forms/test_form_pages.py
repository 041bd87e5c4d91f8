"""Forms on one web page: errors, drafts, confirmation, files and pasted text."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import requisites_text, start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

MEETING = {
    "meeting_title": "Общее собрание",
    "meeting_start": "2026-04-02T10:00",
    "meeting_format": "online",
    "meeting_link": "telemost.yandex.ru/j/1",
    "meeting_agenda": "1. Отчёт\r\n2. Выборы",
}
TITLES = "SELECT title FROM meetings"


async def open_form(
    world: World, path: str, label: str, account: int = users.ORGANISER
) -> WebClient:
    browser = await telegram_user_browser(world, account)
    await browser.opens(path)
    await browser.presses(label)
    return browser


@pytest.fixture
async def page(world: World) -> WebClient:
    """An organiser's browser at the empty form of a new meeting."""
    await meetings.set_up_members(world)
    return await open_form(world, "/meetings", ru("meeting-new"))


async def test_meeting_is_called_after_one_page_and_a_confirmation(
    world: World, page: WebClient
) -> None:
    assert page.url == "/forms/meeting"
    assert {"datetime-local", "radio", "textarea", "file"} < {*page.input_form.inputs.values()}
    review = await page.fills(**MEETING)
    assert "Четверг, 2 апреля, 10:00" in review
    assert "1. Отчёт 2. Выборы" in review
    await page.presses(ru("form-correct"))
    assert "Выборы" not in await page.fills(meeting_agenda="1. Только отчёт")
    assert await world.rows(TITLES) == []
    await page.presses(ru("meeting-invite", count=3))
    assert await world.rows(TITLES) == [("Общее собрание",)]
    await page.opens("/forms/meeting")
    assert page.url == "/meetings"


async def test_unknown_form_is_not_found(page: WebClient) -> None:
    assert ru("page-missing") in await page.opens("/forms/none", status=404)


@pytest.mark.parametrize(
    "agenda",
    [
        "1. Отчёт\n2. Просьба ООО «Лад» об отсрочке взноса\n3. Смета\n4. Разное",
        "1. Отчёт\nДокладчик: Ким\n2. Смета\nДокладчик: главный инженер завода",
        "1. Отчёт\nДокладчик: Ким",
    ],
)
async def test_editing_one_word_of_an_agenda_changes_nothing_else(
    page: WebClient, agenda: str
) -> None:
    notice = f"{agenda}\n\nЯвка обязательна.".replace("\n", "\r\n")
    review = await page.fills(**MEETING | {"meeting_agenda": notice})
    assert "Не вошло: Явка обязательна." in await page.presses(ru("form-correct"))
    assert f"Исходный текст {' '.join(notice.split())}" in page.text
    edited = page.input_form.fields["meeting_agenda"].replace("Отчёт", "Доклад")
    too_long = edited.replace("Доклад", "Доклад" * 60)
    await page.fills(meeting_agenda=too_long)
    assert 'aria-invalid="true"' in page.html
    assert await page.fills(meeting_agenda=edited) == review.replace("Отчёт", "Доклад")


async def test_all_errors_are_shown_at_once_and_input_survives_a_reload(page: WebClient) -> None:
    wrong = {"meeting_start": "не знаю", "meeting_link": "<нет>", "meeting_agenda": "я" * 4001}
    await page.attaches("Смета.pdf", "Лишний.pdf", **MEETING | wrong)
    await page.reloads()
    assert page.errors.keys() == wrong.keys()
    assert page.input_form.fields.items() >= (MEETING | wrong).items()
    extra = page.html.rpartition('name="remove" value="')[2].partition('"')[0]
    await page.fills(**MEETING, remove=extra)
    card = await page.presses(ru("meeting-invite", count=3))
    assert "Смета.pdf" in card
    assert "Лишний.pdf" not in card


async def test_expired_token_saves_nothing_and_keeps_the_input(
    world: World, page: WebClient
) -> None:
    defaults = await world.rows("SELECT answers FROM drafts")
    assert "Страница устарела" in await page.submits(page.input_form, **MEETING, page="old")
    assert await world.rows("SELECT answers FROM drafts") == defaults
    assert "1. Отчёт 2. Выборы" in await page.fills()


async def test_another_site_cannot_fill_in_the_form(page: WebClient) -> None:
    await page.client.post(page.url, data=MEETING, headers={"sec-fetch-site": "cross-site"})
    await page.reloads()
    assert page.input_form.fields["meeting_title"] == ""


async def test_draft_moves_between_page_chat_and_an_older_tab(
    world: World, page: WebClient
) -> None:
    older_tab = page.input_form
    await page.submits(page.button(ru("form-save")), meeting_title="Правление")
    assert not page.errors
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, ru("meeting-new"), ru("form-resume"))
    await world.says(users.ORGANISER, "03.04.2026 11:00")
    assert "Черновик изменился" in await page.submits(older_tab, meeting_agenda="Отчёт")
    assert 'role="alert"' in page.html
    assert {"Правление", "2026-04-03T11:00", "Отчёт"} < {*page.input_form.fields.values()}


async def test_a_command_in_the_chat_does_not_close_the_page(world: World, page: WebClient) -> None:
    await world.says(users.ORGANISER, "/desk")
    assert "1. Отчёт 2. Выборы" in await page.fills(**MEETING)


async def test_form_sent_twice_acts_once_and_a_closed_one_returns_the_text(
    world: World, page: WebClient
) -> None:
    await page.opens("/announcements")
    await page.presses(ru("announcement-new"))
    form = page.input_form
    await page.fills(announcement_text="Субботник")
    send = page.button(ru("form-send-announcement"))
    for _ in range(2):
        await page.submits(send)
    await page.submits(form, announcement_text="Другой текст")
    assert await world.rows("SELECT COUNT(*) FROM announcements") == [(1,)]
    assert "ответ никому не отправлен" in page.text
    assert "Другой текст" in page.text


async def test_answer_to_a_question_that_does_not_apply_is_dropped(world: World) -> None:
    await meetings.set_up_members(world)
    page = await open_form(world, "/ballots", ru("absentee-new"))
    await page.presses(ru("ballot-kind-motion"))
    review = await page.fills(ballot_question="Принять устав", ballot_left_out_reason="Лишний")
    assert "Принять устав" in review
    assert "Лишний" not in review


async def test_answer_refused_at_the_review_keeps_the_other_answers(world: World) -> None:
    await meetings.set_up_members(world)
    page = await open_form(world, "/ballots", ru("absentee-new"))
    await page.presses(ru("ballot-kind-motion"))
    await page.fills(
        ballot_question="Принять устав",
        ballot_procedure="secret",
        absentee_open_until="2026-03-02T18:00",
    )
    assert "Слишком короткий срок" in page.html
    assert ru("absentee-start-motion") not in [form.label for form in page.forms]
    await page.presses(ru("form-correct"))
    await page.fills(absentee_open_until="2026-03-20T18:00")
    assert "20 марта" in await page.presses(ru("absentee-start-motion"))
    saved = await world.rows("SELECT question, procedure FROM ballots")
    assert saved == [("Принять устав", "secret")]


async def test_pasted_requisites_are_shown_for_checking_before_sending(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    page, participant = (
        await open_form(world, "/", ru("menu-apply"), users.STRANGER),
        users.participant(6),
    )
    assert "Проверьте их" in await page.fills(
        applicant_organisation=requisites_text(participant),
        applicant_address="г. Бердск, ул. Мира, 2",
        applicant_role="supplier",
        applicant_name="Вера Полевая, директор",
        applicant_phone="+7 913 000-00-01",
    )
    assert not page.errors
    filled = {participant.ogrn, "г. Бердск, ул. Мира, 2", "директор"}
    assert filled < {*page.input_form.fields.values()}
    await page.fills(applicant_inn="5499OOOO64")
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(0,)]
    await page.presses(ru("form-accept-suggestion", value="5499000064"))
    [(answers,)] = await world.rows("SELECT answers FROM applications")
    assert all(value in str(answers) for value in filled)


async def test_chat_review_offers_to_attach_files(world: World) -> None:
    await meetings.set_up_members(world)
    await meetings.fill_meeting_form(world)
    assert ru("label-meeting_files") in world.labels(users.ORGANISER)
    await world.presses(users.ORGANISER, ru("form-correct"))
    assert "Файлы: не указано" in world.labels(users.ORGANISER)


@pytest.mark.parametrize(
    ("path", "label"),
    [("/meetings", ru("meeting-new")), ("/announcements", ru("announcement-new"))],
)
async def test_opening_a_page_leaves_the_chat_question_waiting(
    world: World, path: str, label: str
) -> None:
    await meetings.set_up_members(world)
    await world.says(users.ORGANISER, "/announce")
    await open_form(world, path, label)
    world.clock.tick(seconds=5)
    assert "Кто закажет зал?" in await world.says(users.ORGANISER, "Кто закажет зал?")
    await world.presses(users.ORGANISER, ru("form-send-announcement"))
    assert await world.rows("SELECT COUNT(*) FROM announcements") == [(1,)]
    assert "никому не ушло" in await world.says(users.ORGANISER, "Я обедаю")


async def test_a_phone_extension_is_shown_in_words_and_survives_saving(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    page = await open_form(world, "/", ru("menu-apply"), users.STRANGER)
    await page.fills(applicant_phone="8 383 000-00-01 доб. 214")
    await page.fills(applicant_name="Вера Полевая")
    assert "applicant_phone" not in page.errors
    assert "доб. 214" in page.input_form.fields["applicant_phone"]
    assert ";ext=" not in page.html


async def test_saving_pasted_details_fills_in_the_fields_without_reporting_the_empty_ones(
    world: World,
) -> None:
    await start_and_consent(world, users.STRANGER)
    page = await open_form(world, "/", ru("menu-apply"), users.STRANGER)
    participant = users.participant(2)
    text = requisites_text(participant)
    await page.submits(page.button(ru("form-save")), applicant_organisation=text)
    assert not page.errors
    assert {participant.short_name, participant.inn} < {*page.input_form.fields.values()}


async def test_only_home_reminds_of_a_draft(world: World, page: WebClient):
    await page.submits(page.button(ru("form-save")), meeting_title="Общее собрание")
    assert "Остался черновик Созыв собрания" in await page.opens("/")

    other_browser = await telegram_user_browser(world, users.ORGANISER)
    assert "Остался черновик" not in await other_browser.opens("/announcements")
    await other_browser.opens("/forms/meeting")
    assert other_browser.input_form.fields["meeting_title"] == "Общее собрание"


async def test_page_refuses_to_shorten_an_open_ballot(world: World) -> None:
    await meetings.set_up_members(world)
    vote = await absentee.send_vote(world)
    deadlines = await world.rows("SELECT ends_at FROM meetings")
    page = await open_form(world, f"/absentee-votes/{vote.id}", ru("record-edit"))
    assert ru("form-field-required") in await page.fills(absentee_open_until="")
    assert "Участникам объявлен срок" in await page.fills(absentee_open_until="2026-03-06T18:00")
    assert await world.rows("SELECT ends_at FROM meetings") == deadlines
    assert "20 марта" in await page.fills(absentee_open_until="2026-03-20T18:00")
