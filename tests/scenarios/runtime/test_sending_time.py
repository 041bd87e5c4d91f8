"""What a person sends goes at once; only what the bot starts waits for a working morning."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bot.features.roadmap.models import Phase
from bot.framework.records.callbacks import RemindByHand
from tests.support.labels import has_reminder, has_text, ru
from tests.support.presses import press_label
from tests.support.steps import groups
from tests.support.steps.absentee import answer, compose_vote, send_vote
from tests.support.steps.announcements import (
    compose_announcement,
    send_announcement,
)
from tests.support.steps.meetings import (
    TITLE,
    call_meeting,
    cancel_meeting,
    edit_meeting,
    fill_meeting_form,
    open_meeting,
)
from tests.support.steps.people import register_organisers
from tests.support.steps.polls import edit_poll, send_date_poll, send_poll
from tests.support.steps.records import edit_fields, wait
from tests.support.steps.roadmap import (
    MARK_DONE,
    NOBODY,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    add_item,
    open_item,
)
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_card
from tests.support.users import ORGANISER
from tests.support.world import World

FRIDAY_NIGHT = "2026-03-13 22:00"
MONDAY_MORNING = "2026-03-16 09:00"
BEFORE_NEW_YEAR = "2026-12-30 20:05"
PHASE = ru(f"phase-{next(iter(Phase))}")


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await add_voters(world, 2, 3)
    return world


async def wait_until(world: World, local_time: str, reader: int = OWNER) -> list[dict]:
    """Let the bot be off until then, and return the messages that the reader gets."""
    count = len(world.messages(reader))
    at = datetime.fromisoformat(local_time).replace(tzinfo=world.app.context.zone)
    world.clock.current_time = at.astimezone(UTC)
    await world.settle()
    return world.messages(reader)[count:]


@pytest.mark.essential
@pytest.mark.parametrize("send", [send_announcement, send_poll, send_vote])
@pytest.mark.parametrize("at", [FRIDAY_NIGHT, MONDAY_MORNING, BEFORE_NEW_YEAR])
async def test_it_arrives_at_once_and_in_quiet_hours_without_a_sound(cluster: World, send, at: str):
    await wait_until(cluster, at)
    count = len(cluster.messages(OWNER))
    await send(cluster)
    [notice] = cluster.messages(OWNER)[count:]
    assert notice["is_silent"] == (at != MONDAY_MORNING)


async def test_members_and_the_group_follow_a_meeting_through_the_holidays(cluster: World):
    group = await groups.connect_group(cluster)
    await wait_until(cluster, BEFORE_NEW_YEAR)
    await fill_meeting_form(cluster, when="09.01.2027 10:00")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    await wait(cluster)
    for message in (cluster.messages(OWNER)[-1], groups.list_messages(cluster, group)[-1]):
        assert TITLE in message["text"]
        assert message["is_silent"]

    await wait_until(cluster, "2027-01-04 12:00")
    await edit_meeting(cluster, ru("label-meeting_start"), "15.01.2027 10:00")
    [correction] = await wait_until(cluster, "2027-01-04 12:10")
    assert "15 января" in correction["text"]
    assert len(groups.list_posts(cluster, group, "15 января")) == 2

    await cluster.presses(OWNER, ru("rsvp-coming"))
    await wait_until(cluster, "2027-01-14 20:05")
    last_post_id = groups.list_messages(cluster, group)[-1]["message_id"]
    await cancel_meeting(cluster)
    await wait(cluster)
    post = groups.list_messages(cluster, group)[-1]
    assert post["message_id"] > last_post_id
    assert ru("meeting-cancelled-title", title=TITLE) in post["text"]
    assert "Зал занят" in cluster.screen(OWNER)


async def test_poll_runs_five_working_days_and_is_reminded_of(cluster: World):
    await wait_until(cluster, BEFORE_NEW_YEAR)
    assert "15 января" in await send_poll(cluster)
    assert await wait_until(cluster, "2027-01-11 09:00") == []
    [reminder] = await wait_until(cluster, "2027-01-12 09:00")
    assert has_reminder(reminder["text"])


async def test_result_counted_at_night_waits_for_members_and_for_the_group(cluster: World):
    group = await groups.connect_group(cluster)
    vote = await send_vote(cluster, fields={ru("label-absentee_open_until"): "13.03.2026 22:00"})
    await cluster.all_press_keys([OWNER, OTHER], "ballot-choice-for")
    await wait(cluster)
    assert await wait_until(cluster, "2026-03-13 22:05") == []
    assert await wait_until(cluster, "2026-03-16 08:59") == []
    assert len(groups.list_posts(cluster, group)) == 1

    [result] = await wait_until(cluster, MONDAY_MORNING)
    assert vote.title in result["text"]
    assert not result["is_silent"]
    assert len(groups.list_posts(cluster, group)) == 2


@pytest.mark.parametrize(
    ("deadline", "waits"), [("14.03.2026 12:00", False), ("18.03.2026 12:00", True)]
)
async def test_late_reminder_waits_for_the_morning_but_not_past_its_use(
    cluster: World, deadline: str, waits: bool
):
    await send_vote(cluster, fields={ru("label-absentee_open_until"): deadline})
    arrived = await wait_until(cluster, FRIDAY_NIGHT)
    if waits:
        assert arrived == []
        arrived = await wait_until(cluster, MONDAY_MORNING)
    [reminder] = arrived
    assert has_reminder(reminder["text"])
    assert reminder["is_silent"] != waits


async def test_a_reminder_by_hand_replaces_the_one_that_waits_for_the_morning(cluster: World):
    await send_vote(cluster, fields={ru("label-absentee_open_until"): "18.03.2026 18:00"})
    assert await wait_until(cluster, FRIDAY_NIGHT) == []
    count = len(cluster.messages(OWNER))
    await cluster.all_trigger({ORGANISER: RemindByHand(1, "absentee_vote")})
    await wait(cluster)
    await wait_until(cluster, MONDAY_MORNING)
    [reminder] = cluster.messages(OWNER)[count:]
    assert has_reminder(reminder["text"])


async def test_waiting_reminder_never_follows_the_news_of_another_time(cluster: World):
    await call_meeting(cluster, when="18.03.2026 11:11")
    assert await wait_until(cluster, FRIDAY_NIGHT) == []
    await edit_meeting(cluster, ru("label-meeting_start"), "30.03.2026 14:14")
    await wait(cluster, minutes=10)
    await wait_until(cluster, MONDAY_MORNING)
    assert "14:14" in cluster.screen(OWNER)


async def test_nobody_is_reminded_of_a_meeting_on_the_day_of_its_notice(cluster: World):
    await call_meeting(cluster, when="03.03.2026 16:00")
    await cluster.presses(OWNER, ru("rsvp-coming"))
    assert await wait_until(cluster, "2026-03-02 15:00") == []


async def test_reminder_names_the_question_that_is_still_open(cluster: World):
    vote = await send_vote(cluster, "1. Утвердить смету\n2. Принять устав")
    await open_card(cluster, OWNER, vote.ballots[0])
    await cluster.presses(OWNER, ru("ballot-choice-for"))
    [reminder] = await wait_until(cluster, "2026-03-05 09:00")
    opening = ru("absentee-reminder-open-questions", count=1)
    assert f"{opening}\n2. Принять устав" in reminder["text"]
    assert has_reminder(cluster.screen(OTHER))
    assert opening not in cluster.screen(OTHER)


@pytest.mark.parametrize(
    ("compose", "field"),
    [
        (compose_announcement, "label-announcement_send_at"),
        (compose_vote, "label-absentee_opens_at"),
    ],
)
async def test_chosen_time_is_on_the_button_and_on_the_card_with_send_now(
    cluster: World, compose, field: str
):
    await compose(cluster, "Особый вопрос")
    await answer(cluster, ru(field), "16.03.2026 09:00")
    card = await cluster.presses(ORGANISER, ru("send-at", day="16 марта", time="09:00"))
    assert "16 мар" in card
    assert "Особый вопрос" not in cluster.screen(OWNER)

    await cluster.presses(ORGANISER, ru("send-now"))
    assert "Особый вопрос" in cluster.screen(OWNER)
    assert ru("send-now") not in await cluster.all_labels(ORGANISER)
    assert await wait_until(cluster, MONDAY_MORNING) == []


async def reach_milestone(world: World, text: str) -> str:
    await add_item(world, text, OWNER_NAME, "30.04.2026", PHASE)
    return await world.presses(ORGANISER, *MARK_DONE)


async def test_reached_milestones_are_told_together_at_the_time_on_their_cards(cluster: World):
    await wait_until(cluster, FRIDAY_NIGHT)
    assert ru("action-told-at", day="13 марта", time="22:10") in await reach_milestone(
        cluster, "Устав"
    )
    await wait(cluster, minutes=5)
    assert ru("action-told-at", day="13 марта", time="22:10") in await reach_milestone(
        cluster, "Смета"
    )
    assert await wait_until(cluster, "2026-03-13 22:09", OTHER) == []
    [news] = await wait_until(cluster, "2026-03-13 22:10", OTHER)
    assert "Устав" in news["text"]
    assert "Смета" in news["text"]


async def test_double_tap_on_tell_them_now_leaves_its_receipt(cluster: World):
    await reach_milestone(cluster, "Устав")
    card = cluster.find_message_with_button(ORGANISER, ru("action-tell-now"))
    for _ in range(2):
        press_label(cluster.telegram, ORGANISER, card, ru("action-tell-now"))
    await cluster.settle()
    assert ru("action-told") in cluster.screen(ORGANISER)


async def test_tell_them_now_sends_the_news_once(cluster: World):
    await reach_milestone(cluster, "Устав")
    await cluster.presses(ORGANISER, ru("action-tell-now"))
    assert "Устав" in cluster.screen(OTHER)
    assert ru("action-tell-now") not in await cluster.all_labels(ORGANISER)
    assert await wait_until(cluster, MONDAY_MORNING, OTHER) == []
    await open_item(cluster, ORGANISER, "Устав")
    card = await cluster.presses(ORGANISER, ru("action-reopen"))
    assert ru("action-told-at", day="16 марта", time="09:10") in card


async def test_new_milestone_is_told_at_once_but_that_it_is_near_only_in_the_morning(
    cluster: World,
):
    group = await groups.connect_group(cluster)
    await wait_until(cluster, FRIDAY_NIGHT)
    await add_item(cluster, "Устав", OWNER_NAME, "20.03.2026", PHASE)
    await add_item(cluster, "Сайт", NOBODY, "20.03.2026", PHASE)
    assert "Устав" in cluster.screen(OWNER)
    assert "Сайт" not in cluster.screen(OTHER)
    [soon] = await wait_until(cluster, MONDAY_MORNING, OTHER)
    assert "Сайт" in soon["text"]
    assert "Устав" not in soon["text"]
    assert soon["is_silent"]
    assert groups.list_messages(cluster, group)[-1]["is_silent"]


async def test_staff_get_each_message_within_seconds(cluster: World):
    await wait_until(cluster, FRIDAY_NIGHT)
    await cluster.says(OWNER, "Пришлите, пожалуйста, пропуск на машину")
    await cluster.presses(OWNER, ru("inbox-send"))
    await wait(cluster, seconds=3)
    assert "пропуск на машину" in cluster.screen(ORGANISER)
    await cluster.says(OWNER, "И на водителя")
    await cluster.presses(OWNER, ru("inbox-send"))
    await wait(cluster, seconds=3)
    assert "И на водителя" in cluster.screen(ORGANISER)


async def test_whoever_was_reminded_of_a_mistyped_time_hears_that_it_is_undone(cluster: World):
    await call_meeting(cluster, when="05.03.2026 11:11")
    await cluster.presses(OWNER, ru("rsvp-coming"))
    await wait_until(cluster, "2026-03-04 14:56")
    await edit_meeting(cluster, ru("label-meeting_start"), "05.03.2026 16:16")
    await wait_until(cluster, "2026-03-04 15:00")
    assert "16:16" in cluster.screen(OWNER)
    await edit_meeting(cluster, ru("label-meeting_start"), "05.03.2026 11:11")
    assert await wait_until(cluster, "2026-03-04 15:10", OTHER) == []
    assert "11:11" in cluster.screen(OWNER)


async def test_meeting_called_just_before_the_holidays_is_still_reminded_of(cluster: World):
    await wait_until(cluster, "2026-12-30 10:00")
    await call_meeting(cluster, when="11.01.2027 16:00")
    await cluster.presses(OWNER, ru("rsvp-coming"))
    assert await wait_until(cluster, "2026-12-30 15:00") == []
    assert await wait_until(cluster, "2027-01-10 15:00") == []
    [reminder] = await wait_until(cluster, "2027-01-11 09:00")
    assert has_text(reminder["text"], "meeting-see-you", on=...)


async def test_outcome_of_a_poll_on_the_weekend_does_not_wait_for_monday(cluster: World):
    group = await groups.connect_group(cluster)
    await send_date_poll(cluster, "Когда?\n14 марта 12:00\n15 марта 12:00")
    await edit_poll(cluster, ru("label-poll_until"), "13.03.2026 21:00")
    await wait_until(cluster, "2026-03-13 19:00")
    post_count = len(groups.list_posts(cluster, group))
    [outcome] = await wait_until(cluster, FRIDAY_NIGHT)
    assert outcome["is_silent"]
    await wait(cluster)
    assert len(groups.list_posts(cluster, group)) == post_count + 1


async def test_milestone_reached_by_a_count_at_night_shows_when_it_is_told(cluster: World):
    await add_item(cluster, "Устав", OWNER_NAME, "30.04.2026", PHASE)
    fields = {
        ru("label-absentee_open_until"): "13.03.2026 22:00",
        ru("label-ballot_milestone"): "Устав",
    }
    await send_vote(cluster, fields=fields)
    await cluster.all_press_keys([OWNER, OTHER], "ballot-choice-for")
    for at in ("2026-03-13 22:05", "2026-03-14 12:00"):
        assert await wait_until(cluster, at) == []
        card = await open_item(cluster, ORGANISER, "Устав")
        assert ru("action-told-at", day="16 марта", time="09:00") in card
    await cluster.presses(ORGANISER, ru("action-tell-now"))
    assert "Устав" in cluster.screen(OTHER)


async def test_work_on_other_items_neither_hurries_nor_delays_a_correction(cluster: World):
    await add_item(cluster, "Устав", OWNER_NAME, "30.04.2026", PHASE)
    await wait_until(cluster, FRIDAY_NIGHT)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "29.04.2026"})
    await wait_until(cluster, "2026-03-13 22:09")
    await add_item(cluster, "Смета", OTHER_NAME, "30.04.2026", PHASE)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "28.04.2026"})
    [correction] = await wait_until(cluster, "2026-03-13 22:10")
    assert "29 апреля" in correction["text"]


async def test_owner_who_got_a_milestone_at_dawn_is_not_reminded_that_morning(cluster: World):
    await wait_until(cluster, "2026-03-16 08:00")
    await add_item(cluster, "Устав", OWNER_NAME, "19.03.2026", PHASE)
    assert await wait_until(cluster, MONDAY_MORNING) == []
    assert "Устав" in cluster.screen(OWNER)


@pytest.mark.parametrize("choice", ["action-tell-owner", "action-tell-all"])
async def test_secretary_sees_when_a_moved_milestone_is_told(cluster: World, choice: str):
    await wait_until(cluster, FRIDAY_NIGHT)
    await add_item(cluster, "Устав", OWNER_NAME, "20.04.2026", PHASE)
    await cluster.presses_keys(ORGANISER, "record-edit", "label-action_due")
    assert "в течение 10 минут" in await cluster.says(ORGANISER, "27.04.2026")
    await cluster.presses_keys(ORGANISER, choice)
    assert await wait_until(cluster, "2026-03-13 22:10")


async def test_secretary_sees_when_a_move_is_told_and_that_its_notice_is_short(cluster: World):
    await call_meeting(cluster, when="30.03.2026 10:00")
    await wait_until(cluster, FRIDAY_NIGHT)
    await open_meeting(cluster, ORGANISER, ru("record-edit"), ru("label-meeting_start"))
    review = await cluster.says(ORGANISER, "16.03.2026 10:00")
    assert "в течение 10 минут" in review
    assert ru("meeting-short-notice", days=3, required=14) in review
    await cluster.presses(ORGANISER, ru("record-save"))
    assert ru("record-changes-told-at", time="22:10") in await open_meeting(cluster)
    assert await wait_until(cluster, "2026-03-13 22:10")
    assert not has_text(await open_meeting(cluster), "record-changes-told-at", time=...)


async def test_deadline_in_the_holidays_is_reminded_of_on_its_day(cluster: World):
    await wait_until(cluster, BEFORE_NEW_YEAR)
    await send_poll(cluster)
    await edit_poll(cluster, ru("label-poll_until"), "06.01.2027 18:00")
    await wait(cluster, minutes=10)
    [reminder] = await wait_until(cluster, "2027-01-06 09:00")
    assert has_reminder(reminder["text"])
    assert reminder["is_silent"]
