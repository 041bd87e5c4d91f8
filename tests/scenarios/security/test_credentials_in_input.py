"""Codes and secret links reach nobody else, and a server that quotes a code does not cancel it."""

from __future__ import annotations

from collections.abc import AsyncIterator
from email.message import EmailMessage
from io import BytesIO
from pathlib import Path
from urllib.parse import quote
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from pydantic import SecretStr

from bot.channels.web import login
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps.accounts import website_link
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_email,
    open_email_world,
)
from tests.support.steps.inbox import SEND, let_staff_hear, reply_to_newest, write_to_organisers
from tests.support.steps.incoming_email import deliver, make_bounce, received_files
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import (
    admit_organisation,
    list_by_email,
    open_person,
    register_organisers,
)
from tests.support.steps.records import announce, wait
from tests.support.web_client import WebClient, WebSite, find_emailed_code, telegram_user_browser

ANNA = users.APPLICANT


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await register_organisers(world)
        await admit_organisation(world, users.participant(2), person=ANNA)
        await link_email(world, ANNA)
        yield world


async def ask_for_code(world: EmailWorld) -> tuple[WebClient, EmailMessage, str]:
    browser = WebSite(world).new_client()
    await browser.asks_for_code(ANNA_EMAIL)
    email = world.mail.emails_to(ANNA_EMAIL)[-1]
    return browser, email, find_emailed_code(email_text(email))


async def read_inbox(world: EmailWorld) -> str:
    return str(await world.rows("SELECT html, email_subject FROM inbox_items"))


