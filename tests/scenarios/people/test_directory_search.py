"""A member finds a partner by a word, however it is typed."""

from __future__ import annotations

from dataclasses import replace

import pytest

from storage.store import Store
from tests.support import users
from tests.support.steps.ballots import seat_voters
from tests.support.world import World

ASKER, STERILISER, OBSERVER = 502, 507, 524


@pytest.fixture
async def cluster(world: World) -> World:
    """Eight participants of the demo cluster, one of them an observer."""
    await seat_voters(world, 2, 3, 5, 7, 10, 13, 17, 24)
    return world


async def test_a_word_and_one_press_lead_to_the_card(cluster: World) -> None:
    await cluster.says(STERILISER, "/participants")
    found = await cluster.says(STERILISER, "испытания")
    assert "1. ФГБУ «НИИ ВХ» (демо) — Высокотехнологичная помощь и клинические" in found
    assert "2. ООО «Обь-Имплант» — ищет: Площадка клинических испытаний" in found
    card = await cluster.presses(STERILISER, "1")
    assert "Предложения: Клинические испытания имплантатов" in card
    assert "Представляет: Человек 513, Директор" in card
    assert "+7" not in card
    assert "org@example.org" not in card
    assert await cluster.presses(STERILISER, "К списку") == found


async def test_ones_own_card_is_found_by_its_name_alone(cluster: World) -> None:
    found = await cluster.says(ASKER, "/participants испытания")
    assert "НИИ ВХ" in found
    assert "Обь-Имплант" not in found
    assert (await cluster.says(ASKER, "/participants Обь-Имплант")).startswith("ООО «Обь-Имплант»")


@pytest.mark.parametrize(
    "typed",
    [
        "стерилизация",
        "СТЕРИЛИЗАЦИИ",
        "стерелизация",
        "ООО «СтериУпак»",
        "5499000071",
        "бердск",
        "Брдск",
    ],
)
async def test_who_is_found_alone_is_shown_at_once(cluster: World, typed: str) -> None:
    number = users.participant(7).inn if typed.isdigit() else typed
    assert (await cluster.says(ASKER, f"/participants {number}")).startswith("ООО «СтериУпак»")


@pytest.mark.parametrize(
    "asked",
    [
        "Стерилизация?",
        "кто делает стерилизацию?",
        "Найди стерилизацию",
        "кто у нас занимается стерилизацией",
    ],
)
async def test_a_question_finds_whom_it_asks_for(cluster: World, asked: str) -> None:
    await cluster.says(ASKER, "/participants")
    assert (await cluster.says(ASKER, asked)).startswith("ООО «СтериУпак»")


async def test_another_question_is_not_taken_for_a_search(cluster: World) -> None:
    await cluster.says(ASKER, "/participants")
    assert "Когда собрание?" in await cluster.says(ASKER, "Когда собрание?")
    assert "Передать организаторам" in cluster.labels(ASKER)


async def test_yo_is_found_as_ye_and_the_next_word_needs_no_press(cluster: World) -> None:
    with_ye = await cluster.says(ASKER, "/participants", "тренажеры")
    assert "ООО «НейроШаг» — предлагает: Тренажёры ходьбы" in with_ye
    with_yo = await cluster.says(ASKER, "тренажёры")
    assert with_yo == with_ye.replace("тренажеры", "тренажёры")


async def test_an_observer_and_an_organiser_find_as_well_and_a_stranger_does_not(
    cluster: World,
) -> None:
    assert "ООО «СтериУпак»" in await cluster.says(OBSERVER, "/participants", "стерилизация")
    card = await cluster.says(users.ORGANISER, "/participants", "стерилизация")
    assert "+7 383 000-00-01" in card
    assert "СтериУпак" not in await cluster.says(users.STRANGER, "/participants стерилизация")
    assert "СтериУпак" not in await cluster.says(users.STRANGER, "стерилизация")


async def test_a_list_goes_on_after_a_restart(cluster: World) -> None:
    found = await cluster.says(ASKER, "/participants", "испытания")
    again = await cluster.restart()
    assert "НИИ ВХ" in await again.presses(ASKER, "1")
    assert await again.presses(ASKER, "К списку") == found
    assert "ООО «СтериУпак»" in await again.says(ASKER, "стерилизация")
    await again.app.close()


