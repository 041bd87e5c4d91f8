"""Limits on reminding non-responders."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from bot.people.non_responders.rules import MANUAL_REMINDER_COOLDOWN, check_can_remind
from bot.refusal import Refusal

NOON = datetime(2026, 3, 2, 12, tzinfo=UTC)


def test_reminders_are_limited_to_one_per_hour():
    check_can_remind(2, None, NOON)
    check_can_remind(2, NOON, NOON + MANUAL_REMINDER_COOLDOWN)
    with pytest.raises(Refusal) as exc_info:
        check_can_remind(2, NOON, NOON + MANUAL_REMINDER_COOLDOWN - timedelta(seconds=1))
    assert exc_info.value.details == {"at": NOON, "next": NOON + MANUAL_REMINDER_COOLDOWN}


def test_reminder_without_recipients_is_refused():
    with pytest.raises(Refusal, match="nobody-to-remind"):
        check_can_remind(0, None, NOON)
