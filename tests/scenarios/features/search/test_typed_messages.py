"""A typed message is offered to the organisers first, above what its sender has been asked."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import Procedure
from tests.support.labels import en, ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.cooperation import create_project
from tests.support.steps.inbox import SEND, WRITE, let_staff_hear
from tests.support.steps.meetings import TITLE, call_meeting
from tests.support.steps.polls import DATES, send_poll
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = 502
FORM_QUESTION = "Какую форму выбрать?"
NOT_A_VOTE = "Это не голос"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A few members, and a dozen announcements that all speak of the cluster."""
    await add_voters(world, 2, 7, 13)
    for number in range(12):
        await send_announcement(world, f"Новости кластера, выпуск {number}")
    await send_announcement(world, "Счёт за аренду оплачивает дирекция")
    return world


async def open_choice(world: World, fields: dict[str, str] | None = None) -> None:
    options = {
        ru("label-ballot_kind"): ru("ballot-kind-choice"),
        ru("label-ballot_options"): "Ассоциация\nАНО\nAssociation of clinics",
    }
    await send_vote(world, FORM_QUESTION, options | (fields or {}))


async def count_votes(world: World) -> object:
    [(count,)] = await world.rows("SELECT count(*) FROM votes")
    return count


@pytest.mark.parametrize("text", ["буду", "Приедем вдвоём", "+", "ок", "coming", "вторник утром"])
async def test_a_word_after_an_invitation_gets_its_buttons(cluster: World, text: str) -> None:
    await call_meeting(cluster)
    reply = await cluster.says(MEMBER, text)
    assert TITLE in reply
    assert ru("search-none") not in reply
    assert cluster.labels(MEMBER)[:2] == [SEND, ru("rsvp-coming")]
    assert len(cluster.messages(MEMBER)[-1]["buttons"]) <= 6
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == []

    await cluster.presses(MEMBER, ru("rsvp-coming"))
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == [("coming",)]


@pytest.mark.parametrize(
    "text",
    [
        "здравствуйте, мы хотим выйти из кластера",
        "Прошу исключить компанию из кластера",
        "выходим из кластера",
        "Добрый день. Директор кластера просил перезвонить.",
        "we want to leave the cluster",
    ],
)
async def test_a_sentence_is_not_searched_for_word_by_word(cluster: World, text: str) -> None:
    reply = await cluster.says(MEMBER, text)
    assert reply == ru("inbox-offer")
    assert cluster.labels(MEMBER)[0] == SEND
    await cluster.presses(MEMBER, SEND)
    assert text in await let_staff_hear(cluster)


@pytest.mark.parametrize(
    "text", ["I vote for association", "наш голос за АНО", "Ассоциация", "воздержимся"]
)
async def test_a_vote_in_words_casts_nothing_and_gets_the_ballot(cluster: World, text: str) -> None:
    await open_choice(cluster)
    reply = await cluster.says(MEMBER, text)
    assert NOT_A_VOTE in reply
    assert FORM_QUESTION in reply
    assert cluster.labels(MEMBER)[:3] == [SEND, "Ассоциация", "АНО"]
    assert await count_votes(cluster) == 0

    await cluster.presses(MEMBER, "АНО")
    assert await count_votes(cluster) == 1


