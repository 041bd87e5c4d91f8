"""Rules of the one list of the silent: how often they are reminded."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from bot.people.non_responders.rules import MANUAL_REMINDER_COOLDOWN, check_can_remind
from bot.refusal import Refusal

NOON = datetime(2026, 3, 2, 12, tzinfo=UTC)


def test_an_hour_lies_between_two_reminders():
    check_can_remind(2, None, NOON)
    check_can_remind(2, NOON, NOON + MANUAL_REMINDER_COOLDOWN)
    with pytest.raises(Refusal) as refused:
        check_can_remind(2, NOON, NOON + MANUAL_REMINDER_COOLDOWN - timedelta(seconds=1))
    assert refused.value.details == {"at": NOON, "next": NOON + MANUAL_REMINDER_COOLDOWN}


def test_a_reminder_to_nobody_is_none():
    with pytest.raises(Refusal, match="nobody-to-remind"):
        check_can_remind(0, None, NOON)
