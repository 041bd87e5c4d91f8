"""An outage of email on the last day extends a vote if a voter has no other channel."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app.server.health import list_problems
from bot.runtime.delivery.channel import DeliveryError
from tests.support.bot_process import free_port
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.steps.absentee import latest_vote, reach_deadline, send_vote
from tests.support.steps.emails import ANNA_EMAIL, email_text, link_email
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import add_accounts
from tests.support.web_client import PUBLIC_URL
from tests.support.world import TOKEN, World, make_settings

ANNA, BORIS = VOTER_BASE + 2, VOTER_BASE + 3
EXTENDED = "срок продлён"


@pytest.mark.parametrize(
    ("has_only_email", "minutes", "is_extended"),
    [(True, 70, True), (True, 50, False), (False, 70, False)],
)
async def test_outage_of_a_voters_only_channel_extends_the_vote_for_everybody(
    tmp_path: Path, has_only_email: bool, minutes: int, is_extended: bool
) -> None:
    port = free_port()
    mail = {"mail_url": SecretStr(f"smtp://127.0.0.1:{port}"), "mail_from": SENDER}
    world = await World.open(
        make_settings(tmp_path, public_url=PUBLIC_URL, bot_token=SecretStr(TOKEN), **mail)
    )
    world.app.context.availability.list_problems = partial(list_problems, world.app)
    try:
        add_accounts(world.telegram)
        async with serve_smtp(port):
            await add_voters(world, 2, 3)
            await link_email(world, ANNA, is_only_channel=has_only_email)
            vote = await send_vote(world)
            world.clock.current_time = vote.ends_at
            world.clock.tick(hours=-3)
            await world.settle()
            await world.app.mailer.close()
        with suppress(DeliveryError):
            await world.app.mailer.check_login()
        for _ in range(minutes // 5):
            world.clock.tick(minutes=5)
            await world.settle()
        async with serve_smtp(port) as server:
            await world.app.mailer.check_login()
            await reach_deadline(world, vote)
            await world.app.mailer.close()

        assert ((await latest_vote(world)).ends_at > vote.ends_at) == is_extended
        assert (EXTENDED in world.screen(BORIS)) == is_extended
        emails = server.emails_to(ANNA_EMAIL)
        assert any(EXTENDED in email_text(email) for email in emails) == is_extended
    finally:
        await world.close()