async def test_a_part_of_the_list_by_cluster_role(cluster: World) -> None:
    await cluster.says(ASKER, "/participants")
    roles = await cluster.presses(ASKER, "По ролям")
    assert "1. Ядро / производитель: 4" in roles
    assert "2. Медицинская организация: 2" in roles
    medical = await cluster.presses(ASKER, "2")
    assert "Участники кластера: Медицинская организация" in medical
    assert "НейроШаг" not in medical
    await cluster.says(ASKER, "испытания")
    assert "2. Ядро / производитель: 1" in await cluster.presses(ASKER, "По ролям")


async def test_nothing_found_leads_on(cluster: World) -> None:
    none = await cluster.says(ASKER, "/participants", "юристы")
    assert "«юристы»: никого не нашлось" in none
    assert "Медицинская организация" in await cluster.presses(ASKER, "2")
    near = await cluster.says(ASKER, "юристы 5499000071")
    assert "точно так никого нет, вот похожие" in near
    assert cluster.labels(ASKER)[:2] == ["1", "По ролям"]
    assert "ООО «СтериУпак»" in near


async def test_a_message_to_somebody_is_no_search(cluster: World) -> None:
    await cluster.says(ASKER, "/participants")
    for said in ("Мы придём к десяти часам", "А куда приходить?"):
        await cluster.says(ASKER, said)
        assert "Передать организаторам" in cluster.labels(ASKER)
    await cluster.says(ASKER, "/participants")
    cluster.clock.tick(seconds=1)
    await cluster.says(ASKER, "/menu", "стерилизация")
    assert "Передать организаторам" in cluster.labels(ASKER)


async def test_who_needs_what_we_offer(cluster: World) -> None:
    await cluster.says(ASKER, "/organisation")
    needed = await cluster.presses(ASKER, "Кому это нужно")
    assert "ФГБУ «НИИ ВХ» (демо) — ищет: Отечественные имплантаты" in needed
    await cluster.says(ASKER, "/organisation")
    offered = await cluster.presses(ASKER, "Кто это предлагает")
    assert "ООО «СтериУпак»" not in needed
    assert "ООО «Приобская биокерамика» — предлагает: Керамические компоненты" in offered


async def test_who_was_excluded_is_not_found(cluster: World) -> None:
    steriliser = users.participant(7)
    await cluster.says(users.ORGANISER, "/participants", steriliser.short_name)
    await cluster.presses(users.ORGANISER, "Предложить исключить")
    await cluster.says(users.ORGANISER, "Прекратила деятельность", steriliser.inn)
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    found = await cluster.says(ASKER, "/participants", "стерилизация")
    assert "СтериУпак" not in found
    assert "СтериУпак" not in await cluster.says(ASKER, steriliser.inn)


async def test_a_changed_card_is_found_by_its_new_words(cluster: World) -> None:
    await cluster.says(ASKER, "/participants", "стерилизация")

    def correct(store: Store) -> None:
        known = store.organisations.find_by_inn(users.participant(7).inn)
        told = replace(known.details, specialisation="Лазерная гравировка", offers="")
        store.organisations.update_details(known.id, told)

    await cluster.app.database.transaction(correct)
    assert "Лазерная гравировка" in await cluster.says(ASKER, "гравировка")
    assert "никого не нашлось" in await cluster.says(ASKER, "стерилизация")


async def test_what_somebody_looked_for_is_theirs(cluster: World) -> None:
    await cluster.says(ASKER, "/participants", "стерилизация")
    await cluster.says(ASKER, "/forget")
    await cluster.presses(ASKER, "Да, стереть")
    assert await cluster.rows("SELECT COUNT(*) FROM searches") == [(0,)]


async def test_english_words_around_the_same_cards(cluster: World) -> None:
    await cluster.says(ASKER, "/language")
    await cluster.presses(ASKER, "English")
    found = await cluster.says(ASKER, "/participants", "испытания")
    assert "looks for: Испытания на износ" in found
    card = await cluster.presses(ASKER, "1")
    assert "Represented by Человек 513, Директор" in card
    assert await cluster.presses(ASKER, "Back to the list") == found
