"""When an announcement may be stopped, and when it is stopped automatically."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.announcements.card.rules import Announcement, State
from bot.announcements.pauses.rules import (
    Refused,
    check_may_be_stopped,
    is_poison,
)
from bot.announcements.sending.rules import Progress
from bot.refusal import Refusal
from tests.announcements.card.samples import NOON
from tests.announcements.card.samples import SENT as GOING

STOPPED = replace(GOING, stopped_at=NOON)
WITHDRAWN = replace(GOING, state=State.WITHDRAWN, withdrawn_at=NOON)
WAITS = Progress(people=3, sent=1, waiting=2)
DONE = Progress(people=3, sent=3)


def test_what_goes_on_may_be_stopped():
    check_may_be_stopped(GOING, WAITS)


@pytest.mark.parametrize(
    ("announcement", "progress", "key"),
    [
        (STOPPED, WAITS, "stopped-before"),
        (WITHDRAWN, WAITS, "nothing-waits"),
        (GOING, DONE, "nothing-waits"),
    ],
)
def test_nothing_else_may_be_stopped(announcement: Announcement, progress: Progress, key: str):
    with pytest.raises(Refusal) as refused:
        check_may_be_stopped(announcement, progress)
    assert refused.value.key.endswith(key)


def test_three_refusals_are_a_poison_of_what_goes_on():
    assert is_poison(GOING, Refused(3))
    assert not is_poison(GOING, Refused(2))
    for announcement in (STOPPED, WITHDRAWN):
        assert not is_poison(announcement, Refused(3))
