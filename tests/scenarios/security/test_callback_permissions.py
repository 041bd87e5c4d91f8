"""Real buttons of organisers and voters, replayed by users without permission."""

from __future__ import annotations

from datetime import date

import pytest

from bot.home.callbacks import SwitchLanguage
from bot.people.applications.services import DRAFT_REMINDER
from bot.people.callbacks import GiveConsent
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.models import Change
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import ballots, meetings
from tests.support.steps.ballots import QUESTION, VOTER_BASE, add_representative, add_voters
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.people import submit_application
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER
MAKER, VOTER, OTHER_VOTER, OBSERVER, EXCLUDED = (
    VOTER_BASE + 2,
    VOTER_BASE + 3,
    VOTER_BASE + 4,
    VOTER_BASE + 24,
    VOTER_BASE + 5,
)
OUTDATED_ALERT = "Эта кнопка устарела. Показываем, что можно сделать сейчас."
SECRETS = (QUESTION, meetings.PLACE, "Каталог", "Тайный текст", "Нет денег")
IGNORED_TABLES = ("inbox", "attempts", "drafts", "live_cards")
"""Bookkeeping and draft tables, which even a refused update may change."""


class Cluster:
    """A cluster with pending work in every domain and the callbacks each person was shown."""

    def __init__(self, world: World, callbacks_by_person: dict[int, set[str]]) -> None:
        self.world = world
        self.callbacks_by_person = callbacks_by_person

    def callbacks_of_others(self, person: int) -> list[str]:
        """Return the callback data shown only to other people, except public actions."""
        public_tags = {GiveConsent.TAG, SwitchLanguage.TAG}
        others = set().union(
            *(data for owner, data in self.callbacks_by_person.items() if owner != person)
        )
        foreign = others - self.callbacks_by_person.get(person, set()) - {""}
        return sorted(data for data in foreign if data.partition(":")[0] not in public_tags)

    async def snapshot(self) -> dict[str, list[tuple[object, ...]]]:
        tables = await self.world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
        names = {str(name) for (name,) in tables} - {*IGNORED_TABLES}
        rows_by_table = {
            name: await self.world.rows(f"SELECT * FROM {name}") for name in sorted(names)
        }
        rows_by_table["due_work"] = [
            row for row in rows_by_table["due_work"] if DRAFT_REMINDER not in row
        ]
        return rows_by_table


@pytest.fixture
async def cluster(world: World) -> Cluster:
    return Cluster(world, await set_up_pending_actions(world))


@cached_step
async def set_up_pending_actions(world: World) -> dict[int, set[str]]:
    """Leave actions pending in every domain; return the callbacks shown to each person."""
    callbacks_by_person: dict[int, set[str]] = {}

    def record_buttons(change: Change) -> None:
        if change.kind in {"message", "edit"} and change.chat_id is not None:
            messages = world.messages(change.chat_id)
            buttons = {b.get("data", "") for m in messages for row in m["buttons"] for b in row}
            callbacks_by_person.setdefault(change.chat_id, set()).update(buttons)

    await add_voters(world, 2, 3, 4, 5, 24)
    world.telegram.change_listeners.append(record_buttons)
    await _exclude(world, 5)
    await submit_application(world, users.participant(6))
    await start_and_consent(world, users.STRANGER)
    await _set_up_meetings(world)
    await _set_up_milestones(world)
    await _set_up_ballots(world)
    await _set_up_announcements(world)
    await world.says(ORGANISER, "/participants", users.participant(3).short_name)
    await world.presses(ORGANISER, "Предложить исключить")
    await world.says(ORGANISER, "Нет денег", users.participant(3).inn)
    await world.starts(users.FOREIGNER)
    world.clock.tick(minutes=1)
    await world.settle()
    return callbacks_by_person


async def _exclude(world: World, number: int) -> None:
    participant = users.participant(number)
    await world.says(ORGANISER, "/participants", participant.short_name)
    await world.presses(ORGANISER, "Предложить исключить")
    await world.says(ORGANISER, "Прекратила деятельность", participant.inn)
    await world.presses(SECOND_ORGANISER, "Подтвердить исключение")


async def _set_up_meetings(world: World) -> None:
    """Schedule a meeting for today, with check-in open, and another in two weeks."""
    await meetings.schedule_meeting(world, starts="сегодня в 15:00", reply_by="сегодня в 14:00")
    await world.presses(MAKER, "Буду очно", "Повестка", "Карточка собрания", "Кто придёт")
    await meetings.open_meeting_controls(world)
    await world.presses(ORGANISER, "Открыть регистрацию", "Открыть сейчас")
    await world.presses(MAKER, "Я на месте")
    await world.presses(ORGANISER, "Обновить", "Закрыть собрание")
    await meetings.schedule_meeting(world)
    await meetings.open_meeting_controls(world, label="16 марта")
    await world.presses(ORGANISER, "Изменить", "Место")
    await world.says(ORGANISER, "Академгородок")
    await meetings.open_meeting_controls(world, label="16 марта")
    await world.presses(ORGANISER, "Отменить собрание")


