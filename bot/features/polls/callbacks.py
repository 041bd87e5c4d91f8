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


class AnswerPoll(Callback, tag="pollans"):
    poll_id: int
    acting_for: int
    option: int
    is_ticked: int


class ClosePoll(Callback, tag="pollend"):
    poll_id: int
