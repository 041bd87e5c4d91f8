"""What differs between the Russian and the English demo, read from ru.json and en.json."""

from __future__ import annotations

from functools import cache
from pathlib import Path

from pydantic import BaseModel

from bot.framework.i18n import Language


class DemoAccount(BaseModel):
    name: str
    description: str


class DemoItem(BaseModel):
    """An agenda item and how it went. Organisations are ids from participants.json."""

    title: str
    speaker: str
    minutes: int
    heard: str
    spoke: list[str] = []
    decided: str = ""
    """What was agreed without a vote."""
    election: str = ""
    """The wording of the council's election."""
    motion: str = ""
    """The wording of a motion that is decided by a show of hands."""
    against: list[str] = []
    abstaining: list[str] = []
    dissent: str = ""
    """The dissent of the first organisation that was against."""
    actions: dict[str, str] = {}
    """The texts of action items by assignee."""


class DemoMeeting(BaseModel):
    title: str
    place: str
    items: list[DemoItem]


class DemoMaterial(BaseModel):
    """A spreadsheet that is attached to an item of the coming meeting."""

    item_number: int
    title: str
    table: tuple[tuple[str, ...], ...]
    """Its rows, beginning with the header."""


class DemoContent(BaseModel):
    """The texts and settings of one demo. Its organisations are in participants.json."""

    bot_name: str
    settings: dict[str, str]
    """Values for the `Settings` fields that the operator has left at their defaults."""
    requires_identifiers: bool
    front_text: str
    """What visitors to the website read about the cluster."""
    accounts: dict[int, DemoAccount]
    """People who are not in participants.json, by Telegram user id."""
    group_title: str
    group_talk: tuple[str, str]
    """A member's question in the group, and the organiser's answer."""
    sample_organisation: str
    """An answer that a visitor can give to the application's first question."""
    requisite_labels: dict[str, str]
    """Labels by `DemoParticipant` field."""
    meeting_title: str
    meeting_place: str
    meeting_covering_text: str
    agenda: list[str]
    """Lines of the form "title — speaker — minutes"."""
    item_materials: list[DemoMaterial]
    programme_title: str
    programme_header: tuple[str, ...]
    council: str
    working_group: str
    first_assembly: DemoMeeting
    working_group_meeting: DemoMeeting
    council_meeting: DemoMeeting
    absentee_motion: str
    absentee_ranking: list[str]
    """The question and its options."""
    agenda_motion: str
    legal_form_covering_text: str
    date_poll: str
    anonymous_poll: str
    """Its question and options, one on each line."""
    overdue_milestone: tuple[str, str]
    announcement_subject: str
    announcement: str
    announcement_reply: str
    please_wait: str
    mailbox: dict[str, str]


@cache
def load_content(language: Language) -> DemoContent:
    path = Path(__file__).with_name(f"{language}.json")
    return DemoContent.model_validate_json(path.read_bytes())
