"""Beside organisers: a secretary, guest experts, and who is what at one meeting."""

from __future__ import annotations

import pytest

from bot.registry import FEATURES
from bot.sandbox.demo.cluster import enter
from bot.ui.permissions import MEETING_ROLES, ROLES_BY_PERMISSION, Permission, Role
from tests.scenarios.security.test_forged_callbacks import OLD, forged
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.callbacks import answers_to
from tests.support.steps.meeting_ballots import hold, prepare, put
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, call, card, gather, run
from tests.support.steps.people import own_file
from tests.support.world import World

BOSS, SECOND, CLERK = users.ORGANISER, users.SECOND_ORGANISER, users.COLLEAGUE
CLERK_NAME = "Игорь Напарник"
ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Two participants and an observer; a colleague of the organisers has agreed."""
    await gather(world)
    await enter(world, CLERK)
    return world


async def give(world: World, role: str, who: str = CLERK_NAME) -> str:
    await world.says(BOSS, "/organisers")
    return await world.presses(BOSS, "Секретари и эксперты", role, who)


async def name(world: World, office: str, who: str) -> str:
    """Give somebody a role at the meeting."""
    await run(world)
    return await world.presses(BOSS, "Кто ведёт собрание", office, who)


async def test_a_secretary_does_the_paperwork_and_decides_nothing(cluster: World) -> None:
    assert f"{CLERK_NAME} теперь секретарь кластера" in await give(cluster, "Назначить секретаря")
    assert "Ваша новая роль: секретарь кластера" in cluster.screen(CLERK)
    assert f"{CLERK_NAME} теперь секретарь кластера" in cluster.screen(SECOND)
    menu = await cluster.says(CLERK, "/menu")
    assert f"{CLERK_NAME}, секретарь кластера" in menu
    assert {"Собрания", "Объявления"} <= set(cluster.labels(CLERK))
    assert not {"Заявки", "Организаторы"} & set(cluster.labels(CLERK))

    await call(cluster)
    again = await cluster.restart()
    await run(again, who=CLERK)
    assert "Кто ведёт собрание" not in again.labels(CLERK)
    await again.presses(CLERK, "Кто не ответил", "Отметить ответ", "Обь-Имплант", "Придут очно")
    assert "Ответ отмечен" in await again.presses(CLERK, "По телефону")
    await again.says(BOSS, "/organisers")
    await again.presses(BOSS, "Секретари и эксперты", CLERK_NAME, "Снять роль")
    assert "Роль снята: секретарь кластера" in again.screen(CLERK)
    assert "Собрания" not in await again.says(CLERK, "/menu")
    assert "Собрания" not in again.labels(CLERK)
    await again.app.close()


async def test_two_organisers_give_a_role_at_once(cluster: World) -> None:
    for organiser in (BOSS, SECOND):
        await cluster.says(organiser, "/organisers")
        await cluster.presses(organiser, "Секретари и эксперты", "Назначить секретаря")
    await cluster.presses(BOSS, CLERK_NAME)
    await cluster.presses(SECOND, CLERK_NAME)
    assert any("эта роль уже есть" in m["text"] for m in cluster.messages(SECOND))
    assert await cluster.rows("SELECT COUNT(*) FROM roles") == [(1,)]


async def test_a_guest_sees_only_the_meeting_to_which_they_are_invited(cluster: World) -> None:
    await give(cluster, "Добавить эксперта")
    await call(cluster)
    assert "Собраний пока нет" in await cluster.says(CLERK, "/meetings")
    await name(cluster, "Пригласить эксперта", CLERK_NAME)
    assert "Вас приглашают экспертом на собрание «Общее собрание участников»" in cluster.screen(
        CLERK
    )
    shown = await card(cluster, CLERK)
    assert f"Приглашённые эксперты: {CLERK_NAME}" in shown
    assert "О создании кластера" in await cluster.presses(CLERK, "Повестка")
    labels = str(cluster.labels(CLERK))
    assert "Буду" not in labels
    assert "Вести собрание" not in labels
    assert f"{CLERK_NAME}: приглашённый эксперт" not in await own_file(cluster, CLERK)


async def test_the_officers_of_a_meeting_do_their_part_and_stand_in_the_minutes(
    cluster: World,
) -> None:
    await call(cluster)
    await prepare(cluster)
    await name(cluster, "Назвать председателя", "Вера Полевая")
    await name(cluster, "Назвать секретаря", CLERK_NAME)
    await name(cluster, "Добавить в счётную комиссию", "Борис Заречный")
    await hold(cluster, ONE, TWO)
    await put(cluster)

    await cluster.says(ONE, "/ballots")
    await cluster.presses(ONE, "(идёт)")
    silent = await cluster.presses(ONE, "Кто не проголосовал")
    assert "Не ответили: 2" in silent
    assert "+7 " not in silent, "telephones are for those who may phone"
    assert cluster.labels(ONE) == ["Ход голосования"]

    for person in (ONE, TWO):
        await cluster.says(person, "/ballots")
        await cluster.presses(person, "(идёт)", "За", "Подтвердить голос")
    await run(cluster)
    await cluster.presses(BOSS, "Закрыть голосование", "Да, закрыть")
    await run(cluster, who=TWO)
    await cluster.presses(TWO, "Закрыть собрание", "Да, закрыть")
    minutes = "\n".join(m["text"] for m in cluster.messages(TWO)[-3:])
    assert "Председательствующий: Вера Полевая\n" in minutes
    assert f"Секретарь: {CLERK_NAME}\n" in minutes
    assert "Счётная комиссия: Борис Заречный" in minutes
    assert "Председательствующий ________________ Вера Полевая" in minutes


async def test_another_name_looks_again_and_appoints_nobody_by_itself(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.people.staff.handlers.PAGE_SIZE", 2)
    await call(cluster)
    await run(cluster)
    asked = await cluster.presses(BOSS, "Кто ведёт собрание", "Назвать председателя")
    assert "Напишите фамилию или организацию" in asked
    assert "Никого не нашли" in await cluster.says(BOSS, "Кощей")
    assert "1. Борис Заречный, ООО «Обь-Имплант»\n2. Вера" in await cluster.says(BOSS, "ООО")
    sure = await cluster.says(BOSS, "полевая")
    assert "Вера Полевая, ООО «Приобская биокерамика»: председатель?" in sure
    assert "председатель?" in await cluster.says(BOSS, "я")
    assert not await cluster.rows("SELECT * FROM meeting_roles")
    told = len(cluster.messages(BOSS))
    assert "— председатель." in await cluster.presses(BOSS, "Да, верно")
    assert len(cluster.messages(BOSS)) <= told + 1, "nobody is told what they did themselves"
    await cluster.presses(BOSS, "Назвать секретаря")
    await cluster.says(BOSS, "полевая")
    assert "Кто ведёт собрание" in await cluster.presses(BOSS, "Отмена")
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_roles") == [(1,)]


async def test_roles_speak_english_too(cluster: World) -> None:
    await cluster.says(CLERK, "/language")
    await cluster.presses(CLERK, "English")
    await give(cluster, "Назначить секретаря")
    assert "Your new role: secretary of the cluster" in cluster.screen(CLERK)


HELD = {
    Role.PERSON: CLERK,
    Role.REPRESENTATIVE: ONE,
    Role.OBSERVER: PEOPLE[24],
    Role.SECRETARY: CLERK,
    Role.GUEST: CLERK,
}
"""Who has which role in the test of the table of rights."""


@pytest.mark.parametrize("role", HELD)
async def test_whoever_has_a_role_may_press_what_the_table_says_and_nothing_else(
    cluster: World, role: Role
) -> None:
    """Of every action that the table refuses, every button is out of date for them."""
    labels = {Role.SECRETARY: "Назначить секретаря", Role.GUEST: "Добавить эксперта"}
    if role in labels:
        await give(cluster, labels[role])
    held = {Role.PERSON, role}
    held |= {Role.APPLICANT} if role in {Role.REPRESENTATIVE, Role.OBSERVER} else set()
    routes = [route for feature in FEATURES for route in feature.routes]
    refused = [
        r
        for r in routes
        if not isinstance(r.trigger, str) and not held & ROLES_BY_PERMISSION[r.permission]
    ]
    assert len(refused) > 50
    presses = [forged(route.trigger, 1) for route in refused]  # type: ignore[arg-type]
    alerts = [alert for alert, _ in await answers_to(cluster, HELD[role], presses)]
    assert dict(zip(presses, alerts, strict=True)) == dict.fromkeys(presses, OLD)


def test_what_changes_who_takes_part_and_who_decides_is_for_organisers_alone():
    alone = {action for action, roles in ROLES_BY_PERMISSION.items() if roles == {Role.ORGANISER}}
    assert {
        Permission.DECIDE_APPLICATIONS,
        Permission.EXCLUDE,
        Permission.MANAGE_BALLOTS,
        Permission.MANAGE_ORGANISERS,
        Permission.ASSIGN_ROLES,
    } <= alone
    assert (
        not {action for action, roles in ROLES_BY_PERMISSION.items() if Role.SECRETARY in roles}
        & alone
    )
    votes = {Permission.RSVP, Permission.HAND_OVER}
    assert all(
        not ROLES_BY_PERMISSION[action] & (MEETING_ROLES | {Role.GUEST, Role.SECRETARY})
        for action in votes
    )


async def test_a_secretary_without_an_organisation_opens_a_participant_card(cluster: World) -> None:
    await give(cluster, "Назначить секретаря")
    assert "Эндопротезы" in await cluster.says(CLERK, "/participants", "ООО «Обь-Имплант»")
    assert cluster.labels(CLERK)[0] == "К списку"
