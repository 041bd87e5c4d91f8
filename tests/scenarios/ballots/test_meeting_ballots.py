"""Ballots on agenda items: opening, voting, closing and the record in the minutes."""

from __future__ import annotations

from itertools import pairwise

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import QUESTION, TITLE
from tests.support.steps.ballots import TITLE as AGREEMENT
from tests.support.steps.meeting_ballots import (
    THIRD_VOTER,
    close_voting,
    draft_motion,
    go_to_item,
    invite_three_voters,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    open_meeting_controls,
    open_minutes,
)
from tests.support.steps.people import admit_organisation
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@cached_step
async def prepare_the_ballot(world: World) -> None:
    await draft_motion(world)


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting of three voters and an observer, with a ballot prepared for item 2."""
    await invite_three_voters(world)
    await prepare_the_ballot(world)
    return world


async def test_result_links_organiser_back_to_the_meeting(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    await close_voting(cluster)
    result = await cluster.presses(users.ORGANISER, f"Вопрос 2: {AGREEMENT}")
    assert "решение не принято" in result.lower()
    assert "Кворум есть" in await cluster.presses(users.ORGANISER, "Вести собрание")
    assert "Вести собрание" not in cluster.labels(FIRST_VOTER)


async def test_rejected_ballot_is_repeated_under_a_distinct_title(
    cluster: World,
) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    titles = (AGREEMENT, f"{AGREEMENT} (повторное)", f"{AGREEMENT} (повторное 2)")
    for title, next_title in pairwise(titles):
        await put_to_vote(cluster)
        await vote_on_motion(cluster, FIRST_VOTER, "Против")
        assert "решение не принято" in await close_voting(cluster)
        card = await cluster.presses(
            users.ORGANISER, f"Вопрос 2: {title}", "Провести голосование снова"
        )
        assert QUESTION in card
        assert f"«{next_title}»" in card
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    assert f"Открыто голосование № 3 «{AGREEMENT} (повторное 2)»" in cluster.screen(FIRST_VOTER)
    for person in (FIRST_VOTER, SECOND_VOTER):
        await vote_on_motion(cluster, person, "За")
    await close_voting(cluster)
    assert f"№ 3 «{AGREEMENT} (повторное 2)» завершено: решение принято" in cluster.screen(
        FIRST_VOTER
    )
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    assert "Решение принято. Голосовали повторно." in minutes
    assert "Провести снова" not in str(cluster.labels(users.ORGANISER))


async def test_attendee_who_does_not_vote_counts_as_taking_part(cluster: World) -> None:
    card = await open_meeting_controls(cluster)
    assert f"Вопрос 2: голосование «{AGREEMENT}» ждёт открытия" in card
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    card = await put_to_vote(cluster)
    assert f"Вопрос 2: идёт голосование № 1 «{AGREEMENT}»" in card
    assert "Проголосовало 0, на собрании присутствует 2 из 3" in card
    assert "Вопрос 2 повестки" in cluster.screen(FIRST_VOTER)

    await vote_on_motion(cluster, FIRST_VOTER, "За")
    ballot_card = await cluster.presses(users.ORGANISER, f"Вопрос 2: {AGREEMENT}")
    assert "Проголосовало: 1 из 3\nПрисутствует: 2 из 3" in ballot_card
    card = await close_voting(cluster)
    assert f"Вопрос 2: голосование № 1 «{AGREEMENT}» — решение не принято" in card
    result = cluster.screen(SECOND_VOTER)
    assert "Присутствовало на собрании 2 из 3, проголосовало 1." in result
    assert "Не голосовало 1: присутствующие без голоса считаются участвовавшими." in result
    assert "«За» — 1, а нужно было 2. Нужно больше половины присутствовавших (всего 2)" in result
    assert await cluster.rows("SELECT took_part, eligible FROM ballots") == [(2, 3)]
    names = await cluster.presses(SECOND_VOTER, "Голоса поимённо")
    assert "ООО «Обь-Имплант» · За" in names
    assert "ООО «Приобская биокерамика» · голоса нет" in names
    assert "· отсутствие при голосовании" in names


async def test_minutes_date_a_vote_that_closed_on_another_day(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    cluster.clock.tick(hours=17, minutes=55)
    await close_voting(cluster)
    minutes = await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    assert "Голосование закрыто: 17 марта 2026 г., вторник, 03:55 (НСК)." in minutes


async def test_minutes_record_the_decision_and_ignore_later_ballots(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    for person in (FIRST_VOTER, SECOND_VOTER):
        await vote_on_motion(cluster, person, "За")
    await close_voting(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
    expected_item = (
        "2. СЛУШАЛИ: О создании кластера — ЦКР\n"
        f"РЕШИЛИ: {QUESTION}.\n"
        "Голосовали: «за» — 2, «против» — 0, «воздержались» — 0. Решение принято. "
        "Присутствовало на собрании 2 из 3, проголосовало 2. Голосование закрыто: 10:00. "
        "В реестре: решение № 1 от 16 марта 2026 г."
    )
    assert expected_item in minutes
    await cluster.says(SECOND_VOTER, "/ballots")
    result = await cluster.presses(SECOND_VOTER, "Решения", "О создании кластера")
    place = "Принято на собрании 16 марта 2026 г., понедельник, 10:00 (НСК), вопрос 2 повестки"
    assert place in result

    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Новое голосование")
    await cluster.says(users.ORGANISER, "Предложение", "Позже", "Решить позже", "Большинство")
    no_meeting = "Предстоящих собраний нет"
    await cluster.presses(users.ORGANISER, "На собрании")
    assert no_meeting in cluster.alert(users.ORGANISER)
    await cluster.says(users.ORGANISER, "Сразу", "завтра 18:00", "Поимённо")
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    restarted = await cluster.restart()
    assert await open_minutes(restarted) == minutes
    await restarted.app.close()


async def test_voter_must_check_in_before_voting(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    assert "Открыто голосование № 1" in cluster.screen(THIRD_VOTER)
    card = await cluster.presses(THIRD_VOTER, "За")
    assert "Голосуют те, кто зарегистрировался на собрании" in card
    assert "За" not in cluster.labels(THIRD_VOTER)
    assert AGREEMENT not in await cluster.says(THIRD_VOTER, "/desk")
    await cluster.says(THIRD_VOTER, "/ballots")
    await cluster.presses(THIRD_VOTER, AGREEMENT)
    assert cluster.labels(THIRD_VOTER)[0] == "Я на месте"
    assert QUESTION in await cluster.presses(THIRD_VOTER, "Я на месте")
    assert cluster.labels(THIRD_VOTER)[:2] == ["За", "Против"]
    assert AGREEMENT in await cluster.says(THIRD_VOTER, "/desk")
    await cluster.presses(THIRD_VOTER, "Голосование № 1", "Против", "Подтвердить голос")
    assert "принят" in cluster.screen(THIRD_VOTER)


async def test_vote_remains_when_check_in_is_undone(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Регистрация", "Снять отметку: ООО «Обь-Имплант»")
    await close_voting(cluster)
    assert "Присутствовало на собрании 2 из 3, проголосовало 1" in cluster.screen(SECOND_VOTER)


async def test_meeting_cannot_be_closed_while_a_ballot_is_open(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    refusal = await cluster.presses(users.ORGANISER, "Закрыть собрание")
    assert f"Сначала завершите голосование «{AGREEMENT}»" in refusal
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "uc:1")
    await cluster.settle()
    assert "Сначала завершите голосование" in cluster.alert(users.ORGANISER)
    restarted = await cluster.restart()
    assert "Закрыть голосование № 1" in await restarted.presses(
        users.ORGANISER, "Закрыть голосование"
    )
    await restarted.presses(users.ORGANISER, "Да, закрыть", "Вести собрание", "Закрыть собрание")
    minutes = await restarted.presses(users.ORGANISER, "Да, закрыть собрание")
    assert f"ПРЕДЛОЖЕНО: {QUESTION}" in minutes
    assert "«воздержались» — 0. Решение не принято." in minutes
    await restarted.app.close()


async def test_timed_ballot_closes_automatically(cluster: World) -> None:
    await cluster.presses(users.ORGANISER, "Изменить", "Продлится", "10 минут")
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    assert "Голосовать можно до 16 марта 2026 г., понедельник, 10:10 (НСК)" in cluster.screen(
        FIRST_VOTER
    )
    assert "Организаторы могут закрыть голосование раньше." in cluster.screen(FIRST_VOTER)
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    await vote_on_motion(cluster, SECOND_VOTER, "За")
    cluster.clock.tick(minutes=10, seconds=1)
    await cluster.settle()
    assert "решение принято" in cluster.screen(SECOND_VOTER)
    assert "решение принято" in await open_meeting_controls(cluster)


async def test_organiser_closes_timed_ballot_early(
    cluster: World,
) -> None:
    await cluster.presses(users.ORGANISER, "Изменить", "Продлится", "10 минут")
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await put_to_vote(cluster)
    for person in (FIRST_VOTER, SECOND_VOTER):
        await vote_on_motion(cluster, person, "За")
    cluster.clock.tick(minutes=2)
    await open_meeting_controls(cluster)
    confirmation = await cluster.presses(users.ORGANISER, "Закрыть голосование")
    assert "Проголосовало 2, на собрании присутствует 2 из 3" in confirmation
    assert (
        "Участникам сообщили, что голосовать можно до 16 марта 2026 г., понедельник, 10:10 (НСК)"
        in confirmation
    )
    await cluster.presses(users.ORGANISER, "Да, закрыть")
    assert "решение принято" in cluster.screen(SECOND_VOTER)
    message_count = len(cluster.messages(SECOND_VOTER))
    cluster.clock.tick(minutes=10)
    await cluster.settle()
    assert len(cluster.messages(SECOND_VOTER)) == message_count, (
        "nothing is sent at the original time"
    )
    assert await cluster.rows("SELECT COUNT(*) FROM decisions") == [(1,)]
    assert "Пункт 3 из 3" in await open_meeting_controls(cluster)
    assert "решение принято" in await cluster.presses(users.ORGANISER, "Предыдущий пункт")


@pytest.mark.parametrize("end", ["closed", "cancelled"])
async def test_unopened_ballot_is_detached_when_its_meeting_ends(cluster: World, end: str) -> None:
    if end == "closed":
        await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
        await open_meeting_controls(cluster)
        confirmation = await cluster.presses(users.ORGANISER, "Закрыть собрание")
        assert f"Не открыты голосования:\nВопрос 2: {AGREEMENT}" in confirmation
        await cluster.presses(users.ORGANISER, "Да, закрыть собрание")
        expected_notice = "не открыто: собрание завершено"
    else:
        await open_meeting_controls(cluster)
        await cluster.presses(users.ORGANISER, "Отменить собрание")
        await cluster.says(users.ORGANISER, "Зал закрыт")
        await cluster.presses(users.ORGANISER, "Отменить собрание")
        expected_notice = "не открыто: собрание отменено"
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert expected_notice in cluster.screen(organiser)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "kv:1:1")
    await cluster.settle()
    assert "только что изменили" in cluster.alert(users.ORGANISER)
    screen_text = await cluster.presses(users.SECOND_ORGANISER, "Карточка голосования")
    assert "сразу, когда вы нажмёте «Открыть сейчас»" in screen_text
    await cluster.presses(users.SECOND_ORGANISER, "Открыть сейчас")
    assert "Открыто голосование № 1" in cluster.screen(FIRST_VOTER)
    assert "повестки" not in cluster.screen(FIRST_VOTER)
    await vote_on_motion(cluster, THIRD_VOTER, "За")


async def test_ballot_opens_only_during_its_meeting_and_only_once(cluster: World) -> None:
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "kv:1:1")
    await cluster.settle()
    assert "когда оно началось и открыта регистрация" in cluster.alert(users.ORGANISER)
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    organisers = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in organisers:
        await go_to_item(cluster, person=organiser)
    for organiser in organisers:
        message_id = cluster.messages(organiser)[-1]["message_id"]
        cluster.telegram.press_label(organiser, message_id, "Голосовать")
    await cluster.settle()
    opened = [m for m in cluster.messages(FIRST_VOTER) if "Открыто голосование" in m["text"]]
    assert len(opened) == 1
    assert "уже назначено или открыто" in cluster.alert(users.SECOND_ORGANISER)
    assert await cluster.rows("SELECT number, eligible FROM ballots") == [(1, 3)]


async def test_only_organisers_can_open_and_close(cluster: World) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    await start_and_consent(cluster, users.STRANGER)
    for person in (users.STRANGER, REPRESENTATIVES[OBSERVER], FIRST_VOTER):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for callback_data in ("kv:1:1", "kp:1", "kx:1"):
            cluster.telegram.press(person, last_message_id, callback_data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    assert await cluster.rows("SELECT called_at FROM ballots") == [(None,)]
    await put_to_vote(cluster)
    card = await cluster.says(REPRESENTATIVES[OBSERVER], "/ballots")
    assert "Голосования" in card
    await cluster.presses(REPRESENTATIVES[OBSERVER], TITLE)
    assert "За" not in cluster.labels(REPRESENTATIVES[OBSERVER])


async def test_organisation_admitted_after_check_in_opens_is_not_on_the_roll(
    cluster: World,
) -> None:
    await open_check_in(cluster, FIRST_VOTER, SECOND_VOTER)
    cluster.telegram.add_person("Поздний", person_id=777)
    await admit_organisation(cluster, users.participant(5), person=777)
    card = await put_to_vote(cluster)
    assert "присутствует 2 из 3" in card
    await cluster.says(777, "/ballots")
    assert "нет в списке имеющих право голоса" in await cluster.presses(777, TITLE)
