"""Before sending to many, staff can see the email, and it is the one that is then sent."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.announcements import forms as announcement
from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.people import callbacks as people
from bot.features.polls.callbacks import ClosePoll
from bot.features.roadmap import forms as action_item
from bot.framework.email_preview import PreviewEmail
from bot.framework.i18n import restore_links
from bot.framework.records.callbacks import RemindByHand, ShowCallList
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES, collect_entries
from tests.support.records.clients import ChatClient
from tests.support.records.previews import (
    READERS,
    InChat,
    OnPage,
    Previewing,
    find_frame,
    open_cluster,
)
from tests.support.records.samples import Sample
from tests.support.records.setup import MEMBERS, prepare_for, set_up_cluster
from tests.support.users import ORGANISER
from tests.support.world import World

TYPES = ALL_FEATURES.record_types
IN_TWO_DAYS = "2026-03-04T12:00"


def answer(value: str) -> Sample:
    return Sample(value, value)


SENT_TO_MANY = {
    "announcement": {},
    "meeting": {},
    "absentee_vote": {},
    "poll": {},
    "action_item": {action_item.ASSIGNEE: "everybody"},
    **collect_entries("samples", "SENT_TO_MANY"),
}
"""Record type -> the answers with which it goes to many. Others are found by their messages."""


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    async with open_cluster(tmp_path) as world:
        yield world


@pytest.fixture(params=[InChat, OnPage], ids=["chat", "page"])
async def secretary(request: pytest.FixtureRequest, cluster: World) -> Previewing:
    return await request.param.connect(cluster, ORGANISER)


@pytest.mark.parametrize("name", TYPES)
async def test_every_record_that_goes_to_many_is_sent_as_it_was_previewed(cluster, name):
    await prepare_for(cluster, name)
    secretary = InChat(cluster, ORGANISER)
    given = {key: answer(value) for key, value in SENT_TO_MANY.get(name, {}).items()}
    record_id = await secretary.create(TYPES[name], given=given)
    cluster.clock.tick(hours=24)
    await cluster.settle()

    [(recipient_count,)] = await cluster.rows(
        f"""SELECT count(DISTINCT person_id) FROM outbox
        WHERE subject_type = '{name}' AND subject_id = {record_id}"""
    )
    if name in SENT_TO_MANY or recipient_count >= len(MEMBERS):
        assert secretary.preview_text, f"Declare `email_preview` on the form of a {name}."
        assert ru("email-preview-by-email", count=2) in secretary.preview_text
        assert ru("email-preview-by-chat", count=1) in secretary.preview_text
        await secretary.assert_sent_as_previewed()


@pytest.mark.parametrize("name", ["announcement", "meeting", "absentee_vote", "poll"])
async def test_the_page_frames_the_very_email_without_its_links(cluster, name):
    secretary = await OnPage.connect(cluster, ORGANISER)
    await secretary.create(TYPES[name])

    await secretary.assert_sent_as_previewed()
    assert "href" not in secretary.preview_html


async def test_a_scheduled_announcement_is_previewed_and_not_another_that_waits(secretary):
    sooner = {announcement.TEXT: answer("Другое"), announcement.SEND_AT: answer("2026-03-04T15:00")}
    await secretary.create(TYPES["announcement"], given=sooner)
    await secretary.create(TYPES["announcement"], given={announcement.SEND_AT: answer(IN_TWO_DAYS)})

    assert "4 марта, 12:00" in secretary.preview_text
    assert "Другое" not in secretary.preview_text + secretary.preview_html
    await secretary.assert_sent_as_previewed(hours=72)


async def test_back_leads_to_the_form_with_its_text_and_files(cluster):
    page = (await OnPage.connect(cluster, ORGANISER)).page
    await page.opens("/announcements")
    await page.presses(ru("announcement-new"))
    await page.attaches("Смета.pdf", **{announcement.TEXT: "Новости кластера"})

    await page.presses(ru("email-preview-button"))
    frame = await page.client.get(find_frame(page.html))
    assert "Смета.pdf" in restore_links(frame.text)
    assert "sandbox" in frame.headers["content-security-policy"]
    assert "script" not in frame.headers["content-security-policy"]
    colleague = await OnPage.connect(cluster, ORGANISER)
    assert (await colleague.page.client.get(find_frame(page.html))).status_code == 404

    review = await page.presses(ru("form-back"))
    assert "Новости кластера" in review
    assert "Смета.pdf" in review
    assert not cluster.app.mailer.emails


async def test_sending_takes_one_press_with_or_without_the_preview(cluster):
    secretary = InChat(cluster, ORGANISER)
    await secretary.send(NewAnnouncement())
    await cluster.says(ORGANISER, "Новости кластера")
    assert ru("send-now") in cluster.labels(ORGANISER)

    await cluster.presses(ORGANISER, ru("email-preview-button"))
    assert cluster.labels(ORGANISER) == [ru("send-now"), ru("form-back")]
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert cluster.app.mailer.emails.keys() == set(READERS.values())


async def test_a_new_action_item_is_previewed(secretary):
    await secretary.create(TYPES["action_item"], given={action_item.ASSIGNEE: answer("everybody")})

    await secretary.assert_sent_as_previewed()


async def list_newcomer(world: World) -> int:
    """Add somebody who has only an email address to a participant; return the listing's id."""
    secretary = ChatClient(world, ORGANISER)
    details = {
        "listing_name": answer("Пётр Иванович Новиков"),
        "listing_email": answer("new@example.org"),
    }
    return await secretary.create(TYPES["listing"], given=details)


