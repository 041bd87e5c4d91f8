"""Text that comes long after a form's question is saved only through a review (product rule 6)."""

from __future__ import annotations

import pytest

from bot.features.inbox.callbacks import WriteToOrganisers
from bot.features.people.callbacks import EditOwnName
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import list_items, open_item
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, schedule_announcement
from tests.support.steps.callbacks import press
from tests.support.steps.people import admit_organisation, open_organisation, register_organisers
from tests.support.steps.records import pass_time
from tests.support.users import APPLICANT, ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

IMPLANT = participant(2)
STRAY = "Позвонить в министерство"
"""A line about something else, which most questions would accept."""


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, IMPLANT, person=APPLICANT)
    return world


async def ask_for_name(world: World) -> None:
    labels = (ru("record-edit"), ru("label-organisation_short_name"))
    await open_organisation(world, IMPLANT.short_name, *labels)


async def stored_name(world: World) -> object:
    [(name,)] = await world.rows("SELECT short_name FROM organisations")
    return name


async def ask_for_motion(world: World) -> None:
    meeting = await assembly.add_meeting(world, "Устав")
    await assembly.check_in(world, meeting)
    await open_item(world, meeting)
    await world.presses_keys(ORGANISER, "item-add-vote", "ballot-kind-motion")


@pytest.mark.parametrize("is_forwarded", [False, True])
async def test_a_late_line_changes_a_name_only_from_its_review(
    cluster: World, is_forwarded: bool
) -> None:
    await ask_for_name(cluster)
    cluster.clock.tick(days=5)
    if is_forwarded:
        cluster.telegram.say_forwarded(ORGANISER, STRAY, "Ян")
    else:
        cluster.telegram.say(ORGANISER, STRAY)
    await cluster.settle()

    assert await stored_name(cluster) == IMPLANT.short_name
    assert f"Было: {IMPLANT.short_name}\nСтало: {STRAY}" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, ru("record-save"))
    assert await stored_name(cluster) == STRAY


@pytest.mark.parametrize(("minutes", "is_saved"), [(60, True), (61, False)])
async def test_an_answer_within_the_hour_is_saved_at_once(
    cluster: World, minutes: int, is_saved: bool
) -> None:
    await press(cluster, ORGANISER, EditOwnName())
    cluster.clock.tick(minutes=minutes)
    reply = await cluster.says(ORGANISER, "Орлова Вера")
    assert (ru("account-name-saved") in reply) is is_saved


async def test_a_look_at_the_website_does_not_renew_the_chats_question(cluster: World) -> None:
    await press(cluster, ORGANISER, EditOwnName())
    cluster.clock.tick(days=5)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/account")
    await page.presses(ru("account-edit-name"))

    assert ru("account-name-saved") not in await cluster.says(ORGANISER, STRAY)


async def test_the_next_line_after_a_late_one_is_reviewed_too(cluster: World) -> None:
    await ask_for_motion(cluster)
    cluster.clock.tick(hours=2)
    review = await cluster.says(ORGANISER, STRAY, "И в банк")

    assert await cluster.rows("SELECT question FROM ballots") == []
    assert "Предложение · Устав\nИ в банк" in review
    await cluster.presses(ORGANISER, ru("form-cancel"))
    assert await cluster.rows("SELECT question FROM ballots") == []


async def test_editing_an_old_refused_message_saves_no_motion(cluster: World) -> None:
    await ask_for_motion(cluster)
    refused = cluster.telegram.say(ORGANISER, "Утвердить " * 400)
    await cluster.settle()
    cluster.clock.tick(hours=2)
    cluster.telegram.edit(ORGANISER, refused.message_id, "Утвердить устав")
    await cluster.settle()

    assert await cluster.rows("SELECT question FROM ballots") == []
    await cluster.presses(ORGANISER, ru("record-save"))
    assert await cluster.rows("SELECT question FROM ballots") == [("Утвердить устав",)]


async def test_a_late_line_does_not_go_out_as_a_scheduled_announcement(cluster: World) -> None:
    await schedule_announcement(cluster, "10.03.2026 12:00")
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-announcement_text"))
    cluster.clock.tick(days=5)
    await cluster.says(ORGANISER, STRAY)
    await pass_time(cluster, days=4)

    assert ANNOUNCEMENT_TEXT in cluster.screen(APPLICANT)


async def test_a_members_late_message_is_shown_before_it_is_sent(cluster: World) -> None:
    await press(cluster, APPLICANT, WriteToOrganisers())
    cluster.clock.tick(hours=2)
    review = await cluster.says(APPLICANT, STRAY)

    assert f"Сообщение организаторам\n{STRAY}" in review
    assert await cluster.rows("SELECT html FROM inbox_items") == []
    await cluster.presses(APPLICANT, ru("form-send-inbox_item"))
    assert await cluster.rows("SELECT html FROM inbox_items") == [(STRAY,)]


async def test_a_late_press_costs_nothing_more(cluster: World) -> None:
    labels = (ru("record-edit"), ru("label-organisation_specialisation"))
    await open_organisation(cluster, IMPLANT.short_name, *labels)
    cluster.clock.tick(days=5)

    assert ru("record-saved") in await cluster.presses(ORGANISER, ru("form-remove"))


async def test_a_running_items_note_is_never_late(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "Устав")
    await assembly.check_in(cluster, meeting)
    await open_item(cluster, meeting)
    cluster.clock.tick(minutes=70)
    await cluster.says(ORGANISER, "Решили: принять к сведению")

    [item] = await list_items(cluster, meeting)
    assert "принять к сведению" in item.decided.lower()
