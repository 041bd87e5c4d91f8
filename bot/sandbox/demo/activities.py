"""Seeds the demo's road map and announcement."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.roadmap import lifecycle, template
from bot.features.roadmap import services as roadmap
from bot.features.roadmap.forms import ASSEMBLY_DATE
from bot.features.roadmap.models import ActionItem, Phase
from bot.features.roadmap.rules import (
    LEGAL_FORM_CODE,
    TEMPLATE,
    TemplateRole,
    template_due_date,
)
from bot.framework.request import Request
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.dates import DemoDates
from bot.sandbox.demo.driver import ChatDriver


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
    for entry in TEMPLATE:
        if entry.offset_days < 0:  # the organiser enters the cluster's history herself
            day = template_due_date(entry, dates.first_assembly, request.app.calendar)
            roadmap.create(request, template.build_milestone(request, entry, day, answers))
    template.create_milestones(request, answers)
    for milestone in request.store.action_items.list_milestones():
        if milestone.phase is Phase.INITIATION:
            lifecycle.close(request, milestone, day=milestone.due)
        elif milestone.code == LEGAL_FORM_CODE and milestone.due != dates.ballot_end:
            lifecycle.save(request, replace(milestone, due=dates.ballot_end))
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
    await driver.presses_keys(organiser_id, "form-send-announcement")


async def seed_inbox(driver: ChatDriver, member_id: int) -> None:
    """Reply to the announcement, which is the member's newest message."""
    notice_id = driver.messages(member_id)[-1]["message_id"]
    text = load_content(driver.language).announcement_reply
    driver.telegram.say(member_id, text, reply_to=notice_id)
    await driver.settle()
