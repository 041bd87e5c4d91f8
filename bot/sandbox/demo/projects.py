"""Seeds the demo's joint projects and needs from projects.json."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.ui.i18n import Language

DATA_YEAR = 2016
"""The year in which the dates of projects.json are current."""
SLOW_INVITEE = "org-01"
"""Leaves its first invitation unanswered."""


@dataclass(frozen=True)
class DemoProject:
    title: str
    goal: str
    stage: str
    budget: str
    start: str
    end: str
    result: str
    participants: list[str]
    """Values of `DemoParticipant.id`, the lead's first."""
    roles: list[str]
    """In the order of `participants`."""
    needs: list[str]


def load_projects(language: Language = Language.RU) -> list[DemoProject]:
    rows = json.loads(Path(__file__).with_name("projects.json").read_text(encoding="utf-8"))
    for row in rows:
        row.update(row.pop("texts")[language])
    return [DemoProject(**row) for row in rows]


async def seed_projects(
    driver: ChatDriver,
    members: Mapping[str, tuple[int, str]],
    *,
    year: int,
) -> None:
    """Have the leads create and staff the projects, with dates moved to around `year`.

    `members` gives (user id, organisation's name) by participant id.
    All leads take each step together, which is faster than taking turns.
    """
    leads = {members[each.participants[0]][0]: each for each in load_projects(driver.language)}
    await driver.all_say(dict.fromkeys(leads, "/cooperation"))
    await driver.all_press_keys(leads, "projects", "project-new")
    await driver.all_say({lead: project.title for lead, project in leads.items()})
    await driver.all_say({lead: project.goal for lead, project in leads.items()})
    await driver.all_press_keys(leads, "form-send-project")
    await _fill_details(driver, leads, year=year)
    await _add_participants(driver, leads, members)
    needs = {lead: "\n".join(project.needs) for lead, project in leads.items() if project.needs}
    await driver.all_press_keys(needs, "need-add")
    await driver.all_say(needs)


async def _fill_details(driver: ChatDriver, leads: Mapping[int, DemoProject], *, year: int) -> None:
    def moved(iso_date: str) -> str:
        day = date.fromisoformat(iso_date)
        return day.replace(year=day.year + year - DATA_YEAR).isoformat()

    answers = {
        lead: {
            "role": project.roles[0],
            "stage": button_label(driver, f"project-stage-{project.stage}"),
            "budget": project.budget,
            "start": moved(project.start),
            "end": moved(project.end),
            "result": project.result,
        }
        for lead, project in leads.items()
    }
    await driver.all_press_keys(leads, "project-edit")
    for position, name in enumerate(next(iter(answers.values()))):
        if position:
            await driver.all_press_keys(leads, "form-correct")
        await driver.all_press_keys(leads, f"label-project_{name}")
        await driver.all_say({lead: answers[lead][name] for lead in leads})
    await driver.all_press_keys(leads, "form-send-project_edit")


async def _add_participants(
    driver: ChatDriver, leads: Mapping[int, DemoProject], members: Mapping[str, tuple[int, str]]
) -> None:
    to_answer = Counter({members[SLOW_INVITEE][0]: -1})
    for position in range(1, max(len(project.roles) for project in leads.values())):
        inviting = {lead: each for lead, each in leads.items() if position < len(each.roles)}
        invitees = {lead: members[each.participants[position]] for lead, each in inviting.items()}
        await driver.all_press_keys(inviting, "project-invite")
        await driver.all_press({lead: name for lead, (_, name) in invitees.items()})
        await driver.all_say({lead: each.roles[position] for lead, each in inviting.items()})
        to_answer.update(user_id for user_id, _ in invitees.values())
    for answered in range(max(to_answer.values())):
        user_ids = [user_id for user_id, count in to_answer.items() if count > answered]
        await driver.all_press_keys(user_ids, "project-confirm-invited")
