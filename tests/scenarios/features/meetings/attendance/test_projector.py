"""The projector's link: no session, one meeting, nothing to press, and it ends with the meeting."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations.meetings import cancel_meeting, close_meeting
from bot.features.meetings.attendance.callbacks import ShowProjectorLink
from bot.lib.reports.qr import render_qr_svg
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.attendance import get_projector_path, open_card
from tests.support.steps.callbacks import press
from tests.support.steps.emails import EmailWorld, open_email_world
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 1, 2, 3)
        yield world


@pytest.fixture
async def meeting(cluster: EmailWorld) -> Meeting:
    starts_at = cluster.clock.now() + timedelta(hours=2)
    return await assembly.add_meeting(cluster, "О плане работы", "О взносах", starts_at=starts_at)


@pytest.fixture
async def hall(cluster: EmailWorld, meeting: Meeting) -> WebClient:
    browser = WebSite(cluster).new_client()
    await browser.opens(await get_projector_path(cluster, meeting))
    return browser


async def test_projector_follows_the_meeting_and_hides_choices_until_the_close(
    cluster: EmailWorld, meeting: Meeting, hall: WebClient
) -> None:
    assert "Регистрация откроется за час" in hall.text
    assert (await hall.client.get(hall.url)).headers["refresh"] == "5"
    cluster.clock.tick(hours=2)
    await assembly.check_in(cluster, meeting)
    await cluster.execute("UPDATE agenda_items SET spoke = 'Иванов возражал'")
    page = await hall.reloads()
    assert "Вопрос 1 из 2 О плане работы" in page
    assert "Кворум есть" in page
    assert render_qr_svg(cluster.app.context.start_link(f"checkin-{meeting.id}")) in hall.html

    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.cast_vote(cluster, ballot, 501, "against")
    assert "Проголосовали 1 из 3" in await hall.reloads()
    html = hall.html
    await assembly.cast_vote(cluster, ballot, 501, "for")
    await hall.reloads()
    assert hall.html == html

    await assembly.cast_vote(cluster, ballot, 502, "for")
    await assembly.close_ballot(cluster, ballot)
    page = await hall.reloads()
    assert "Рекомендация принята" in page
    assert 'class="bars"' in hall.html
    for private in ("Иванов", "Человек", "+7"):
        assert private not in page


async def test_link_needs_no_session_and_opens_nothing_else(
    cluster: EmailWorld, meeting: Meeting, hall: WebClient
) -> None:
    path = hall.url
    assert meeting.title in hall.text
    assert [*hall.forms, *hall.links, *hall.client.cookies] == []
    assert (await hall.client.post(path)).status_code == 405
    other = await assembly.add_meeting(cluster, title="Заседание совета")
    for forged in (path.replace(f"/{meeting.id}-", f"/{other.id}-"), path[:-1], "/projector/²-я"):
        assert "Заседание" not in await hall.opens(forged, status=404)
    await hall.opens(f"/meetings/{meeting.id}")
    assert hall.url.startswith("/login")


@pytest.mark.parametrize("end", ["closed", "cancelled", "forgotten"])
async def test_link_ends_with_the_meeting(
    cluster: EmailWorld, meeting: Meeting, hall: WebClient, end: str
) -> None:
    if end == "closed":
        await as_organiser(cluster, lambda request: close_meeting(request, meeting))
    elif end == "cancelled":
        await as_organiser(cluster, lambda request: cancel_meeting(request, meeting, "Карантин"))
    else:
        cluster.clock.tick(hours=10)
    assert meeting.title not in await hall.opens(hall.url, status=404)
    await open_card(cluster, meeting)
    assert ru("projector") not in await cluster.all_labels(ORGANISER)


async def test_only_those_who_run_the_meeting_get_the_link(
    cluster: EmailWorld, meeting: Meeting
) -> None:
    await open_card(cluster, meeting)
    assert "/projector/" in await cluster.presses(ORGANISER, ru("projector"))
    assert "/projector/" not in await press(cluster, 501, ShowProjectorLink(meeting.id))
