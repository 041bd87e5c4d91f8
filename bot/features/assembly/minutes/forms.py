"""The forms that issue minutes, mend a typo in them and take their signed scan."""

from __future__ import annotations

from bot.features.assembly.minutes import signers
from bot.features.assembly.minutes.content import collect
from bot.framework.forms import questions
from bot.framework.forms.engine import Form
from bot.framework.request import Context
from bot.lib.parsing.text import line_parser

MAX_LINE_CHARS = 300

SIGNER, COUNTERS, TELL = "minutes_signer", "minutes_counters", "minutes_tell"
WRONG, RIGHT = "minutes_wrong", "minutes_right"
SCAN, PAGES = "minutes_scan", "minutes_pages"


def _list_signers(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    return signers.list_candidates(context, meeting, collect(context, meeting))


_line = line_parser(MAX_LINE_CHARS)
_SIGNER = questions.pick(SIGNER, subject_options=_list_signers, optional=True)
_TELL = questions.switch(TELL, default=False)

ISSUE_FORM = Form(
    "minutes_issue",
    (_SIGNER, questions.optional_text(COUNTERS, _line), _TELL),
    is_irreversible=True,
)
TYPO_FORM = Form(
    "minutes_typo",
    (questions.text_question(WRONG, _line), questions.text_question(RIGHT, _line), _SIGNER, _TELL),
    is_irreversible=True,
)
SCAN_FORM = Form(
    "minutes_scan",
    (questions.file_question(SCAN, optional=False), questions.files(PAGES)),
    is_irreversible=True,
)
