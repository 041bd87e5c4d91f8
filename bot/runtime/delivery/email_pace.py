"""What the pace of email, `bot.framework.email_pace`, means for an attempt to send."""

from __future__ import annotations

from bot.framework import email_pace
from bot.framework.request import Context
from bot.lib.address import Address
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, SendFailure, SendOutcome

OVER_PACE = SendFailure(SendOutcome.NOT_SENT, retry_after=60.0, detail="over the pace of email")
"""The failure of an email that was not offered to the server."""


def refund_if_unsent(context: Context, to: Address, outcome: str) -> None:
    """Stop counting an email against the pace, unless its `SendOutcome` says that it may be out."""
    if outcome not in {SendOutcome.DONE, SendOutcome.MAYBE_SENT}:
        email_pace.refund(context, to, is_refused_for_good=outcome in PERMANENT_OUTCOMES)
