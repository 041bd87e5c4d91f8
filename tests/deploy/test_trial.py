"""The README's installation, moved into the service or Compose as the guide says."""

from __future__ import annotations

import pytest

from tests.deploy.guide import block, quoted
from tests.deploy.installations import LINK_CODE, NO_ORGANISER, Compose, Service
from tests.deploy.people import admit, announce, become_organiser
from tests.deploy.server import open_server
from tests.support import users


@pytest.mark.parametrize("kind", [Service, Compose])
async def test_moved_trial_keeps_its_organiser_and_member(kind):
    async with open_server(kind) as server:
        operator = server.operator
        copy_settings, start = block("cp .env.example", "README.md").split("\n", 1)
        await operator.runs(copy_settings)
        operator.fills_in(server.settings)
        async with operator.watches(start, until=NO_ORGANISER) as line:
            organiser = await become_organiser(server.telegram, LINK_CODE.search(line)[1])
            member = await admit(organiser, users.participant(2))

        await server.installation.take_over_trial()

        await announce(organiser, "Мы переехали на сервер")
        await member.gets("Мы переехали на сервер")
        await operator.runs(quoted("veche check"))
