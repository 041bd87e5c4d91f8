"""Quick polls: creating, answering and closing them, and what they must never become."""

from __future__ import annotations

import re
from dataclasses import fields
from pathlib import Path

import pytest

from bot.ballots import callbacks
from bot.ballots.verification.comparison import find_mismatches
from bot.registry import ALL_FEATURES
from bot.sandbox.demo.cluster import load_participants
from tests.support import users
from tests.support.steps.ballots import VOTER_BASE, add_representative, add_voters, open_ballot
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks, forge_callback
from tests.support.steps.emails import ANNA_EMAIL, email_text, link_email, open_email_world
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import download_personal_data
from tests.support.web_client import PUBLIC_URL, telegram_user_browser
from tests.support.world import World

ORGANISER = users.ORGANISER
OBSERVING = next(each.number for each in load_participants() if not each.voting)
VOTING = [number for number in range(1, 8) if users.participant(number).voting][:3]
FIRST, SECOND, THIRD = (VOTER_BASE + number for number in VOTING)
FIRST_NAME, SECOND_NAME, _ = (users.participant(number).short_name for number in VOTING)
OBSERVER = VOTER_BASE + OBSERVING
PLACES = "Где встретимся?\n1. В зале\n2) В парке"
DATES = "Какой день подходит?\n- 10 марта 15:00\n• 11.03"


async def send_poll(world: World, text: str = PLACES) -> str:
    await add_voters(world, *VOTING, OBSERVING)
    await world.says(ORGANISER, f"/poll {text}")
    return await world.presses(ORGANISER, "Отправить опрос")


async def test_three_actions_send_a_poll_and_one_press_answers_in_the_notice(world: World):
    await add_voters(world, *VOTING, OBSERVING)
    preview = await world.says(ORGANISER, "/poll", PLACES)
    assert "• В зале\n• В парке" in preview
    assert "получат 4 организации" in preview
    assert "поимённо" in preview
    await world.presses(ORGANISER, "Отправить опрос")
    assert "Где встретимся?" in await world.says(SECOND, "/desk")
    count = len(world.messages(FIRST))

    assert f"В зале — 1\n{FIRST_NAME}" in await world.presses(FIRST, "В зале")
    changed = await world.presses(FIRST, "В парке")
    assert "В зале — 0" in changed
    assert "✓ В парке" in world.labels(FIRST)
    assert len(world.messages(FIRST)) == count

    for _ in range(2):
        await advance_time(world, seconds=5)
    for person in (OBSERVER, ORGANISER):
        assert f"В парке — 1\n{FIRST_NAME}" in world.screen(person)
    assert "Где встретимся?" not in await world.says(FIRST, "/desk")


async def test_each_press_toggles_when_several_answers_are_allowed(world: World):
    await add_voters(world, *VOTING)
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, "Новый опрос")
    await world.says(ORGANISER, PLACES)
    await world.presses(ORGANISER, "Разрешить несколько", "Отправить опрос")
    await world.presses(FIRST, "В зале", "В парке")
    assert world.labels(FIRST)[:2] == ["✓ В зале", "✓ В парке"]
    assert "ничего не отмечено" in await world.presses(FIRST, "В зале", "В парке")
    answers = await world.presses(FIRST, "Кто как ответил")
    assert f"{SECOND_NAME}\nнет ответа" in answers
    assert "Голоса и ответы в опросах" in await download_personal_data(world, FIRST)


async def test_dates_show_the_quorum_of_voters_and_open_the_meeting_form(world: World):
    await send_poll(world, DATES)
    await world.presses(FIRST, "10 марта", "11 марта")
    assert "кворум будет" not in await world.presses(OBSERVER, "10 марта")
    card = await world.presses(SECOND, "11 марта")
    assert "вт, 10 марта, 15:00 — 2\n" in card
    assert "ср, 11 марта — 2, кворум будет" in card
    await world.presses(ORGANISER, "Закрыть опрос", "Собрание: ср, 11 марта")
    await world.says(ORGANISER, "Совет", "Очно", "Зал")
    assert "11 марта 2026 г., среда, 10:00" in await world.says(ORGANISER, "Разное")


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("14:00\n16:00", "• 14:00\n• 16:00"),
        ("10\n15", "• 10\n• 15"),
        ("+1\n-1", "• +1\n• -1"),
        ("10 марта\nникогда", "«никогда» не читается как будущая дата"),
        ("1. завтра\n2. в пятницу в 11:00", "• вт, 3 марта\n• пт, 6 марта, 11:00"),
        ("завтра\n3 марта", "Два варианта одинаковы"),
        ("один", "хотя бы два варианта"),
    ],
)
async def test_preview_shows_what_was_understood(world: World, options: str, expected: str):
    await add_voters(world, *VOTING)
    assert expected in await world.says(ORGANISER, f"/poll Когда?\n{options}")


