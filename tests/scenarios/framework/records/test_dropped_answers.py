"""An edit that would drop another answer or a file shows that first (product rule 3)."""

from __future__ import annotations

import pytest

from bot.features.people.callbacks import SetStatus
from bot.features.people.models import OrganisationStatus
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import (
    admit_organisation,
    change_status,
    open_organisation,
    open_person,
    register_organisers,
)
from tests.support.users import APPLICANT, ORGANISER, participant
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

IMPLANT = participant(2)
WARNING = "Будет удалено:"
REASON = "Не уплачен взнос"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, IMPLANT, person=APPLICANT)
    return world


async def edit_person(world: World) -> WebClient:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/people/1")
    await page.presses(ru("record-edit"))
    return page


async def enter_power(world: World) -> None:
    page = await edit_person(world)
    await page.attaches(
        "scan.pdf",
        listing_power="yes",
        listing_power_number="7/26",
        listing_power_date="2026-01-12",
    )


async def list_files(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT name FROM files")


async def test_one_press_does_not_delete_a_power_of_attorney(cluster: World) -> None:
    await enter_power(cluster)
    [(name,)] = await cluster.rows("SELECT name FROM current_listings WHERE id = 1")
    labels = (str(name), ru("record-edit"), f"{ru('label-listing_power')}:")
    review = await open_person(cluster, IMPLANT.short_name, *labels)

    dropped = review.partition(WARNING)[2]
    assert all(words in dropped for words in ("7/26", "12 января", "scan.pdf"))
    assert await list_files(cluster) == [("scan.pdf",)]
    await cluster.presses(ORGANISER, ru("record-save"))
    assert await list_files(cluster) == []


async def test_a_page_shows_the_answers_that_an_edit_drops(cluster: World) -> None:
    await enter_power(cluster)
    page = await edit_person(cluster)
    review = await page.fills(listing_power="no")

    assert "7/26" in review.partition(WARNING)[2]
    assert await list_files(cluster) == [("scan.pdf",)]


async def test_a_page_names_the_file_that_a_new_one_replaces(cluster: World) -> None:
    await enter_power(cluster)
    page = await edit_person(cluster)
    review = await page.attaches("right.pdf", content=b"%PDF-1.7 right")

    assert "scan.pdf" in review.partition(WARNING)[2]
    await page.presses(ru("record-save"))
    assert await list_files(cluster) == [("right.pdf",)]


async def test_a_status_in_the_table_asks_before_its_reason_goes(cluster: World) -> None:
    await change_status(cluster, IMPLANT.short_name, OrganisationStatus.OBSERVES, REASON)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/participants")
    await page.opens_cell("status1")
    data = cluster.app.context.renderer.codec.encode(SetStatus(1, OrganisationStatus.VOTES))
    [option] = [form for form in page.forms if form.fields.get("data") == data]
    question = await page.submits(option)

    status = "SELECT status, status_reason FROM organisations"
    assert REASON in question.partition(WARNING)[2]
    assert await cluster.rows(status) == [("observes", REASON)]
    await page.presses(ru("organisation-change-status"))
    assert await cluster.rows(status) == [("votes", None)]
    assert page.url.partition("?")[0] == "/participants"


@pytest.mark.parametrize("label", ["organisation-status-votes", "organisation-status-observes"])
async def test_the_review_of_a_status_quotes_the_reason_that_goes(
    cluster: World, label: str
) -> None:
    await change_status(cluster, IMPLANT.short_name, OrganisationStatus.OBSERVES, REASON)
    labels = (ru("organisation-change-status"), ru(label))
    review = await open_organisation(cluster, IMPLANT.short_name, *labels)

    assert REASON in review.partition(WARNING)[2]
