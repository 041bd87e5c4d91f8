"""`check` tries the mail server and the mailbox, and says what to look at."""

from __future__ import annotations

from pathlib import Path

from pydantic import SecretStr

from bot.admin.checks import diagnose_email
from tests.support.imap_server import mailbox
from tests.support.smtp_server import SENDER, mail_server
from tests.support.world import settings_for


async def test_both_are_tried_and_nothing_is_sent(tmp_path: Path) -> None:
    async with mail_server() as mail, mailbox() as box:
        known = {"mail_url": SecretStr(mail.url), "mail_from": SENDER}
        settings = settings_for(tmp_path, **known, mailbox_url=SecretStr(box.url))
        server, answers = await diagnose_email(settings)
        assert (server.is_well, answers.is_well) == (True, True)
        assert answers.words == "opens; 0 unread"
        assert mail.took == []


async def test_what_is_out_of_reach_is_named(tmp_path: Path) -> None:
    nowhere = {"mail_url": SecretStr("smtp://127.0.0.1:9"), "mail_from": SENDER}
    settings = settings_for(tmp_path, **nowhere, mailbox_url=SecretStr("imap://a:b@127.0.0.1:9"))
    server, answers = await diagnose_email(settings)
    assert server.words.startswith("MAIL_URL: does not answer")
    assert answers.words.startswith("MAILBOX_URL: no way in")
    assert not server.is_well | answers.is_well


async def test_without_letters_there_is_nothing_to_try(tmp_path: Path) -> None:
    assert await diagnose_email(settings_for(tmp_path)) == []
