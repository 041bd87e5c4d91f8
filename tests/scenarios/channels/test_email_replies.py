"""Whoever replies «Буду очно» or «За» to a letter is told that it does not count, and what does."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app import build_mailbox_poller
from tests.support.imap_server import TestMailbox, mailbox
from tests.support.steps import ballots, meetings
from tests.support.steps.emails import (
    ANNA_AT,
    Posted,
    cluster_with_mail,
    reply_to,
    text_of,
    write_to,
)

MAKER = meetings.PEOPLE[meetings.MAKER]


@pytest.fixture
async def box() -> AsyncIterator[TestMailbox]:
    async with mailbox() as opened:
        yield opened


@pytest.fixture
async def cluster(tmp_path: Path, box: TestMailbox) -> AsyncIterator[Posted]:
    async with cluster_with_mail(tmp_path, mailbox_url=SecretStr(box.url)) as world:
        yield world


async def answered(cluster: Posted, box: TestMailbox, text: str) -> str:
    """Reply to the latest letter, and return what comes back."""
    await box.put(reply_to(cluster.mail.letters_to(ANNA_AT)[-1], text))
    reader = build_mailbox_poller(cluster.app, cluster.clock.now)
    assert reader
    await reader.poll_once()
    await cluster.settle()
    return text_of(cluster.mail.letters_to(ANNA_AT)[-1])


async def test_a_reply_and_a_vote_in_words_bring_the_links_that_count(
    cluster: Posted, box: TestMailbox
) -> None:
    await meetings.gather(cluster)
    await write_to(cluster, MAKER)
    await meetings.call(cluster)
    told = await answered(cluster, box, "Буду очно\n\nС уважением,\nАнна")
    assert f"Ответ на приглашение ещё не записан. {meetings.TITLE}" in told
    assert "\nБуду очно: https://cluster.example/p/" in told
    await ballots.call(cluster)
    told = await answered(cluster, box, "За.\n\nАнна Демидова")
    assert "Голос не принят" in told
    assert ballots.TITLE in told
    assert "\nЗа: https://cluster.example/p/" in told
    assert "передано организаторам" in told
