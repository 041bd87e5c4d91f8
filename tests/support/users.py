"""Telegram account ids and names of the standard test users."""

from __future__ import annotations

from bot.sandbox.demo.cluster import DemoParticipant, load_participants
from bot.sandbox.telegram.fake import FakeTelegram

ORGANISER = 101
SECOND_ORGANISER = 102
APPLICANT = 201
COLLEAGUE = 202
STRANGER = 301
FOREIGNER = 302

NAMES = {
    ORGANISER: ("Ольга", "Секретарёва", "ru"),
    SECOND_ORGANISER: ("Пётр", "Кластеров", "ru"),
    APPLICANT: ("Анна", "Демидова", "ru"),
    COLLEAGUE: ("Игорь", "Напарник", "ru"),
    STRANGER: ("Степан", "Прохожий", "ru"),
    FOREIGNER: ("John", "Smith", "en-GB"),
}
"""Account id -> (first name, last name, Telegram language code)."""


def add_accounts(telegram: FakeTelegram) -> None:
    """Give everybody in `NAMES` a Telegram account."""
    for account, (first, last, language) in NAMES.items():
        telegram.add_person(first, last_name=last, language_code=language, person_id=account)


def participant(number: int) -> DemoParticipant:
    """Return an organisation of the demo data by its number, starting at 1."""
    return load_participants()[number - 1]
