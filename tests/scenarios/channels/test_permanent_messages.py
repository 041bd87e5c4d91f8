"""Receipts and notices are not overwritten when their buttons are pressed."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.absentee import QUESTION, send_vote
from tests.support.steps.application_form import chat_transcript
from tests.support.steps.meetings import call_meeting, open_meeting
from tests.support.steps.people import register_organisers, submit_application
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import CONFIRM, TRACKING_CODE
from tests.support.world import World

MAKER = VOTER_BASE + 2
OLGA = users.ORGANISER
DETAILS = ru("ballot-details")


@pytest.fixture
async def vote_receipt(world: World) -> str:
    """Cast one organisation's vote in a new ballot and return the receipt text."""
    await add_voters(world, 2, 3)
    await send_vote(world)
    return await world.presses(MAKER, ru("ballot-choice-for"))


async def test_vote_receipt_remains_after_navigation(world: World, vote_receipt: str) -> None:
    assert "✓ Голос " in vote_receipt
    assert vote_receipt not in await world.presses(MAKER, DETAILS)
    restarted = await world.restart()
    try:
        before = len(restarted.messages(MAKER))
        await restarted.presses(MAKER, ru("form-back"), ru("form-back"), ru("menu-button"))
        assert len(restarted.messages(MAKER)) == before, "navigation edits one message"
        assert vote_receipt in chat_transcript(restarted, MAKER)
    finally:
        await restarted.app.close()


async def test_tracking_code_appears_in_the_ballot_card(world: World, vote_receipt: str) -> None:
    [code] = TRACKING_CODE.findall(vote_receipt)
    await world.says(MAKER, "/ballots")
    assert code in await world.presses(MAKER, QUESTION[:15])


@pytest.mark.parametrize(
    ("procedure", "labels"),
    [
        (ru("ballot-procedure-open"), [ru("ballot-choice-for")]),
        (ru("ballot-procedure-secret"), [ru("ballot-choice-for"), CONFIRM]),
    ],
)
async def test_double_tap_on_a_vote_leaves_one_receipt(
    world: World, procedure: str, labels: list[str]
) -> None:
    await add_voters(world, 2, 3)
    await send_vote(world, fields={ru("label-ballot_procedure"): procedure})
    await world.presses(MAKER, *labels[:-1])
    message_id = world.messages(MAKER)[-1]["message_id"]
    for _ in range(2):
        press_label(world.telegram, MAKER, message_id, labels[-1])
    await world.settle()
    await world.presses(MAKER, DETAILS)
    assert len(TRACKING_CODE.findall(chat_transcript(world, MAKER))) == 1


async def test_double_tap_on_a_permanent_message_gets_one_reply(
    world: World, vote_receipt: str
) -> None:
    message_id = world.messages(MAKER)[-1]["message_id"]
    before = len(world.messages(MAKER))
    for _ in range(2):
        press_label(world.telegram, MAKER, message_id, DETAILS)
    await world.settle()
    assert len(world.messages(MAKER)) == before + 1
    world.clock.tick(seconds=5)
    press_label(world.telegram, MAKER, message_id, DETAILS)
    await world.settle()
    assert len(world.messages(MAKER)) == before + 2, "a later press sends it again"
    assert vote_receipt in chat_transcript(world, MAKER)


async def test_welcome_notice_remains_after_opening_the_menu(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(OLGA, ru("application-accept"))
    welcome = world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, ru("menu-button"))
    assert welcome in chat_transcript(world)


async def test_prompt_does_not_overwrite_the_message_it_refers_to(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    card = world.screen(OLGA)
    await world.presses(OLGA, ru("application-write"))
    assert card in chat_transcript(world, OLGA)
    await world.says(OLGA, "Где ваш участок?")
    await world.presses(OLGA, ru("form-send-application_message"))
    question = world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, ru("inbox-write"))
    assert "Где ваш участок?" in question
    assert question in chat_transcript(world)


async def test_card_shows_a_colleagues_decision_after_a_late_refresh(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    assert ru("application-accept") in world.labels(OLGA)
    await world.presses(users.SECOND_ORGANISER, ru("application-accept"))
    world.clock.tick(hours=3)
    await world.settle()
    [card] = [m for m in world.messages(OLGA) if "Заявка № 1" in m["text"]]
    assert ru("application-toast") in card["text"]
    assert ru("application-write") not in str(card["buttons"])


async def test_decided_application_card_is_edited_in_place(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    before = len(world.messages(OLGA))
    assert ru("application-toast") in await world.presses(OLGA, ru("application-accept"))
    assert len(world.messages(OLGA)) == before
    await world.presses(OLGA, ru("application-organisation"))
    assert ru("application-toast") in chat_transcript(world, OLGA)


async def double_tap(world: World, message_id: int, label: str) -> None:
    for _ in range(2):
        press_label(world.telegram, OLGA, message_id, label)
    await world.settle()


async def test_double_tap_on_a_notice_asks_once_and_the_buttons_work(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    before = world.messages(OLGA)

    await double_tap(world, before[-1]["message_id"], ru("application-refuse"))

    assert len(world.messages(OLGA)) == len(before) + 1
    question = world.screen(OLGA)
    assert question not in await world.presses(OLGA, world.labels(OLGA)[-1])


async def test_double_tap_on_a_card_opens_one_form_that_can_be_saved(world: World) -> None:
    await add_voters(world, 2)
    await call_meeting(world)
    await open_meeting(world)
    before = world.messages(OLGA)

    await double_tap(world, before[-1]["message_id"], ru("record-edit"))

    assert len(world.messages(OLGA)) == len(before) + 1
    await world.presses(OLGA, ru("label-meeting_title"))
    await world.says(OLGA, "Годовое собрание")
    await world.presses(OLGA, ru("record-save"))
    assert "Годовое собрание" in await world.says(MAKER, "/meetings")
