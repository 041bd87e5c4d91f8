"""Staff add, correct, delete and merge organisations at once; members can read what was done."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.people import callbacks
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.framework.records.callbacks import RemoveRecord
from tests.support.labels import ru
from tests.support.records.clients import ChatClient
from tests.support.steps import assembly
from tests.support.steps.counting import CountedChat
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    change_status,
    finish_adding,
    list_by_email,
    list_people,
    open_organisation,
    register_organisers,
)
from tests.support.steps.records import texts
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, STRANGER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA, BORIS = APPLICANT, STRANGER
IMPLANT, OTHER = participant(2), participant(3)
DUPLICATE = "Обь Имплант (Новосибирск)"
STATUSES = "SELECT short_name, status FROM organisations WHERE deleted_at IS NULL ORDER BY id"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, IMPLANT, person=ANNA)
    await admit_organisation(world, OTHER, person=BORIS)
    return world


async def read_activity(world: World, person: int = BORIS) -> str:
    await world.says(person, "/participants")
    return await world.presses(person, ru("activity-log"))


# Adding and editing


@pytest.mark.essential
async def test_a_name_is_enough_to_add_a_voting_organisation(world: World) -> None:
    await register_organisers(world)
    await open_organisation(world, ru("organisation-new"))
    await world.says(ORGANISER, "ООО «Лад»")
    card = await finish_adding(world)
    assert ru("organisation-is-voter") in card
    assert ru("organisation-has-nobody") in card


async def test_a_name_pasted_in_two_languages_is_not_glued_together(cluster: World) -> None:
    full_name = "Общество с ограниченной ответственностью «Лад»"
    await open_organisation(cluster, ru("organisation-new"))
    await cluster.says(ORGANISER, f"{full_name}\nCompany Name Lad LLC")
    await finish_adding(cluster)
    assert ("ООО «Лад»", full_name) in await cluster.rows(
        "SELECT short_name, full_name FROM organisations"
    )


async def test_editing_an_organisation_leads_to_its_telephones(cluster: World) -> None:
    way = (ru("record-edit"), ru("organisation-edit-people"))
    await open_organisation(cluster, IMPLANT.short_name)
    assert "+7" in await cluster.presses(ORGANISER, *way, "Заречный")

    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants/1")
    assert "+7" in await browser.presses(*way)


async def test_main_telephone_is_asked_two_presses_from_the_card(cluster: World) -> None:
    way = (ru("record-edit"), ru("organisation-edit-phone"))
    await open_organisation(cluster, IMPLANT.short_name)
    await cluster.presses(ORGANISER, *way)
    assert "Заречный" in await cluster.says(ORGANISER, "+7 383 111-22-33")
    assert "111-22-33" in await cluster.presses(ORGANISER, ru("record-save"))

    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants/1")
    assert "Заречный" in await browser.presses(*way)


async def test_pasted_details_fill_the_form(cluster: World) -> None:
    firm = participant(4)
    await open_organisation(cluster, ru("organisation-new"))
    await cluster.says(ORGANISER, f"{firm.short_name}\nИНН {firm.inn}\nОГРН {firm.ogrn}")
    card = await finish_adding(cluster)
    assert f"ИНН {firm.inn}" in card
    assert f"ОГРН {firm.ogrn}" in card


@pytest.mark.parametrize(
    "name",
    ["Обь-Имплант", "обь имплант ооо", 'Общество с ограниченной ответственностью "ОбьИмплант"'],
)
async def test_an_organisation_is_not_added_twice(cluster: World, name: str) -> None:
    await open_organisation(cluster, ru("organisation-new"))
    await cluster.says(ORGANISER, name)
    await finish_adding(cluster)
    assert "уже есть: ООО «Обь-Имплант»" in cluster.alert(ORGANISER) + cluster.screen(ORGANISER)
    assert len(await cluster.rows(STATUSES)) == 2


@pytest.mark.parametrize("full_name", ["ООО «Лдa»", "Общество «Лдa»"])
async def test_an_entered_full_name_does_not_follow_the_short_one(
    cluster: World, full_name: str
) -> None:
    is_entered = full_name != "ООО «Лдa»"
    await list_by_email(cluster, "Орлова Анна", None, organisation="ООО «Лдa»")
    await cluster.execute("UPDATE organisations SET full_name = :name WHERE id = 3", name=full_name)
    await open_organisation(cluster, "Лдa", ru("record-edit"), ru("label-organisation_short_name"))
    review = await cluster.says(ORGANISER, "ООО «Лад»")
    if is_entered:
        assert full_name in review
        await cluster.presses(ORGANISER, ru("record-save"))
    names = await cluster.rows("SELECT short_name, full_name FROM organisations WHERE id = 3")
    assert names == [("ООО «Лад»", full_name if is_entered else "ООО «Лад»")]
    assert "ООО «Лад» — новое название организации ООО «Лдa»" in await read_activity(cluster)


async def test_another_organisations_inn_is_refused_and_the_edit_is_kept(cluster: World) -> None:
    await open_organisation(
        cluster, IMPLANT.short_name, ru("record-edit"), ru("label-organisation_inn")
    )
    await cluster.says(ORGANISER, OTHER.inn)
    shown = await cluster.presses(ORGANISER, ru("record-save"))
    assert f"уже у другой организации: {OTHER.short_name}" in cluster.alert(ORGANISER) + shown
    assert OTHER.inn in shown
    assert await cluster.rows("SELECT inn FROM organisations WHERE id = 1") == [(IMPLANT.inn,)]


@pytest.mark.essential
async def test_members_edit_the_profile_but_not_names_or_numbers(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ANNA)
    await page.opens("/participants/1")
    assert not {ru("record-delete"), ru("organisation-change-status"), ru("merge-button")} & {
        each.label for each in page.forms + page.links
    }
    await page.presses(ru("record-edit"))
    assert not {"organisation_short_name", "organisation_inn"} & page.input_form.inputs.keys()
    await page.submits(
        page.input_form, organisation_offers="Титановые пластины", organisation_short_name="Газпром"
    )
    saved = await cluster.rows("SELECT short_name, offers FROM organisations WHERE id = 1")
    assert saved == [(IMPLANT.short_name, "Титановые пластины")]


async def test_others_see_only_the_main_representatives_name(cluster: World) -> None:
    await add_colleague(cluster, IMPLANT)
    card = await open_organisation(cluster, IMPLANT.short_name, person=BORIS)
    assert f"{IMPLANT.name}, {IMPLANT.position}" in card
    assert "Напарник" not in card
    assert "+7" not in card
    assert ru("record-edit") not in await cluster.all_labels(BORIS)


# Status


@pytest.mark.essential
async def test_a_vote_is_taken_back_in_three_actions_and_told_once(cluster: World) -> None:
    await open_organisation(cluster, IMPLANT.short_name)
    chat, before = CountedChat(cluster, ORGANISER), len(cluster.messages(ANNA))
    review = await chat.presses(
        ru("organisation-change-status"), ru("organisation-status-observes")
    )
    assert f"{IMPLANT.short_name}: сделать наблюдателем?" in review
    assert "Было: с правом голоса\nСтанет: наблюдатель" in review
    assert "потеряет голос" in review
    assert cluster.keyboard(ORGANISER)[-1] == [ru("status-keep-vote"), ru("status-remove-vote")]
    assert cluster.keyboard(ORGANISER)[0] == [ru("label-organisation_reason")]
    assert ru("organisation-is-observer") in await chat.presses(ru("status-remove-vote"))
    assert chat.actions <= 3
    [notice] = cluster.messages(ANNA)[before:]
    assert "статус наблюдателя" in notice["text"]
    await open_remote_ballot(cluster)
    assert await cluster.rows("SELECT organisation_id FROM ballot_rolls") == [(2,)]


async def test_the_reason_reaches_the_organisation_but_not_the_activity_log(cluster: World) -> None:
    await open_organisation(
        cluster,
        IMPLANT.short_name,
        ru("organisation-change-status"),
        ru("organisation-status-former"),
        ru("label-organisation_reason"),
    )
    await cluster.says(ORGANISER, "Не платит взносы")
    await cluster.presses(ORGANISER, ru("status-remove-vote"))
    assert "Причина: Не платит взносы" in cluster.screen(ANNA)
    assert OTHER.short_name not in await cluster.says(ANNA, "/participants")
    log = await read_activity(cluster)
    assert "ООО «Обь-Имплант» больше не участвует в кластере" in log
    assert "Ольга Секретарёва" in log
    assert "взносы" not in log + str(await cluster.rows("SELECT entry FROM journal"))
    assert IMPLANT.short_name not in await cluster.says(BORIS, "/participants")


async def test_a_former_participant_comes_back_with_its_people(cluster: World) -> None:
    await change_status(cluster, IMPLANT.short_name, OrganisationStatus.FORMER)
    await open_organisation(
        cluster,
        IMPLANT.short_name,
        ru("organisation-change-status"),
        ru("organisation-status-votes"),
        ru("form-send-status"),
    )
    assert OTHER.short_name in await cluster.says(ANNA, "/participants")


async def test_status_role_and_main_representative_change_in_the_row(cluster: World) -> None:
    await add_colleague(cluster, IMPLANT)
    page = await telegram_user_browser(cluster, ORGANISER)
    codec = cluster.app.context.renderer.codec
    await page.opens("/participants")
    for cell, callback in (
        ("status1", callbacks.SetStatus(1, OrganisationStatus.OBSERVES)),
        ("role1", callbacks.SetClusterRole(1, "finance")),
        (None, callbacks.MakeMain(3, callbacks.Place.TABLE)),
    ):
        if cell:
            await page.opens_cell(cell)
        [option] = [
            each for each in page.forms if each.fields.get("data") == codec.encode(callback)
        ]
        await page.submits(option)
        assert page.url.partition("?")[0] == "/participants"
    row = await cluster.rows("SELECT status, cluster_role FROM organisations WHERE id = 1")
    assert row == [("observes", "finance")]
    assert [role for _, role, _ in await list_people(cluster, "Имплант")] == [
        "representative",
        "main",
    ]

    member = await telegram_user_browser(cluster, ANNA)
    await member.opens("/participants")
    assert "<details" not in member.html.partition("<table")[2]
    assert "editable" not in member.html.partition("<table")[2]


# Deleting


async def test_a_wrong_row_is_deleted_in_three_actions(cluster: World) -> None:
    await list_by_email(cluster, "Итого", "total@example.org", organisation="Итого по списку")
    await open_organisation(cluster, "Итого по списку")
    chat = CountedChat(cluster, ORGANISER)
    directory = await chat.presses(ru("more-button"), ru("record-delete"), ru("record-delete-yes"))
    assert chat.actions <= 3
    assert "В кластере 2 организации" in directory
    assert "Итого" not in directory
    assert (
        await cluster.rows("SELECT person_id FROM current_listings WHERE email IS NOT NULL") == []
    )
    assert "Запись Итого по списку удалена" in await read_activity(cluster)


async def test_a_notice_alone_does_not_keep_a_wrong_row(cluster: World) -> None:
    await list_by_email(cluster, "Итого", None, organisation="Итого по списку")
    await assembly.add_meeting(cluster, starts_at=cluster.clock.now() + timedelta(days=7))
    await open_organisation(cluster, "Итого", ru("record-delete"), ru("record-delete-yes"))
    assert texts(cluster, ORGANISER, "Удалено")


async def test_an_organisation_on_a_roll_cannot_be_deleted(cluster: World) -> None:
    staff = await ChatClient.connect(cluster, ORGANISER)
    await staff.send(RemoveRecord(1, "organisation"))
    [*_, agree] = staff.buttons
    await open_remote_ballot(cluster)
    assert "Удалить уже нельзя" in await staff.send(agree)
    await open_organisation(cluster, IMPLANT.short_name)
    assert ru("record-delete") not in await cluster.all_labels(ORGANISER)


async def test_people_of_a_deleted_organisation_are_told(cluster: World) -> None:
    await open_organisation(
        cluster, IMPLANT.short_name, ru("record-delete"), ru("record-delete-yes")
    )
    assert "Вы больше не в списке организации ООО «Обь-Имплант»" in cluster.screen(ANNA)


# Merging


async def add_duplicate(world: World) -> None:
    await list_by_email(world, "Ким Олег", "kim@example.org", organisation=DUPLICATE)


async def merge_duplicate(world: World) -> str:
    return await open_organisation(
        world, DUPLICATE, ru("merge-button"), IMPLANT.short_name, ru("merge-yes")
    )


async def test_a_duplicate_is_merged_in_four_actions(cluster: World) -> None:
    for number in range(12):
        await list_by_email(cluster, None, f"{number}@example.org", organisation=f"Альфа {number}")
    await add_duplicate(cluster)
    await open_organisation(cluster, DUPLICATE)
    chat = CountedChat(cluster, ORGANISER)
    await chat.presses(ru("more-button"), ru("merge-button"), IMPLANT.short_name, ru("merge-yes"))
    assert chat.actions <= 4
    assert await list_people(cluster, "Имплант") == [
        (IMPLANT.name, "main", None),
        ("Ким Олег", "representative", "kim@example.org"),
    ]
    assert "теперь одна запись" in cluster.screen(ANNA)
    assert "больше не в списке" not in str(cluster.messages(ANNA))
    assert DUPLICATE not in str(
        await cluster.rows("SELECT short_name FROM organisations WHERE status <> 'former'")
    )
    assert f"Запись {DUPLICATE} объединена с ООО «Обь-Имплант»" in await read_activity(cluster)


async def test_a_merge_moves_details(cluster: World) -> None:
    await add_duplicate(cluster)
    await open_organisation(cluster, IMPLANT.short_name, ru("merge-button"), DUPLICATE)
    assert f"ИНН {IMPLANT.inn}" in await cluster.presses(ORGANISER, ru("merge-yes"))


async def test_a_merge_waits_for_an_open_ballot_and_the_result_keeps_both_names(
    cluster: World,
) -> None:
    await add_duplicate(cluster)
    ballot = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, ballot, ANNA, "for")
    await open_organisation(cluster, DUPLICATE, ru("merge-button"), IMPLANT.short_name)
    assert "Сейчас объединить нельзя" in cluster.alert(ORGANISER) + cluster.screen(ORGANISER)
    await assembly.close_ballot(cluster, ballot)
    await merge_duplicate(cluster)
    roll = await cluster.rows("SELECT name FROM ballot_rolls")
    assert {(DUPLICATE,), (IMPLANT.short_name,)} < set(roll)


async def test_old_buttons_of_a_merged_record_say_where_it_went(cluster: World) -> None:
    await add_duplicate(cluster)
    await merge_duplicate(cluster)
    staff = await ChatClient.connect(cluster, ORGANISER)
    for button in (callbacks.ShowOrganisation(3), callbacks.SetStatus(3, OrganisationStatus.VOTES)):
        assert "объединена с другой: ООО «Обь-Имплант»" in await staff.send(button)
    assert (DUPLICATE, "former") in await cluster.rows(STATUSES)


async def test_somebody_listed_for_both_keeps_one_listing_with_the_higher_role(
    cluster: World,
) -> None:
    await add_colleague(cluster, IMPLANT, role=ListingRole.CONTACT)
    await add_colleague(cluster, OTHER, person=COLLEAGUE)
    await open_organisation(
        cluster, OTHER.short_name, ru("merge-button"), IMPLANT.short_name, ru("merge-yes")
    )
    people = await list_people(cluster, "Имплант")
    assert [role for name, role, _ in people if name == "Игорь Напарник"] == ["representative"]
