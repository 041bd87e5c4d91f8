"""Button callbacks of the ballots domain."""

from __future__ import annotations

from typing import Annotated

from bot.ballots.voting.rules import VoteSource
from bot.ui.callbacks import Callback


class ShowBallots(Callback, tag="bl"):
    """List the ballots."""


class ShowOpenBallots(Callback, tag="bla"):
    """List the ballots that accept votes now."""


class BallotCallback(Callback):
    """Base class of the callbacks that refer to one ballot."""

    ballot_id: int


class CreateBallot(Callback, tag="kn"):
    """Open the form for a new ballot."""


class ManageBallot(BallotCallback, tag="kp"):
    """Show a ballot to an organiser, even if it is not published yet."""


class AskToCloseBallot(BallotCallback, tag="kc"):
    """Ask for confirmation before closing a ballot manually."""


class AskToWithdrawBallot(BallotCallback, tag="ky"):
    """Ask for confirmation before withdrawing an open ballot that has no votes."""


class ShowBallotSubject(BallotCallback, tag="bsu"):
    """Show what the ballot is about, such as a document."""


class ShowVoteEntry(BallotCallback, tag="kh"):
    """Show the screen for entering votes that were cast outside the bot."""


class AskToExtendBallot(BallotCallback, tag="ks"):
    """Offer later closing dates for a ballot that lacks a quorum."""


class CancelOpening(BallotCallback, tag="ku"):
    """Unpublish a ballot that has not opened yet."""


class ShowBallot(BallotCallback, tag="bo"):
    """Show the ballot's card, or its result once it is counted."""


class ChangeRules(Callback, tag="crr"):
    """Open the form with the cluster's rules."""


class SetEarlyClosing(BallotCallback, tag="cre"):
    enabled: int


class ShowBallotRules(BallotCallback, tag="bd"):
    """Show the quorum, the required majority and who may vote."""


class VerifyBallot(BallotCallback, tag="bc"):
    """Compare the ballot, its votes and its result with the journal."""


class DownloadBallotFile(BallotCallback, tag="bjf"):
    """Download the file that was published with the final result."""


class VoidBallot(BallotCallback, tag="bjv"):
    """Void a ballot that a mismatch with the journal has stopped."""


class ShowChoices(BallotCallback, tag="bs"):
    """Show the ballot's card with the voting buttons for one organisation."""

    organisation_id: int


class AskToCastVote(BallotCallback, tag="bq"):
    """Ask the voter to confirm a choice, or show the marks made so far."""

    IS_CONFIDENTIAL = True

    organisation_id: int
    choice: Annotated[str, 20]


class CastVote(BallotCallback, tag="bv"):
    """Cast or change an organisation's vote."""

    IS_CONFIDENTIAL = True

    organisation_id: int
    seen_vote_id: int
    """The organisation's current vote when the button was shown; 0 if it had none."""
    choice: Annotated[str, 20]


class StartPaperCount(BallotCallback, tag="byp"):
    """Open the teller's form for a ballot held on paper."""


class DownloadBallotText(BallotCallback, tag="zb"):
    """Download the ballot's notice or result as plain text."""


class PublishBallot(BallotCallback, tag="ko"):
    """Publish a ballot held without a meeting; it opens now or at its opening time."""


class PutToVote(BallotCallback, tag="kv"):
    """Open a ballot at this meeting; refused if it no longer belongs to the meeting."""

    meeting_id: int


class PutToVoteWithoutQuorum(PutToVote, tag="ka"):
    """Open a ballot at this meeting although too few organisations have checked in."""


class AskToAdoptUnanimously(PutToVote, tag="kva"):
    """Show a prepared motion and ask whether everyone present is in favour."""


class AdoptUnanimously(PutToVote, tag="kvu"):
    """Record a vote in favour for everyone present and count the ballot."""


class CloseItemBallot(BallotCallback, tag="kvx"):
    """Close a ballot at a meeting and return to the agenda. Asks first if votes are missing."""


class ConfirmCloseItemBallot(CloseItemBallot, tag="kvy"):
    """Close a ballot at a meeting although not everyone present has voted."""


class EditBallot(BallotCallback, tag="ke"):
    """Reopen the form of an unpublished ballot."""


class ChooseLegalForms(BallotCallback, tag="kea"):
    """Show which legal forms an unpublished ballot offers."""


class SetLegalForm(BallotCallback, tag="keb"):
    """Offer (1) or stop offering (0) the legal form with this option key."""

    enabled: int
    key: Annotated[str, 16]


class AskToDiscardBallot(BallotCallback, tag="kq"):
    """Ask for confirmation before discarding an unpublished ballot."""


class DiscardBallot(BallotCallback, tag="kd"):
    """Discard an unpublished ballot."""


