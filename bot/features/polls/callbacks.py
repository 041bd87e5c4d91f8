"""The buttons of polls. Those that features below this one show are in `assembly.callbacks`."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class NewDatePoll(Callback, tag="polldate"):
    """Open the form of a poll that finds a date."""


class NewOpinionPoll(Callback, tag="pollask"):
    """Open the form of a poll that asks an opinion."""


class ShowPollFor(Callback, tag="pollfor"):
    """Show the options of a poll as one organisation has marked them."""

    poll_id: int
    organisation_id: int


class ShowPollAnswers(Callback, tag="pollwho"):
    poll_id: int


UNTICK = 0
TICK = 1
REPLACE = 2
"""Ticks, and discards a colleague's anonymous answer. Only a card that mentions one offers it."""


class AnswerPoll(Callback, tag="pollans"):
    FIELDS_WITHOUT_POLICY = ("effect",)

    poll_id: int
    acting_for: int
    option: int
    effect: int
    """`UNTICK`, `TICK` or `REPLACE`."""


class ClosePoll(Callback, tag="pollend"):
    poll_id: int
