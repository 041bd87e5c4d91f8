"""Access ends with its reason, and needs the acceptance of the main representative."""

from __future__ import annotations

import pytest

from bot.people import callbacks
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import announcements, meeting_ballots, meetings
from tests.support.steps.ballots import add_representative
from tests.support.steps.callbacks import dispatch_callbacks, forge_callback
from tests.support.steps.concurrent_votes import (
    ANNA,
    PARTICIPANT,
)
from tests.support.steps.invitations import (
    CONTACT_NAME,
    ORGANISATION_NAME,
    add_imported_organisation,
    create_invitation,
    extract_invitation_code,
)
from tests.support.steps.people import (
    admit_organisation,
    add_colleague,
    download_personal_data,
    register_organisers,
)
from tests.support.steps.spreadsheets import make_xlsx, upload_spreadsheet
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.users import COLLEAGUE, ORGANISER, SECOND_ORGANISER, STRANGER, participant
from tests.support.world import World

REVOKED = "Эта ссылка больше не действует"
ANNAS_MANDATE, IMPORTED_CONTACT, NEXT_MANDATE = 1, 2, 3


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Anna's organisation, and an imported one that has only a contact without an account."""
    await register_organisers(world)
    await admit_organisation(world, PARTICIPANT, person=ANNA)
    await add_imported_organisation(world)
    return world


async def end_mandate(world: World, representative_id: int, by: int = ORGANISER) -> None:
    organisations = dict(await world.rows("SELECT id, organisation_id FROM listings"))
    organisation_id = organisations[representative_id]
    button = f"{callbacks.StartEndingMandate.TAG}:{organisation_id}:{representative_id}"
    await dispatch_callbacks(world, by, [button])
    await world.says(by, "Больше не работает")
    await world.presses(by, "Прекратить полномочия")


async def join(world: World, code: str, *, is_head: bool = False, person: int = STRANGER) -> None:
    await world.starts(person, code)
    await world.presses(person, "Согласен(на)")
    await world.says(person, f"Степан Прохожий, {'директор' if is_head else 'менеджер'}")
    if not is_head:
        await world.presses(person, "Доверенности нет")
    await world.shares_contact(person, "+7 383 000-00-77")
    await world.says(person, "stepan@example.org")
    await world.presses(person, "Отправить")


async def has_access(world: World) -> bool:
    return PARTICIPANT.inn in await world.says(STRANGER, "/organisation")


@pytest.mark.parametrize("is_begun", [False, True])
@pytest.mark.parametrize("ending", ["contact", "address", "inviter", "membership"])
async def test_a_contacts_invitation_ends_for_good(
    cluster: World, ending: str, *, is_begun: bool
) -> None:
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    if is_begun:
        await cluster.starts(STRANGER, code)
        await cluster.presses(STRANGER, "Согласен(на)", "Я другой сотрудник")
    if ending == "contact":
        await end_mandate(cluster, IMPORTED_CONTACT)
        await cluster.presses(ORGANISER, "Вернуть полномочия")
    elif ending == "address":
        edit = f"{callbacks.EditPersonalDetail.TAG}:{IMPORTED_CONTACT}:email"
        await dispatch_callbacks(cluster, ORGANISER, [edit])
        await cluster.says(ORGANISER, "other@example.org")
    elif ending == "inviter":
        await remove_organiser(cluster, ORGANISER)
        await add_organiser(cluster, ORGANISER)
    else:
        await cluster.says(ORGANISER, "/participants")
        await cluster.presses(ORGANISER, ORGANISATION_NAME, "Приостановить участие")
        await cluster.says(ORGANISER, "Не платит взносы")
        await cluster.presses(ORGANISER, "Приостановить участие")
        await cluster.presses(users.SECOND_ORGANISER, "Подтвердить приостановку")
        await cluster.says(ORGANISER, "/participants")
        await cluster.presses(
            ORGANISER, "Кто сейчас не участвует", ORGANISATION_NAME, "Возобновить участие"
        )
        await cluster.presses(users.SECOND_ORGANISER, "Возобновить участие")
    assert REVOKED in await cluster.starts(STRANGER, code)


