"""What people answer to a letter reaches the organisers, and theirs comes back in its thread."""

from __future__ import annotations

from collections.abc import AsyncIterator
from email import message_from_string, policy
from email.message import EmailMessage
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app import build_mailbox_poller
from tests.support.imap_server import TestMailbox, mailbox
from tests.support.steps import ballots
from tests.support.steps.announcements import ANNA, BOSS, NEWS, address, gather
from tests.support.steps.emails import (
    ANNA_AT,
    Posted,
    cluster_with_mail,
    letter_of,
    reply_to,
    text_of,
    write_to,
)

STRANGER = "nobody@example.org"
BOSS_AT = "boss@example.org"
PDF = b"%PDF-1.7 power"
RETURNED = """\
From: MAILER-DAEMON@mail.example.org
To: cluster@example.org
Subject: Undelivered Mail Returned to Sender
Content-Type: multipart/report; report-type=delivery-status; boundary="b"
MIME-Version: 1.0

--b
Content-Type: text/plain

I could not deliver your letter.
--b
Content-Type: message/delivery-status

Reporting-MTA: dns; mail.example.org

Final-Recipient: rfc822; {to}
Action: {action}
Status: {status}

--b
Content-Type: text/rfc822-headers

Subject: something
Message-ID: {name}

--b--
"""


@pytest.fixture
async def box() -> AsyncIterator[TestMailbox]:
    async with mailbox() as opened:
        yield opened


@pytest.fixture
async def cluster(tmp_path: Path, box: TestMailbox) -> AsyncIterator[Posted]:
    async with cluster_with_mail(tmp_path, mailbox_url=SecretStr(box.url)) as world:
        yield world


async def read(world: Posted) -> None:
    """Let the mailbox be read, and everything happen that follows."""
    reader = build_mailbox_poller(world.app, world.clock.now)
    assert reader
    await reader.poll_once()
    await world.settle()


async def told(world: Posted) -> EmailMessage:
    """Send an announcement and return the letter that Анна got."""
    await address(world)
    await world.presses(BOSS, "Отправить сейчас")
    return world.mail.letters_to(ANNA_AT)[-1]


