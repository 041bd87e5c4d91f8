"""The buttons of a ballot's screens that no other subpackage shows."""

from __future__ import annotations

from bot.features.assembly.callbacks import Choice
from bot.framework.callbacks import Callback


class ShowBallotDetails(Callback, tag="bltinfo"):
    ballot_id: int


class ShowBallotVotes(Callback, tag="bltvotes"):
    """Show who voted how in a counted open ballot."""

    ballot_id: int


class ShowResolutions(Callback, tag="bltwords"):
    ballot_id: int


class ShowBallotSubject(Callback, tag="bltabout"):
    """Show what the ballot decides on, such as a document."""

    ballot_id: int


class Choose(Callback, tag="choose"):
    """Show an organisation's choices; `choice` is what it has marked so far, or ""."""

    IS_CONFIDENTIAL = True

    ballot_id: int
    acting_for: int
    choice: Choice


class EnterVote(Callback, tag="phoned"):
    """Ask staff for which organisation they enter a vote, and show its choices."""

    ballot_id: int
    acting_for: int


class TakeBackVote(Callback, tag="unvote"):
    ballot_id: int
    acting_for: int


class ReplaceVote(Callback, tag="rv"):
    """Cast a vote in place of a colleague's, which was shown with the button."""

    IS_CONFIDENTIAL = True

    ballot_id: int
    acting_for: int
    digest: int
    """The `vote_digest` of the colleague's vote."""
    choice: Choice


class KeepVote(Callback, tag="keepvote"):
    """Put the card back in place of the question whether to replace a colleague's vote."""

    ballot_id: int
