"""Incoming email: messages to the organisers, unknown senders, automatic replies and bounces."""

from __future__ import annotations

from collections.abc import AsyncIterator
from copy import deepcopy
from email.message import EmailMessage
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app.composition import build_email_receiver
from bot.channels.email import mime_parts, parser
from bot.features.inbox import services
from bot.lib.pace import parse_pace
from bot.runtime import file_quota
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps import absentee
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_email,
    make_nested_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.files import last_file
from tests.support.steps.inbox import answer_item, let_staff_hear, open_inbox
from tests.support.steps.incoming_email import (
    PDF,
    deliver,
    forge,
    make_bounce,
    poll_inbox,
    received_files,
    with_file,
)
from tests.support.steps.meetings import call_meeting, open_meeting
from tests.support.steps.people import register_organisers
from tests.support.steps.voters import add_voters
from tests.support.web_client import WebSite, find_emailed_code

STRANGER_EMAIL = "nobody@example.org"
ORGANISER_EMAIL = "boss@example.org"


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        yield world


async def receive(world: EmailWorld, inbox: ImapInbox, email: EmailMessage) -> str:
    """Deliver an email, wait until staff hear of it, and return the organiser's newest text."""
    await deliver(world, inbox, email)
    return await let_staff_hear(world)


async def announce_by_email(world: EmailWorld) -> EmailMessage:
    """Send an announcement and return the email that Anna received."""
    await send_announcement(world)
    return world.mail.emails_to(ANNA_EMAIL)[-1]


@pytest.mark.essential
async def test_reply_reaches_the_inbox_and_is_answered_in_the_same_thread(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = await announce_by_email(cluster)
    assert ru("email-footer-reply") in email_text(email)
    reply = make_reply(email, "Можно ли прийти вдвоём?\n\nС уважением,\nАнна Демидова")
    reply.add_attachment(PDF, maintype="application", subtype="pdf", filename="Доверенность.pdf")
    card = await receive(cluster, inbox, reply)
    assert "Объявление «Собрание" in card
    words = "Можно ли прийти вдвоём?\n\nС уважением,\nАнна Демидова"
    assert card.endswith(f"\n\n{words}\n\n{ru('inbox-reply-goes-to-sender')}")
    assert received_files(cluster) == [PDF]
    receipt = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert ru("email-inbox-receipt") in email_text(receipt)
    assert receipt["In-Reply-To"] == reply["Message-ID"]

    await answer_item(cluster, "Можно, места есть.")
    organiser_reply = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert "Можно, места есть." in email_text(organiser_reply)
    assert organiser_reply["In-Reply-To"] == reply["Message-ID"]
    assert organiser_reply["Subject"] == f"Re: {email['Subject']}"


async def test_email_read_twice_makes_one_item(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA, is_only_channel=False)
    await inbox.deliver(make_email("Когда следующее собрание?"))
    await poll_inbox(cluster)
    await inbox.mark_all_unread()
    await poll_inbox(cluster)
    assert (await inbox.count_unread(), await inbox.count_flagged()) == (0, 0)
    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(1,)]
    cluster.clock.tick(minutes=1)
    await cluster.settle()
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1
    await let_staff_hear(cluster)
    await answer_item(cluster, "В пятницу.")
    assert "В пятницу." in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert "В пятницу." not in cluster.screen(ANNA)


async def test_email_that_a_person_opened_first_reaches_the_inbox(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await inbox.deliver(make_email("Прошлогодний вопрос"), is_read=True)
    await poll_inbox(cluster)

    await inbox.deliver(make_email("Когда следующее собрание?"), is_read=True)
    await poll_inbox(cluster)

    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(1,)]
    assert "Когда следующее собрание?" in await let_staff_hear(cluster)


