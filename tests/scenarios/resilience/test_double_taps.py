"""Pressing a button twice before the first reply has one effect and notifies once."""

from __future__ import annotations

from dataclasses import dataclass, field

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import ballots, meeting_ballots, meetings
from tests.support.steps.ballots import TITLE
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.world import World

ORGANISER, SECOND_ORGANISER, ANNA, VERA = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    REPRESENTATIVES[MANUFACTURER],
    REPRESENTATIVES[CERAMICS],
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A cluster with two milestones assigned to Anna's organisation."""
    await meetings.set_up_members(world)
    for title in ("Каталог", "Сайт"):
        await world.says(ORGANISER, "/roadmap")
        await world.presses(ORGANISER, "Новая веха", users.participant(MANUFACTURER).short_name)
        await world.says(ORGANISER, title, "Инициирование", "01.08.2026", "Итог")
        await world.presses(ORGANISER, "Пропустить", "Пропустить", "Добавить веху")
    return world


async def double_tap(world: World, label: str, *people: int) -> None:
    """Have each person press the button twice before any update is processed."""
    for person in people:
        message, data = await world._find_button(person, label)
        for _ in range(2):
            world.telegram.press(person, message, data)
    await world.settle()


async def fill_in_report(world: World) -> None:
    await world.says(ANNA, "/roadmap")
    await world.presses(ANNA, "№ 1.", "Отметить выполнение")
    await world.says(ANNA, "Издан")
    await world.presses(ANNA, "Пропустить")


async def fill_in_postponement(world: World) -> None:
    await world.says(ANNA, "/roadmap")
    await world.presses(ANNA, "№ 2.", "Перенести срок")
    await world.says(ANNA, "01.09.2026", "Нет бумаги")


async def count_journal_entries(world: World, name: str) -> int:
    return len(await world.rows(f"SELECT 1 FROM journal WHERE entry LIKE '%{name}%'"))


def count_messages(world: World, person: int, fragment: str) -> int:
    return sum(fragment in text for text in meetings.message_texts(world, person))


async def test_milestone_report_reaches_the_organisers_once(cluster: World) -> None:
    await fill_in_report(cluster)
    await double_tap(cluster, "Отправить", ANNA)
    assert await count_journal_entries(cluster, "milestone reported done") == 1
    assert count_messages(cluster, SECOND_ORGANISER, "сообщает: веха № 1 выполнена") == 1


async def test_milestone_confirmed_by_two_organisers_notifies_once(cluster: World) -> None:
    await fill_in_report(cluster)
    await cluster.presses(ANNA, "Отправить")
    await double_tap(cluster, "Подтвердить", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "milestone reached") == 1
    assert count_messages(cluster, VERA, "Веха № 1 «Каталог» выполнена") == 1


async def test_postponement_is_requested_and_granted_once(cluster: World) -> None:
    await fill_in_postponement(cluster)
    await double_tap(cluster, "Отправить", ANNA)
    assert count_messages(cluster, SECOND_ORGANISER, "Нет бумаги") == 1
    await double_tap(cluster, "Разрешить перенос", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "milestone moved") == 1
    assert count_messages(cluster, ANNA, "1 сентября 2026 г.") >= 1
    alerts = cluster.alert(ORGANISER) + cluster.alert(SECOND_ORGANISER)
    assert "уже" in alerts, "the second person is refused"


@dataclass(frozen=True)
class DoubleTapCase:
    """The steps that lead to a button, and the journal entry that it must create once."""

    setup_labels: tuple[str, ...]
    label: str
    journal_entry: str
    setup_texts: tuple[str, ...] = field(default=())


MEETING_CASES = {
    "opening the registration": DoubleTapCase(
        ("Открыть регистрацию",), "Открыть сейчас", "registration opened"
    ),
    "sending a change": DoubleTapCase(
        ("Изменить", "Место"), "Изменить собрание", "meeting changed", ("Академгородок",)
    ),
}


@pytest.mark.parametrize("case", MEETING_CASES.values(), ids=MEETING_CASES)
async def test_meeting_action_is_applied_once(cluster: World, case: DoubleTapCase) -> None:
    await meetings.schedule_meeting(cluster, starts="02.03.2026 15:00", reply_by="02.03.2026 14:00")
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, *case.setup_labels)
    await cluster.says(ORGANISER, *case.setup_texts)
    await double_tap(cluster, case.label, ORGANISER)
    assert await count_journal_entries(cluster, case.journal_entry) == 1


async def test_meeting_closed_by_two_organisers_is_closed_once(
    cluster: World,
) -> None:
    await meetings.schedule_meeting(cluster, starts="02.03.2026 15:00", reply_by="02.03.2026 14:00")
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Открыть регистрацию", "Открыть сейчас")
    await cluster.presses(ANNA, "Я на месте")
    await meetings.open_meeting_controls(cluster, person=SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, "Регистрация", "Закрыть собрание")
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Регистрация", "Закрыть собрание")
    await double_tap(cluster, "Да, закрыть собрание", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "meeting closed") == 1
    assert count_messages(cluster, ANNA, "проект протокола") == 0, "a draft is for organisers alone"
    assert "завершено" in cluster.alert(SECOND_ORGANISER) + cluster.alert(ORGANISER)


async def test_reason_sent_twice_cancels_the_meeting_once(cluster: World) -> None:
    await meetings.schedule_meeting(cluster)
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Отменить собрание")
    for _ in range(2):
        cluster.telegram.say(ORGANISER, "Зал занят")
    await cluster.settle()
    await double_tap(cluster, "Отменить собрание", ORGANISER)
    assert await count_journal_entries(cluster, "meeting cancelled") == 1
    for person in (ANNA, VERA):
        assert count_messages(cluster, person, "Причина: Зал занят") == 1


async def test_second_organiser_sees_that_the_meeting_is_already_cancelled(cluster: World) -> None:
    await meetings.schedule_meeting(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await meetings.open_meeting_controls(cluster, person=organiser)
        await cluster.presses(organiser, "Отменить собрание")
    cluster.telegram.say(ORGANISER, "Зал занят")
    cluster.telegram.say(SECOND_ORGANISER, "Нет докладчика")
    await cluster.settle()
    await double_tap(cluster, "Отменить собрание", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "meeting cancelled") == 1
    assert count_messages(cluster, ANNA, "Причина: ") == 1
    assert "отменено" in cluster.screen(SECOND_ORGANISER)


async def test_ballot_is_opened_once_by_two_organisers(
    cluster: World,
) -> None:
    await ballots.draft_ballot(cluster)
    await cluster.says(SECOND_ORGANISER, "/ballots")
    await cluster.presses(SECOND_ORGANISER, TITLE)
    await double_tap(cluster, "Открыть сейчас", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot opened") == 1
    assert count_messages(cluster, ANNA, "Открыто голосование № 1") == 1


async def test_ballot_is_closed_once_by_two_organisers(cluster: World) -> None:
    await meetings.schedule_meeting(cluster)
    await meeting_ballots.draft_motion(cluster)
    await meeting_ballots.open_check_in(cluster, ANNA, VERA)
    await meeting_ballots.put_to_vote(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await meetings.open_meeting_controls(cluster, person=organiser)
        await cluster.presses(organiser, "Закрыть голосование")
    await double_tap(cluster, "Да, закрыть", ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot closed") == 1
    assert count_messages(cluster, VERA, "Голосование № 1") == 1
    assert "завершено" in cluster.alert(ORGANISER) + cluster.alert(SECOND_ORGANISER)
