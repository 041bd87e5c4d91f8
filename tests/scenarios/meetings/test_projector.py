"""Running a meeting on the web, and its view for the projector."""

from __future__ import annotations

from tests.support.steps.meeting_ballots import (
    VOTERS,
    draft_motion,
    go_to_item,
    open_check_in,
    vote_on_motion,
)
from tests.support.steps.meetings import schedule_meeting, set_up_members
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

PATH = "/meetings/1/projector"


async def test_projector_follows_the_meeting_and_hides_the_tally_until_closing(
    world: World,
) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    hall, desk = (
        await telegram_user_browser(world, ORGANISER),
        await telegram_user_browser(world, ORGANISER),
    )
    assert "Регистрация ещё не открыта" in await hall.opens(PATH)
    assert (await hall.client.get(PATH)).headers["refresh"] == "5"

    await open_check_in(world, *VOTERS)
    await desk.opens("/meetings/1/run")
    await desk.presses("Дальше", "Добавить запись")
    assert "Иванов возражал" in await desk.writes("Иванов возражал")
    [(code,)] = await world.rows("SELECT code FROM hall_codes")
    page = await hall.reloads()
    for fact in ("Пункт 2 из 3", "Кворум есть", code):
        assert fact in page
    assert "Иванов" not in page
    assert (await hall.client.get(f"/paper{PATH}")).content.startswith(b"\x89PNG")
    member = await telegram_user_browser(world, VOTERS[0])
    await member.opens(PATH, status=403)
    assert not (await member.client.get(f"/paper{PATH}")).content.startswith(b"\x89PNG")

    await desk.presses("Голосовать")
    await desk.writes("Создать кластер")
    await world.settle()
    await vote_on_motion(world, VOTERS[0], "Против")
    page = await hall.reloads()
    assert "Проголосовало 1" in page
    assert code in page
    assert "/paper" not in hall.html
    await world.presses(VOTERS[0], "Изменить голос")
    await vote_on_motion(world, VOTERS[0], "За")
    assert await hall.reloads() == page

    await vote_on_motion(world, VOTERS[1], "За")
    await desk.presses("Закрыть голосование")
    assert "Итог: решение принято" in await hall.reloads()
    assert "/chart/" in hall.html
    world.clock.tick(minutes=2)
    assert "Итог" not in await hall.reloads()


async def test_search_on_the_web_is_not_taken_as_a_note(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await open_check_in(world)
    desk = await telegram_user_browser(world, ORGANISER)
    await desk.opens("/meetings/1/run")
    await desk.writes("кто делает стерилизацию")
    assert await world.rows("SELECT text FROM minutes_texts") == []


async def test_ballot_with_options_is_shown_as_a_question(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await draft_motion(
        world, "Один из вариантов", "Место", "Где собраться?", "Бердск\nКольцово", "Большинство"
    )
    await open_check_in(world, *VOTERS)
    assert "Вопрос: Где собраться?" in await go_to_item(world)
    await world.presses(ORGANISER, "Голосовать")
    assert "Вопрос: Где собраться?" in await world.presses(ORGANISER, "Экран для зала")
