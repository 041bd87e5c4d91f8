"""States in which an announcement can be edited."""

from __future__ import annotations

import pytest

from bot.announcements.overview.rules import check_is_draft
from bot.refusal import Refusal
from tests.support.samples.announcements import COMPOSED, SCHEDULED, SENT, WITHDRAWN


def test_scheduled_or_sent_announcement_cannot_be_edited():
    check_is_draft(COMPOSED)
    with pytest.raises(Refusal, match="is-planned"):
        check_is_draft(SCHEDULED)
    for announcement in (SENT, WITHDRAWN):
        with pytest.raises(Refusal, match="already-sent"):
            check_is_draft(announcement)
