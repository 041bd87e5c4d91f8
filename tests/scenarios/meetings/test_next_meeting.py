"""The next meeting in answer to typed questions, the RSVP receipt and the RSVP table."""

from __future__ import annotations

import pytest

from tests.support.snapshots import cached_step
from tests.support.steps.meetings import (
    CERAMICS,
    LINK,
    PLACE,
    REPRESENTATIVES,
    approve_minutes,
    close_meeting,
    open_meeting_card,
    schedule_meeting,
    set_up_members,
)
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await set_up_members(world)
    await schedule_meeting(world, reply_by="")
    return world


@pytest.mark.parametrize(
    ("question", "answer"),
    [
        ("когда собрание?", "16 марта, 10:00"),
        ("Where is the meeting?", PLACE),
        ("пришлите ссылку", LINK),
        ("какая повестка собрания", "О создании кластера"),
        ("agenda", "О создании кластера"),
        ("материалы к собранию", "Материалов пока нет"),
        ("latest minutes", "Утверждённых протоколов пока нет"),
        ("приду на собрание", "Общее собрание"),
    ],
)
async def test_typed_text_is_answered_and_records_nothing(
    cluster: World, question: str, answer: str
) -> None:
    assert answer in await cluster.says(APPLICANT, question)
    assert not await cluster.rows("SELECT 1 FROM meeting_replies")


async def test_summary_offers_rsvp_buttons_only_until_the_reply(cluster: World) -> None:
    assert "Ответы до" not in await cluster.says(APPLICANT, "когда собрание?")
    await cluster.presses(APPLICANT, "Буду очно")
    summary = await cluster.says(APPLICANT, "когда собрание?")
    assert "ваш ответ — «Буду очно»" in summary
    assert "1 из 2, для кворума нужно 1" in summary
    assert "Не смогу" not in cluster.labels(APPLICANT)


async def test_without_a_meeting_only_staff_are_offered_to_call_one(world: World) -> None:
    await set_up_members(world)
    for person in (ORGANISER, APPLICANT):
        assert "пока не назначено" in await world.says(person, "когда собрание?")
        assert ("Созвать собрание" in world.labels(person)) == (person == ORGANISER)


async def test_minutes_are_an_answer_only_once_approved(cluster: World) -> None:
    cluster.clock.tick(days=14)
    await cluster.settle()
    await open_meeting_card(cluster, ORGANISER)
    await cluster.presses(ORGANISER, "Открыть регистрацию")
    await close_meeting(cluster)
    assert "протоколов пока нет" in await cluster.says(APPLICANT, "протокол")
    await approve_minutes(cluster)
    assert "№ 1" in await cluster.says(APPLICANT, "протокол")


@pytest.mark.parametrize("answer", ["Буду очно", "Буду онлайн", "Придёт коллега", "Не смогу"])
async def test_rsvp_receipt_is_short(cluster: World, answer: str) -> None:
    receipt = await cluster.presses(APPLICANT, answer)
    assert answer in receipt
    assert len(receipt.split()) <= 25
    assert len(cluster.labels(APPLICANT)) <= 2


async def test_only_staff_see_telephones_and_record_replies_in_the_rsvp_table(
    cluster: World,
) -> None:
    await open_meeting_card(cluster, ORGANISER)
    assert "+7" in await cluster.presses(ORGANISER, "Кто придёт")
    await cluster.presses(ORGANISER, "Записать ответ: ООО «Приобская", "Придут очно")
    await cluster.says(ORGANISER, "при встрече")
    await open_meeting_card(cluster, APPLICANT)
    attendees = await cluster.presses(APPLICANT, "Кто придёт")
    assert "ООО «Приобская биокерамика» · Придут очно" in attendees
    assert "+7" not in attendees
    assert cluster.labels(APPLICANT) == ["Карточка собрания"]


PHRASES = {
    PLACE: (
        "где будет|А куда приходить?|where is it?|где?|а когда начало|куда ехать|как добраться"
        "|какой адрес?|во сколько начало|когда следующее|кто придёт?|как подключиться"
        "|кто ещё придёт|можно онлайн?|who else is coming?|can I join online?"
        "|когда общее|будет ли кворум|when is it|where do I go?|how do I get there"
        "|who's coming?|what time do we start?|is there a zoom link|when's the next one?"
    ),
    "Вера Полевая": "хочу добавить коллегу|поменять телефон|add a colleague|change my phone",
    "О создании кластера": "что в повестке|покажи повестку|what's on the agenda?",
    "Материалов пока нет": "где материалы|есть презентация?|where are the slides?",
    "Дорожная карта": "мы сделали этап|какие этапы просрочены|we finished a milestone",
    "Ждёт вас": "что от меня нужно|мои поручения|my action items|show my to-do list",
    "голосований": (
        "когда второй тур|как проголосовать|кто победил|when is the run-off?"
        "|is there a second round|how do I vote"
    ),
    "Борис Заречный": (
        "телефон Заречного|почта Заречного|дайте контакты Заречного|как связаться с Заречным?"
        "|phone number of Заречный|how do I contact Заречный"
    ),
    "Передать организаторам?": (
        "Когда платить взнос?|где взять счёт|я здесь новичок|телефон сломался"
        "|when is the fee due?|where can I park?"
    ),
}


@pytest.mark.parametrize("answer", PHRASES)
async def test_everyday_phrases_are_understood(cluster: World, answer: str) -> None:
    member, missed = REPRESENTATIVES[CERAMICS], {}
    for phrase in PHRASES[answer].split("|"):
        cluster.clock.tick(minutes=3)
        if answer not in (reply := await cluster.says(member, phrase)):
            missed[phrase] = reply
    assert not missed


async def test_typed_arrival_offers_check_in(cluster: World) -> None:
    cluster.clock.tick(days=14)
    await cluster.settle()
    await open_meeting_card(cluster, ORGANISER)
    await cluster.presses(ORGANISER, "Открыть регистрацию")
    for phrase in ("я на месте", "I'm here", "Мы приехали!", "как отметиться?", "check me in"):
        assert PLACE in await cluster.says(APPLICANT, phrase)
        assert cluster.labels(APPLICANT)[0] == "Я на месте"


async def test_question_is_answered_with_the_meeting_that_it_names(cluster: World) -> None:
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, "Созвать собрание")
    await cluster.says(ORGANISER, "Собрание по бюджету", "10.03.2026 10:00")
    await cluster.presses(ORGANISER, "Онлайн")
    await cluster.says(ORGANISER, LINK, "Смета")
    await cluster.presses(ORGANISER, "Созвать собрание")
    assert "по бюджету" in await cluster.says(APPLICANT, "когда собрание?")
    assert PLACE in await cluster.says(APPLICANT, "когда общее собрание?")
    assert "О создании кластера" in await cluster.says(APPLICANT, "повестка общего собрания")


@pytest.mark.parametrize("question", ["Можно ли на собрание прийти с юристом?", "повестка?"])
async def test_answer_ends_with_the_offer_to_send_the_text(cluster: World, question: str) -> None:
    assert (await cluster.says(APPLICANT, question)).endswith("никому не отправлено.")
    assert cluster.labels(APPLICANT)[-2] == "Передать организаторам"

    browser = await telegram_user_browser(cluster, APPLICANT)
    await browser.opens("/")
    page = await browser.writes(question)
    assert page.count("Передать организаторам") == 1
    assert page.index("Общее собрание") < page.index("не отправлено. Передать организаторам")
    await browser.presses("Передать организаторам")
    await cluster.settle()
    assert question in cluster.screen(ORGANISER)
