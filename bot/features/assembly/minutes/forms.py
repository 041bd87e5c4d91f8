"""The forms that issue minutes, mend a typo in them and take their signed scan."""

from __future__ import annotations

from bot.features.assembly.minutes import signers
from bot.features.assembly.minutes.content import collect
from bot.framework.forms import questions
from bot.framework.forms.engine import Form
from bot.framework.request import Context
from bot.lib.parsing.text import line_parser

MAX_LINE_CHARS = 300

SIGNER = "minutes_signer"
COUNTERS = "minutes_counters"
TELL = "minutes_tell"
"""Whether to send a new edition to everybody, although its results and attendance are the same."""

WRONG = "minutes_wrong"
RIGHT = "minutes_right"

SCAN = "minutes_scan"
PAGES = "minutes_pages"
"""The further files of a scan that has more than one."""


def _list_signers(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    return signers.list_candidates(context, meeting, collect(context, meeting))


_parse_line = line_parser(MAX_LINE_CHARS)
_SIGNER_QUESTION = questions.pick(SIGNER, subject_options=_list_signers, optional=True)
_TELL_QUESTION = questions.switch(TELL, default=False)

ISSUE_FORM = Form(
    "minutes_issue",
    (_SIGNER_QUESTION, questions.optional_text(COUNTERS, _parse_line), _TELL_QUESTION),
    is_irreversible=True,
)
TYPO_FORM = Form(
    "minutes_typo",
    (
        questions.text_question(WRONG, _parse_line),
        questions.text_question(RIGHT, _parse_line),
        _SIGNER_QUESTION,
        _TELL_QUESTION,
    ),
    is_irreversible=True,
)
SCAN_FORM = Form(
    "minutes_scan",
    (questions.file_question(SCAN, optional=False), questions.files(PAGES)),
    is_irreversible=True,
)
