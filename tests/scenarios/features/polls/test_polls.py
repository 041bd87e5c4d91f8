"""Polls: sending, answering, editing and closing them."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from bot.features.assembly.callbacks import ShowPoll
from bot.features.polls.callbacks import NewDatePoll, NewOpinionPoll, ShowPollAnswers
from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import load_participants
from tests.support import users
from tests.support.labels import en, has_text, ru
from tests.support.steps.absentee import choose_kind
from tests.support.steps.assembly import add_body
from tests.support.steps.callbacks import dispatch_callbacks, press
from tests.support.steps.emails import ANNA_EMAIL, email_text, link_email, open_email_world
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import open_organisation
from tests.support.steps.polls import (
    PLACES,
    edit_poll,
    send_date_poll,
    send_poll,
    write_poll,
)
from tests.support.steps.records import delayed_delivery, texts
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.web_client import PUBLIC_URL, WebSite, telegram_user_browser
from tests.support.world import World

ORGANISER = users.ORGANISER
OBSERVING = next(each.number for each in load_participants() if not each.voting)
VOTING = [number for number in range(1, 8) if users.participant(number).voting][:3]
FIRST, SECOND, THIRD = (VOTER_BASE + number for number in VOTING)
FIRST_NAME, SECOND_NAME = (users.participant(number).short_name for number in VOTING[:2])
OBSERVER = VOTER_BASE + OBSERVING
CALL_MEETING = ru("poll-call-meeting-on", day=11, month="марта")


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, *VOTING, OBSERVING)
    return world


async def let_cards_refresh(world: World) -> None:
    for _ in range(2):
        await advance_time(world, seconds=5)


async def is_awaited(world: World, person: int) -> bool:
    return "Ответить до" in await world.says(person, "/desk")


async def read_grid(world: World, person: int) -> str:
    return await press(world, person, ShowPollAnswers(1))


@pytest.mark.essential
async def test_a_poll_is_sent_as_reviewed_and_one_press_answers_in_the_notice(cluster: World):
    await choose_kind(cluster, "opinion_poll")
    await cluster.says(ORGANISER, PLACES)
    review = await cluster.presses(ORGANISER, ru("poll-anonymity-named"))
    assert "Кнопки ответа: В зале · В парке" in review
    assert "Общее собрание: 4 организации, сразу" in review
    assert "поимённо" in review
    assert ru("label-poll_body") not in await cluster.all_labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("form-send-poll"))
    assert "Где встретимся?" in await cluster.says(SECOND, "/desk")
    count = len(cluster.messages(FIRST))

    assert "В зале — 1" in await cluster.presses(FIRST, "В зале")
    assert "В зале" not in await cluster.presses(FIRST, "В парке")
    assert "✓ В парке" in cluster.labels(FIRST)
    assert len(cluster.messages(FIRST)) == count

    await let_cards_refresh(cluster)
    assert "■■■■■■■■ В парке — 1" in cluster.screen(ORGANISER)
    assert f"{FIRST_NAME}\nВ парке" in await cluster.presses(OBSERVER, ru("poll-answers"))
    assert not await is_awaited(cluster, FIRST)


@pytest.mark.essential
async def test_each_press_toggles_when_several_answers_are_allowed(cluster: World):
    await send_poll(cluster, PLACES, ru("label-poll_several"))
    await cluster.presses(FIRST, "В зале", "В парке")
    assert cluster.labels(FIRST)[:2] == ["✓ В зале", "✓ В парке"]
    assert ru("poll-prompt-several") in await cluster.presses(FIRST, "В зале", "В парке")
    answers = await cluster.presses(FIRST, ru("poll-answers"))
    assert f"{FIRST_NAME} (вы)\nнет ответа" in answers
    assert SECOND_NAME in answers.partition("Не ответили 3 организации")[2]
    assert await is_awaited(cluster, FIRST)


@pytest.mark.essential
async def test_dates_name_the_best_without_a_quorum_and_open_the_meeting_form(cluster: World):
    await send_date_poll(cluster)
    await cluster.presses(FIRST, "10 марта", "11 марта")
    card = await cluster.presses(OBSERVER, "10 марта")
    assert "■■■■■■■■ вт, 10 марта, 15:00 — 2\n■■■■□□□□ ср, 11 марта — 1\nОтветили 2 из 4." in card
    card = await cluster.presses(SECOND, "11 марта")
    page = await (await telegram_user_browser(cluster, SECOND)).opens("/polls/1")
    assert "Пока удобнее всего 11 марта В среду смогут 2 организации" in page
    assert "ворум" not in card + page
    card = await press(cluster, ORGANISER, ShowPoll(1))
    assert "вт, 10 марта, 15:00 — 2\n" in card
    assert "ср, 11 марта — 2" in card
    await cluster.presses(ORGANISER, ru("poll-close"), CALL_MEETING)
    assert "11 марта, 10:00" in await cluster.says(
        ORGANISER, "Совет", ru("meeting-mode-hall"), "Зал", "Разное"
    )


async def test_page_has_the_grid_with_the_readers_organisation_first(cluster: World):
    await send_date_poll(cluster)
    await cluster.all_press({FIRST: "11 марта", SECOND: "11 марта"})
    for person, name in ((FIRST, FIRST_NAME), (SECOND, SECOND_NAME)):
        page = await telegram_user_browser(cluster, person)
        assert re.search(rf"Смогут прийти 0 2 \w+ {name} \(вы\)", await page.opens("/polls/1"))


async def test_two_times_of_one_day_get_different_buttons(cluster: World):
    await send_date_poll(cluster, "Когда?\n10 марта 11:00\n10 марта 15:00")
    assert cluster.labels(FIRST)[:2] == ["Вт, 10 марта, 11:00", "Вт, 10 марта, 15:00"]


async def test_the_meeting_gets_the_end_of_the_winning_option(cluster: World):
    await send_date_poll(cluster, "Когда?\n10 марта\n11 марта 14:00–17:30")
    await cluster.presses(FIRST, "11 марта")
    await cluster.presses(ORGANISER, ru("poll-close"), CALL_MEETING)
    review = await cluster.says(ORGANISER, "Совет", ru("meeting-mode-hall"), "Зал", "Разное")
    assert "11 марта, 14:00" in review
    assert "17:30" in review


async def test_none_suits_is_an_answer_that_excludes_the_dates(cluster: World):
    await send_date_poll(cluster)
    card = await cluster.presses(FIRST, "10 марта", ru("poll-none-suits"))
    assert "вт, 10 марта" not in card
    assert cluster.labels(FIRST)[:3] == [
        "Вт, 10 марта, 15:00",
        "Ср, 11 марта",
        "✓ Ни одна не подходит",
    ]
    await cluster.presses(FIRST, "11 марта")
    assert cluster.labels(FIRST)[:3] == [
        "Вт, 10 марта, 15:00",
        "✓ Ср, 11 марта",
        "Ни одна не подходит",
    ]
    await cluster.presses(SECOND, ru("poll-none-suits"))
    assert not await is_awaited(cluster, SECOND)


@pytest.mark.parametrize(
    ("dates", "expected"),
    [
        ("14:00\n16:00", "«14:00» не читается как будущая дата"),
        ("10\n15", "«10» не читается"),
        ("10 марта\nпосле отпуска", "«после отпуска» не читается"),
        ("10.03.2026\n01.03.2026", "«01.03.2026» не читается"),
        ("1. завтра\n2. в пятницу в 11:00", "Вт, 3 марта · Пт, 6 марта, 11:00"),
        ("завтра\n3 марта", "Два варианта одинаковы"),
        ("завтра", "хотя бы два варианта"),
        ("10 марта с 10 до 12\n11 марта 14:00–17:30", "10:00–12:00 · Ср, 11 марта, 14:00–17:30"),
        ("10 March 9 am to 1 pm\n11 March", "10 марта, 09:00–13:00"),
        ("10 марта\nк 12 марта", "«к 12 марта» не читается"),
        ("10 марта 14:00, онлайн\n11 марта", "«10 марта 14:00, онлайн» не читается"),
    ],
)
async def test_dates_are_shown_as_understood_or_refused(cluster: World, dates: str, expected: str):
    assert expected in await write_poll(cluster, f"Когда?\n{dates}", "poll-kind-date")


async def test_a_refused_list_is_sent_again_without_its_question(cluster: World):
    await write_poll(cluster, "Когда сессия?\n10 марта\nпотом", "poll-kind-date")
    review = await cluster.says(ORGANISER, "10 марта\nчетверг 15:00")
    assert "Когда сессия?" in review
    assert "Чт, 5 марта, 15:00 · Вт, 10 марта · Ни одна не подходит" in review


async def test_weekdays_with_commas_are_the_coming_ones(cluster: World):
    await write_poll(cluster, "Когда экскурсия?\nвторник, среда, понедельник", "poll-kind-date")
    await cluster.presses_keys(ORGANISER, "form-offer-yes")  # Monday could also be today
    assert "Вт, 3 марта · Ср, 4 марта · Пн, 9 марта" in cluster.screen(ORGANISER)


@pytest.mark.parametrize("options", ["1.05\n2.05", "10.03.2026\n11.03.2026"])
async def test_an_opinion_poll_never_reads_dates(cluster: World, options: str):
    await send_poll(cluster, f"Что выбрать?\n{options}")
    assert cluster.labels(FIRST) == [*options.splitlines(), ru("poll-answers")]


@pytest.mark.parametrize("language", Language)
async def test_the_examples_of_the_prompts_work(cluster: World, language: Language):
    words = ru if language is Language.RU else en
    await cluster.execute(f"UPDATE people SET language = '{language}'")

    async def copy_example() -> str:
        example = re.split(r"(?:Например|For example):\s", cluster.screen(ORGANISER))[1]
        await cluster.says(ORGANISER, example)
        return example

    await press(cluster, ORGANISER, NewDatePoll())
    question = await copy_example()
    await copy_example()
    await cluster.presses(ORGANISER, words("form-send-poll"))
    assert question in cluster.screen(FIRST)
    assert [label[-5:] for label in cluster.labels(FIRST)[:2]] == ["10:00", "15:00"]

    await press(cluster, ORGANISER, NewOpinionPoll())
    _question, *options = (await copy_example()).splitlines()
    await cluster.presses(ORGANISER, words("poll-anonymity-anonymous"), words("label-poll_until"))
    for deadline in re.findall(r"[«“](.+?)[»”]", words("question-poll_until")):
        await cluster.says(ORGANISER, deadline)
        assert words("form-send-poll") in cluster.labels(ORGANISER)
        await cluster.presses(ORGANISER, words("label-poll_until"))
    usual_deadline = cluster.labels(ORGANISER)[0]
    assert usual_deadline.endswith(", 18:00")
    await cluster.presses(ORGANISER, usual_deadline, words("form-send-poll"))
    assert usual_deadline in cluster.screen(FIRST)
    assert cluster.labels(FIRST) == options


async def test_choosing_the_kind_again_keeps_what_was_typed(cluster: World):
    await write_poll(cluster, "Когда сессия?", "poll-kind-opinion")
    await press(cluster, ORGANISER, NewDatePoll())
    [(answers,)] = await cluster.rows("SELECT answers FROM drafts")
    assert json.loads(answers)["poll_question"] == "Когда сессия?"


@pytest.mark.essential
async def test_running_poll_gets_another_date_and_keeps_its_answers(cluster: World):
    await send_date_poll(cluster, "Когда?\n3 марта 15:00\n11 марта")
    await edit_poll(cluster, ru("label-poll_until"), "10 марта 18:00")
    await cluster.presses(FIRST, "11 марта")
    await cluster.presses(SECOND, ru("poll-none-suits"))
    await advance_time(cluster, days=2)  # the first date has passed

    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, "Когда?")
    card = await edit_poll(cluster, ru("label-poll_dates"), "12 марта в 16:00")
    assert "ср, 11 марта — 1" in card
    assert "чт, 12 марта, 16:00" in card.partition("Без голосов")[2]
    await let_cards_refresh(cluster)
    assert cluster.find_message_with_button(FIRST, "Чт, 12 марта, 16:00")
    assert await is_awaited(cluster, SECOND)
    await advance_time(cluster, minutes=11)
    assert "Новые даты\nКогда?" in cluster.screen(FIRST)
    assert {"✓ Ср, 11 марта", "Чт, 12 марта, 16:00"} <= {*cluster.labels(FIRST)}


async def test_an_edit_refuses_a_mistyped_date(cluster: World):
    await send_date_poll(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-poll_dates"))
    assert "«32 марта» не читается" in await cluster.says(ORGANISER, "32 марта")


async def test_unchanged_option_keeps_its_answers_and_a_replaced_one_asks_again(cluster: World):
    await send_poll(cluster, "Где встретимся?\nВ зале\nВ парке")
    await cluster.presses(FIRST, "В парке")
    await cluster.presses(SECOND, "В зале")
    card = await edit_poll(cluster, ru("label-poll_options"), "В парке\nНа заводе")
    assert "В парке — 1" in card
    assert f"{FIRST_NAME}\nВ парке" in await read_grid(cluster, THIRD)
    assert "Без голосов: На заводе" in card
    assert [await is_awaited(cluster, each) for each in (FIRST, SECOND)] == [False, True]
    [(alert, _)] = await dispatch_callbacks(cluster, THIRD, ["pollans:1:0:1:1"])
    assert "Этого варианта больше нет" in alert


async def test_mending_a_typo_warns_of_the_answers_and_explains_the_new_request(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *VOTING)
        await send_poll(world, "Где встретимся?\nВ зале\nВ праке")
        await world.all_press({FIRST: "В праке", SECOND: "В праке", THIRD: "В зале"})
        await link_email(world, FIRST)
        await world.presses(ORGANISER, ru("record-edit"), ru("label-poll_options"))

        assert "Пропадут ответы 2 организаций" in await world.says(ORGANISER, "В зале\nВ парке")

        await world.presses(ORGANISER, ru("record-save"))
        await advance_time(world, minutes=11)
        why = ru("poll-answer-dropped")
        assert why in " ".join(email_text(world.mail.emails_to(ANNA_EMAIL)[-1]).split())
        assert why in world.screen(SECOND)
        assert why not in str(world.messages(THIRD))
        assert why in await press(world, SECOND, ShowPoll(1))
        assert why not in await world.presses(SECOND, "В парке")


async def test_option_that_is_removed_by_mistake_returns_with_its_answers(cluster: World):
    await send_poll(cluster, "Где встретимся?\nВ зале\nНа заводе")
    await cluster.all_press({FIRST: "На заводе", SECOND: "На заводе"})
    responses = await cluster.rows("SELECT * FROM responses WHERE organisation_id = 1")
    await edit_poll(cluster, ru("label-poll_options"), "В зале\nВ парке")
    await cluster.presses(SECOND, "В зале")

    card = await edit_poll(cluster, ru("label-poll_options"), "В зале\nНа заводе")

    assert "На заводе — 1" in card
    assert f"{FIRST_NAME}\nНа заводе" in await read_grid(cluster, THIRD)
    assert "В зале — 1" in card
    assert f"{SECOND_NAME}\nВ зале" in await read_grid(cluster, THIRD)
    assert not await is_awaited(cluster, FIRST)
    assert await cluster.rows("SELECT * FROM responses WHERE organisation_id = 1") == responses


async def test_mistyped_date_that_is_mended_returns_the_answers_of_both_kinds(cluster: World):
    await send_date_poll(cluster, "Когда?\n10 марта\n11 марта")
    await cluster.presses(FIRST, "10 марта", "11 марта")
    await cluster.presses(SECOND, ru("poll-none-suits"))
    await edit_poll(cluster, ru("label-poll_dates"), "10 марта\n11 апреля")
    assert await is_awaited(cluster, SECOND)

    card = await edit_poll(cluster, ru("label-poll_dates"), "10 марта\n11 марта")

    assert all(f"{day} марта — 1" in card for day in (10, 11))
    grid = await read_grid(cluster, THIRD)
    assert f"{FIRST_NAME}\nвт, 10 марта; ср, 11 марта" in grid
    assert f"{SECOND_NAME}\nНи одна не подходит" in grid
    assert not await is_awaited(cluster, SECOND)


async def test_none_suits_outlasts_a_date_that_is_removed_and_restored(cluster: World):
    await send_date_poll(cluster, "Когда?\n10 марта\n11 марта\n12 марта")
    await cluster.presses(FIRST, ru("poll-none-suits"))
    await edit_poll(cluster, ru("label-poll_dates"), "10 марта\n11 марта")
    assert "Ни одна не подходит — 1" in await edit_poll(cluster, ru("label-poll_dates"), "12 марта")


async def test_answer_that_returns_to_a_reopened_poll_is_not_asked_for_again(cluster: World):
    await send_poll(cluster, "Где встретимся?\nВ зале\nНа заводе")
    await cluster.presses(FIRST, "На заводе")
    await edit_poll(cluster, ru("label-poll_options"), "В зале\nВ парке")
    await cluster.presses(ORGANISER, ru("poll-close"))
    await edit_poll(cluster, ru("label-poll_until"), "20.03.2026 18:00")
    card = await edit_poll(cluster, ru("label-poll_options"), "В зале\nНа заводе")
    assert "На заводе — 1" in card
    assert [await is_awaited(cluster, each) for each in (FIRST, SECOND)] == [False, True]


async def test_new_question_is_always_told_once_somebody_has_answered(cluster: World):
    await send_poll(cluster)
    await advance_time(cluster, minutes=1)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-poll_question"))
    await cluster.says(ORGANISER, "Где не встретимся?")
    assert ru("record-save-silently") in cluster.labels(ORGANISER)

    await cluster.presses(FIRST, "В зале")
    await cluster.presses(ORGANISER, ru("record-save-silently"))
    assert ru("record-save-silently") not in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("record-save-and-tell"))
    await advance_time(cluster, minutes=11)

    assert "Было: Где встретимся?\nСтало: Где не встретимся?" in cluster.screen(FIRST)


async def test_closed_poll_is_not_changed_by_an_edit_begun_before(cluster: World):
    await send_date_poll(cluster)
    await cluster.presses(FIRST, "10 марта")
    page = await telegram_user_browser(cluster, users.SECOND_ORGANISER)
    await page.opens("/polls/1")
    await page.presses(ru("record-edit"))
    await cluster.presses(ORGANISER, ru("poll-close"))

    await page.fills(poll_question="Когда не можете?", poll_dates="12 марта\n13 марта")
    await page.confirms_edit()

    card = await press(cluster, FIRST, ShowPoll(1))
    assert "Когда не можете?" not in card
    assert "10 марта, 15:00 — 1" in card


async def test_closed_poll_offers_only_its_deadline_for_editing(cluster: World):
    await add_body(cluster, "Совет", [1, 2])
    await send_poll(cluster)
    fields = await cluster.presses(ORGANISER, ru("poll-close"), ru("record-edit"))
    assert ru("label-poll_until") in fields
    for key in ("label-poll_question", "label-poll_options", "label-poll_body"):
        assert ru(key) not in fields


async def test_somebody_with_two_organisations_sees_which_colleague_answered(cluster: World):
    await add_representative(cluster, VOTING[0], SECOND)
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    await press(cluster, SECOND, ShowPoll(1))
    assert f"Человек {FIRST}" in await cluster.presses(SECOND, FIRST_NAME)


@pytest.mark.parametrize("person", [FIRST, SECOND])
async def test_answer_returns_with_its_option_after_a_merge(cluster: World, person: int):
    await send_poll(cluster, "Где встретимся?\nВ зале\nНа заводе")
    await cluster.presses(person, "На заводе")
    await edit_poll(cluster, ru("label-poll_options"), "В зале\nВ парке")
    await open_organisation(cluster, FIRST_NAME, ru("merge-button"), SECOND_NAME, ru("merge-yes"))
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, "Где встретимся")
    assert "На заводе — 1" in await edit_poll(
        cluster, ru("label-poll_options"), "В зале\nНа заводе"
    )


async def test_later_deadline_reopens_a_poll_that_was_closed_by_mistake(cluster: World):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    await cluster.presses(ORGANISER, ru("poll-close"))
    assert not await is_awaited(cluster, SECOND)
    assert "до 20 марта, 18:00" in await edit_poll(cluster, ru("label-poll_until"), "20 марта")
    assert [await is_awaited(cluster, each) for each in (FIRST, SECOND)] == [False, True]
    await advance_time(cluster, days=10)
    assert "В зале — 2" in await cluster.presses(SECOND, "Где встретимся", "В зале")


@pytest.mark.parametrize("is_reopened", [False, True])
async def test_queued_news_of_the_close_goes_only_while_the_poll_is_closed(
    cluster: World, is_reopened: bool
):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    earlier = len(cluster.messages(SECOND))
    with delayed_delivery(cluster):
        await cluster.presses(ORGANISER, ru("poll-close"))
        if is_reopened:
            await edit_poll(cluster, ru("label-poll_until"), "20 марта")

    await let_cards_refresh(cluster)

    news = [text for text in texts(cluster, SECOND)[earlier:] if ru("poll-state-closed") in text]
    assert len(news) == (0 if is_reopened else 1)


async def test_poll_of_a_body_asks_and_counts_only_its_members(cluster: World):
    await add_body(cluster, "Совет", [1, 2])
    await send_date_poll(cluster, body="Совет")
    assert "Какой день" not in cluster.screen(THIRD)
    card = await cluster.presses(FIRST, "11 марта")
    assert "Ответила 1 из 2" in card
    assert card.count("Ответила") == 1
    await cluster.says(THIRD, "/ballots")
    assert "\nСовет\n" in await cluster.presses(THIRD, "Какой день")
    assert "11 марта" not in str(cluster.labels(THIRD))
    [(alert, _)] = await dispatch_callbacks(cluster, THIRD, ["pollans:1:0:1:1"])
    assert "не нужен" in alert


async def test_staff_enter_an_answer_but_never_over_an_own_one(cluster: World):
    await send_poll(cluster)
    await cluster.presses(ORGANISER, ru("poll-answers"), FIRST_NAME, "В зале")
    assert "Организаторы внесли ваш ответ" in cluster.screen(FIRST)
    assert "В зале · внесено организаторами" in await cluster.presses(ORGANISER, ru("form-back"))

    await cluster.presses(FIRST, "В парке")
    assert f"{FIRST_NAME}\nВ парке" in await read_grid(cluster, THIRD)
    [(alert, _)] = await dispatch_callbacks(cluster, ORGANISER, ["pollans:1:1:1:1"])
    assert "уже ответила сама" in alert
    await cluster.says(ORGANISER, "/ballots")
    assert "внесено" not in await cluster.presses(ORGANISER, "Где встретимся", ru("poll-answers"))
    assert FIRST_NAME not in cluster.labels(ORGANISER)


async def test_representative_of_two_organisations_chooses_which_answers(cluster: World):
    await add_representative(cluster, VOTING[1], FIRST)
    await send_poll(cluster)
    assert "За какую организацию?" in await cluster.presses(FIRST, "В парке")
    await cluster.presses(FIRST, SECOND_NAME)
    await let_cards_refresh(cluster)
    assert "✓ В парке" in cluster.labels(FIRST)
    card = await cluster.presses(FIRST, ru("poll-other-organisation"), FIRST_NAME, "В зале")
    assert "В зале — 1" in card
    assert f"{FIRST_NAME}\nВ зале" in await read_grid(cluster, THIRD)
    assert "В парке — 1" in card
    assert f"{SECOND_NAME}\nВ парке" in await read_grid(cluster, THIRD)


async def test_answer_follows_a_merge(cluster: World):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    await open_organisation(cluster, FIRST_NAME, ru("merge-button"), SECOND_NAME, ru("merge-yes"))
    await cluster.says(SECOND, "/ballots")
    card = await cluster.presses(SECOND, "Где встретимся")
    assert "В зале — 1" in card
    assert f"{SECOND_NAME}\nВ зале" in await read_grid(cluster, THIRD)
    assert "Ответила 1 из 3" in card


async def test_poll_closes_after_five_working_days_and_leaves_no_formal_trace(cluster: World):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    world = await cluster.restart()
    await advance_time(world, days=8, hours=8, minutes=1)  # one of them is a holiday
    assert "Больше всего голосов (1) набрал вариант «В зале»." in world.screen(SECOND)
    assert not await is_awaited(world, SECOND)
    [(alert, _)] = await dispatch_callbacks(world, SECOND, ["pollans:1:2:1:1"])
    assert alert == "Опрос закрыт."
    for table in ("ballots", "votes", "decisions"):
        assert await world.rows(f"SELECT * FROM {table}") == []


async def test_answered_poll_is_withdrawn_with_a_reason(cluster: World):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    await cluster.presses(ORGANISER, ru("call-list-button"), ru("form-back"), ru("plan-cancel"))
    await cluster.says(ORGANISER, "Место уже выбрано")
    await cluster.presses(ORGANISER, ru("plan-cancel-yes"))
    await advance_time(cluster, days=9)
    assert "Место уже выбрано" in cluster.screen(SECOND)
    assert str(cluster.messages(SECOND)).count("Где встретимся?") == 1
    news, title = cluster.screen(SECOND).splitlines()[:2]
    assert news == "Отозвано"
    assert title.endswith("Где встретимся?")


async def test_poll_is_created_on_the_page_and_answered_from_an_email(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *VOTING)
        await link_email(world, FIRST)
        staff = await telegram_user_browser(world, ORGANISER)
        await staff.opens("/ballots")
        await staff.presses(ru("absentee-new"), ru("ballot-kind-opinion_poll"))
        await staff.fills(poll_question="Где встретимся?", poll_options="В зале\nВ парке")
        assert staff.errors.keys() == {"poll_anonymity"}
        await staff.fills(poll_anonymity="named")
        await staff.presses(ru("form-send-poll"))
        await world.settle()
        link = re.search(
            rf"В парке \({PUBLIC_URL}(\S+)\)", email_text(world.mail.emails_to(ANNA_EMAIL)[-1])
        )
        page = WebSite(world).new_client()
        await page.opens(link[1])
        assert await world.rows("SELECT * FROM poll_answers WHERE marks <> ''") == []
        assert "Ответ сохранён" in await page.presses("В парке")
        assert "Ответили 1 из 3 организаций" in page.text


async def test_a_chat_counts_each_date_on_the_card_with_the_names_one_press_away(cluster: World):
    await send_date_poll(cluster)
    await cluster.presses(FIRST, "10 марта")

    members_card = await press(cluster, SECOND, ShowPoll(1))
    assert "10 марта, 15:00 — 1" in members_card
    assert FIRST_NAME not in members_card
    assert FIRST_NAME in await cluster.presses(SECOND, ru("poll-grid"))


async def test_colleagues_see_the_present_answer_when_they_press(cluster: World):
    await add_representative(cluster, VOTING[0], users.COLLEAGUE)
    await send_date_poll(cluster, "Когда?\n10 марта 11:00\n11 марта 11:00")
    await cluster.presses(FIRST, "10 марта")

    shown = await cluster.presses(users.COLLEAGUE, "11 марта")

    assert "✓ Вам удобно: вт, 10 марта; ср, 11 марта\n" in shown
    assert cluster.alert(users.COLLEAGUE) == ru("poll-answer-recorded")
    assert cluster.labels(users.COLLEAGUE)[2:] == [ru("poll-none-suits"), ru("poll-grid")]


async def test_long_options_are_read_in_full_and_answered_by_number(cluster: World):
    long_option = "Роботизированный комплекс нейрореабилитации"
    await send_poll(cluster, f"Что покажем?\nПротез\n{long_option}")

    assert "■" not in await cluster.presses(FIRST, long_option)

    assert f"2. ✓ {long_option}\n\n✓ Ваш ответ: вариант 2" in cluster.unfolded(FIRST)
    assert f"{long_option} — 1" in await cluster.presses(FIRST, ru("poll-answers"))


async def test_result_names_the_best_date_and_lets_staff_call_the_meeting(cluster: World):
    await send_date_poll(cluster)
    await cluster.all_press({FIRST: "11 марта", SECOND: "11 марта"})

    await advance_time(cluster, days=8, hours=8, minutes=1)

    assert cluster.screen(FIRST).startswith("Удобнее всего 11 марта\nКакой день подходит?\n\n■")
    assert cluster.labels(FIRST) == [ru("poll-grid")]
    assert cluster.labels(ORGANISER) == [CALL_MEETING, ru("poll-grid")]


async def test_options_typed_in_one_line_go_out_apart(cluster: World):
    await cluster.says(ORGANISER, "/poll Какое обучение?\nЭкспорт, Гранты или Сбыт (опт, розница)")
    await cluster.presses_keys(ORGANISER, "poll-kind-opinion", "form-offer-yes")
    await cluster.presses_keys(ORGANISER, "poll-anonymity-named", "form-send-poll")
    assert cluster.labels(FIRST)[:3] == ["Экспорт", "Гранты", "Сбыт (опт, розница)"]


async def test_calling_the_meeting_ends_its_poll(cluster: World):
    question = "Какой день подходит?"
    await send_date_poll(cluster)
    await cluster.all_press({FIRST: "11 марта", SECOND: "11 марта"})
    await press(cluster, ORGANISER, ShowPoll(1))
    await cluster.presses(ORGANISER, CALL_MEETING)
    await cluster.says(ORGANISER, "Собрание")
    await cluster.presses(ORGANISER, ru("meeting-mode-hall"))
    review = await cluster.says(ORGANISER, "Технопарк", "О плане")
    assert ru("meeting-ends-poll", question=question) in review
    now = cluster.clock.now()
    assert await cluster.app.database.read(lambda store: store.polls.list_open_ids(now)) == [1]

    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    for _day in range(9):
        await advance_time(cluster, days=1)

    assert len(texts(cluster, THIRD, question)) == 1


async def test_a_very_long_list_is_told_how_many_options_fit(cluster: World) -> None:
    options = [f"Зал {number} " + "большой " * 8 for number in range(40)]
    await write_poll(cluster, "Где встретимся?", "poll-kind-opinion")

    refusal = await cluster.says(ORGANISER, "\n".join(options))
    assert ru("poll-too-many-options", most=20) in refusal

    cluster.clock.tick(minutes=1)
    await cluster.says(ORGANISER, "\n".join(options[:20]))
    assert ru("poll-anonymity-named") in cluster.labels(ORGANISER)


async def test_an_added_date_takes_its_place_in_order(cluster: World) -> None:
    await send_date_poll(cluster, "Когда?\n2 апреля\n20 марта\n18 марта 15:00")
    await edit_poll(cluster, ru("label-poll_dates"), "18 марта 11:00")
    await press(cluster, FIRST, ShowPoll(1))
    assert re.search("11:00.*15:00.*20 марта.*2 апреля", " ".join(cluster.labels(FIRST)))


@pytest.mark.parametrize("text", ["10, 12 или 17 марта", "10, 12 or 17 March, 11 am each"])
async def test_dates_may_share_their_month_and_hour(cluster: World, text: str):
    await write_poll(cluster, "Когда экскурсия?", "poll-kind-date")
    await cluster.says(ORGANISER, text)
    await cluster.presses(ORGANISER, ru("label-poll_dates"))
    review = await cluster.says(ORGANISER, "и ещё 11 марта")
    assert all(f"{day} марта" in review for day in (10, 11, 12, 17))


async def test_website_asks_the_kind_once_and_has_the_deadline_in_view(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/ballots")
    await page.presses(ru("absentee-new"), ru("ballot-kind-date_poll"))

    assert "poll_kind" not in page.input_form.inputs
    assert ru("form-defaults") not in page.text


async def test_a_new_day_keeps_the_hour_of_the_deadline(cluster: World):
    await send_poll(cluster)
    await edit_poll(cluster, ru("label-poll_until"), "12 марта 17:00")

    card = await edit_poll(cluster, ru("label-poll_until"), "13 марта")

    assert "13 марта, 17:00" in card


async def test_review_warns_of_a_deadline_after_the_first_date(cluster: World):
    review = await write_poll(cluster, "Когда?\n10 марта\n11 марта", "poll-kind-date")
    assert not has_text(review, "poll-closes-too-late", at=..., day=...)
    await cluster.presses_keys(ORGANISER, "label-poll_until")
    review = await cluster.says(ORGANISER, "12 марта")
    assert has_text(review, "poll-closes-too-late", at=..., day=...)


async def test_earlier_dates_warn_of_the_deadline_that_stays(cluster: World):
    await send_date_poll(cluster)
    await cluster.presses_keys(ORGANISER, "record-edit", "label-poll_dates")

    review = await cluster.says(ORGANISER, "4 марта\n5 марта")

    assert has_text(review, "poll-closes-too-late", at=..., day=...)