async def _set_up_milestones(world: World) -> None:
    """Create one milestone reported as done and one with a postponement request."""
    for _ in range(2):
        await world.says(ORGANISER, "/roadmap")
        await world.presses(ORGANISER, "Новая веха", users.participant(2).short_name)
        await world.says(ORGANISER, "Каталог", "Инициирование", "01.08.2026", "Каталог участников")
        await world.presses(ORGANISER, "Пропустить", "Пропустить", "Добавить веху")
    await world.presses(MAKER, "Веха № 1", "Взять в работу", "Отметить выполнение")
    await world.says(MAKER, "Издан")
    await world.presses(MAKER, "Пропустить", "Отправить")
    await world.says(MAKER, "/roadmap")
    await world.presses(MAKER, "Моей организации", "Веха № 2", "Есть проблема")
    await world.says(MAKER, "Нет бумаги")
    await world.presses(MAKER, "Перенести срок")
    await world.says(MAKER, "01.09.2026", "Нет бумаги")
    await world.presses(MAKER, "Отправить")
    await world.presses(ORGANISER, "Ответственный")


async def _set_up_ballots(world: World) -> None:
    """Create an open ballot with an unconfirmed vote, a deleted one and a scheduled one."""
    await ballots.open_ballot(world, closes="Закроет организатор")
    await world.presses(MAKER, "За")
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, "(идёт)", "Закрыть голосование")
    await ballots.draft_ballot(world)
    await world.presses(ORGANISER, "Удалить", "Да, удалить")
    await ballots.draft_ballot(world, opens="завтра 9:00")
    await world.presses(ORGANISER, "Назначить открытие", "Карточка голосования")


async def _set_up_announcements(world: World) -> None:
    """Send one announcement and leave another ready to send."""
    for index in range(2):
        await world.says(ORGANISER, "/announce")
        await world.says(ORGANISER, "Тайный текст")
        await world.presses(ORGANISER, "Дальше: кому", "По роли", "Ядро")
        await world.presses(ORGANISER, "Изменить адресатов", "Выбранные организации")
        await world.presses(ORGANISER, users.participant(2).short_name, "Готово (1)")
        if "отправлено" not in world.screen(ORGANISER) and index == 0:
            await world.presses(ORGANISER, "Отправить сейчас", "По организациям", "К объявлению")
            await world.presses(ORGANISER, "Отозвать")


OUTSIDERS = {
    "a stranger": users.FOREIGNER,
    "a person without an organisation": users.STRANGER,
    "an applicant": users.APPLICANT,
    "the representative of an excluded organisation": EXCLUDED,
}


@pytest.mark.parametrize("person", OUTSIDERS.values(), ids=OUTSIDERS)
async def test_outsider_can_neither_change_nor_read_data(cluster: Cluster, person: int) -> None:
    foreign = cluster.callbacks_of_others(person)
    assert len(foreign) > 100, "the setup must produce many buttons"
    await cluster.world.says(person, "/menu")
    before = await cluster.snapshot()
    output = str(await dispatch_callbacks(cluster.world, person, foreign))
    assert await cluster.snapshot() == before
    assert [secret for secret in SECRETS if secret in output] == []


MEMBERS = {"an observer": OBSERVER, "a representative of another organisation": OTHER_VOTER}


@pytest.mark.parametrize("person", MEMBERS.values(), ids=MEMBERS)
async def test_member_cannot_use_other_peoples_buttons(cluster: Cluster, person: int) -> None:
    await cluster.world.says(person, "/menu")
    before = await cluster.snapshot()
    await dispatch_callbacks(cluster.world, person, cluster.callbacks_of_others(person))
    assert await cluster.snapshot() == before


async def test_expired_representative_cannot_vote_or_check_in(
    cluster: Cluster,
) -> None:
    world, expired = cluster.world, 777
    await add_representative(world, 2, expired, until=date(2026, 3, 1))
    await world.says(expired, "/menu")
    before = await cluster.snapshot()
    await dispatch_callbacks(world, expired, cluster.callbacks_of_others(expired))
    after = await cluster.snapshot()
    for table in ("votes", "attendance", "ballots", "meetings", "proposals", "announcements"):
        assert after[table] == before[table]


async def test_former_organiser_cannot_change_data(cluster: Cluster) -> None:
    world = cluster.world
    await world.says(SECOND_ORGANISER, "/organisers")
    await world.presses(SECOND_ORGANISER, "Уйти из организаторов", "Да, уйти")
    before = await cluster.snapshot()
    answers = await dispatch_callbacks(
        world, SECOND_ORGANISER, sorted(set().union(*cluster.callbacks_by_person.values()) - {""})
    )
    assert await cluster.snapshot() == before
    assert OUTDATED_ALERT in dict(answers)


async def test_buttons_work_for_authorised_users(cluster: Cluster) -> None:
    world = cluster.world
    await world.presses(MAKER, "Подтвердить голос")
    assert [m for m in world.messages(MAKER) if "Голос принят: " in m["text"]]
    await world.presses(SECOND_ORGANISER, "Подтвердить исключение")
    assert "исключена" in world.screen(VOTER)
    await world.presses(SECOND_ORGANISER, "Разрешить перенос")
    assert "1 сентября 2026 г." in world.screen(MAKER)
