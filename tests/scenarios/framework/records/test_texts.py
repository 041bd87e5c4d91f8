"""Every record type has the texts that the general screens need."""

from __future__ import annotations

from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms.draft import FormState
from bot.framework.forms.text_keys import prompt_key
from bot.framework.i18n import Translator
from tests.support.plugins import ALL_FEATURES


@pytest.mark.parametrize("name", ALL_FEATURES.record_types)
def test_the_form_and_its_questions_have_their_texts(name: str):
    form = ALL_FEATURES.record_types[name].editing.form
    keys = [f"record-name-{name}", f"form-name-{form.name}", f"form-send-{form.name}"]
    for question in form.questions:
        keys += [prompt_key(form, question, FormState()), f"label-{question.key}"]
    translator = Translator(ZoneInfo("UTC"))
    assert [key for key in keys if not translator.choose_key(key, "")] == []
