"""Buttons and forms are authorised, and one that no policy covers stops the start-up."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import pytest

from bot.features.assembly.callbacks import ShowMeeting, ShowMinutes
from bot.framework.callbacks import Callback
from bot.framework.feature import Route
from bot.framework.permissions import Permission
from bot.framework.policies import (
    authorise_callback,
    authorise_form,
    check_policy_coverage,
    object_ids,
)
from bot.framework.records import access
from bot.framework.records.callbacks import CopyAsText, ShowHistory
from bot.framework.records.models import Subject
from bot.framework.screen import Screen
from tests.support.plugins import ALL_FEATURES
from tests.support.steps.assembly import add_meeting
from tests.support.steps.roles import INSIDERS, add_every_role, ask, by_link, find_allowed
from tests.support.world import World

MEETING = Subject("meeting", 1)
EDIT_MEETING = ALL_FEATURES.record_types["meeting"].edit_form_name


class ShowInvoice(Callback, tag="test1"):
    invoice_id: int


class ShowBallotAgain(Callback, tag="test2"):
    ballot_id: int


class ShowBallotByPlainNumber(Callback, tag="test3"):
    ballot: int


class ShowMatchOfBallot(Callback, tag="test4"):
    ballot_id: int
    match_id: int
    is_folded: bool


@pytest.mark.parametrize(
    ("trigger", "permission", "message"),
    [
        (ShowInvoice, Permission.READ, "policy for 'invoice'"),
        (ShowBallotAgain, Permission.PUBLIC, "policy for 'ballot' with PUBLIC"),
        (ShowBallotByPlainNumber, Permission.READ, "ShowBallotByPlainNumber.ballot"),
    ],
)
def test_a_route_without_a_policy_is_rejected(
    trigger: type[Callback], permission: Permission, message: str
) -> None:
    route = Route(trigger, lambda *_: Screen(()), permission)
    with pytest.raises(ValueError, match=message):
        check_policy_coverage(replace(ALL_FEATURES, routes=(route,)))


@pytest.mark.parametrize("object_type", ALL_FEATURES.policies)
def test_every_policy_is_needed(object_type: str) -> None:
    policies = dict(ALL_FEATURES.policies)
    del policies[object_type]
    with pytest.raises(ValueError, match=f"policy for '{object_type}'"):
        check_policy_coverage(replace(ALL_FEATURES, policies=policies))


def test_only_the_fields_that_name_an_object_need_a_policy() -> None:
    route = Route(ShowMatchOfBallot, lambda *_: Screen(()), Permission.READ)
    check_policy_coverage(replace(ALL_FEATURES, routes=(route,)))
    assert object_ids(ShowMatchOfBallot(7, 8, is_folded=True)) == {"ballot": 7}


async def test_a_permission_needs_its_role_and_a_policy_that_lists_it(world: World) -> None:
    await add_every_role(world)
    assert await find_allowed(world, Permission.READ) == INSIDERS
    assert await find_allowed(world, Permission.MANAGE, meeting=1) == {"staff"}
    assert await find_allowed(world, Permission.PUBLIC, meeting=1) == set()


async def test_a_button_with_a_check_of_its_own_needs_its_permission_too(world: World) -> None:
    """The check of `CopyAsText` lets every reader of the record pass, but it is for staff."""
    await add_every_role(world)
    press = partial(authorise_callback, callback=CopyAsText(1, "meeting"))
    assert await ask(world, "staff", press) is None
    assert await ask(world, "neighbour", press) == "button-expired"


async def test_a_button_is_refused_by_its_own_check_or_by_its_objects_policy(world: World) -> None:
    await add_every_role(world)
    unsent = await add_meeting(world, is_remote=True, called_at=None)
    for callback in (ShowHistory(unsent.id, "absentee_vote"), ShowMinutes(unsent.id)):
        press = partial(authorise_callback, callback=callback)
        assert await ask(world, "staff", press) is None
        assert await ask(world, "neighbour", press) == "button-expired"


async def test_an_emailed_link_presses_only_the_buttons_of_its_subject(world: World) -> None:
    await add_every_role(world)
    other = await add_meeting(world)

    async def press(callback: Callback) -> object:
        return await ask(world, "main", lambda r: authorise_callback(by_link(r, MEETING), callback))

    assert await press(ShowMeeting(MEETING.id)) is None
    assert await press(ShowMeeting(other.id)) == "button-expired"


async def test_a_form_needs_its_policy_and_a_session(world: World) -> None:
    await add_every_role(world)
    fill = partial(authorise_form, form_name=EDIT_MEETING, subject=MEETING.id)
    assert await ask(world, "staff", fill) is world.app.context.forms[EDIT_MEETING]
    assert await ask(world, "neighbour", fill) == "button-expired"
    assert await ask(world, "staff", lambda r: fill(by_link(r, MEETING))) == "form-out-of-date"
    assert await ask(world, "staff", partial(fill, form_name="unknown")) == "form-out-of-date"


async def test_a_forms_own_check_applies_besides_its_policy(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Staff may edit any meeting, but the form of an edit refuses a cancelled one."""
    await add_every_role(world)
    monkeypatch.setattr(access, "is_cancelled", lambda *_: True)
    fill = partial(authorise_form, form_name=EDIT_MEETING, subject=MEETING.id)
    assert await ask(world, "staff", fill) == "record-is-cancelled"
