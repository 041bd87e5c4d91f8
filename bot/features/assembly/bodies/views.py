"""A body's rules in plain words, and the rows of its lists."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Body
from bot.features.assembly.views import body_name
from bot.framework.screen import Row, Status, Text


def list_row(body: Body, participant_count: int) -> Row:
    count = participant_count if body.is_assembly else len(body.member_ids)
    size = Text.of("body-size", count=count)
    state = Status(Text("body-dissolved"), "bad") if body.cancel_reason else size
    return Row(body_name(body), [state], link=callbacks.ShowBody(body.id))


def rules_text(body: Body, voter_count: int) -> Text:
    terms = body.terms
    needed = quorum_needed(terms.quorum, voter_count) if voter_count else 0
    lines = (
        Text.of("body-rule-quorum", rule=str(terms.quorum), needed=needed, voters=voter_count),
        Text.of("body-rule-majority", threshold=str(terms.threshold), base=str(terms.base)),
        Text.of("body-rule-notice", days=body.notice_days),
        Text.of("body-rule-ballot", days=body.min_ballot_days),
        Text.of("body-rule-force", force=str(terms.legal_force)),
    )
    return Text.of("lines", lines=lines)
