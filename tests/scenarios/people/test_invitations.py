"""People come by a link to act for their organisation, and answer only what is missing."""

from __future__ import annotations

import pytest

from bot.people.onboarding.rules import MAX_OPEN_INVITATIONS
from bot.sandbox.demo.cluster import enter
from storage.store import Store
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.invitations import CONTACT, NAME, code_in, invites, list_organisation
from tests.support.steps.people import accepted, own_file, seat_organisers
from tests.support.world import World

MAKER = 2


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world with two organisers and an organisation whose contact has never come."""
    await seat_organisers(world)
    await list_organisation(world)
    return world


async def test_a_contact_represents_the_organisation_after_start_consent_and_yes(
    cluster: World,
) -> None:
    code = await invites(cluster, f"Пригласить: {CONTACT}")
    first = await cluster.starts(users.STRANGER, code)
    assert first.startswith(f"Ольга Секретарёва приглашает вас представлять организацию {NAME}.")
    assert "мы знаем из списка, загруженного 2 марта 2026 г." in first
    known = await cluster.presses(users.STRANGER, "Согласен(на)")
    assert "Вы — Анна Демидова, Директор?" in known
    assert "anna@example.org" in known
    done = await cluster.presses(users.STRANGER, "Да, это я")
    assert f"Теперь вы представляете организацию {NAME}." in done
    assert f"{NAME}: представитель теперь на связи. {CONTACT}" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.STRANGER, "Моя организация")
    people = await cluster.presses(users.STRANGER, "Представители: 1")
    assert people.count(CONTACT) == 1
    assert "anna@example.org" in people
    assert await cluster.rows("SELECT votes FROM organisations") == [(0,)]


async def test_whoever_is_not_the_contact_answers_for_themselves(cluster: World) -> None:
    code = await invites(cluster, f"Пригласить: {CONTACT}")
    await cluster.starts(users.STRANGER, code)
    await cluster.presses(users.STRANGER, "Согласен(на)", "Я другой сотрудник")
    await cluster.says(users.STRANGER, "Степан Прохожий, генеральный директор")
    await cluster.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await cluster.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы представляете" in await cluster.presses(users.STRANGER, "Отправить")
    await cluster.says(users.STRANGER, "/organisation")
    people = await cluster.presses(users.STRANGER, "Представители: 2")
    assert people.index("Степан Прохожий") < people.index(CONTACT)


async def test_a_deputy_is_asked_for_the_power_of_attorney_alone(world: World) -> None:
    await seat_organisers(world)
    await list_organisation(world, position="Заместитель директора")
    await world.starts(users.STRANGER, await invites(world, f"Пригласить: {CONTACT}"))
    asked = await world.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    assert "оверенност" in asked


async def test_a_person_of_the_bot_gets_the_mandate_of_the_contact(cluster: World) -> None:
    await accepted(cluster, users.participant(MAKER))
    code = await invites(cluster, f"Пригласить: {CONTACT}")
    await cluster.starts(users.APPLICANT, code)
    await cluster.presses(users.APPLICANT, "Да, это я")
    both = await cluster.says(users.APPLICANT, "/organisation")
    assert "организаци" in both
    assert {NAME, "ООО «Обь-Имплант»"} <= set(cluster.labels(users.APPLICANT))
    assert await cluster.rows("SELECT name FROM people WHERE ref = 'ref-contact'") == [("",)]


async def test_a_colleague_is_accepted_by_the_voting_representative_who_invited_them(
    world: World,
) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(MAKER))
    await world.says(users.APPLICANT, "/organisation")
    await world.presses(users.APPLICANT, "Пригласить", "Новая ссылка")
    code = code_in(world.screen(users.APPLICANT))
    await world.starts(users.COLLEAGUE, code)
    await world.presses(users.COLLEAGUE, "Согласен(на)")
    await world.says(users.COLLEAGUE, "Игорь Напарник, директор")
    await world.shares_contact(users.COLLEAGUE, "+7 383 000-00-77")
    await world.says(users.COLLEAGUE, "igor@example.org")
    assert "отправлена на проверку" in await world.presses(users.COLLEAGUE, "Отправить")
    assert "Игорь Напарник" in world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, "Принять")
    assert "теперь вы представляете организацию" in world.screen(users.COLLEAGUE)


async def test_a_vote_that_nobody_holds_is_given_by_a_second_organiser(cluster: World) -> None:
    await cluster.app.database.transaction(lambda store: store.organisations.grant_voting_right(1))
    code = await invites(cluster, f"Пригласить: {CONTACT}")
    await cluster.starts(users.STRANGER, code)
    waits = await cluster.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    assert "подтверждают два организатора" in waits
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(0,)]
    asked = cluster.screen(users.SECOND_ORGANISER)
    assert "Представлять и голосовать будет Анна Демидова, Директор" in asked
    assert "Представлять и голосовать" not in cluster.screen(users.ORGANISER)
    await cluster.presses(users.SECOND_ORGANISER, "Дать право голоса")
    assert NAME in cluster.screen(users.STRANGER)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(1,)]


async def test_two_come_at_once_and_one_gets_it(cluster: World) -> None:
    code = await invites(cluster)
    for person in (users.STRANGER, users.COLLEAGUE):
        await enter(cluster, person)
        assert "приглашает вас" in await cluster.starts(person, code)
    for person in (users.STRANGER, users.COLLEAGUE):
        newest = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press_label(person, newest, "Принять приглашение")
    await cluster.settle()
    got = [p for p in (users.STRANGER, users.COLLEAGUE) if "имя" in cluster.screen(p).lower()]
    assert len(got) == 1
    [late] = {users.STRANGER, users.COLLEAGUE} - {*got}
    assert "уже пришёл другой человек" in cluster.alert(late) + cluster.screen(late)


async def test_whoever_made_a_link_cannot_come_by_it(cluster: World) -> None:
    said = await cluster.starts(users.ORGANISER, await invites(cluster))
    assert "Это приглашение сделали вы" in said
    assert await cluster.rows("SELECT taken_by FROM invitations") == [(None,)]


async def test_a_link_that_was_revoked_or_ran_out_says_what_to_do(cluster: World) -> None:
    revoked, old = await invites(cluster), await invites(cluster)
    await cluster.says(users.ORGANISER, "/participants")
    await cluster.presses(users.ORGANISER, NAME, "Пригласить", "2", "Отозвать ссылку")
    assert "больше не действует" in await cluster.starts(users.STRANGER, revoked)
    cluster.clock.tick(days=7)
    said = await cluster.starts(users.STRANGER, old)
    assert "Срок этой ссылки истёк. Попросите новую" in said
    assert "Согласен(на)" in cluster.labels(users.STRANGER)


async def test_somebody_who_came_by_mistake_is_stopped_before_they_have_answered(
    cluster: World,
) -> None:
    await cluster.starts(users.STRANGER, await invites(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)")
    await cluster.says(users.ORGANISER, "/participants")
    listed = await cluster.presses(users.ORGANISER, NAME, "Пригласить")
    assert "Степан Прохожий: ссылка открыта" in listed
    await cluster.presses(users.ORGANISER, "1", "Отозвать ссылку")
    assert "больше не действует" in await cluster.says(users.STRANGER, "Степан Прохожий, директор")
    assert await cluster.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


async def test_a_link_survives_a_restart_before_the_consent_and_in_the_form(
    cluster: World,
) -> None:
    await cluster.starts(users.STRANGER, await invites(cluster))
    again = await cluster.restart()
    await again.presses(users.STRANGER, "Согласен(на)")
    await again.says(users.STRANGER, "Степан Прохожий, директор")
    last = await again.restart()
    await last.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await last.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы представляете" in await last.presses(users.STRANGER, "Отправить")
    await last.app.close()


async def test_a_link_that_does_not_open_is_sent_as_a_message(cluster: World) -> None:
    code = await invites(cluster)
    shown = await cluster.says(users.FOREIGNER, f"https://t.me/veche_sandbox_bot?start={code}")
    assert "invites you to represent" in shown
    assert "приглашает вас" in await cluster.presses(users.FOREIGNER, "Русский")
    await cluster.presses(users.FOREIGNER, "Согласен(на)")
    assert await cluster.rows("SELECT COUNT(taken_by) FROM invitations") == [(1,)]


async def test_a_contact_has_their_data_erased_without_any_consent(cluster: World) -> None:
    code = await invites(cluster, f"Пригласить: {CONTACT}")
    await cluster.starts(users.STRANGER, code)
    await cluster.presses(users.STRANGER, "Удалить мои данные", "Да, стереть")
    assert "стёрты" in cluster.screen(users.STRANGER)
    assert f"{NAME}: контакт стёрт по просьбе" in cluster.screen(users.ORGANISER)
    kept = await cluster.rows("SELECT name, phone, email FROM people, representatives")
    assert CONTACT not in str(kept)
    assert "anna@example.org" not in str(kept)
    assert "больше не действует" in await cluster.starts(users.COLLEAGUE, code)


@pytest.mark.parametrize("payload", ["A" * 22, "A" * 64, "' OR 1=1 --", "../../etc", "ya:1:2", "é"])
async def test_a_made_up_payload_opens_nothing(cluster: World, payload: str) -> None:
    await invites(cluster)
    await cluster.starts(users.STRANGER, payload)
    await cluster.presses(users.STRANGER, "Согласен(на)")
    assert "Код не подошёл" in cluster.screen(users.STRANGER)
    assert await cluster.rows("SELECT taken_by FROM invitations") == [(None,)]


async def test_a_link_in_a_group_does_nothing(cluster: World) -> None:
    code = await invites(cluster)
    group = cluster.telegram.add_group("Кластер", [users.ORGANISER, users.COLLEAGUE])
    await cluster.settle()
    before = await cluster.rows("SELECT COUNT(*) FROM people")
    for text in (f"/start {code}", code, f"https://t.me/veche_sandbox_bot?start={code}"):
        cluster.telegram.say(users.COLLEAGUE, text, chat_id=group.id)
        await cluster.settle()
    assert await cluster.rows("SELECT taken_by FROM invitations") == [(None,)]
    assert await cluster.rows("SELECT COUNT(*) FROM people") == before


async def test_a_stranger_can_neither_invite_nor_see_who_was_invited(cluster: World) -> None:
    await invites(cluster, f"Пригласить: {CONTACT}")
    await enter(cluster, users.STRANGER)
    newest = cluster.messages(users.STRANGER)[-1]["message_id"]
    for data in ("jl:1:0", "jn:1:0", "jo:1", "jr:1", "ja", "jg", "jy:1", "jz:1"):
        cluster.telegram.press(users.STRANGER, newest, data)
        await cluster.settle()
    assert CONTACT not in str(cluster.messages(users.STRANGER))
    assert await cluster.rows("SELECT COUNT(*), MAX(revoked_at) FROM invitations") == [(1, None)]


async def test_an_organisation_has_room_for_twenty_links(cluster: World) -> None:
    now = cluster.clock.now()

    def unit(store: Store) -> None:
        for number in range(MAX_OPEN_INVITATIONS):
            store.invitations.add(f"{number:022}", inviter_id=1, now=now, organisation_id=1)

    await cluster.app.database.transaction(unit)
    await cluster.says(users.ORGANISER, "/participants")
    await cluster.presses(users.ORGANISER, NAME, "Пригласить", "Новая ссылка")
    assert "20 ссылок для этой организации ещё ждут" in cluster.alert(users.ORGANISER)


async def test_people_see_their_invitations_among_what_is_kept(cluster: World) -> None:
    await cluster.starts(users.STRANGER, await invites(cluster, f"Пригласить: {CONTACT}"))
    await cluster.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    for person in (users.STRANGER, users.ORGANISER):
        assert "Анна Демидова: вход по ссылке" in await own_file(cluster, person)


async def test_a_colleague_without_a_power_of_attorney_comes_as_a_contact(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(MAKER))
    await world.says(users.APPLICANT, "/organisation")
    await world.presses(users.APPLICANT, "Пригласить", "Новая ссылка")
    await world.starts(users.COLLEAGUE, code_in(world.screen(users.APPLICANT)))
    await world.presses(users.COLLEAGUE, "Согласен(на)")
    asked = await world.says(users.COLLEAGUE, "Игорь Напарник, главный инженер")
    assert "Доверенность: номер, дата и срок" in asked
    assert "Доверенности нет" in world.labels(users.COLLEAGUE)
    assert "Рабочий телефон" in await world.says(users.COLLEAGUE, "нет доверенности")
    await world.shares_contact(users.COLLEAGUE, "+7 383 000-00-77")
    assert "Полномочия: Доверенности нет" in await world.says(users.COLLEAGUE, "igor@example.org")
    await world.presses(users.COLLEAGUE, "Отправить")
    await world.presses(users.APPLICANT, "Принять")
    assert "Теперь вы контактное лицо" in world.screen(users.COLLEAGUE)
    await world.presses(users.COLLEAGUE, "Указать полномочия", "По доверенности")
    await world.says(users.COLLEAGUE, "№ 8/26 от 02.03.2026 до 31.12.2026")
    await world.presses(users.COLLEAGUE, "Пропустить", "Отправить")
    await world.presses(users.APPLICANT, "Проверено")
    assert "Ваши полномочия проверены" in world.screen(users.COLLEAGUE)


async def test_an_organisation_with_a_vote_gets_no_voter_by_a_contact(cluster: World) -> None:
    await cluster.app.database.transaction(lambda store: store.organisations.grant_voting_right(1))
    await cluster.starts(users.STRANGER, await invites(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)")
    await cluster.says(users.STRANGER, "Степан Прохожий, главный инженер")
    await cluster.presses(users.STRANGER, "Доверенности нет")
    await cluster.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await cluster.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы контактное лицо" in await cluster.presses(users.STRANGER, "Отправить")
    assert "контактное лицо теперь на связи" in cluster.screen(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(0,)]
