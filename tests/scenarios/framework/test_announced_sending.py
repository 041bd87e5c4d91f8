"""A press that writes to many says whom, on its label or its card, or is confirmed (rule 10).

tests/system/test_every_input.py looks for further such presses by itself.
"""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import ShowBallot
from bot.features.ballots.callbacks import EnterVote
from bot.features.roadmap.callbacks import ShowActionItem
from tests.support.labels import en, has_text, ru, ru_prefix
from tests.support.records.clients import ChatClient, PageClient
from tests.support.samples import minutes as samples
from tests.support.steps import assembly
from tests.support.steps.announcements import ANNA, BORIS, set_up_audience
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.records import ANNAS_ORGANISATION, announce, open_card, texts, wait
from tests.support.steps.roadmap import EVERYBODY, MARK_DONE, OTHER, OWNER_NAME, add_item
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

REMINDER = ru_prefix("announcement-reminder-news", "by")


@pytest.fixture
async def asked(world: World) -> World:
    """Anna's and Boris's organisations must acknowledge an announcement."""
    await set_up_audience(world)
    await announce(world, ru("label-announcement_confirm"))
    return world


def count_reminders(world: World) -> list[int]:
    return [len(texts(world, person, REMINDER)) for person in (ANNA, BORIS)]


@pytest.mark.parametrize(
    ("count", "russian", "english"),
    [
        (1, "Напомнить 1 неответившему", "Remind the one yet to answer"),
        (9, "Напомнить 9 неответившим", "Remind the 9 yet to answer"),
        (121, "Напомнить 121 неответившему", "Remind the 121 yet to answer"),
    ],
)
def test_remind_says_whom_in_both_languages(count: int, russian: str, english: str) -> None:
    assert ru("record-remind", count=count) == russian
    assert en("record-remind", count=count) == english


async def test_the_number_on_remind_follows_the_answers(asked: World) -> None:
    await open_card(asked)
    assert ru("record-remind", count=2) in asked.labels(ORGANISER)

    await asked.presses(ANNA, ru("announcement-acknowledge"))
    await wait(asked, minutes=1)
    await asked.presses(ORGANISER, ru("record-remind", count=1))

    assert count_reminders(asked) == [0, 1]


async def test_an_old_remind_spares_whoever_has_answered_since(asked: World) -> None:
    stop_redrawing(asked)
    await open_card(asked)
    await asked.presses(ANNA, ru("announcement-acknowledge"))

    await asked.presses(ORGANISER, ru("record-remind", count=2))

    assert count_reminders(asked) == [0, 1]


async def test_an_old_remind_reaches_nobody_whom_it_did_not_count(asked: World) -> None:
    stop_redrawing(asked)
    await open_card(asked, ru("call-list-button"), ANNAS_ORGANISATION, person=SECOND_ORGANISER)
    await open_card(asked)
    await asked.presses(SECOND_ORGANISER, ru("announcement-undo"))
    before = count_reminders(asked)

    await asked.presses(ORGANISER, ru("record-remind", count=1))

    assert asked.alert(ORGANISER) == ru("press-outdated")
    assert count_reminders(asked) == before


async def test_closing_without_minutes_first_says_who_is_told_and_what_is_deleted(world: World):
    await samples.add_members(world)
    file = await world.app.file_store.add("Смета.pdf", b"%PDF-1.7", "document", owner_id=None)
    vote = await assembly.add_meeting(world, is_remote=True, files=file)
    await assembly.add_ballot(world, vote)
    await samples.close(world, vote)
    await world.settle()
    await world.says(ORGANISER, "/desk")

    question = await world.presses(ORGANISER, ru("task-minutes-close-button"))

    assert ru("minutes-close-told") in question
    assert ru("record-with-files", names="Смета.pdf") in question
    assert await world.rows("SELECT name FROM files") == [("Смета.pdf",)]
    assert await world.rows("SELECT cancel_reason FROM meetings") == [(None,)]


async def test_an_entered_vote_says_after_the_count_that_the_result_goes_again(world: World):
    await samples.add_members(world)
    vote = await assembly.add_meeting(world, is_remote=True)
    ballot = await assembly.add_ballot(world, vote)
    await assembly.enter_hands(world, ballot, dict.fromkeys(range(1, 5), "for"))
    await press(world, ORGANISER, EnterVote(ballot.id, 1))
    assert ru("ballot-result-resent") not in world.screen(ORGANISER)
    await samples.close(world, vote)

    await press(world, ORGANISER, ShowBallot(ballot.id))
    await press(world, ORGANISER, EnterVote(ballot.id, 1))

    assert ru("ballot-take-back") in await world.all_labels(ORGANISER)
    assert ru("ballot-result-resent") in world.screen(ORGANISER)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_a_closed_ballot_promises_no_change_until_the_close(world: World, channel):
    await samples.add_members(world)
    vote = await assembly.add_meeting(world, is_remote=True)
    ballot = await assembly.add_ballot(world, vote)
    await assembly.enter_hands(world, ballot, dict.fromkeys(range(1, 6), "for"))
    await samples.close(world, vote)
    organiser = await channel.connect(world, ORGANISER)

    shown = await organiser.send(EnterVote(ballot.id, 1))

    assert has_text(shown, "ballot-can-correct")
    assert not has_text(shown, "ballot-how-to-vote")
    assert not has_text(shown, "ballot-can-change")


async def test_an_item_for_everybody_says_that_everybody_is_told(world: World) -> None:
    await add_voters(world, 2, 3)
    await add_item(world, "Справка", EVERYBODY, "20.04.2026")
    page = await telegram_user_browser(world, ORGANISER)
    assert ru("action-all-told") in await page.opens("/roadmap")
    assert page.button(ru("action-tell-all"))

    for key in ("action-done-and-tell", "action-reopen-and-tell"):
        heard = len(world.messages(OTHER))
        await press(world, ORGANISER, ShowActionItem(1))
        await world.presses(ORGANISER, ru(key))
        await wait(world, minutes=11)
        assert len(world.messages(OTHER)) == heard + 1


async def test_a_milestone_says_who_hears_of_a_new_owner_and_of_its_reopening(world: World):
    await add_voters(world, 2, 3)
    await add_item(world, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-development"))
    page = await telegram_user_browser(world, ORGANISER)
    assert ru("action-owners-told") in await page.opens("/roadmap")

    await world.presses(ORGANISER, *MARK_DONE)
    assert ru("action-reopen") in await world.all_labels(ORGANISER)  # nobody has heard yet
    await wait(world, minutes=11)
    assert ru("action-reopen-and-tell") in await world.all_labels(ORGANISER)


async def test_reopening_a_milestone_first_quotes_the_result_that_it_deletes(world: World):
    await add_voters(world, 2, 3)
    await add_item(world, "Каталог", OWNER_NAME, "20.04.2026", ru("phase-development"))
    await world.presses(ORGANISER, ru("action-done"))
    await world.says(ORGANISER, "Издано 500 экземпляров")
    await world.presses(ORGANISER, ru("form-send-milestone_result"))

    question = await world.presses(ORGANISER, ru("action-reopen"))

    assert has_text(question, "record-edit-drops", answers=...)
    assert "Издано 500 экземпляров" in question
    assert await world.rows("SELECT state FROM action_items") == [("done",)]
    await world.presses(ORGANISER, ru("action-reopen"))
    assert await world.rows("SELECT state FROM action_items") == [("open",)]
