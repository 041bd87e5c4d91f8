"""An action item for all participants is only for those with a vote. Observers get the rest."""

from __future__ import annotations

import pytest

from bot.features.meetings.attendance.callbacks import Arrivals, CheckInAll
from bot.features.people.models import OrganisationStatus
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, send_announcement
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.polls import send_poll
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import EVERYBODY, add_item, open_item, send_report
from tests.support.world import World

FIRST, SECOND, OBSERVER = meetings.REPRESENTATIVES.values()
SECOND_NAME = users.participant(meetings.CERAMICS).short_name
OBSERVER_NAME = users.participant(meetings.OBSERVER).short_name
TEXT = "Прислать логотип"


@pytest.fixture
async def cluster(world: World) -> World:
    await meetings.set_up_members(world)
    await add_item(world, TEXT, EVERYBODY, "20.03.2026")
    return world


async def list_debtors(world: World) -> list[int]:
    rows = await world.rows(
        "SELECT organisation_id FROM responses"
        " WHERE subject_type = 'action_item' AND answered_at IS NULL ORDER BY 1"
    )
    return [organisation_id for (organisation_id,) in rows]


async def test_observer_is_neither_told_nor_reminded_nor_called(cluster: World) -> None:
    await wait(cluster, days=15)
    assert len(texts(cluster, FIRST, TEXT)) == 2
    assert not texts(cluster, OBSERVER, TEXT)
    assert TEXT not in await cluster.says(OBSERVER, "/desk")
    assert "0 из 2" in await open_item(cluster, users.ORGANISER, TEXT)
    assert OBSERVER_NAME not in await cluster.presses(users.ORGANISER, ru("call-list-button"))


async def test_observer_gets_the_minutes_without_the_item_given_in_the_hall(cluster: World) -> None:
    await meetings.call_meeting(cluster, when="02.03.2026 10:30", agenda="Разное")
    await press(cluster, users.ORGANISER, CheckInAll(1, Arrivals.EVERYBODY))
    await cluster.presses(users.ORGANISER, ru("item-run"), ru("item-actions"))
    await cluster.says(users.ORGANISER, "Все участники — прислать справку — 20.03.2026")
    await wait(cluster, hours=1)
    meeting = await as_organiser(cluster, lambda request: request.store.meetings.get(1))
    await issue_minutes(cluster, meeting)
    await wait(cluster, minutes=15)

    assert "рислать справку" in texts(cluster, FIRST, "ротокол")[-1]
    assert texts(cluster, OBSERVER, "Протокол")
    assert not texts(cluster, OBSERVER, "рислать справку")
    assert await list_debtors(cluster) == [1, 1, 2, 2]


async def test_debt_follows_the_vote_and_reports_stay(cluster: World) -> None:
    await open_item(cluster, SECOND, TEXT)
    await send_report(cluster, SECOND)
    await change_status(cluster, OBSERVER_NAME, OrganisationStatus.VOTES)
    await change_status(cluster, SECOND_NAME, OrganisationStatus.OBSERVES)
    await wait(cluster)
    assert await list_debtors(cluster) == [1, 3]
    assert await cluster.rows("SELECT organisation_id FROM reports") == [(2,)]

    await change_status(cluster, OBSERVER_NAME, OrganisationStatus.OBSERVES)
    await wait(cluster)
    assert await list_debtors(cluster) == [1]


async def test_observer_still_gets_invitations_polls_and_announcements(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    await send_poll(cluster, "Где встретимся?\nВ зале\nВ парке")
    await send_announcement(cluster)
    await wait(cluster)
    for words in (meetings.TITLE, "Где встретимся?", ANNOUNCEMENT_TEXT):
        assert texts(cluster, OBSERVER, words)
