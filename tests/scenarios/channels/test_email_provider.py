"""Email survives a provider's limits and refusals, and people are told of them."""

from __future__ import annotations

from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from functools import partial
from itertools import cycle
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app.server.alerts import ProblemAlerts
from bot.app.server.health import list_problems
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.address import email_address, telegram_address
from bot.lib.pace import parse_pace
from bot.runtime.workers.monitor import find_current_problems
from storage.sql import from_micros
from tests.support import smtp_server
from tests.support.labels import has_text, ru
from tests.support.problems import by_code
from tests.support.smtp_server import Limit
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.emails import EmailWorld, email_text, link_email, open_email_world
from tests.support.steps.people import list_by_email, register_organisers
from tests.support.steps.polls import edit_poll, send_poll
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import WebSite, find_emailed_code
from tests.support.world import World

DAY, QUARTER_HOUR = timedelta(days=1), timedelta(minutes=15)
NEWS, MOTION = "Открылась выставка", "Утвердить смету"
MEMBERS = [f"member{number}@example.org" for number in range(60)]
DEAD = [f"gone{number}@example.org" for number in range(10)]
ANNA, BORIS, VERA = MEMBERS[:3]


@asynccontextmanager
async def open_cluster(
    folder: Path, addresses: list[str], pace: str = "60/min"
) -> AsyncIterator[EmailWorld]:
    """Yield a cluster in which each address is an organisation's only way to be reached."""
    async with open_email_world(folder, mail_pace=parse_pace(pace)) as world:
        await register_organisers(world)
        for number, email in enumerate(addresses):
            await list_by_email(world, "Анна Орлова", email, organisation=f"Завод № {number}")
        yield world


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_cluster(tmp_path, [ANNA, BORIS, VERA]) as world:
        yield world


async def pass_time(world: World, steps: int, **step: float) -> None:
    for _ in range(steps):
        world.clock.tick(**step)
        await world.settle()


async def ask_for_code(world: World, email: str) -> None:
    await WebSite(world).new_client().asks_for_code(email)


def readers_of(world: EmailWorld, text: str) -> list[str]:
    return sorted(to for to, email in world.mail.received if text in email_text(email))


async def test_a_daily_limit_is_told_and_loses_nothing(world: EmailWorld) -> None:
    contacts = (email_address("admin@example.org"), telegram_address(SECOND_ORGANISER))
    mail = {"mail_url": SecretStr(world.mail.url), "operator_contact": contacts}
    settings = world.settings.model_copy(update=mail)
    problems = partial(list_problems, world.app)
    alerts = ProblemAlerts(settings, problems, lambda: world.app, now=world.clock.now)
    world.mail.limits = [Limit(1, DAY, smtp_server.YANDEX_BLOCK, block=DAY)]
    began_at = world.clock.now()
    await send_announcement(world, NEWS)
    for _ in range(12):
        await alerts.check()
        await pass_time(world, 1, minutes=10)
    assert "daily limit" in by_code(problems())["email-down"]
    assert world.find_messages(ORGANISER, "status-advice", code="email-down")

    restarted = await world.restart()
    await pass_time(restarted, 23, hours=1)
    assert [at - began_at for at in world.mail.refused_at if at > began_at] == [timedelta(hours=1)]
    world.mail.limits.clear()
    await pass_time(restarted, 3, hours=1)
    assert readers_of(world, NEWS) == [ANNA, BORIS, VERA]


async def test_an_organiser_with_only_email_sees_an_outage_and_gets_no_stale_notice(
    world: EmailWorld,
) -> None:
    olga = "olga@example.org"
    await link_email(world, SECOND_ORGANISER, olga)
    problems = partial(list_problems, world.app)
    world.app.context.availability.list_problems = problems
    alerts = ProblemAlerts(world.settings, problems, lambda: world.app, now=world.clock.now)
    browser = await WebSite(world).new_client().logs_in(olga)
    world.mail.recipient_response = smtp_server.POSTFIX_FOREIGN_SENDER
    await send_announcement(world, NEWS)
    for _ in range(3):
        await alerts.check()
        await pass_time(world, 1, minutes=10)
    outage = "Письма не отправляются"
    assert outage in await browser.opens("/")

    world.mail.recipient_response = ""
    await pass_time(world, 3, minutes=3)
    assert outage not in await browser.opens("/")
    assert readers_of(world, outage) == []


