"""The register's figures, filters and search, and what an organisation's page says of it."""

from __future__ import annotations

import pytest

from bot.features.people.callbacks import ShowPeople
from bot.features.people.models import OrganisationStatus
from tests.support.labels import ru
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    change_status,
    list_by_email,
    open_organisation,
    register_organisers,
)
from tests.support.steps.voting import open_remote_ballot, vote
from tests.support.users import APPLICANT, ORGANISER, STRANGER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import MORE, World

ANNA = APPLICANT
BORIS = STRANGER
IMPLANT = participant(2)
CERAMICS = participant(3)
ABSENT = "ООО «Лад»"
FORMER = "АО «Луч»"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, IMPLANT, person=ANNA)
    await admit_organisation(world, CERAMICS, person=BORIS)
    await list_by_email(world, "Орлова Вера", "orlova@example.org", organisation=ABSENT)
    await list_by_email(world, "Ким Олег", None, organisation=FORMER)
    await change_status(world, FORMER, OrganisationStatus.FORMER)
    await change_status(world, ABSENT, OrganisationStatus.OBSERVES)
    return world


@pytest.mark.essential
async def test_only_staff_learn_who_has_not_joined_and_who_has_left(cluster: World) -> None:
    register = await cluster.says(ORGANISER, "/participants")
    assert "В кластере 3 организации\n2 с правом голоса и 1 наблюдатель" in register
    await cluster.presses(ORGANISER, MORE)
    assert "Не подключились · 1" in cluster.labels(ORGANISER)
    not_joined = await cluster.presses(ORGANISER, ru("directory-filter-not-joined"))
    assert ABSENT in not_joined
    assert IMPLANT.short_name not in not_joined
    assert FORMER in await cluster.presses(ORGANISER, MORE, ru("directory-filter-former"))

    page = await telegram_user_browser(cluster, BORIS)
    whole_register = await page.opens("/participants")
    assert ru("directory-joined") not in whole_register
    assert FORMER not in whole_register
    assert await page.opens("/p/psonly:not-joined") == whole_register
    assert await page.opens("/p/psonly:former") == whole_register


async def test_the_search_finds_an_inn_and_only_for_staff_a_colleague(cluster: World) -> None:
    await add_colleague(cluster, IMPLANT)
    staff_page = await telegram_user_browser(cluster, ORGANISER)
    for words in (IMPLANT.inn, "напарник"):
        found = await staff_page.opens(f"/participants?find={words}")
        assert IMPLANT.short_name in found
        assert CERAMICS.short_name not in found
    member_page = await telegram_user_browser(cluster, BORIS)
    assert IMPLANT.short_name not in await member_page.opens("/participants?find=напарник")


async def test_insiders_see_participation_in_counted_ballots_only(cluster: World) -> None:
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, ANNA, ballot, ru("ballot-choice-for"))
    label = ru("organisation-ballots")
    assert label not in await open_organisation(cluster, IMPLANT.short_name)

    await cluster.execute("UPDATE ballots SET closed_at = opened_at, verdict = 'adopted'")

    assert f"{label}: 1 из 1" in await open_organisation(cluster, IMPLANT.short_name, person=ANNA)
    assert f"{label}: 0 из 1" in await open_organisation(cluster, CERAMICS.short_name)
    assert label not in await open_organisation(cluster, IMPLANT.short_name, person=BORIS)


async def test_names_are_sorted_without_their_legal_form_and_numbers_by_value(world: World) -> None:
    names = [
        "АО «Завод № 12»",
        "ООО «Завод № 108»",
        "АО «Завод № 120»",
        "ФГАОУ ВО «НГУ»",
        "ФГБОУ ВО «ПМТУ»",
        "ООО «Радуга»",
        "Фонд развития",
    ]
    await register_organisers(world)
    for name in reversed(names):
        await list_by_email(world, "Ким Олег", None, organisation=name)
    browser = await telegram_user_browser(world, ORGANISER)
    register = " ".join((await browser.opens("/participants")).split())
    assert sorted(names, key=register.index) == names


async def test_a_roll_sorts_numbers_by_value(world: World) -> None:
    names = [f"ООО «Завод № {number}»" for number in (12, 108, 120)]
    await register_organisers(world)
    for name in reversed(names):
        await list_by_email(world, "Ким Олег", None, organisation=name)
    ballot = await open_remote_ballot(world)
    roll = await world.app.database.read(lambda store: store.votes.list_roll(ballot.id))
    assert [entry.name for entry in roll] == names


@pytest.mark.parametrize("words", ["обь-имплант", IMPLANT.inn, "пятиосевая обработка"])
async def test_words_typed_under_the_register_find_a_partner(cluster: World, words: str) -> None:
    await cluster.says(BORIS, "/participants", words)
    assert cluster.labels(BORIS) == [IMPLANT.short_name, ru("form-back")]
    assert FORMER not in await cluster.says(BORIS, "АО Луч")


async def test_only_insiders_get_the_list_of_people(cluster: World) -> None:
    await add_colleague(cluster, IMPLANT)
    await cluster.all_trigger(dict.fromkeys([ANNA, BORIS], ShowPeople(1)))
    assert "Напарник" in cluster.screen(ANNA)
    assert "Напарник" not in cluster.screen(BORIS)
