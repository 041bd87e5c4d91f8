"""What applicants were promised is recalled to those who decide, and their cards stay true."""

from __future__ import annotations

from tests.support import users
from tests.support.steps import ballots, meetings
from tests.support.steps.people import accepted, apply, join, seat_organisers
from tests.support.world import World

BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER


async def test_an_application_is_recalled_on_the_promised_day_and_each_working_day_after(
    world: World,
) -> None:
    await seat_organisers(world)
    world.clock.tick(days=3)  # Thursday: Monday is an official day off, so it is Tuesday
    await apply(world, users.participant(2))
    world.clock.tick(days=1)
    await world.settle()
    assert "обещан" not in world.screen(BOSS)

    world.clock.tick(days=4)
    again = await world.restart()
    await again.settle()
    for organiser in (BOSS, SECOND):
        told = again.screen(organiser)
        assert "№ 1 · ООО «Обь-Имплант»: ответ обещан до 10 марта 2026 г." in told
    again.clock.tick(days=1)
    await again.settle()
    assert len([m for m in again.messages(BOSS) if "ответ обещан" in m["text"]]) == 2
    late = await again.says(BOSS, "/desk")
    assert late.splitlines()[1].startswith("— решить по заявке № 1: ООО «Обь-Имплант», срок прошёл")

    await again.presses(BOSS, "Заявка № 1", "Принять")
    again.clock.tick(days=1)
    await again.settle()
    assert "ответ обещан" not in again.screen(BOSS)
    await again.app.close()


async def test_organisers_see_who_keeps_a_colleague_waiting(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await join(world, users.participant(2))
    world.clock.tick(days=2)
    await world.settle()
    assert "ответ обещан" in world.screen(users.APPLICANT)
    assert "решает Борис Заречный, +7" in world.screen(BOSS)


async def test_a_card_that_a_colleague_decided_says_so_by_itself(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    card = world.messages(SECOND)[-1]["message_id"]
    await world.presses(BOSS, "Принять")
    world.clock.tick(seconds=3)
    await world.settle()
    shown = next(m for m in world.messages(SECOND) if m["message_id"] == card)
    assert "Итог: принята" in shown["text"]
    assert "Принять" not in str(shown["buttons"])


async def test_a_card_that_one_went_on_from_says_by_itself_what_was_decided(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(SECOND, "Все заявки")
    await world.presses(BOSS, "Принять")
    world.clock.tick(seconds=3)
    await world.settle()
    assert any("Итог: принята" in message["text"] for message in world.messages(SECOND))


async def test_new_votes_gather_in_one_message_and_are_given_by_one_press(world: World) -> None:
    await seat_organisers(world)
    for number in (2, 3, 4):
        world.telegram.add_person(f"Человек {number}", person_id=500 + number)
        await apply(world, users.participant(number), person=500 + number)
        await world.presses(BOSS, "Принять")
        world.clock.tick(seconds=3)
        await world.settle()
    asked = [m for m in world.messages(SECOND) if "Подтвердите право голоса" in m["text"]]
    assert len(asked) == 1
    assert "новых организаций: 3" in asked[0]["text"]
    await world.presses(SECOND, "Дать голос всем (3)")
    assert await world.rows("SELECT SUM(votes) FROM organisations") == [(3,)]


async def test_without_a_second_organiser_the_vote_begins_a_day_after_everybody_was_told(
    world: World,
) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await world.says(SECOND, "/organisers")
    await world.presses(SECOND, "Уйти из организаторов", "Да, уйти")
    await apply(world, users.participant(3), person=users.COLLEAGUE)
    await world.presses(BOSS, "Принять")
    assert "3 марта 2026 г., вторник, 17:00" in world.screen(users.COLLEAGUE)
    world.clock.tick(hours=7)
    await world.settle()
    assert (
        "ООО «Приобская биокерамика» (ИНН 5499000032): организация получит право голоса"
        in world.screen(users.APPLICANT)
    )
    world.clock.tick(hours=24)
    await world.settle()
    assert "получает право голоса" in world.screen(users.COLLEAGUE)


async def test_the_welcome_of_a_colleague_ends_with_the_open_ballot(world: World) -> None:
    await meetings.gather(world)
    await ballots.call(world)
    world.telegram.add_person("Коллега", person_id=777)
    await join(world, users.participant(2), person=777)
    await world.presses(users.APPLICANT, "Принять")
    welcome = world.screen(777)
    assert (
        f"проголосовать от имени организации ООО «Обь-Имплант»: голосование № 1 «{ballots.TITLE}»"
        in welcome
    )
    assert "Голосование № 1" in world.labels(777)
