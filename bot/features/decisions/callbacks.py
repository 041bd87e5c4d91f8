"""The buttons of decisions and dissents that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class RepealDecision(Callback, tag="repeal"):
    decision_id: int


class UndoRepeal(Callback, tag="unrepeal"):
    decision_id: int


class CompleteMilestone(Callback, tag="decstep"):
    """Ask which milestone a decision completes, and close it."""

    decision_id: int


class ChooseCompletingDecision(Callback, tag="decsteps"):
    """List the decisions of a meeting that may complete a milestone."""

    minutes_id: int


class WithdrawDissent(Callback, tag="undissent"):
    ballot_id: int
    acting_for: int
