"""Fixtures for scenario tests."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from tests.support.imap_server import ImapInbox, serve_imap


@pytest.fixture
async def inbox() -> AsyncIterator[ImapInbox]:
    async with serve_imap() as opened:
        yield opened
