"""RSVPs of people who never signed in: by the notice's link, and from their calendars."""

from __future__ import annotations

from collections.abc import AsyncIterator
from email.message import EmailMessage
from pathlib import Path

import pytest
from icalendar import Calendar
from pydantic import SecretStr

from bot.features.people.privacy.services import erase_person
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.attendance import call_meeting
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_links,
    email_text,
    link_email,
    make_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.inbox import let_staff_hear
from tests.support.steps.incoming_email import deliver
from tests.support.steps.meetings import edit_meeting
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.records import wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite

MEMBER, MEMBER_EMAIL = 502, "boris@example.org"


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await add_voters(world, 2)
        await link_email(world, MEMBER, MEMBER_EMAIL)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        await call_meeting(world, "О создании кластера")
        yield world


@pytest.fixture
def browser(cluster: EmailWorld) -> WebClient:
    return WebSite(cluster).new_client()


def link(world: EmailWorld, label: str = ru("rsvp-coming")) -> str:
    return email_links(world.mail.emails_to(ANNA_EMAIL)[0])[label]


async def list_rsvps(world: EmailWorld) -> list[tuple[object, ...]]:
    return await world.rows("SELECT rsvp FROM seats")


def calendar_reply(
    world: EmailWorld, status: str, text: str = "", *, sender: str = ANNA_EMAIL, notice: int = 0
) -> EmailMessage:
    """Answer the calendar file of one of Anna's emails, by default the first."""
    [file] = email_attachments(world.mail.emails_to(ANNA_EMAIL)[notice]).values()
    [event] = Calendar.from_ical(file).walk("VEVENT")
    lines = ["BEGIN:VCALENDAR", "METHOD:REPLY", "BEGIN:VEVENT", f"UID:{event['UID']}"]
    lines.append(f"SEQUENCE:{event['SEQUENCE']}")
    lines += [f"ATTENDEE;PARTSTAT={status}:mailto:{sender}", "END:VEVENT", "END:VCALENDAR"]
    email = make_email(text, subject="Собрание участников", sender=sender)
    email.add_alternative("\r\n".join(lines), subtype="calendar", params={"method": "REPLY"})
    return email


@pytest.mark.parametrize("minutes_left", [10_000, 30])
async def test_notice_is_answered_in_two_actions_with_no_second_email(
    cluster: EmailWorld, browser: WebClient, minutes_left: int
) -> None:
    cluster.clock.tick(days=14, minutes=-minutes_left)
    page = await browser.opens(link(cluster))
    assert "Собрание участников" in page
    assert "О создании кластера" in page
    assert await list_rsvps(cluster) == [], "a mail scanner opens every link"

    page = await browser.presses(ru("rsvp-coming"))
    assert ru("rsvp-own", name="Лад", answer=ru("rsvp-coming")) in page
    assert page.lower().count("ответ записан") == 1
    assert await list_rsvps(cluster) == [("coming",)]
    await cluster.settle()
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1
    assert not browser.client.cookies


async def test_person_of_two_organisations_answers_without_a_session(
    cluster: EmailWorld, browser: WebClient
) -> None:
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL, organisation="Луч")
    await browser.opens(link(cluster, ru("rsvp-not_coming")))
    assert "ответ записан: Луч" in await browser.presses(ru("rsvp-not_coming"), "Луч")


@pytest.mark.parametrize("end", ["listing", "address", "erasure"])
async def test_link_that_has_ended_records_nothing(
    cluster: EmailWorld, browser: WebClient, end: str
) -> None:
    await browser.opens(link(cluster))
    [(id_,)] = await cluster.rows(
        f"SELECT person_id FROM identities WHERE address = '{ANNA_EMAIL}'"
    )
    if end == "listing":
        await cluster.execute(f"UPDATE listings SET ended_at = 1 WHERE person_id = {id_}")
    elif end == "address":
        await cluster.execute(f"UPDATE identities SET address = 'a@b.org' WHERE person_id = {id_}")
    else:
        await as_organiser(cluster, lambda r: erase_person(r, r.store.people.get(id_)))
    assert "Собрание участников" not in await browser.presses(ru("rsvp-coming"))
    assert await list_rsvps(cluster) == []


