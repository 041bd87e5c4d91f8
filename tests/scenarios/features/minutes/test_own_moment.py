"""Each decision is minuted with the roll, the voting rights and the leavers of its own moment.

A story is a change of the register or of attendance, somewhere in an order of deciding. `Story`
acts it out in the chat, and keeps its own account of what happened. The signed Word file must agree
with that account.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta
from itertools import product

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Presence
from bot.features.decisions.typed import resolution_digest
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.attendance.callbacks import SetPresence
from bot.features.people.callbacks import SetStatus
from bot.features.people.models import OrganisationStatus
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, name_of
from tests.support.snapshots import cached_step
from tests.support.steps.agenda import list_items, move, open_item
from tests.support.steps.assembly import check_in
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.minutes import (
    issue_minutes,
    load_content,
    read_minutes,
    review_minutes,
    sign_minutes,
)
from tests.support.steps.people import change_status
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

OBSERVER = 9
NEWCOMER = 10
FIRST_ROLL = frozenset(range(1, 9))
PLAN = "Утвердить план"


@dataclass
class Decision:
    words: str
    roll: set[int]
    left: set[int]
    """Who had left, or had not come yet."""
    voters: set[int] | None = None
    """Who voted; None if it was only typed."""


def is_quorum(present: set[int], roll: set[int]) -> bool:
    return 2 * len(present & roll) >= len(roll)


def join_names(ids: set[int]) -> str:
    return "; ".join(sorted(map(name_of, ids)))


@dataclass
class Story:
    world: World
    meeting: Meeting
    came: set[int]
    roll: set[int] = field(default_factory=lambda: set(FIRST_ROLL))
    left: set[int] = field(default_factory=set)
    former: set[int] = field(default_factory=set)
    decisions: list[Decision] = field(default_factory=list)

    # Changes

    async def accept_newcomer(self) -> None:
        await add_voters(self.world, NEWCOMER)
        self.roll.add(NEWCOMER)

    async def check_in_newcomer(self) -> None:
        await self.accept_newcomer()
        await self.mark(NEWCOMER, Presence.PRESENT)

    async def give_observer_the_vote(self) -> None:
        await press_forged(self.world, ORGANISER, SetStatus(OBSERVER, OrganisationStatus.VOTES))
        self.roll.add(OBSERVER)

    async def make_voter_an_observer(self) -> None:
        await change_status(self.world, name_of(2), OrganisationStatus.OBSERVES)

    async def strike_off_present(self) -> None:
        await press_forged(self.world, ORGANISER, SetStatus(2, OrganisationStatus.FORMER))
        shown = f"{self.world.alert(ORGANISER)} {self.world.screen(ORGANISER)}"
        assert has_text(shown, "status-is-in-hall", name=name_of(2), title=self.meeting.title)

    async def strike_off_absent(self) -> None:
        await change_status(self.world, name_of(8), OrganisationStatus.FORMER)
        self.former.add(8)

    async def strike_off_leaver(self) -> None:
        await self.leave()
        await change_status(self.world, name_of(2), OrganisationStatus.FORMER)
        self.former.add(2)

    async def leave(self) -> None:
        await self.mark(2, Presence.LEFT)

    async def three_leave(self) -> None:
        for number in (2, 3, 4):
            await self.mark(number, Presence.LEFT)

    async def come_late(self) -> None:
        await self.mark(7, Presence.PRESENT)

    async def mark(self, number: int, presence: Presence) -> None:
        await press_forged(self.world, ORGANISER, SetPresence(self.meeting.id, number, presence))
        self.came.add(number)
        if presence is Presence.LEFT:
            self.left.add(number)

    # Deciding

    def _next_decision(self) -> Decision:
        words = f"Утвердить смету {len(self.decisions) + 1}"
        return Decision(words, set(self.roll), self.left | (self.roll - self.came))

    def _is_in_doubt(self, decision: Decision) -> bool:
        has_quorum = is_quorum(self.came - decision.left, decision.roll)
        return is_quorum(self.came, set(FIRST_ROLL)) and not has_quorum

    async def _answer_before(self, decision: Decision) -> None:
        await self.world.presses_keys(ORGANISER, "typed-was-before")
        decision.left -= self.came
        decision.roll = set(FIRST_ROLL)

    async def type(self) -> None:
        decision = self._next_decision()
        self.decisions.append(decision)
        await open_item(self.world, self.meeting)
        reply = await self.world.says(ORGANISER, f"Решили: {decision.words}")
        question = "typed-before-they-left" if self.left else "typed-before-they-joined"
        assert has_text(reply, question) == self._is_in_doubt(decision)

    async def say_before(self) -> None:
        if self._is_in_doubt(self.decisions[-1]):
            await self._answer_before(self.decisions[-1])

    async def say_after(self) -> None:
        if self._is_in_doubt(self.decisions[-1]):
            await self.world.presses_keys(ORGANISER, "typed-was-after")

    async def undo(self) -> None:
        await self.world.presses_keys(ORGANISER, "item-note-undo")
        self.decisions.pop()

    async def vote(self) -> None:
        await open_item(self.world, self.meeting)
        decision = self._next_decision()
        await move(self.world, decision.words)
        await self._count(decision)

    async def enter_votes(self) -> None:
        """Enter them for the first resolution."""
        decision = self.decisions.pop(0)
        digest = resolution_digest(decision.words)
        await press_forged(self.world, ORGANISER, callbacks.VoteOnTyped(1, digest))
        if self._is_in_doubt(decision):
            await self._answer_before(decision)
        await self._count(decision)

    async def _count(self, decision: Decision) -> None:
        """Enter everybody as for the motion or, if there is no quorum, delete it."""
        decision.voters = (self.came & decision.roll) - decision.left
        if is_quorum(decision.voters, decision.roll):
            await self.world.presses_keys(ORGANISER, "hall-unanimously")
            self.decisions.append(decision)
            return
        assert ru("hall-unanimously") not in self.world.labels(ORGANISER)
        [(ballot_id,)] = await self.world.rows("SELECT max(id) FROM ballots")
        await press_forged(self.world, ORGANISER, RemoveRecord(ballot_id, "ballot"))
        await self.world.presses_keys(ORGANISER, "record-delete-yes")

    async def finish(self) -> None:
        await press_forged(self.world, ORGANISER, FinishMeeting(self.meeting.id))
        await self.world.presses_keys(ORGANISER, "item-finish-yes")

    # The minutes

    async def check_minutes(self) -> None:
        world = self.world
        await issue_minutes(world, self.meeting)
        await sign_minutes(world, self.meeting, CHAIR)
        text = "\n".join(await read_minutes(world, self.meeting)).replace("\xa0", " ")

        roll = set(FIRST_ROLL).union(self.came & self.roll, *(d.roll for d in self.decisions))
        present = self.came & roll
        assert f"представители {len(present)} из {len(roll)} " in text
        assert has_text(text, "minutes-doc-absent", names=join_names(roll - present))

        adopted = []
        missed: set[int] = set()
        away_notes = []
        for decision in self.decisions:
            if decision.voters or is_quorum(self.came - decision.left, decision.roll):
                adopted.append(decision.words)
            else:
                missed |= decision.left & self.came
            if decision.voters and (away := self.came & decision.roll - decision.voters):
                away_notes.append(join_names(away))
        if not is_quorum(present, roll):
            assert "Кворум отсутствует." in text
        elif missed:
            assert has_text(text, "minutes-doc-quorum-in-part", names=join_names(missed))
        else:
            assert "Кворум имеется." in text
        assert text.count("во время этого голосования отсутствовали") == len(away_notes)
        assert all(has_text(text, "minutes-doc-away", names=names) for names in away_notes)

        registered = await world.rows(
            "SELECT coalesce(b.question, d.text) FROM decisions d "
            "LEFT JOIN ballots b ON b.id = d.ballot_id"
        )
        assert sorted(words for (words,) in registered) == sorted(adopted)
        printed = {}
        for result in (await load_content(world, self.meeting)).results:
            voters = {vote.organisation_id for vote in result.votes}
            printed[result.ballot.question] = (voters, result.outcome.eligible)
        assert printed == {d.words: (d.voters, len(d.roll)) for d in self.decisions if d.voters}

        for number in roll:
            has_minutes = "протокол № 1" in world.unfolded(VOTER_BASE + number).lower()
            assert has_minutes == (number in present or number not in self.former), number


CHANGES = (
    "accept_newcomer",
    "check_in_newcomer",
    "give_observer_the_vote",
    "make_voter_an_observer",
    "strike_off_present",
    "strike_off_absent",
    "strike_off_leaver",
    "leave",
    "three_leave",
    "come_late",
)
ORDERS = (
    "type {}",
    "{} type",
    "{} type say_before",
    "{} type say_after",
    "{} type enter_votes",
    "{} type finish enter_votes",
    "type {} type",
    "type {} type undo",
    "type {} type enter_votes",
    "type {} vote",
    "type {} enter_votes",
    "type {} enter_votes vote",
    "type {} finish enter_votes",
    "vote {}",
    "{} vote",
    "vote {} vote",
    "vote {} type undo",
)
"""Steps of `Story`, with the place of the change."""


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_members(world)
    await add_voters(world, OBSERVER)
    await change_status(world, name_of(OBSERVER), OrganisationStatus.OBSERVES)
    return world


async def tell(world: World, present: int, steps: str) -> Story:
    """Begin a meeting with the observer and so many of the eight voters, and take the steps."""
    meeting = await hold_meeting(world, "О смете", "О плане", present=present)
    await check_in(world, meeting, [OBSERVER])
    await open_item(world, meeting)
    await world.says(ORGANISER, "Собрание открыто")
    story = Story(world, meeting, came={*range(1, present + 1), OBSERVER})
    for step in steps.split():
        await getattr(story, step)()
    return story


@pytest.mark.parametrize(
    ("present", "steps"),
    [
        (5, "three_leave type"),
        (5, "type three_leave enter_votes"),
        (5, "three_leave type enter_votes"),
        (4, "type accept_newcomer type undo"),
        (4, "type undo accept_newcomer type say_before"),
        (4, "type check_in_newcomer enter_votes vote"),
        (4, "vote give_observer_the_vote vote"),
        (5, "vote strike_off_present strike_off_leaver"),
    ],
)
async def test_story_ends_in_true_minutes(cluster: World, present: int, steps: str):
    story = await tell(cluster, present, steps)
    await story.check_minutes()


@pytest.mark.nightly
@pytest.mark.parametrize(("present", "change", "order"), list(product((4, 5), CHANGES, ORDERS)))
async def test_every_story_ends_in_true_minutes(
    cluster: World, present: int, change: str, order: str
):
    story = await tell(cluster, present, order.format(change))
    await story.check_minutes()


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_secretary_is_asked_and_can_correct_her_answer(cluster: World, channel: type[Client]):
    story = await tell(cluster, 5, "three_leave type")
    review = await review_minutes(cluster, story.meeting)
    assert has_text(review, "minutes-ask-about-leavers", number=1)
    assert not has_text(review, "minutes-will-not-resolve-some", words=...)
    assert not has_text(review, "minutes-will-not-resolve")
    secretary = await channel.connect(cluster, ORGANISER)
    assert ru("typed-before-they-left") in await secretary.send(callbacks.ShowAgendaItem(1))

    assert ru("typed-is-no-decision") in await secretary.press(
        callbacks.SayWhenDecided, is_before=0
    )
    assert ru("typed-has-no-vote") in await secretary.press(callbacks.SayWhenDecided, is_before=1)


async def test_question_stays_in_her_chat_when_latecomers_make_a_quorum(cluster: World):
    story = await tell(cluster, 5, "three_leave type")
    assert ru("typed-was-before") in cluster.labels(ORGANISER)

    await check_in(cluster, story.meeting, [7, 8])
    await cluster.settle()
    assert ru("typed-before-they-left") in cluster.screen(ORGANISER)
    assert ru("typed-was-before") in cluster.labels(ORGANISER)


async def begin_with_draft(cluster: World, item_id: int) -> Meeting:
    """Five of the eight have come to a meeting, and this item's resolution was typed beforehand."""
    starts_at = cluster.clock.now() + timedelta(hours=2)
    meeting = await hold_meeting(cluster, "О смете", "О плане", present=5, starts_at=starts_at)
    await press(cluster, ORGANISER, EditRecord(item_id, "agenda_item"))
    await cluster.presses_keys(ORGANISER, "label-item_decided")
    await cluster.says(ORGANISER, PLAN)
    await cluster.presses_keys(ORGANISER, "record-save")
    cluster.clock.tick(hours=2)
    return meeting


