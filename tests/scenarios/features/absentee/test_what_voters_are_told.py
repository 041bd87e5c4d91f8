"""What a remote ballot says of its force, its options, its voters and its early close."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.assembly.callbacks import ShowBallot
from bot.features.ballots.callbacks import ShowBallotDetails
from tests.support.labels import en, ru
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import (
    QUESTION,
    answer,
    choose_kind,
    compose_vote,
    open_vote_card,
    reach_deadline,
    send_vote,
    start_vote,
)
from tests.support.steps.callbacks import press
from tests.support.steps.emails import EmailWorld, email_text, link_email, open_email_world
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.minutes import open_minutes
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA, BORIS, VERA = (VOTER_BASE + number for number in (2, 3, 4))
VERAS_EMAIL = "vera@example.org"
ADVISORY = ru("ballot-is-advisory")
THREE_MOTIONS = "1. Утвердить план\n2. Утвердить смету\n3. Утвердить отчёт"


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, 2, 3, 4)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await set_up(world)
        yield world


@pytest.mark.parametrize("text", [QUESTION, THREE_MOTIONS], ids=["one", "several"])
async def test_notice_and_result_say_once_that_it_is_a_recommendation(
    cluster: EmailWorld, text: str
) -> None:
    group = await connect_group(cluster)
    await link_email(cluster, VERA, VERAS_EMAIL)
    page = await telegram_user_browser(cluster, BORIS)
    vote = await send_vote(cluster, text)

    async def count_in_each_place(words: str) -> list[int]:
        await wait(cluster, minutes=11)
        shown = [
            cluster.unfolded(ANNA),
            " ".join(email_text(cluster.mail.emails_to(VERAS_EMAIL)[-1]).split()),
            list_posts(cluster, group)[-1],
            await page.opens(f"/absentee-votes/{vote.id}"),
        ]
        return [each.count(words) for each in shown]

    assert await count_in_each_place(ADVISORY) == [1, 1, 1, 1]
    for ballot in vote.ballots:
        for voter in (ANNA, BORIS):
            await press(cluster, voter, ShowBallot(ballot.id))
            await cluster.presses_keys(voter, "ballot-choice-for")
    await reach_deadline(cluster, vote)
    verdicts = await count_in_each_place(ru("ballot-verdict-advisory-adopted"))
    assert verdicts == [len(vote.ballots)] * 4
    assert await count_in_each_place(ADVISORY) == [0, 0, 0, 0]
    assert ru("minutes-went-with-result") in await open_minutes(cluster, vote)


async def test_ballot_under_a_charter_is_no_recommendation(cluster: World) -> None:
    assert (await compose_vote(cluster)).count(ADVISORY) == 1
    await cluster.presses_keys(ORGANISER, "form-cancel")
    await cluster.execute("UPDATE bodies SET legal_force = 'statutory'")
    vote = await send_vote(cluster)
    await cluster.all_press_keys([ANNA, BORIS], "ballot-choice-for")
    await reach_deadline(cluster, vote)
    assert not cluster.find_messages(ANNA, "ballot-is-advisory")


async def test_chat_says_which_way_a_motion_went(cluster: World) -> None:
    vote = await send_vote(cluster)
    await cluster.all_press_keys([ANNA, BORIS], "ballot-choice-for")
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, en("language-en"))
    await reach_deadline(cluster, vote)
    assert cluster.screen(ANNA).startswith(en("ballot-verdict-advisory-adopted"))


async def test_option_of_her_own_is_listed_with_the_legal_forms(cluster: World) -> None:
    own = "Работать по соглашению"
    await choose_kind(cluster, "legal_form")
    await cluster.presses_keys(ORGANISER, "guide-option-ano", "guide-option-ooo", "form-complete")
    await answer(cluster, ru("label-own_legal_forms"), own)
    await start_vote(cluster)
    assert f"{ru('guide-hint-ooo')}\n{own}" in cluster.screen(ANNA)


@pytest.mark.parametrize("text", [QUESTION, THREE_MOTIONS], ids=["one", "several"])
async def test_staff_are_told_why_they_cannot_close_it_yet(cluster: World, text: str) -> None:
    condition = ru("absentee-closes-early-if")
    vote = await send_vote(cluster, text)
    assert condition in cluster.unfolded(ORGANISER)
    assert condition not in await open_vote_card(cluster, vote, ANNA)
    await reach_deadline(cluster, vote)
    assert condition not in await open_vote_card(cluster, vote)


async def test_details_name_each_representative_once(cluster: World) -> None:
    colleague = 900
    await add_representative(cluster, 3, colleague)
    vote = await send_vote(cluster)
    await cluster.all_press_keys([ANNA, BORIS], "ballot-choice-for")
    await reach_deadline(cluster, vote)
    details = await press(cluster, ANNA, ShowBallotDetails(vote.ballots[0].id))
    for person in (ANNA, BORIS, colleague, VERA):
        assert details.count(f"Человек {person}") == 1
