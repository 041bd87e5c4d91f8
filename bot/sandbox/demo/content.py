"""What differs between the Russian and the English demo, read from ru.json and en.json."""

from __future__ import annotations

from functools import cache
from pathlib import Path

from pydantic import BaseModel

from bot.ui.i18n import Language


class DemoAccount(BaseModel):
    name: str
    description: str


class DemoStrategy(BaseModel):
    title: str
    sections: dict[str, str]
    """Texts by heading."""
    targets: list[list[str]]
    """The table that ends the document, with its header."""
    comments: dict[str, str]
    """Texts by the heading that they are about."""


class DemoContent(BaseModel):
    """The texts and settings of one demo. Its organisations are in participants.json."""

    bot_name: str
    settings: dict[str, str]
    """Values for the `Settings` fields that the operator has left at their defaults."""
    requires_identifiers: bool
    accounts: dict[int, DemoAccount]
    """People who are not in participants.json, by Telegram user id."""
    group_title: str
    sample_organisation: str
    """An answer that a visitor can give to the application's first question."""
    requisite_labels: dict[str, str]
    """Labels by `DemoParticipant` field."""
    meeting_title: str
    meeting_place: str
    agenda: list[str]
    """Lines of the form "title — speaker — minutes"."""
    strategy: DemoStrategy
    programme_title: str
    programme_header: tuple[str, ...]
    legal_entity_ballot: tuple[str, str]
    agenda_ballot: tuple[str, str]
    date_poll: str
    selection_ballots: dict[str, list[str]]
    """The title, question and options, by kind of ballot."""
    overdue_milestone: tuple[str, str]
    announcement: str
    please_wait: str
    mailbox: dict[str, str]


@cache
def load_content(language: Language) -> DemoContent:
    path = Path(__file__).with_name(f"{language}.json")
    return DemoContent.model_validate_json(path.read_bytes())
