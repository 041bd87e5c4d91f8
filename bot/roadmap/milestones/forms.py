"""Forms for milestone reports and for the organisers' decisions on them."""

from __future__ import annotations

from bot.ui.forms.engine import Form
from bot.ui.forms.questions import PAPERS, attachment, day_ahead, one_question, typed
from bot.ui.parsing.text import paragraph

LONGEST = 500

DONE = Form(
    "milestone_done",
    (typed("done_note", paragraph(LONGEST)), attachment("done_file", kinds=PAPERS)),
)
PROBLEM = one_question("milestone_problem", paragraph(LONGEST))
_OTHER_DAY = (day_ahead("new_due"), typed("why_moved", paragraph(LONGEST)))
POSTPONEMENT = Form("postponement", _OTHER_DAY)
MOVE = Form("milestone_move", _OTHER_DAY)
"""The organisers' version of POSTPONEMENT_FORM, which needs no approval."""

DONE_RETURNED = one_question("done_returned", paragraph(LONGEST))
DUE_KEPT = one_question("due_kept", paragraph(LONGEST))
CANCELLATION = one_question("milestone_cancel", paragraph(LONGEST), is_final=True)
