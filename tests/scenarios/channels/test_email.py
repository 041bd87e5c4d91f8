"""Outgoing email: content, attachments, threading and quiet hours."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_SUBJECT,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    correct_announcement,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_links,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.live_cards import advance_time
from tests.support.web_client import PUBLIC_URL

PDF = b"%PDF-1.7 agenda"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        yield world


async def test_correction_and_recall_are_threaded_under_the_announcement(
    cluster: EmailWorld,
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await send_announcement(cluster)
    [first] = cluster.mail.emails_to(ANNA_EMAIL)
    assert first["Subject"] == ANNOUNCEMENT_SUBJECT
    assert first["From"].addresses[0].display_name == "Кластер «Обской»"
    assert first["Auto-Submitted"] == "auto-generated"
    assert first["List-Unsubscribe"] == f"<{PUBLIC_URL}{email_links(first)[ru('email-stop')]}>"
    assert ANNOUNCEMENT_TEXT in email_text(first)
    assert ru("inbox-write") in email_links(first)
    await correct_announcement(cluster, "Собрание в четверг.", ru("record-save-and-tell"))
    await advance_time(cluster, minutes=11)
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    _, corrected, recalled = cluster.mail.emails_to(ANNA_EMAIL)
    assert "в четверг" in email_text(corrected)
    assert corrected["In-Reply-To"] == recalled["In-Reply-To"] == first["Message-ID"]


@pytest.mark.essential
async def test_meeting_invitation_links_materials_and_attaches_a_calendar_event(
    cluster: EmailWorld,
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, ANNA)
    await meetings.fill_meeting_form(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    invitation = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert invitation["Subject"].startswith(f"{meetings.TITLE} состоится 16 марта")
    assert "О создании кластера\r\n  Докладчик: ЦКР" in email_text(invitation)
    assert f"{ru('email-answer-by')}: до " in email_text(invitation)
    assert list(email_attachments(invitation)) == ["meeting.ics"]
    assert "Устав.pdf" in email_links(invitation)
    event = next(
        e for e in invitation.iter_attachments() if e.get_content_type() == "text/calendar"
    )
    assert event.get_param("method") == "REQUEST"
    assert f"ATTENDEE;RSVP=FALSE:mailto:{ANNA_EMAIL}" in event.get_content()
    body, _attachment = invitation.iter_parts()
    _text, _html, meeting = body.iter_parts()  # only here does Outlook take it for a meeting
    assert body.get_content_type() == "multipart/alternative"
    assert (meeting.get_content_type(), meeting.get_param("method")) == ("text/calendar", "REQUEST")
    assert meeting.get_content_disposition() is None
    assert meeting.get_content() == event.get_content()
    await cluster.presses(meetings.REPRESENTATIVES[meetings.CERAMICS], ru("rsvp-coming"))
    await meetings.cancel_meeting(cluster)
    cancelled = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert cancelled["In-Reply-To"] == invitation["Message-ID"]
    [event] = cancelled.iter_attachments()
    assert event.get_param("method") == "CANCEL"
    assert cancelled.get_body(("calendar",)).get_param("method") == "CANCEL"
    assert f"ATTENDEE;RSVP=FALSE:mailto:{ANNA_EMAIL}" in event.get_content()


async def test_unconfirmed_email_is_resent_and_marked_as_a_repeat(cluster: EmailWorld) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    cluster.mail.responses = ["+"]
    await send_announcement(cluster)
    cluster.clock.tick(seconds=5)
    await cluster.settle()
    first, repeat = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Повтор" not in email_text(first)
    assert "Повтор" in email_text(repeat)
    assert repeat["Message-ID"] == first["Message-ID"]


async def test_an_announcement_is_emailed_at_night_and_a_reminder_in_the_morning(
    cluster: EmailWorld,
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, ANNA)
    await meetings.call_meeting(cluster)
    cluster.clock.tick(days=4, hours=10, minutes=30)  # Friday, 20:30
    before = len(cluster.mail.emails_to(ANNA_EMAIL))
    await send_announcement(cluster)
    cluster.clock.tick(days=1)
    await cluster.settle()
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == before + 1
    for _ in range(5):  # Monday is a public holiday
        cluster.clock.tick(hours=14)
        await cluster.settle()
    assert [email["Subject"] for email in cluster.mail.emails_to(ANNA_EMAIL)[before:]] == [
        ANNOUNCEMENT_SUBJECT,
        f"Просим ответить на приглашение: {meetings.TITLE}",
    ]


async def test_email_rejected_as_too_large_is_resent_without_attachments(
    cluster: EmailWorld,
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, ANNA)
    await meetings.fill_meeting_form(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    cluster.mail.responses = ["552 5.3.4 the message is too big"]
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    [email] = cluster.mail.emails_to(ANNA_EMAIL)
    assert meetings.TITLE in email_text(email)
    assert not email_attachments(email)


async def test_email_uses_the_recipients_language(cluster: EmailWorld) -> None:
    await set_up_audience(cluster)
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, ru("language-en"))
    await link_email(cluster, ANNA)
    await send_announcement(cluster)
    email = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert email["Subject"] == ANNOUNCEMENT_SUBJECT
    assert "Announcement No. 1" in email_text(email)
    assert "Stop these emails" in email_text(email)
