"""Forms for what is said and decided under an agenda item. Their subject is the item's id."""

from __future__ import annotations

from bot.ballots.opening.rules import MAX_QUESTION_CHARS
from bot.meetings.minutes.forms import MAX_NOTES_CHARS
from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.text import paragraph_parser, reason_parser

NOTE_FORM = single_question_form("item_note", paragraph_parser(MAX_NOTES_CHARS))
MOTION_FORM = single_question_form("item_motion", paragraph_parser(MAX_QUESTION_CHARS))
UNANIMOUS_FORM = single_question_form(
    "item_unanimous", paragraph_parser(MAX_QUESTION_CHARS), is_irreversible=True
)

LATE_ITEM_REASON_FORM = single_question_form("ballot_added", reason_parser(300))
"""Its subject is a ballot. With the initial answer "unanimous", that is then adopted at once."""