@pytest.mark.parametrize(("item_id", "has_note"), [(1, True), (2, True), (2, False)])
async def test_draft_is_asked_about_without_next_item(cluster: World, item_id: int, has_note: bool):
    meeting = await begin_with_draft(cluster, item_id)
    await open_item(cluster, meeting)
    await cluster.says(ORGANISER, "Собрание открыто")
    await Story(cluster, meeting, came=set()).three_leave()
    if has_note:
        await open_item(cluster, meeting, item_id)
        assert ru("typed-before-they-left") in await cluster.says(ORGANISER, "Обсудили план")

    review = await review_minutes(cluster, meeting)

    assert has_text(review, "minutes-ask-about-leavers", number=item_id)
    assert not has_text(review, "minutes-will-resolve", clause=f"{item_id}.1")


@pytest.mark.parametrize("way", ["next item", "return"])
async def test_draft_is_not_doubted_if_they_were_there_for_it(cluster: World, way: str):
    meeting = await begin_with_draft(cluster, 1)
    story = Story(cluster, meeting, came=set())
    await open_item(cluster, meeting)
    await cluster.says(ORGANISER, "Обсудили план")
    if way == "next item":
        await cluster.presses_keys(ORGANISER, "item-next")
    await story.three_leave()
    if way == "return":
        for number in (2, 3):
            await story.mark(number, Presence.PRESENT)

    review = await review_minutes(cluster, meeting)

    assert has_text(review, "minutes-will-resolve", clause="1.1")


