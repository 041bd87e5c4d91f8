"""One press files a message as its sender's answer; typed words never cast a vote."""

from __future__ import annotations

import pytest

from bot.features.inbox.forms import FILES
from bot.features.inbox.handlers import ITEM
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import EditAnswer, KeepAnswer, PickOption, RestartForm
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.records.clients import ChatClient
from tests.support.records.samples import Sample
from tests.support.steps import absentee
from tests.support.steps.announcements import ANNA, ORGANISER, set_up_audience
from tests.support.steps.inbox import SEND, let_staff_hear, open_inbox, reply_to_newest
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.meetings import call_meeting
from tests.support.steps.polls import send_poll
from tests.support.steps.records import BORISS_ORGANISATION, announce, list_person, texts, wait
from tests.support.world import World

UNDO = ru("inbox-unfile")
RSVPS = "SELECT rsvp FROM seats WHERE rsvp IS NOT NULL"
RESPONSES = "SELECT subject_type, is_entered FROM responses WHERE answered_at IS NOT NULL"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.mark.essential
async def test_reply_is_filed_as_an_rsvp_and_a_wrong_press_is_corrected(cluster: World) -> None:
    await call_meeting(cluster)
    await reply_to_newest(cluster, ANNA, "Буду")
    await let_staff_hear(cluster)
    assert "Закрыто" in await cluster.presses(ORGANISER, ru("rsvp-not_coming"))
    assert "Записано\nБуду" in await cluster.presses(ORGANISER, ru("rsvp-coming"))
    assert await cluster.rows(RSVPS) == [("coming",)]
    assert await cluster.rows(RESPONSES) == [("meeting", 1)]
    assert "Новых сообщений нет" in await open_inbox(cluster)


@pytest.mark.parametrize("has_earlier_answer", [False, True])
async def test_filing_never_replaces_a_later_answer_of_their_own(
    cluster: World, has_earlier_answer: bool
) -> None:
    stop_redrawing(cluster)
    await call_meeting(cluster)
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    if has_earlier_answer:
        await cluster.presses(ANNA, ru("rsvp-coming"))
    cluster.clock.tick(minutes=1)
    cluster.telegram.say(ANNA, "Наверное, буду", reply_to=notice_id)
    await cluster.settle()
    await let_staff_hear(cluster)
    press_label(cluster.telegram, ANNA, notice_id, ru("rsvp-not_coming"))
    await cluster.settle()
    before = await cluster.rows(RSVPS)
    await cluster.presses(ORGANISER, ru("rsvp-coming"))
    assert "Не записано" in cluster.alert(ORGANISER)
    assert (await cluster.rows(RSVPS), await cluster.rows(RESPONSES)) == (before, [("meeting", 0)])
    await open_inbox(cluster, "Наверное")
    assert ru("rsvp-coming") not in str(await cluster.all_labels(ORGANISER))


async def test_later_reply_replaces_their_own_poll_answer(cluster: World) -> None:
    await send_poll(cluster)
    await cluster.presses(ANNA, "В зале")
    cluster.clock.tick(minutes=1)
    await reply_to_newest(cluster, ANNA, "Нет, лучше на воздухе")
    await let_staff_hear(cluster)
    assert "Записано\nВ парке" in await cluster.presses(ORGANISER, "В парке")
    assert await cluster.rows(RESPONSES) == [("poll", 1)]
    await open_inbox(cluster)
    assert "В парке" in await cluster.presses(
        ORGANISER,
        "на воздухе",
        ru("record-name-poll"),
        ru("poll-answers"),
    )


async def test_item_without_a_subject_offers_what_its_sender_owes(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    await send_poll(cluster)
    await wait(cluster)
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    await cluster.presses(ANNA, SEND)
    notice = await let_staff_hear(cluster)
    assert "Где встретимся?" in notice
    assert "В парке" in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("announcement-acknowledge"))
    assert await cluster.rows(RESPONSES) == [("announcement", 1)]


async def test_sender_with_two_organisations_is_filed_for_the_chosen_one(cluster: World) -> None:
    await list_person(cluster, ANNA, BORISS_ORGANISATION)
    await announce(cluster, ru("label-announcement_confirm"))
    await reply_to_newest(cluster, ANNA, "Ознакомились")
    assert BORISS_ORGANISATION in await let_staff_hear(cluster)
    first, second = [
        label for label in cluster.labels(ORGANISER) if ru("announcement-acknowledge") in label
    ]
    await cluster.presses(ORGANISER, second)
    answered = "SELECT organisation_id FROM responses WHERE answered_at IS NOT NULL"
    [wrong] = await cluster.rows(answered)
    await cluster.presses(ORGANISER, first)
    [right] = await cluster.rows(answered)
    assert right != wrong


