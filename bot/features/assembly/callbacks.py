"""The callbacks of the assembly: what each button or link asks for, and the values it carries.

A field named `acting_for` is the id of the organisation for which the user acts. If it is 0, the
organisation is worked out, or asked for, when the button is pressed.

The callbacks for Edit, Delete, History and files serve every record, and are in
`bot.framework.records`.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.features.assembly.models import Presence, Rsvp
from bot.framework.callbacks import Callback
from bot.framework.i18n import Language

# Bodies


class ShowBodies(Callback, tag="bodies"):
    pass


class ShowBody(Callback, tag="body"):
    body_id: int


class NewBody(Callback, tag="bodynew"):
    pass


class ShowBodyMeetings(Callback, tag="bodymtgs"):
    body_id: int


class CallMeeting(Callback, tag="bodycall"):
    """Open the meeting form for a body."""

    body_id: int
    start: Annotated[str, 32] = ""
    """From a poll on dates: a time with its offset in ISO format, or a period such as
    "10.03.2026 15:00-17:30". "" asks for it."""


# Polls


class ShowPolls(Callback, tag="polls"):
    pass


class NewPoll(Callback, tag="pollnew"):
    pass


class ShowPoll(Callback, tag="poll"):
    poll_id: int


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


# Meetings


class ShowMeetings(Callback, tag="mtgs"):
    pass


class ShowPastMeetings(Callback, tag="mtgspast"):
    pass


class ShowMeeting(Callback, tag="mtg"):
    meeting_id: int


class ShowNextMeeting(Callback, tag="mtgnext"):
    pass


class ShowAgenda(Callback, tag="agenda"):
    """Show the agenda items and the files of a meeting."""

    meeting_id: int


class NewMeeting(Callback, tag="mtgnew"):
    pass


class CopyMeeting(Callback, tag="mtgcopy"):
    """Call a meeting like this one."""

    meeting_id: int


# Attendance


class ShowAttendance(Callback, tag="att"):
    meeting_id: int


class RecordRsvp(Callback, tag="rsvp"):
    meeting_id: int
    answer: Rsvp
    acting_for: int = 0
    version: int = 0
    """The version of the answer that staff saw when they entered this one."""


class RecordGuestRsvp(Callback, tag="grsvp"):
    meeting_id: int
    answer: Rsvp
    guest: int = 0
    """The id of the person whose answer staff enter; 0 for the user's own."""
    version: int = 0
    """The version of the answer that staff saw when they entered this one."""


class CheckIn(Callback, tag="here"):
    meeting_id: int
    mode: Presence
    acting_for: int = 0


class Arrivals(StrEnum):
    """Which organisations `CheckInAll` checks in."""

    PROMISED = "promised"
    EVERYBODY = "everybody"


class CheckInAll(Callback, tag="attall"):
    meeting_id: int
    who: Arrivals


class TickAttendance(Callback, tag="atttick"):
    meeting_id: int


class ShowSeat(Callback, tag="seat"):
    meeting_id: int
    invitee: int = 0
    """The id of an organisation; 0 asks for one."""


class SetPresence(Callback, tag="seatset"):
    meeting_id: int
    invitee: int
    presence: Presence


class NameAttendee(Callback, tag="seatwho"):
    meeting_id: int
    invitee: int


class ShowProjectorLink(Callback, tag="projector"):
    meeting_id: int


# Agenda and voting in the hall

NoteLengths = Annotated[str, 20]
"""The lengths of an item's three sections of notes, separated by spaces."""
HandMark = Annotated[str, 11]
"""A built-in choice, an option's letter, or "absent"."""


class ShowAgendaItem(Callback, tag="item"):
    agenda_item_id: int


class NewAgendaItem(Callback, tag="itemnew"):
    meeting_id: int


class GoToItem(Callback, tag="itemgo"):
    agenda_item_id: int
    number: int
    """The number of the item that was the current one when the button was shown."""


class AddNote(Callback, tag="itemnote"):
    """Add the text that is typed on an item's screen to its notes."""

    agenda_item_id: int


class UndoNote(Callback, tag="itemundo"):
    agenda_item_id: int
    digest: int
    """A digest of the notes, including the one that is to be undone."""
    lengths: NoteLengths
    """The lengths that the notes had before that one was added."""


class FinishMeeting(Callback, tag="mtgend"):
    meeting_id: int


class NewMotion(Callback, tag="motion"):
    agenda_item_id: int


class ShowHands(Callback, tag="hands"):
    """Show the screen on which those who run a meeting hold or correct one of its ballots."""

    ballot_id: int


class AskForHands(Callback, tag="handsof"):
    """Show the screen of `ShowHands`, with buttons that enter this mark.

    The mark "unmarked" narrows the list on a page to those who have no vote yet.
    """

    ballot_id: int
    mark: HandMark


class EnterHand(Callback, tag="hand"):
    ballot_id: int
    voter: int
    """The id of an organisation on the ballot's roll."""
    is_ticked: int
    mark: HandMark


class EnterOtherHands(Callback, tag="handrest"):
    """Give the mark to all the others who are present, and count the ballot.

    On a ballot that is only prepared, this is the button "Unanimously".
    """

    ballot_id: int
    attendance_checksum: int
    mark: HandMark


