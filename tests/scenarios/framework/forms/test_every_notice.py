"""Every kind of message stood in a review, or has a reason why no review precedes it."""

from __future__ import annotations

from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path

import pytest

from bot.features.assembly import callbacks as assembly
from bot.features.assembly.models import Meeting, Rsvp
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.meetings.hall.callbacks import PutToVote
from bot.features.minutes.callbacks import AddMinutesScan, ReplaceMinutesScan
from bot.features.people import callbacks as people
from bot.features.roadmap.callbacks import MarkReached
from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import ResumeForm, SubmitForm, SubmitSilently
from bot.framework.records.callbacks import CancelRecord
from tests.support.email_samples import PRODUCT_KINDS
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES, collect_entries
from tests.support.records.reviews import InChat, OnPage, Reviewing, as_words
from tests.support.records.samples import Sample, Samples
from tests.support.samples.minutes import (
    CHAIR,
    add_members,
    hold_meeting,
    name_of,
    take_notes,
    vote_by_hands,
)
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import send_vote
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.callbacks import press_old
from tests.support.steps.groups import TITLE, connect_group
from tests.support.steps.minutes import issue_minutes, person_id, review_minutes
from tests.support.steps.people import submit_applications
from tests.support.steps.records import wait
from tests.support.steps.roadmap import NOBODY, add_item
from tests.support.users import ORGANISER
from tests.support.world import World

_REASONS = {
    "The bot starts it.": (
        "absentee vote extended",
        "absentee vote not opened",
        "chat failed",
        "error notice",
        "file not received",
        "file not sent",
        "meeting reminder",
        "milestones soon",
        "minutes reminder",
        "power of attorney ends",
        "restore notice",
        "silent group news",
        "staff roadmap news",
        "voting cancelled",
        "weekly note",
    ),
    "A deadline or a button sends it, with no newly typed words.": (
        "absentee result",
        "author told",
        "chat connected",
        "entry undone",
        "minutes signed",
        "open items",
        "organisation changed",
        "welcome",
        "organiser removed",
        "own response restored",
        "poll closed",
        "reminder",
        "secretary left",
        "vote replaced",
    ),
    "It repeats to an organisation its own answer, which staff entered.": (
        "response entered",
        "vote entered",
    ),
    "It goes to the person who acted.": ("file", "inbox receipt", "receipt"),
    "It changes or removes an earlier message.": (
        "file removal",
        "notice replacement",
        "text removal",
    ),
    "Staff get the words as typed, and the form says that they do.": (
        "application sent",
        "inbox item",
    ),
}
TYPES = ALL_FEATURES.record_types


def typed(**answers: object) -> Samples:
    return {key: Sample(str(answer), str(answer)) for key, answer in answers.items()}


async def submit(opener: Callback, author: Reviewing, **answers: object) -> None:
    await author.send(opener)
    await author.fill(typed(**answers))
    await author.submit()


async def create(type_name: str, author: Reviewing, **answers: object) -> int:
    record_id = await author.create(TYPES[type_name], given=typed(**answers))
    await wait(author.world, minutes=11)
    return record_id


async def move_meeting(author: Reviewing) -> None:
    meeting_id = await create("meeting", author)
    await author.edit(TYPES["meeting"], meeting_id, typed(meeting_start="2026-05-20T12:00"))


async def cancel_meeting(author: Reviewing) -> None:
    meeting_id = await create("meeting", author)
    await submit(CancelRecord(meeting_id, "meeting"), author, record_reason="Зал закрыт")


async def withdraw_question(author: Reviewing) -> None:
    vote = await send_vote(author.world, "1. Утвердить план\n2. Утвердить смету")
    await wait(author.world, minutes=11)
    await submit(CancelRecord(vote.ballots[0].id, "ballot"), author, record_reason="План не готов")


async def assign(author: Reviewing, **answers: object) -> int:
    return await create(
        "action_item", author, action_for="organisation", action_organisation=1, **answers
    )


