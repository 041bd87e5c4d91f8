"""A message goes only to somebody who has the right to it at the moment of sending."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import AddDissent
from bot.features.assembly.models import Meeting
from bot.features.people.models import OrganisationStatus
from bot.framework.messages import MessageKind
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.screen import Text, screen
from tests.support.email_samples import PRODUCT_KINDS
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR
from tests.support.snapshots import cached_step
from tests.support.steps.assembly import mark_left
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import answer_questions, issue_minutes, person_id
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.records import wait
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = CHAIR + 1
FOR_THOSE_WHO_LEFT = {
    "application decided",
    "file not received",
    "file not sent",
    "file removal",
    "inbox receipt",
    "listing ended",
    "notice recalled",
    "organiser removed",
    "status changed",
    "text removal",
    "voting cancelled",
}
"""They tell of a lost right, take something back, or answer what the person has sent."""
ALWAYS_ABOUT_MINUTES = {"minutes issued", "minutes scanned"}
"""The policy of those minutes decides who gets them, since a former voter does too."""
FOR_STAFF = {
    "absentee vote not opened",
    "application sent",
    "chat connected",
    "chat failed",
    "error notice",
    "list read",
    "organiser added",
    "project created",
    "restore notice",
    "secretary left",
    "staff roadmap news",
    "version uploaded",
    "weekly note",
}


@cached_step
async def hold_meeting(world: World) -> None:
    await samples.add_members(world)
    meeting = await samples.hold_meeting(world, "О взносе")
    await samples.vote_by_hands(world, meeting, "Взнос 5000", "+-+++++")
    await mark_left(world, meeting, 1)


@pytest.fixture
async def meeting(world: World) -> Meeting:
    await hold_meeting(world)
    return await as_organiser(world, lambda request: request.store.meetings.get(1))


async def let_chair_leave(world: World) -> None:
    await change_status(world, samples.name_of(1), OrganisationStatus.FORMER)


async def send_each_kind(
    world: World, monkeypatch: pytest.MonkeyPatch, account: int, about: Subject | None
) -> set[str]:
    """Queue a message of every kind, with none of its own checks, and return those that arrive."""
    reader_id = await person_id(world, account)
    kinds = [MessageKind.DECLARED[name] for name in sorted(PRODUCT_KINDS)]
    monkeypatch.setattr(MessageKind, "DECLARED", {})
    bare_kinds = [MessageKind(kind.name, permission=kind.permission) for kind in kinds]

    def queue(request: Request) -> None:
        reader = request.store.people.get(reader_id)
        for kind in bare_kinds:
            message = screen(Text.of("as-is", text=kind.name))
            request.notify(reader, message, kind=kind, key="probe", about=about)

    await as_organiser(world, queue)
    await wait(world, minutes=5)
    return PRODUCT_KINDS & {message.get("text") for message in world.messages(account)}


@pytest.mark.parametrize("about", [Subject("meeting", 1), Subject("minutes", 1), None])
async def test_whoever_has_left_gets_only_what_is_meant_for_them(
    world: World, meeting: Meeting, monkeypatch, about: Subject | None
) -> None:
    await let_chair_leave(world)
    arrived = await send_each_kind(world, monkeypatch, CHAIR, about)
    if about != Subject("minutes", 1):
        arrived -= ALWAYS_ABOUT_MINUTES
    assert arrived == FOR_THOSE_WHO_LEFT


async def test_dismissed_organiser_gets_only_what_a_member_does(
    world: World, meeting: Meeting, monkeypatch
) -> None:
    await add_organiser(world, MEMBER)
    await remove_organiser(world, MEMBER)
    arrived = await send_each_kind(world, monkeypatch, MEMBER, Subject.of(meeting))
    assert PRODUCT_KINDS - arrived == FOR_STAFF


async def test_chair_who_has_left_hears_no_more_and_staff_ask_another(
    world: World, meeting: Meeting
) -> None:
    await issue_minutes(world, meeting)
    await let_chair_leave(world)
    message_count = len(world.messages(CHAIR))

    await press(world, MEMBER, AddDissent(1, 2))
    await world.says(MEMBER, "Сроки нереальны")
    await world.presses_keys(MEMBER, "form-send-dissent")
    assert "Сроки нереальны" in str(world.messages(ORGANISER))
    assert ru("task-minutes-no-signer") in await world.says(ORGANISER, "/tasks")
    await wait(world, days=3)

    assert len(world.messages(CHAIR)) == message_count
    assert "Сроки нереальны" not in str(world.messages(CHAIR))

    await world.says(ORGANISER, "/tasks")
    await world.presses_keys(ORGANISER, "task-minutes-no-signer")
    await answer_questions(world)
    await world.presses_keys(ORGANISER, "form-send-minutes_issue")
    [(asked_id,)] = await world.rows("SELECT asked_id FROM minutes WHERE edition = 2")
    assert asked_id not in {None, await person_id(world, CHAIR)}