async def test_typed_rsvp_goes_to_the_organisers_and_is_not_recorded(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    reply = make_reply(cluster.mail.emails_to(MEMBER_EMAIL)[0], "Буду очно\n\nС уважением")
    reply.replace_header("From", MEMBER_EMAIL)
    await deliver(cluster, inbox, reply)
    response = email_text(cluster.mail.emails_to(MEMBER_EMAIL)[-1])
    assert ru("email-inbox-receipt") in response
    assert "Записать как ответ" in await let_staff_hear(cluster)
    assert await list_rsvps(cluster) == []


@pytest.mark.parametrize("sender", [ANNA_EMAIL, MEMBER_EMAIL])
async def test_calendar_reply_from_a_verified_sender_is_the_rsvp(
    cluster: EmailWorld, inbox: ImapInbox, sender: str
) -> None:
    declined = calendar_reply(cluster, "DECLINED", sender=sender)
    await deliver(cluster, inbox, declined)
    assert await list_rsvps(cluster) == [("not_coming",)]

    accepted = calendar_reply(cluster, "ACCEPTED", "Приглашение принято.", sender=sender)
    accepted["Auto-Submitted"] = "auto-generated"
    await deliver(cluster, inbox, accepted)
    await deliver(cluster, inbox, declined)  # a second copy
    assert await list_rsvps(cluster) == [("coming",)]
    assert await cluster.rows("SELECT is_entered FROM responses WHERE answered_at > 0") == [(0,)]
    assert await cluster.rows("SELECT 1 FROM inbox_items") == []
    assert len(cluster.mail.emails_to(sender)) == 1


@pytest.mark.parametrize("sender", [ANNA_EMAIL, MEMBER_EMAIL])
async def test_words_of_a_calendar_reply_also_reach_the_organisers(
    cluster: EmailWorld, inbox: ImapInbox, sender: str
) -> None:
    reply = calendar_reply(cluster, "DECLINED", "Не смогу: командировка", sender=sender)
    await deliver(cluster, inbox, reply)
    assert await list_rsvps(cluster) == [("not_coming",)]
    assert "командировка" in await let_staff_hear(cluster)
    assert "не записан" not in email_text(cluster.mail.emails_to(sender)[-1])


@pytest.mark.parametrize("sender", [ANNA_EMAIL, MEMBER_EMAIL])
@pytest.mark.parametrize("obstacle", ["unverified", "tentative", "late"])
async def test_calendar_reply_that_cannot_be_recorded_reaches_the_organisers(
    cluster: EmailWorld, inbox: ImapInbox, obstacle: str, sender: str
) -> None:
    status = "TENTATIVE" if obstacle == "tentative" else "DECLINED"
    reply = calendar_reply(cluster, status, sender=sender)
    if obstacle == "unverified":
        del reply["Authentication-Results"]
    if obstacle == "late":
        cluster.clock.tick(days=14)
        await cluster.settle()
    await deliver(cluster, inbox, reply)
    assert await list_rsvps(cluster) == []
    said = "под вопросом" if obstacle == "tentative" else "приглашение отклонено"
    assert f"Ответ из календаря: {said}, Собрание участников." in await let_staff_hear(cluster)


async def test_accepting_an_outdated_invitation_is_left_to_the_organisers(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await meetings.call_meeting(cluster)
    await meetings.edit_meeting(cluster, ru("label-meeting_start"), "19.03.2026 11:00")
    await wait(cluster, minutes=11)
    await deliver(cluster, inbox, calendar_reply(cluster, "ACCEPTED", notice=1))
    assert await list_rsvps(cluster) == []
    assert "Ответ из календаря" in await let_staff_hear(cluster)

    await deliver(cluster, inbox, calendar_reply(cluster, "ACCEPTED", notice=-2))
    assert await list_rsvps(cluster) == [("coming",)]


async def test_a_guests_calendar_reply_is_their_own_answer(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await meetings.call_meeting(cluster)
    await meetings.edit_meeting(cluster, ru("label-meeting_guests"), "Ким Олег, kim@example.org")
    reply = calendar_reply(cluster, "DECLINED", sender="kim@example.org", notice=1)
    await deliver(cluster, inbox, reply)
    assert await cluster.rows("SELECT rsvp FROM meeting_guests") == [("not_coming",)]
    assert await list_rsvps(cluster) == []


GUEST_EMAIL = "guest@example.org"


async def invite_guest(world: EmailWorld) -> EmailMessage:
    [(title,)] = await world.rows("SELECT title FROM meetings")
    guest = f"Олег Ким, {GUEST_EMAIL}"
    await meetings.edit_meeting(world, ru("label-meeting_guests"), guest, title=str(title))
    await wait(world)
    return world.mail.emails_to(GUEST_EMAIL)[-1]


async def test_a_guests_calendar_reply_is_their_rsvp(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await invite_guest(cluster)
    await deliver(cluster, inbox, calendar_reply(cluster, "ACCEPTED", sender=GUEST_EMAIL))
    assert await cluster.rows("SELECT rsvp FROM meeting_guests") == [("coming",)]


@pytest.mark.parametrize("has_answered_since", [False, True])
async def test_a_guests_reply_is_entered_from_the_inbox_but_never_over_a_later_answer(
    cluster: EmailWorld, inbox: ImapInbox, *, has_answered_since: bool
) -> None:
    invitation = await invite_guest(cluster)
    reply = make_email("Не смогу", sender=GUEST_EMAIL)
    reply["In-Reply-To"] = invitation["Message-ID"]
    await deliver(cluster, inbox, reply)
    cluster.clock.tick(minutes=1)
    if has_answered_since:
        await deliver(cluster, inbox, calendar_reply(cluster, "ACCEPTED", sender=GUEST_EMAIL))
    await let_staff_hear(cluster)

    label = ru("rsvp-guest-is-not_coming")
    if has_answered_since:
        assert label not in cluster.labels(ORGANISER)
    else:
        await cluster.presses(ORGANISER, label)
        assert await cluster.rows("SELECT rsvp FROM meeting_guests") == [("not_coming",)]


async def test_calendar_yes_counts_only_for_its_own_date_after_somebody_has_left(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await cluster.execute(
        "INSERT INTO activity (at, act, is_by_organiser) "
        "SELECT called_at, 'body_left', 1 FROM meetings"
    )
    replies = []
    for start in ("17.03.2026 10:00", "18.03.2026 10:00"):
        await wait(cluster, minutes=1)
        await edit_meeting(cluster, ru("label-meeting_start"), start, title="Собрание участников")
        await wait(cluster, minutes=10)
        replies.append(calendar_reply(cluster, "ACCEPTED", notice=-1))

    await deliver(cluster, inbox, replies[0])
    assert await list_rsvps(cluster) == []
    await deliver(cluster, inbox, replies[1])
    assert await list_rsvps(cluster) == [("coming",)]


async def test_email_of_a_new_day_asks_somebody_who_had_declined(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await deliver(cluster, inbox, calendar_reply(cluster, "DECLINED"))
    await edit_meeting(
        cluster, ru("label-meeting_start"), "17.03.2026 10:00", title="Собрание участников"
    )
    await wait(cluster, minutes=10)
    email = email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert "17 марта" in email
    assert ru("rsvp-question") in email
