"""Which announcements can be acknowledged."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.announcements.delivery_status.rules import (
    DeliveryStatus,
    check_may_acknowledge,
    check_was_sent,
    classify_delivery,
    sender_or_all_staff,
)
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.people.staff.rules import Organiser
from bot.refusal import Refusal
from tests.support.samples.announcements import COMPOSED as ONE
from tests.support.samples.announcements import NOON
from tests.support.samples.announcements import SENT as UNASKED

SENT = replace(UNASKED, asks_acknowledgement=True)
WITHDRAWN = replace(SENT, state=AnnouncementState.WITHDRAWN, withdrawn_at=NOON)


def test_a_sent_announcement_can_be_acknowledged():
    check_may_acknowledge(SENT)


@pytest.mark.parametrize(
    ("announcement", "key"),
    [(UNASKED, "out-of-date"), (WITHDRAWN, "withdrawn")],
)
def test_acknowledging_is_refused(announcement: Announcement, key: str):
    with pytest.raises(Refusal) as refused:
        check_may_acknowledge(announcement)
    assert refused.value.key.endswith(key)


@pytest.mark.parametrize(
    ("state", "why", "maybe", "became"),
    [
        ("sent", "", 0, DeliveryStatus.DELIVERED),
        ("sent", "", 1, DeliveryStatus.MAYBE_DUPLICATED),
        ("ready", "", 1, DeliveryStatus.WAITING),
        ("sending", "", 0, DeliveryStatus.WAITING),
        ("cancelled", "", 0, DeliveryStatus.CANCELLED),
        ("failed", "blocked", 0, DeliveryStatus.BLOCKED),
        ("failed", "unreachable", 0, DeliveryStatus.BLOCKED),
        ("failed", "never started", 0, DeliveryStatus.NEVER_STARTED),
        ("failed", "payload", 0, DeliveryStatus.FAILED),
        ("quarantined", "deaths", 3, DeliveryStatus.FAILED),
    ],
)
def test_every_state_has_a_word(state: str, why: str, maybe: int, became: DeliveryStatus):
    assert classify_delivery(state, why, uncertain_attempts=maybe) is became


def test_only_what_was_sent_has_a_report():
    check_was_sent(replace(ONE, state=AnnouncementState.SENT, sent_at=NOON))
    with pytest.raises(Refusal, match="not-sent"):
        check_was_sent(ONE)


def test_who_sent_it_hears_or_all_when_they_are_no_organiser_any_more():
    first, second = (Organiser(i, f"ref-{i}", "Имя", "ru", NOON) for i in (1, 2))
    assert sender_or_all_staff(ONE, [first, second]) == [first]
    assert sender_or_all_staff(replace(ONE, sender_id=3), [first, second]) == [first, second]
