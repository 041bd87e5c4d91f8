"""The wording of resolutions."""

from __future__ import annotations

import pytest

from bot.features.decisions.wording import as_statement


@pytest.mark.parametrize(
    ("question", "expected"),
    [
        ("Признать нужным?", "Признать нужным."),
        ("Признать нужным ??", "Признать нужным."),
        ("Признать нужным", "Признать нужным."),
        ("утвердить логотип", "Утвердить логотип."),
        ("Избрать в совет:", "Избрать в совет."),
        ("План готов. Утвердить его?", "План готов. Утвердить его."),
        ("Approve the road map?", "Approve the road map."),
        ("Какую форму вы поддерживаете?", ""),
        ("Нужна ли организация?", ""),
        ("Утвердить ли план?", ""),
        ("В какой форме её создать", ""),
        ("Which form do you support?", ""),
    ],
)
def test_only_a_question_worded_as_a_motion_becomes_a_statement(question: str, expected: str):
    assert as_statement(question) == expected
