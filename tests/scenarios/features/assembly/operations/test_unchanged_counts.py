"""The gate for corrections counts only the ballots that a change has touched."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from bot.features.assembly.counting import rules
from bot.features.assembly.operations.corrections import changing_facts
from bot.framework.request import Request
from tests.support.samples import minutes as samples
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser
from tests.support.world import World


async def test_untouched_ballot_is_not_counted(world: World, monkeypatch: pytest.MonkeyPatch):
    await samples.add_members(world)
    meeting = await steps.add_meeting(world, "План", "Смета")
    await steps.check_in(world, meeting)
    await steps.add_ballot(world, meeting, "Утвердить план")
    monkeypatch.setattr(rules, "count_box", count := Mock(wraps=rules.count_box))

    def write_something_else(request: Request) -> None:
        with changing_facts(request, meeting):
            request.audit("meeting edited", meeting=meeting.id)

    await as_organiser(world, write_something_else)

    assert count.call_count == 0
