"""Button callbacks of the ballots domain."""

from __future__ import annotations

from typing import Annotated

from bot.ballots.voting.rules import Ground
from bot.meetings.callbacks import OfMeeting
from bot.ui.callbacks import Callback


class OpenBallots(Callback, tag="bl"):
    page: int


class OfBallot(Callback):
    """Whatever is pressed about one ballot."""

    ballot_id: int


class BackToBallots(OfBallot, tag="bb"):
    """The page of the list on which a ballot stands."""


class Prepare(Callback, tag="kn"):
    """An organiser begins a new ballot."""


class OpenPrepared(OfBallot, tag="kp"):
    """A ballot that is being prepared, for organisers."""


class AskToCloseBallot(OfBallot, tag="kc"):
    """Ask before an organiser closes it by hand."""


class AskToTakeBack(OfBallot, tag="ky"):
    """Ask before an opened ballot in which nobody has voted is prepared again."""


class OpenHands(OfBallot, tag="kh"):
    """Enter the hands that were raised in the hall."""


class AskToExtend(OfBallot, tag="ks"):
    """Ask until when a ballot that lacks a quorum is extended."""


class CallOff(OfBallot, tag="ku"):
    """An organiser cancels the opening."""


class OpenBallot(OfBallot, tag="bo"):
    """Its card, or its result."""


class OpenRules(OfBallot, tag="bd"):
    """What counts as adopted, and who may vote."""


class CheckRoll(OfBallot, tag="bc"):
    """Whether question, rules and roll are still those of the opening."""


class OpenSeat(OfBallot, tag="bs"):
    """Its card, to vote for this organisation."""

    organisation_id: int


class Choose(OfBallot, tag="bq"):
    """Ask to confirm a choice."""

    organisation_id: int
    choice: Annotated[str, 16]


class Cast(OfBallot, tag="bv"):
    """Vote; `seen` is the organisation's vote that stood when the choice was shown, 0 for none."""

    organisation_id: int
    seen: int
    choice: Annotated[str, 16]


class TakeLetter(OfBallot, tag="zb"):
    """Its notice as plain text, or its result."""


class CallBallot(OfBallot, tag="ko"):
    """Let it open, now or at its time."""


class PutToVote(OfBallot, tag="kv"):
    """Put it to the vote at this meeting; one that waits elsewhere by now does not open."""

    meeting_id: int


class PutWithoutQuorum(OfBallot, tag="ka"):
    """Put it to the vote at this meeting though too few have registered."""

    meeting_id: int


class ChangePrepared(OfBallot, tag="ke"):
    """Answer the questions about it again."""


class AskToDiscard(OfBallot, tag="kq"):
    """Ask before a prepared ballot is thrown away."""


class Discard(OfBallot, tag="kd"):
    """Throw a prepared ballot away."""


class Move(OfMeeting, tag="kf"):
    """Put a question for which no ballot was prepared."""


class MoveAt(OfMeeting, tag="kg"):
    """Put it at this item."""

    item: int


class PickHands(OfBallot, tag="kj"):
    """The organisations, to press those that raised their hand for this choice."""

    page: int
    choice: Annotated[str, 16]


class EnterHand(OfBallot, tag="kl"):
    """Enter the raised hand of one organisation."""

    page: int
    organisation_id: int
    choice: Annotated[str, 16]


class EnterRest(OfBallot, tag="kka"):
    """Enter the same choice for every checked-in organisation that has no vote yet."""

    attendance_checksum: int
    choice: Annotated[str, 16]


class PickVoter(OfBallot, tag="ki"):
    """The organisations, to choose the one that voted on paper or by telephone."""

    page: int
    ground: Ground


class PickVote(OfBallot, tag="km"):
    """What this organisation has voted."""

    organisation_id: int
    ground: Ground


class EnterVote(OfBallot, tag="kr"):
    """Enter its vote."""

    organisation_id: int
    ground: Ground
    choice: Annotated[str, 16]


class Extend(OfBallot, tag="kt"):
    """Let it close so many working days later."""

    days: int


class Repeat(OfBallot, tag="kw"):
    """Prepare a ballot that decided nothing once more, with everything kept."""


class CloseBallot(OfBallot, tag="kx"):
    """Close an open ballot by hand."""


class TakeBack(OfBallot, tag="kz"):
    """Let an open ballot in which nobody has voted be prepared again."""


class Object(OfBallot, tag="bh"):
    """Have the opinion of an organisation recorded that voted against."""

    organisation_id: int


class ChooseObjector(OfBallot, tag="xf"):
    """An organiser writes down the opinion of an organisation: of which?"""

    page: int


class OpenRegister(Callback, tag="br"):
    page: int


class OpenVotes(OfBallot, tag="bn"):
    page: int


class OpenDecision(OfBallot, tag="ma"):
    """What organisers can do about a decision of the register."""


class Entrust(OfBallot, tag="mc"):
    """Say who does what by a decision."""


class Word(OfBallot, tag="mb"):
    """Write down a decision in other words."""


class OpenGuide(Callback, tag="lg"):
    """The guide."""


class OpenForm(Callback, tag="lf"):
    """One page; `place` counts the forms from 0."""

    place: int


class OpenGuideFor(Callback, tag="lb"):
    """The guide, on the way to a vote: every page leads back to the ballot."""

    ballot_id: int


class OpenFormFor(Callback, tag="lp"):
    """One page, on the way to a vote."""

    ballot_id: int
    place: int
