"""Rules for correcting and withdrawing announcements."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.announcements.corrections.rules import (
    Correction,
    check_may_be_applied,
    check_may_be_corrected,
    check_may_be_withdrawn,
    check_text_differs,
)
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.refusal import Refusal
from tests.support.samples.announcements import COMPOSED, NOON, SCHEDULED, SENT, WITHDRAWN

CORRECTION = Correction(id=7, announcement_id=1, based_on=3, html="Другой")


def test_sent_announcement_can_be_corrected():
    check_may_be_corrected(SENT)


@pytest.mark.parametrize(
    ("state", "key"),
    [
        (AnnouncementState.DRAFT, "not-sent"),
        (AnnouncementState.SCHEDULED, "not-sent"),
        (AnnouncementState.WITHDRAWN, "withdrawn"),
    ],
)
def test_unsent_or_withdrawn_announcement_cannot_be_corrected(state: AnnouncementState, key: str):
    announcement = replace(SENT, state=state)
    with pytest.raises(Refusal, match=key):
        check_may_be_corrected(announcement)
    with pytest.raises(Refusal, match=key):
        check_may_be_applied(announcement, CORRECTION)


def test_correction_must_change_the_text():
    check_text_differs(SENT, "Другой")
    with pytest.raises(Refusal, match="same"):
        check_text_differs(SENT, "Текст")


def test_correction_applies_once_and_only_to_the_current_version():
    check_may_be_applied(SENT, CORRECTION)
    with pytest.raises(Refusal, match="made-already"):
        check_may_be_applied(replace(SENT, version=4), replace(CORRECTION, made_at=NOON))
    with pytest.raises(Refusal, match="corrections-stale"):
        check_may_be_applied(replace(SENT, version=4), CORRECTION)


@pytest.mark.parametrize(
    ("announcement", "key"),
    [(COMPOSED, "not-sent"), (SCHEDULED, "not-sent"), (WITHDRAWN, "already-withdrawn")],
)
def test_only_a_sent_announcement_can_be_withdrawn(announcement: Announcement, key: str):
    check_may_be_withdrawn(SENT)
    with pytest.raises(Refusal, match=key):
        check_may_be_withdrawn(announcement)
