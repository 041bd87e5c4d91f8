"""Somebody who joins hears of the meetings, ballots and polls that are still open."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from bot.features.people.callbacks import AddEmail
from bot.framework.records.callbacks import CancelRecord
from tests.support.labels import ru
from tests.support.steps.absentee import QUESTION, send_vote
from tests.support.steps.attendance import call_meeting
from tests.support.steps.callbacks import press
from tests.support.steps.emails import PUBLIC_URL, email_text, open_email_world
from tests.support.steps.people import (
    admit_organisation,
    list_by_email,
    open_person,
    register_organisers,
    submit_application,
)
from tests.support.steps.polls import send_poll
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, STRANGER, participant
from tests.support.web_client import WebSite
from tests.support.world import World

POLLS = [f"Где провести выставку {number}?" for number in range(3)]
EMAIL = "kim@example.org"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, participant(3), person=STRANGER)
    return world


async def send_polls(world: World) -> None:
    for question in POLLS:
        await send_poll(world, f"{question}\nВ зале\nВ парке")


async def join(world: World, number: int = 2, label: str = "application-accept") -> list[str]:
    """Accept an application, and return the messages that follow the news of that."""
    await submit_application(world, participant(number))
    count = len(world.messages(APPLICANT))
    await world.presses(ORGANISER, ru(label))
    accepted, *others = [message["text"] for message in world.messages(APPLICANT)[count:]]
    assert ru("application-accepted") in accepted
    return others


@pytest.mark.essential
async def test_a_single_open_poll_comes_with_its_answers(cluster: World) -> None:
    await send_poll(cluster)
    [notice] = await join(cluster)
    assert "Где встретимся?" in notice
    assert "В парке" in cluster.labels(APPLICANT)


@pytest.mark.essential
async def test_many_open_items_come_as_one_message_that_leads_to_them(cluster: World) -> None:
    meeting = await call_meeting(cluster, "Об уставе")
    await send_vote(cluster)
    await send_polls(cluster)

    [listing] = await join(cluster, 3, "application-accept-representative")

    for title in (meeting.title, QUESTION, *POLLS):
        assert title in listing
    assert "✓" in await cluster.presses(APPLICANT, POLLS[1], "В парке")
    count = len(cluster.messages(APPLICANT))
    await admit_organisation(cluster, participant(4), person=COLLEAGUE)
    assert len(cluster.messages(APPLICANT)) == count


async def test_the_reader_of_the_list_hears_of_a_cancellation(cluster: World) -> None:
    meeting = await call_meeting(cluster, "Об уставе")
    await send_polls(cluster)
    await join(cluster)
    await press(cluster, ORGANISER, CancelRecord.of(meeting))
    await cluster.says(ORGANISER, "Зал затопило")
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[-1])
    assert "Зал затопило" in cluster.screen(APPLICANT)


async def test_the_list_lets_somebody_with_only_an_email_answer(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        await admit_organisation(world, participant(3), person=STRANGER)
        await send_polls(world)
        await list_by_email(world, "Ким Олег", EMAIL, organisation="АО «Луч»")
        await open_person(world, "Луч", "Ким Олег", ru("welcome-send"))

        _welcome, listing = map(email_text, world.mail.emails_to(EMAIL))

        path = re.search(rf"{re.escape(POLLS[1])}.*?{PUBLIC_URL}(\S+)", listing, re.DOTALL)[1]
        browser = WebSite(world).new_client()
        assert POLLS[1] in await browser.opens(path)
        await browser.presses("В парке")
        assert await world.rows("SELECT count(answered_at) FROM responses") == [(1,)]


async def test_an_applicant_who_confirms_an_email_is_not_told_to_apply(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        await submit_application(world, participant(2))
        await press(world, APPLICANT, AddEmail())
        await world.says(APPLICANT, EMAIL)
        [email] = map(email_text, world.mail.emails_to(EMAIL))
        reply = await world.says(APPLICANT, re.search(r"\d{4}\s?\d{4}", email)[0])
        assert ru("account-email-added", email=EMAIL) in reply
        assert "подайте" not in reply.lower()
