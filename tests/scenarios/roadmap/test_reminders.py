"""Milestone reminders: timing, recipients and cancellation."""

from __future__ import annotations

import pytest

from bot.people.models import OrganisationStatus
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import change_status
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    CENTRE,
    HEAD,
    METHODIST,
    OFFICIAL,
    complete_milestone,
    create_roadmap,
    open_milestone,
)
from tests.support.world import World


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """The 2016 road map on the day of the assembly, whose milestone is completed."""
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    await complete_milestone(world, HEAD, 4)
    return world


async def _advance_days(world: World, days: int) -> None:
    for _ in range(days):
        world.clock.tick(days=1)
        await world.settle()


def _reminder_headings(world: World, person: int, word: str = "срок вехи") -> list[str]:
    texts = [str(m["text"]).splitlines()[0] for m in world.messages(person)]
    return [text for text in texts if word in text.lower() and "перенесён" not in text]


async def test_assignee_gets_every_reminder_and_organisers_only_overdue_ones(
    cluster: World,
) -> None:
    cluster = await cluster.restart()
    await _advance_days(cluster, 28)
    subject = "срок вехи № 5 «Опрос об организационно-правовой форме»"
    overdue = f"{subject[0].upper()}{subject[1:]} истёк: 29 июля 2016 г., пятница"
    assert _reminder_headings(cluster, METHODIST) == [
        f"Через 7 дней, 29 июля 2016 г., пятница, {subject}",
        f"Через 3 дня, 29 июля 2016 г., пятница, {subject}",
        f"Через 1 день, 29 июля 2016 г., пятница, {subject}",
        f"Сегодня, 29 июля 2016 г., пятница, {subject}",
        overdue,
    ], "on Monday, 1 August, it is part of the weekly digest"
    digests = [str(m["text"]) for m in cluster.messages(METHODIST) if "Чего ждут" in str(m["text"])]
    assert "Срок прошёл: 29 июля 2016 г." in digests[-1]
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert len(_reminder_headings(cluster, organiser, "истёк")) == 2
        assert len(_reminder_headings(cluster, organiser)) == 2
    assert _reminder_headings(cluster, HEAD) == _reminder_headings(cluster, OFFICIAL) == []


async def test_reminder_is_sent_at_ten_after_utc_offset_changes(cluster: World) -> None:
    await _advance_days(cluster, 20)
    cluster.clock.current_time = cluster.clock.current_time.replace(day=26, hour=2, minute=59)
    await cluster.settle()
    assert len(_reminder_headings(cluster, METHODIST)) == 1
    cluster.clock.tick(minutes=1)
    await cluster.settle()
    assert _reminder_headings(cluster, METHODIST)[1].startswith("Через 3 дня")


async def test_milestone_can_be_completed_from_its_reminder(cluster: World) -> None:
    await _advance_days(cluster, 17)
    assert cluster.labels(METHODIST)[:4] == [
        "Отметить выполнение",
        "Взять в работу",
        "Есть проблема",
        "Перенести срок",
    ]
    card = await cluster.presses(METHODIST, "Взять в работу")
    assert "Состояние: в работе" in card
    await cluster.presses(METHODIST, "Отметить выполнение")
    await cluster.says(METHODIST, "Итоги опубликованы")
    await cluster.presses(METHODIST, "Пропустить", "Отправить")
    await cluster.presses(users.ORGANISER, "Подтвердить")
    assert "Веха № 5" in cluster.screen(METHODIST)


async def test_completed_or_postponed_milestone_drops_its_reminders(cluster: World) -> None:
    await open_milestone(cluster, METHODIST, 6)
    await cluster.presses(METHODIST, "Перенести срок")
    await cluster.says(METHODIST, "30.12.2016", "Ждём данных")
    await cluster.presses(METHODIST, "Отправить")
    await cluster.presses(users.ORGANISER, "Разрешить перенос")
    await complete_milestone(cluster, METHODIST, 5)
    await _advance_days(cluster, 46)
    assert _reminder_headings(cluster, METHODIST) == []
    assert [h for h in _reminder_headings(cluster, HEAD) if "№ 7" not in h] == []


async def test_assignee_is_not_reminded_while_report_awaits_confirmation(cluster: World) -> None:
    await open_milestone(cluster, METHODIST, 5)
    await cluster.presses(METHODIST, "Отметить выполнение")
    await cluster.says(METHODIST, "Итоги опубликованы")
    await cluster.presses(METHODIST, "Пропустить", "Отправить")
    await _advance_days(cluster, 25)
    assert _reminder_headings(cluster, METHODIST) == []
    assert len(_reminder_headings(cluster, users.ORGANISER, "истёк")) == 1


async def test_reminders_missed_during_downtime_are_sent_as_one_digest(cluster: World) -> None:
    cluster.clock.tick(days=46)
    restarted = await cluster.restart()
    before = {person: len(restarted.messages(person)) for person in (METHODIST, HEAD, OFFICIAL)}
    await restarted.settle()
    new_messages = restarted.messages(METHODIST)[before[METHODIST] :]
    assert len(new_messages) == 1
    assert "Напоминаем о вехах: 2\n" in new_messages[0]["text"]
    assert "№ 5." in new_messages[0]["text"]
    assert "№ 6." in new_messages[0]["text"]
    head_messages = restarted.messages(HEAD)[before[HEAD] :]
    assert [m["text"].splitlines()[0][:13] for m in head_messages] == ["Через 6 дней,"]
    assert len(restarted.messages(OFFICIAL)) == before[OFFICIAL]
    await restarted.presses(METHODIST, "№ 6.")
    assert "просрочена" in restarted.screen(METHODIST)
    await restarted.settle()
    assert len(restarted.messages(METHODIST)) == before[METHODIST] + 2, "the card is a new message"
    await restarted.app.close()


async def test_restart_neither_loses_nor_repeats_reminders(cluster: World) -> None:
    await _advance_days(cluster, 17)
    restarted = await cluster.restart()
    await restarted.settle()
    await _advance_days(restarted, 4)
    assert [h[:12] for h in _reminder_headings(restarted, METHODIST)] == [
        "Через 7 дней",
        "Через 3 дня,",
    ]
    await restarted.app.close()


async def test_reminders_for_former_organisation_go_to_organisers(cluster: World) -> None:
    await change_status(cluster, users.participant(CENTRE).short_name, OrganisationStatus.FORMER)
    await _advance_days(cluster, 17)
    assert _reminder_headings(cluster, METHODIST) == []
    assert _reminder_headings(cluster, users.ORGANISER)[0].startswith("Через 7 дней")


async def test_tasks_list_due_milestones_and_pending_confirmations(cluster: World) -> None:
    assert "веха № 5" not in await cluster.says(METHODIST, "/desk")
    await _advance_days(cluster, 10)
    tasks = await cluster.says(METHODIST, "/desk")
    assert "веха № 5: Опрос об организационно-правовой форме\nСрок: 29 июля" in tasks
    await cluster.presses(METHODIST, "Веха № 5", "Отметить выполнение")
    await cluster.says(METHODIST, "Итоги опубликованы")
    await cluster.presses(METHODIST, "Пропустить", "Отправить")
    assert "веха № 5" not in await cluster.says(METHODIST, "/desk")
    tasks = await cluster.says(users.ORGANISER, "/desk")
    assert "подтвердить выполнение вехи № 5" in tasks
    await cluster.presses(users.ORGANISER, "Веха № 5", "Подтвердить")
    assert "подтвердить" not in await cluster.says(users.ORGANISER, "/desk")
