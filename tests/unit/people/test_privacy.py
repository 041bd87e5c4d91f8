"""Rules of privacy: a consent is given to a known text, complete as the law wants it."""

from __future__ import annotations

from zoneinfo import ZoneInfo

import pytest

from bot.address import EMAIL, TELEGRAM
from bot.people.accounts.rules import Person
from bot.people.privacy.rules import CONSENT_VERSIONS, hash_consent_text
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Text

LONG = {"operator": "О" * 200, "address": "А" * 300, "cluster": "К" * 100}

# The fingerprints of each version's words. A new text is a new version and a new line here.
VERSIONS = {
    ("2026-11", Language.RU): "b5efc2cac4bba9ccc2dd76c6ef6c029b3b58d5b7e02c37198c9d874445f277c9",
    ("2026-11", Language.EN): "f1acb05489e572aaebc2aff7096883119fb63d95ed2637996c94c12341f7478c",
    ("2026-12", Language.RU): "585519b1600ccbd23bcb0d8e0b756938e2266a48e6a419fae65770a4cbe19f5c",
    ("2026-12", Language.EN): "881d28b16486614af3adcbe89102764677b66ccecb85fe8ce0017ad06bdc9ec6",
}


def consent(language: Language, door: str = TELEGRAM, **values: str) -> str:
    text = Text("consent-text", {"version": CONSENT_VERSIONS[door], "door": door, **values})
    return Translator(ZoneInfo("Asia/Novosibirsk")).to_plain_text(text, language)


def test_a_fingerprint_is_the_sha256_of_the_words():
    known = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    assert hash_consent_text("abc") == known
    assert hash_consent_text("Согласен") != hash_consent_text("Согласна")


@pytest.mark.parametrize("door", [TELEGRAM, EMAIL])
@pytest.mark.parametrize("language", list(Language))
def test_changed_words_of_the_consent_are_a_new_version(language: Language, door: str):
    words = consent(language, door, operator="—", address="—", cluster="—")
    assert hash_consent_text(words) == VERSIONS[CONSENT_VERSIONS[door], language]


@pytest.mark.parametrize("language", list(Language))
def test_whoever_comes_by_letters_agrees_to_nothing_about_telegram(language: Language):
    assert "Telegram" in consent(language, TELEGRAM, **LONG)
    assert "Telegram" not in consent(language, EMAIL, **LONG)


@pytest.mark.parametrize("language", list(Language))
def test_the_consent_fits_one_message_with_room_to_spare(language: Language):
    assert len(consent(language, EMAIL, **LONG)) < 3000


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
def test_the_consent_says_all_that_the_law_asks_for(language: Language, parts: list[str]):
    words = consent(language, operator="АО «Технопарк»", address="Новосибирск", cluster="Мед")

    assert all(part in words for part in [*parts, "/forget", "30", CONSENT_VERSIONS[TELEGRAM]])
    assert all(name in words for name in ["АО «Технопарк»", "Новосибирск", "Мед"])


def test_a_person_is_written_to_by_their_own_row():
    assert Person(7, "p-ref", "Анна", "ru").person_id == 7
