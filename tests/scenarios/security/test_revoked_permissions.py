"""A form cannot be continued after its permission is revoked."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

import pytest

from bot.features.people.models import OrganisationStatus
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.announcements import (
    ANNOUNCEMENT_TEXT,
    compose_announcement,
    send_announcement,
)
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.people import change_status, submit_application
from tests.support.steps.records import texts
from tests.support.steps.roadmap import open_item, start_item
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.steps.voters import add_representative
from tests.support.world import World

ORGANISER, ANNA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER]
Setup = Callable[[World], Awaitable[object]]


@dataclass(frozen=True)
class FormCase:
    """A form started with permission, and the next step, attempted without it."""

    begin: Setup
    button: str = ""
    """Label of the button to press if `text` is empty."""
    text: str = ""
    """Answer to type."""


async def _start_meeting_edit(world: World) -> None:
    await meetings.call_meeting(world)
    await world.presses(ORGANISER, ru("record-edit"), ru("label-meeting_place"))


async def _fill_meeting_edit(world: World) -> None:
    await _start_meeting_edit(world)
    await world.says(ORGANISER, "Академгородок")


async def _fill_cancellation(world: World) -> None:
    await meetings.call_meeting(world)
    await world.presses(ANNA, ru("rsvp-coming"))
    await meetings.open_meeting(world, ORGANISER, ru("meeting-cancel"))
    await world.says(ORGANISER, "Зал занят")


async def _start_ballot(world: World) -> None:
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, ru("absentee-new"), ru("ballot-kind-motion"))


async def _list_ballot_fields(world: World) -> None:
    await absentee.compose_vote(world)
    await world.presses(ORGANISER, ru("form-correct"))


async def _fill_milestone(world: World) -> None:
    await start_item(
        world, "Каталог участников", users.participant(MANUFACTURER).short_name, "01.08.2026"
    )


async def _start_announcement(world: World) -> None:
    await world.says(ORGANISER, "/announce")


async def _start_announcement_edit(world: World) -> None:
    await send_announcement(world)
    await world.presses(ORGANISER, ru("record-edit"), ru("label-announcement_confirm"))


async def _fill_status(world: World) -> None:
    await world.says(ORGANISER, "/participants")
    await world.presses(
        ORGANISER,
        users.participant(CERAMICS).short_name,
        ru("organisation-change-status"),
        ru("organisation-status-former"),
    )
    await world.says(ORGANISER, "Нет денег")


async def _fill_rejection(world: World) -> None:
    await submit_application(world, users.participant(6), person=users.COLLEAGUE)
    await world.presses(ORGANISER, ru("application-refuse"))
    await world.says(ORGANISER, "Не подходит")


ORGANISER_FORMS = {
    "scheduling a meeting": FormCase(meetings.fill_meeting_form, button=ru("form-send-meeting")),
    "changing a meeting": FormCase(_start_meeting_edit, text="Академгородок"),
    "sending a change": FormCase(_fill_meeting_edit, button=ru("record-save")),
    "cancelling a meeting": FormCase(_fill_cancellation, button=ru("meeting-cancel-yes")),
    "writing a ballot": FormCase(_start_ballot, text=absentee.QUESTION),
    "choosing the kind of a ballot": FormCase(_list_ballot_fields, button=ru("label-ballot_kind")),
    "sending a ballot": FormCase(absentee.compose_vote, button=ru("form-send-absentee_vote")),
    "planning a milestone": FormCase(_fill_milestone, button=ru("form-send-action_item")),
    "writing an announcement": FormCase(_start_announcement, text=ANNOUNCEMENT_TEXT),
    "sending an announcement": FormCase(compose_announcement, button=ru("form-send-announcement")),
    "editing an announcement": FormCase(_start_announcement_edit, button=ru("record-save")),
    "changing a status": FormCase(_fill_status, button=ru("status-remove-vote")),
    "refusing an application": FormCase(
        _fill_rejection, button=ru("form-send-application_refusal")
    ),
}


async def _continue_form(world: World, person: int, form: FormCase) -> str:
    if form.text:
        return await world.says(person, form.text)
    return await world.presses(person, form.button)


async def _snapshot(world: World) -> list[object]:
    tables = (
        "meetings",
        "ballots",
        "action_items",
        "announcements",
        "organisations",
        "applications",
    )
    entries = await world.rows("SELECT entry FROM journal")
    deliveries = await world.rows("SELECT person_id, kind, key FROM outbox")
    return [entries, deliveries, *[await world.rows(f"SELECT * FROM {table}") for table in tables]]


@pytest.mark.parametrize("form", ORGANISER_FORMS.values(), ids=ORGANISER_FORMS)
async def test_removed_organiser_cannot_continue_a_form(world: World, form: FormCase) -> None:
    await meetings.set_up_members(world)
    await form.begin(world)
    await remove_organiser(world, ORGANISER)
    before = await _snapshot(world)
    await _continue_form(world, ORGANISER, form)
    assert await _snapshot(world) == before
    transcript = "\n".join(texts(world, ORGANISER))
    assert ru("menu-newcomer") in transcript, "the menu replaces the form"
    assert "устарел" in world.alert(ORGANISER) or form.text
    menu = await world.says(ORGANISER, "/menu")
    assert ru("form-resume") not in world.labels(ORGANISER), menu


async def _start_report(world: World) -> None:
    await _fill_milestone(world)
    await world.presses(ORGANISER, ru("form-send-action_item"))
    await open_item(world, ANNA, "Каталог")
    await world.presses(ANNA, ru("report-new"))


async def _fill_report(world: World) -> None:
    await _start_report(world)
    await world.says(ANNA, "Издан", "вчера")


async def _make_former(world: World) -> None:
    name = users.participant(MANUFACTURER).short_name
    await change_status(world, name, OrganisationStatus.FORMER)


MEMBER_FORMS = {
    "reporting a milestone": FormCase(_start_report, text="Издан"),
    "sending the report": FormCase(_fill_report, button=ru("form-send-report")),
}


@pytest.mark.parametrize("form", MEMBER_FORMS.values(), ids=MEMBER_FORMS)
async def test_former_member_cannot_continue_a_form(world: World, form: FormCase) -> None:
    await meetings.set_up_members(world)
    await form.begin(world)
    await _make_former(world)
    before = await _snapshot(world)
    await _continue_form(world, ANNA, form)
    assert await _snapshot(world) == before
    assert "больше не участвует" in world.screen(ANNA), "the menu replaces the form"
    assert "устарел" in world.alert(ANNA) or form.text
    await world.says(ANNA, "/menu")
    assert ru("form-resume") not in world.labels(ANNA)


async def test_reinstated_organiser_can_resume_the_draft(world: World) -> None:
    await meetings.set_up_members(world)
    await _fill_milestone(world)
    await remove_organiser(world, ORGANISER)
    await world.presses(ORGANISER, ru("form-send-action_item"))
    await add_organiser(world, ORGANISER)
    await world.says(ORGANISER, "/desk")
    assert "Каталог участников" in await world.presses(ORGANISER, ru("form-resume"))
    await world.presses(ORGANISER, ru("form-send-action_item"))
    assert await world.rows("SELECT COUNT(*) FROM action_items") == [(1,)]


@pytest.mark.parametrize("form", ORGANISER_FORMS.values(), ids=ORGANISER_FORMS)
async def test_representative_role_does_not_unlock_organiser_forms(
    world: World, form: FormCase
) -> None:
    await meetings.set_up_members(world)
    await add_representative(world, 4, ORGANISER)
    await form.begin(world)
    await remove_organiser(world, ORGANISER)
    before = await _snapshot(world)
    await _continue_form(world, ORGANISER, form)
    assert await _snapshot(world) == before
    await world.says(ORGANISER, "/menu")
    assert ru("menu-roadmap") in world.labels(ORGANISER), "representative permissions remain"


@pytest.mark.parametrize("form", MEMBER_FORMS.values(), ids=MEMBER_FORMS)
async def test_second_organisation_does_not_unlock_a_former_ones_forms(
    world: World, form: FormCase
) -> None:
    await meetings.set_up_members(world)
    await add_representative(world, 4, ANNA)
    await form.begin(world)
    await _make_former(world)
    before = await _snapshot(world)
    await _continue_form(world, ANNA, form)
    assert await _snapshot(world) == before
    await world.says(ANNA, "/roadmap")
    assert "Дорожная карта" in world.screen(ANNA)
