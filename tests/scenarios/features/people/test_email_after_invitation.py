"""Somebody who joins by an invitation is told how to add an email address."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.labels import ru
from tests.support.steps.emails import open_email_world
from tests.support.steps.people import add_by_name
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, STRANGER


async def test_advice_names_the_button_that_leads_to_a_code(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await add_by_name(world, "Ромашка", contact="Анна Ли")
        await world.says(ORGANISER, "/participants")
        await world.presses(
            ORGANISER, "Ромашка", ru("organisation-people-button"), "Анна", ru("invitation-button")
        )
        code = re.findall(r"start=([\w-]+)", str(world.messages(ORGANISER)))[-1]
        await world.starts(STRANGER, code)
        advice = await world.presses(STRANGER, ru("consent-agree"), "Да, это я")

        [label] = re.findall("нажмите «(.+?)»", advice)
        await world.presses(STRANGER, label)
        await world.says(STRANGER, "lee@example.org")
        assert world.mail.emails_to("lee@example.org")