async def test_edited_poll_replaces_the_unsent_one(world: World):
    await add_voters(world, *VOTING)
    await world.says(ORGANISER, f"/poll {DATES}")
    assert "10.03.2026 15:00" in await world.presses(ORGANISER, "Изменить текст")
    await world.says(ORGANISER, PLACES)
    await world.presses(ORGANISER, "Отправить опрос")
    listing = await world.says(ORGANISER, "/ballots")
    assert "Где встретимся? · опрос" in listing
    assert "Какой день" not in listing


async def test_representative_of_two_organisations_chooses_which_answers(world: World):
    await add_voters(world, *VOTING)
    await add_representative(world, VOTING[1], FIRST)
    await world.says(ORGANISER, f"/poll {PLACES}")
    await world.presses(ORGANISER, "Отправить опрос")
    await world.presses(FIRST, f"За {SECOND_NAME}", "В парке")
    for _ in range(2):
        await advance_time(world, seconds=5)
    assert "✓ В парке" in world.labels(FIRST)
    card = await world.presses(FIRST, "Другая организация", f"За {FIRST_NAME}", "В зале")
    assert f"В зале — 1\n{FIRST_NAME}" in card
    assert f"В парке — 1\n{SECOND_NAME}" in card


async def test_poll_closes_after_a_week_and_leaves_no_formal_trace(world: World):
    await send_poll(world)
    await world.presses(FIRST, "В зале")
    world = await world.restart()
    await advance_time(world, days=7, hours=8, minutes=1)
    assert "закрыт. Больше всего ответов (1): В зале." in world.screen(SECOND)
    assert "Где встретимся?" not in await world.says(SECOND, "/desk")
    [(alert, _)] = await dispatch_callbacks(world, SECOND, ["pola:1:2:1:1"])
    assert alert == "Опрос закрыт."
    assert await world.rows("SELECT number, verdict FROM ballots") == [(None, "")]
    assert await world.rows("SELECT * FROM decisions") == []
    assert await world.app.database.read(lambda store: find_mismatches(store, 1)) == []
    assert await world.rows("SELECT tracking_code FROM votes") == [(None,)]
    await open_ballot(world, closes="20 марта 18:00")
    assert "№ 1 " in world.screen(FIRST).replace("\N{NO-BREAK SPACE}", " ")


async def test_formal_buttons_refuse_a_poll_and_poll_buttons_a_ballot(world: World):
    await send_poll(world)
    await world.says(ORGANISER, f"/poll {DATES}")
    await open_ballot(world)
    await add_representative(world, VOTING[0], ORGANISER)
    before = await world.rows("SELECT * FROM ballots")
    types = [route.trigger for route in ALL_FEATURES.routes if not isinstance(route.trigger, str)]
    forged = [
        forge_callback(type_, id_)
        for field, ids in (("ballot_id", (1, 2)), ("poll_id", (3,)))
        for type_ in types
        if field in {each.name for each in fields(type_)}
        for id_ in ids
    ]
    forged.append(world.app.context.renderer.codec.encode(callbacks.CastVote(1, 1, 0, "1")))
    replies = await dispatch_callbacks(world, ORGANISER, forged)
    assert {alert for alert, _ in replies} == {OUTDATED_ALERT}
    assert await world.rows("SELECT * FROM ballots") == before


async def test_poll_is_created_on_the_page_and_answered_from_an_email(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *VOTING)
        await link_email(world, FIRST)
        staff = await telegram_user_browser(world, ORGANISER)
        await staff.opens("/ballots")
        await staff.presses("Новый опрос")
        await staff.fills(text=PLACES)
        await staff.presses("Отправить опрос")
        await world.settle()
        link = re.search(
            rf"В парке: {PUBLIC_URL}(\S+)", email_text(world.mail.emails_to(ANNA_EMAIL)[-1])
        )
        page = await telegram_user_browser(world, FIRST)
        await page.opens(link[1])
        assert await world.rows("SELECT * FROM votes") == []
        assert "ответ записан" in await page.presses("В парке")