async def reassign(author: Reviewing) -> None:
    item_id = await assign(author)
    await author.edit(TYPES["action_item"], item_id, typed(action_organisation=2), tell=True)


async def move_milestone(author: Reviewing, *, tell: bool = True) -> None:
    item_id = await assign(author, action_phase=1)
    await author.edit(TYPES["action_item"], item_id, typed(action_due="2026-06-22"), tell=tell)


async def reach_milestones(author: Reviewing, count: int = 1) -> None:
    for number in range(1, count + 1):
        await add_item(author.world, f"Том {number}", NOBODY, "20.04.2026", ru("phase-initiation"))
        await submit(
            MarkReached(number), author, action_achieved_result="Издан", action_done_on="2026-03-01"
        )


async def reach_two_milestones(author: Reviewing) -> None:
    await reach_milestones(author, count=2)


async def hold(world: World) -> Meeting:
    meeting = await hold_meeting(world, "О плане работы")
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")
    await take_notes(world, meeting, 1, decided="Принять к сведению")
    return meeting


async def put_to_vote(author: Reviewing) -> None:
    await hold_meeting(author.world)
    await submit(
        assembly.NewBallot(1),
        author,
        ballot_kind="choice",
        ballot_question="Выбрать зал",
        ballot_options="Большой\nМалый",
    )
    await author.press(PutToVote)


async def issue(author: Reviewing) -> None:
    meeting = await hold(author.world)
    await review_minutes(author.world, meeting)
    await author.send(ResumeForm(meeting.id, "minutes_issue"))
    await author.press(SubmitForm)


async def after_issue(opener: Callback, author: Reviewing, **answers: object) -> None:
    await issue_minutes(author.world, await hold(author.world))
    await submit(opener, author, **answers)


async def replace_scan(author: Reviewing) -> None:
    await issue_minutes(author.world, await hold(author.world))
    await author.world.execute(
        "UPDATE minutes SET signed_at = issued_at, scanned_by = issued_by, scan = 'document:old'"
    )
    answers = {"minutes_scan": "скан.pdf", "minutes_scan_reason": "Не тот файл"}
    await submit(ReplaceMinutesScan(1, 1), author, **answers)


async def answer_applicant(opener: Callback, author: Reviewing, **answers: object) -> None:
    await submit_applications(author.world, 12)
    await submit(opener, author, **answers)


async def appoint(author: Reviewing) -> None:
    await submit(people.ChooseOrganiser(), author, staff_known=await person_id(author.world, CHAIR))


NEWCOMER = {"listing_name": "Анна Орлова", "listing_email": "orlova@example.org"}
CASES = [
    ("notice", partial(create, "inbox_answer")),
    (
        "notice",
        partial(answer_applicant, people.WriteToApplicant(1), inbox_answer_text="Ждём устав"),
    ),
    ("notice changed", move_meeting),
    ("notice recalled", cancel_meeting),
    ("part withdrawn", withdraw_question),
    ("group card", partial(create, "poll")),
    ("group new date", move_meeting),
    ("group result", cancel_meeting),
    ("roadmap news", assign),
    ("roadmap news", move_milestone),
    ("roadmap news", partial(move_milestone, tell=False)),
    ("roadmap news", reach_milestones),
    ("group card", reach_milestones),
    ("group news", reach_two_milestones),
    ("action item withdrawn", reassign),
    ("body changed", partial(create, "body", body_members=1)),
    ("hall ballot", put_to_vote),
    ("minutes issued", issue),
    ("minutes scanned", partial(after_issue, AddMinutesScan(1, 1), minutes_scan="скан.pdf")),
    ("minutes scanned", replace_scan),
    ("dissent", partial(after_issue, assembly.AddDissent(1, 2), text="Мы против")),
    ("dissent", partial(after_issue, assembly.AddItemDissent(1, 2), text="Мы против")),
    (
        "application decided",
        partial(answer_applicant, people.RefuseApplication(1, 1), text="Не наш профиль"),
    ),
    (
        "applicant listed",
        partial(
            answer_applicant,
            people.AcceptForParticipant(1, 1),
            applicant_participant=1,
            listing_role="contact",
        ),
    ),
    (
        "status changed",
        partial(
            submit,
            people.ChangeStatus(1),
            organisation_status="observes",
            organisation_reason="По их просьбе",
        ),
    ),
    (
        "listing ended",
        partial(submit, people.NewListing(1), **NEWCOMER, listing_role="main"),
    ),
    ("listing ended", partial(submit, people.ReplaceListing(1), **NEWCOMER)),
    ("organiser added", appoint),
]
"""A kind, and the steps that send it. The tests of every record type cover the other notices."""