async def test_another_message_is_not_treated_as_a_vote(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(MEMBER, ru("rsvp-coming"))
    await open_choice(cluster, {ru("label-ballot_options"): "Фонд\nСоюз\nАНО\nООО\nАссоциация"})
    reply = await cluster.says(MEMBER, "нам нужен акт сверки")
    assert NOT_A_VOTE not in reply
    assert ru("search-votes-take-buttons") in reply
    assert cluster.labels(MEMBER) == [SEND, ru("record-open")]
    await cluster.says(MEMBER, "приду")
    assert ru("rsvp-coming") in cluster.labels(MEMBER)


async def test_an_answer_under_an_explanation_says_that_it_is_unsent(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.says(MEMBER, "Не смогу, вместо меня придёт Иванов")
    assert ru("inbox-still-unsent") in await cluster.presses(MEMBER, ru("rsvp-colleague"))
    assert ru("inbox-still-unsent") not in await cluster.presses(MEMBER, SEND)
    cluster.clock.tick(minutes=3)
    await cluster.says(MEMBER, "буду")
    assert ru("inbox-still-unsent") not in await cluster.presses(MEMBER, ru("rsvp-coming"))


async def test_a_sentence_in_the_search_box_leads_to_the_organisers(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    query_page = await browser.searches("выход из кластера")
    sentence_page = await browser.searches("мы хотим выйти из кластера")
    assert sentence_page.count(WRITE) == query_page.count(WRITE) + 1
    assert (await browser.searches("Пришлите договор")).count(WRITE) == sentence_page.count(WRITE)
    assert "Новости кластера" in query_page
    assert "Новости кластера" not in sentence_page


async def test_a_ballot_in_the_hall_is_offered_too(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    await assembly.add_ballot(cluster, meeting, "Утвердить смету")
    reply = await cluster.says(MEMBER, "мы поддерживаем")
    assert ru("search-votes-take-buttons") in reply
    assert "Утвердить смету" in reply
    await cluster.presses(MEMBER, ru("ballot-choice-for"))
    assert await count_votes(cluster) == 1


async def test_a_secret_ballot_shows_no_choices_under_a_message(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    await assembly.add_ballot(cluster, meeting, "Утвердить смету", procedure=Procedure.SECRET)
    assert "Утвердить смету" in await cluster.says(MEMBER, "у меня не работает кнопка")
    assert cluster.labels(MEMBER) == [SEND, ru("ballot-go-vote")]


async def test_the_question_that_is_named_comes_first_and_the_others_follow(cluster: World) -> None:
    await call_meeting(cluster)
    await open_choice(cluster)
    await send_poll(cluster, DATES)
    assert "Какой день подходит?" in await cluster.says(MEMBER, "нам всё равно")
    assert {TITLE, FORM_QUESTION} <= set(cluster.labels(MEMBER))
    assert TITLE in await cluster.says(MEMBER, "на собрание не успеваю")
    assert {"Какой день подходит?", FORM_QUESTION} <= set(cluster.labels(MEMBER))
    assert len(cluster.messages(MEMBER)[-1]["buttons"]) <= 6
    assert FORM_QUESTION in await cluster.says(MEMBER, "голосуем как все")


async def test_an_answered_question_is_repeated_only_if_it_is_named(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(MEMBER, ru("rsvp-coming"))
    assert TITLE not in await cluster.says(MEMBER, "у нас сменился бухгалтер")
    assert "Ответ ещё можно изменить" in await cluster.says(MEMBER, "всё-таки не смогу")
    await cluster.presses(MEMBER, ru("rsvp-not_coming"))
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == [("not_coming",)]


async def test_a_message_can_still_be_sent_after_answering_a_poll_under_it(cluster: World) -> None:
    await send_poll(cluster)
    await cluster.says(MEMBER, "нам нужна парковка")
    await cluster.presses(MEMBER, "В зале")
    assert "✓ В зале" in cluster.labels(MEMBER)
    await cluster.presses(MEMBER, SEND)
    assert "нам нужна парковка" in await let_staff_hear(cluster)


async def test_a_message_can_still_be_sent_after_acknowledging_under_it(cluster: World) -> None:
    await send_announcement(cluster, "Новый пропускной режим", ru("label-announcement_confirm"))
    await cluster.says(MEMBER, "ознакомлен, но не согласен")
    await cluster.presses(MEMBER, ru("announcement-acknowledge"))
    assert await cluster.rows("SELECT count(answered_at) FROM responses") == [(1,)]
    await cluster.presses(MEMBER, SEND)
    assert "не согласен" in await let_staff_hear(cluster)


async def test_results_that_match_well_stand_last_under_a_message(cluster: World) -> None:
    await call_meeting(cluster)
    reply = await cluster.says(MEMBER, "а нам нужен счёт за аренду")
    assert reply.index(ru("inbox-offer")) < reply.index(TITLE) < reply.index("Счёт за аренду")
    assert cluster.labels(MEMBER)[-1].startswith("Счёт за аренду")

    await cluster.says(MEMBER, "мы не видели новостей кластера, выпуска")
    assert "Объявления (12)" in await cluster.presses(MEMBER, ru("search-show-results"))


async def test_a_query_is_searched_for_while_an_answer_is_awaited(cluster: World) -> None:
    await call_meeting(cluster)
    assert (await cluster.says(MEMBER, "аренда")).startswith("Поиск:")
    assert ru("search-none-either") in await cluster.says(MEMBER, "таможенный брокер")
    await cluster.says(MEMBER, "аренда склада")
    assert "Счёт за аренду" in await cluster.presses(MEMBER, ru("search-these-words"))


@pytest.mark.parametrize("text", ["Можно на собрание онлайн?", "Где мой протокол?"])
async def test_a_question_that_a_section_may_not_answer_can_be_sent(
    cluster: World, text: str
) -> None:
    await call_meeting(cluster)
    await cluster.says(MEMBER, text)
    await cluster.presses(MEMBER, SEND)
    assert text in await let_staff_hear(cluster)


async def test_searches_do_not_pile_up_into_a_message(cluster: World) -> None:
    await cluster.says(MEMBER, "аренда", "дирекция", "новости кластера выпуск")
    assert SEND in cluster.labels(MEMBER)
    assert "не отправлено" not in await cluster.says(ORGANISER, "аренда")


async def test_a_name_after_an_answer_under_a_message_is_sent_with_it(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.says(MEMBER, "вместо меня придёт коллега")
    cluster.clock.tick(seconds=5)
    await cluster.presses(MEMBER, ru("rsvp-colleague"))
    await cluster.says(MEMBER, "Иванов Пётр")
    await cluster.presses(MEMBER, ru("inbox-send", count=2))
    assert "коллега\n\nИванов Пётр" in await let_staff_hear(cluster)


@pytest.mark.parametrize("text", ["Просим включить вопрос в повестку", "Дополнение в повестку"])
async def test_a_name_after_a_message_is_sent_with_it(cluster: World, text: str) -> None:
    await cluster.says(MEMBER, text, "аренда", "Это срочно")
    await cluster.presses(MEMBER, ru("inbox-send", count=3))
    assert "повестку\n\nаренда\n\nЭто срочно" in await let_staff_hear(cluster)


@pytest.mark.parametrize("text", ["голосую за ассоциацию", "против всех", "I vote for association"])
async def test_a_vote_in_words_after_a_sent_message_is_warned_of(cluster: World, text: str) -> None:
    await open_choice(cluster)
    await cluster.says(MEMBER, "Прошу акт сверки")
    await cluster.presses(MEMBER, SEND)
    assert await cluster.says(MEMBER, "за весь прошлый год") == ru("inbox-added")
    assert ru("search-votes-take-buttons") in await cluster.says(MEMBER, "согласны")
    assert NOT_A_VOTE in await cluster.says(MEMBER, text)
    await cluster.presses(MEMBER, "АНО")
    assert await count_votes(cluster) == 1


async def test_a_title_that_is_a_sentence_is_still_a_query(cluster: World) -> None:
    await create_project(cluster, MEMBER, "Мы бережём сердце")
    assert (await cluster.says(MEMBER, "мы бережем сердце")).startswith("Поиск:")


async def test_a_message_is_answered_in_english_too(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.says(MEMBER, "/language")
    await cluster.presses(MEMBER, ru("language-en"))
    assert "Your answer is awaited" in await cluster.says(MEMBER, "count me in")
    assert cluster.labels(MEMBER)[:2] == [en("inbox-send", count=1), en("rsvp-coming")]


async def test_an_organiser_who_writes_a_sentence_is_offered_the_inbox(cluster: World) -> None:
    await cluster.says(ORGANISER, "надо завтра позвонить в министерство")
    assert cluster.labels(ORGANISER) == [ru("inbox-send-staff")]