async def test_the_end_of_an_outage_names_it_although_messages_were_late_for_longer(
    world: EmailWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.app.server.alerts.OVER_AFTER_SECONDS", 0)
    late = Problem(Text.of("problem-messages-late", minutes=10))
    problems = [Problem(Text.of("problem-telegram-down", detail="timed out")), late]
    alerts = ProblemAlerts(world.settings, lambda: problems, lambda: world.app, now=world.clock.now)
    for remaining in (problems.copy(), problems.copy(), [late], []):
        problems[:] = remaining
        await alerts.check()
        await pass_time(world, 1, minutes=10)
    [over] = world.find_messages(ORGANISER, "status-over")
    assert "Нет связи с Telegram" in over["text"]


async def test_a_busy_server_gets_few_connections_and_then_the_code_first(
    world: EmailWorld,
) -> None:
    world.mail.limits = [Limit(0, DAY, smtp_server.TRY_LATER)]
    await send_announcement(world, NEWS)
    await pass_time(world, 5, minutes=1)
    await ask_for_code(world, "stranger@example.org")
    await pass_time(world, 1, seconds=20)
    await ask_for_code(world, VERA)
    await pass_time(world, 30, seconds=20)
    assert len(world.mail.refused_at) <= 12
    world.mail.limits.clear()
    await pass_time(world, 5, minutes=1)
    first_reader, first_email = world.mail.received[0]
    assert first_reader == VERA
    assert find_emailed_code(email_text(first_email))
    assert readers_of(world, NEWS) == [ANNA, BORIS, VERA]
    assert "email-down" not in by_code(list_problems(world.app))


async def test_an_expired_code_and_a_closed_ballot_are_not_sent_afterwards(
    world: EmailWorld,
) -> None:
    world.mail.recipient_response = smtp_server.POSTFIX_FOREIGN_SENDER
    await send_vote(world, MOTION)
    await ask_for_code(world, ANNA)
    await pass_time(world, 16, days=1)
    assert await world.rows("SELECT count(closed_at) FROM meetings") == [(1,)]
    world.mail.recipient_response = ""
    await pass_time(world, 3, days=1)
    assert sorted(to for to, _ in world.mail.received) == [ANNA, BORIS, VERA]
    assert await world.rows(
        "SELECT DISTINCT kind FROM outbox WHERE state = 'sent' AND channel = 'email'"
    ) == [("absentee result",)]


async def test_an_invitation_to_a_closed_poll_is_sent_only_if_the_poll_is_reopened(
    world: EmailWorld,
) -> None:
    world.mail.recipient_response = smtp_server.POSTFIX_FOREIGN_SENDER
    await send_poll(world)
    await world.presses(ORGANISER, ru("poll-close"))
    world.mail.recipient_response = ""
    await pass_time(world, 3, minutes=3)
    assert (
        await world.rows(
            "SELECT kind FROM outbox WHERE state = 'sent' AND channel = 'email' AND kind = 'notice'"
        )
        == []
    )

    world.mail.received.clear()
    await edit_poll(world, ru("label-poll_until"), "20 марта")
    await pass_time(world, 3, minutes=3)
    assert len(world.mail.received) == 3
    assert readers_of(world, "В парке") == [ANNA, BORIS, VERA]


async def test_a_full_mailbox_is_no_problem_for_the_operator(world: EmailWorld) -> None:
    world.mail.rejected_recipients[ANNA] = "452 4.2.2 The account is over quota"
    for text in (NEWS, "Выставка закрылась"):
        await send_announcement(world, text)
        await pass_time(world, 4, minutes=10)
    problems = await world.app.database.read(
        lambda store: find_current_problems(Context(world.clock.now(), store, world.app.context))
    )
    assert "messages-late" not in by_code(problems)

    await ask_for_code(world, "applicant@example.org")
    assert world.mail.emails_to("applicant@example.org")


@pytest.mark.parametrize("is_code", [False, True])
async def test_an_uncertain_email_is_repeated_twice(tmp_path: Path, is_code: bool) -> None:
    async with open_cluster(tmp_path, [ANNA]) as world:
        world.mail.responses = ["+"] * 20
        await (ask_for_code(world, ANNA) if is_code else send_announcement(world, NEWS))
        await pass_time(world, 15, minutes=1)
        assert len(world.mail.received) == 3
        assert is_code or has_text(await world.says(ORGANISER, "/tasks"), "email-fault-unconfirmed")


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        ("554 5.7.1 Recipient address rejected: Access denied", "email-fault-refused"),
        ("552 5.2.2 Mailbox is full", "email-fault-mailbox-full"),
        ("450 4.1.2 Domain not found", "email-fault-deferred"),
    ],
)
async def test_staff_see_why_one_recipient_was_refused_until_an_email_arrives(
    world: EmailWorld, response: str, reason: str
) -> None:
    world.mail.rejected_recipients[ANNA] = response
    await send_vote(world, MOTION)
    assert readers_of(world, MOTION) == [BORIS, VERA]
    assert "email-down" not in by_code(list_problems(world.app))
    call_list = await world.presses(ORGANISER, ru("call-list-button"))
    for shown in (call_list, await world.says(ORGANISER, "/tasks")):
        assert has_text(shown, reason)
        assert response[10:] in shown

    world.mail.rejected_recipients.clear()
    world.clock.tick(minutes=1)
    await send_announcement(world, NEWS)
    await pass_time(world, 2, minutes=1)
    assert readers_of(world, NEWS) == [ANNA, BORIS, VERA]
    assert not has_text(await world.says(ORGANISER, "/tasks"), reason)


