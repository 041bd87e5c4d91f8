"""Two spellings of one mailbox are one person's, and mail goes to the one on the card."""

from __future__ import annotations

import hmac
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps.emails import EmailWorld, make_email, open_email_world
from tests.support.steps.incoming_email import deliver
from tests.support.steps.people import list_by_email, register_organisers
from tests.support.web_client import WebSite, find_emailed_code

NAME = "Орлова Вера Павловна"
EMAILS_QUERY = "SELECT address, is_stopped FROM identities WHERE channel = 'email' ORDER BY id"
every_pair = pytest.mark.parametrize(
    ("listed", "typed"),
    [
        ("vera.orlova@yandex.ru", "vera-orlova@ya.ru"),
        ("vera.orlova@gmail.com", "veraorlova@googlemail.com"),
        ("vera+cluster@gmail.com", "ve.ra@gmail.com"),
        ("vera@me.com", "vera@icloud.com"),
    ],
)


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await register_organisers(world)
        yield world


@every_pair
async def test_reply_sign_in_and_listing_find_the_same_person(
    cluster: EmailWorld, inbox: ImapInbox, listed: str, typed: str
) -> None:
    await list_by_email(cluster, NAME, listed)
    await list_by_email(cluster, NAME, typed, organisation="АО «Луч»")
    await deliver(cluster, inbox, make_email("Когда взнос?", sender=typed))
    assert await cluster.rows("SELECT html FROM inbox_items") == [("Когда взнос?",)]

    browser = WebSite(cluster).new_client()
    assert listed not in await browser.asks_for_code(typed)
    await browser.enters_code(listed)
    await browser.presses(ru("consent-agree"))
    assert NAME in await browser.opens("/account")

    await start_and_consent(cluster, users.APPLICANT)
    await cluster.presses(users.APPLICANT, ru("newcomer-sign-in"))
    assert listed not in await cluster.says(users.APPLICANT, typed)
    code = find_emailed_code(browser.site.latest_text(listed))
    assert "ООО «Почтовое» и ещё 1" in await cluster.says(users.APPLICANT, code)

    assert cluster.mail.emails_to(typed) == []
    assert await cluster.rows(EMAILS_QUERY) == [(listed, 0)]


@every_pair
async def test_stop_holds_for_another_spelling_until_its_code_is_entered(
    cluster: EmailWorld, listed: str, typed: str
) -> None:
    now = cluster.clock.now()
    await cluster.app.database.transaction(lambda store: store.email_stops.add(typed, now))
    await list_by_email(cluster, NAME, listed)
    assert await cluster.rows(EMAILS_QUERY) == [(listed, 1)]
    await WebSite(cluster).new_client().logs_in(listed)
    assert await cluster.rows(EMAILS_QUERY) == [(listed, 0)]
    assert await cluster.rows("SELECT 1 FROM email_stops") == []


@pytest.mark.parametrize("listed", ["vera-o@ya.ru", "vera.o@yandex.ru", "vera-o@yandex.com"])
async def test_stop_that_was_hashed_as_written_still_holds(
    cluster: EmailWorld, listed: str
) -> None:
    old_hash = hmac.new(b"key", b"vera-o@ya.ru", "sha256").hexdigest()
    await cluster.execute("INSERT INTO email_stop_key VALUES (1, 'key')")
    await cluster.execute("INSERT INTO email_stops VALUES (:hash, 1)", hash=old_hash)
    await list_by_email(cluster, NAME, listed)
    assert await cluster.rows(EMAILS_QUERY) == [(listed, 1)]
