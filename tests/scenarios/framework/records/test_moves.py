"""The everyday acts on a card: moving with a reason, reminding, cancelling and mending a typo."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.steps.emails import ANNA_EMAIL, link_email
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.meetings import TITLE, call_meeting, open_meeting
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import add_item, open_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, FakeMailer, telegram_user_browser
from tests.support.world import World, make_settings

OWNER, OTHER, BY_EMAIL = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4
MOVE = ru("record-move", type="meeting")
REASON = ru("record-reason", reason="зал занят")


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


async def list_names(world: World) -> list[str]:
    return [str(name) for (name,) in await world.rows("SELECT short_name FROM organisations")]


async def add_milestone(world: World) -> None:
    owner, *_others = await list_names(world)
    await add_item(world, "Каталог", owner, "20.04.2026", ru("phase-development"))
    await wait(world, minutes=11)


@pytest.mark.essential
async def test_a_meeting_moves_to_another_day_and_room_in_six_actions(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.says(ORGANISER, "/menu")

    await cluster.presses(ORGANISER, ru("menu-meetings"), TITLE, MOVE)
    await cluster.says(ORGANISER, "на 18 марта, в малый зал")
    await cluster.presses(ORGANISER, ru("form-offer-number", number=1), ru("record-move-and-tell"))

    await wait(cluster, minutes=11)
    [news] = texts(cluster, OTHER, "перенесено")
    assert "18 марта" in news
    assert ", малый зал" in news


@pytest.mark.essential
async def test_a_milestone_moves_and_everybody_hears_why_in_seven_actions(cluster: World) -> None:
    group = await connect_group(cluster)
    await add_milestone(cluster)
    await cluster.says(ORGANISER, "/menu")

    await cluster.presses(ORGANISER, ru("menu-roadmap"), "Каталог", MOVE)
    await cluster.says(ORGANISER, "20 мая")
    await cluster.presses(ORGANISER, ru("move-give-reason"))
    review = await cluster.says(ORGANISER, "зал занят")
    await cluster.presses(ORGANISER, ru("action-tell-all"))

    assert review.count("20 мая") == 2, "in the message, and beside the buttons"
    await wait(cluster, minutes=11)
    for messages in (texts(cluster, OWNER), texts(cluster, OTHER), list_posts(cluster, group)):
        [news] = [each for each in messages if REASON in each]
        assert "20 мая" in news


async def test_a_later_move_does_not_repeat_the_reason(cluster: World) -> None:
    await add_milestone(cluster)
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, MOVE)
    await cluster.says(ORGANISER, "на 20 мая, потому что зал занят")
    await cluster.presses_keys(ORGANISER, "move-use-as-reason", "action-tell-all")
    await wait(cluster, minutes=11)
    assert REASON in cluster.screen(OTHER)

    await cluster.presses(ORGANISER, MOVE)
    await cluster.says(ORGANISER, "25 мая")
    await cluster.presses_keys(ORGANISER, "action-tell-all")
    await wait(cluster, minutes=11)

    assert "25 мая" in cluster.screen(OTHER)
    assert REASON not in cluster.screen(OTHER)


async def test_the_reason_stays_with_gathered_corrections(cluster: World, mail: FakeMailer) -> None:
    group = await connect_group(cluster)
    await call_meeting(cluster)
    await wait(cluster, minutes=5)
    await open_meeting(cluster, ORGANISER, MOVE)
    await cluster.says(ORGANISER, "на 18 марта, потому что зал занят")
    await cluster.presses_keys(ORGANISER, "move-use-as-reason", "record-move-and-tell")
    await wait(cluster, minutes=5)
    await cluster.presses(ORGANISER, MOVE)
    await cluster.says(ORGANISER, "19 марта в 14:00")
    await cluster.presses_keys(ORGANISER, "record-move-and-tell")
    await wait(cluster, minutes=11)

    [news] = texts(cluster, OTHER, "перенесено")
    assert "19 марта" in news
    assert REASON in news
    assert len(list_posts(cluster, group, REASON)) == 1
    email = mail.emails[ANNA_EMAIL][-1]
    assert email.subject.endswith(f"{TITLE} переносится на 19 марта, 14:00")
    assert REASON in email.text
    assert REASON in await cluster.presses(ORGANISER, ru("record-history"))
    assert "зал занят" not in str(await cluster.rows("SELECT * FROM journal"))


@pytest.mark.essential
async def test_a_page_moves_a_meeting_with_a_reason(cluster: World) -> None:
    await call_meeting(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/meetings/1")

    await page.presses(MOVE)
    await page.fills(meeting_start="2026-03-18T10:00", move_reason="зал занят")
    await page.presses(ru("record-move-and-tell"))

    await wait(cluster, minutes=11)
    assert REASON in cluster.screen(OTHER)


@pytest.mark.essential
async def test_a_meetings_card_reminds_once_a_day_and_offers_to_cancel(cluster: World) -> None:
    await call_meeting(cluster)
    await wait(cluster, days=1)
    await open_meeting(cluster)
    remind = ru("record-remind", count=3)
    assert [remind] in cluster.keyboard(ORGANISER)
    assert [ru("record-edit"), MOVE, ru("meeting-cancel")] in cluster.keyboard(ORGANISER)

    assert ru("reminder-sent") in await cluster.presses(ORGANISER, remind)

    assert cluster.screen(OTHER).startswith("Ждём ответа")
    await open_meeting(cluster)
    assert remind not in cluster.labels(ORGANISER)


async def test_an_organisations_only_name_is_saved_with_the_answer(cluster: World) -> None:
    await cluster.execute("UPDATE organisations SET full_name = short_name, legal_form = NULL")
    name, *_others = await list_names(cluster)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, ru("menu-participants"), name, ru("record-edit"))
    assert ru("record-save") not in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("label-organisation_short_name"))

    assert ru("record-saved") in await cluster.says(ORGANISER, "ООО «Новь»")

    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/participants/1")
    await page.presses(ru("record-edit"))
    assert ru("record-saved") in await page.fills(organisation_short_name="ООО «Обь»")
    assert "ООО «Обь»" in await list_names(cluster)