@pytest.mark.parametrize("button", [people.WelcomeEverybody, people.Welcome])
async def test_the_welcome_is_previewed_and_sent_from_there(cluster, secretary, button):
    listing_id = await list_newcomer(cluster)
    await secretary.send(people.ShowNotJoined())
    if button is people.Welcome:
        await secretary.send(people.ShowListing(listing_id))

    await secretary.preview()
    assert await cluster.app.database.read(lambda store: store.listings.list_welcomed()) == {}
    await secretary.press(button)

    email = await secretary.assert_sent_as_previewed()
    assert "Пётр Иванович" in email.text


async def test_the_chat_offers_the_preview_of_the_welcome_without_more(cluster):
    await list_newcomer(cluster)
    await InChat(cluster, ORGANISER).send(people.ShowNotJoined())
    assert ru("welcome-ticked") in cluster.labels(ORGANISER)
    assert "new@example.org" in await cluster.presses(ORGANISER, ru("welcome-preview"))


async def test_a_reminder_is_previewed(secretary):
    poll_id = await secretary.create(TYPES["poll"])
    secretary.world.clock.tick(hours=1)
    await secretary.send(ShowCallList(poll_id, "poll"))

    await secretary.preview()
    await secretary.press(RemindByHand)

    await secretary.assert_sent_as_previewed()


async def test_a_correction_is_previewed(secretary):
    record_id = await secretary.create(TYPES["announcement"])

    new_text = {announcement.TEXT: answer("Новый текст")}
    await secretary.edit(TYPES["announcement"], record_id, new_text, tell=True)

    await secretary.assert_sent_as_previewed(hours=1)


async def test_if_all_use_telegram_their_message_is_shown_instead(cluster):
    await cluster.execute("UPDATE identities SET unreachable_since = NULL")
    secretary = InChat(cluster, ORGANISER)
    await secretary.create(TYPES["announcement"], given={announcement.TEXT: answer("Новости")})

    assert ru("email-preview-chat") in secretary.preview_text
    assert "Новости" in secretary.preview_text


async def test_a_cluster_without_mail_offers_no_email(world):
    await set_up_cluster(world)
    secretary = InChat(world, ORGANISER)
    await secretary.create(TYPES["announcement"])

    assert not any(isinstance(button, PreviewEmail) for button in secretary.seen_buttons)


async def test_only_staff_preview_and_only_what_is_declared(cluster):
    secretary = InChat(cluster, ORGANISER)
    poll_id = await secretary.create(TYPES["poll"])
    closing = PreviewEmail(secretary.codec.encode(ClosePoll(poll_id)))
    reminding = PreviewEmail(secretary.codec.encode(RemindByHand(poll_id, "poll")))

    assert ru("button-expired") in await secretary.send(closing)
    assert ru("button-expired") in await InChat(cluster, MEMBERS[2]).send(reminding)