async def test_reply_to_a_ballot_is_no_vote_and_offers_its_button(cluster: World) -> None:
    await send_poll(cluster)
    await absentee.send_vote(cluster)
    await wait(cluster)
    assert "Это не голос" in await reply_to_newest(cluster, ANNA, ru("ballot-choice-for"))
    assert "не учитывается" in await let_staff_hear(cluster)
    assert cluster.labels(ORGANISER) == [ru("inbox-answer"), ru("inbox-close")]
    assert await cluster.rows("SELECT 1 FROM votes") == []
    await cluster.presses(ANNA, ru("inbox-to-ballot"))
    assert ru("ballot-choice-for") in cluster.labels(ANNA)
    assert not texts(cluster, ANNA, "✓ Голос ")


async def send_voice(world: World) -> None:
    await wait(world)
    world.telegram.send_voice(ANNA)
    await world.settle()
    await world.presses(ANNA, SEND)
    await let_staff_hear(world)


async def test_item_answers_two_requests_and_undoing_takes_both_back(cluster: World) -> None:
    await call_meeting(cluster)
    await send_poll(cluster)
    await send_voice(cluster)
    assert {"В парке", ru("rsvp-not_coming")} <= {*cluster.labels(ORGANISER)}
    assert len(cluster.messages(ORGANISER)[-1]["buttons"]) <= 6
    await cluster.presses(ORGANISER, "В парке")
    assert "Ответ: В парке" in cluster.screen(ANNA)
    card = await cluster.presses(ORGANISER, ru("rsvp-not_coming"))
    assert "В парке — " in card
    assert "Не смогу — " in card
    assert "Ответ: Не смогу" in cluster.screen(ANNA)
    assert sorted(await cluster.rows(RESPONSES)) == [("meeting", 1), ("poll", 1)]
    await cluster.presses(ORGANISER, UNDO)
    assert (await cluster.rows(RESPONSES), await cluster.rows(RSVPS)) == ([], [])
    assert ru("response-entry-undone") in cluster.screen(ANNA)
    assert {"В парке", ru("rsvp-not_coming")} <= {*cluster.labels(ORGANISER)}
    await cluster.says(ANNA, "/ballots")
    await cluster.presses(ANNA, "Где встретимся")
    assert "В парке" in cluster.labels(ANNA), "it is not ticked"


async def test_earlier_own_answer_is_replaced_and_returns_when_that_is_undone(
    cluster: World,
) -> None:
    await call_meeting(cluster)
    await cluster.presses(ANNA, ru("rsvp-coming"))
    await send_voice(cluster)
    await cluster.presses(ORGANISER, ru("rsvp-not_coming"))
    assert await cluster.rows(RSVPS) != [("coming",)]
    await cluster.presses(ORGANISER, UNDO)
    assert await cluster.rows(RSVPS) == [("coming",)]
    assert await cluster.rows(RESPONSES) == [("meeting", 0)]
    assert ru("response-own-restored") in cluster.screen(ANNA)


async def test_deleting_an_item_keeps_the_rsvp_that_was_filed(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(ANNA, ru("rsvp-coming"))
    await send_voice(cluster)
    await cluster.presses(ORGANISER, ru("rsvp-not_coming"))
    filed = await cluster.rows(RSVPS)
    await open_inbox(cluster)
    await cluster.presses(ORGANISER, "1", ru("record-delete"), ru("record-delete-yes"))
    assert await cluster.rows("SELECT 1 FROM inbox_items") == []
    assert await cluster.rows(RSVPS) == filed != [("coming",)]


async def test_undoing_leaves_a_later_answer_of_their_own(cluster: World) -> None:
    await call_meeting(cluster)
    await send_voice(cluster)
    await cluster.presses(ORGANISER, ru("rsvp-not_coming"))
    await cluster.presses(ANNA, ru("rsvp-coming"))
    await cluster.presses(ORGANISER, UNDO)
    assert await cluster.rows(RSVPS) == [("coming",)]
    assert await cluster.rows(RESPONSES) == [("meeting", 0)]


async def test_staff_take_a_file_out_of_a_message_but_add_none(cluster: World) -> None:
    await cluster.sends_file(ANNA, "Паспорт.pdf", b"%PDF-1.7 a", mime="application/pdf")
    await cluster.presses(ANNA, ru("inbox-send"))
    staff = await ChatClient.connect(cluster, ORGANISER)
    await staff.send(ITEM.show(1))
    assert any(ru("record-edit") in row for row in cluster.keyboard(ORGANISER))

    refused = await staff.edit(ITEM, 1, {FILES: Sample("Смета.pdf", "Смета.pdf")})
    assert ru("inbox-files-not-theirs") in refused
    assert (await staff.read_answers(ITEM, 1))[FILES] == "Паспорт.pdf"

    await staff.start_editing(ITEM, 1)
    await staff.press(RestartForm)
    await staff.press(Confirm)
    await staff.press(EditAnswer, question_key=FILES)
    await staff.press(PickOption)
    await staff.press(KeepAnswer)
    await staff.submit()
    assert (await staff.read_answers(ITEM, 1))[FILES] == ""
