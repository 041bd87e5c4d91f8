"""Plans the demo's dates, and seeds its road map and announcement."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from bot.features.roadmap import lifecycle, template
from bot.features.roadmap import services as roadmap
from bot.features.roadmap.forms import ASSEMBLY_DATE
from bot.features.roadmap.models import ActionItem, Phase
from bot.features.roadmap.rules import TemplateRole, has_estimated_day
from bot.framework.request import Request
from bot.lib.work_calendar import WorkCalendar
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import ChatDriver

SINCE_FIRST_ASSEMBLY = timedelta(days=18)
SINCE_PREPARATION = timedelta(days=4)
LEGAL_FORM_DURATION = timedelta(days=24)
"""The time from the first assembly to the choice of a legal form, as in the road map template."""


@dataclass(frozen=True)
class DemoDates:
    """The days on which the demo's meetings are held and its ballot ends."""

    first_assembly: date
    working_group: date
    council: date
    preparation: date
    """The day on which the organisers create the road map, the second assembly and the ballot."""
    ballot_end: date
    second_assembly: date


def plan_dates(today: date, calendar: WorkCalendar) -> DemoDates:
    """Return working days for a demo first opened `today`; the last two are ahead."""
    preparation = calendar.working_day_on_or_before(today - SINCE_PREPARATION)
    first_assembly = min(
        calendar.working_day_on_or_after(today - SINCE_FIRST_ASSEMBLY),
        calendar.add_working_days(preparation, -4),
    )
    ballot_end = calendar.working_day_on_or_after(first_assembly + LEGAL_FORM_DURATION)
    return DemoDates(
        first_assembly,
        working_group=calendar.add_working_days(preparation, -3),
        council=calendar.add_working_days(preparation, -1),
        preparation=preparation,
        ballot_end=ballot_end,
        second_assembly=calendar.add_working_days(ballot_end, 2),
    )


def seed_roadmap(request: Request, owner_names: Sequence[str], dates: DemoDates) -> None:
    """Apply the template, dated from the first assembly, which it records as held.

    `owner_names` are the organisations for the template's roles. One extra milestone is overdue
    when seeding ends.
    """
    organisations = request.store.organisations.list_all()
    ids_by_name = {organisation.name: organisation.id for organisation in organisations}
    answers = {}
    for role, name in zip(TemplateRole, owner_names, strict=True):
        answers[f"template_{role}"] = str(ids_by_name[name])
    answers[ASSEMBLY_DATE] = dates.first_assembly.isoformat()
    template.create_milestones(request, answers)
    for milestone in request.store.action_items.list_milestones():
        if has_estimated_day(milestone):
            lifecycle.save(request, milestone)  # the organiser confirms the template's day
    text, result = load_content(request.language).overdue_milestone
    extra = ActionItem(
        text=text,
        result=result,
        due=dates.preparation,
        phase=Phase.STRATEGY,
        organisation_id=ids_by_name[owner_names[0]],
    )
    roadmap.create(request, extra)


async def seed_announcement(driver: ChatDriver, organiser_id: int) -> None:
    content = load_content(driver.language)
    await driver.says(organiser_id, "/announce", content.announcement)
    await driver.presses_keys(organiser_id, "label-announcement_subject")
    await driver.says(organiser_id, content.announcement_subject)
    await driver.presses_keys(
        organiser_id, "label-announcement_send_at", "send-time-now", "form-send-announcement"
    )


async def seed_inbox(driver: ChatDriver, member_id: int) -> None:
    """Reply to the announcement, which is the member's newest message."""
    notice_id = driver.messages(member_id)[-1]["message_id"]
    text = load_content(driver.language).announcement_reply
    driver.telegram.say(member_id, text, reply_to=notice_id)
    await driver.settle()
