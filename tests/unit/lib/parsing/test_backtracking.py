"""Patterns stay linear on repetitive text: a quadratic one runs into the test time-out."""

from __future__ import annotations

import re

import pytest

from bot.features.meetings import forms as meeting_forms
from bot.features.meetings.action_items import parser as action_items
from bot.framework import phones
from bot.lib import redaction
from bot.lib.parsing import choices, person_names, phone_and_email, requisites
from bot.lib.parsing.sentences import Sentence


@pytest.mark.parametrize(
    ("pattern", "character"),
    [
        (requisites._EMAIL, "a"),
        (phone_and_email._EXTENSION, ","),
        (person_names._NAME_POSITION_SEPARATOR, " "),
        (action_items._DEADLINE, ","),
        (redaction.BOT_TOKEN_PATTERN, "1"),
        (phone_and_email._AROUND_COMMA, " "),
        (meeting_forms._ADDRESS, "a"),
        (phones._CONTACT, "a"),
    ],
    ids=["email", "extension", "separator", "deadline", "token", "comma", "guest", "contact"],
)
def test_a_search_through_a_million_equal_characters_ends(
    pattern: re.Pattern[str], character: str
) -> None:
    assert pattern.search(character * 1_000_000) is None


@pytest.mark.parametrize("piece", [" - а", ": а", " как, а", " как"])
def test_a_search_for_options_in_a_long_line_ends(piece: str) -> None:
    line = Sentence(f"а{piece * 20_000}!а?")
    assert choices._take_options_in_line([line]) == ([], False)
