"""Outgoing email: content, attachments, threading and notification preferences."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.samples.files import ZIP
from tests.support.steps import meetings
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_text,
    link_email,
    open_email_world,
)

PDF, PHOTO = b"%PDF-1.7 agenda", b"\xff\xd8\xff photo"
LARGE_FILE = b"0" * (6 * 1024 * 1024)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        yield world


async def test_correction_and_withdrawal_are_threaded_under_the_announcement(
    cluster: EmailWorld,
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await cluster.says(ORGANISER, "/announce")
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Дальше: кому", "Все участники", "Отправить сейчас")
    [first] = cluster.mail.emails_to(ANNA_EMAIL)
    assert first["Subject"] == ANNOUNCEMENT_TEXT
    assert first["From"].addresses[0].display_name == "Кластер «Обской»"
    assert first["Auto-Submitted"] == "auto-generated"
    assert first["List-Unsubscribe"] == "<https://cluster.example/notifications>"
    assert ANNOUNCEMENT_TEXT in email_text(first)
    assert "Спросить организаторов: https://cluster.example/p/" in email_text(first)
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, "Собрание в четверг.")
    await cluster.presses(ORGANISER, "Исправить у всех", "Да, исправить")
    await cluster.presses(ORGANISER, "Все объявления", "№ 1", "Отозвать", "Да, отозвать")
    _, corrected, withdrawn = cluster.mail.emails_to(ANNA_EMAIL)
    assert "в четверг" in email_text(corrected)
    assert corrected["In-Reply-To"] == withdrawn["In-Reply-To"] == first["Message-ID"]


async def test_files_are_attached_up_to_the_size_limit(cluster: EmailWorld) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await cluster.says(ORGANISER, "/announce")
    files = {
        "Повестка общего собрания.pdf": PDF,
        "Устав.docx": ZIP + LARGE_FILE,
        "Атлас.pdf": PDF + LARGE_FILE,
    }
    for name, content in files.items():
        await cluster.sends_file(ORGANISER, name, content, mime="application/octet-stream")
    await cluster.sends_file(ORGANISER, "", PHOTO, mime="image/jpeg", as_photo=True)
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    [email] = cluster.mail.emails_to(ANNA_EMAIL)
    assert {*email_attachments(email)} == {
        "Повестка общего собрания.pdf",
        "Устав.docx",
        "photo.jpg",
    }
    assert email_attachments(email)["Повестка общего собрания.pdf"] == PDF
    assert "Файл «Атлас.pdf» не поместился в письмо" in email_text(email)


async def test_meeting_invitation_includes_materials_and_a_calendar_event(
    cluster: EmailWorld,
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, ANNA)
    await meetings.fill_meeting_form(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(ORGANISER, "Ко всему собранию", "Созвать собрание")
    invitation = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert invitation["Subject"].startswith("Собрание 16 марта 2026 г.: Общее собрание")
    assert "О создании кластера · ЦКР" in email_text(invitation)
    assert email_attachments(invitation)["Устав.pdf"] == PDF
    event = next(
        e for e in invitation.iter_attachments() if e.get_content_type() == "text/calendar"
    )
    assert event.get_param("method") == "REQUEST"
    assert f"ATTENDEE;RSVP=FALSE:mailto:{ANNA_EMAIL}" in event.get_content()
    await meetings.open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Отменить собрание")
    await cluster.says(ORGANISER, "Зал занят")
    await cluster.presses(ORGANISER, "Отменить собрание")
    cancelled = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert cancelled["In-Reply-To"] == invitation["Message-ID"]
    [event] = cancelled.iter_attachments()
    assert event.get_param("method") == "CANCEL"
    assert f"ATTENDEE;RSVP=FALSE:mailto:{ANNA_EMAIL}" in event.get_content()


async def test_unconfirmed_email_is_resent_and_marked_as_a_repeat(cluster: EmailWorld) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    cluster.mail.responses = ["+"]
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    cluster.clock.tick(seconds=5)
    await cluster.settle()
    first, repeat = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Повтор" not in email_text(first)
    assert "Повтор" in email_text(repeat)
    assert repeat["Message-ID"] == first["Message-ID"]


async def test_emails_respect_quiet_hours_topics_and_the_weekly_digest(cluster: EmailWorld) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, ANNA)
    await meetings.schedule_meeting(cluster)
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, "Настройки", "Уведомления", "Отключить: проекты")
    cluster.clock.tick(days=4, hours=10, minutes=30)  # Friday, 20:30
    before = len(cluster.mail.emails_to(ANNA_EMAIL))
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить после тихих часов")
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Тема: общие", "проекты", "Отправить после тихих часов")
    cluster.clock.tick(days=1)
    await cluster.settle()
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == before
    for _ in range(5):  # Monday is a public holiday
        cluster.clock.tick(hours=14)
        await cluster.settle()
    assert [email["Subject"] for email in cluster.mail.emails_to(ANNA_EMAIL)[before:]] == [
        "Чего ждут от вас и вашей организации в ближайшие две недели",
        ANNOUNCEMENT_TEXT,
    ]


async def test_email_rejected_as_too_large_is_resent_without_attachments(
    cluster: EmailWorld,
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    cluster.mail.responses = ["552 5.3.4 the message is too big"]
    await cluster.says(ORGANISER, "/announce")
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    [email] = cluster.mail.emails_to(ANNA_EMAIL)
    assert ANNOUNCEMENT_TEXT in email_text(email)
    assert "Файл «Устав.pdf» не поместился в письмо" in email_text(email)
    assert email_attachments(email) == {}


async def test_email_uses_the_recipients_language(cluster: EmailWorld) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, "English")
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    email = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert email["Subject"] == ANNOUNCEMENT_TEXT
    assert "Announcement No. 1" in email_text(email)
    assert "To respond, open a link in this email" in email_text(email)