async def test_long_text_is_attached_in_full_and_excess_files_are_listed(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    long_email = make_email("Предлагаем добавить вопрос. " * 5000)
    for number in range(11):
        fields = {"maintype": "image", "subtype": "jpeg", "filename": f"Фото {number}.jpg"}
        long_email.add_attachment(b"\xff\xd8\xff", **fields)
    await receive(cluster, inbox, long_email)
    [(card,)] = await cluster.rows("SELECT html FROM inbox_items")
    assert "Предлагаем добавить вопрос." in card
    assert "Здесь только начало письма" in card
    assert "не прошли проверку файлы: Фото 9.jpg, Фото 10.jpg" in card
    assert received_files(cluster)[0].decode("utf-8-sig") == email_text(long_email).strip()


async def test_email_cannot_vote_or_run_commands(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await add_voters(cluster, 2)
    await link_email(cluster, 502)
    await absentee.send_vote(cluster)
    called = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    await cluster.says(502, "/organisation")
    for text in (ru("ballot-choice-for"), "/forget"):
        await inbox.deliver(make_reply(called, text))
    await poll_inbox(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    assert await cluster.rows("SELECT COUNT(*) FROM people WHERE erased_at > 0") == [(0,)]
    assert await cluster.rows("SELECT html FROM inbox_items ORDER BY id") == [
        (ru("ballot-choice-for"),),
        ("/forget",),
    ]
    assert "К голосованию: http" in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])


@pytest.mark.sqlite_only
async def test_unknown_sender_gets_one_reply_a_day_and_is_not_stored(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    for text in ("Хочу вступить", "Почему не отвечаете?"):
        await inbox.deliver(make_email(text, subject="Приз на evil.example", sender=STRANGER_EMAIL))
    await poll_inbox(cluster)
    [reply] = cluster.mail.emails_to(STRANGER_EMAIL)
    assert "Этот адрес нам незнаком" in email_text(reply)
    assert "evil.example" not in reply.as_string(), "a forged sender could relay the link"
    assert "https://cluster.example" in email_text(reply)
    assert b"nobody@" not in cluster.settings.database_path.read_bytes()
    cluster.clock.tick(days=1)
    await inbox.deliver(make_email("И всё-таки", sender=STRANGER_EMAIL))
    await poll_inbox(cluster)
    assert len(cluster.mail.emails_to(STRANGER_EMAIL)) == 2


async def test_daily_limit_of_unknown_senders_outlives_the_poller(
    cluster: EmailWorld, inbox: ImapInbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.framework.email_pace.UNLISTED_DAILY_LIMIT", parse_pace("1/day"))
    senders = [f"stranger{number}@example.org" for number in range(3)]
    for sender in senders:
        await inbox.deliver(make_email("Хочу вступить", sender=sender))
        await poll_inbox(cluster)
        cluster.clock.tick(hours=13)
    assert [len(cluster.mail.emails_to(sender)) for sender in senders] == [1, 0, 1]


async def test_reply_loop_with_an_autoresponder_ends(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await inbox.deliver(make_email("Вопрос"))
    for number in range(8):
        await poll_inbox(cluster)
        await inbox.deliver(make_email(f"Спасибо за письмо, ответим позже. {number}"))
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1


async def test_slow_loop_ends_at_the_daily_limit(
    cluster: EmailWorld, inbox: ImapInbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(services, "DAILY_ITEMS", 2)
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    for number in range(4):
        await receive(cluster, inbox, make_email(f"Ответим позже. {number}"))
    *receipts, refusal = map(email_text, cluster.mail.emails_to(ANNA_EMAIL))
    assert len(receipts) == 2
    assert "слишком много" in refusal
    assert await inbox.count_flagged() == 2


async def test_emailed_yes_is_filed_as_an_rsvp(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await call_meeting(cluster)
    await receive(cluster, inbox, make_reply(cluster.mail.emails_to(ANNA_EMAIL)[-1], "Буду"))
    await cluster.presses(ORGANISER, ru("rsvp-coming"))
    assert "Обещали быть 1 из 2" in await open_meeting(cluster)


async def test_automatic_replies_are_ignored(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = await announce_by_email(cluster)
    for header, value in {
        "Auto-Submitted": "auto-replied",
        "Precedence": "bulk",
        "X-Autoreply": "yes",
    }.items():
        auto_reply = make_reply(email, "Я в отпуске до 16 марта.")
        auto_reply[header] = value
        await inbox.deliver(auto_reply)
    auto_reply = make_reply(email, "Я в отпуске до 16 марта.")
    auto_reply.replace_header("Subject", "Автоответ: Собрание")
    await inbox.deliver(auto_reply)
    await poll_inbox(cluster)
    assert await inbox.count_unread() == 0
    assert await inbox.count_flagged() == 2, "neither bulk mail nor a subject proves an auto-reply"
    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(0,)]
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1


async def test_bounced_email_falls_back_to_telegram(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = await announce_by_email(cluster)
    await cluster.says(ANNA, "/menu")  # Telegram reaches her again
    assert ANNOUNCEMENT_TEXT not in cluster.screen(ANNA)
    await inbox.deliver(make_bounce(email, action="delayed", status="4.4.1"))
    await poll_inbox(cluster)
    assert ANNOUNCEMENT_TEXT not in cluster.screen(ANNA)
    await inbox.deliver(make_bounce(email))
    await inbox.deliver(make_bounce(email))
    await poll_inbox(cluster)
    assert sum(ANNOUNCEMENT_TEXT in message["text"] for message in cluster.messages(ANNA)) == 1
    unreachable_query = "SELECT channel FROM identities WHERE unreachable_since > 0"
    assert await cluster.rows(unreachable_query) == [("email",)]


async def test_a_bounce_counts_although_a_relay_has_replaced_the_message_id(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = await announce_by_email(cluster)
    await cluster.says(ANNA, "/menu")  # Telegram reaches her again
    relayed_headers = f"<0100018f@relay.example>\nReferences: {email['References']}"
    bounce = make_bounce(email).as_string().replace(email["Message-ID"], relayed_headers)
    await inbox.deliver(bounce.encode())
    await poll_inbox(cluster)
    assert ANNOUNCEMENT_TEXT in cluster.screen(ANNA)
    unreachable_query = "SELECT channel FROM identities WHERE unreachable_since > 0"
    assert await cluster.rows(unreachable_query) == [("email",)]


async def test_email_rejected_as_spam_falls_back_to_telegram(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA, is_only_channel=False)
    await inbox.deliver(make_email("Когда платить взнос?"))
    await poll_inbox(cluster)
    cluster.mail.rejected_recipients[ANNA_EMAIL] = "550 spam message rejected"
    await let_staff_hear(cluster)
    await answer_item(cluster, "До пятницы.")
    await cluster.settle()
    assert "До пятницы." in cluster.screen(ANNA)
    assert await cluster.rows("SELECT 1 FROM identities WHERE unreachable_since > 0") == []


async def test_full_mailbox_or_forged_bounce_leaves_the_address_reachable(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = await announce_by_email(cluster)
    await cluster.says(ANNA, "/menu")  # Telegram reaches her again
    forged = EmailMessage()
    forged["Message-ID"] = f"<{email['Message-ID'].split('.')[0][1:]}.{'0' * 20}@example.org>"
    await inbox.deliver(make_bounce(forged))
    await poll_inbox(cluster)
    assert ANNOUNCEMENT_TEXT not in cluster.screen(ANNA)
    await inbox.deliver(make_bounce(email, status="5.2.2"))
    await poll_inbox(cluster)
    assert ANNOUNCEMENT_TEXT in cluster.screen(ANNA)
    unreachable_query = "SELECT COUNT(*) FROM identities WHERE unreachable_since > 0"
    assert await cluster.rows(unreachable_query) == [(0,)]


async def test_organiser_answers_by_email_unless_it_may_be_forged(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await link_email(cluster, ORGANISER, ORGANISER_EMAIL)
    await receive(cluster, inbox, make_email("Когда платить взнос?"))
    reply = make_reply(cluster.mail.emails_to(ORGANISER_EMAIL)[-1], "До пятницы.")
    reply.replace_header("From", ORGANISER_EMAIL)
    await receive(cluster, inbox, forge(deepcopy(reply)))
    assert "не отправлен" in "".join(map(email_text, cluster.mail.emails_to(ORGANISER_EMAIL)))
    assert "До пятницы." not in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    await receive(cluster, inbox, with_file(reply, PDF))
    answer = email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert "До пятницы." in answer
    assert "Скан.pdf" in answer


async def test_bounce_about_another_address_leaves_this_one_reachable(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await link_email(cluster, ORGANISER, ORGANISER_EMAIL, is_only_channel=False)
    bounce = make_bounce(await announce_by_email(cluster)).as_string()
    await cluster.says(ANNA, "/menu")  # Telegram reaches her again
    await inbox.deliver(bounce.replace(ANNA_EMAIL, ORGANISER_EMAIL).encode())
    await poll_inbox(cluster)
    assert ANNOUNCEMENT_TEXT not in cluster.screen(ANNA)  # her own email has arrived
    assert await cluster.rows("SELECT 1 FROM identities WHERE unreachable_since > 0") == []


async def test_unverified_email_is_labelled_and_never_repeated_to_the_member(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    forged = forge(make_email("Платите на evil.example", subject="Приз на evil.example"))
    forged.replace_header("Message-ID", "<1@evil.example>")
    forged["Reply-To"] = STRANGER_EMAIL
    assert "Отправитель не подтверждён" in await receive(cluster, inbox, forged)
    assert "не подтверждено" in await open_inbox(cluster)
    await cluster.presses(ORGANISER, "Платите")
    await answer_item(cluster, "Это вы писали?")
    assert cluster.mail.emails_to(STRANGER_EMAIL) == []
    emails = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Это вы писали?" in email_text(emails[-1])
    shown = [f"{email.items()} {email_text(email)}" for email in emails]
    await cluster.says(ANNA, "/mydata")
    assert "evil" not in f"{shown} {cluster.messages(ANNA)} {last_file(cluster, ANNA)}"


async def test_unverified_emails_use_up_nothing_of_the_members(
    cluster: EmailWorld, inbox: ImapInbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(file_quota, "DAILY_BYTES", 100)
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await inbox.deliver(make_bounce(await announce_by_email(cluster)))
    await poll_inbox(cluster)
    receiver = build_email_receiver(cluster.app, cluster.app.mailer, cluster.clock.now)
    for number in range(8):
        forged = forge(with_file(make_email("Подделка"), PDF.ljust(100, bytes([number]))))
        await receiver.receive(parser.parse_email(bytes(forged)))
        cluster.clock.tick(minutes=3)
    assert len(cluster.app.file_store.contents.list_digests()) == 5, "refused emails store nothing"
    assert (ANNA_EMAIL,) in await cluster.rows(
        "SELECT address FROM identities WHERE unreachable_since > 0"
    )
    for number in range(5):
        email = with_file(make_email("Вопрос"), PDF.ljust(50, bytes([number])))
        await receive(cluster, inbox, email)
    counts = "SELECT is_unverified, COUNT(*) FROM {} GROUP BY 1"
    assert await cluster.rows(counts.format("inbox_items")) == [(0, 5), (1, 5)]
    assert await cluster.rows(counts.format("files")) == [(0, 2), (1, 5)]
    assert "не прошли проверку файлы: Скан.pdf" in cluster.screen(ORGANISER)


async def test_unreadable_emails_are_flagged_and_reported_and_later_mail_arrives(
    cluster: EmailWorld, inbox: ImapInbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(parser, "MAX_EMAIL_BYTES", 20_000)
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await inbox.deliver(make_nested_email(mime_parts.MAX_PARTS + 1))
    await inbox.deliver(with_file(make_email("Большое"), bytes(20_000)))
    await inbox.deliver(make_email("", subject=ru("rsvp-coming")))
    await poll_inbox(cluster)
    assert (await inbox.count_unread(), await inbox.count_flagged()) == (0, 2)
    assert str(cluster.messages(ORGANISER)).count("Не удалось передать входящее письмо") == 1
    assert await cluster.rows("SELECT html FROM inbox_items") == [(ru("rsvp-coming"),)]


@pytest.mark.sqlite_only
async def test_file_that_could_not_be_saved_is_saved_when_the_email_is_read_again(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    obstacle = cluster.settings.data_dir / "files"
    obstacle.touch()
    await inbox.deliver(with_file(make_email("🙂" * 2400), PDF))
    await poll_inbox(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(0,)]
    obstacle.unlink()
    await poll_inbox(cluster)
    assert await cluster.rows("SELECT name FROM files") == [("Скан.pdf",)]
    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(1,)]


async def test_disguised_attachment_is_rejected_and_the_sender_is_told(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    email = make_email("Высылаю документы.")
    for name, content in (("Счёт.pdf", b"MZ %PDF"), ("Устав.pdf", PDF)):
        email.add_attachment(content, maintype="application", subtype="pdf", filename=name)
    await inbox.deliver(email)
    await poll_inbox(cluster)
    assert await cluster.rows("SELECT name FROM files") == [("Устав.pdf",)]
    assert "Не переданы файлы: Счёт." in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])


async def test_forgeries_cannot_make_an_unverified_members_email_disappear(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    for number in range(7):
        email = forge(make_email(f"Вопрос {number}"))
        email.replace_header("Message-ID", "<guessed@example.org>")
        await inbox.deliver(email)
        cluster.clock.tick(minutes=3)
        await poll_inbox(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM inbox_items") == [(5,)]
    assert await inbox.count_flagged() == 2
    assert str(cluster.messages(ORGANISER)).count("Не удалось передать входящее письмо") == 1


async def test_reply_to_a_receipt_loses_the_quotation(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await announce_by_email(cluster)
    for text in ("Буду", "Вдвоём"):
        await receive(cluster, inbox, make_reply(cluster.mail.emails_to(ANNA_EMAIL)[-1], text))
    assert await cluster.rows("SELECT html FROM inbox_items") == [("Буду",), ("Вдвоём",)]
    assert "Объявление" in cluster.screen(ORGANISER).partition("В ответ на:")[0]


@pytest.mark.parametrize("way", ["reply", "forward", "absence"])
async def test_sign_in_code_that_comes_back_stops_working(
    cluster: EmailWorld, inbox: ImapInbox, way: str
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    browser = WebSite(cluster).new_client()
    await browser.asks_for_code(ANNA_EMAIL)
    original = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    emails = {
        "reply": make_reply(original, "Я это не запрашивала"),
        "forward": make_email(email_text(original), sender=STRANGER_EMAIL),
        "absence": make_email("Я в отпуске", subject="Автоответ"),
    }
    await inbox.deliver(emails[way])
    await poll_inbox(cluster)
    await browser.types_code(find_emailed_code(email_text(original)))
    assert browser.url.startswith("/login") is (way != "absence")


@pytest.mark.parametrize("place", ["text", "subject"])
async def test_sign_in_code_typed_in_groups_is_cancelled_and_hidden(
    cluster: EmailWorld, inbox: ImapInbox, place: str
) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    browser = WebSite(cluster).new_client()
    await browser.asks_for_code(ANNA_EMAIL)
    code = find_emailed_code(email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1]))
    parts = {"text": "Что это?", "subject": "Вопрос", place: f"Мне пришло {code[:4]} {code[4:]}"}
    await inbox.deliver(make_email(parts["text"], subject=parts["subject"]))
    await poll_inbox(cluster)
    stored = str(await cluster.rows("SELECT html, email_subject FROM inbox_items"))
    assert "Мне пришло …" in stored
    await browser.types_code(code)
    assert browser.url.startswith("/login")


async def test_strangers_attachment_is_left_out_and_both_sides_are_told(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await register_organisers(cluster)
    await start_and_consent(cluster, ANNA)
    await link_email(cluster, ANNA)
    notice = await receive(cluster, inbox, with_file(make_email("Вопрос"), PDF))
    assert "Скан.pdf. Они остались в почтовом ящике" in notice
    assert "только от участников" in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert await cluster.rows("SELECT 1 FROM files") == []


async def test_emails_in_a_row_are_an_item_each(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    for subject in ("Счёт за март", "Акт сверки"):
        email = make_email(f"Пришлите, пожалуйста ({len(subject)}).")
        email.replace_header("Subject", subject)
        await inbox.deliver(email)
        await poll_inbox(cluster)
    subjects = await cluster.rows("SELECT email_subject FROM inbox_items ORDER BY id")
    assert subjects == [("Счёт за март",), ("Акт сверки",)]


async def test_staff_are_told_who_gets_their_reply(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await set_up_audience(cluster)
    await link_email(cluster, ANNA)
    await link_email(cluster, ORGANISER, ORGANISER_EMAIL)

    await receive(cluster, inbox, make_email("Когда собрание?"))

    notice = email_text(cluster.mail.emails_to(ORGANISER_EMAIL)[-1])
    assert ru("inbox-reply-goes-to-sender") in notice
    assert ru("email-footer-reply") not in notice
