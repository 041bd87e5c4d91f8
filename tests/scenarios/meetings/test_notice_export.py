"""Notices of meetings and ballots, taken out as the text of a letter."""

from __future__ import annotations

from pathlib import Path

from tests.support import users
from tests.support.steps import ballots, meetings
from tests.support.steps.meeting_ballots import PEOPLE_WITH_A_VOTE, decide
from tests.support.world import World, settings_for

BOSS = users.ORGANISER


def _file(world: World) -> str:
    """Return what is in the newest file that the organiser got."""
    newest = [m for m in world.messages(BOSS) if m["kind"] == "document"][-1]
    found = world.telegram.find_file(newest["document"]["file_id"])
    assert found
    return found.content.decode()


async def test_a_meeting_is_taken_out_with_its_agenda_and_so_is_its_cancellation(
    world: World,
) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    await meetings.run(world)
    await world.presses(BOSS, "Текст для письма")
    letter = _file(world)
    assert "16 марта 2026 г., понедельник, 10:00 (НСК)" in letter
    assert meetings.PLACE in letter
    assert "2. О создании кластера" in letter
    assert "Если вы не пользуетесь мессенджером, ответьте на это письмо" in letter
    assert "<" not in letter
    await meetings.run(world)
    await world.presses(BOSS, "Отменить собрание")
    await world.says(BOSS, "Зал занят")
    await world.presses(BOSS, "Отменить собрание")
    await world.presses(BOSS, "Текст для письма")
    assert "Причина: Зал занят" in _file(world)


async def test_a_letter_says_how_to_reply_without_a_messenger(tmp_path: Path) -> None:
    world = await World.open(settings_for(tmp_path, public_url="https://veche.example.org"))
    for account, (first, last, language) in users.NAMES.items():
        world.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await meetings.gather(world)
    await ballots.seat(world, 1, BOSS)
    await meetings.call(world)
    await meetings.run(world)
    await world.presses(BOSS, "Текст для письма")
    letter = _file(world)
    assert "Ответить можно без мессенджера: https://veche.example.org" in letter
    assert "Ответить можно и по телефону:\n" + users.participant(1).short_name in letter
    await world.app.close()


async def test_a_ballot_is_taken_out_while_it_is_open_and_with_its_result(world: World) -> None:
    await ballots.seat_voters(world, 2, 3)
    await ballots.call(world)
    await world.says(BOSS, "/ballots")
    await world.presses(BOSS, "(идёт)", "Текст для письма")
    letter = _file(world)
    assert ballots.QUESTION in letter
    assert "6 марта 2026 г., пятница, 18:00 (НСК)" in letter
    assert "ответьте на это письмо: как голосует ваша организация" in letter
    await ballots.vote(world, 502, "За")
    await ballots.vote(world, 503, "За")
    world.clock.tick(days=5)
    await world.settle()
    await world.says(BOSS, "/ballots")
    await world.presses(BOSS, "(завершено)", "Текст для письма")
    assert "«За» — 2, нужно было 2." in _file(world)
    assert "ответьте на это письмо" not in _file(world)


async def test_approved_minutes_are_taken_out_with_what_was_wrong_in_them(world: World) -> None:
    await decide(world, *PEOPLE_WITH_A_VOTE)
    await meetings.close(world)
    await meetings.approve(world)
    await meetings.open_minutes(world)
    await world.presses(BOSS, "Сообщить об ошибке всем")
    await world.says(BOSS, "В пункте 2 следует читать: «проект».")
    await world.presses(BOSS, "Сообщить всем")
    await meetings.open_minutes(world)
    await world.presses(BOSS, "Текст для письма")
    letter = _file(world)
    assert letter.startswith("ПРОТОКОЛ № 1 от 16 марта 2026 г.")
    assert "В пункте 2 следует читать: «проект»." in letter
    assert "поручение выполнено, ответьте на это письмо." in letter


async def test_members_take_none_and_an_unknown_one_is_refused_in_words(world: World) -> None:
    await meetings.gather(world)
    await meetings.call(world)
    for data in ("zm:1", "zb:1"):
        world.telegram.press(
            users.APPLICANT, world.messages(users.APPLICANT)[-1]["message_id"], data
        )
        await world.settle()
        assert "устарела" in world.alert(users.APPLICANT)
    for data, words in (("zm:9", "Такого собрания нет"), ("zb:9", "Такого голосования нет")):
        world.telegram.press(BOSS, world.messages(BOSS)[-1]["message_id"], data)
        await world.settle()
        assert words in world.alert(BOSS) + world.screen(BOSS)
