"""The reviews of an edit and of a cancellation: what they say is what happens."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.framework.forms.callbacks import SubmitForm, SubmitSilently
from bot.framework.records.callbacks import CancelRecord, RemoveRecord
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.plugins import ALL_FEATURES
from tests.support.records.clients import ChatClient, PageClient
from tests.support.records.samples import Sample
from tests.support.records.setup import MEMBERS, set_up_cluster
from tests.support.steps.announcements import ORGANISER
from tests.support.steps.emails import link_email
from tests.support.steps.records import announce, open_card, wait
from tests.support.web_client import PUBLIC_URL, FakeMailer, telegram_user_browser
from tests.support.world import World, make_settings

IN_CHAT = MEMBERS[2]
OLD, NEW = "Взнос — 5 000 рублей.", "Взнос — 50 000 рублей."
TELL, SILENTLY = ru("record-save-and-tell"), ru("record-save-silently")


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    """Two members get emails, and the third one uses Telegram."""
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    users.add_accounts(world.telegram)
    await set_up_cluster(world)
    await link_email(world, MEMBERS[0], "first@example.org")
    await link_email(world, MEMBERS[1], "second@example.org")
    yield world
    await world.close()


async def review_new_sum(world: World) -> str:
    await open_card(world, ru("record-edit"), ru("label-announcement_text"))
    return await world.says(ORGANISER, NEW)


async def test_the_review_of_an_edit_asks_whether_to_tell_and_quotes_the_correction(cluster):
    await announce(cluster, text=OLD)

    review = await review_new_sum(cluster)

    assert review.count(NEW) == 1
    assert has_text(review, "record-ask-to-tell")
    assert cluster.keyboard(ORGANISER)[:2] == [[TELL], [SILENTLY]]
    rows = cluster.messages(ORGANISER)[-1]["buttons"]
    assert not any(button.get("style") for row in rows for button in row)
    await cluster.presses(ORGANISER, TELL)
    await wait(cluster, minutes=10)
    assert cluster.screen(IN_CHAT).startswith(ru("announcement-corrected-news"))
    assert cluster.screen(IN_CHAT) in review


async def test_the_website_asks_the_same(cluster):
    await announce(cluster, text=OLD)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/announcements/1")
    await page.presses(ru("record-edit"))

    review = await page.fills(announcement_text=NEW)

    assert has_text(review, "record-ask-to-tell")
    assert review.count(ru("announcement-corrected-news")) == 1
    assert "button primary" not in page.html
    assert ru("record-saved") in await page.presses(SILENTLY)


async def test_a_new_date_cannot_be_kept_from_them(cluster):
    secretary = ChatClient(cluster, ORGANISER)
    meeting = ALL_FEATURES.record_types["meeting"]
    meeting_id = await secretary.create(meeting)
    await secretary.start_editing(meeting, meeting_id)

    await secretary.fill({"meeting_start": Sample("", "20.05.2026 15:00")})

    assert secretary.find(SubmitForm)
    assert not secretary.find(SubmitSilently)
    assert cluster.keyboard(ORGANISER)[0] == [ru("record-move-and-tell")]


@pytest.mark.parametrize("client", [ChatClient, PageClient])
@pytest.mark.parametrize("name", ["poll", "meeting"])
async def test_what_nobody_has_answered_can_be_cancelled_with_a_reason(cluster, client, name):
    secretary = await client.connect(cluster, ORGANISER)
    await secretary.create(ALL_FEATURES.record_types[name])
    assert secretary.find(RemoveRecord)

    await secretary.press(CancelRecord)
    if isinstance(secretary, PageClient):
        review = await secretary.page.fills(record_reason="Зал занят")
        await secretary.send(
            SubmitForm((await secretary.find_draft()).version, 1, f"{name}_cancel")
        )
    else:
        await secretary.fill({"record_reason": Sample("Зал занят", "Зал занят")})
        review = cluster.screen(ORGANISER)
        await secretary.submit()

    await wait(cluster)
    notice = cluster.screen(IN_CHAT)
    assert "Зал занят" in notice
    assert "".join(notice.split()) in "".join(review.split())
