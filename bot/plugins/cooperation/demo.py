"""Seeds the demo's links, shares and joint projects from links.json and projects.json."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

from pydantic import BaseModel

from bot.features.people.organisations.services import update_details
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.services import create as create_item
from bot.framework.acting import ActingFor
from bot.framework.i18n import Language
from bot.framework.records.editing import created
from bot.framework.request import Request
from bot.lib.parsing.text import join_filled
from bot.plugins.cooperation import services
from bot.plugins.cooperation.handlers import LINK, PROJECT
from bot.plugins.cooperation.models import Link, LinkKind, LinkState, Project, ProjectStage
from bot.plugins.cooperation.repository import ProjectRepository
from bot.sandbox.demo.driver import ChatDriver
from bot.sandbox.demo.scene import Moment, Scene
from storage.store import Store

DATA_YEAR = 2016
"""The year in which the dates of projects.json are current."""
MILESTONE_INTERVAL = timedelta(weeks=13)

Members = Mapping[str, tuple[int, str]]
"""The (representative's Telegram id, short name) of each participant, by its id."""


class DemoContract(BaseModel):
    number: dict[Language, str]
    age_days: int
    """How long before today it was signed."""


class DemoLink(BaseModel):
    """An entry of links.json. Its supplier and customer are ids from participants.json."""

    supplier: str
    customer: str
    kind: LinkKind
    is_active: bool
    subject: dict[Language, str]
    contract: DemoContract | None = None


class DemoLinks(BaseModel):
    links: list[DemoLink]
    contract_text: dict[Language, str]
    """How a contract is typed: a format with its `number` and its `day`."""
    shares: dict[str, int]
    """The `cluster_share` that participants declare, in per cent, by participant id."""


def load_links() -> DemoLinks:
    return DemoLinks.model_validate_json(Path(__file__).with_name("links.json").read_bytes())


def _act_as(
    driver: ChatDriver, store: Store, members: Members, participant_id: str
) -> tuple[Request, int]:
    """Return a request of a participant's representative, and the id of their organisation."""
    user_id, _short_name = members[participant_id]
    request = driver.request_of(store, user_id)
    return request, request.list_acting_ids()[0]


async def seed_links(driver: ChatDriver, members: Members) -> None:
    """Have suppliers state the links, customers confirm them, and organisations declare shares."""
    data = load_links()

    def seed(store: Store) -> None:
        for demo_link in data.links:
            supplier, supplier_id = _act_as(driver, store, members, demo_link.supplier)
            customer, customer_id = _act_as(driver, store, members, demo_link.customer)
            stated = Link(
                supplier_id=supplier_id,
                customer_id=customer_id,
                kind=demo_link.kind,
                subject=demo_link.subject[driver.language],
                is_active=demo_link.is_active,
            )
            if contract := demo_link.contract:
                text = data.contract_text[driver.language].format(
                    number=contract.number[driver.language],
                    day=supplier.today - timedelta(days=contract.age_days),
                )
                stated = replace(stated, has_contract=True, contract=text)
            link = LINK.get(supplier, services.add_link(supplier, stated))
            created(supplier, LINK, link.id)
            acting_for = ActingFor(customer_id, link.customer_name, is_entered=False)
            services.answer_link(customer, link, acting_for, LinkState.CONFIRMED)
        for participant_id, share in data.shares.items():
            request, organisation_id = _act_as(driver, store, members, participant_id)
            old = store.organisations.get(organisation_id)
            representative = store.listings.list_for(organisation_id)[0]
            contact_parts = [representative.name, representative.email]
            contact = join_filled(", ", contact_parts)
            details = replace(old.details, cluster_share=str(share), partner_contact=contact)
            update_details(request, old, details)

    await driver.app.database.transaction(seed)
    await driver.settle()


async def seed_projects(
    driver: ChatDriver, organiser_id: int, members: Members, *, year: int
) -> None:
    """Have the leads create the projects, dated around `year`, and the organiser add milestones."""
    rows = json.loads(Path(__file__).with_name("projects.json").read_text(encoding="utf-8"))

    def shift_date(iso_date: str) -> date:
        day = date.fromisoformat(iso_date)
        return day.replace(year=day.year + year - DATA_YEAR)

    def seed(store: Store) -> None:
        for row in rows:
            texts = row["texts"][driver.language]
            lead, lead_id = _act_as(driver, store, members, row["participants"][0])
            ticked = {}
            for participant_id in row["participants"][1:]:
                _request, organisation_id = _act_as(driver, store, members, participant_id)
                ticked[organisation_id] = ""  # only the ids are stored, not the names
            role_lines = []
            for participant_id, role in zip(row["participants"], texts["roles"], strict=True):
                _user_id, short_name = members[participant_id]
                role_lines.append(f"{short_name} — {role}")
            project = Project(
                title=texts["title"],
                goal=texts["goal"],
                lead_id=lead_id,
                ticked=ticked,
                roles="\n".join(role_lines),
                stage=ProjectStage(row["stage"]),
                budget=texts["budget"],
                starts_on=min(shift_date(row["start"]), lead.today),
                ends_on=shift_date(row["end"]),
                result=texts["result"],
                needs="\n".join(texts["needs"]) or None,
            )
            project_id = lead.store.use(ProjectRepository).add(project)
            created(lead, PROJECT, project_id)
            for number, text in enumerate(texts.get("milestones", ()), 1):
                due = lead.today + number * MILESTONE_INTERVAL
                milestone = ActionItem(
                    text=text, due=due, organisation_id=lead_id, project_id=project_id
                )
                create_item(driver.request_of(store, organiser_id), milestone)

    await driver.app.database.transaction(seed)
    await driver.settle()


async def _seed(scene: Scene) -> None:
    await seed_links(scene.driver, scene.members)
    await seed_projects(
        scene.driver, scene.organisers[0], scene.members, year=scene.dates.preparation.year
    )


STEPS = {Moment.FIRST_MEETINGS_HELD: _seed}
