"""Seeds the demo's joint projects and needs from projects.json."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.ui.i18n import Language

if TYPE_CHECKING:
    from bot.sandbox.demo.cluster import DemoParticipant  # avoids an import cycle

DATA_YEAR = 2016
"""The year in which the dates of projects.json are current."""
SLOW_INVITEE = "org-01"
"""Leaves its first invitation unanswered."""
NEED_OWNERS = ("org-02", "org-10", "org-17")
"""The organisations whose needs are on the board."""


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
    driver: ChatDriver, participants: Sequence[DemoParticipant], *, year: int
) -> None:
    """Have the leads create and staff the projects, with dates moved to around `year`.

    All leads take each step together, which is faster than taking turns.
    """
    by_id = {participant.id: participant for participant in participants}
    leads = {by_id[each.participants[0]].person: each for each in load_projects(driver.language)}
    await _all_say(driver, dict.fromkeys(leads, "/cooperation"))
    await _all_press(driver, leads, "projects", "project-new")
    await _all_say(driver, {lead: project.title for lead, project in leads.items()})
    await _all_say(driver, {lead: project.goal for lead, project in leads.items()})
    await _all_press(driver, leads, "form-send-project")
    await _fill_details(driver, leads, year=year)
    await _add_participants(driver, leads, by_id)
    needs = {lead: "\n".join(project.needs) for lead, project in leads.items() if project.needs}
    await _all_press(driver, needs, "need-add")
    await _all_say(driver, needs)
    needs = {by_id[key].person: by_id[key].needs for key in NEED_OWNERS}
    await _all_say(driver, dict.fromkeys(needs, "/cooperation"))
    await _all_press(driver, needs, "needs", "need-add")
    await _all_say(driver, needs)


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
    await _all_press(driver, leads, "project-edit")
    for position, name in enumerate(next(iter(answers.values()))):
        if position:
            await _all_press(driver, leads, "form-correct")
        await _all_press(driver, leads, f"label-project_{name}")
        await _all_say(driver, {lead: answers[lead][name] for lead in leads})
    await _all_press(driver, leads, "form-send-project_edit")


async def _add_participants(
    driver: ChatDriver, leads: Mapping[int, DemoProject], by_id: Mapping[str, DemoParticipant]
) -> None:
    to_answer = Counter({by_id[SLOW_INVITEE].person: -1})
    for position in range(1, max(len(project.roles) for project in leads.values())):
        inviting = {lead: each for lead, each in leads.items() if position < len(each.roles)}
        invitees = {lead: by_id[each.participants[position]] for lead, each in inviting.items()}
        await _all_press(driver, inviting, "project-invite")
        await driver.all_press({lead: invitee.short_name for lead, invitee in invitees.items()})
        await _all_say(driver, {lead: each.roles[position] for lead, each in inviting.items()})
        to_answer.update(invitee.person for invitee in invitees.values())
    for answered in range(max(to_answer.values())):
        user_ids = [user_id for user_id, count in to_answer.items() if count > answered]
        await _all_press(driver, user_ids, "project-confirm-invited")


async def _all_say(driver: ChatDriver, texts: Mapping[int, str]) -> None:
    for user_id, text in texts.items():
        driver.telegram.say(user_id, text)
    await driver.settle()


async def _all_press(driver: ChatDriver, user_ids: Collection[int], *keys: str) -> None:
    for key in keys:
        await driver.all_press(dict.fromkeys(user_ids, button_label(driver, key)))
