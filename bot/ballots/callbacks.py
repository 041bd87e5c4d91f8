"""Button callbacks of the ballots domain."""

from __future__ import annotations

from typing import Annotated

from bot.ballots.voting.rules import Ground
from bot.meetings.callbacks import OfMeeting
from bot.ui.callbacks import Callback


class OpenBallots(Callback, tag="bl"):
    page: int


class OfBallot(Callback):
    """Base class of the callbacks that refer to one ballot."""

    ballot_id: int


class BackToBallots(OfBallot, tag="bb"):
    """Show the page of the ballot list that contains this ballot."""


class Prepare(Callback, tag="kn"):
    """Open the form for a new ballot."""


class OpenPrepared(OfBallot, tag="kp"):
    """Show a ballot to an organiser, even if it is not published yet."""


class AskToCloseBallot(OfBallot, tag="kc"):
    """Ask for confirmation before closing a ballot manually."""


class AskToTakeBack(OfBallot, tag="ky"):
    """Ask for confirmation before withdrawing an open ballot that has no votes."""


class OpenHands(OfBallot, tag="kh"):
    """Show the screen for entering votes that were cast outside the bot."""


class AskToExtend(OfBallot, tag="ks"):
    """Offer later closing dates for a ballot that lacks a quorum."""


class CallOff(OfBallot, tag="ku"):
    """Unpublish a ballot that has not opened yet."""


class OpenBallot(OfBallot, tag="bo"):
    """Show the ballot's card, or its result once it is counted."""


class OpenRules(OfBallot, tag="bd"):
    """Show the quorum, the required majority and who may vote."""


class CheckRoll(OfBallot, tag="bc"):
    """Check that the question, terms and roll have not changed since the opening."""


class OpenSeat(OfBallot, tag="bs"):
    """Show the ballot's card with the voting buttons for one organisation."""

    organisation_id: int


class Choose(OfBallot, tag="bq"):
    """Ask the voter to confirm a choice."""

    organisation_id: int
    choice: Annotated[str, 16]


class Cast(OfBallot, tag="bv"):
    """Cast or change an organisation's vote."""

    organisation_id: int
    seen: int
    """The organisation's current vote when the button was shown; 0 if it had none."""
    choice: Annotated[str, 16]


class TakeLetter(OfBallot, tag="zb"):
    """Download the ballot's notice or result as plain text."""


class CallBallot(OfBallot, tag="ko"):
    """Publish a ballot held without a meeting; it opens now or at its opening time."""


class PutToVote(OfBallot, tag="kv"):
    """Open a ballot at this meeting; refused if it no longer belongs to the meeting."""

    meeting_id: int


class PutWithoutQuorum(OfBallot, tag="ka"):
    """Open a ballot at this meeting although too few organisations have checked in."""

    meeting_id: int


class ChangePrepared(OfBallot, tag="ke"):
    """Reopen the form of an unpublished ballot."""


class AskToDiscard(OfBallot, tag="kq"):
    """Ask for confirmation before discarding an unpublished ballot."""


class Discard(OfBallot, tag="kd"):
    """Discard an unpublished ballot."""


class Move(OfMeeting, tag="kf"):
    """Choose the agenda item for a motion raised during the meeting."""


class MoveAt(OfMeeting, tag="kg"):
    """Ask for the text of a motion under the agenda item with this number."""

    item: int


class PickHands(OfBallot, tag="kj"):
    """List the organisations present, to mark those that raised a hand for this choice."""

    page: int
    choice: Annotated[str, 16]


class EnterHand(OfBallot, tag="kl"):
    """Enter one organisation's vote from a show of hands."""

    page: int
    organisation_id: int
    choice: Annotated[str, 16]


class EnterRest(OfBallot, tag="kka"):
    """Enter the same choice for every checked-in organisation that has no vote yet."""

    attendance_checksum: int
    choice: Annotated[str, 16]


class PickVoter(OfBallot, tag="ki"):
    """Choose the organisation that voted on paper or by telephone."""

    page: int
    ground: Ground


class PickVote(OfBallot, tag="km"):
    """Ask how the organisation voted on paper or by telephone."""

    organisation_id: int
    ground: Ground


class EnterVote(OfBallot, tag="kr"):
    """Enter a vote received on paper or by telephone."""

    organisation_id: int
    ground: Ground
    choice: Annotated[str, 16]


class Extend(OfBallot, tag="kt"):
    """Postpone the closing by `days` working days."""

    days: int


class Repeat(OfBallot, tag="kw"):
    """Create an unpublished copy of a ballot that ended without a decision."""


class CloseBallot(OfBallot, tag="kx"):
    """Close an open ballot manually."""


class TakeBack(OfBallot, tag="kz"):
    """Unpublish an open ballot that has no votes."""


class Object(OfBallot, tag="bh"):
    """Ask for the dissenting opinion of an organisation that voted against."""

    organisation_id: int


class ChooseObjector(OfBallot, tag="xf"):
    """Choose the organisation whose dissenting opinion an organiser is entering."""

    page: int


class OpenRegister(Callback, tag="br"):
    page: int


class OpenVotes(OfBallot, tag="bn"):
    page: int


class OpenDecision(OfBallot, tag="ma"):
    """Show the ballot's decision with the organiser's actions."""


class Entrust(OfBallot, tag="mc"):
    """Assign action items that follow from the ballot's decision."""


class Word(OfBallot, tag="mb"):
    """Ask for a new wording of the ballot's decision."""


class OpenGuide(Callback, tag="lg"):
    """Show the guide to legal forms."""


class OpenForm(Callback, tag="lf"):
    """Show the legal form at this index of `Guide.forms`."""

    place: int


class OpenGuideFor(Callback, tag="lb"):
    """Show the guide to legal forms with a button back to the ballot."""

    ballot_id: int


class OpenFormFor(Callback, tag="lp"):
    """Show one legal form with a button back to the ballot."""

    ballot_id: int
    place: int
