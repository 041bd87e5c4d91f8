"""The buttons of a ballot in the hall that no other subpackage shows."""

from __future__ import annotations

from typing import Annotated

from bot.framework.callbacks import Callback

HandMark = Annotated[str, 11]
"""A built-in choice, an option's letter, or "absent"."""


class AskForHands(Callback, tag="handsof"):
    """Show the screen of `ShowHands`.

    The marks "unmarked" and "absent" narrow the list on a page to those organisations.
    A chat lists the voters for any mark but "", and shows the result once there is one.
    """

    ballot_id: int
    mark: HandMark


class EnterHand(Callback, tag="hand"):
    ballot_id: int
    voter: int
    """The id of an organisation on the ballot's roll."""
    is_ticked: int
    mark: HandMark


class SelectVoter(Callback, tag="handsel"):
    """Add an organisation to the user's selection, or take it out."""

    ballot_id: int
    voter: int


class SelectUnmarked(Callback, tag="handall"):
    ballot_id: int


class EnterSelectedHands(Callback, tag="handput"):
    """Give the mark, which may also be "silent", "unmarked" or "undo_A", to the selection."""

    ballot_id: int
    mark: HandMark


class EnterOtherHands(Callback, tag="handothers"):
    """Give the mark to all the others who are present, and count the ballot.

    On a ballot that is only prepared, this is the button "Unanimously".
    """

    ballot_id: int
    mark: HandMark


class NewAmendment(Callback, tag="amend"):
    ballot_id: int
    """The prepared motion that is to be amended."""


class PutToVote(Callback, tag="hallopen"):
    ballot_id: int


class SendAnyway(Callback, tag="hallsend"):
    """Send a secret ballot to phones, although some of those present cannot vote there."""

    ballot_id: int


class VoteOnPaper(Callback, tag="hallpaper"):
    ballot_id: int


class CloseInHall(Callback, tag="hallclose"):
    ballot_id: int


class MarkInTypedHall(Callback, tag="typedmark"):
    """Say whether an organisation was in the hall for one typed resolution."""

    agenda_item_id: int
    digest: int
    """A digest of the resolution's words."""
    voter: int
    """The id of an organisation on its roll."""
    is_ticked: int


class MarkInBallotHall(Callback, tag="votemark"):
    """Say whether an organisation was in the hall for one ballot."""

    ballot_id: int
    voter: int
    is_ticked: int