async def test_restoring_a_mandate_revives_neither_invitation_nor_handover(cluster: World) -> None:
    await add_colleague(cluster, PARTICIPANT)
    await cluster.presses(ANNA, "Принять")
    await cluster.says(ANNA, "/organisation")
    code = extract_invitation_code(await cluster.presses(ANNA, "Пригласить", "Новая ссылка"))
    await dispatch_callbacks(cluster, ANNA, [f"{callbacks.HandOverVote.TAG}:1:{NEXT_MANDATE}"])
    await end_mandate(cluster, ANNAS_MANDATE)
    await cluster.presses(COLLEAGUE, "Вернуть полномочия")
    assert REVOKED in await cluster.starts(STRANGER, code)
    await cluster.presses(COLLEAGUE, "Стать основным")
    assert await cluster.rows("SELECT id FROM listings WHERE is_voting = 1") == [(1,)]


async def test_only_the_representative_admits_or_restores_a_contact(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster, organisation=PARTICIPANT.short_name))
    await end_mandate(cluster, ANNAS_MANDATE)
    [(alert, _)] = await dispatch_callbacks(
        cluster, ORGANISER, [forge_callback(callbacks.AcceptApplication, 2)]
    )
    assert "только её основной представитель" in alert
    await cluster.presses(ORGANISER, "Вернуть полномочия")
    assert not await has_access(cluster)
    await cluster.presses(ANNA, "Принять")
    assert await has_access(cluster)

    await end_mandate(cluster, NEXT_MANDATE, by=ANNA)
    await dispatch_callbacks(cluster, ORGANISER, [forge_callback(callbacks.RestoreMandate, 2)])
    assert not await has_access(cluster)
    await cluster.presses(ANNA, "Вернуть полномочия")
    assert await has_access(cluster)


@pytest.mark.parametrize("is_head", [False, True])
async def test_nobody_slips_in_between_ending_and_restoring_a_mandate(
    cluster: World, *, is_head: bool
) -> None:
    await end_mandate(cluster, ANNAS_MANDATE)
    code = await create_invitation(cluster, organisation=PARTICIPANT.short_name)
    await join(cluster, code, is_head=is_head)
    assert not await has_access(cluster)
    await cluster.presses(SECOND_ORGANISER, "Вернуть полномочия")
    await wait_for_automatic_approvals(cluster)
    assert not await has_access(cluster)


async def wait_for_automatic_approvals(world: World) -> None:
    for _ in range(2):
        world.clock.tick(days=7)
        await world.settle()


@pytest.mark.parametrize("removed", [ORGANISER, SECOND_ORGANISER])
async def test_only_a_sole_organisers_replacement_is_automatic(
    cluster: World, removed: int
) -> None:
    await end_mandate(cluster, ANNAS_MANDATE)
    code = await create_invitation(cluster, organisation=PARTICIPANT.short_name)
    await join(cluster, code, is_head=True)
    assert "только когда с ним согласится" in await cluster.presses(ORGANISER, "Принять")
    confirm_all = forge_callback(callbacks.ConfirmVotingRightProposals, 2)
    await dispatch_callbacks(cluster, SECOND_ORGANISER, [confirm_all])
    await wait_for_automatic_approvals(cluster)
    assert not await has_access(cluster)
    await remove_organiser(cluster, removed)
    await wait_for_automatic_approvals(cluster)
    is_automatic = removed == SECOND_ORGANISER
    assert await has_access(cluster) is is_automatic
    assert ("новый представитель" in cluster.screen(ANNA)) is is_automatic


