"""Listed contacts who have not joined: what becomes of their notices and their replies."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from email.message import EmailMessage
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.address import telegram_address
from bot.ballots.callbacks import DisputeAsContact, ShowEntriesToContact
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.demo.driver import button_label
from tests.scenarios.channels.test_email_inquiries import (
    PDF,
    forge,
    make_bounce,
    poll_inbox,
    received_files,
    with_file,
)
from tests.support.imap_server import ImapInbox, serve_imap
from tests.support.steps.ballots import add_voters, open_ballot
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.meeting_ballots import (
    close_voting,
    draft_motion,
    open_check_in,
    put_to_vote,
)
from tests.support.steps.meetings import (
    TITLE,
    message_texts,
    open_meeting_controls,
    schedule_meeting,
)
from tests.support.steps.people import skip_founding
from tests.support.steps.secret_ballots import TRACKING_CODE, cast_secret_vote, press
from tests.support.steps.spreadsheets import upload_spreadsheet
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import PUBLIC_URL, WebSite

LIST = f"""Название;ФИО;Почта;Должность;Телефон
Лад;Орлова Вера;{ANNA_EMAIL};Директор;+7 383 000-00-01
Луч;;i@example.org
Маяк;Ким Анна
"""


@pytest.fixture
async def inbox() -> AsyncIterator[ImapInbox]:
    async with serve_imap() as opened:
        yield opened


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    """A meeting has been called for three listed participants."""
    settings = {"mailbox_url": SecretStr(inbox.url), "organisers": (telegram_address(ORGANISER),)}
    async with open_email_world(tmp_path, **settings) as world:
        await start_and_consent(world, ORGANISER)
        await import_list(world, LIST)
        await schedule_meeting(world)
        yield world


async def import_list(world: EmailWorld, text: str) -> None:
    await upload_spreadsheet(world, text.encode(), name="list.csv")
    await world.presses(ORGANISER, "Загрузить новые")


def last_email(world: EmailWorld) -> EmailMessage:
    return world.mail.emails_to(ANNA_EMAIL)[-1]


async def split_non_responders(world: EmailWorld) -> list[str]:
    await world.says(ORGANISER, "/meetings")
    return (await world.presses(ORGANISER, TITLE, "Кто не ответил")).split("Извещены письмом")


async def test_only_those_whom_the_notice_missed_are_to_be_phoned(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    to_phone, emailed = await split_non_responders(cluster)
    assert [name in to_phone for name in ("Лад", "Луч", "Маяк")] == [False, False, True]
    assert "i@example.org" in emailed
    await inbox.deliver(make_bounce(last_email(cluster)))
    await poll_inbox(cluster)
    await import_list(cluster, "Название;Почта\nЗаря;z@example.org")
    to_phone, _ = await split_non_responders(cluster)
    assert [name in to_phone for name in ("Лад", "Луч", "Заря")] == [True, False, True]


async def test_reply_reaches_the_organisers_and_is_answered_by_email(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    notice = last_email(cluster)
    reply = with_file(make_reply(notice, "Смету утверждать нельзя."), PDF)
    for _ in range(2):
        await inbox.deliver(reply)
    await poll_inbox(cluster)
    card = cluster.screen(ORGANISER)
    assert "Сообщение № 1" in card
    assert "Орлова Вера, Лад (контактное лицо из списка)" in card
    assert card.partition("В ответ на:")[0].strip().endswith("Смету утверждать нельзя.")
    assert "передано организаторам" in email_text(last_email(cluster))
    await cluster.presses(ORGANISER, "Полный текст и файлы: 1")
    full_text, attachment = received_files(cluster)
    assert attachment == PDF
    assert extract_invitation_code(email_text(notice)).encode() not in full_text

    await cluster.presses(ORGANISER, "К сообщению", "Ответить")
    await cluster.says(ORGANISER, "Смету обсудим.")
    _, receipt, answer = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Смету обсудим." in email_text(answer)
    assert answer["In-Reply-To"] == reply["Message-ID"]
    assert "http" not in email_text(receipt) + email_text(answer)
    assert await cluster.rows("SELECT 1 FROM identities WHERE channel = 'email'") == []


async def test_unverified_emails_are_labelled_and_limited(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    for number in range(5):
        await inbox.deliver(forge(make_email(f"Платите на evil.example {number}")))
    await poll_inbox(cluster)
    *_, card, warning = (message["text"] for message in cluster.messages(ORGANISER))
    assert "Сообщение № 3" in card
    assert "Отправитель не подтверждён" in card
    assert "отмечены флажком" in warning
    assert "не передано" in email_text(last_email(cluster))
    await cluster.presses(ORGANISER, "Прочитано")
    assert "№ 3" in email_text(last_email(cluster))
    assert "evil" not in "".join(map(email_text, cluster.mail.emails_to(ANNA_EMAIL)))


async def test_opting_out_erases_the_reply(cluster: EmailWorld, inbox: ImapInbox) -> None:
    notice = last_email(cluster)
    await inbox.deliver(with_file(make_reply(notice, "Смету утверждать нельзя."), PDF))
    await poll_inbox(cluster)
    await cluster.starts(APPLICANT, extract_invitation_code(email_text(notice)))
    await cluster.presses(APPLICANT, "Удалить мои данные", "Да, стереть")
    assert await cluster.rows("SELECT text, letter, files FROM inquiries") == [("", "", "")]
    assert await cluster.rows("SELECT 1 FROM files WHERE name IN ('email.txt', 'Скан.pdf')") == []
    assert await cluster.rows("SELECT 1 FROM outbox WHERE body LIKE '%Смету%'") == []


async def test_attachment_ends_the_link_but_not_the_emails(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    notice = last_email(cluster)
    code, reply = extract_invitation_code(email_text(notice)), make_reply(notice, "Не открыть")
    reply.add_attachment(email_text(notice), filename="notice.txt")
    await inbox.deliver(reply)
    await poll_inbox(cluster)
    await inbox.deliver(make_reply(notice, "И ещё вопрос"))
    await poll_inbox(cluster)
    assert "И ещё вопрос" in cluster.screen(ORGANISER)
    agree = button_label(cluster, "consent-agree")
    await cluster.starts(APPLICANT, code)
    await cluster.presses(APPLICANT, agree)
    assert "Да, это я" not in cluster.labels(APPLICANT)
    cluster.clock.tick(days=1)
    await schedule_meeting(cluster)
    await cluster.starts(APPLICANT, extract_invitation_code(email_text(last_email(cluster))))
    await cluster.presses(APPLICANT, "Да, это я")


async def test_a_link_in_the_subject_is_hidden_from_staff(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    notice = last_email(cluster)
    code, reply = extract_invitation_code(email_text(notice)), make_reply(notice, "Не открыть")
    reply.replace_header("Subject", f"Link {code}")
    await inbox.deliver(reply)
    await poll_inbox(cluster)
    assert "Не открыть" in cluster.screen(ORGANISER)
    assert code not in str(await cluster.rows("SELECT * FROM inquiries"))


async def test_reply_stays_with_a_contact_who_joins(cluster: EmailWorld, inbox: ImapInbox) -> None:
    notice = last_email(cluster)
    await inbox.deliver(make_reply(notice, "Смету утверждать нельзя."))
    await poll_inbox(cluster)
    await cluster.starts(APPLICANT, extract_invitation_code(email_text(notice)))
    await cluster.presses(APPLICANT, button_label(cluster, "consent-agree"), "Да, это я")
    await cluster.says(ORGANISER, "/desk")
    assert "Смету утверждать нельзя." in await cluster.presses(ORGANISER, "Сообщение № 1")
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ORGANISER, "Смету обсудим.")
    assert "Смету обсудим." in cluster.screen(APPLICANT)


async def test_contact_disputes_an_entry_from_its_email_without_joining(
    cluster: EmailWorld,
) -> None:
    await draft_motion(cluster)
    await open_check_in(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Регистрация", "Лад", "Орлова Вера")
    await cluster.says(ORGANISER, "Руководитель")
    await cluster.presses(ORGANISER, "Маяк", "Ким Анна")
    await cluster.says(ORGANISER, "Руководитель")
    assert "Присутствие на собрании" in email_text(last_email(cluster))
    await put_to_vote(cluster)
    await cluster.presses(ORGANISER, "Голоса из зала", "Остальные (2): «За»", "Да, внести голоса")
    await close_voting(cluster)
    text = " ".join(email_text(last_email(cluster)).split())
    assert "Внесён голос" in text
    assert "Кто внёс: " in text
    assert "«За»" not in text

    [path] = re.findall(rf"Оспорить: {PUBLIC_URL}(\S+)", text)
    page = WebSite(cluster).new_client()
    await page.opens(path)
    await page.submits(page.forms[0], email=ANNA_EMAIL)
    await page.opens(re.findall(r"https?://\S+", email_text(last_email(cluster)))[0])
    await page.presses("Войти")
    assert "Внесён голос" in page.text
    assert "«За»" not in page.text
    assert "Возражение" in await page.presses("Оспорить")
    await cluster.settle()
    assert await cluster.rows("SELECT state FROM result_reviews") == [("blocked",)]
    assert any("оспаривает" in text for text in message_texts(cluster, ORGANISER))

    await cluster.execute("UPDATE invitations SET revoked_at = 1")
    assert "ответьте на письмо" in await page.presses("Оспорить")
    assert await cluster.rows("SELECT kind FROM staff_entries WHERE state <> 'open'") == [("vote",)]


async def test_contact_who_joins_after_an_entry_can_still_dispute_it(cluster: EmailWorld) -> None:
    await open_check_in(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Регистрация", "Лад", "Орлова Вера")
    await cluster.says(ORGANISER, "Руководитель")
    code = extract_invitation_code(email_text(last_email(cluster)))
    await cluster.starts(APPLICANT, code)
    await cluster.presses(APPLICANT, button_label(cluster, "consent-agree"), "Да, это я")
    await press(cluster, APPLICANT, ShowEntriesToContact(code))
    assert "Присутствие на собрании" in cluster.screen(APPLICANT)
    await cluster.says(APPLICANT, "/desk")
    assert "Возражение записано" in await cluster.presses(APPLICANT, "Подтвердить или", "Оспорить")


async def test_applicant_can_use_the_link_only_while_the_application_is_pending(
    cluster: EmailWorld,
) -> None:
    await open_check_in(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Регистрация", "Лад", "Орлова Вера")
    await cluster.says(ORGANISER, "Руководитель")
    code = extract_invitation_code(email_text(last_email(cluster)))
    await skip_founding(cluster)
    await cluster.starts(APPLICANT, code)
    await cluster.presses(APPLICANT, button_label(cluster, "consent-agree"), "Да, это я")
    await press(cluster, APPLICANT, ShowEntriesToContact(code))
    assert "Присутствие на собрании" in cluster.screen(APPLICANT)

    await cluster.says(APPLICANT, "/organisation")
    await cluster.presses(APPLICANT, "Отозвать заявку", "Да, отозвать")
    await press(cluster, APPLICANT, DisputeAsContact(1, code))
    assert "больше не действует" in cluster.screen(APPLICANT)
    assert await cluster.rows("SELECT state FROM staff_entries") == [("open",)]


async def test_secret_code_in_an_email_is_masked(tmp_path: Path, inbox: ImapInbox) -> None:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await add_voters(world, 2, 3)
        await link_email(world, 502, is_preferred=False)
        await open_ballot(world, procedure="Тайно")
        [code] = TRACKING_CODE.findall(await cast_secret_vote(world, 502, "Против"))
        await inbox.deliver(make_email(f"Мой код {code} не находится", subject=f"Код {code}"))
        await poll_inbox(world)
        assert "Мой код … не находится" in world.screen(ORGANISER)
        assert await world.rows("SELECT letter_subject FROM inquiries") == [("Код …",)]
