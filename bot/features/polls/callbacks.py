"""The buttons of polls that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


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