async def test_a_rejected_claim_still_counts_as_having_had_a_representative(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster))
    await cluster.presses(STRANGER, cluster.labels(STRANGER)[0], "Руководитель", "Отправить")
    await wait_for_automatic_approvals(cluster)
    reject = forge_callback(callbacks.StartAuthorityRejection, 1)
    await dispatch_callbacks(cluster, ORGANISER, [reject])
    await cluster.says(ORGANISER, "Пришлите ещё раз")
    assert await cluster.rows("SELECT is_accepted FROM powers") == [(0,)]
    await join(cluster, await create_invitation(cluster), person=COLLEAGUE)
    assert not await is_in_imported(cluster, COLLEAGUE)


async def test_a_contacts_claim_needs_review_once_there_is_a_representative(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster))
    await cluster.presses(STRANGER, cluster.labels(STRANGER)[0], "Руководитель", "Отправить")
    await join(cluster, await create_invitation(cluster), is_head=True, person=COLLEAGUE)
    await wait_for_automatic_approvals(cluster)
    assert await cluster.rows("SELECT began_at FROM powers") == [(None,)]


async def test_a_contact_who_has_an_account_cannot_be_invited(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster))
    invite = f"{callbacks.InviteRepresentative.TAG}:2:{NEXT_MANDATE}"
    [(alert, _)] = await dispatch_callbacks(cluster, ORGANISER, [invite])
    assert "он уже вошёл" in alert


async def is_in_imported(world: World, person: int = STRANGER) -> bool:
    [(_, card)] = await dispatch_callbacks(world, person, [f"{callbacks.ShowOrganisation.TAG}:2"])
    return ORGANISATION_NAME in card


async def restore_first_mandate(world: World) -> None:
    await dispatch_callbacks(world, ORGANISER, [forge_callback(callbacks.RestoreMandate, 1)])


@pytest.mark.parametrize("route", ["invitation", "claim"])
async def test_an_earlier_contact_needs_the_first_representative(
    cluster: World, route: str
) -> None:
    await join(cluster, await create_invitation(cluster))
    await join(
        cluster, await create_invitation(cluster), is_head=route != "claim", person=COLLEAGUE
    )
    if route == "claim":
        await cluster.presses(COLLEAGUE, cluster.labels(COLLEAGUE)[0], "Руководитель", "Отправить")
        await wait_for_automatic_approvals(cluster)
    await restore_first_mandate(cluster)
    assert not await is_in_imported(cluster)
    await cluster.presses(COLLEAGUE, "Вернуть доступ")
    assert await is_in_imported(cluster)


async def test_one_organiser_neither_replaces_nor_brings_back_a_predecessor(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster), is_head=True)
    await end_mandate(cluster, NEXT_MANDATE)
    await join(cluster, await create_invitation(cluster), is_head=True, person=COLLEAGUE)
    assert not await is_in_imported(cluster, COLLEAGUE)
    await cluster.presses(ORGANISER, "Принять")
    assert not await is_in_imported(cluster, COLLEAGUE)
    await cluster.presses(SECOND_ORGANISER, "Принять")
    assert await is_in_imported(cluster, COLLEAGUE)
    await restore_first_mandate(cluster)
    await end_mandate(cluster, NEXT_MANDATE + 1)
    await restore_first_mandate(cluster)
    assert not await is_in_imported(cluster)


async def test_an_organiser_cannot_bring_back_a_dismissed_colleague(cluster: World) -> None:
    await add_colleague(cluster, PARTICIPANT, person=STRANGER)
    await cluster.presses(ANNA, "Принять")
    await end_mandate(cluster, NEXT_MANDATE, by=ANNA)
    await restore_first_mandate(cluster)
    await end_mandate(cluster, ANNAS_MANDATE)
    await restore_first_mandate(cluster)
    assert not await has_access(cluster)


async def make_anna_chair(world: World) -> None:
    await meetings.open_meeting_controls(world)
    await world.presses(ORGANISER, "Кто ведёт собрание", "Назвать председателя", PARTICIPANT.name)


async def announce(world: World, text: str) -> None:
    await announcements.send_announcement(world, text)
    world.clock.tick(minutes=2)
    await world.settle()


