"""The harness finds texts by their keys, whatever kind of spaces they have."""

from __future__ import annotations

import pytest

from bot.framework.i18n import Language, MissingTextError, Translator
from tests.support.labels import en, has_text, ru
from tests.support.users import APPLICANT
from tests.support.world import World


def test_text_is_found_by_its_key_and_the_values_that_matter():
    shown = "Title\n" + en("file-no-space", name="scan (1).pdf").replace(" ", "\xa0")
    assert has_text(shown, "file-no-space", Language.EN, name="scan (1).pdf")
    assert has_text(shown, "file-no-space", Language.EN, name=...)
    assert not has_text(shown, "file-no-space", Language.EN, name="other.pdf")
    assert not has_text(shown, "file-waits-for-space", Language.EN, name=...)
    assert not has_text(shown, "file-no-space", name=...)


def test_search_that_could_not_fail_is_an_error():
    with pytest.raises(MissingTextError):
        has_text("", "no-such-key")
    with pytest.raises(AssertionError, match="no words"):
        has_text("anything", "as-is", text=...)


async def test_chat_reads_the_same_with_no_break_spaces(world: World, monkeypatch):
    greeting = await world.starts(APPLICANT)
    labels = world.labels(APPLICANT)
    to_html = Translator.to_html
    monkeypatch.setattr(Translator, "to_html", lambda *args: to_html(*args).replace(" ", "\xa0"))

    assert await world.starts(APPLICANT) == greeting
    assert "\xa0" in next(world.telegram.newest_first(APPLICANT))["text"]
    assert world.labels(APPLICANT) == labels
    await world.presses(APPLICANT, ru("consent-agree"))
    assert world.find_messages(APPLICANT, "menu-newcomer")
    await world.presses(APPLICANT, ru("newcomer-apply"))
