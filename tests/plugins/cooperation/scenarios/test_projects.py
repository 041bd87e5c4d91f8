"""Joint projects, their passports, and the list of needs."""

from __future__ import annotations

import re
from io import BytesIO

import docx
import pytest

from bot.features.people.models import OrganisationStatus
from tests.plugins.cooperation.steps import (
    add_milestone,
    create_project,
    open_project,
    open_projects,
    open_section,
    state_link,
)
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import change_status, list_by_email, open_organisation
from tests.support.steps.records import edit_fields, texts, wait
from tests.support.steps.roadmap import open_item
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import World

LEAD, CERAMICS, PACKAGING = 502, 503, 507
LEAD_NAME, CERAMICS_NAME, PACKAGING_NAME = (participant(n).short_name for n in (2, 3, 7))
TITLE, NEED = "Эндопротез", "Стерильная упаковка катетеров"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    await create_project(world, LEAD, TITLE, CERAMICS_NAME)
    return world


@pytest.mark.essential
async def test_a_participant_is_told_once_and_can_leave(cluster: World) -> None:
    assert CERAMICS_NAME in await open_project(cluster, PACKAGING, TITLE)
    assert not {ru("project-leave"), ru("record-edit")} & {*await cluster.all_labels(PACKAGING)}
    await edit_fields(cluster, LEAD, {ru("label-project_budget"): "86 млн руб."})
    cluster.clock.tick(minutes=11)
    await cluster.settle()
    assert sum(TITLE in each["text"] for each in cluster.messages(CERAMICS)) == 1

    await cluster.presses(CERAMICS, ru("project-about"), ru("project-leave"), ru("project-leave"))

    assert f"{CERAMICS_NAME} больше не участвует" in cluster.screen(LEAD)
    assert CERAMICS_NAME not in await open_project(cluster, PACKAGING, TITLE)


async def test_milestone_of_a_participant_that_leaves_goes_to_staff(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Отлить раму", "09.04.2026")
    await edit_fields(cluster, ORGANISER, {ru("label-action_organisation"): CERAMICS_NAME})
    assert "Отлить раму" in await cluster.says(CERAMICS, "/desk")
    await open_project(cluster, CERAMICS, TITLE)

    await cluster.presses(CERAMICS, ru("project-leave"), ru("project-leave"))

    assert "Отлить раму" not in await cluster.says(CERAMICS, "/desk")
    assert f"Отлить раму\n{ru('task-owner-left')}" in await cluster.says(ORGANISER, "/desk")
    await open_item(cluster, ORGANISER, "Отлить раму")
    await edit_fields(cluster, ORGANISER, {ru("label-action_organisation"): PACKAGING_NAME})
    assert "Отлить раму" not in await cluster.says(ORGANISER, "/desk")
    assert "Отлить раму" in await cluster.says(PACKAGING, "/desk"), "it need not be in the project"


async def test_only_staff_set_the_priority_which_orders_the_list(cluster: World) -> None:
    await create_project(cluster, PACKAGING, "Детектор")
    await cluster.presses(PACKAGING, ru("record-edit"))
    assert "Приоритет" not in cluster.screen(PACKAGING)
    await open_project(cluster, ORGANISER, "Детектор")
    await edit_fields(cluster, ORGANISER, {ru("label-project_priority"): "1"})
    listing = await open_projects(cluster, LEAD)
    assert listing.index("Детектор") < listing.index("приоритет 1") < listing.index(TITLE)


async def test_an_organiser_replaces_a_former_lead(cluster: World) -> None:
    await change_status(cluster, LEAD_NAME, OrganisationStatus.FORMER)
    await open_project(cluster, ORGANISER, TITLE)
    card = await edit_fields(cluster, ORGANISER, {ru("label-project_lead"): CERAMICS_NAME})
    assert f"Ведёт {CERAMICS_NAME}" in card
    assert card.count(CERAMICS_NAME) == 1


async def test_reversed_dates_are_asked_again_and_lose_nothing(cluster: World) -> None:
    await edit_fields(cluster, LEAD, {ru("label-project_start"): "01.09.2026"})
    await cluster.presses_keys(LEAD, "record-edit", "label-project_until")
    assert "раньше начала" in await cluster.says(LEAD, "01.09.2025")
    await cluster.says(LEAD, "31.12.2028")
    await cluster.presses(LEAD, ru("record-save"))
    rows = await cluster.rows("SELECT starts_on, ends_on FROM projects")
    assert rows == [("2026-09-01", "2028-12-31")]


async def test_a_participant_is_not_deleted_and_follows_a_merge(cluster: World) -> None:
    await open_organisation(cluster, CERAMICS_NAME)
    assert ru("record-delete") not in await cluster.all_labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("merge-button"), PACKAGING_NAME, ru("merge-yes"))
    assert PACKAGING_NAME in await open_project(cluster, LEAD, TITLE)