@cached_step
async def set_up(world: World) -> None:
    await add_members(world)
    await connect_group(world)


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as world:
        await set_up(world)
        yield world


def test_every_kind_has_either_a_case_or_a_reason() -> None:
    kinds = [*{kind for kind, _send in CASES}, *collect_entries("emails", "WITHOUT_REVIEW")]
    for unreviewed in _REASONS.values():
        kinds += unreviewed
    assert sorted(kinds) == sorted(PRODUCT_KINDS)


@pytest.mark.parametrize("channel", [InChat, OnPage])
@pytest.mark.parametrize(("kind", "send"), CASES, ids=[kind for kind, _send in CASES])
async def test_message_stood_in_its_review(world: World, channel, kind: str, send) -> None:
    author = await channel.connect(world, ORGANISER)

    await send(author)

    condition = f"kind = '{kind}'"
    if send is issue:  # each organisation's copy says what was entered for it
        condition += f" AND person_id = {await person_id(world, CHAIR)}"
    sent = await author.list_sent(condition)
    assert sent
    for body, group in sent:
        author.assert_reviewed(body, group)


class SlowReader(InChat):
    """Sends each form after midnight, when a member has answered whatever was open."""

    async def send(self, callback: Callback) -> str:
        if type(callback) not in {SubmitForm, SubmitSilently}:
            return await super().send(callback)
        await press_old(self.world, CHAIR, RecordRsvp(1, Rsvp.COMING))
        await wait(self.world, hours=16, minutes=1)
        shown = await super().send(callback)
        assert ru("press-outdated") not in shown
        return shown


_CHANGED_BY_WAITING = {put_to_vote, reach_two_milestones}
"""The meeting ends; the first milestone's news goes, so that the second gets another message."""
_SLOW_CASES = [send for _kind, send in CASES if send not in _CHANGED_BY_WAITING]
_SLOW_CASES += [partial(create, name) for name in ("absentee_vote", "announcement", "meeting")]


@pytest.mark.nightly
@pytest.mark.parametrize("send", list(dict.fromkeys(_SLOW_CASES)))
async def test_time_and_a_members_answer_outdate_no_review(world: World, send) -> None:
    await send(await SlowReader.connect(world, ORGANISER))


@pytest.mark.parametrize("channel", [InChat, OnPage])
async def test_review_of_a_new_owner_names_both_owners(world: World, channel) -> None:
    author = await channel.connect(world, ORGANISER)

    await reassign(author)

    assert as_words(name_of(1)) in author.review
    assert as_words(name_of(2)) in author.review
    assert as_words(TITLE) not in author.review


@pytest.mark.parametrize("channel", [InChat, OnPage])
async def test_review_of_a_moved_milestone_has_its_message_once(world: World, channel) -> None:
    author = await channel.connect(world, ORGANISER)

    await move_milestone(author)

    assert author.review.count(as_words(ru("news-milestone-moved", count=1))) == 1


async def test_group_is_not_counted_as_a_person(world: World) -> None:
    author = await InChat.connect(world, ORGANISER)

    await move_meeting(author)

    for delayed in (0, 1):
        assert as_words(ru("record-goes", count=1, delayed=delayed)) not in author.review
