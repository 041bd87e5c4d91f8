"""A secretary who has typed a resolution can still record the vote on the same words."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.decisions.typed import resolution_digest
from bot.features.meetings.hall.callbacks import EnterOtherHands
from bot.framework.forms.callbacks import ResumeForm
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps.agenda import adopt_unanimously, list_items, move, open_item
from tests.support.steps.assembly import add_ballot
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, load_content, review_minutes, sign_minutes
from tests.support.users import ORGANISER
from tests.support.world import World

PLAN = "Утвердить план"
NOTE = "Решили утвердить план, единогласно"
VOTE_ON_PLAN = callbacks.VoteOnTyped(1, resolution_digest(f"{PLAN}, единогласно"))


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await add_members(world)
    held = await hold_meeting(world, "О плане работы")
    await open_item(world, held)
    await world.says(ORGANISER, NOTE)
    return held


async def assert_issued_as_one_voted_resolution(world: World, meeting: Meeting) -> None:
    await issue_minutes(world, meeting)
    [section] = (await load_content(world, meeting)).sections
    assert len(section.resolutions) == 1
    assert f"Принято единогласно\n{PLAN}." in world.unfolded(CHAIR)


async def test_reply_to_the_note_warns_and_offers_the_vote(world: World, meeting: Meeting):
    assert ru("typed-has-no-vote") in world.unfolded(ORGANISER)
    assert ru("typed-record-vote") in world.labels(ORGANISER)

    await world.presses_keys(ORGANISER, "typed-record-vote", "hall-unanimously")

    await assert_issued_as_one_voted_resolution(world, meeting)


async def test_words_that_were_also_put_to_the_vote_get_no_second_ballot(
    world: World, meeting: Meeting
):
    await adopt_unanimously(world, PLAN)
    await open_item(world, meeting)
    await world.presses_keys(ORGANISER, "typed-record-vote", "typed-keep-only-vote")

    await assert_issued_as_one_voted_resolution(world, meeting)


@pytest.mark.parametrize("is_rejected", [False, True])
async def test_a_motion_that_was_not_adopted_does_not_replace_the_same_typed_words(
    world: World, meeting: Meeting, is_rejected: bool
):
    await move(world, PLAN)
    if is_rejected:
        await vote_by_hands(world, meeting, PLAN, "+----")
    await open_item(world, meeting)
    await world.presses_keys(ORGANISER, "typed-record-vote")

    assert ru("hall-unanimously") in world.labels(ORGANISER)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
@pytest.mark.parametrize("days_later", [0, 2])
@pytest.mark.parametrize("place", ["item", "review"])
async def test_vote_is_recorded_without_retyping(
    world: World, meeting: Meeting, channel: type[Client], days_later: int, place: str
):
    world.clock.tick(days=days_later)
    secretary = await channel.connect(world, ORGANISER)
    assert ru("typed-has-no-vote") in await secretary.send(callbacks.ShowAgendaItem(1))
    if place == "review":
        await review_minutes(world, meeting)
        review = await secretary.send(ResumeForm(meeting.id, "minutes_issue"))
        assert has_text(review, "minutes-will-resolve", clause="1.1")

    shown = await secretary.press(callbacks.VoteOnTyped)
    assert has_text(shown, "typed-vote-left-out", words="единогласно")
    await secretary.press(EnterOtherHands, mark="for")

    await assert_issued_as_one_voted_resolution(world, meeting)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_other_resolutions_stay_as_typed(
    world: World, meeting: Meeting, channel: type[Client]
):
    others = "2. Поручить совету:\n- смету;\n- график."
    await world.says(ORGANISER, f"Решили: {others}")
    secretary = await channel.connect(world, ORGANISER)
    await secretary.send(callbacks.ShowAgendaItem(1))

    await secretary.press(callbacks.ChooseTypedResolution)
    await secretary.press(callbacks.VoteOnTyped, digest=VOTE_ON_PLAN.digest)
    await secretary.send(VOTE_ON_PLAN)  # an old button takes no other words

    [item] = await list_items(world, meeting)
    assert item.decided == others
    assert await world.rows("SELECT question FROM ballots") == [(PLAN,)]


async def test_only_the_totals_can_be_entered(world: World, meeting: Meeting):
    await world.presses_keys(ORGANISER, "typed-record-vote", "hall-enter-totals")
    await world.says(ORGANISER, "за 7")
    await world.presses_keys(ORGANISER, "form-send-paper_count")

    await assert_issued_as_one_voted_resolution(world, meeting)


async def test_issuer_is_warned_if_the_votes_were_never_entered(world: World, meeting: Meeting):
    await world.presses_keys(ORGANISER, "typed-record-vote")

    assert has_text(
        await review_minutes(world, meeting),
        "minutes-will-omit-motion",
        number=1,
        question=PLAN,
        considered=1,
    )


async def test_skipped_item_with_a_motion_has_one_warning(world: World):
    await add_members(world)
    meeting = await hold_meeting(world, "О логотипе", "О плане работы", "Разное")
    await vote_by_hands(world, meeting, "Утвердить логотип", "+++++++")
    await add_ballot(world, meeting, PLAN, item=2, is_open=False)

    review = await review_minutes(world, meeting)

    assert has_text(review, "minutes-will-omit-motion", number=2, question=PLAN, considered=0)
    assert has_text(review, "minutes-skipped", numbers="3", count=1)


async def test_unsigned_minutes_can_still_get_the_vote(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await review_minutes(world, meeting)

    question = await world.presses_keys(ORGANISER, "typed-record-vote")
    assert has_text(question, "minutes-will-be-outdated", minutes=..., topics=...)
    await world.presses_keys(ORGANISER, "correction-yes", "hall-unanimously")

    await assert_issued_as_one_voted_resolution(world, meeting)


async def test_signed_resolution_stays_as_it_was_signed(world: World, meeting: Meeting):
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)

    await press(world, ORGANISER, VOTE_ON_PLAN)

    assert ru("typed-record-vote") not in await world.all_labels(ORGANISER)
    assert await world.rows("SELECT id FROM ballots") == []
