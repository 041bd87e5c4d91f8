"""Each example in a question of a plug-in, or of the minutes, is accepted as its answer."""

from __future__ import annotations

import re
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms import text_keys
from bot.framework.forms.engine import ParseContext, Question, Widget, parse_answers
from tests.support.labels import en, ru
from tests.support.paths import locale_files, relative_path
from tests.support.plugins import ALL_FEATURES

CONTEXT = ParseContext({}, datetime(2026, 3, 2, 15, tzinfo=ZoneInfo("Asia/Novosibirsk")))
EXAMPLE = re.compile(r"(?:Например|For example|например|for example)(?::|,(?= [«“])) (.+)")
OWN_FILE = re.compile("/(plugins|minutes)/")
NEXT_SENTENCE = re.compile(r"(?<=\w\w\.) [A-ZА-Я].*")
QUOTED = re.compile(r"[«“](.+?)[»”]")


def list_examples(prompt: str, question: Question) -> list[str]:
    """Return the quoted alternatives, the listed days, times or units, or else the one example."""
    found = EXAMPLE.search(prompt)
    if found is None:
        return []
    text = found[1]
    if QUOTED.match(text):
        return QUOTED.findall(text)
    text = NEXT_SENTENCE.sub("", text)
    if question.widget in {Widget.DATE, Widget.DATETIME} or question.key == "column_unit":
        return [part.rpartition(": ")[2] for part in text.split(", ")]
    return [text]


@pytest.mark.parametrize(("language", "translate"), [("ru", ru), ("en", en)])
def test_examples_are_accepted(language, translate):
    paths = [path for path in locale_files(language) if OWN_FILE.search(relative_path(path))]
    messages = "".join(path.read_text(encoding="utf-8") for path in paths)
    tried = []
    for route in ALL_FEATURES.forms:
        for question in route.form.questions:
            key = text_keys.prompt_key(route.form, question, {})
            if f"\n{key} =" not in messages:
                continue
            for example in list_examples(translate(key), question):
                tried.append(example)
                assert parse_answers(question, example, CONTEXT)[question.key], example
    assert tried