async def test_an_answer_reaches_the_organisers_and_theirs_comes_back_in_its_thread(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    letter = await told(cluster)
    assert "Просто ответьте на это письмо" in text_of(letter)
    answer = reply_to(letter, "Можно ли прийти вдвоём?\n\nС уважением,\nАнна Демидова")
    answer.add_attachment(PDF, maintype="application", subtype="pdf", filename="Доверенность.pdf")
    await box.put(answer)
    await read(cluster)
    card = cluster.screen(BOSS)
    assert "Сообщение № 1 организаторам" in card
    assert "О чём: объявление № 1" in card
    assert "Пришло письмом." in card
    assert card.endswith("Можно ли прийти вдвоём?")
    await cluster.presses(BOSS, "1 файл")
    sent = cluster.messages(BOSS)[-1]["document"]["file_id"]
    assert cluster.telegram.find_file(sent).content == PDF
    receipt = cluster.mail.letters_to(ANNA_AT)[-1]
    assert "Сообщение № 1 передано организаторам" in text_of(receipt)
    assert receipt["In-Reply-To"] == answer["Message-ID"]

    await cluster.presses(BOSS, "К сообщению", "Ответить")
    await cluster.says(BOSS, "Можно, места есть.")
    answered = cluster.mail.letters_to(ANNA_AT)[-1]
    assert "Можно, места есть." in text_of(answered)
    assert answered["In-Reply-To"] == answer["Message-ID"]
    assert answered["Subject"] == f"Re: {letter['Subject']}"


async def test_a_letter_that_is_found_again_after_a_kill_changes_nothing(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA, is_preferred=False)
    await box.put(letter_of("Когда следующее собрание?"))
    await read(cluster)
    await box.leave_unread()
    await read(cluster)
    assert await box.unread() == 0
    assert await cluster.rows("SELECT COUNT(*) FROM inquiries") == [(1,)]
    cluster.clock.tick(minutes=1)
    await cluster.settle()
    assert len(cluster.mail.letters_to(ANNA_AT)) == 1
    await cluster.presses(BOSS, "Ответить")
    await cluster.says(BOSS, "В пятницу.")
    assert "В пятницу." in text_of(cluster.mail.letters_to(ANNA_AT)[-1])
    assert "В пятницу." not in cluster.screen(ANNA)


async def test_a_long_letter_with_many_files_arrives_whole(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    long = letter_of("Предлагаем добавить вопрос. " * 200)
    for number in range(11):
        about = {"maintype": "image", "subtype": "jpeg", "filename": f"Фото {number}.jpg"}
        long.add_attachment(b"\xff\xd8\xff", **about)
    await box.put(long)
    await read(cluster)
    card = cluster.screen(BOSS)
    assert "Предлагаем добавить вопрос." in card
    assert "Не поместились файлы: Фото 9.jpg, Фото 10.jpg" in card
    await cluster.presses(BOSS, "10 файлов")
    names = [m["document"] for m in cluster.messages(BOSS) if m.get("document")]
    first = cluster.telegram.find_file(names[0]["file_id"])
    assert first.name == "letter.txt"
    assert first.content.decode() == ("Предлагаем добавить вопрос. " * 200).strip()


async def test_a_letter_never_votes_and_fills_in_nothing(cluster: Posted, box: TestMailbox) -> None:
    await ballots.seat_voters(cluster, 2)
    await write_to(cluster, 502)
    await ballots.call(cluster)
    called = cluster.mail.letters_to(ANNA_AT)[-1]
    await cluster.says(502, "/organisation")
    for text in ("За", "/forget"):
        await box.put(reply_to(called, text))
    await read(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    assert await cluster.rows("SELECT COUNT(*) FROM people WHERE erased_at > 0") == [(0,)]
    assert await cluster.rows("SELECT text FROM inquiries") == [("За",), ("/forget",)]


async def test_a_stranger_is_told_once_a_day_how_to_come_in_and_leaves_no_trace(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    for text in ("Хочу вступить", "Почему не отвечаете?"):
        await box.put(letter_of(text, subject="Приз на evil.example", sender=STRANGER))
    await read(cluster)
    [answer] = cluster.mail.letters_to(STRANGER)
    assert "Этот адрес нам незнаком" in text_of(answer)
    assert "evil.example" not in answer.as_string(), "whoever forges senders reaches them with it"
    assert "https://cluster.example" in text_of(answer)
    assert b"nobody@" not in cluster.settings.database_path.read_bytes()
    cluster.clock.tick(days=1)
    await box.put(letter_of("И всё-таки", sender=STRANGER))
    await read(cluster)
    assert len(cluster.mail.letters_to(STRANGER)) == 2


async def test_a_program_that_answers_every_letter_finds_an_end(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    for number in range(8):
        await box.put(letter_of(f"Спасибо за письмо, ответим позже. {number}"))
    await read(cluster)
    *receipts, refusal = map(text_of, cluster.mail.letters_to(ANNA_AT))
    assert len(receipts) == 5
    assert "Без ответа уже 5 ваших сообщений" in refusal


async def test_what_a_program_answers_is_for_nobody(cluster: Posted, box: TestMailbox) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    letter = await told(cluster)
    for header, value in {
        "Auto-Submitted": "auto-replied",
        "Precedence": "bulk",
        "X-Autoreply": "yes",
    }.items():
        away = reply_to(letter, "Я в отпуске до 16 марта.")
        away[header] = value
        await box.put(away)
    away = reply_to(letter, "Я в отпуске до 16 марта.")
    away.replace_header("Subject", "Автоответ: Собрание")
    await box.put(away)
    await read(cluster)
    assert await box.unread() == 0
    assert await cluster.rows("SELECT COUNT(*) FROM inquiries") == [(0,)]
    assert len(cluster.mail.letters_to(ANNA_AT)) == 1


def back(letter: EmailMessage, *, action: str = "failed", status: str = "5.1.1") -> EmailMessage:
    about = {"to": ANNA_AT, "action": action, "status": status, "name": letter["Message-ID"]}
    return message_from_string(RETURNED.format(**about), policy=policy.default)


async def test_what_comes_back_goes_by_the_next_door(cluster: Posted, box: TestMailbox) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    letter = await told(cluster)
    assert NEWS not in cluster.screen(ANNA)
    await box.put(back(letter, action="delayed", status="4.4.1"))
    await read(cluster)
    assert NEWS not in cluster.screen(ANNA)
    await box.put(back(letter))
    await box.put(back(letter))
    await read(cluster)
    assert sum(NEWS in each["text"] for each in cluster.messages(ANNA)) == 1
    gone = "SELECT channel FROM identities WHERE unreachable_since > 0"
    assert await cluster.rows(gone) == [("email",)]


async def test_a_full_mailbox_is_not_gone_and_a_forged_report_closes_no_door(
    cluster: Posted, box: TestMailbox
) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    letter = await told(cluster)
    forged = EmailMessage()
    forged["Message-ID"] = f"<{letter['Message-ID'].split('.')[0][1:]}.{'0' * 20}@example.org>"
    await box.put(back(forged))
    await read(cluster)
    assert NEWS not in cluster.screen(ANNA)
    await box.put(back(letter, status="5.2.2"))
    await read(cluster)
    assert NEWS in cluster.screen(ANNA)
    gone = "SELECT COUNT(*) FROM identities WHERE unreachable_since > 0"
    assert await cluster.rows(gone) == [(0,)]


async def test_an_answer_by_letter_waits_until_its_organiser_has_pressed(
    cluster: Posted, box: TestMailbox
) -> None:
    """Anybody can write in an organiser's name, and quote what was forwarded to them."""
    await gather(cluster)
    await write_to(cluster, ANNA)
    await write_to(cluster, BOSS, BOSS_AT)
    await box.put(letter_of("Когда платить взнос?"))
    await read(cluster)
    card = cluster.mail.letters_to(BOSS_AT)[-1]
    answer = reply_to(card, "До пятницы.")
    answer.replace_header("From", BOSS_AT)
    await box.put(answer)
    await read(cluster)
    assert "До пятницы." not in text_of(cluster.mail.letters_to(ANNA_AT)[-1])
    asked = text_of(cluster.mail.letters_to(BOSS_AT)[-1])
    assert "Ваш ответ на сообщение № 1 ещё не отправлен" in asked
    await cluster.says(BOSS, "/desk")
    await cluster.presses(BOSS, "Продолжить", "Отправить ответ")
    assert "До пятницы." in text_of(cluster.mail.letters_to(ANNA_AT)[-1])


async def test_organisers_read_that_a_sender_is_doubtful(cluster: Posted, box: TestMailbox) -> None:
    await gather(cluster)
    await write_to(cluster, ANNA)
    forged = letter_of("Исключите нас из кластера")
    forged["Authentication-Results"] = "mx.example.org; spf=fail; dkim=none; dmarc=fail"
    await box.put(forged)
    await read(cluster)
    assert "Почтовый сервер не подтвердил" in cluster.screen(BOSS)