async def test_an_email_that_alone_is_taken_for_spam_is_given_up_and_holds_up_nobody(
    world: EmailWorld,
) -> None:
    world.mail.responses = ["550 5.7.1 Rejected by policy"]
    await send_announcement(world, NEWS)
    assert len(readers_of(world, NEWS)) == 2
    world.mail.responses = ["550 5.7.1 Rejected by policy"]
    await pass_time(world, 3, hours=1)
    assert len(readers_of(world, NEWS)) == 2
    assert "email-down" not in by_code(list_problems(world.app))
    assert has_text(await world.says(ORGANISER, "/tasks"), "email-fault-refused")


@pytest.mark.parametrize("pace", ["60/min", "50/15min"])
async def test_sixty_members_get_each_email_once_from_an_ordinary_provider(
    tmp_path: Path, pace: str
) -> None:
    async def take_a_minute() -> None:
        world.clock.tick(minutes=1)

    async with open_cluster(tmp_path, MEMBERS, pace) as world:
        mail = world.mail
        mail.limits = [
            Limit(50, QUARTER_HOUR, smtp_server.TOO_FAST),
            Limit(500, DAY, smtp_server.GMAIL_DAILY_LIMIT),
        ]
        mail.responses = ["250 OK"] * 20 + [smtp_server.TRY_LATER]
        mail.before_answer = take_a_minute
        await send_announcement(world, NEWS)
        await pass_time(world, 10, seconds=30)
        accepted_count = len(mail.received)
        assert accepted_count < len(MEMBERS)
        await ask_for_code(world, MEMBERS[-1])
        await pass_time(world, 25, minutes=1)
        reader, code_email = mail.received[accepted_count]
        assert reader == MEMBERS[-1]
        assert find_emailed_code(email_text(code_email))

        # Somebody else has used the mailbox, so the daily limit comes in the middle of the ballot.
        mail.accepted_at += [world.clock.now() - QUARTER_HOUR] * 420
        await send_vote(world, MOTION)
        await pass_time(world, 15, minutes=2)
        assert "daily limit" in by_code(list_problems(world.app))["email-down"]
        await pass_time(world, 26, hours=1)
        await pass_time(world, 20, minutes=2)
        assert readers_of(world, MOTION) == sorted(MEMBERS)

        mail.responses = [smtp_server.YANDEX_BLOCK]
        while await world.rows("SELECT 1 FROM meetings WHERE closed_at IS NULL"):
            await pass_time(world, 1, hours=12)
        while await world.rows("SELECT 1 FROM outbox WHERE state = 'ready'"):
            [(due,)] = await world.rows("SELECT min(due_at) FROM outbox WHERE state = 'ready'")
            world.clock.current_time = max(world.clock.now(), from_micros(due))
            await pass_time(world, 1, minutes=2)

        assert mail.responses == []
        copies = Counter((to, email["Subject"]) for to, email in mail.received)
        assert set(copies.values()) == {1}
        assert readers_of(world, NEWS) == sorted(MEMBERS)
        results = [to for to, email in mail.received if "Итог" in email["Subject"]]
        assert sorted(results) == sorted(MEMBERS), {subject for _, subject in copies}
        assert "email-down" not in by_code(list_problems(world.app))


async def time_announcement(
    folder: Path, pace: str, provider_limit: str, *, is_troubled: bool
) -> list[datetime]:
    """Return when the first, second and each later member got an announcement."""
    folder.mkdir()
    addresses = DEAD + MEMBERS if is_troubled else MEMBERS
    async with open_cluster(folder, addresses, pace) as world:
        limit = parse_pace(provider_limit)
        world.mail.limits = [Limit(limit.count, limit.period, smtp_server.TOO_FAST)]
        refusals = cycle([smtp_server.NO_SUCH_USER, "450 4.1.2 Domain not found"])
        world.mail.rejected_recipients = dict(zip(DEAD, refusals, strict=False))
        site = WebSite(world)
        await send_announcement(world, NEWS)
        for step in range(80):
            await pass_time(world, 1, seconds=20)
            if is_troubled:
                await site.new_client().asks_for_code(f"stranger{step}@example.org")
        assert readers_of(world, NEWS) == sorted(MEMBERS)
        arrivals = zip(world.mail.received, world.mail.accepted_at, strict=True)
        return [at for (to, _), at in arrivals if to in MEMBERS]


@pytest.mark.parametrize(
    ("pace", "limit"), [("60/min", "60/min"), ("50/15min", "50/15min"), ("60/min", "50/15min")]
)
async def test_dead_addresses_and_a_stranger_delay_nobody_by_more_than_a_minute(
    tmp_path: Path, pace: str, limit: str
) -> None:
    usual = await time_announcement(tmp_path / "usual", pace, limit, is_troubled=False)
    troubled = await time_announcement(tmp_path / "troubled", pace, limit, is_troubled=True)
    delays = [(late - early).total_seconds() for early, late in zip(usual, troubled, strict=True)]
    assert max(delays) <= 60, delays