async def test_the_passport_has_the_participants_and_the_milestones(cluster: World) -> None:
    card = await add_milestone(cluster, TITLE, "Опытная партия", "09.04.2026")
    assert f"Проект «{TITLE}»" in card
    assert "Опытная партия" in await cluster.presses(ORGANISER, ru("action-open-project"))
    assert "Опытная партия" in await open_project(cluster, LEAD, TITLE)
    assert not {ru("record-delete"), ru("project-add-milestone")} & {
        *await cluster.all_labels(LEAD)
    }
    await cluster.presses(LEAD, ru("project-download-passport"))

    file_id = cluster.messages(LEAD)[-1]["document"]["file_id"]
    passport = docx.Document(BytesIO(cluster.telegram.find_file(file_id).content))
    assert passport.paragraphs[0].text == cluster.app.context.cluster_name
    _facts, people, milestones = passport.tables
    assert milestones.cell(0, 0).text == "Мероприятие"
    assert [row.cells[0].text for row in people.rows[1:]] == [LEAD_NAME, CERAMICS_NAME]
    assert people.cell(2, 1).text == participant(3).inn
    assert [cell.text for cell in milestones.rows[1].cells[:2]] == ["Опытная партия", LEAD_NAME]


async def test_a_project_can_be_deleted_once_its_milestone_is(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Опытная партия", "09.04.2026")
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    await open_project(cluster, LEAD, TITLE)
    await cluster.presses(LEAD, ru("record-delete"), ru("record-delete-yes"))
    assert TITLE not in await open_projects(cluster, PACKAGING)


async def test_a_cancelled_milestone_keeps_its_project(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Опытная партия", "09.04.2026")
    await cluster.execute("UPDATE action_items SET state = 'cancelled'")
    assert "Опытная партия" not in await open_project(cluster, LEAD, TITLE)
    assert ru("record-delete") not in await cluster.all_labels(LEAD)


async def test_a_need_on_the_card_is_listed_with_a_likely_partner(cluster: World) -> None:
    await cluster.says(PACKAGING, "/organisation")
    await edit_fields(
        cluster, PACKAGING, {ru("label-organisation_partner_contact"): "Олег, 000-11-22"}
    )
    await open_section(
        cluster,
        CERAMICS,
        ru("needs"),
        ru("needs-edit", name="ООО «Приобская биокерамика»"),
    )
    await cluster.says(CERAMICS, NEED)
    await cluster.presses(CERAMICS, ru("record-save"))

    needs = await open_section(cluster, CERAMICS, ru("needs"))
    first = needs.split("\n\n")[1].removeprefix("1. ")
    assert NEED in first
    assert f"{PACKAGING_NAME}, Олег, 000-11-22" in first
    await change_status(cluster, CERAMICS_NAME, OrganisationStatus.FORMER)
    assert NEED not in await open_section(cluster, PACKAGING, ru("needs"))


async def test_a_projects_need_is_listed_until_it_is_closed(cluster: World) -> None:
    await edit_fields(cluster, LEAD, {ru("label-project_needs"): NEED})
    assert f"проекта «{TITLE}»" in await open_section(cluster, PACKAGING, ru("needs"))
    await edit_fields(cluster, LEAD, {ru("label-project_stage"): ru("project-stage-closed")})
    assert NEED not in await open_section(cluster, PACKAGING, ru("needs"))


async def test_a_merge_moves_links_and_projects(cluster: World) -> None:
    survivor = "Обь Имплант (Новосибирск)"
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation=survivor)
    await state_link(cluster, LEAD, LEAD_NAME, CERAMICS_NAME, "Винты")
    await state_link(cluster, LEAD, LEAD_NAME, survivor, "Винты")

    await open_organisation(cluster, LEAD_NAME, ru("merge-button"), survivor, ru("merge-yes"))

    links = await cluster.rows("SELECT supplier_id, customer_id FROM links WHERE state <> 'ended'")
    assert links == [(4, 2)]
    assert survivor in await open_project(cluster, LEAD, TITLE)


async def test_card_of_a_milestone_leads_to_its_project(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Опытная партия", "12.03.2026")
    assert CERAMICS_NAME in await cluster.presses(ORGANISER, ru("action-open-project"))


async def test_page_gives_the_passport(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/projects/1")
    url = next(link.action for link in page.links if link.action.startswith("/files/"))
    assert (await page.client.get(url)).content.startswith(b"PK")


async def test_needs_are_in_the_section_of_the_participants(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/needs")
    highlighted = re.findall(r'aria-current="page"><svg.*?</svg>([^<]+?) ?<', page.html)
    assert set(highlighted) == {ru("menu-participants")}


async def test_front_page_counts_open_projects_if_staff_allow_it(cluster: World) -> None:
    shown = await WebSite(cluster).new_client().opens("/")
    assert ru("front-projects-text") in shown
    assert ru("front-in-progress") not in shown

    staff = await telegram_user_browser(cluster, ORGANISER)
    await staff.opens("/settings/cluster")
    await staff.presses(ru("record-edit"))
    await staff.fills(cluster_figures="yes")
    assert f"{ru('front-in-progress')} 1 проект" in await staff.opens("/about")

    await cluster.execute("UPDATE projects SET stage = 'closed'")
    cluster.clock.tick(minutes=1)
    assert ru("front-in-progress") not in await staff.opens("/about")


async def close_project(world: World, person: int = LEAD) -> str:
    """Close the project, and return the review of that edit."""
    await open_project(world, person, TITLE)
    await world.presses_keys(person, "record-edit", "label-project_stage")
    review = await world.presses(person, ru("project-stage-closed"))
    await world.presses(person, ru("record-save"))
    return review


async def test_staff_have_a_task_while_an_open_project_has_a_former_lead(cluster: World) -> None:
    await change_status(cluster, LEAD_NAME, OrganisationStatus.FORMER)
    task = ru("project-lead-left", name=LEAD_NAME)
    assert task in await cluster.says(ORGANISER, "/desk")
    assert task not in await cluster.says(CERAMICS, "/desk")

    await close_project(cluster, ORGANISER)

    assert task not in await cluster.says(ORGANISER, "/desk")


async def test_closing_a_project_cancels_the_partners_tasks(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Отлить раму", "09.04.2026")
    await edit_fields(cluster, ORGANISER, {ru("label-action_organisation"): CERAMICS_NAME})
    await wait(cluster, minutes=11)
    assert "Отлить раму" in await cluster.says(CERAMICS, "/desk")

    assert "• Отлить раму" in await close_project(cluster)

    await wait(cluster, minutes=11)
    assert any("отменён" in text for text in texts(cluster, CERAMICS, "Отлить раму"))
    assert await cluster.rows("SELECT state FROM action_items") == [("cancelled",)]
    assert "Отлить раму" not in await cluster.says(CERAMICS, "/desk")


@pytest.mark.parametrize("leaves_first", [False, True])
async def test_a_closed_project_keeps_a_partner_that_left_the_cluster(
    cluster: World, *, leaves_first: bool
) -> None:
    if leaves_first:
        await change_status(cluster, CERAMICS_NAME, OrganisationStatus.FORMER)
        assert CERAMICS_NAME not in await open_project(cluster, LEAD, TITLE)
    await close_project(cluster)
    if not leaves_first:
        await change_status(cluster, CERAMICS_NAME, OrganisationStatus.FORMER)
    assert CERAMICS_NAME in await open_project(cluster, LEAD, TITLE)


async def test_a_partner_always_hears_of_a_new_goal(cluster: World) -> None:
    await cluster.presses_keys(LEAD, "record-edit", "label-project_goal")
    await cluster.says(LEAD, "Продавать за рубеж")
    assert ru("record-save-silently") not in cluster.labels(LEAD)
    await cluster.presses(LEAD, ru("record-save-and-tell"))
    await wait(cluster, minutes=11)
    assert "Продавать за рубеж" in cluster.screen(CERAMICS)


async def test_staff_hear_once_of_a_new_project(cluster: World) -> None:
    [news] = [each["text"] for each in cluster.messages(ORGANISER) if TITLE in each["text"]]
    assert ru("project-new-news") in news
    assert LEAD_NAME in news
    assert CERAMICS_NAME in await cluster.presses(ORGANISER, ru("project-about"))


async def test_project_says_what_partners_it_seeks_and_whom_to_write_to(cluster: World) -> None:
    await edit_fields(cluster, LEAD, {ru("label-project_needs"): NEED})
    card = await open_project(cluster, PACKAGING, TITLE)
    assert f"Кого ищем: {NEED}" in card
    assert ru("project-join-by-staff") in card
    assert ru("inbox-write") in cluster.labels(PACKAGING)

    await open_organisation(cluster, LEAD_NAME)
    contact = "Анна, anna@example.org"
    await edit_fields(cluster, ORGANISER, {ru("label-organisation_partner_contact"): contact})

    assert f"{LEAD_NAME}: {contact}" in await open_project(cluster, PACKAGING, TITLE)
    assert ru("inbox-write") not in cluster.labels(PACKAGING)
