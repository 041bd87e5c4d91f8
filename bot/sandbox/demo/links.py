"""Seeds the demo's links and declared shares, which are listed in links.json."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from pydantic import BaseModel

from bot.cooperation.links.rules import LinkKind, Relation
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.ui.i18n import Language


class DemoLink(BaseModel):
    """The sides are ids from participants.json."""

    supplier: str
    customer: str
    kind: LinkKind
    is_active: bool
    subject: dict[Language, str]


class DemoLinks(BaseModel):
    links: list[DemoLink]
    shares: dict[str, int]
    """Per cent, by participant id."""


def load_links() -> DemoLinks:
    return DemoLinks.model_validate_json(Path(__file__).with_name("links.json").read_bytes())


async def seed_links(driver: ChatDriver, members: Mapping[str, tuple[int, str]]) -> None:
    """Have suppliers state the links, customers confirm them, and organisations declare shares.

    `members` is {participant id: (its representative's Telegram id, its short name)}.
    """
    data = load_links()
    for link in data.links:
        (supplier, _), (customer, customer_name) = members[link.supplier], members[link.customer]
        relation = Relation.SUPPLIES if link.is_active else Relation.WILL_SUPPLY
        answers = (
            customer_name,
            button_label(driver, f"link-relation-{relation}"),
            link.subject[driver.language],
            button_label(driver, f"link-kind-{link.kind}"),
        )
        await driver.says(supplier, "/cooperation")
        await driver.presses_keys(supplier, "links-add")
        for answer in answers:  # without waiting for each question, which is faster
            driver.telegram.say(supplier, answer)
        await driver.settle()
        await driver.presses_keys(customer, "links-confirm")
    shares = {members[participant_id][0]: share for participant_id, share in data.shares.items()}
    # Everybody's last message is about a link.
    await driver.all_press_keys(shares, "links-own", "links-declare-share")
    await driver.all_say({user_id: str(percent) for user_id, percent in shares.items()})
