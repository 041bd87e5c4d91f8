"""Guests who belong to no organisation and are invited to one meeting."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.meetings.attendance.callbacks import Arrivals, CheckInAll
from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.assembly import add_body
from tests.support.steps.callbacks import press
from tests.support.steps.emails import (
    EmailWorld,
    email_attachments,
    email_links,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebSite

MEMBER = VOTER_BASE + 2
GUEST_EMAIL = "orlova@example.org"
OTHER_TITLE, OTHER_ITEM = "Заседание", "Закрытый вопрос о смете"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Two meetings. The first has a guest with an email address and one without."""
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2, 3)
        await meetings.call_meeting(world, guests=f"Анна Орлова, {GUEST_EMAIL}\nБорис Ким")
        await meetings.call_meeting(
            world, title=OTHER_TITLE, when="30.03.2026 10:00", agenda=OTHER_ITEM
        )
        yield world


@pytest.mark.essential
async def test_guest_gets_the_notice_of_that_meeting_only(cluster: EmailWorld) -> None:
    [notice] = cluster.mail.emails_to(GUEST_EMAIL)
    for fact in (meetings.TITLE, "16 марта 2026", meetings.PLACE, "О создании кластера"):
        assert fact in email_text(notice)
    assert ru("rsvp-coming") in email_links(notice)
    assert ru("rsvp-colleague") not in email_links(notice)
    assert b"METHOD:REQUEST" in email_attachments(notice)["meeting.ics"]

    browser, link = WebSite(cluster).new_client(), email_links(notice)[ru("meeting-open")]
    assert "О создании кластера" in await browser.opens(link)
    assert OTHER_ITEM not in await browser.opens(link.replace("/meetings/1", "/meetings/2"))


async def test_guest_is_reminded_the_day_before(cluster: EmailWorld) -> None:
    for _ in range(14 * 4 - 1):
        await wait(cluster, hours=6)
    _notice, reminder = cluster.mail.emails_to(GUEST_EMAIL)
    assert "начнётся" in reminder["Subject"]
    assert meetings.PLACE in email_text(reminder)


async def test_guest_who_signs_in_reads_that_meeting_only(cluster: EmailWorld) -> None:
    browser = await WebSite(cluster).new_client().logs_in(GUEST_EMAIL)
    await browser.presses(ru("consent-agree"))
    assert "О создании кластера" in await browser.opens("/meetings/1")
    assert meetings.TITLE in await browser.opens("/meetings")
    assert OTHER_TITLE not in browser.text
    assert OTHER_ITEM not in await browser.opens("/meetings/2", status=404)
    assert "Обь-Имплант" not in await browser.opens("/participants", status=403)

    await meetings.edit_meeting(cluster, ru("label-meeting_guests"), "Борис Ким")
    assert meetings.PLACE not in await browser.opens("/meetings/1", status=403)


async def test_a_guests_start_page_has_only_their_meeting(cluster: EmailWorld) -> None:
    browser = await WebSite(cluster).new_client().logs_in(GUEST_EMAIL)
    await browser.presses(ru("consent-agree"))
    assert meetings.TITLE in await browser.opens("/")
    assert len({link.action for link in browser.links if "/meetings/" in link.action}) == 1
    assert ru("overview-decisions") not in browser.text


async def test_members_see_the_names_of_guests_but_no_addresses(cluster: EmailWorld) -> None:
    assert "Гости\nАнна Орлова; Борис Ким" in await meetings.open_meeting(cluster, MEMBER)
    assert GUEST_EMAIL not in str(cluster.messages(MEMBER))


async def test_guest_hears_of_a_new_date_and_of_the_cancellation(cluster: EmailWorld) -> None:
    await meetings.edit_meeting(cluster, ru("label-meeting_start"), "17 марта 10:00")
    await wait(cluster, minutes=10)
    correction = cluster.mail.emails_to(GUEST_EMAIL)[-1]
    assert b"DTSTART:20260317" in email_attachments(correction)["meeting.ics"]
    assert ru("rsvp-coming") in email_links(correction)

    await meetings.open_meeting(cluster, MEMBER, ru("rsvp-coming"))
    await meetings.open_meeting(cluster, ORGANISER, ru("meeting-cancel"))
    await cluster.says(ORGANISER, "Зал занят")
    await cluster.presses(ORGANISER, ru("meeting-cancel-yes"))
    cancellation = cluster.mail.emails_to(GUEST_EMAIL)[-1]
    assert "Зал занят" in email_text(cancellation)
    assert b"METHOD:CANCEL" in email_attachments(cancellation)["meeting.ics"]


