"""The older messages of a chat follow their records, without a press or a new message."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from bot.channels.telegram.sender import TelegramSender
from bot.features.announcements.callbacks import ShowAnnouncement
from bot.features.assembly.operations import ballots
from bot.features.polls import services as polls
from bot.framework.records import access, editing, responses
from bot.framework.records.callbacks import RemindByHand
from bot.framework.records.models import Subject
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from tests.support.labels import ru, ticked
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.announcements import correct_announcement, send_announcement
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting, edit_meeting
from tests.support.steps.minutes import issue_minutes, open_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.polls import send_poll
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import TRACKING_CODE
from tests.support.users import ORGANISER
from tests.support.world import World

BEN, COLLEAGUE, OTHER = 502, 602, 503
FOR, AGAINST = ru("ballot-choice-for"), ru("ballot-choice-against")
ANNOUNCEMENT = Subject("announcement", 1)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    return world


def list_all_labels(world: World, person: int) -> list[str]:
    """Return the labels of the buttons in the whole chat."""
    labels = []
    for message in world.messages(person):
        for row in message["buttons"]:
            labels += [button["text"] for button in row]
    return labels


async def test_a_colleagues_vote_shows_only_in_that_organisation(cluster):
    await send_vote(cluster)
    count = len(cluster.messages(BEN))
    others = cluster.messages(OTHER)
    await cluster.presses(COLLEAGUE, AGAINST)
    assert ticked(AGAINST) in cluster.labels(BEN)
    assert len(cluster.messages(BEN)) == count
    assert cluster.messages(OTHER) == others


async def test_the_close_shows_the_counted_vote_with_one_edit_for_each_card(cluster, monkeypatch):
    edited = []
    edit_text = TelegramSender.edit_text

    async def record_edit(sender, chat_id, message_id, rendered):
        edited.append((chat_id, message_id))
        await edit_text(sender, chat_id, message_id, rendered)

    vote = await send_vote(cluster)
    index = len(cluster.messages(BEN)) - 1
    [code] = TRACKING_CODE.findall(await cluster.presses(COLLEAGUE, AGAINST))
    monkeypatch.setattr(TelegramSender, "edit_text", record_edit)
    await reach_deadline(cluster, vote)

    assert "Голосование завершено" in cluster.messages(BEN)[index]["text"]
    assert code in cluster.messages(BEN)[index]["text"]
    assert len(edited) == len(set(edited))
    for person in (BEN, COLLEAGUE, OTHER):
        assert FOR not in list_all_labels(cluster, person)


async def test_an_edit_that_ends_while_the_next_pass_reads_is_not_repeated(cluster, monkeypatch):
    updater = cluster.app.live_card_updater
    read = cluster.app.database.read
    has_read = asyncio.Event()
    test_task = asyncio.current_task()
    edited = []

    async def edit_slowly(_sender, _chat_id, message_id, _rendered):
        await has_read.wait()
        edited.append(message_id)

    async def read_slowly(unit):
        result = await read(unit)
        if asyncio.current_task() is test_task:
            has_read.set()
            await asyncio.gather(*updater._refresh_tasks.values())
        return result

    await send_vote(cluster)
    await cluster.execute("UPDATE cards SET digest = '', due_at = shown_at")
    monkeypatch.setattr(TelegramSender, "edit_text", edit_slowly)
    await updater._run_once()
    monkeypatch.setattr(cluster.app.database, "read", read_slowly)
    await updater.refresh_due_cards()
    assert len(edited) == len(set(edited)) > 0


async def test_a_failed_edit_is_tried_again(cluster, monkeypatch):
    async def fail(*_arguments: object):
        raise DeliveryError(SendFailure(SendOutcome.NOT_SENT))

    vote = await send_vote(cluster)
    with monkeypatch.context() as patch:
        patch.setattr(TelegramSender, "edit_text", fail)
        await reach_deadline(cluster, vote)
    assert FOR in list_all_labels(cluster, BEN)
    await advance_time(cluster, seconds=5)
    assert FOR not in list_all_labels(cluster, BEN)


async def test_a_cancelled_result_and_its_minutes_say_so_and_cannot_be_signed(cluster):
    vote = await send_vote(cluster)
    await cluster.presses(BEN, FOR)
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "for", 3: "for"})
    await reach_deadline(cluster, vote)
    await advance_time(cluster, days=3)
    await issue_minutes(cluster, vote)
    [signer] = [
        each for each in (BEN, COLLEAGUE, OTHER, 504) if ru("minutes-sign") in cluster.labels(each)
    ]
    await open_minutes(cluster, vote, signer)

    await as_organiser(
        cluster, lambda r: ballots.cancel_ballot(r, r.store.ballots.get(1), "Ошибка")
    )
    await cluster.settle()

    assert str(cluster.messages(BEN)).count("из этого сообщения отменён") == 2
    assert ru("minutes-sign") not in list_all_labels(cluster, signer)


async def test_a_reminder_shrinks_the_notice_and_is_corrected_in_its_place(cluster):
    await send_announcement(cluster, "Взнос\nСчёт 111-А")
    due_at = cluster.clock.now() + timedelta(days=9)
    await as_organiser(cluster, lambda request: responses.ask(request, ANNOUNCEMENT, [1], due_at))
    await press(cluster, ORGANISER, RemindByHand.of(ANNOUNCEMENT))
    assert "ниже" in cluster.messages(BEN)[-2]["text"]

    await press(cluster, ORGANISER, ShowAnnouncement(1))
    await correct_announcement(cluster, "Взнос\nСчёт 222-Б")

    assert "222-Б" in cluster.screen(BEN)
    assert "111-А" not in str(cluster.messages(BEN))


async def test_an_opened_card_shrinks_nothing_and_goes_with_its_record(cluster):
    await send_announcement(cluster, "Взнос\nСчёт 111-А")
    await cluster.says(BEN, "/menu")
    await press(cluster, BEN, ShowAnnouncement(1))
    assert str(cluster.messages(BEN)).count("111-А") == 2

    await as_organiser(cluster, lambda r: editing.delete_record(r, access.load(r, ANNOUNCEMENT)))
    await cluster.settle()

    assert "111-А" not in str(cluster.messages(BEN))


async def test_after_a_move_only_one_invitation_takes_answers(cluster):
    await call_meeting(cluster)
    coming = cluster.labels(BEN)[0]
    await cluster.presses(BEN, coming)
    assert ticked(coming) in cluster.labels(COLLEAGUE)
    await edit_meeting(cluster, ru("label-meeting_place"), "Другой зал")
    await advance_time(cluster, minutes=11)
    assert ticked(coming) in cluster.labels(BEN)
    assert sum(coming in label for label in list_all_labels(cluster, BEN)) == 1


async def test_a_closed_poll_loses_its_answers(cluster):
    await send_poll(cluster)
    option = cluster.labels(BEN)[0]
    await as_organiser(cluster, lambda r: polls.close(r, access.load(r, Subject("poll", 1))))
    await cluster.settle()
    assert option not in list_all_labels(cluster, BEN)
