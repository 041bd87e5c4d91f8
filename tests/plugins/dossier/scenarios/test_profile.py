"""The one form of the secretary's texts for the dossier."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.people.callbacks import EraseMyData
from bot.plugins.dossier.callbacks import EditClusterProfile
from bot.plugins.dossier.models import ClusterProfile
from bot.plugins.dossier.repository import DossierRepository
from tests.plugins.dossier.steps import download_dossier, open_dossier
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

STORED = ClusterProfile(addressee="Министерство", about="О нас.", signer_name="А. Б. Ветров")


async def save(world: World, profile: ClusterProfile) -> None:
    await register_organisers(world)
    await as_organiser(
        world, lambda request: request.store.use(DossierRepository).save_profile(profile)
    )


async def load(world: World) -> ClusterProfile:
    return await as_organiser(
        world, lambda request: request.store.use(DossierRepository).get_profile()
    )


async def open_form(world: World, account: int = ORGANISER) -> WebClient:
    page = await telegram_user_browser(world, account)
    await page.opens("/dossier")
    await page.presses(ru("dossier-edit-profile"))
    return page


async def test_one_text_is_changed_in_four_actions_and_the_others_stay(world: World):
    await save(world, STORED)
    await open_dossier(world)

    await world.presses_keys(ORGANISER, "dossier-edit-profile")
    assert any(ru("label-dossier_proposals") in label for label in world.labels(ORGANISER))
    await world.presses_keys(ORGANISER, "label-dossier_proposals")
    await world.says(ORGANISER, "Просим помочь.")
    await world.presses_keys(ORGANISER, "form-send-cluster_profile")

    assert await load(world) == replace(STORED, proposals="Просим помочь.")


async def test_long_texts_are_kept_and_printed_whole_with_a_warning(world: World):
    await register_organisers(world)
    about = ("Кластер выпускает изделия. " * 140).strip()
    proposals = ("Просим поддержать проекты. " * 140).strip()
    page = await open_form(world)

    shown = await page.fills(dossier_about=about, dossier_proposals=proposals)

    warning = ru("dossier-texts-long", excess=len(about) + len(proposals) - 1000)
    assert " ".join(warning.split()) in shown
    paper = (await download_dossier(world)).text
    assert about in paper
    assert proposals in paper
    await press(world, ORGANISER, EditClusterProfile())
    assert "О кластере: Кластер выпускает изделия" in world.screen(ORGANISER)


async def test_two_organisers_keep_each_others_changes_and_a_conflict_is_asked_again(world: World):
    await save(world, STORED)
    mine = await open_form(world)
    theirs = await open_form(world, SECOND_ORGANISER)
    await theirs.fills(dossier_addressee="Департамент", dossier_about="Их текст.")

    assert "Ваш вариант: Мой текст." in await mine.fills(
        dossier_about="Мой текст.", dossier_signer_post="Директор"
    )
    assert (await load(world)).about == "Их текст."
    await mine.fills(dossier_about="Мой текст.")

    expected = replace(STORED, addressee="Департамент", about="Мой текст.", signer_post="Директор")
    assert await load(world) == expected


async def test_a_stored_specialisation_stays_until_she_removes_it(world: World):
    await save(world, ClusterProfile(specialisation="Медизделия"))
    await (await open_form(world)).fills(dossier_about="О нас.")
    assert "Медизделия" in (await download_dossier(world)).text

    await (await open_form(world)).fills(cluster_specialisation="")

    assert await load(world) == ClusterProfile(about="О нас.")
    assert "cluster_specialisation" not in (await open_form(world)).input_form.inputs


@pytest.mark.parametrize(
    "signer", ["Иванов Иван Петрович", "И. П. Сидоров", "Сидоров Иван Петрович"]
)
async def test_an_erasure_leaves_the_signer_whom_staff_have_typed(world: World, signer: str):
    await save(world, ClusterProfile(signer_name=signer))
    await as_organiser(
        world,
        lambda request: request.store.people.rename(request.actor.id, "Сидоров Иван Петрович"),
    )

    await press(world, ORGANISER, EraseMyData())

    assert await world.rows("SELECT id FROM people WHERE name LIKE 'Сидоров%'") == []
    assert (await load(world)).signer_name == signer


async def test_the_address_of_the_page_works_as_a_command(world: World):
    await register_organisers(world)
    await world.says(ORGANISER, "/dossier")
    assert ru("dossier-download") in world.labels(ORGANISER)
