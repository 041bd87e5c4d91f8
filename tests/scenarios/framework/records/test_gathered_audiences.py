"""Words reach only the audience of the press that sent them, also when corrections are gathered."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.steps.emails import ANNA_EMAIL, link_email
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.meetings import call_meeting, open_meeting
from tests.support.steps.records import edit_fields, open_card, texts, wait
from tests.support.steps.roadmap import (
    EVERYBODY,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    add_item,
    open_item,
)
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, FakeMailer, telegram_user_browser
from tests.support.world import EDIT, World, make_settings

BY_EMAIL = VOTER_BASE + 4
MOVE = ru("record-move", type="meeting")
TO_ALL, TO_OWNER = ru("action-tell-all"), ru("action-tell-owner")
PUBLIC, PRIVATE = "типография занята", "Гамма не заплатила"


@pytest.fixture
def mail() -> FakeMailer:
    return FakeMailer()


@pytest.fixture
async def cluster(tmp_path: Path, mail: FakeMailer) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=mail)
    users.add_accounts(world.telegram)
    await add_voters(world, 2, 3, 4)
    await link_email(world, BY_EMAIL)
    yield world
    await world.close()


async def add_milestone(world: World, title: str = "Каталог") -> None:
    await add_item(world, title, OWNER_NAME, "20.04.2026", ru("phase-development"))
    await wait(world, minutes=11)


async def start_move(world: World, day: str, reason: str = "", title: str = "Каталог") -> str:
    """Give a milestone a new date, and return the review."""
    await open_item(world, ORGANISER, title)
    await world.presses(ORGANISER, MOVE)
    review = await world.says(ORGANISER, day)
    if not reason:
        return review
    await world.presses(ORGANISER, ru("move-give-reason"))
    return await world.says(ORGANISER, reason)


async def move(world: World, day: str, reason: str, choice: str, title: str = "Каталог") -> None:
    await start_move(world, day, reason, title)
    await world.presses(ORGANISER, choice)
    await wait(world, minutes=1)


async def rename_in_review(world: World, title: str) -> str:
    await world.presses(ORGANISER, ru("form-correct-rest"), ru("label-action_text"))
    return await world.says(ORGANISER, title)


@pytest.mark.parametrize("public_reason", [PUBLIC, ""])
@pytest.mark.parametrize("is_private_first", [False, True])
async def test_each_reason_for_two_moves_reaches_its_own_audience(
    cluster: World, mail: FakeMailer, is_private_first: bool, public_reason: str
) -> None:
    group = await connect_group(cluster)
    await add_milestone(cluster)
    presses = [(public_reason, TO_ALL), (PRIVATE, TO_OWNER)]
    if is_private_first:
        presses.reverse()
    for day, (reason, choice) in zip(("20 мая", "25 мая"), presses, strict=True):
        await move(cluster, day, reason, choice)
    await wait(cluster, minutes=11)

    [for_owner] = texts(cluster, OWNER, "25 мая вместо")
    assert PRIVATE in for_owner
    assert public_reason in for_owner
    emails = [email.text for email in mail.emails[ANNA_EMAIL]]
    for messages in (texts(cluster, OTHER), list_posts(cluster, group), emails):
        assert PRIVATE not in " ".join(messages)
        [news] = [text for text in messages if "25 мая" in text]
        assert public_reason in news


async def test_a_private_reason_stays_out_of_the_next_message_and_of_combined_news(
    cluster: World,
) -> None:
    await add_milestone(cluster)
    await add_milestone(cluster, "Сайт")
    await move(cluster, "19 мая", "", TO_OWNER)
    await wait(cluster, minutes=6)
    await move(cluster, "20 мая", PRIVATE, TO_OWNER)
    await wait(cluster, minutes=3)
    assert texts(cluster, OWNER, PRIVATE)

    await move(cluster, "25 мая", "", TO_ALL)
    await move(cluster, "26 мая", PUBLIC, TO_ALL, "Сайт")
    await move(cluster, "27 мая", PRIVATE, TO_OWNER, "Сайт")
    await wait(cluster, minutes=11)

    [news] = texts(cluster, OTHER, "25 мая")
    assert PUBLIC in news
    assert not texts(cluster, OTHER, PRIVATE)
    assert len(texts(cluster, OWNER, PRIVATE)) == 2


async def test_an_undone_public_move_does_not_make_the_next_one_public(cluster: World) -> None:
    await add_milestone(cluster)
    await move(cluster, "20 мая", PUBLIC, TO_ALL)
    await start_move(cluster, "20 апреля")
    await cluster.presses(ORGANISER, ru("record-save"))
    await move(cluster, "25 мая", PRIVATE, TO_OWNER)
    await wait(cluster, minutes=11)

    assert not texts(cluster, OTHER, "Каталог")
    [news] = texts(cluster, OWNER, PRIVATE)
    assert PUBLIC not in news


async def test_the_review_of_a_second_move_says_that_everybody_gets_its_date(
    cluster: World,
) -> None:
    await add_milestone(cluster)
    note = ru("action-tell-of-second-move").splitlines()[-1]
    assert note not in await start_move(cluster, "20 мая")
    await cluster.presses(ORGANISER, TO_ALL)
    assert note in await start_move(cluster, "25 мая")


@pytest.mark.parametrize("choice", [TO_ALL, TO_OWNER])
async def test_the_owner_gets_all_that_was_previewed(cluster: World, choice: str) -> None:
    await add_milestone(cluster)
    earlier_count = len(texts(cluster, OWNER))
    await start_move(cluster, "20 мая")
    review = await rename_in_review(cluster, "Буклет")
    await cluster.presses(ORGANISER, choice)
    await wait(cluster, minutes=11)

    received = " ".join(texts(cluster, OWNER)[earlier_count:])
    for words in ("Каталог", "Буклет", "20 мая вместо 20 апреля"):
        assert words in review
        assert words in received
    assert bool(texts(cluster, OTHER, "Буклет")) is (choice == TO_ALL)


@pytest.mark.parametrize("to_everybody", [False, True])
async def test_a_new_owner_does_not_get_what_was_meant_for_the_old_one(
    cluster: World, to_everybody: bool
) -> None:
    await add_milestone(cluster)
    await start_move(cluster, "20 мая", PRIVATE)
    await rename_in_review(cluster, "Буклет")
    await cluster.presses(ORGANISER, TO_OWNER, ru("record-edit"))
    if to_everybody:
        await cluster.presses(ORGANISER, ru("label-action_for"), EVERYBODY)
    else:
        await cluster.presses(ORGANISER, ru("label-action_organisation"), OTHER_NAME)
    await cluster.presses(ORGANISER, ru("record-save-and-tell"))
    await wait(cluster, minutes=11)

    assert texts(cluster, OTHER, "Буклет")
    assert not texts(cluster, OTHER, PRIVATE)


async def test_whoever_is_added_amid_corrections_gets_only_the_later_ones(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce", "Сбор взносов")
    audience = ru("label-announcement_audience")
    await cluster.presses(ORGANISER, EDIT, ru("label-announcement_subject"))
    await cluster.says(ORGANISER, PRIVATE)
    await cluster.presses(ORGANISER, audience, ru("announcement-audience-0"), OWNER_NAME)
    await cluster.presses_keys(ORGANISER, "form-complete", "form-send-announcement")

    async def correct(label: str, answer: str) -> None:
        await wait(cluster, minutes=1)
        await open_card(cluster, ru("record-edit"), label)
        await cluster.says(ORGANISER, answer)
        await cluster.presses(ORGANISER, ru("record-save-and-tell"))

    await correct(ru("label-announcement_subject"), "О взносах")
    await wait(cluster, minutes=1)
    await open_card(cluster, ru("record-edit"), audience, ru("announcement-audience-everybody"))
    await cluster.presses(ORGANISER, ru("record-save-and-tell"))
    await correct(ru("label-announcement_subject"), "Взносы за март")
    await wait(cluster, minutes=11)
    await cluster.says(OTHER, "/menu")

    assert texts(cluster, OWNER, PRIVATE)
    assert not texts(cluster, OTHER, PRIVATE)
    [correction] = texts(cluster, OTHER, "О взносах")
    assert "Взносы за март" in correction


async def test_a_group_gets_no_reason_from_an_edit_that_was_not_told(cluster: World) -> None:
    group = await connect_group(cluster)
    await call_meeting(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)

    async def rename_silently(title: str) -> None:
        await wait(cluster, minutes=1)
        await page.opens("/meetings/1")
        await page.presses(ru("record-edit"))
        await page.fills(meeting_title=title, move_reason=PRIVATE)
        await page.presses(ru("record-save-silently"))

    await rename_silently("Весеннее собрание")
    await wait(cluster, minutes=1)
    await open_meeting(cluster, ORGANISER, MOVE, title="Весеннее собрание")
    await cluster.says(ORGANISER, "18 марта в 14:00")
    await cluster.presses_keys(ORGANISER, "record-move-and-tell")
    await rename_silently("Мартовское собрание")
    await wait(cluster, minutes=11)

    assert len(list_posts(cluster, group, "18 марта")) == 2
    assert not list_posts(cluster, group, PRIVATE)
    assert not texts(cluster, OTHER, PRIVATE)


async def test_a_guest_who_is_invited_between_two_moves_gets_only_the_second(
    cluster: World, mail: FakeMailer
) -> None:
    guest = "guest@ministry.example"
    await call_meeting(cluster)
    await wait(cluster, minutes=11)
    await open_meeting(cluster, OTHER, ru("rsvp-coming"))
    [(answer_count,)] = await cluster.rows("SELECT count(answered_at) FROM responses")
    await open_meeting(cluster, ORGANISER, MOVE)
    await cluster.says(ORGANISER, "18 марта в 14:00")
    await cluster.presses(ORGANISER, ru("move-give-reason"))
    await cluster.says(ORGANISER, PRIVATE)
    await cluster.presses_keys(ORGANISER, "record-move-and-tell")
    await wait(cluster, minutes=1)
    await edit_fields(cluster, ORGANISER, {ru("label-meeting_guests"): f"Пётр Орлов, {guest}"})
    await wait(cluster, minutes=1)
    await open_meeting(cluster, ORGANISER, MOVE)
    await cluster.says(ORGANISER, "16 марта в 10:30")
    await cluster.presses_keys(ORGANISER, "record-move-and-tell")
    await wait(cluster, minutes=11)

    assert texts(cluster, OTHER, PRIVATE)
    _invitation, correction = mail.emails[guest]
    assert "18 марта" in correction.text
    assert PRIVATE not in correction.text
    assert answer_count == 1
    assert await cluster.rows("SELECT count(answered_at) FROM responses") == [(1,)]
