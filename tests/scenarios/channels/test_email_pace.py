"""The pace of email: who gets which share of the provider's limit, and who goes first."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.people.applications.services import DECIDED
from bot.framework.request import Context, Request
from bot.framework.screen import Text, screen
from bot.lib.address import email_address
from bot.lib.pace import parse_pace
from bot.runtime.workers import monitor
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.people import (
    as_organiser,
    list_by_email,
    register_organisers,
    submit_application,
)
from tests.support.web_client import WebClient, WebSite, find_emailed_code
from tests.support.world import World

MEMBERS = [f"member{number}@example.org" for number in range(24)]
NEWS, MOTION = "Открылась выставка", "Утвердить смету"
NO_SUCH_USER = "550 5.1.1 User unknown"


@pytest.fixture
async def world(tmp_path: Path, request: pytest.FixtureRequest) -> AsyncIterator[EmailWorld]:
    """Members who have only email. By default, the queue may send two of them a portion."""
    pace = parse_pace(getattr(request, "param", "20/16min"))
    async with open_email_world(tmp_path, mail_pace=pace) as world:
        await register_organisers(world)
        for number, email in enumerate(MEMBERS):
            await list_by_email(world, "Анна Орлова", email, organisation=f"Завод № {number}")
        yield world


async def pass_minutes(world: World, minutes: int) -> None:
    for _ in range(minutes):
        world.clock.tick(minutes=1)
        await world.settle()


async def ask_for_code(world: World, email: str) -> WebClient:
    """Ask at a new instance of the website, so that the limits per network start afresh."""
    browser = WebSite(world).new_client()
    await browser.asks_for_code(email)
    return browser


def readers_of(world: EmailWorld, text: str) -> list[str]:
    return sorted(to for to, email in world.mail.received if text in email_text(email))


def count_to_strangers(world: EmailWorld) -> int:
    return sum(to not in MEMBERS for to, _ in world.mail.received)


@pytest.mark.parametrize(
    ("world", "count", "minutes"),
    [("20/16min", 20, 16), ("10/min", 10, 1), ("3/min", 3, 1)],
    indirect=["world"],
)
async def test_no_period_has_more_than_the_limit_and_everybody_is_reached_once(
    world: EmailWorld, count: int, minutes: int
) -> None:
    await send_announcement(world, NEWS)
    totals = [0] * minutes
    for minute in range(40):
        await ask_for_code(world, f"stranger{minute}@example.org")
        if minute % 4 == 0:
            await ask_for_code(world, MEMBERS[minute // 4])
        totals.append(len(world.mail.received))
        assert totals[-1] - totals[-1 - minutes] <= count
        await pass_minutes(world, 1)
    assert readers_of(world, NEWS) == sorted(MEMBERS)


@pytest.mark.parametrize("world", ["20/day"], indirect=True)
async def test_daily_limit_is_used_soon_and_outlives_a_restart(world: EmailWorld) -> None:
    await send_announcement(world, NEWS)
    await pass_minutes(world, 16)
    assert len(world.mail.received) == 16
    restarted = await world.restart()
    await pass_minutes(restarted, 4)
    assert len(world.mail.received) == 16
    world.clock.tick(days=1)
    await pass_minutes(restarted, 8)
    assert readers_of(world, NEWS) == sorted(MEMBERS)


async def test_ballot_overtakes_an_announcement(world: EmailWorld) -> None:
    await send_announcement(world, NEWS)
    first_portion = readers_of(world, NEWS)
    await send_vote(world, MOTION)
    await pass_minutes(world, 24)
    assert readers_of(world, MOTION) == sorted(MEMBERS)
    assert readers_of(world, NEWS) == first_portion
    await pass_minutes(world, 22)
    assert readers_of(world, NEWS) == sorted(MEMBERS)


async def test_code_waits_neither_for_a_broadcast_nor_for_strangers(world: EmailWorld) -> None:
    await send_announcement(world, NEWS)
    await pass_minutes(world, 15)
    for number in range(5):
        await ask_for_code(world, f"stranger{number}@example.org")
    anna = await ask_for_code(world, MEMBERS[-1])
    assert has_text(await anna.enters_code(MEMBERS[-1]), "consent-agree")


async def test_dead_addresses_and_a_stranger_delay_nobody(world: EmailWorld) -> None:
    world.mail.rejected_recipients = dict.fromkeys(MEMBERS[:10], NO_SUCH_USER)
    await send_announcement(world, NEWS)
    for minute in range(12):  # 14 emails are seven portions, two minutes apart
        await ask_for_code(world, f"stranger{minute}@example.org")
        await pass_minutes(world, 1)
    assert readers_of(world, NEWS) == sorted(MEMBERS[10:])
    assert count_to_strangers(world) == 2


@pytest.mark.parametrize("world", ["60/min"], indirect=True)
async def test_strangers_get_a_tenth_of_the_pace_and_fifty_a_day(world: EmailWorld) -> None:
    for number in range(60):
        browser = await ask_for_code(world, f"stranger{number}@example.org")
    assert has_text(browser.text, "code-only-if-known")
    assert count_to_strangers(world) == 6
    await pass_minutes(world, 21)
    assert count_to_strangers(world) == 50

    await start_and_consent(world, users.STRANGER)
    await world.says(users.STRANGER, "/start email")
    assert has_text(await world.says(users.STRANGER, "chat@example.org"), "code-only-if-known")
    assert count_to_strangers(world) == 50
    await ask_for_code(world, MEMBERS[0])
    assert len(world.mail.emails_to(MEMBERS[0])) == 1

    world.clock.tick(days=1)
    await ask_for_code(world, "applicant@example.org")
    assert len(world.mail.emails_to("applicant@example.org")) == 1


async def test_notice_to_an_applicant_waits_for_the_strangers_share(world: EmailWorld) -> None:
    await submit_application(world, users.participant(2))
    await link_email(world, users.APPLICANT)
    for email in ("a@example.org", "b@example.org"):
        await ask_for_code(world, email)

    def notify(request: Request) -> None:
        applicant = request.store.people.find_by_address(email_address(ANNA_EMAIL))
        request.notify(applicant, screen(Text("start-not-open")), kind=DECIDED, key="1")

    await as_organiser(world, notify)
    await send_announcement(world, NEWS)
    await pass_minutes(world, 15)
    assert not world.mail.emails_to(ANNA_EMAIL)
    assert len(readers_of(world, NEWS)) == 16
    await pass_minutes(world, 12)
    assert len(world.mail.emails_to(ANNA_EMAIL)) == 1


@pytest.mark.parametrize("world", ["3/min"], indirect=True)
async def test_applicants_code_does_not_expire_behind_a_long_broadcast(world: EmailWorld) -> None:
    await send_announcement(world, NEWS)
    await ask_for_code(world, "applicant@example.org")
    await pass_minutes(world, 10)
    assert world.mail.emails_to("applicant@example.org")
    assert len(readers_of(world, NEWS)) < len(MEMBERS)


async def test_strangers_pay_for_addresses_that_do_not_exist(world: EmailWorld) -> None:
    dead = ["a@example.org", "b@example.org"]
    world.mail.rejected_recipients = dict.fromkeys(dead, NO_SUCH_USER)
    for email in (*dead, "c@example.org"):
        await ask_for_code(world, email)
    assert not world.mail.received


async def test_code_that_the_server_puts_off_is_sent_later_and_works(world: EmailWorld) -> None:
    world.mail.responses = ["451 4.7.1 Try again later"]
    anna = await ask_for_code(world, MEMBERS[0])
    assert has_text(anna.text, "page-email-queued")
    await pass_minutes(world, 5)
    [email] = world.mail.emails_to(MEMBERS[0])
    assert ru("consent-agree") in await anna.types_code(find_emailed_code(email_text(email)))


@pytest.mark.parametrize("world", ["60/min"], indirect=True)
async def test_listed_persons_code_is_the_first_email_after_an_outage(world: EmailWorld) -> None:
    world.mail.responses = ["451 4.7.1 Ratelimit exceeded, try again later"] * 100
    await send_announcement(world, NEWS)
    await pass_minutes(world, 2)
    for email in ("stranger@example.org", MEMBERS[-1], MEMBERS[-2]):
        await ask_for_code(world, email)
    await pass_minutes(world, 5)
    world.mail.responses.clear()
    await pass_minutes(world, 8)

    first_two = world.mail.received[:2]
    assert [to for to, _ in first_two] == [MEMBERS[-1], MEMBERS[-2]]
    assert all(find_emailed_code(email_text(email)) for _, email in first_two)
    assert readers_of(world, NEWS) == sorted(MEMBERS)


async def test_queue_that_keeps_its_pace_is_no_problem(world: EmailWorld) -> None:
    async def list_codes() -> list[str]:
        problems = await world.app.database.read(
            lambda store: monitor.find_current_problems(
                Context(world.clock.now(), store, world.app.context)
            )
        )
        return [problem.code for problem in problems]

    await send_announcement(world, NEWS)
    await pass_minutes(world, 17)
    assert "messages-late" not in await list_codes()
    world.clock.tick(minutes=20)
    assert "messages-late" in await list_codes()