async def test_an_undone_note_does_not_settle_when_a_draft_was_decided(cluster: World):
    meeting = await begin_with_draft(cluster, 2)
    await open_item(cluster, meeting)
    await cluster.says(ORGANISER, "Собрание открыто")
    await open_item(cluster, meeting, 2)
    await cluster.says(ORGANISER, "Не туда")
    await cluster.presses_keys(ORGANISER, "item-note-undo")
    await Story(cluster, meeting, came=set()).three_leave()

    assert has_text(await review_minutes(cluster, meeting), "minutes-ask-about-leavers", number=2)


async def test_a_later_note_takes_nobody_off_the_roll_of_a_finished_meeting(cluster: World):
    story = await tell(cluster, 5, "type check_in_newcomer finish")
    await cluster.execute(f"UPDATE seats SET is_present = 0 WHERE organisation_id = {NEWCOMER}")
    roll = await cluster.rows("SELECT organisation_id FROM seats ORDER BY 1")
    await open_item(cluster, story.meeting)
    await cluster.says(ORGANISER, "Обсудили смету")

    assert (await list_items(cluster, story.meeting))[0].remarks.endswith("Обсудили смету")
    assert await cluster.rows("SELECT organisation_id FROM seats ORDER BY 1") == roll


async def test_draft_counts_those_who_are_there_when_its_item_is_taken_up(cluster: World):
    meeting = await begin_with_draft(cluster, 2)
    await Story(cluster, meeting, came=set()).three_leave()

    await open_item(cluster, meeting)

    assert ru("typed-before-they-left") in await cluster.presses_keys(ORGANISER, "item-next")


async def test_typed_words_that_are_sent_to_phones_are_voted_on_now(cluster: World):
    await tell(cluster, 5, "type leave check_in_newcomer")
    await open_item(cluster, await cluster.app.database.read(lambda store: store.meetings.get(1)))

    await cluster.presses_keys(ORGANISER, "typed-record-vote", "hall-vote")

    present = await cluster.rows("SELECT organisation_id FROM ballot_rolls WHERE is_present = 1")
    assert {number for (number,) in present} == {1, 3, 4, 5, NEWCOMER}


@pytest.mark.parametrize("is_first_voted", [False, True])
async def test_same_words_twice_have_their_own_moments(cluster: World, is_first_voted: bool):
    story = await tell(cluster, 5, "type three_leave")
    await open_item(cluster, story.meeting)
    await cluster.says(ORGANISER, f"Решили: {story.decisions[0].words}")
    if is_first_voted:
        await story.enter_votes()
        await open_item(cluster, story.meeting)

    reply = await cluster.presses_keys(ORGANISER, "typed-was-before")

    assert has_text(reply, "item-noted-as-decision", number=1)
    assert ru("typed-before-they-left") not in reply