class EnterRemainingVotes(BallotCallback, tag="kka"):
    """Ask to enter the same choice for every checked-in organisation that has no vote yet."""

    attendance_checksum: int
    choice: Annotated[str, 20]


class ConfirmRemainingVotes(EnterRemainingVotes, tag="kkb"):
    """Enter those votes."""


class ShowVoteTable(BallotCallback, tag="ki"):
    """List the organisations whose vote staff can enter from this source."""

    source: VoteSource


class ChooseManualVote(BallotCallback, tag="km"):
    """Ask how the organisation voted."""

    organisation_id: int
    source: VoteSource


class MarkManualVote(BallotCallback, tag="bkm"):
    """Show the marks made so far in a vote that staff are entering."""

    organisation_id: int
    source: VoteSource
    choice: Annotated[str, 20]


class EnterManualVote(BallotCallback, tag="kr"):
    """Enter a vote cast by show of hands, on paper or by telephone."""

    organisation_id: int
    source: VoteSource
    choice: Annotated[str, 20]


class ExtendBallot(BallotCallback, tag="kt"):
    """Postpone the closing by `days` working days."""

    days: int


class RepeatBallot(BallotCallback, tag="kw"):
    """Create an unpublished copy of a ballot that ended without a decision."""


class CloseBallot(BallotCallback, tag="kx"):
    """Close an open ballot manually."""


class WithdrawBallot(BallotCallback, tag="kz"):
    """Unpublish an open ballot that has no votes."""


class StartDissent(BallotCallback, tag="bh"):
    """Ask for the dissenting opinion of an organisation that voted against."""

    organisation_id: int


class ChooseDissenter(BallotCallback, tag="xf"):
    """Choose the organisation whose dissenting opinion an organiser is entering."""


class ShowDecisions(Callback, tag="br"):
    """Show the register of decisions."""


class ShowVotes(BallotCallback, tag="bn"):
    """Show how each organisation voted."""


class ShowPairwise(BallotCallback, tag="bkp"):
    """Show how every two options of a ranked ballot compare."""


class AddDecisionActionItems(BallotCallback, tag="mc"):
    """Assign action items that follow from the ballot's decision."""


class RewordDecision(BallotCallback, tag="mb"):
    """Ask for a new wording of the ballot's decision."""


class CreatePoll(Callback, tag="poln"):
    """Ask for the question and options of a new poll."""


class PollCallback(Callback):
    """Base class of the callbacks that refer to one poll. Those of formal ballots refuse it."""

    poll_id: int


class ShowPoll(PollCallback, tag="pol"):
    """Show the poll's card, or its preview before it is sent."""


class ShowPollAnswers(PollCallback, tag="polw"):
    """List the organisations that were asked, with their answers."""


class EditPoll(PollCallback, tag="pole"):
    """Reopen the form of an unsent poll."""


class SetSeveralAnswers(PollCallback, tag="polk"):
    """Allow several answers (1) or one (0) in an unsent poll."""

    enabled: int


class SendPoll(PollCallback, tag="pols"):
    """Send a poll to all participants."""


class ClosePoll(PollCallback, tag="polx"):
    """Close a poll before its deadline."""


class ShowPollFor(PollCallback, tag="polo"):
    """Show the poll's card with the options of one organisation."""

    organisation_id: int


class AnswerPoll(ShowPollFor, tag="pola"):
    """Mark (1) or unmark (0) an option. Where one answer is allowed, both choose it."""

    option: int
    enabled: int


class StaffEntryCallback(Callback):
    """Base class of an organisation's answers to what staff entered for it."""

    staff_entry_id: int


class ShowEntry(StaffEntryCallback, tag="bes"):
    """Show an entry with the buttons to answer it."""


class ConfirmEntries(StaffEntryCallback, tag="bec"):
    """Confirm this entry and the earlier ones at its meeting."""


class DisputeEntry(StaffEntryCallback, tag="bed"):
    """Say that this entry is wrong."""


class ShowReview(BallotCallback, tag="ber"):
    """Show the provisional results of this ballot or its meeting that the user can settle."""


class ConfirmResults(BallotCallback, tag="bey"):
    """Confirm this provisional result and the earlier ones of its meeting."""


class UpholdEntries(BallotCallback, tag="beu"):
    """Ask why the disputed entries stand."""


class OrderRepeat(BallotCallback, tag="bev"):
    """Ask why a provisional result is void and the vote must be repeated."""


class ShowGuide(Callback, tag="lg"):
    """Show the guide to legal forms."""


class ShowLegalForm(Callback, tag="lf"):
    """Show the legal form at this index of `Guide.forms`."""

    index: int


class ShowGuideFromBallot(Callback, tag="lb"):
    """Show the guide to legal forms with a button back to the ballot."""

    ballot_id: int


class ShowLegalFormFromBallot(Callback, tag="lp"):
    """Show one legal form with a button back to the ballot."""

    ballot_id: int
    index: int
