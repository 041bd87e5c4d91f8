"""Email replies record nothing by themselves: they reach the inbox, where staff file them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.inbox import let_staff_hear
from tests.support.steps.incoming_email import deliver

MAKER = meetings.REPRESENTATIVES[meetings.MANUFACTURER]


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        yield world


async def reply_to_latest(cluster: EmailWorld, inbox: ImapInbox, text: str) -> str:
    """Reply to the latest email and return the text of the bot's response."""
    await deliver(cluster, inbox, make_reply(cluster.mail.emails_to(ANNA_EMAIL)[-1], text))
    return email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])


async def test_typed_vote_in_a_deleted_ballot_reaches_the_organisers(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, MAKER)
    await absentee.send_vote(cluster)
    invitation = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    await cluster.presses(users.ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    await deliver(cluster, inbox, make_reply(invitation, "За.\n\nПришлите проект"))
    assert "Пришлите проект" in await let_staff_hear(cluster)


async def test_typed_rsvp_is_filed_by_staff_and_a_typed_vote_is_answered_with_a_link(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await meetings.set_up_members(cluster)
    await link_email(cluster, MAKER)
    await meetings.call_meeting(cluster)
    response = await reply_to_latest(cluster, inbox, "Буду очно\n\nС уважением,\nАнна")
    assert ru("email-inbox-receipt") in response
    assert await cluster.rows("SELECT COUNT(answered_at) FROM responses") == [(0,)]
    assert meetings.TITLE in await let_staff_hear(cluster)
    await cluster.presses(users.ORGANISER, ru("rsvp-coming"))
    assert await cluster.rows("SELECT COUNT(answered_at) FROM responses") == [(1,)]

    await absentee.send_vote(cluster)
    response = await reply_to_latest(cluster, inbox, "За.\n\nАнна Демидова")
    assert "Это не голос" in response
    assert "\nК голосованию: https://cluster.example/e/" in response
    assert ru("email-inbox-receipt") in response
    assert absentee.QUESTION in await let_staff_hear(cluster)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