async def test_pasted_links_and_codes_do_not_reach_the_inbox(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await list_by_email(cluster, "Ким Олег", None, organisation="АО «Луч»")
    invitation = await open_person(cluster, "АО «Луч»", "Ким Олег", ru("invitation-button"))
    invitation_code = extract_invitation_code(invitation)
    link = await website_link(cluster, ANNA)
    token = link.rpartition("/")[2]
    _browser, _email, code = await ask_for_code(cluster)

    await write_to_organisers(cluster, ANNA, f"Не открывается {link}, а ещё {invitation}")
    await write_to_organisers(cluster, ANNA, f"Ввожу {code}, пробую {token} и {invitation_code}")
    cluster.telegram.send_file(
        ANNA, "a.pdf", b"%PDF", mime="application/pdf", caption=f"Подпись {quote(link, safe='')}"
    )
    await cluster.settle()
    email = make_email("Ссылка")
    email.add_alternative(f'<a href="{link}">Ссылка</a>', subtype="html")
    await deliver(cluster, inbox, email)

    stored = await read_inbox(cluster)
    for words in ("Не открывается", "Ввожу …", "Подпись", "Ссылка"):
        assert words in stored
    for secret in (token, invitation_code, code):
        assert secret not in stored


def zipped(name: str, text: str) -> bytes:
    file = BytesIO()
    with ZipFile(file, "w", ZIP_DEFLATED) as archive:
        archive.writestr(name, text)
    return file.getvalue()


@pytest.mark.parametrize("kind", ["text", "digits", "eml", "encoded email", "email", "docx"])
async def test_attached_code_is_cancelled_and_not_passed_on(
    cluster: EmailWorld, inbox: ImapInbox, kind: str
) -> None:
    browser, original, code = await ask_for_code(cluster)
    email = make_email("Что это?")
    files = {
        "text": ("a.txt", email_text(original).encode("cp1251", "ignore")),
        "digits": ("a.txt", code.encode()),
        "eml": ("a.eml", bytes(original)),
        "docx": ("a.docx", zipped("word/document.xml", f"<w:t>{email_text(original)}</w:t>")),
    }
    if kind == "email":
        email.add_attachment(original, filename="a.eml")
    elif kind == "encoded email":
        email.add_attachment(bytes(original), "message", "rfc822", filename="a.eml")
    else:
        name, content = files[kind]
        email.add_attachment(content, "application", "octet-stream", filename=name)
    email.add_attachment(b"%PDF", "application", "pdf", filename="b.pdf")

    await deliver(cluster, inbox, email)
    await let_staff_hear(cluster)

    assert received_files(cluster) == [b"%PDF"]
    assert code not in await read_inbox(cluster)
    assert ru("code-expired") in await browser.types_code(code)


async def test_text_file_with_a_link_is_refused_in_the_chat_and_on_the_website(
    cluster: EmailWorld,
) -> None:
    content = (await website_link(cluster, ANNA)).encode()
    refusal = ru("file-has-credentials", name="a.txt")
    await write_to_organisers(cluster, ANNA, "Вот файл")
    cluster.telegram.send_file(ANNA, "a.txt", content, mime="text/plain")
    await cluster.settle()
    await let_staff_hear(cluster)
    assert refusal in str(cluster.messages(ANNA))
    assert received_files(cluster) == []

    anna = await WebSite(cluster).new_client().logs_in(ANNA_EMAIL)
    await anna.opens("/people/1")
    await anna.presses(ru("record-edit"))
    assert refusal in await anna.attaches("a.txt", content=content, listing_power="yes")


@pytest.mark.parametrize(
    ("final", "action", "status", "is_valid"),
    [
        ("gone@example.org", "failed", "5.1.1", True),
        ("full@example.org", "failed", "5.2.2", True),
        (ANNA_EMAIL, "delayed", "4.4.1", True),
        (ANNA_EMAIL, "failed", "5.1.1", False),
    ],
)
async def test_report_cancels_only_the_code_that_did_not_arrive(
    cluster: EmailWorld, inbox: ImapInbox, final: str, action: str, status: str, is_valid: bool
) -> None:
    await announce(cluster)
    notice = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    browser, original, code = await ask_for_code(cluster)
    for returned in (notice, original):
        report = make_bounce(returned, action=action, status=status).as_string()
        report = report.replace(
            f"Final-Recipient: rfc822; {ANNA_EMAIL}",
            f"Original-Recipient: rfc822; {ANNA_EMAIL}\nFinal-Recipient: rfc822; {final}",
        )
        report = report.replace("Subject: something", f"Subject: One-time code: {code}")
        await deliver(cluster, inbox, report.encode())

    closed = await cluster.rows(
        "SELECT 1 FROM identities WHERE channel = 'email' AND unreachable_since > 0"
    )
    assert (not closed) is is_valid
    assert (ru("page-logout") in await browser.types_code(code)) is is_valid


async def test_bounce_of_a_forwarded_copy_changes_nothing(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await announce(cluster)
    report = make_bounce(cluster.mail.emails_to(ANNA_EMAIL)[-1]).as_string()
    report = report.replace("Action:", "X-Actual-Recipient: rfc822; gone@example.org\nAction:")
    before = await cluster.rows("SELECT * FROM outbox ORDER BY id")
    await deliver(cluster, inbox, report.encode())
    assert await cluster.rows("SELECT * FROM outbox ORDER BY id") == before


async def test_word_file_is_searched_in_the_chat_as_in_an_email(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    secret = zipped("word/document.xml", await website_link(cluster, ANNA))
    honest = zipped("word/document.xml", "https://t.me/expo_bot?start=zdravookhranenie_2026a")
    await write_to_organisers(cluster, ANNA, "Вот файлы")
    email = make_email("Файлы")
    for name, content in {"a.docx": secret, "b.docx": honest}.items():
        cluster.telegram.send_file(ANNA, name, content, mime="application/octet-stream")
        await cluster.settle()
        email.add_attachment(content, "application", "octet-stream", filename=name)
    await let_staff_hear(cluster)
    await deliver(cluster, inbox, email)
    await let_staff_hear(cluster)

    assert set(received_files(cluster)) == {honest}
    assert ru("file-has-credentials", name="a.docx") in str(cluster.messages(ANNA))
    assert ru("file-not-sent", name="a.docx") not in str(cluster.messages(ANNA))


async def make_invitation(world: EmailWorld) -> str:
    await list_by_email(world, "Ким Олег", None, organisation="АО «Луч»")
    text = await open_person(world, "АО «Луч»", "Ким Олег", ru("invitation-button"))
    return f"https://t.me/veche_bot?start={extract_invitation_code(text)}"


@pytest.mark.parametrize("way", ["form", "reply", "website"])
async def test_staff_answer_carries_an_invitation_to_a_chat(cluster: EmailWorld, way: str) -> None:
    link = await make_invitation(cluster)
    await start_and_consent(cluster, users.STRANGER)
    await write_to_organisers(cluster, users.STRANGER, "Код не приходит, пришлите приглашение")
    await let_staff_hear(cluster)
    if way == "form":
        await cluster.presses(users.ORGANISER, ru("inbox-answer"))
        await cluster.says(users.ORGANISER, link)
        await cluster.presses(users.ORGANISER, ru("form-send-inbox_answer"))
    elif way == "reply":
        await reply_to_newest(cluster, users.ORGANISER, link)
    else:
        browser = await telegram_user_browser(cluster, users.ORGANISER)
        await browser.opens("/inbox/1")
        await browser.presses(ru("inbox-answer"))
        await browser.fills(inbox_answer_text=link)
        await browser.presses(ru("form-send-inbox_answer"))
    await wait(cluster, minutes=1)
    assert link in cluster.screen(users.STRANGER)


async def test_invitation_in_an_emailed_answer_is_refused(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    link = await make_invitation(cluster)
    await deliver(cluster, inbox, make_email("Пришлите приглашение для коллеги"))
    await let_staff_hear(cluster)
    assert ru("inbox-invitation-by-email") in await reply_to_newest(cluster, users.ORGANISER, link)
    assert not await cluster.rows("SELECT 1 FROM inbox_answers")


async def test_email_reserve_leaves_the_invitation_out(cluster: EmailWorld) -> None:
    link = await make_invitation(cluster)
    await write_to_organisers(cluster, ANNA, "Пришлите приглашение для коллеги")
    await let_staff_hear(cluster)
    notice_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.say(users.ORGANISER, f"Вот оно: {link}", reply_to=notice_id)
    cluster.telegram.block(ANNA)  # after the answer is taken, and before it is delivered
    await cluster.settle()
    await wait(cluster, minutes=1)
    text = email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert ru("invitation-not-emailed") in text
    assert link[-22:] not in text


async def test_staff_are_told_that_an_announcement_loses_an_invitation(cluster: EmailWorld) -> None:
    link = await make_invitation(cluster)
    await cluster.says(users.ORGANISER, "/announce")
    shown = await cluster.says(users.ORGANISER, f"Подключайтесь: {link}")
    assert ru("invitation-cut") in shown
    assert link[-22:] not in shown


async def test_website_says_that_a_text_loses_an_invitation(cluster: EmailWorld) -> None:
    link = await make_invitation(cluster)
    browser = await telegram_user_browser(cluster, users.ORGANISER)
    await browser.opens("/announcements")
    await browser.presses(ru("announcement-new"))
    assert ru("invitation-cut") in await browser.fills(announcement_text=link)


@pytest.mark.parametrize("way", ["forwarded", "pasted", "forwarded before consent"])
async def test_newcomer_is_shown_an_invitation_inside_a_message(
    cluster: EmailWorld, way: str
) -> None:
    text = f"Ваше приглашение: {await make_invitation(cluster)}"
    if way == "forwarded before consent":
        await cluster.says(users.STRANGER, "/start")
    else:
        await start_and_consent(cluster, users.STRANGER)
    if way == "pasted":
        cluster.telegram.say(users.STRANGER, text)
    else:
        cluster.telegram.forward(users.STRANGER, text, author="Секретарь")
    await cluster.settle()
    if way == "forwarded before consent":
        await cluster.presses(users.STRANGER, ru("consent-agree"))
    assert "АО «Луч»" in await cluster.presses(users.STRANGER, ru("invitation-take"))


@pytest.mark.parametrize(
    "text", ["код {}{}", "Пришёл код {} {}, куда вводить?", "код {}–{} неверен"]
)
async def test_sender_is_told_that_a_code_was_cancelled(cluster: EmailWorld, text: str) -> None:
    _browser, _email, code = await ask_for_code(cluster)
    assert ru("code-cancelled") in await cluster.says(ANNA, text.format(code[:4], code[4:]))
    assert code[4:] not in await read_inbox(cluster)


async def test_code_of_the_website_survives_being_sent_alone(cluster: EmailWorld) -> None:
    browser, _email, code = await ask_for_code(cluster)
    assert ru("code-not-asked-here") in await cluster.says(ANNA, f"{code[:4]} {code[4:]}")
    assert ru("code-not-asked-here") in await cluster.says(ANNA, "3365-6744")
    assert ru("page-logout") in await browser.types_code(code)


async def ask_for_code_in_chat(world: EmailWorld) -> str:
    await world.says(ANNA, "/menu")
    await world.presses(
        ANNA, ru("menu-preferences"), ru("menu-account"), ru("account-change-email")
    )
    await world.says(ANNA, "new@example.org")
    return find_emailed_code(email_text(world.mail.emails_to("new@example.org")[-1]))


@pytest.mark.parametrize(
    "text",
    [
        "На new@example.org пришёл код {}, куда его вводить?",
        "Пишу с a12345678@example.org, код {}",
        "Бюджет 15 000 000, а код {}",
    ],
)
async def test_awaited_code_in_a_sentence_is_not_stored(cluster: EmailWorld, text: str) -> None:
    code = await ask_for_code_in_chat(cluster)
    await write_to_organisers(cluster, ANNA, text.format(code))
    assert code not in await read_inbox(cluster)


@pytest.mark.parametrize("number", ["15 000 000", "10 000 000 ₽", "2026-03-18", "2025-2026"])
async def test_ordinary_number_is_a_message(cluster: EmailWorld, number: str) -> None:
    await cluster.says(ANNA, number)
    assert SEND in cluster.labels(ANNA)

    code = await ask_for_code_in_chat(cluster)
    await write_to_organisers(cluster, ANNA, f"Наш план: {number}, прошу учесть")
    assert f"Наш план: {number}" in await read_inbox(cluster)
    shown = await cluster.says(ANNA, f"вот {code[:2]} {code[2:5]} {code[5:]}")
    assert ru("account-email-added", email="new@example.org") in shown


async def test_guess_in_a_sentence_costs_an_attempt(cluster: EmailWorld) -> None:
    await ask_for_code_in_chat(cluster)
    assert ru("code-wrong", left=4) in await cluster.says(ANNA, "мой код 0000 0000")
    await write_to_organisers(cluster, ANNA, "Может быть, это 00000001")
    assert ru("code-wrong", left=2) in await cluster.says(ANNA, "00000002")


async def test_neither_listing_nor_proving_an_address_lifts_the_limit_of_a_network(
    cluster: EmailWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(login, "EMAILS_PER_NETWORK", 1)
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation="АО «Луч»")
    await wait(cluster, minutes=15)
    site = WebSite(cluster)
    to_listed = len(cluster.mail.emails_to("kim@example.org"))
    to_proved = len(cluster.mail.emails_to(ANNA_EMAIL))
    for _ in range(5):
        for email in ("kim@example.org", ANNA_EMAIL):
            await site.new_client().asks_for_code(email)
        cluster.clock.tick(minutes=10)
    assert len(cluster.mail.emails_to("kim@example.org")) == to_listed + 1 + 2
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == to_proved + 2
