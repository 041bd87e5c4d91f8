"""Which announcements can be acknowledged."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.announcements.acknowledgements.rules import check_may_acknowledge
from bot.announcements.card.rules import Announcement, State
from bot.refusal import Refusal
from tests.announcements.card.samples import NOON
from tests.announcements.card.samples import SENT as UNASKED

SENT = replace(UNASKED, asks_acknowledgement=True)
WITHDRAWN = replace(SENT, state=State.WITHDRAWN, withdrawn_at=NOON)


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
