"""Titles, what a version is compared with, what an adoption replaces, and stored readings."""

from __future__ import annotations

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest

from bot.documents.library import rules
from bot.documents.library.rules import Document, DocumentKind, DocumentStatus
from bot.documents.word.rules import (
    ChangedParagraph,
    Comparison,
    Readability,
    Remark,
    RemarkKind,
    Section,
    WordContent,
)


@pytest.mark.parametrize(
    ("name", "title"),
    [
        ("Стратегия_2030  v.2.docx", "Стратегия 2030 v.2"),
        ("_.pdf", ""),
        ("я" * 200 + ".pdf", "я" * 120),
    ],
)
def test_title_from_file_name(name: str, title: str):
    assert rules.title_from_file_name(name) == title


def test_a_new_version_is_compared_with_the_last_one_that_participants_saw():
    third, second = (SimpleNamespace(edition=n, status=DocumentStatus.DRAFT) for n in (3, 2))
    first = SimpleNamespace(edition=1, status=DocumentStatus.IN_REVIEW)
    assert rules.version_to_compare_with([third, second, first]) is first
    assert rules.version_to_compare_with([third, second]) is third
    assert rules.version_to_compare_with([]) is None


def test_a_document_replaces_the_adopted_one_of_its_kind_but_agreements_coexist():
    strategy = Document(1, DocumentKind.STRATEGY, "Стратегия", DocumentStatus.ADOPTED)
    agreement = Document(2, DocumentKind.AGREEMENT, "Об участии", DocumentStatus.ADOPTED)
    library = [strategy, agreement, replace(strategy, id=3, status=DocumentStatus.IN_REVIEW)]

    assert rules.replaced_documents(replace(strategy, id=9, title="Новая"), library) == [strategy]
    assert rules.replaced_documents(strategy, library) == []
    assert rules.replaced_documents(replace(agreement, id=9, title="С областью"), library) == []
    assert rules.replaced_documents(replace(agreement, id=9, title="об участии"), library) == [
        agreement
    ]


def test_readings_survive_storage():
    comment = Remark(RemarkKind.COMMENT, None, "a", "b")
    content = WordContent(Readability.READ, (Section("Цели", 1),), (comment,))
    changed = replace(content, remarks=(comment, Remark(RemarkKind.CHANGE, 0, "", "c")))
    comparison = Comparison((ChangedParagraph("Цели", (("same", "a "), ("added", "b"))),), 1, 0)

    assert rules.content_from_json(rules.to_json(content)) == content
    assert rules.has_tracked_changes(rules.content_from_json(rules.to_json(changed)))
    assert not rules.has_tracked_changes(content)
    assert rules.comparison_from_dict(json.loads(rules.to_json(comparison))) == comparison
