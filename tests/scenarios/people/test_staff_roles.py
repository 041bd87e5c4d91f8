"""Secretaries, guest experts and meeting roles."""

from __future__ import annotations

import pytest

from bot.registry import FEATURES
from bot.sandbox.demo.cluster import start_and_consent
from bot.ui.permissions import MEETING_ROLES, ROLES_BY_PERMISSION, Permission, Role
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import TITLE
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks, forge_callback
from tests.support.steps.meeting_ballots import (
    confirm_results,
    draft_motion,
    open_check_in,
    put_to_vote,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    REPRESENTATIVES,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import download_personal_data
from tests.support.world import World

ORGANISER, SECOND_ORGANISER, CLERK = users.ORGANISER, users.SECOND_ORGANISER, users.COLLEAGUE
CLERK_NAME = "Игорь Напарник"
FIRST_MEMBER, SECOND_MEMBER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two participants, an observer and a registered user without an organisation."""
    await set_up_members(world)
    await start_and_consent(world, CLERK)
    return world


async def assign_staff_role(world: World, role: str, person_name: str = CLERK_NAME) -> str:
    await world.says(ORGANISER, "/organisers")
    return await world.presses(ORGANISER, "Секретари и эксперты", role, person_name)


async def assign_meeting_role(world: World, role_label: str, person_name: str) -> str:
    await open_meeting_controls(world)
    return await world.presses(ORGANISER, "Кто ведёт собрание", role_label, person_name)


async def test_secretary_has_clerical_access_until_the_role_is_removed(cluster: World) -> None:
    assert f"{CLERK_NAME} теперь секретарь кластера" in await assign_staff_role(
        cluster, "Назначить секретаря"
    )
    assert "Ваша новая роль: секретарь кластера" in cluster.screen(CLERK)
    assert f"{CLERK_NAME} теперь секретарь кластера" in cluster.screen(SECOND_ORGANISER)
    menu = await cluster.says(CLERK, "/menu")
    assert f"{CLERK_NAME}, секретарь кластера" in menu
    assert {"Собрания", "Объявления"} <= set(await cluster.all_labels(CLERK))
    assert not {"Заявки", "Организаторы"} & set(cluster.labels(CLERK))

    await schedule_meeting(cluster)
    restarted = await cluster.restart()
    await open_meeting_controls(restarted, person=CLERK)
    assert "Кто ведёт собрание" not in restarted.labels(CLERK)
    await restarted.presses(CLERK, "Кто не ответил", "Обь-Имплант", "Придут очно")
    assert "Ответ отмечен" in await restarted.presses(CLERK, "По телефону")
    await restarted.says(ORGANISER, "/organisers")
    await restarted.presses(ORGANISER, "Секретари и эксперты", "Снять роль")
    assert "Роль снята: секретарь кластера" in restarted.screen(CLERK)
    assert "Собрания" not in await restarted.says(CLERK, "/menu")
    assert "Собрания" not in restarted.labels(CLERK)
    await restarted.app.close()


@pytest.mark.parametrize("meeting_role", [None, "Назвать председателя", "Назвать секретаря"])
async def test_secretary_chair_and_minute_taker_run_the_agenda(
    cluster: World, meeting_role: str | None
) -> None:
    await schedule_meeting(cluster)
    if meeting_role:
        await assign_meeting_role(cluster, meeting_role, CLERK_NAME)
    else:
        await assign_staff_role(cluster, "Назначить секретаря")
    await open_check_in(cluster, FIRST_MEMBER, SECOND_MEMBER)
    await open_meeting_controls(cluster, person=CLERK)
    assert "Записано в пункт 1" in await cluster.says(CLERK, "Собрание открыто")
    await cluster.presses(CLERK, "Принять к сведению", "Единогласно")
    await cluster.says(CLERK, "Создать кластер")
    assert "решение принято" in await cluster.presses(CLERK, "Да, единогласно")
    await cluster.presses(CLERK, "Голосовать")
    await cluster.says(CLERK, "Встретиться в мае")
    await cluster.presses(
        CLERK, "Голоса из зала", "Остальные (2)", "Да, внести голоса", "Вести собрание"
    )
    assert "решение принято" in await cluster.presses(CLERK, "Закрыть голосование")
    assert "ПРЕДЛОЖЕНО: Встретиться в мае" in await cluster.presses(CLERK, "Назад")
    await confirm_results(cluster)
    assert "РЕШИЛИ: Встретиться в мае" in await open_meeting_controls(cluster, person=CLERK)
    assert "Закрыть собрание?" in await cluster.presses(CLERK, "Дальше")


async def test_concurrent_assignment_creates_one_role(cluster: World) -> None:
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await cluster.says(organiser, "/organisers")
        await cluster.presses(organiser, "Секретари и эксперты", "Назначить секретаря")
    await cluster.presses(ORGANISER, CLERK_NAME)
    await cluster.presses(SECOND_ORGANISER, CLERK_NAME)
    assert any("эта роль уже есть" in m["text"] for m in cluster.messages(SECOND_ORGANISER))
    assert await cluster.rows("SELECT COUNT(*) FROM roles") == [(1,)]


async def test_guest_sees_only_meetings_they_are_invited_to(cluster: World) -> None:
    await assign_staff_role(cluster, "Добавить эксперта")
    await schedule_meeting(cluster)
    assert "Собраний пока нет" in await cluster.says(CLERK, "/meetings")
    await assign_meeting_role(cluster, "Пригласить эксперта", CLERK_NAME)
    assert "Вас приглашают экспертом на собрание «Общее собрание участников»" in cluster.screen(
        CLERK
    )
    screen_text = await open_meeting_card(cluster, CLERK)
    assert f"Приглашённые эксперты: {CLERK_NAME}" in screen_text
    assert "О создании кластера" in await cluster.presses(CLERK, "Повестка")
    labels = str(cluster.labels(CLERK))
    assert "Буду" not in labels
    assert "Вести собрание" not in labels
    assert f"{CLERK_NAME}: приглашённый эксперт" not in await download_personal_data(cluster, CLERK)


async def test_meeting_officers_can_act_and_appear_in_the_minutes(
    cluster: World,
) -> None:
    await schedule_meeting(cluster)
    await draft_motion(cluster)
    await assign_meeting_role(cluster, "Назвать председателя", "Вера Полевая")
    await assign_meeting_role(cluster, "Назвать секретаря", CLERK_NAME)
    await assign_meeting_role(cluster, "Добавить в счётную комиссию", "Борис Заречный")
    await open_check_in(cluster, FIRST_MEMBER, SECOND_MEMBER)
    await put_to_vote(cluster)

    await cluster.says(FIRST_MEMBER, "/ballots")
    await cluster.presses(FIRST_MEMBER, TITLE)
    non_responders = await cluster.presses(FIRST_MEMBER, "Кто не проголосовал")
    assert "Не ответили: 2" in non_responders
    assert "+7 " not in non_responders, "tellers do not see phone numbers"
    assert cluster.labels(FIRST_MEMBER) == ["Ход голосования"]

    for person in (FIRST_MEMBER, SECOND_MEMBER):
        await cluster.says(person, "/ballots")
        await cluster.presses(person, TITLE, "За", "Подтвердить голос")
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Закрыть голосование")
    await open_meeting_controls(cluster, person=SECOND_MEMBER)
    await cluster.presses(SECOND_MEMBER, "Закрыть собрание", "Да, закрыть")
    minutes = "\n".join(m["text"] for m in cluster.messages(SECOND_MEMBER)[-3:])
    assert "Председательствующий: Вера Полевая\n" in minutes
    assert f"Секретарь: {CLERK_NAME}\n" in minutes
    assert "Счётная комиссия: Борис Заречный" in minutes
    assert "Председательствующий ________________ Вера Полевая" in minutes


async def test_name_search_assigns_no_role_until_confirmed(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.people.staff.views.MAX_PICKER_CANDIDATES", 2)
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    prompt = await cluster.presses(ORGANISER, "Кто ведёт собрание", "Назвать председателя")
    assert "Напишите фамилию или организацию" in prompt
    assert "Никого не нашли" in await cluster.says(ORGANISER, "Кощей")
    await cluster.says(ORGANISER, "ООО")
    assert cluster.labels(ORGANISER)[0] == "Борис Заречный, ООО «Обь-Имплант»"
    confirmation = await cluster.says(ORGANISER, "полевая")
    assert "Вера Полевая, ООО «Приобская биокерамика»: председатель?" in confirmation
    assert "председатель?" in await cluster.says(ORGANISER, "я")
    assert not await cluster.rows("SELECT * FROM meeting_roles")
    count_before = len(cluster.messages(ORGANISER))
    assert "— председатель." in await cluster.presses(ORGANISER, "Да, верно")
    assert len(cluster.messages(ORGANISER)) <= count_before + 1, "the actor is not notified"
    await cluster.presses(ORGANISER, "Назвать секретаря")
    await cluster.says(ORGANISER, "полевая")
    assert "Кто ведёт собрание" in await cluster.presses(ORGANISER, "Отмена")
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_roles") == [(1,)]


async def test_role_notice_in_english(cluster: World) -> None:
    await cluster.says(CLERK, "/language")
    await cluster.presses(CLERK, "English")
    await assign_staff_role(cluster, "Назначить секретаря")
    assert "Your new role: cluster secretary" in cluster.screen(CLERK)


ACCOUNT_BY_ROLE = {
    Role.PERSON: CLERK,
    Role.REPRESENTATIVE: FIRST_MEMBER,
    Role.OBSERVER: REPRESENTATIVES[24],
    Role.GUEST: CLERK,
}


@pytest.mark.parametrize("role", ACCOUNT_BY_ROLE)
async def test_role_is_refused_every_callback_it_has_no_permission_for(
    cluster: World, role: Role
) -> None:
    labels = {Role.SECRETARY: "Назначить секретаря", Role.GUEST: "Добавить эксперта"}
    if role in labels:
        await assign_staff_role(cluster, labels[role])
    held_roles = {Role.PERSON, role}
    held_roles |= {Role.APPLICANT} if role in {Role.REPRESENTATIVE, Role.OBSERVER} else set()
    routes = [route for feature in FEATURES for route in feature.routes]
    forbidden_routes = [
        r
        for r in routes
        if not isinstance(r.trigger, str) and not held_roles & ROLES_BY_PERMISSION[r.permission]
    ]
    assert len(forbidden_routes) > 50
    callbacks = [forge_callback(route.trigger, 1) for route in forbidden_routes]  # type: ignore[arg-type]
    alerts = [
        alert for alert, _ in await dispatch_callbacks(cluster, ACCOUNT_BY_ROLE[role], callbacks)
    ]
    assert dict(zip(callbacks, alerts, strict=True)) == dict.fromkeys(callbacks, OUTDATED_ALERT)


def test_governance_permissions_are_limited_to_organisers():
    organiser_only = {
        permission for permission, roles in ROLES_BY_PERMISSION.items() if roles == {Role.ORGANISER}
    }
    assert {
        Permission.MANAGE,
        Permission.MANAGE,
        Permission.MANAGE,
        Permission.MANAGE,
        Permission.MANAGE,
        Permission.MANAGE,
        Permission.MANAGE,
    } <= organiser_only
    assert (
        not {
            permission
            for permission, roles in ROLES_BY_PERMISSION.items()
            if Role.SECRETARY in roles
        }
        & organiser_only
    )
    member_permissions = {Permission.RSVP, Permission.REPRESENT}
    assert all(
        not ROLES_BY_PERMISSION[permission] & (MEETING_ROLES | {Role.GUEST, Role.SECRETARY})
        for permission in member_permissions
    )


async def test_a_secretary_without_an_organisation_opens_a_participant_card(cluster: World) -> None:
    await assign_staff_role(cluster, "Назначить секретаря")
    assert "Эндопротезы" in await cluster.says(CLERK, "/participants ООО «Обь-Имплант»")
    assert cluster.labels(CLERK)[:2] == ["Связи организации", "Все участники"]


@pytest.mark.parametrize("role", ["secretary", "guest"])
async def test_role_holder_without_organisation_is_notified_of_agenda_changes(
    cluster: World, role: str
) -> None:
    await schedule_meeting(cluster)
    if role == "secretary":
        await assign_staff_role(cluster, "Назначить секретаря")
    else:
        await assign_meeting_role(cluster, "Пригласить эксперта", CLERK_NAME)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Повестка", "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "О бюджете" in cluster.screen(CLERK)