async def remove_anna(world: World, ending: str) -> None:
    if ending == "mandate":
        await end_mandate(world, ANNAS_MANDATE)
        return
    await dispatch_callbacks(world, ORGANISER, [forge_callback(callbacks.ProposeExclusion, 1)])
    await world.says(ORGANISER, "Больше не работает", PARTICIPANT.inn)
    await world.presses(SECOND_ORGANISER, "Подтвердить исключение")


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize("ending", ["mandate", "membership"])
async def test_meeting_roles_end(cluster: World, ending: str, *, is_closed: bool) -> None:
    await meetings.schedule_meeting(cluster)
    await make_anna_chair(cluster)
    if is_closed:
        await meeting_ballots.open_check_in(cluster, ANNA)
        await meetings.close_meeting(cluster)
    cluster.clock.tick(minutes=1)
    await remove_anna(cluster, ending)
    assert meetings.TITLE not in await cluster.says(ANNA, "/meetings")
    signatories = [(PARTICIPANT.name,)] if is_closed else []
    assert await cluster.rows("SELECT chair FROM minutes") == signatories


@pytest.mark.parametrize("ending", ["mandate", "membership"])
async def test_a_former_member_gets_no_new_text(cluster: World, ending: str) -> None:
    for hours, text in ((0, "Старый пароль"), (13, "Секрет ночной")):
        cluster.clock.tick(hours=hours)
        await announce(cluster, text)
    assert "Старый пароль" in str(cluster.messages(ANNA))
    await remove_anna(cluster, ending)
    cluster.clock.tick(hours=11)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, "Объявления", "Старый пароль")
    await announcements.correct_announcement(cluster, "Секрет новый", "Уведомить")
    cluster.clock.tick(minutes=11)
    replies = await dispatch_callbacks(cluster, ANNA, ["no:1", "no:2"])
    await cluster.settle()
    assert await cluster.rows("SELECT html FROM announcements WHERE id = 1") == [("Секрет новый",)]
    seen = str([replies, cluster.messages(ANNA), await download_personal_data(cluster, ANNA)])
    assert "Больше не работает" in seen
    assert "Секрет " not in seen


@pytest.mark.parametrize("role", ["guest", "secretary"])
async def test_a_meeting_role_ends_with_a_staff_role_until_given_again(
    cluster: World, role: str
) -> None:
    await dispatch_callbacks(cluster, ORGANISER, [f"{callbacks.StartGrantingRole.TAG}:{role}"])
    await cluster.says(ORGANISER, PARTICIPANT.name)
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0])
    await end_mandate(cluster, ANNAS_MANDATE)
    await meetings.schedule_meeting(cluster)
    await make_anna_chair(cluster)
    [(person_id,)] = await cluster.rows("SELECT person_id FROM roles")
    await dispatch_callbacks(cluster, ORGANISER, [f"{callbacks.RevokeRole.TAG}:{person_id}:{role}"])
    await meetings.edit_meeting(cluster, "Ссылка", "https://example.org/secret")
    assert meetings.TITLE not in await cluster.says(ANNA, "/meetings")
    assert "secret" not in str(cluster.messages(ANNA))
    await make_anna_chair(cluster)
    assert "secret" in await meetings.open_meeting_card(cluster, ANNA)


async def test_an_undone_ending_loses_neither_role_nor_queued_message(cluster: World) -> None:
    await meetings.schedule_meeting(cluster)
    await make_anna_chair(cluster)
    cluster.clock.tick(hours=13)
    await announce(cluster, "Ночное")
    await end_mandate(cluster, ANNAS_MANDATE)
    await restore_first_mandate(cluster)
    assert "Ночное" not in str(cluster.messages(ANNA))
    cluster.clock.tick(hours=11)
    await cluster.settle()
    assert "Ночное" in str(cluster.messages(ANNA))
    assert PARTICIPANT.name in await meetings.open_meeting_card(cluster, ANNA)


