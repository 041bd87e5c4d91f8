"""Staff find a person by their contact details, and a member learns nothing by typing them."""

from __future__ import annotations

import pytest

from bot.features.people.models import ListingRole, OrganisationStatus
from tests.plugins.search.steps import search_in_chat
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.minutes import person_id
from tests.support.steps.people import change_status, list_by_email
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = 502
NAME = "Петрушкина Анна"
EMAIL = "a.parsley@greenhouse.example.org"
ORGANISATION = participant(7).short_name
DETAILS = (
    *(EMAIL, EMAIL.upper(), f"mailto:{EMAIL}", f"<{EMAIL}>", "a.parsley", "parsley@", "pars"),
    *("@greenhouse.example.org", "greenhouse", "a.parsley@green"),
    *("+79135550147", "8 (913) 555-01-47", "9135550147", "тел. +7 913 555 01 47", "555-01-47"),
    *("8.913.555.01.47", "8\u2011913\u2011555\u201101\u201147", "0147", "55-01-47", "913 555"),
    *("Сельдереева", "Сельдереевой Анне Ильиничне"),
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 7)
    await list_by_email(world, NAME, EMAIL, organisation=ORGANISATION, role=ListingRole.CONTACT)
    await world.execute(
        "UPDATE people SET full_name = 'Сельдереева Анна Ильинична' WHERE name = :name", name=NAME
    )
    await world.execute(
        "UPDATE listings SET phone = '+79135550147;ext=12' WHERE role = 'contact'",
    )
    return world


async def test_only_staff_find_a_person_by_any_detail(cluster: World) -> None:
    staff = await telegram_user_browser(cluster, ORGANISER)
    member = await telegram_user_browser(cluster, MEMBER)
    await staff.opens("/")
    await member.opens("/")
    for text in DETAILS:
        assert NAME in await search_in_chat(cluster, ORGANISER, text), text
        page = await staff.searches(text)
        assert f"{ru('search-kind-person')} (1)" in page, text
        assert ru("search-partial") not in page, text
        if "Анне" not in text:
            assert ru("search-none") in await member.searches(text), text
        cluster.clock.tick(minutes=3)


async def test_a_result_opens_the_card_of_the_person(cluster: World) -> None:
    assert ORGANISATION in await search_in_chat(cluster, ORGANISER, EMAIL)
    assert "+7 913 555-01-47" in await cluster.presses(ORGANISER, NAME)


async def test_an_organiser_is_found_by_the_name_in_the_minutes(cluster: World) -> None:
    await cluster.execute(
        "UPDATE people SET full_name = 'Укропова Вера' WHERE id = :id",
        id=await person_id(cluster, ORGANISER),
    )
    assert "Укропова Вера" in await search_in_chat(cluster, ORGANISER, "укропова")
    assert ru("search-none") in await search_in_chat(cluster, MEMBER, "укроповой")


async def test_a_person_whose_organisation_left_is_marked(cluster: World) -> None:
    assert ru("search-void-left") not in await search_in_chat(cluster, ORGANISER, EMAIL)
    await change_status(cluster, "СтериУпак", OrganisationStatus.FORMER, "Переезд")
    assert ru("search-void-left") in await search_in_chat(cluster, ORGANISER, EMAIL)
