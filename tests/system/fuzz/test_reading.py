"""No text makes a form's reader fail."""

from __future__ import annotations

from datetime import UTC

from hypothesis import given, settings
from hypothesis import strategies as st

from bot.features.ballots.reading import read_ballot
from bot.features.meetings.reading.messages import read_invitation, read_move
from bot.features.roadmap.rows import read_rows
from bot.framework.forms.question_types import ParseContext
from bot.lib.parsing.choices import ChoiceKeys, read_choice, read_date_poll
from tests.support.typed_texts import FIXTURES, NOW, load_cases

WORDS = sorted(
    {
        word
        for path in FIXTURES.iterdir()
        for case in load_cases(path)
        for word in case["text"].split()
    }
)
ODD_WORDS = [
    "1.",
    "2.",
    "-",
    ":",
    "?",
    "|",
    "¦",
    "99",
    "31.02",
    "25:70",
    "999 лет позже",
    "29 февраля",
]
TEXTS = st.lists(
    st.tuples(st.sampled_from(WORDS) | st.sampled_from(ODD_WORDS), st.sampled_from("   \n\t")),
    max_size=25,
).map(lambda pairs: "".join(word + space for word, space in pairs))
KEYS = ChoiceKeys("question", "options", "deadline")
MOVED = {"meeting_start": NOW.replace(day=18).astimezone(UTC).isoformat(), "meeting_format": "hall"}


def read_for_every_job(text: str) -> None:
    read_invitation(None, text, ParseContext({}, NOW))
    read_move(None, text, ParseContext(MOVED, NOW))
    read_ballot(None, text, ParseContext({"ballot_kind": "motion"}, NOW))
    read_choice(text, NOW, KEYS)
    read_date_poll(text, NOW, KEYS)
    read_rows(text, NOW)


@settings(max_examples=500, deadline=None)
@given(TEXTS | st.text(max_size=60))
def test_any_text_is_read_without_an_exception(text: str):
    read_for_every_job(text)