async def test_guest_hears_that_the_meeting_was_deleted(cluster: EmailWorld) -> None:
    await meetings.open_meeting(cluster, ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    assert "отозвано" in email_text(cluster.mail.emails_to(GUEST_EMAIL)[-1])


async def test_a_name_is_mended_but_never_overwritten_from_elsewhere(cluster: EmailWorld) -> None:
    assert "Анна Орлина" in await meetings.edit_meeting(
        cluster, ru("label-meeting_guests"), f"Анна Орлина, {GUEST_EMAIL}"
    )
    assert len(cluster.mail.emails_to(GUEST_EMAIL)) == 1
    shown = await meetings.edit_meeting(
        cluster, ru("label-meeting_guests"), f"Пётр, {GUEST_EMAIL}", title=OTHER_TITLE
    )
    assert "кто-то другой, Анна Орлина" in shown + cluster.alert(ORGANISER)


async def test_guest_who_is_to_chair_another_meeting_is_invited(cluster: EmailWorld) -> None:
    await meetings.open_meeting(cluster, ORGANISER, ru("record-edit"), title=OTHER_TITLE)
    card = await cluster.presses(
        ORGANISER, ru("label-meeting_chair"), "Анна Орлова", ru("record-save")
    )
    assert "Председатель: Анна Орлова" in card
    assert OTHER_ITEM in email_text(cluster.mail.emails_to(GUEST_EMAIL)[-1])


async def answer_by_link(world: EmailWorld, label: str) -> str:
    browser = WebSite(world).new_client()
    await browser.opens(email_links(world.mail.emails_to(GUEST_EMAIL)[0])[label])
    return await browser.presses(label)


async def list_guest_rsvps(world: EmailWorld) -> list[object]:
    return [
        rsvp for (rsvp,) in await world.rows("SELECT rsvp FROM meeting_guests ORDER BY person_id")
    ]


async def test_guest_answers_by_link_and_is_listed_apart_from_the_quorum(
    cluster: EmailWorld,
) -> None:
    assert "Анна Орлова — «Буду очно»" in await answer_by_link(cluster, ru("rsvp-coming"))
    shown = await meetings.open_meeting(cluster, ORGANISER, ru("attendance-who-comes"))
    assert "Пока никто с правом голоса не обещал быть" in shown
    assert f"Анна Орлова — {ru('rsvp-guest-is-coming')}" in shown.partition("Гости")[2]


async def test_guest_answers_on_the_website(cluster: EmailWorld) -> None:
    browser = await WebSite(cluster).new_client().logs_in(GUEST_EMAIL)
    await browser.presses(ru("consent-agree"))
    await browser.opens("/meetings/1")
    await browser.presses(ru("rsvp-online"))
    assert await list_guest_rsvps(cluster) == ["online", None]


async def test_guest_from_another_body_answers_in_the_chat(cluster: EmailWorld) -> None:
    await add_body(cluster, "Совет", [2])
    await link_email(cluster, MEMBER, "guest@example.org", is_only_channel=False)
    name = await as_organiser(cluster, lambda request: request.store.listings.list_for(1)[0].name)
    await meetings.call_meeting(
        cluster, title="Встреча", body="Совет", guests=f"{name}, guest@example.org"
    )
    await wait(cluster)
    assert "Встреча" in await cluster.presses(MEMBER, ru("rsvp-coming"))
    assert await cluster.rows("SELECT rsvp FROM meeting_guests WHERE meeting_id = 3") == [
        ("coming",)
    ]


async def test_staff_enter_the_answer_of_a_guest_in_the_chat(cluster: EmailWorld) -> None:
    await meetings.open_meeting(cluster, ORGANISER, ru("attendance-who-comes"), ru("rsvp-enter"))
    await cluster.says(ORGANISER, "Ким")
    shown = await cluster.presses(ORGANISER, ru("rsvp-guest-is-not_coming"))
    assert "Ответ внесён: Борис Ким" in shown
    assert await list_guest_rsvps(cluster) == [None, "not_coming"]


@pytest.mark.parametrize(("answer", "email_count"), [("rsvp-coming", 2), ("rsvp-not_coming", 1)])
async def test_guest_who_has_answered_is_reminded_only_if_coming(
    cluster: EmailWorld, answer: str, email_count: int
) -> None:
    await answer_by_link(cluster, ru(answer))
    await wait(cluster, days=11, hours=6)
    assert len(cluster.mail.emails_to(GUEST_EMAIL)) == email_count


async def test_all_who_promised_include_a_guest_who_did(cluster: EmailWorld) -> None:
    await cluster.execute(
        "UPDATE meeting_guests SET rsvp = 'coming' "
        "WHERE person_id IN (SELECT id FROM people WHERE name = 'Анна Орлова')"
    )
    meeting = await as_organiser(cluster, lambda request: request.store.meetings.get(1))
    cluster.clock.current_time = meeting.starts_at

    await press(cluster, ORGANISER, CheckInAll(1, Arrivals.PROMISED))

    guests = await as_organiser(cluster, lambda request: request.store.meetings.list_guests(1))
    assert [guest.name for guest in guests if guest.is_present] == ["Анна Орлова"]


@pytest.mark.parametrize(
    "name",
    ["Орлов Иван Петрович, заместитель министра", "Заместитель министра Орлов Иван Петрович"],
)
async def test_guest_with_a_position_is_greeted_by_name(cluster: EmailWorld, name: str) -> None:
    await meetings.call_meeting(cluster, guests=f"{name}, orlov@example.org")
    [notice] = cluster.mail.emails_to("orlov@example.org")
    assert "Уважаемый Иван Петрович" in email_text(notice)