async def test_a_second_mandate_gives_no_power_over_a_former_participant(cluster: World) -> None:
    await add_colleague(cluster, PARTICIPANT)
    await cluster.presses(ANNA, "Принять")
    await admit_organisation(cluster, participant(5), person=STRANGER)
    await add_representative(cluster, 5, ANNA)
    await remove_anna(cluster, "membership")
    tags = (callbacks.HandOverVote.TAG, callbacks.StartEndingMandate.TAG)
    buttons = ["gn:1", *(f"{tag}:1:{NEXT_MANDATE}" for tag in tags)]
    assert all(alert for alert, _ in await dispatch_callbacks(cluster, ANNA, buttons))
    assert await cluster.rows("SELECT form FROM drafts WHERE is_open = 1") == []


async def test_a_new_mandate_does_not_revive_a_lapsed_meeting_role(cluster: World) -> None:
    await meetings.schedule_meeting(cluster)
    await make_anna_chair(cluster)
    await remove_anna(cluster, "membership")
    await add_representative(cluster, 5, ANNA)
    assert PARTICIPANT.name not in await meetings.open_meeting_card(cluster, ANNA)


async def claim_and_wait_a_day(world: World, person: int, organisation_id: int) -> None:
    start = forge_callback(callbacks.StartAuthorityClaim, organisation_id)
    await dispatch_callbacks(world, person, [start])
    await world.says(person, "?")
    await world.presses(person, world.labels(person)[0], "Отправить")
    world.clock.tick(hours=25)
    await world.settle()


async def test_one_organiser_installs_neither_a_contact_nor_a_predecessor(cluster: World) -> None:
    voting = "SELECT id FROM listings WHERE is_voting = 1"
    await join(cluster, await create_invitation(cluster, organisation=PARTICIPANT.short_name))
    await cluster.presses(ANNA, "Принять")
    await end_mandate(cluster, ANNAS_MANDATE)
    await claim_and_wait_a_day(cluster, STRANGER, 1)
    await dispatch_callbacks(
        cluster, ORGANISER, [forge_callback(callbacks.AcceptAuthorityClaim, 1)]
    )
    assert await cluster.rows(voting) == []
    await cluster.presses(SECOND_ORGANISER, "Проверено")
    await dispatch_callbacks(cluster, ORGANISER, [forge_callback(callbacks.RestoreMandate, 1)])
    assert await cluster.rows(voting) == [(NEXT_MANDATE,)]


async def test_imports_never_replace_a_contact_who_has_an_account(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster, organisation=PARTICIPANT.short_name))
    await cluster.presses(ANNA, "Принять")
    for name in ("Степан Прохожий", "Прохожий Степан"):
        row = (PARTICIPANT.short_name, name, "+73830000011")
        sheet = make_xlsx(("Название", "Контакт", "Телефон"), row)
        assert "Прохожий →" not in await upload_spreadsheet(cluster, sheet)
        await cluster.presses(ORGANISER, "Обновить карточки (1)")
    assert await has_access(cluster)


async def test_rejecting_a_successors_claim_lets_no_predecessor_back(cluster: World) -> None:
    await join(cluster, await create_invitation(cluster, organisation=PARTICIPANT.short_name))
    await cluster.presses(ANNA, "Принять")
    await end_mandate(cluster, ANNAS_MANDATE, by=SECOND_ORGANISER)
    await claim_and_wait_a_day(cluster, STRANGER, 1)
    await cluster.app.database.transaction(  # even if the claim had applied
        lambda s: s.authority_claims.activate(s.authority_claims.get(1), cluster.clock.now())
    )
    reject = forge_callback(callbacks.StartAuthorityRejection, 1)
    await dispatch_callbacks(cluster, ORGANISER, [reject])
    await cluster.says(ORGANISER, "Пришлите ещё раз")
    assert await cluster.rows("SELECT is_accepted FROM powers") == [(0,)]
    await dispatch_callbacks(cluster, ORGANISER, [forge_callback(callbacks.RestoreMandate, 1)])
    assert await cluster.rows("SELECT id FROM listings WHERE is_voting = 1") == []
