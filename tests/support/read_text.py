r"""Prints what a form's reader makes of a text: its values, its offers and the unused words.

    python -m tests.support.read_text meeting 'Council on 3 March at 10 in room 5'
    python -m tests.support.read_text move < message.txt

In an argument, \n is a line break. No cluster is needed. Now is Monday 1 February 2027, 09:00 in
Moscow. A move is of a meeting on Thursday 18 February at 15:00, at "12 Mill Lane, room 3", and an
extension is of a vote that ends on 10 March at 18:00.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from datetime import datetime
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.absentee.forms import ABSENTEE_FORM, DEADLINE
from bot.features.absentee.forms import EDITED_FORM as EDITED_VOTE_FORM
from bot.features.meetings.forms import EDITED_FORM as EDITED_MEETING_FORM
from bot.features.meetings.forms import MEETING_FORM
from bot.features.polls.forms import POLL_FORM
from bot.features.roadmap.rows import read_rows
from bot.framework.forms.checked_reading import read_checked
from bot.framework.forms.question_types import ParseContext
from bot.lib.parsing.form_reading import Reading

NOW = datetime(2027, 2, 1, 9, tzinfo=ZoneInfo("Europe/Moscow"))
OLD_PLACE = "12 Mill Lane, room 3"
ASKED = "asked, with her words and without an offer"


def _read_with(form: Any, answers: dict[str, str], text: str) -> Reading:
    no_request: Any = None
    return read_checked(no_request, form, text, ParseContext(answers, NOW), NOW)


_MOVED = {
    "meeting_start": "2027-02-18T15:00+03:00",
    "meeting_format": "hall",
    "meeting_place": OLD_PLACE,
}
READERS: dict[str, Callable[[str], Reading]] = {
    "meeting": partial(_read_with, MEETING_FORM, {}),
    "move": partial(_read_with, EDITED_MEETING_FORM, _MOVED),
    "date_poll": partial(_read_with, POLL_FORM, {"poll_kind": "date"}),
    "opinion_poll": partial(_read_with, POLL_FORM, {"poll_kind": "opinion"}),
    "choice_ballot": partial(_read_with, ABSENTEE_FORM, {"ballot_kind": "choice"}),
    "motions": partial(_read_with, ABSENTEE_FORM, {"ballot_kind": "motion"}),
    "extension": partial(_read_with, EDITED_VOTE_FORM, {DEADLINE: "2027-03-10T18:00+03:00"}),
}
"""Reads a text as the form of each job does."""


def list_offered(reading: Reading, key: str) -> list[str]:
    """Return the different texts that are offered for a question, in the order of the buttons."""
    return list(dict.fromkeys(offer[key] for offer in reading.offers if key in offer))


def outcome(reading: Reading, key: str) -> str | list[str] | None:
    """Return a question's filled value, or else the list of its offers, or else ASKED or None."""
    if key in reading.values:
        return reading.values[key]
    return list_offered(reading, key) or (ASKED if key in reading.doubts else None)


def describe(job: str, text: str) -> list[str]:
    """Return the lines that the command prints."""
    if job == "milestones":
        return [f"row     {row}" for row in read_rows(text, NOW)]
    reading = READERS[job](text)
    return [
        *(f"value   {key}: {value!r}" for key, value in reading.values.items()),
        *(f"offer   {offer}" for offer in reading.offers),
        *(f"doubt   {key}: {words!r}" for key, words in reading.doubts.items()),
        *(f"unused  {line}" for line in reading.unused),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("job", choices=[*READERS, "milestones"])
    parser.add_argument("text", nargs="?", help="by default, the standard input")
    arguments = parser.parse_args()
    text = arguments.text.replace(r"\n", "\n") if arguments.text else sys.stdin.read()
    sys.stdout.writelines(f"{line}\n" for line in describe(arguments.job, text))


if __name__ == "__main__":
    main()
