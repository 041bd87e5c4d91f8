"""Acknowledgements and delivery reports of announcements."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.announcements.delivery_and_acknowledgements.rules import (
    DeliveryStatus,
    check_may_acknowledge,
    check_was_sent,
    classify_delivery,
    sender_or_all_staff,
)
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.refusal import Refusal
from tests.support.samples.announcements import COMPOSED as UNSENT
from tests.support.samples.announcements import NOON
from tests.support.samples.announcements import SENT as WITHOUT_ACKNOWLEDGEMENT

SENT = replace(WITHOUT_ACKNOWLEDGEMENT, asks_acknowledgement=True)
WITHDRAWN = replace(SENT, state=AnnouncementState.WITHDRAWN, withdrawn_at=NOON)


def test_a_sent_announcement_can_be_acknowledged():
    check_may_acknowledge(SENT)


@pytest.mark.parametrize(
    ("announcement", "key"),
    [(WITHOUT_ACKNOWLEDGEMENT, "button-expired"), (WITHDRAWN, "withdrawn")],
)
def test_acknowledgement_is_refused_if_not_requested_or_withdrawn(
    announcement: Announcement, key: str
):
    with pytest.raises(Refusal) as exc_info:
        check_may_acknowledge(announcement)
    assert exc_info.value.key.endswith(key)


@pytest.mark.parametrize(
    ("state", "reason", "uncertain_attempts", "expected"),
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
        ("quarantined", "crashes", 3, DeliveryStatus.FAILED),
    ],
)
def test_outbox_state_maps_to_a_delivery_status(
    state: str, reason: str, uncertain_attempts: int, expected: DeliveryStatus
):
    assert classify_delivery(state, reason, uncertain_attempts=uncertain_attempts) is expected


def test_report_goes_to_the_sender_or_to_all_if_the_sender_left():
    assert sender_or_all_staff(UNSENT, {1, 2}) == {1}
    assert sender_or_all_staff(replace(UNSENT, sender_id=3), {1, 2}) == {1, 2}


def test_only_a_sent_announcement_has_a_report():
    check_was_sent(replace(UNSENT, state=AnnouncementState.SENT, sent_at=NOON))
    with pytest.raises(Refusal, match="not-sent"):
        check_was_sent(UNSENT)
