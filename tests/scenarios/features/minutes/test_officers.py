"""Minutes name their officers in full, and the issuer is asked for each name once."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import LegalForce, VotingTerms
from bot.features.minutes.content import name_person
from bot.features.people.callbacks import EditOwnName
from bot.features.people.listings.forms import NAME
from bot.framework.records.callbacks import EditRecord
from bot.lib.parsing.person_names import is_full_name
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import (
    issue_minutes,
    open_minutes,
    person_id,
    read_minutes,
    review_minutes,
    review_replacement,
)
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

BLANK = "_" * 24


@pytest.fixture
async def cluster(world: World) -> World:
    await samples.add_members(world)
    return world


async def rename(world: World, account: int, name: str) -> None:
    renamed_id = await person_id(world, account)
    await as_organiser(world, lambda request: request.store.people.rename(renamed_id, name))


@pytest.mark.parametrize(
    "name",
    [
        "Ольга Орлова",
        "Орлова О.П.",
        "Ли Ян",
        "Алиев Рашид Гейдар оглы",
        "Anne-Marie O'Neil",
        "李明 王芳",
    ],
)
def test_full_name(name: str) -> None:
    assert is_full_name(name)


@pytest.mark.parametrize("name", [None, "Оля", "Оля К.", "olya_77", "Оля 🌸", "Serg 777", "оля о"])
def test_name_that_is_not_full(name: str | None) -> None:
    assert not is_full_name(name)


async def test_names_are_asked_once_and_overwrite_nothing(cluster: World) -> None:
    world = cluster
    await rename(world, ORGANISER, "Оля")
    await rename(world, CHAIR, "anna_d")
    meeting = await hold_meeting(world)
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")

    await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))
    assert ru("minutes-name-known", name="anna_d") in await world.presses(ORGANISER, "anna_d")
    assert ru("minutes-name-known", name="Оля") in await world.says(ORGANISER, "Анна Демидова")
    assert "имя и фамилия" in await world.says(ORGANISER, "Ольга")
    await world.says(ORGANISER, "Ольга Петровна Орлова")
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))

    lines = await read_minutes(world, meeting)
    assert "Секретарь\t\t\tОльга Петровна Орлова" in lines
    assert "Подсчёт голосов\tОльга Петровна Орлова" in lines
    assert "Председатель\t\t\tАнна Демидова" in lines
    assert "anna_d" not in " ".join(lines)
    assert await world.rows("SELECT name FROM people WHERE full_name = 'Анна Демидова'") == [
        ("anna_d",)
    ]

    second = await hold_meeting(world)
    await press(world, ORGANISER, callbacks.IssueMinutes(second.id))
    await world.presses(ORGANISER, "Анна Демидова", ru("form-skip"), ru("form-send-minutes_issue"))
    assert "Председатель\t\t\tАнна Демидова" in await read_minutes(world, second)


async def test_name_and_times_are_given_on_the_website(cluster: World) -> None:
    await rename(cluster, CHAIR, "Аня")
    meeting = await hold_meeting(cluster)
    cluster.clock.tick(days=1)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/minutes/{meeting.id}")
    await browser.presses(ru("minutes-issue"))
    page = await browser.fills(minutes_chair=str(meeting.chair_id))
    assert ru("minutes-name-known", name="Аня") in page

    name = {"minutes_chair_name": "Анна Демидова"}
    times = {"minutes_began": "2026-03-02T10:05", "minutes_ended": "2026-03-02T09:40"}
    assert "позже начала" in await browser.fills(**name, **times)
    times["minutes_ended"] = "2026-03-02T11:40"
    assert "10:05–11:40" in await browser.fills(**name, **times)
    await browser.presses(ru("form-send-minutes_issue"))

    lines = await read_minutes(cluster, meeting)
    assert "Время\t10:05–11:40 (НСК)" in lines
    assert "Председатель\t\t\tАнна Демидова" in lines


async def test_name_that_is_skipped_is_a_blank(cluster: World) -> None:
    await rename(cluster, CHAIR, "Аня")
    meeting = await hold_meeting(cluster)
    await press(cluster, ORGANISER, callbacks.IssueMinutes(meeting.id))
    await cluster.presses(ORGANISER, "Аня", ru("form-skip"), ru("form-skip"))
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))

    lines = await read_minutes(cluster, meeting)
    assert f"Председатель\t\t\t{BLANK}" in lines
    assert "Аня" not in " ".join(lines)


async def test_each_chosen_signer_gets_only_their_own_name(cluster: World) -> None:
    world = cluster
    await rename(world, CHAIR + 1, "Женя")
    await rename(world, CHAIR + 2, "Маша")
    meeting = await hold_meeting(world)
    await review_minutes(world, meeting)
    for nickname, name in (("Женя", "Евгений Лугов"), ("Маша", "Мария Орлова")):
        await world.presses(ORGANISER, ru("label-minutes_signer"))
        question = await world.says(ORGANISER, nickname)
        assert ru("minutes-name-known", name=nickname) in question
        await world.says(ORGANISER, name)
    await world.presses(ORGANISER, ru("form-send-minutes_issue"))

    assert "От участников\t\t\tМария Орлова" in await read_minutes(world, meeting)
    named = await world.rows("SELECT name, full_name FROM people WHERE full_name IS NOT NULL")
    assert named == [("Маша", "Мария Орлова")]


async def test_absentee_minutes_under_a_charter_name_a_person_as_the_counter(
    cluster: World,
) -> None:
    terms = VotingTerms(legal_force=LegalForce.STATUTORY)
    body_id = await steps.add_body(cluster, "Правление", [1, 2, 3], terms=terms)
    vote = await steps.add_meeting(cluster, is_remote=True, body_id=body_id, secretary_id=None)
    ballot = await steps.add_ballot(cluster, vote, "Утвердить устав")
    await steps.enter_hands(cluster, ballot, {1: "for", 2: "for"})
    await samples.close(cluster, vote)
    await issue_minutes(cluster, vote)

    lines = await read_minutes(cluster, vote)
    assert "Подсчёт голосов\tОльга Секретарёва, по данным системы Veche" in lines
    assert "Секретарь, подсчёт голосов\t\t\tОльга Секретарёва" in lines
    assert f"Председатель\t\t\t{BLANK}" in lines
    assert "не требует" not in " ".join(lines)
    assert "уставом" not in " ".join(lines)


@pytest.mark.parametrize("is_own_form", [False, True])
async def test_renamed_person_is_not_minuted_under_the_old_surname(
    cluster: World, *, is_own_form: bool
) -> None:
    world = cluster
    old_name = "Анна Петровна Демидова"
    await rename(world, CHAIR, "Аня")
    chair_id = await person_id(world, CHAIR)
    await as_organiser(world, lambda r: r.store.people.set_full_name(chair_id, old_name))
    [listing] = await as_organiser(world, lambda r: r.store.listings.list_for_person(chair_id))

    editor = CHAIR if is_own_form else ORGANISER
    await press(world, editor, EditOwnName() if is_own_form else EditRecord.at(listing, NAME))
    assert has_text(await world.says(editor, "Аня С."), "listing-full-name-goes", name=old_name)
    await world.presses(editor, ru("record-save"))
    if not is_own_form:
        await world.presses_keys(editor, "listing-renamed-same_person", "record-save")
    printed = await as_organiser(world, lambda request: name_person(request, chair_id))
    assert printed.name == "Аня С."


async def test_name_on_a_card_is_only_spelled_out_never_replaced(cluster: World) -> None:
    world = cluster
    await rename(world, CHAIR, "Анна Демидова")
    chair_id = await person_id(world, CHAIR)
    for on_card, printed in (("Демидова", "Анна Демидова"), ("Соколова", "Соколова")):
        await world.execute(f"UPDATE listings SET name = '{on_card}' WHERE person_id = {chair_id}")
        officer = await as_organiser(world, lambda request: name_person(request, chair_id))
        assert officer.name == printed


async def test_automatic_minutes_name_nobody_as_the_counter_also_when_reissued(cluster: World):
    vote = await samples.absentee_vote(cluster)
    first = await read_minutes(cluster, vote)
    await open_minutes(cluster, vote)
    await review_replacement(cluster, "форум", "съезд")
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0])
    assert await cluster.rows("SELECT count(*) FROM minutes") == [(2,)]

    for lines in (first, await read_minutes(cluster, vote)):
        assert "Подсчёт голосов\tавтоматически, системой Veche" in lines
        assert ru("minutes-doc-secretary-and-counter") not in " ".join(lines)
