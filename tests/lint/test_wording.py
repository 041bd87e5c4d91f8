"""The rules of wording that a program can check.

docs/contributing/building-a-screen.md has the others.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

import pytest
from fluent.syntax import FluentParser, visitor
from fluent.syntax import ast as ftl

from tests.support.paths import ROOT, locale_files

BRACKETED_ENDING = re.compile(r"[а-яё][(/](?:а|на|ла|ая|ась|ей|ов|ы|и)\b|[a-z]\(e?s\)")
"""A gender or a plural that is left to the reader, as in «указал(а)» or "file(s)"."""

OTHER_WORD_FOR_MILESTONE = re.compile(r"\bвех(?:а|и|е|у|ой|ам|ами|ах)?\b", re.IGNORECASE)
CHAT_COMMAND = re.compile(r"(?<![\w</.])/(?:[a-z]{2,}|\{)")

VOTING_JARGON = re.compile(
    r"\b(?:own vote|absentee vote|tracking code|roll)s?\b|собственн\w+ голос", re.IGNORECASE
)
"""Terms of the code and of papers. The glossary has the words that screens use instead."""

NAMED_LABEL = re.compile(
    r"\b(?:press|choose|under|see|use|with|has"
    r"|нажмите|нажать|выберите|кнопкой|разделе|раздела|списке|поле|на|есть|см\.)"
    r"\s[«“](\w[^{»”]*(?<!:))[»”]",
    re.IGNORECASE,
)
"""The name of a button, field or section in advice. A word to be typed ends in a colon."""

KEYS_WITH_FOREIGN_LABELS = {"start-description", "problem-calendar-outdated"}
"""They name a button of Telegram's, and a section of the operator's guide."""

CHAT_ONLY_KEYS = {"help-line", "start-consent-above"}
"""Texts that neither the website nor an email can show, and that may therefore name a command."""

KEYS_NOT_ON_SCREENS = {"search-words-menu-roadmap"}
"""Words that people may search for."""


class MessageReader(visitor.Visitor):
    """Collects a message's words in all its variants, and its selectors."""

    def __init__(self, message: ftl.Message) -> None:
        self.words = ""
        self.selectors: list[ftl.SelectExpression] = []
        self.visit(message.value)

    def visit_TextElement(self, node: ftl.TextElement) -> None:  # noqa: N802
        self.words += node.value

    def visit_Placeable(self, node: ftl.Placeable) -> None:  # noqa: N802
        self.words += "{"
        self.generic_visit(node)
        self.words += "}"

    def visit_SelectExpression(self, node: ftl.SelectExpression) -> None:  # noqa: N802
        self.selectors.append(node)
        for variant in node.variants:
            self.words += " "
            self.visit(variant.value)


@cache
def read_file(path: Path) -> dict[str, MessageReader]:
    messages = {}
    for entry in FluentParser(with_spans=False).parse(path.read_text(encoding="utf-8")).body:
        if isinstance(entry, ftl.Message):
            messages[entry.id.name] = MessageReader(entry)
    return messages


def read_messages(language: str) -> dict[str, MessageReader]:
    messages = {}
    for path in locale_files(language):
        messages.update(read_file(path))
    return messages


def find_keys(pattern: re.Pattern[str], language: str) -> set[str]:
    messages = read_messages(language)
    return {key for key, message in messages.items() if pattern.search(message.words)}


@pytest.mark.parametrize("language", ["ru", "en"])
def test_no_text_leaves_a_gender_or_plural_in_brackets(language):
    assert find_keys(BRACKETED_ENDING, language) == set()


def test_a_milestone_has_one_russian_name_on_screens():
    assert find_keys(OTHER_WORD_FOR_MILESTONE, "ru") == KEYS_NOT_ON_SCREENS


@pytest.mark.parametrize("language", ["ru", "en"])
def test_only_texts_for_the_chat_name_its_commands(language):
    assert find_keys(CHAT_COMMAND, language) == CHAT_ONLY_KEYS


def find_labelling_keys(label: str, language: str) -> set[str]:
    """Return the keys of the messages that are this label, apart from a count after it."""
    messages = read_messages(language).items()
    return {key for key, each in messages if each.words.partition("{")[0].rstrip(" (:·") == label}


@pytest.mark.parametrize(("language", "other"), [("ru", "en"), ("en", "ru")])
def test_advice_names_a_real_label_and_the_same_one_in_both_languages(language, other):
    translations = read_messages(other)
    offenders = set()
    for key, message in read_messages(language).items():
        translated_keys = set()
        labels = NAMED_LABEL.findall(message.words)
        if not labels or key in KEYS_WITH_FOREIGN_LABELS:
            continue
        for label in re.findall("[«“]([^{»”]+)[»”]", translations[key].words):
            translated_keys |= find_labelling_keys(label, other)
        for label in labels:
            keys = find_labelling_keys(label, language)
            if not keys or (translated_keys and keys.isdisjoint(translated_keys)):
                offenders.add((key, label))
    assert offenders == set()


def test_the_core_keeps_the_jargon_of_voting_for_the_printed_minutes():
    files = set()
    for path in (ROOT / "locales").rglob("*.ftl"):
        if any(VOTING_JARGON.search(message.words) for message in read_file(path).values()):
            files.add(path.name)
    assert files == {"minutes_document.ftl"}


def test_a_russian_form_for_few_comes_with_the_form_for_twenty_one():
    """The variant `[1]` matches only 1, so without `[one]` 21 would get the form for 5."""
    offenders = set()
    for key, message in read_messages("ru").items():
        for selector in message.selectors:
            names = {getattr(variant.key, "name", None) for variant in selector.variants}
            if "few" in names and "one" not in names:
                offenders.add(key)
    assert offenders == set()


@pytest.mark.parametrize(
    ("pattern", "wrong", "right"),
    [
        (BRACKETED_ENDING, "Анна указал(а) адрес", "Создать в форме ассоциации (союза)"),
        (BRACKETED_ENDING, "Attach the file(s)", "Attach the files (so far)"),
        (OTHER_WORD_FOR_MILESTONE, "Ближайшая веха", "Ближайшее мероприятие"),
        (CHAT_COMMAND, "Send /menu", "<b>Join</b> at https://zoom.us/join"),
    ],
)
def test_patterns_tell_wrong_wording_from_right(pattern, wrong, right):
    assert pattern.search(wrong)
    assert not pattern.search(right)
