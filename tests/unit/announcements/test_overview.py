"""Rules of what may still be done with an announcement."""

from __future__ import annotations

import pytest

from bot.announcements.overview.rules import check_is_draft
from bot.refusal import Refusal
from tests.support.samples.announcements import COMPOSED, PLANNED, SENT, WITHDRAWN


def test_only_what_is_neither_planned_nor_sent_is_changed():
    check_is_draft(COMPOSED)
    with pytest.raises(Refusal, match="is-planned"):
        check_is_draft(PLANNED)
    for gone in (SENT, WITHDRAWN):
        with pytest.raises(Refusal, match="already-sent"):
            check_is_draft(gone)
