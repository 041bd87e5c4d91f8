"""The consent text: versions, length and legally required content."""

from __future__ import annotations

from zoneinfo import ZoneInfo

import pytest

from bot.address import EMAIL, TELEGRAM
from bot.people.accounts.rules import Person
from bot.people.start_and_consent.rules import CONSENT_VERSIONS, hash_consent_text
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Text

LONG_VALUES = {"operator": "О" * 200, "address": "А" * 300, "cluster": "К" * 100}

# Changing the consent text requires a new version and new entries here.
FINGERPRINTS = {
    ("2026-11", Language.RU): "b5efc2cac4bba9ccc2dd76c6ef6c029b3b58d5b7e02c37198c9d874445f277c9",
    ("2026-11", Language.EN): "f1acb05489e572aaebc2aff7096883119fb63d95ed2637996c94c12341f7478c",
    ("2026-12", Language.RU): "585519b1600ccbd23bcb0d8e0b756938e2266a48e6a419fae65770a4cbe19f5c",
    ("2026-12", Language.EN): "881d28b16486614af3adcbe89102764677b66ccecb85fe8ce0017ad06bdc9ec6",
}


def render_consent_text(language: Language, channel: str = TELEGRAM, **values: str) -> str:
    text = Text(
        "consent-text", {"version": CONSENT_VERSIONS[channel], "channel": channel, **values}
    )
    return Translator(ZoneInfo("Asia/Novosibirsk")).to_plain_text(text, language)


def test_fingerprint_is_the_sha256_of_the_text():
    expected = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    assert hash_consent_text("abc") == expected
    assert hash_consent_text("Согласен") != hash_consent_text("Согласна")


@pytest.mark.parametrize("channel", [TELEGRAM, EMAIL])
@pytest.mark.parametrize("language", list(Language))
def test_consent_text_cannot_change_without_a_new_version(language: Language, channel: str):
    text = render_consent_text(language, channel, operator="—", address="—", cluster="—")
    assert hash_consent_text(text) == FINGERPRINTS[CONSENT_VERSIONS[channel], language]


@pytest.mark.parametrize("language", list(Language))
def test_email_consent_does_not_mention_telegram(language: Language):
    assert "Telegram" in render_consent_text(language, TELEGRAM, **LONG_VALUES)
    assert "Telegram" not in render_consent_text(language, EMAIL, **LONG_VALUES)


@pytest.mark.parametrize("language", list(Language))
def test_the_consent_fits_one_message_with_room_to_spare(language: Language):
    assert len(render_consent_text(language, EMAIL, **LONG_VALUES)) < 3000


@pytest.mark.parametrize(
    ("language", "parts"),
    [
        (
            Language.RU,
            ["Оператор", "Чьи данные", "Цель", "Данные", "Действия", "Кому видны", "Срок", "Отзыв"],
        ),
        (
            Language.EN,
            ["Operator", "Whose data", "purpose", "Data", "Actions", "Who sees", "Term", "Withdra"],
        ),
    ],
)
def test_consent_contains_all_legally_required_parts(language: Language, parts: list[str]):
    text = render_consent_text(
        language, operator="АО «Технопарк»", address="Новосибирск", cluster="Мед"
    )

    assert all(part in text for part in [*parts, "/forget", "30", CONSENT_VERSIONS[TELEGRAM]])
    assert all(name in text for name in ["АО «Технопарк»", "Новосибирск", "Мед"])


def test_recipient_id_of_a_person_is_their_id():
    assert Person(7, "p-ref", "Анна", "ru").person_id == 7
