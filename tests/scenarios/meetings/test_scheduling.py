"""An organiser calls a meeting, organisations reply, it is changed and called off."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.meetings import (
    AGENDA,
    CERAMICS,
    LINK,
    MAKER,
    OBSERVER,
    PEOPLE,
    PLACE,
    TITLE,
    call,
    card,
    describe,
    gather,
    run,
    texts,
)
from tests.support.steps.people import accepted, join
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """Two participants and an observer."""
    await gather(world)
    return world


async def test_a_meeting_is_called_and_everybody_replies_from_their_card(cluster: World) -> None:
    review = await describe(cluster)
    assert "16 марта 2026 г., понедельник, 10:00 (НСК)" in review
    assert "О создании кластера — ЦКР" in review
    called = await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Извещение отправляется 3 людям" in called
    assert "Обещали участвовать: 0 из 2, для кворума нужно 1" in called
    for person in PEOPLE.values():
        notice = cluster.screen(person)
        assert notice.startswith(f"Собрание 16 марта 2026 г.: {TITLE}")
        assert "Ответьте, пожалуйста, до 12 марта 2026" in notice
        assert "О создании кластера — ЦКР" in notice
        assert PLACE in notice
        assert LINK in notice
    assert "Вести собрание" in cluster.labels(users.SECOND_ORGANISER)

    taken = await cluster.presses(users.APPLICANT, "Буду очно")
    assert "Ответ записан: ООО «Обь-Имплант» — «Буду очно»" in taken
    await cluster.presses(PEOPLE[OBSERVER], "Буду онлайн")
    console = await run(cluster)
    assert "Обещали участвовать: 1 из 2, для кворума нужно 1" in console
    answered = await cluster.presses(users.ORGANISER, "Кто что ответил")
    assert "Онлайн: 1" in answered
    assert "Ещё не ответили: 1" in answered
    silent = await cluster.presses(users.ORGANISER, "Кто не ответил")
    assert "1. ООО «Приобская биокерамика»" in silent
    assert "meeting answered" in str(await cluster.rows("SELECT entry FROM journal"))


async def test_the_silent_are_named_with_their_telephones_in_pages(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.people.non_responders.views.NON_RESPONDERS_PER_PAGE", 2)
    await call(cluster)
    await run(cluster)
    first = await cluster.presses(users.ORGANISER, "Кто не ответил")
    second = await cluster.presses(users.ORGANISER, "Следующие")
    assert "Не ответили: 3" in first
    assert "Не ответили: 3" in second
    for number in PEOPLE:
        who = users.participant(number)
        line = next(each for each in (first + "\n" + second).split("\n") if who.name in each)
        assert "+7 " in line
    assert "+7 " not in await cluster.presses(users.APPLICANT, "Кто придёт")


async def test_a_notice_pasted_as_the_title_is_refused_and_its_heading_is_no_item(
    cluster: World,
) -> None:
    await cluster.says(users.ORGANISER, "/meetings")
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    refused = await cluster.says(users.ORGANISER, f"{TITLE}\nПовестка дня:\n1. Разное")
    assert "Название должно занимать одну строку, а вы прислали 3 строки" in refused
    await cluster.says(users.ORGANISER, TITLE, "16.03.2026 10:00")
    await cluster.presses(users.ORGANISER, "Очно")
    agenda = "Повестка дня:\n1. О дорожной карте (Кластеров П.), 20 минут\n2. Разное"
    review = await cluster.says(users.ORGANISER, PLACE, agenda, "12.03.2026 18:00")
    assert "Повестка дня" not in review
    assert "1. О дорожной карте — Кластеров П., 20 мин\n2. Разное" in review


async def test_the_agenda_and_who_comes_open_by_button(cluster: World) -> None:
    await call(cluster)
    await cluster.presses(users.APPLICANT, "Не смогу")
    agenda = await cluster.presses(users.APPLICANT, "Повестка")
    assert "1. Открытие собрания — Генеральный директор, 15 мин" in agenda
    assert "2. О создании кластера — ЦКР\n3. Разное" in agenda
    await cluster.presses(users.APPLICANT, "Карточка собрания")
    assert "никто не ответил" in await cluster.presses(users.APPLICANT, "Кто придёт")
    await cluster.presses(PEOPLE[CERAMICS], "Придёт коллега")
    await cluster.presses(users.APPLICANT, "Карточка собрания")
    comes = await cluster.presses(users.APPLICANT, "Кто придёт")
    assert "Придёт коллега: 1\nООО «Приобская биокерамика»" in comes
    assert "Обь-Имплант" not in comes


async def test_a_colleague_changes_the_reply_and_the_first_is_told(cluster: World) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    await call(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    assert "— «Буду очно»" in cluster.screen(users.COLLEAGUE)
    await cluster.presses(users.COLLEAGUE, "Буду онлайн")
    assert "— «Буду онлайн»" in cluster.screen(users.APPLICANT)
    kept = "SELECT answer, superseded_at IS NULL FROM meeting_replies ORDER BY id"
    assert await cluster.rows(kept) == [("in_person", 0), ("online", 1)]


async def test_the_same_reply_twice_is_one_reply_and_nobody_is_told_again(cluster: World) -> None:
    await join(cluster, users.participant(MAKER))
    await cluster.presses(users.APPLICANT, "Принять")
    await call(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно", "Буду очно")
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(1,)]
    told = [text for text in texts(cluster, users.COLLEAGUE) if "Ответ записан: ООО" in text]
    assert len(told) == 1


async def test_a_reply_counts_until_the_second_of_the_deadline(cluster: World) -> None:
    await call(cluster)
    cluster.clock.tick(days=10, hours=8)
    await cluster.presses(users.APPLICANT, "Буду очно")
    cluster.clock.tick(seconds=1)
    await cluster.presses(PEOPLE[CERAMICS], "Буду очно")
    assert "Ответы принимались до 12 марта 2026" in cluster.alert(PEOPLE[CERAMICS])
    assert "Буду очно" not in cluster.labels(PEOPLE[CERAMICS])
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(1,)]


async def test_a_person_of_two_organisations_replies_for_each(cluster: World) -> None:
    await accepted(cluster, users.participant(4), person=users.COLLEAGUE)
    await cluster.says(users.COLLEAGUE, "/organisation")
    await cluster.presses(users.COLLEAGUE, "Добавить организацию")
    await cluster.says(users.COLLEAGUE, users.participant(MAKER).inn)
    await cluster.presses(users.COLLEAGUE, "Стать представителем")
    await cluster.says(users.COLLEAGUE, "Игорь Напарник, директор")
    await cluster.shares_contact(users.COLLEAGUE, "+7 (383) 000-00-77")
    await cluster.says(users.COLLEAGUE, "two@example.org")
    await cluster.presses(users.COLLEAGUE, "Отправить")
    await cluster.presses(users.APPLICANT, "Принять")
    await call(cluster)
    assert (
        len([t for t in texts(cluster, users.COLLEAGUE) if t.startswith("Собрание 16 марта")]) == 1
    )
    await cluster.presses(users.COLLEAGUE, "От имени: ООО «Обь-Имплант»", "Буду очно")
    shown = await card(cluster, users.COLLEAGUE)
    assert "ООО «Обь-Имплант»: ваш ответ — «Буду очно»" in shown
    assert "ответа пока нет" in shown


async def test_the_draft_of_a_notice_outlives_a_restart(cluster: World) -> None:
    await describe(cluster)
    again = await cluster.restart()
    called = await again.presses(users.ORGANISER, "Созвать собрание")
    assert "Собрание созвано" in called
    again = await again.restart()
    await again.presses(users.APPLICANT, "Буду очно")
    assert "Обещали участвовать: 1 из 2" in await run(again)
    await again.app.close()


async def test_two_presses_on_send_call_one_meeting(cluster: World) -> None:
    await describe(cluster)
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press_label(users.ORGANISER, newest, "Созвать собрание")
    cluster.telegram.press_label(users.ORGANISER, newest, "Созвать собрание")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM meetings") == [(1,)]
    assert (
        len([t for t in texts(cluster, users.APPLICANT) if t.startswith("Собрание 16 марта")]) == 1
    )


async def test_answers_that_cannot_be_are_refused_with_what_to_do(cluster: World) -> None:
    await cluster.says(users.ORGANISER, "/meetings")
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    await cluster.says(users.ORGANISER, TITLE)
    assert "уже прош" in await cluster.says(users.ORGANISER, "01.03.2026 10:00")
    await cluster.says(users.ORGANISER, "16.03.2026 10:00")
    await cluster.presses(users.ORGANISER, "Онлайн")
    assert "не похоже на ссылку" in await cluster.says(users.ORGANISER, "пришлём позже")
    await cluster.says(users.ORGANISER, LINK)
    assert "В строке 2 проверьте минуты" in await cluster.says(
        users.ORGANISER, "Открытие\nДоклад — ЦКР — 1000"
    )
    await cluster.says(users.ORGANISER, AGENDA)
    late = await cluster.says(users.ORGANISER, "16.03.2026 10:00")
    assert "Ответы нужны до начала собрания" in late
    review = await cluster.says(users.ORGANISER, "12.03.2026 18:00")
    assert "Место" not in review
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Буду очно" not in cluster.labels(users.APPLICANT)
    assert "Буду онлайн" in cluster.labels(users.APPLICANT)


async def test_a_draft_whose_date_has_passed_is_not_sent(cluster: World) -> None:
    await describe(cluster)
    cluster.clock.tick(days=12)
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Срок ответов уже прошёл" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM meetings") == [(0,)]


async def test_strangers_members_and_the_excluded_do_nothing_they_must_not(
    cluster: World,
) -> None:
    await call(cluster)
    await enter(cluster, users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/meetings")
    assert "Созвать собрание" not in await _labels_of_list(cluster)
    forged = {
        users.STRANGER: ("tl:0", "tm:1", "tr:1:1:in_person", "tw:1", "ta:1", "tc:1", "tn", "tg:1"),
        PEOPLE[OBSERVER]: ("tn", "tg:1", "te:1", "th:1", "tx:1", "uo:1", "ul:1:0", "uc:1"),
    }
    for person, presses in forged.items():
        newest = cluster.messages(person)[-1]["message_id"]
        for data in presses:
            cluster.telegram.press(person, newest, data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    newest = cluster.messages(PEOPLE[OBSERVER])[-1]["message_id"]
    cluster.telegram.press(PEOPLE[OBSERVER], newest, "tr:1:1:in_person")
    await cluster.settle()
    assert "не представляете" in cluster.alert(PEOPLE[OBSERVER])
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(0,)]


async def _labels_of_list(world: World) -> list[str]:
    await world.says(users.APPLICANT, "/meetings")
    return world.labels(users.APPLICANT)


async def test_an_excluded_organisation_leaves_the_forecast_and_replies_no_more(
    cluster: World,
) -> None:
    await call(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    await cluster.says(users.ORGANISER, "/participants", "ООО «Обь-Имплант»")
    await cluster.presses(users.ORGANISER, "Предложить исключить")
    await cluster.says(users.ORGANISER, "Ликвидация", users.participant(MAKER).inn)
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    assert "Обещали участвовать: 0 из 1, для кворума нужно 1" in await run(cluster)
    old = next(m for m in cluster.messages(users.APPLICANT) if "Ответ записан: ООО" in m["text"])
    cluster.telegram.press_label(users.APPLICANT, old["message_id"], "Не смогу")
    await cluster.settle()
    assert "устарела" in cluster.alert(users.APPLICANT)


async def test_a_foreigner_reads_the_notice_in_english(cluster: World) -> None:
    await cluster.says(PEOPLE[CERAMICS], "/language")
    await cluster.presses(PEOPLE[CERAMICS], "English")
    await call(cluster)
    notice = cluster.screen(PEOPLE[CERAMICS])
    assert notice.startswith(f"Meeting on 16 March 2026: {TITLE}\n\nPlease reply by 12 March 2026")
    taken = await cluster.presses(PEOPLE[CERAMICS], "A colleague will come")
    assert "— “A colleague will come”" in taken


async def test_an_unanswered_meeting_waits_on_the_desk_until_any_colleague_answers(
    cluster: World,
) -> None:
    await call(cluster)
    desk = await cluster.says(users.APPLICANT, "/desk")
    assert f"ответить, придёте ли: {TITLE}, до 12 марта 2026" in desk
    await cluster.presses(users.APPLICANT, "Ответить на приглашение", "Не смогу")
    assert "Сейчас от вас ничего не нужно" in await cluster.says(users.APPLICANT, "/desk")


async def test_the_nearest_meeting_is_first_and_one_comes_back_to_where_it_stood(
    cluster: World,
) -> None:
    for day in range(9, 0, -1):
        await call(cluster, starts=f"{10 + day}.04.2026 10:00", reply_by="31.03.2026 18:00")
    listed = await cluster.says(users.APPLICANT, "/meetings")
    assert listed.index("11 апреля") < listed.index("12 апреля") < listed.index("18 апреля")
    assert "19 апреля" not in listed
    assert cluster.labels(users.APPLICANT)[:4] == ["1", "2", "3", "4"]
    await cluster.presses(users.APPLICANT, "Следующие", "9")
    assert "19 апреля" in cluster.screen(users.APPLICANT)
    assert "9. 19 апреля" in await cluster.presses(users.APPLICANT, "Все собрания")
