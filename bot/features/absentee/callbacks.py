"""The buttons of absentee votes and the guide to legal forms that no other subpackage shows."""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowClosedBallots(Callback, tag="bltsdone"):
    pass


class AddQuestion(Callback, tag="absadd"):
    absentee_vote_id: int


class SendNow(Callback, tag="absnow"):
    absentee_vote_id: int


class CloseEarly(Callback, tag="absend"):
    absentee_vote_id: int


class ShowGuide(Callback, tag="forms"):
    pass


class ShowLegalForm(Callback, tag="form"):
    index: int


class NewLegalFormBallot(Callback, tag="formvote"):
    pass


class ShowComparedForm(Callback, tag="bltform"):
    """Show the guide's page on one form, with the way back to the ballot."""

    ballot_id: int
    index: int