class NewAmendment(Callback, tag="amend"):
    ballot_id: int
    """The prepared motion that is to be amended."""


class PutToVote(Callback, tag="hallopen"):
    ballot_id: int


class CloseInHall(Callback, tag="hallclose"):
    ballot_id: int


class EnterPaperCount(Callback, tag="papers"):
    ballot_id: int


class NextRoundInHall(Callback, tag="hallround"):
    ballot_id: int


# Absentee votes


class ShowBallots(Callback, tag="blts"):
    pass


class ShowClosedBallots(Callback, tag="bltsdone"):
    pass


class ShowAbsenteeVote(Callback, tag="abs"):
    """Show the list of a vote's questions or, if it has only one, the page of that ballot."""

    absentee_vote_id: int


class NewElection(Callback, tag="elect"):
    body_id: int


class ShowOpenBallots(Callback, tag="bltsopen"):
    pass


class NewAbsenteeVote(Callback, tag="absnew"):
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


class AddLegalFormBallot(Callback, tag="formitem"):
    """Prepare the ready-made ballot under an item of a meeting."""

    agenda_item_id: int


class CompareLegalForms(Callback, tag="bltforms"):
    ballot_id: int


class ShowComparedForm(Callback, tag="bltform"):
    """Show the guide's page on one form, with the way back to the ballot."""

    ballot_id: int
    index: int


class SendCorrected(Callback, tag="absagain"):
    """Open the form with the questions of a cancelled ballot."""

    ballot_id: int


class NextRound(Callback, tag="round"):
    ballot_id: int


# A ballot


class NewBallot(Callback, tag="bltnew"):
    agenda_item_id: int


class ShowBallot(Callback, tag="blt"):
    ballot_id: int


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


Choice = Annotated[str, 20]
"""A vote's choice, written as in `Vote.choice`."""


class StartVoting(Callback, tag="votes"):
    absentee_vote_id: int
    acting_for: int


class Choose(Callback, tag="choose"):
    """Show an organisation's choices; `choice` is what it has marked so far, or ""."""

    IS_CONFIDENTIAL = True

    ballot_id: int
    acting_for: int
    choice: Choice


class CastVote(Callback, tag="cv"):
    IS_CONFIDENTIAL = True

    ballot_id: int
    acting_for: int
    version: int
    """The `Ballot.wording_version` that was shown with the button."""
    choice: Choice


class EnterVote(Callback, tag="phoned"):
    """Ask staff for which organisation they enter a vote, and show its choices."""

    ballot_id: int
    acting_for: int


class TakeBackVote(Callback, tag="unvote"):
    ballot_id: int
    acting_for: int


# Minutes


class ShowMinutes(Callback, tag="min"):
    minutes_id: int
    """The id of the meeting or absentee vote."""


class ShowAllMinutes(Callback, tag="mins"):
    pass


class ShowMinutesFiles(Callback, tag="minfiles"):
    """List the extracts, the earlier editions and the file in the other language."""

    minutes_id: int


class IssueMinutes(Callback, tag="minissue"):
    """Issue the minutes, or reissue them as a new edition."""

    minutes_id: int


class CloseWithoutMinutes(Callback, tag="minnone"):
    """Cancel an absentee vote that has ended without deciding anything."""

    minutes_id: int


class FixMinutesTypo(Callback, tag="mintypo"):
    minutes_id: int


class SignMinutes(Callback, tag="minsign"):
    minutes_id: int
    number: int
    """The number of the edition that was shown."""
    fingerprint: int
    """A fingerprint of the dissents that were shown."""


class AddMinutesScan(Callback, tag="minscan"):
    minutes_id: int
    number: int
    """The number of the edition that was signed."""


class GetMinutesScan(Callback, tag="mingetscan"):
    minutes_id: int
    number: int
    """The number of the edition."""


class GetMinutesFile(Callback, tag="minfile"):
    minutes_id: int
    number: int
    """The number of the edition; 0 for the latest one, or for the draft."""
    language: Language


class GetExtract(Callback, tag="extract"):
    agenda_item_id: int


# The discussion under a remote ballot


# Decisions and dissents


class ShowDecisions(Callback, tag="decs"):
    pass


class ShowBodyDecisions(Callback, tag="bodydecs"):
    body_id: int


class ShowAllActionItems(Callback, tag="allacts"):
    pass


class ShowDecision(Callback, tag="dec"):
    decision_id: int


class RepealDecision(Callback, tag="repeal"):
    decision_id: int


class UndoRepeal(Callback, tag="unrepeal"):
    decision_id: int


class AddDissent(Callback, tag="dissent"):
    ballot_id: int
    acting_for: int


class WithdrawDissent(Callback, tag="undissent"):
    ballot_id: int
    acting_for: int


class AddItemDissent(Callback, tag="dissentitem"):
    """Dissent from what was resolved without a vote under an agenda item."""

    agenda_item_id: int
    acting_for: int


class WithdrawItemDissent(Callback, tag="undissentitem"):
    agenda_item_id: int
    acting_for: int


class ChooseDissent(Callback, tag="dissentto"):
    """Ask which of a meeting's ballots or typed resolutions the dissent is about."""

    minutes_id: int


# Action items


class NewActionItems(Callback, tag="actnew"):
    agenda_item_id: int


class NewActionItem(Callback, tag="actone"):
    agenda_item_id: int
