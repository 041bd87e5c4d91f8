"""Rules of corrections: what may be corrected, and which correction is made."""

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
from tests.support.samples.announcements import COMPOSED, NOON, PLANNED, SENT, WITHDRAWN

WRITTEN = Correction(id=7, announcement_id=1, based_on=3, html="Другой")


def test_what_is_out_is_corrected():
    check_may_be_corrected(SENT)


@pytest.mark.parametrize(
    ("state", "key"),
    [
        (AnnouncementState.DRAFT, "not-sent"),
        (AnnouncementState.SCHEDULED, "not-sent"),
        (AnnouncementState.WITHDRAWN, "withdrawn"),
    ],
)
def test_what_nobody_has_or_is_to_rely_on_is_not_corrected(state: AnnouncementState, key: str):
    announcement = replace(SENT, state=state)
    with pytest.raises(Refusal, match=key):
        check_may_be_corrected(announcement)
    with pytest.raises(Refusal, match=key):
        check_may_be_applied(announcement, WRITTEN)


def test_another_text_says_something_else():
    check_text_differs(SENT, "Другой")
    with pytest.raises(Refusal, match="same"):
        check_text_differs(SENT, "Текст")


def test_what_was_written_for_the_present_text_is_made_once():
    check_may_be_applied(SENT, WRITTEN)
    with pytest.raises(Refusal, match="made-already"):
        check_may_be_applied(replace(SENT, version=4), replace(WRITTEN, made_at=NOON))
    with pytest.raises(Refusal, match="overtaken"):
        check_may_be_applied(replace(SENT, version=4), WRITTEN)


@pytest.mark.parametrize(
    ("announcement", "key"),
    [(COMPOSED, "not-sent"), (PLANNED, "not-sent"), (WITHDRAWN, "already-withdrawn")],
)
def test_only_what_was_sent_is_taken_back_and_once(announcement: Announcement, key: str):
    check_may_be_withdrawn(SENT)
    with pytest.raises(Refusal, match=key):
        check_may_be_withdrawn(announcement)
